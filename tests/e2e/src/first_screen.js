// @ts-check
// Copies the open game's screen, without anything that only fits this host.

/** @type {(root: ParentNode, css: string) => HTMLElement[]} */
const within = (root, css) => [.../** @type {NodeListOf<HTMLElement>} */ (root.querySelectorAll(css))];

/**
 * Returns a `template`.
 * @param {{ root: string, programs: string, phone: string }} site `phone` is the board as it's laid out on a phone.
 */
// oxlint-disable-next-line no-unused-vars -- `first_screen.rs` adds the call.
function copyScreen({ root, programs, phone }) {
  const [live] = within(document, "#app .screen"), copy = /** @type {HTMLElement} */ (live.cloneNode(true));
  copy.append(...within(document, "#app link:has(+ .screen)").map(link => link.cloneNode()));
  within(copy, ".room")[0].insertAdjacentHTML("beforeend", phone);
  // These are closed.
  for (const element of within(copy, "[popover]:not(#game-rules)")) element.remove();
  for (const element of [copy, ...within(copy, "*")]) {
    element.removeAttribute("popovertarget");
    const href = element.getAttribute("href");
    if (href) element.setAttribute("href", href.replace(programs, "../../app-PROGRAMS/").replace(root, "../../"));
    // Their order depends on whether the element was new or reused.
    const attributes = [...element.attributes].toSorted((one, other) => one.name.localeCompare(other.name, "en"));
    for (const attribute of attributes) element.setAttributeNode(element.removeAttributeNode(attribute));
  }
  const html = copy.outerHTML.replaceAll("\n", "&#10;");
  return `<template data-first-screen lang="${document.documentElement.lang}">${html}</template>`;
}
