// What a handler can do with `this`.

const EFFECTS_MAX = 200;
const OUTPUT_LENGTH_MAX = 512 * 1024;
const TIMER_MS_MAX = 60_000;
const NAME = /^[\w:.-]{1,32}$/;

/**
 * The learner's running line and its callers, as `call.rs` reads them.
 * @returns {string}
 */
const runningLines = () => String(new Error().stack).split("untrusted.js").slice(1).map(rest => `:${parseInt(rest.slice(1))}`).join();

/** @type {(what: string, a: string, b?: string, c?: string) => void} */
function emit(what, a, b = "", c = "") {
  if (tellsLines) step.output.push("at", what === "write" ? step.lines.get(a) : runningLines(), "", "");
  step.output.push(what, a, b, c);
  if (++step.effects > EFFECTS_MAX) broken("too-many", EFFECTS_MAX);
  if ((step.outputLength += b.length + c.length) > OUTPUT_LENGTH_MAX) broken("too-much");
}

/** The names that have matched `NAME`. Matching is slow. */
const validNames = new Set();
/** @type {(name: unknown) => boolean} */
const isName = name => validNames.has(name) || typeof name === "string" && NAME.test(name) && !!validNames.add(name);
/** @type {(name: unknown) => string} */
const timerName = name => isName(name) ? name : broken("timer-name", show(name));

/**
 * In a full cluster, each client can play many. `client_name.rs` has the same rule.
 * @type {(name: any) => boolean}
 */
const isClient = name =>
  step.clients.includes(name) || step.clients.length === 9 && typeof name === "string" && /^c[1-9]\d\d?$/.test(name);

/** The prototype of the learner's class. `docs/write-a-node.md` describes it. */
const api = {
  get id() { return step.id; },
  get servers() { return step.servers.slice(); },
  get peers() { return step.servers.toSpliced(step.servers.indexOf(step.id), 1); },
  set id(_) { broken("read-only", "this.id"); },
  set servers(_) { broken("read-only", "this.servers"); },
  set peers(_) { broken("read-only", "this.peers"); },
  get memory() {
    const memory = step.memory ??= JSON.parse(step.memoryJson);
    return step.trace ? step.trace(memory) : memory;
  },
  set memory(value) {
    step.memory = isRecord(value) ? value : broken("not-object", "this.memory");
    if (step.trace) Object.assign(step.trace({}), value);
  },
  get disk() { return step.trace ? step.trace(step.disk) : step.disk; },
  set disk(fields) {
    if (!isRecord(fields)) broken("not-object", "this.disk");
    if (fields === step.disk) return;
    for (const field of Object.keys(step.values)) if (!(field in fields)) delete step.disk[field];
    Object.assign(api.disk, fields);
  },

  send(to, message) {
    if (!step.servers.includes(to)) broken("receiver", show(to));
    const kind = message?.kind;
    if (!isName(kind)) broken("kind", show(kind));
    const json = toJson(message, "the message");
    save();
    emit("send", to, kind, json);
  },

  reply(client, reply = {}) {
    if (!isClient(client)) broken("client", show(client));
    if (!isRecord(reply)) broken("reply", show(reply));
    const id = "id" in reply ? reply.id : client === step.client ? step.requestId : undefined;
    if (!Number.isInteger(id) || id < 0 || id > 1e9) broken("reply-id", show(id));
    const json = toJson({ id, ...reply }, "the reply");
    save();
    emit("reply", client, String(id), json);
  },

  setTimer(name, ms) {
    const isRange = Array.isArray(ms), min = isRange ? ms[0] : ms, max = isRange ? ms[1] : ms;
    const isValid = typeof min === "number" && typeof max === "number" && 1 <= min && min <= max && max <= TIMER_MS_MAX;
    if (!isValid) broken("timer-time", show(ms));
    emit("set", timerName(name), String(Math.round(min)), String(Math.round(max)));
  },

  cancelTimer(name) { emit("cancel", timerName(name)); },
};
