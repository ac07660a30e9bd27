// Plain data, and the errors for broken rules. The files in this folder share one scope, which `interpreter.rs` creates.

const JSON_LENGTH_MAX = 64 * 1024;
const { Proxy } = globalThis;
const { getOwnPropertyDescriptor } = Object;

/**
 * Stops the handler. `mistake.rs` lists the rules.
 * @param {string} rule
 * @param {unknown} [what] the value or name that the message mentions
 * @param {number | ""} [line] only needed if that line isn't running right now
 * @returns {never}
 */
const broken = (rule, what = "", line = "") => { throw new Error(`rule ${rule}:${line}:${what}`); };

/** @type {(value: unknown) => string} */
const show = value => typeof value === "string" ? `"${value.slice(0, 40)}"` : String(value).slice(0, 40);
/** @type {(value: unknown) => boolean} */
const isObject = value => typeof value === "object" && value !== null;
/** @type {(value: unknown) => boolean} */
const isRecord = value => typeof value === "object" && value !== null && !Array.isArray(value);

/** The name of the value that's being converted to JSON. */
let converting = "";

/** @type {(key: string, what: unknown) => never} */
const notData = (key, what) => broken("not-data", `${key || converting}: ${String(what)}`);

/**
 * JSON would silently drop a symbol, and turn NaN into null.
 * @type {(key: string, item: unknown) => unknown}
 */
function checkItem(key, item) {
  if (typeof item === "symbol" || typeof item === "number" && !isFinite(item)) notData(key, item);
  if (typeof item === "bigint") notData(key, "BigInt");
  const symbol = isObject(item) && Object.getOwnPropertySymbols(item).find(symbol => Object.prototype.propertyIsEnumerable.call(item, symbol));
  return symbol ? notData(key, symbol) : item;
}

/**
 * @param {unknown} value
 * @param {string} name what error messages call the value
 * @returns {string} the JSON, or "" for undefined
 */
function toJson(value, name) {
  converting = name;
  const json = host.quickJson(value) ?? JSON.stringify(value, checkItem) ?? "";
  return json.length > JSON_LENGTH_MAX ? broken("too-large", name) : json;
}
