// Converts the disk's fields from and to JSON. A log is long and mostly grows at its end, so earlier work is reused.

/**
 * @typedef {object} ParsedField
 * @property {string} json
 * @property {any} value always equal to `JSON.parse(json)`
 * @property {unknown[]} [changed] an array that had the same items, which a handler has changed since
 * @property {boolean} [hasOnlyGrown] whether that array still starts with them
 */

/** @type {Record<string, Record<string, ParsedField | undefined>>} By server and field. */
let parsedFields = Object.create(null);

/** Call this when a handler could change an object without a trap noticing. */
function forgetParsedFields() {
  parsedFields = Object.create(null);
  step.parsed = Object.create(null);
}

/**
 * Call this before an object in a field changes. `from` is the first index that can change, if it's an array.
 * @type {(field: string, target: object, from: number) => void}
 */
function protectParsedField(field, target, from) {
  let parsed = step.parsed[field];
  if (parsed && target !== parsed.changed) {
    const isList = target === parsed.value && Array.isArray(target);
    parsed = step.parsed[field] = isList ? { json: parsed.json, value: target.slice(), changed: target, hasOnlyGrown: true } : undefined;
  }
  if (parsed && !(from >= parsed.value.length)) parsed.hasOnlyGrown = false;
}

/** @type {(field: string) => unknown} */
function parseField(field) {
  const json = step.saved[field], parsed = step.parsed[field];
  if (parsed?.json === json) return parsed.value;
  const end = parsed?.json.length - 1;
  const hasGrown = json[end] === "," && json[0] === "[" && json.slice(0, end) + "]" === parsed.json;
  const value = hasGrown ? parsed.value.concat(JSON.parse("[" + json.slice(end + 1))) : JSON.parse(json);
  step.parsed[field] = { json, value };
  return value;
}

/** @type {(field: string) => string} */
function fieldToJson(field) {
  const value = step.values[field], parsed = step.parsed[field], name = `this.disk.${field}`;
  const length = value && value === parsed?.changed && parsed.hasOnlyGrown ? parsed.value.length : 0;
  if (length === 0 || value.length === length) return toJson(value, name);
  const json = parsed.json.slice(0, -1) + "," + toJson(value.slice(length), name).slice(1);
  return json.length > JSON_LENGTH_MAX ? broken("too-large", name) : json;
}
