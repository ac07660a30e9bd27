// @ts-check
// Copies the open lesson's screen, without anything that only fits this window or this host.

/** @type {(root: ParentNode, css: string) => HTMLElement[]} */
const within = (root, css) => [.../** @type {NodeListOf<HTMLElement>} */ (root.querySelectorAll(css))];

/**
 * Returns a `template` for windows that match `media`.
 * @param {{ root: string, programs: string, media: string }} site
 */
// oxlint-disable-next-line no-unused-vars -- `first_screen.rs` adds the call.
function copyScreen({ root, programs, media }) {
  const [live] = within(document, "#app .screen"), copy = /** @type {HTMLElement} */ (live.cloneNode(true));
  // These are closed, or drawn by another script, or placed by measuring.
  for (const element of within(copy, "[popover], .workshop > *, .run:not(.open) > .floor, .threads, .trips, .scissors")) element.remove();
  for (const element of within(copy, ".seats, .envelope")) element.removeAttribute("style");
  // The live page starts without the glossary too.
  for (const term of within(copy, "a.term")) term.replaceWith(...term.childNodes);
  for (const element of [copy, ...within(copy, "*")]) {
    for (const name of ["popovertarget", "data-digest", "data-held-at"]) element.removeAttribute(name);
    const href = element.getAttribute("href");
    if (href) element.setAttribute("href", href.replace(programs, "../../app-PROGRAMS/").replace(root, "../../"));
  }
  const html = copy.outerHTML.replaceAll("\n", "&#10;");
  return `<template data-first-screen="${media}" lang="${document.documentElement.lang}">${html}</template>`;
}
