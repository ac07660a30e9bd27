// `console`. Logging never stops a server, whatever the values are and however many lines there are.

const LOG_LINES_MAX = 200;
const LOG_LENGTH_MAX = 200;

/**
 * Describes a value that JSON can't.
 * @type {(value: any, depth: number) => string}
 */
function sketch(value, depth) {
  if (typeof value === "function") return "function";
  if (!isObject(value) || value instanceof RegExp) return typeof value === "string" ? show(value) : String(value);
  if (depth === 0) return "…";
  const isList = Symbol.iterator in value;
  const items = (isList ? Iterator.from(value).take(10).toArray() : Object.keys(value).slice(0, 10))
    .map(item => isList ? sketch(item, depth - 1) : `"${item}":${sketch(value[item], depth - 1)}`);
  return isList ? `[${items}]` : `{${items}}`;
}

/** @type {(value: unknown) => string} */
function describe(value) {
  try {
    return isObject(value) ? JSON.stringify(value instanceof Set || value instanceof Map ? [...value] : value) : String(value);
  } catch {
    try { return sketch(value, 3); } catch { return "?"; }
  }
}

/** @param {unknown[]} values */
function log(...values) {
  if (++step.logLines > LOG_LINES_MAX) return;
  step.output.push("log", values.map(describe).join(" ").slice(0, LOG_LENGTH_MAX).toWellFormed(), "", "");
}

globalThis.console = { assert: (holds, ...values) => holds || log("Assertion failed", ...values) };
for (const name of ["log", "info", "warn", "error", "debug", "table", "dir", "dirxml", "trace", "group", "groupCollapsed", "count"]) {
  console[name] = log;
}
for (const name of ["groupEnd", "countReset", "time", "timeLog", "timeEnd", "timeStamp", "clear"]) console[name] = () => {};
