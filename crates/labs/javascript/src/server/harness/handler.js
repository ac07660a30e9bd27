// Runs one handler of a learner's class. `interpreter.rs` calls `handle`.

let isPlain = false;
/** @type {Definition | undefined} The last handler's definition, if that handler has finished. */
let idleDefinition;

/**
 * Whether `new` could run any of the learner's code, except for fields.
 * @type {(type: Function) => boolean}
 */
const hasConstructor = type => !textOf(type).startsWith("class") || /constructor|extends|\\/.test(textOf(type));

/**
 * Finds out whether the file is plain. Closures that a constructor creates count too, so that their variables get watched.
 * @returns {boolean}
 */
function examine() {
  const definition = idleDefinition = define();
  beginStep();
  if (!freezeIfPlain(definition)) return false;
  try {
    const node = createNode(definition);
    // Without fields and a constructor, every handler would get an equal, frozen object.
    if (!step.fields && !hasConstructor(definition.type)) definition.node = node;
    checkUnchanged(definition.variables);
  } catch {
    return false;
  }
  return [...step.fields ?? []].every(field => typeof field !== "function" || isTransparent(field));
}

/**
 * @param {Definition} definition
 * @param {string} handler
 * @param {string} first the sender, or the timer's name
 * @param {string} second the JSON of the message or request
 */
function run(definition, handler, first, second) {
  const input = second ? JSON.parse(second) : undefined;
  if (handler === "request") step.client = first, step.requestId = input?.id;
  const node = definition.node ?? createNode(definition);
  // The file and the constructor seem to run once, so their log lines only appear once.
  if (handler === "start") step.output.unshift(...definition.output);
  else if (step.logLines) step.output = [];
  if (handler !== "start" || node.start) {
    if (typeof node[handler] !== "function") broken("no-handler", handler);
    if (node[handler](first, step.trace?.(input) ?? input)?.then) broken("async");
  }
  save();
  step.output.push(step.memory ? toJson(step.memory, "this.memory") : step.memoryJson);
  checkUnchanged(definition.variables);
  if (step.variables) checkUnchanged(step.variables);
}

/**
 * Runs a handler, and returns four strings per effect and then the memory. Without arguments,
 * it returns `["plain"]` if the file is plain.
 * @type {(...values: string[]) => string[]}
 */
function handle(id, servers, clients, handler, first, second, memoryJson, ...disk) {
  if (id === undefined) return (isPlain = examine()) ? ["plain"] : [];
  if (!idleDefinition) {
    // An interrupted handler can have left anything behind. And its second try has to take the same time in every sandbox.
    forgetParsedFields();
    validNames.clear();
    proxies.clear();
    trapsByField = Object.create(null);
    topLevelNames = undefined;
    if (isPlain) examine();
  }
  const definition = isPlain ? idleDefinition : define();
  idleDefinition = undefined;
  beginStep(id, servers, clients, memoryJson, disk);
  try {
    run(definition, handler, first, second);
  } catch (error) {
    throw diagnose(error, definition, trace => {
      const fresh = define();
      beginStep(id, servers, clients, memoryJson, disk);
      step.trace = trace;
      run(fresh, handler, first, second);
    });
  }
  idleDefinition = definition;
  return step.output;
}
