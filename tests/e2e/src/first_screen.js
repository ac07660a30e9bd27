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
  const floors = within(live, ".floor");
  within(copy, ".floor").forEach((floor, index) => stretch(floor, floors[index]));
  // These are closed, or drawn by another script, or placed by measuring.
  for (const element of within(copy, "[popover], .workshop > *, .run:not(.open) > .network, .wires, .on-wire")) element.remove();
  // The live page starts without the glossary too.
  for (const term of within(copy, "a.term")) term.replaceWith(...term.childNodes);
  for (const element of [copy, ...within(copy, "*")]) {
    for (const name of ["popovertarget", "data-digest", "data-height"]) element.removeAttribute(name);
    const href = element.getAttribute("href");
    if (href) element.setAttribute("href", href.replace(programs, "../../app-PROGRAMS/").replace(root, "../../"));
  }
  const html = copy.outerHTML.replaceAll("\n", "&#10;");
  return `<template data-first-screen="${media}" lang="${document.documentElement.lang}">${html}</template>`;
}

/**
 * Lines, letters and walls have positions in pixels. This turns them into shares of the network between the cards.
 * @param {HTMLElement} floor The copy.
 * @param {HTMLElement} live
 */
function stretch(floor, live) {
  const area = "top:calc(var(--above) + var(--upper));height:var(--free)";
  const probe = live.appendChild(document.createElement("div"));
  probe.style.cssText = `position:absolute;${area}`;
  const { offsetTop: top, offsetHeight: height } = probe, width = live.clientWidth;
  probe.remove();
  /** @type {(x: number) => string} */
  const across = x => `${(100 * x / width).toFixed(1)}%`;
  /** @type {(y: number) => string} */
  const down = y => `calc(var(--above) + var(--upper) + var(--free)*${((y - top) / height).toFixed(3)})`;
  for (const lines of within(floor, "svg.lines")) {
    lines.setAttribute("viewBox", `0 ${top} ${width} ${height}`);
    lines.setAttribute("preserveAspectRatio", "none");
    lines.setAttribute("style", area);
  }
  for (const mark of within(floor, ".letters > *, .scissors")) {
    const { e: x, f: y } = new DOMMatrix(mark.style.transform);
    mark.setAttribute("style", `left:${across(x)};top:${down(y)}`);
  }
  for (const wall of within(floor, ".brick-wall")) {
    const [x, y, w, h] = [wall.style.left, wall.style.top, wall.style.width, wall.style.height].map(Number.parseFloat);
    // Its thickness stays the same.
    const size = w > h ? `width:${across(w)};height:${h}px` : `width:${w}px;bottom:calc(100% - ${down(y + h)})`;
    wall.setAttribute("style", `left:${across(x)};top:${down(y)};${size}`);
  }
}
