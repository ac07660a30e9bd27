// `this.disk`: notices changes, and turns them into writes.

const FIELDS_MAX = 100;
const PROXIES_MAX = 4000;
/** Stands for a field that the handler hasn't read yet. */
const UNPARSED = Symbol();

/** Writes the fields that have changed. A field that was assigned earlier can still change, through a variable. */
function save() {
  if (step.changing === undefined) return;
  const { changing, changed } = step;
  saveField(changing);
  for (let index = 0; index < changed.length; index++) if (changed[index] !== changing) saveField(changed[index]);
}

/** @type {(field: string) => void} */
function saveField(field) {
  const before = step.saved[field] ?? "", json = fieldToJson(field);
  if (json !== before) emit("write", field, step.saved[field] = json);
}

/**
 * Changes to one field, one after the other, are a single write.
 * @param {string} field
 * @param {object} target the object that's about to change
 * @param {PropertyKey} key
 * @param {unknown} [value] the key's new value
 */
function willChange(field, target, key, value) {
  const from = key === "length" ? typeof value === "number" && value : typeof key === "string" && +key;
  if (target !== step.values) protectParsedField(field, target, +from);
  if (step.changing === field) return tellsLines && step.lines.set(field, runningLines());
  save();
  step.changing = field;
  if (tellsLines) step.lines.set(field, runningLines());
  if (!step.changed.includes(field)) step.changed.push(field);
}

/**
 * What the handler has stored itself gets no proxy, so that it's still `===` to the original.
 * @type {(target: any, key: string, value: unknown, field: string) => true}
 */
function assign(target, key, value, field) {
  willChange(field, target, key, value);
  if (isObject(value) && !proxies.has(value)) proxies.set(value, value);
  target[key] = value;
  return true;
}

/** The traps for other ways to change an object, such as `Object.freeze`. */
const rareTraps = Object.create(null);
for (const name of ["defineProperty", "preventExtensions", "setPrototypeOf"]) {
  rareTraps[name] = (...values) => (forgetParsedFields(), Reflect[name](...values));
}

/** The traps for the objects inside of a field, which is `this.field`. */
const fieldTraps = {
  __proto__: rareTraps,
  get(target, key) {
    const value = target[key];
    return typeof value === "object" ? watched(value, this) : value;
  },
  set(target, key, value) { return assign(target, key, value, this.field); },
  deleteProperty(target, key) { return willChange(this.field, target, key), delete target[key]; },
};

/** @type {Record<string, ProxyHandler<object>>} */
let trapsByField = Object.create(null);
/** @type {Map<object, object>} The proxy of each object on a disk. Like parsed fields, they're reused by later handlers. */
const proxies = new Map();

/**
 * Returns a proxy that notices changes anywhere inside of a field's value.
 * @type {(value: object | null, traps: ProxyHandler<object>) => object | null}
 */
function watched(value, traps) {
  if (!Object.isExtensible(value)) return value;
  let proxy = proxies.get(value);
  if (proxy) return proxy;
  proxy = new Proxy(value, traps);
  proxies.set(value, proxy).set(proxy, proxy);
  return proxy;
}

/** @type {ProxyHandler<Record<string, any>>} */
const diskTraps = {
  __proto__: rareTraps,
  get(values, field) {
    let value = values[field];
    if (value === UNPARSED) value = values[field] = parseField(field);
    if (typeof value === "object") return watched(value, trapsByField[field] ??= { __proto__: fieldTraps, field });
    return value !== undefined || field in values ? value : Object.prototype[field];
  },
  set(values, field, value) {
    if (!(field in values) && Object.keys(values).length >= FIELDS_MAX) broken("too-large", "this.disk");
    if (field.length > 100) broken("too-large", "this.disk");
    return assign(values, field, value, field);
  },
  deleteProperty: (values, field) => (willChange(field, values, field), delete values[field]),
};
