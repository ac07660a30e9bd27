// Everything about the running handler. All handlers use the same object, because creating one takes long.

/** @type {(letter: string, count: number) => string[]} */
const names = (letter, count) => Array.from({ length: count }, (_, index) => letter + (index + 1));
const SERVERS = Array.from({ length: 10 }, (_, count) => names("n", count));
const CLIENTS = Array.from({ length: 10 }, (_, count) => names("c", count));

/** @type {Record<string, any>} */
const step = {};

/**
 * @param {string} id
 * @param {string} servers how many servers there are
 * @param {string} clients how many clients there are
 * @param {string} memoryJson
 * @param {string[]} disk names of fields, each followed by its JSON
 */
function beginStep(id = "n1", servers = "3", clients = "1", memoryJson = "{}", disk = []) {
  step.id = id;
  step.servers = SERVERS[servers];
  step.clients = CLIENTS[clients];
  step.client = step.requestId = step.variables = step.fields = step.trace = undefined;

  step.memoryJson = memoryJson;
  step.memory = undefined;

  step.output = [];
  step.outputLength = step.effects = step.logLines = 0;

  // For each field of the disk, the JSON that's on the disk, and the value that the handler sees.
  const saved = step.saved = Object.create(null), values = step.values = Object.create(null);
  for (let index = 0; index < disk.length; index += 2) {
    saved[disk[index]] = disk[index + 1];
    values[disk[index]] = UNPARSED;
  }
  step.parsed = parsedFields[id] ??= Object.create(null);
  step.disk = new Proxy(values, diskTraps);
  step.changed = [];
  // For each field, the lines that changed it last.
  step.lines = tellsLines && new Map();
  step.changing = undefined;
  if (proxies.size > PROXIES_MAX) proxies.clear();
}
