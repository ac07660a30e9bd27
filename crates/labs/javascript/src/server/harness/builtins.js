// Removes everything that could differ between two runs or two machines, and freezes the rest.

/** @type {(owner: object, name: string, rule: string) => void} */
const forbid = (owner, name, rule) => Object.defineProperty(owner, name, { get: () => broken(rule, name), set: undefined });
for (const name of ["Date", "performance", "setTimeout", "setInterval"]) forbid(globalThis, name, "clock");
for (const name of ["Promise", "queueMicrotask"]) forbid(globalThis, name, "async");
for (const name of ["Proxy", "eval", "fetch", "require"]) forbid(globalThis, name, "unavailable");
forbid(Math, "random", "random");
for (const name of Object.getOwnPropertyNames(Math)) {
  if (/^(a?(sin|cos|tan)|exp|log|cbrt|hypot)/.test(name)) forbid(Math, name, "unavailable");
}
// The harness's own calls must not push the learner's line out of a stack trace.
Error.stackTraceLimit = 20;
for (const name of ["prepareStackTrace", "stackTraceLimit", "captureStackTrace"]) delete Error[name];

// JSON can't hold these.
for (const { name, prototype } of [Map, Set, WeakMap, WeakSet, Function, RegExp]) {
  Object.defineProperty(prototype, "toJSON", { value: key => notData(key, name), writable: true, configurable: true });
}
globalThis.structuredClone = value => isObject(value) ? JSON.parse(toJson(value, "the copy")) : value;

// A descriptor contains the object behind a proxy of the disk.
for (const [owner, name] of [[Object, "getOwnPropertyDescriptor"], [Object, "getOwnPropertyDescriptors"], [Reflect, "getOwnPropertyDescriptor"]]) {
  const original = owner[name];
  owner[name] = (object, key) => (forgetParsedFields(), original(object, key));
}

/**
 * Whether other objects can get their own version of a built-in property. Allowing it everywhere would slow down every `push`.
 * @type {(object: object, key: PropertyKey) => boolean}
 */
const canBeOverridden = (object, key) =>
  object === Object.prototype || object === Error.prototype || object instanceof Error || key === "toString" || isAssigned(key);

/** All built-in objects, including prototypes that have no name. No handler can change them for the next. */
const builtIns = new Set([globalThis, api, watchLocal, function* () {}, async () => {}, async function* () {}, (async () => {})(),
  [].values(), ""[Symbol.iterator](), new Map().keys(), new Set().keys(), "".matchAll(/x/g), [].values().drop(0),
  Iterator.from({ next() {} }), Iterator.concat?.(), Iterator.zip?.([]), Iterator.zipKeyed?.({})]);
for (const object of builtIns) {
  if (Object(object) !== object) continue;
  builtIns.add(Object.getPrototypeOf(object));
  for (const key of Reflect.ownKeys(object)) {
    const { value, get, set, writable, configurable } = getOwnPropertyDescriptor(object, key);
    builtIns.add(value).add(get).add(set);
    if (writable && configurable && object !== globalThis && canBeOverridden(object, key)) allowOverride(object, key, value);
  }
  Object.freeze(object);
}
