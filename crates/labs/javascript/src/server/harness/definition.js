// Runs the learner's file, and makes sure that it keeps no state of its own. Objects are frozen. Variables and private fields
// can't be frozen, so they're compared after each handler.
//
// A file is plain if that covers everything that it can reach. Then it only runs once. Any other file runs again for every
// handler, so that state that's overlooked is lost, and can't reach another server or another run.

/**
 * `file`, which `source.rs` writes.
 * @typedef {object} SourceFile
 * @property {(watch: typeof watchLocal, module: object, exports: object) => [unknown, (name: string) => () => unknown, (on: boolean) => void]} define
 *   runs the file, and returns its default export, a way to read each top-level variable, and a switch for the calls to `watch`
 * @property {Map<string, number>} lines every name in the code, with its line
 * @property {{ innerCode: string, classes: number } | null} outline see `outline.rs`
 */

/** @typedef {{ rule: string, name: string, line?: number, read: () => unknown, value?: unknown }} Variable */
/** @typedef {{ type: any, setWatching: (on: boolean) => void, frozen: Set<unknown>, variables: Variable[], output: string[], node?: object }} Definition */

const LOCALS_MAX = 1000;
const hasPrivateNames = file.lines.keys().some(name => name.startsWith("#"));
/** The classes of objects that can't change once they're frozen. */
const PLAIN_CLASSES = [{}, [], () => {}].map(value => host.classOf(value));
/** By class, the names of objects whose methods can change them even when they're frozen. */
const COLLECTIONS = new Map([new Map(), new Set(), new WeakMap(), new WeakSet(), function* () {}()]
  .map(object => [host.classOf(object), object[Symbol.toStringTag]]));

/** @type {string[] | undefined} The names that have turned out to be top-level variables. */
let topLevelNames;
/** @type {Variable[] | undefined} Collects local variables while the file or a constructor runs. */
let locals;

/** @type {(name: string, line: number, read: () => unknown) => void} */
const watchLocal = (name, line, read) => {
  if (locals?.length < LOCALS_MAX) locals.push({ rule: "closure", name, line, read });
};

/**
 * Reads the variables' values, and leaves out those that don't exist.
 * @type {(variables: Variable[]) => Variable[]}
 */
const existing = variables => variables.filter(variable => {
  try { variable.value = variable.read(); } catch { return false; }
  return true;
});

/** @param {Variable[]} variables */
function checkUnchanged(variables) {
  for (let index = 0; index < variables.length; index++) {
    const variable = variables[index];
    if (!Object.is(variable.read(), variable.value)) broken(variable.rule, variable.name, variable.line);
  }
}

/**
 * Freezes all data in `roots` and `variables`, and adds the private fields that it finds to `variables`.
 * @param {unknown[]} roots
 * @param {Variable[]} variables
 * @param {Set<unknown>} skipped
 * @returns {Set<any>} the objects that it has found
 */
function freezeData(roots, variables, skipped) {
  const found = new Set();
  const add = value => {
    if (Object(value) === value && !skipped.has(value) && !builtIns.has(value) && value !== step.disk && !proxies.has(value)) found.add(value);
  };
  roots.forEach(add);
  for (const { value } of variables) add(value);
  for (const object of found) {
    // Matching changes `lastIndex`.
    if (object instanceof RegExp) continue;
    if (hasPrivateNames) {
      for (const [name, value] of Object.entries(host.privateFields(object))) {
        variables.push({ rule: "private", name, line: file.lines.get(name), read: () => host.privateFields(object)[name], value });
        add(value);
      }
    }
    const collection = COLLECTIONS.get(host.classOf(object));
    if (collection) {
      if (object instanceof Map || object instanceof Set) object.forEach(add);
      const change = () => { throw new TypeError(`the ${collection} is read-only`); };
      for (const name of ["add", "set", "delete", "clear", "next"]) Reflect.defineProperty(object, name, { value: change });
    }
    for (const key of Object.keys(object)) {
      const { value, writable, configurable } = getOwnPropertyDescriptor(object, key);
      add(value);
      if (setsPrototypes && writable && configurable && isAssigned(key)) allowOverride(object, key, value);
    }
    Object.freeze(object);
    if (typeof object === "function" && object.prototype) {
      for (const key of Object.keys(object.prototype)) add(getOwnPropertyDescriptor(object.prototype, key).value);
    }
  }
  return found;
}

/** @returns {Definition} */
function define() {
  beginStep();
  locals = [];
  const module = { exports: {} };
  const [exported, reader, setWatching] = file.define(watchLocal, module, module.exports);
  const type = exported ?? module.exports?.default ?? module.exports;
  if (typeof type !== "function" || !type.prototype) broken("no-class");
  let base = type.prototype;
  while (Object.getPrototypeOf(base) !== Object.prototype) base = Object.getPrototypeOf(base);
  Object.setPrototypeOf(base, api);

  const candidates = topLevelNames ?? [...file.lines.keys()].filter(name => !name.startsWith("#"));
  const topLevel = existing(candidates.map(name => ({ rule: "variable", name, line: file.lines.get(name), read: reader(name) })));
  topLevelNames ??= topLevel.map(({ name }) => name);
  const variables = topLevel.concat(existing(locals));
  locals = undefined;
  setWatching(false);
  return { type, setWatching, variables, frozen: freezeData([type], variables, builtIns), output: step.output };
}

/** @type {(code: Function) => string} */
const textOf = code => Function.prototype.toString.call(code);

/** The names before an `=`, as in `a.name = 1`, `a["name"] = 1` and `a[Symbol.name] += 1`. */
const assignedNames = new Set(textOf(file.define).match(/(?<=[."'])\w+(?=["']?\]?\s*(?:[-+*]?=[^=]|\+\+|--))/g));
/** @type {(key: PropertyKey) => boolean} */
const isAssigned = key => assignedNames.has(typeof key === "symbol" ? key.description.replace("Symbol.", "") : key);
/** Whether one of the file's constants could be another object's prototype. */
const setsPrototypes = /Object\.create\((?!null)|setPrototypeOf|__proto__/.test(textOf(file.define));

/**
 * Whether an object can only change through its properties and through top-level variables.
 * @param {any} object
 */
function isTransparent(object) {
  if (!PLAIN_CLASSES.includes(host.classOf(object))) return false;
  if (typeof object !== "function") return true;
  return Reflect.get(Function.prototype, "fileName", object) === file.define.fileName && !file.outline.innerCode.includes(textOf(object));
}

/**
 * Freezes the rest of a definition too: prototypes, methods and getters.
 * @param {Definition} definition
 * @returns {boolean} whether the file is plain
 */
function freezeIfPlain({ frozen }) {
  if (!file.outline) return false;
  const found = new Set(frozen);
  for (const object of found) {
    if (!isTransparent(object)) return false;
    if (!frozen.has(object) && hasPrivateNames && Object.keys(host.privateFields(object)).length) return false;
    const reached = [Object.getPrototypeOf(object)];
    for (const key of Reflect.ownKeys(object)) {
      const { value, get, set, writable, configurable } = getOwnPropertyDescriptor(object, key);
      reached.push(value, get, set);
      if (writable && configurable) allowOverride(object, key, value);
    }
    for (const value of reached) if (Object(value) === value && !builtIns.has(value)) found.add(value);
    frozen.add(Object.freeze(object));
  }
  // A method can still use a class that nothing else leads to.
  return [...found].filter(object => typeof object === "function" && /^class[\s{/]/.test(textOf(object))).length === file.outline.classes;
}

/**
 * A frozen prototype would keep other objects from setting a property of the same name, as in `this.f = this.f.bind(this)`.
 * @type {(prototype: object, key: PropertyKey, value: unknown) => void}
 */
function allowOverride(prototype, key, value) {
  const get = Object.freeze(() => value);
  const { set } = { set(value) { Object.defineProperty(this, key, { value, writable: true, enumerable: true, configurable: true }); } };
  Object.defineProperty(prototype, key, { get, set: Object.freeze(set) });
}

/**
 * Creates the object whose handler runs.
 * @param {Definition} definition
 * @returns {any}
 */
function createNode({ type, frozen, setWatching }) {
  const variables = locals = [];
  setWatching(true);
  const node = new type();
  setWatching(false);
  locals = undefined;
  // A constructor runs before every handler, so it could only do harm to the memory and the disk.
  if (step.memory || step.changing !== undefined || step.effects || Object.hasOwn(node, "memory") || Object.hasOwn(node, "disk")) {
    broken("constructor");
  }
  if (!hasPrivateNames && !variables.length && !Reflect.ownKeys(node).length) return Object.freeze(node);
  step.fields = freezeData([node], step.variables = existing(variables), frozen);
  return node;
}
