// Some mistakes only show up long after the line that makes them, or as an error that doesn't name the cause. Then the handler
// runs once more, with proxies that check every access to the memory, the disk and the message.

/**
 * The names of the methods and getters of the file's other classes.
 * @type {(definition: Definition) => string[]}
 */
const helperMethods = ({ type, frozen }) => [...frozen]
  .filter(helper => typeof helper === "function" && helper.prototype && helper !== type && !(type.prototype instanceof helper))
  .flatMap(helper => Object.getOwnPropertyNames(helper.prototype));

/**
 * Returns an error that says more than `error`, if there is one.
 * @param {unknown} error
 * @param {Definition} definition
 * @param {(trace: (value: unknown) => any) => void} repeat runs the handler again
 */
function diagnose(error, definition, repeat) {
  const isNotData = error instanceof Error && String(error.message).startsWith("rule not-data");
  const methods = error instanceof TypeError ? helperMethods(definition) : [];
  if (!isNotData && !methods.length) return error;
  let better;
  const check = work => { try { work(); } catch (found) { better ??= found; } };
  const trace = value => isObject(value) && Object.isExtensible(value) ? new Proxy(value, traps) : value;
  const traps = {
    get(target, key) {
      // The last one is closest to the error.
      if (!(key in target) && methods.includes(key)) better = undefined, check(() => broken("lost-class", key));
      return trace(target[key]);
    },
    set(target, key, value) {
      if (isNotData) check(() => toJson({ [key]: value }, ""));
      return Reflect.set(target, key, value);
    },
  };
  try { repeat(trace); } catch {}
  return better ?? error;
}
