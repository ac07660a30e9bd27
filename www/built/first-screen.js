// @ts-check
// Shows a lesson's first screen before the program is there. The build has copied it from the live page.

/**
 * Puts the screen for this window and language in front of the page's text, if there is one.
 * @param {HTMLElement} text
 * @param {string} language
 * @returns {((app: HTMLElement) => void) | undefined} Passes the focus and the last tap on to the live page.
 */
// oxlint-disable-next-line no-unused-vars -- `start.js` follows in the same script.
function showFirstScreen(text, language) {
  const CONTROLS = "button:enabled:not([aria-disabled]), label[data-answer]";
  const templates = [...document.querySelectorAll("template")].filter(template => template.lang === language);
  const screen = templates.find(template => matchMedia(template.dataset.firstScreen ?? "").matches)?.content.firstElementChild;
  if (!screen) return undefined;
  document.documentElement.lang = language;
  text.prepend(screen);
  screen.classList.add("first-screen");
  // A picture's styles are a file of their own.
  for (const link of screen.querySelectorAll("link")) {
    link.parentElement?.classList.add("unstyled");
    link.addEventListener("load", () => link.parentElement?.classList.remove("unstyled"));
  }

  // Somebody who waits taps again, so only the last tap counts.
  screen.addEventListener("click", ({ target }) => {
    const control = /** @type {Element} */ (target).closest(CONTROLS);
    if (!control) return;
    screen.querySelector("[aria-busy]")?.removeAttribute("aria-busy");
    control.setAttribute("aria-busy", "true");
  });

  /** @type {(control: Element) => string} */
  const nameOf = control => control.hasAttribute("data-main") ? "main" : `${control.getAttribute("aria-label")} ${control.textContent}`;
  return app => {
    /** @type {(early: Element | null) => HTMLElement | null | undefined} */
    const liveControl = early => early && /** @type {HTMLElement[]} */ ([...app.querySelectorAll(CONTROLS)])
      .find(control => nameOf(control) === nameOf(early));
    liveControl(screen.querySelector(":focus"))?.focus();
    // The live page adds its listeners after it has drawn.
    requestAnimationFrame(() => setTimeout(() => liveControl(screen.querySelector("[aria-busy]"))?.click()));
  };
}
