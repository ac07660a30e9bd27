// @ts-check
// A chapter's figure, and the start of the site search. A page can be read and printed without this.
try {
  const theme = localStorage.getItem("quorum.theme");
  if (theme) document.documentElement.dataset.theme = theme;
} catch { /* The system's theme is used. */ }

/** @param {Element} figure */
function startFigure(figure) {
  const frames = [...figure.querySelectorAll("ol > li")], buttons = [...figure.querySelectorAll("button")];
  let shown = 0;
  const exists = (/** @type {number} */ step) => frames[shown + step] !== undefined;
  /** @param {number} step */
  function go(step) {
    if (!exists(step)) return;
    frames[shown].removeAttribute("aria-current");
    shown += step;
    frames[shown].setAttribute("aria-current", "step");
    for (const button of buttons) button.setAttribute("aria-disabled", String(!exists(Number(button.dataset.step))));
  }
  for (const button of buttons) {
    button.addEventListener("click", () => go(Number(button.dataset.step)));
    button.addEventListener("keydown", ({ key }) => go(Number(key === "ArrowRight") - Number(key === "ArrowLeft")));
  }
  figure.querySelector("ol")?.setAttribute("aria-live", "polite");
  go(0);
}

/** @param {HTMLInputElement} field */
function startSearch(field) {
  const script = new URL(`${document.documentElement.dataset.programs}site-search.js`, location.href);
  // Browsers remember a failed import, so the next try needs another address.
  const load = () => import(script.href).then(search => search.attach(field), () => { script.search = `${Date.now()}`; });
  field.addEventListener("focus", load);
  if (document.activeElement === field) load();
}

addEventListener("DOMContentLoaded", () => {
  document.querySelectorAll("figure").forEach(startFigure);
  document.querySelectorAll("input").forEach(startSearch);
});
