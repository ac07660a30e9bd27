// @ts-check
// What all parts of the workshop draw with. All text goes into text nodes, because some of it comes from the code.

/** @typedef {{ id: string, args: unknown[] }} Words A text from the engine. */
/** @typedef {(text: string | Words, args?: Record<string, string | number>) => string} Say */
/** @typedef {Node | string | false | null | undefined} Child */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string | Function>} attributes Functions are event handlers.
 * @param {(Child | Child[])[]} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function element(tag, attributes = {}, ...children) {
  const created = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") Object.assign(created, { [name]: value });
    else created.setAttribute(name, value);
  }
  for (const child of children.flat()) if (child) created.append(child);
  return created;
}

/** @type {(page: { say(json: string): string }) => Say} */
export const translator = page => (text, args = {}) => {
  const typed = Object.entries(args).map(([name, value]) => [name, typeof value === "number" ? { number: value } : { data: value }]);
  return page.say(JSON.stringify(typeof text === "string" ? { id: text, args: typed } : text));
};
