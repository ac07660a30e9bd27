// @ts-check
// Copies the open game's screen, without anything that only fits this window or this host.

/** @type {(root: ParentNode, css: string) => HTMLElement[]} */
const within = (root, css) => [.../** @type {NodeListOf<HTMLElement>} */ (root.querySelectorAll(css))];

/**
 * Returns a `template`.
 * @param {{ root: string, programs: string }} site
 */
// oxlint-disable-next-line no-unused-vars -- `first_screen.rs` adds the call.
function copyScreen({ root, programs }) {
  const [live] = within(document, "#app .screen"), copy = /** @type {HTMLElement} */ (live.cloneNode(true));
  copy.append(...within(document, "#app link:has(+ .screen)").map(link => link.cloneNode()));
  // These are closed, or placed by measuring.
  for (const element of within(copy, "[popover]:not(#game-rules), .threads, .trips")) element.remove();
  for (const element of within(copy, ".sky")) element.removeAttribute("style");
  for (const element of [copy, ...within(copy, "*")]) {
    element.removeAttribute("popovertarget");
    const href = element.getAttribute("href");
    if (href) element.setAttribute("href", href.replace(programs, "../../app-PROGRAMS/").replace(root, "../../"));
  }
  const html = copy.outerHTML.replaceAll("\n", "&#10;");
  return `<template data-first-screen lang="${document.documentElement.lang}">${html}</template>`;
}
