// Runs one handler of a learner's class. `interpreter.rs` calls the function at the end of this file.
(defineClass => {
  "use strict";
  const EFFECTS_MAX = 200;
  const JSON_LENGTH_MAX = 64 * 1024;
  const OUTPUT_LENGTH_MAX = 512 * 1024;
  const FIELDS_MAX = 100;
  const TIMER_MS_MAX = 60_000;
  const NAME = /^[\w:.-]{1,32}$/;
  const { Proxy } = globalThis;

  // Everything about the running handler. Nothing else in this file changes.
  let step;

  // `mistake.rs` lists the rules.
  const broken = (rule, what = "") => { throw new Error(`rule ${rule}:${what}`); };
  const show = value => typeof value === "string" ? `"${value.slice(0, 40)}"` : String(value).slice(0, 40);
  const isObject = value => typeof value === "object" && value !== null;
  const isRecord = value => isObject(value) && !Array.isArray(value);

  function toJson(value, name, before) {
    step.converting = name;
    const json = JSON.stringify(value) ?? "";
    if (json === before) return before;
    if (json.length > JSON_LENGTH_MAX) broken("too-large", name);
    // NaN has silently become null. Looking for it is slow, so that's only done if there's a null.
    if (json.includes("null")) {
      JSON.stringify(value, (key, item) => typeof item === "number" && !isFinite(item) ? broken("not-data", `${key || name}: ${item}`) : item);
    }
    return json;
  }

  function emit(what, a, b = "", c = "") {
    if (step.output.push(what, a, b, c) > 4 * EFFECTS_MAX) broken("too-many", EFFECTS_MAX);
    if ((step.outputLength += b.length + c.length) > OUTPUT_LENGTH_MAX) broken("too-much");
  }

  // Writes the fields of the disk that have changed. A field that was assigned earlier can still change, through a variable.
  function save() {
    if (step.changing === undefined) return;
    for (const field of step.changed.size > 1 ? new Set([step.changing, ...step.changed]) : step.changed) {
      const before = step.saved[field] ?? "";
      const json = toJson(step.values[field], `this.disk.${field}`, before);
      if (json !== before) emit("write", field, step.saved[field] = json);
    }
  }

  // Changes to one field, one after the other, are a single write.
  function willChange(field) {
    if (step.changing === field) return;
    save();
    step.changing = field;
    step.changed.add(field);
  }

  // What the handler has stored itself gets no proxy, so that it's still `===` to the original.
  function assign(target, key, value, field) {
    willChange(field);
    if (isObject(value) && !step.proxies.has(value)) step.proxies.set(value, value);
    target[key] = value;
    return true;
  }

  // Returns a proxy that notices changes anywhere inside of a field's value.
  function watched(value, field) {
    if (!isObject(value) || !Object.isExtensible(value)) return value;
    let proxy = step.proxies.get(value);
    if (proxy) return proxy;
    proxy = new Proxy(value, step.traps[field] ??= {
      get: (target, key) => watched(target[key], field),
      set: (target, key, item) => assign(target, key, item, field),
      deleteProperty: (target, key) => (willChange(field), delete target[key]),
    });
    step.proxies.set(value, proxy).set(proxy, proxy);
    return proxy;
  }

  // A field is only parsed if the handler reads it.
  const UNPARSED = Symbol();
  const diskTraps = {
    get(values, field) {
      if (!(field in values)) return Object.prototype[field];
      if (values[field] === UNPARSED) values[field] = JSON.parse(step.saved[field]);
      return watched(values[field], field);
    },
    set(values, field, value) {
      if (!(field in values) && Object.keys(values).length >= FIELDS_MAX) broken("too-large", "this.disk");
      if (field.length > 100) broken("too-large", "this.disk");
      return assign(values, field, value, field);
    },
    deleteProperty: (values, field) => (willChange(field), delete values[field]),
  };

  const timerName = name => typeof name === "string" && NAME.test(name) ? name : broken("timer-name", show(name));
  const names = (letter, count) => Array.from({ length: count }, (_, index) => letter + (index + 1));
  const SERVERS = Array.from({ length: 10 }, (_, count) => Object.freeze(names("n", count)));
  const CLIENTS = Array.from({ length: 10 }, (_, count) => names("c", count));

  const api = {
    get id() { return step.id; },
    get servers() { return [...step.servers]; },
    get peers() { return step.servers.filter(server => server !== step.id); },
    get memory() { return step.memory ??= JSON.parse(step.memoryJson); },
    set memory(value) { step.memory = isRecord(value) ? value : broken("not-object", "this.memory"); },
    get disk() { return step.disk; },
    set disk(fields) {
      if (!isRecord(fields)) broken("not-object", "this.disk");
      if (fields === step.disk) return;
      for (const field of Object.keys(step.values)) if (!(field in fields)) delete step.disk[field];
      Object.assign(step.disk, fields);
    },

    send(to, message) {
      if (!step.servers.includes(to)) broken("receiver", show(to));
      const kind = message?.kind;
      if (typeof kind !== "string" || !NAME.test(kind)) broken("kind", show(kind));
      const json = toJson(message, "the message");
      save();
      emit("send", to, kind, json);
    },

    reply(client, reply = {}) {
      if (!step.clients.includes(client)) broken("client", show(client));
      if (!isRecord(reply)) broken("reply", show(reply));
      const id = "id" in reply ? reply.id : client === step.client ? step.requestId : undefined;
      if (!Number.isInteger(id) || id < 0 || id > 1e9) broken("reply-id", show(id));
      const json = toJson({ id, ...reply }, "the reply");
      save();
      emit("reply", client, String(id), json);
    },

    setTimer(name, ms) {
      const [min, max] = Array.isArray(ms) ? ms : [ms, ms];
      const isValid = typeof min === "number" && typeof max === "number" && 1 <= min && min <= max && max <= TIMER_MS_MAX;
      if (!isValid) broken("timer-time", show(ms));
      emit("set", timerName(name), String(Math.round(min)), String(Math.round(max)));
    },

    cancelTimer(name) { emit("cancel", timerName(name)); },
  };

  function freeze(value) {
    if (!isObject(value) || !Object.isExtensible(value)) return;
    if (value instanceof Map || value instanceof Set) {
      const change = () => { throw new TypeError(`the ${value.constructor.name} is read-only`); };
      for (const name of ["add", "set", "delete", "clear"]) Object.defineProperty(value, name, { value: change });
    }
    Object.values(Object.freeze(value)).forEach(freeze);
  }

  // Remove everything that could differ between two runs, or between two machines.
  const forbid = (owner, name, rule) => Object.defineProperty(owner, name, { get: () => broken(rule, name), set: undefined });
  for (const name of ["Date", "performance", "setTimeout", "setInterval"]) forbid(globalThis, name, "clock");
  for (const name of ["Promise", "queueMicrotask"]) forbid(globalThis, name, "async");
  for (const name of ["Proxy", "eval", "fetch", "require"]) forbid(globalThis, name, "unavailable");
  forbid(Math, "random", "random");
  for (const name of Object.getOwnPropertyNames(Math)) {
    if (/^(a?(sin|cos|tan)|exp|log|cbrt|hypot)/.test(name)) forbid(Math, name, "unavailable");
  }
  for (const name of ["prepareStackTrace", "stackTraceLimit", "captureStackTrace"]) delete Error[name];
  // JSON would silently lose these.
  for (const type of [Map, Set, WeakMap, WeakSet, Function, RegExp]) {
    Object.defineProperty(type.prototype, "toJSON", { value: key => broken("not-data", `${key || step.converting}: ${type.name}`) });
  }
  const log = (...values) => {
    const words = values.map(value => isObject(value) ? JSON.stringify(value instanceof Set || value instanceof Map ? [...value] : value) : String(value));
    emit("log", words.join(" ").slice(0, 200).toWellFormed());
  };
  globalThis.console = { log, info: log, warn: log, error: log, debug: log, assert: (holds, ...values) => holds || log("Assertion failed", ...values) };
  globalThis.structuredClone = value => isObject(value) ? JSON.parse(toJson(value, "the copy")) : value;
  // Once the prototype is frozen, a plain property would keep subclasses from setting their name.
  Object.defineProperty(Error.prototype, "name", { get: () => "Error", set(value) { Object.defineProperty(this, "name", { value }); } });

  // Freeze all built-in objects, including prototypes that have no name, so that no handler can change them for the next.
  const builtIns = new Set([globalThis, api, freeze, function* () {}, async () => {}, async function* () {}, (async () => {})(),
    [].values(), ""[Symbol.iterator](), new Map().keys(), new Set().keys(), "".matchAll(/x/g), [].values().drop(0),
    Iterator.from({ next() {} }), Iterator.concat?.(), Iterator.zip?.([]), Iterator.zipKeyed?.({})]);
  for (const object of builtIns) {
    if (Object(object) !== object) continue;
    builtIns.add(Object.getPrototypeOf(object));
    for (const key of Reflect.ownKeys(object)) {
      const { value, get, set } = Object.getOwnPropertyDescriptor(object, key);
      builtIns.add(value).add(get).add(set);
    }
    Object.freeze(object);
  }

  function createNode() {
    const type = defineClass(freeze);
    if (typeof type !== "function" || !type.prototype) broken("no-class");
    let base = type.prototype;
    while (Object.getPrototypeOf(base) !== Object.prototype) base = Object.getPrototypeOf(base);
    Object.setPrototypeOf(base, api);
    const node = new type();
    // A constructor runs before every handler, so it could only do harm to the memory and the disk.
    if (step.memory || step.changed.size || step.output.length || Object.hasOwn(node, "memory") || Object.hasOwn(node, "disk")) {
      broken("constructor");
    }
    freeze(node);
    for (const value of Object.values(type)) freeze(value);
    Object.freeze(type);
    return node;
  }

  return (id, servers, clients, handler, first, second, memoryJson, ...disk) => {
    const [saved, values] = [Object.create(null), Object.create(null)];
    for (let index = 0; index < disk.length; index += 2) {
      saved[disk[index]] = disk[index + 1];
      values[disk[index]] = UNPARSED;
    }
    const input = second ? JSON.parse(second) : undefined;
    step = {
      id, servers: SERVERS[servers], clients: CLIENTS[clients], memoryJson, memory: undefined, output: [], outputLength: 0, converting: "",
      client: handler === "request" ? first : undefined, requestId: input?.id,
      saved, values, disk: new Proxy(values, diskTraps), changing: undefined, changed: new Set(),
      proxies: new Map(), traps: Object.create(null),
    };
    const node = createNode();
    if (handler !== "start" || node.start) {
      if (typeof node[handler] !== "function") broken("no-handler", handler);
      if (node[handler](first, input)?.then) broken("async");
    }
    save();
    step.output.push(step.memory ? toJson(step.memory, "this.memory", memoryJson) : memoryJson);
    return step.output;
  };
})
