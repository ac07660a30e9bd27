// @ts-check
// Shows a game's first screen before the program is there. The files in `first-screens` are copies of the live page.

/**
 * Puts the screen for this language in front of the page's text, if there is one.
 * @param {HTMLElement} text
 * @param {string} language
 * @returns {((app: HTMLElement) => void) | undefined} Passes the focus and the last tap on to the live page.
 */
// oxlint-disable-next-line no-unused-vars -- `start.js` follows in the same script.
function showFirstScreen(text, language) {
  const CONTROLS = "button:enabled";
  const screen = [...document.querySelectorAll("template")].find(template => template.lang === language)?.content.firstElementChild;
  if (!screen) return undefined;
  document.documentElement.lang = language;
  text.prepend(screen);
  screen.classList.add("first-screen", "unstyled");
  // A game's styles are a file of their own.
  screen.querySelector("link")?.addEventListener("load", () => {
    fitBoard(screen);
    screen.classList.remove("unstyled");
  });

  // Somebody who waits taps again, so only the last tap counts.
  screen.addEventListener("click", ({ target }) => {
    const control = /** @type {Element} */ (target).closest(CONTROLS);
    if (!control) return;
    screen.querySelector("[aria-busy]")?.removeAttribute("aria-busy");
    control.setAttribute("aria-busy", "true");
  });

  /** @type {(control: Element) => string} */
  const nameOf = control => `${control.getAttribute("aria-label")} ${control.textContent}`;
  return app => {
    /** @type {(early: Element | null) => HTMLElement | null | undefined} */
    const liveControl = early => early && /** @type {HTMLElement[]} */ ([...app.querySelectorAll(CONTROLS)])
      .find(control => nameOf(control) === nameOf(early));
    liveControl(screen.querySelector(":focus"))?.focus();
    // The live page adds its listeners after it has drawn.
    requestAnimationFrame(() => setTimeout(() => liveControl(screen.querySelector("[aria-busy]"))?.click()));
  };
}

/**
 * A first screen has its board as it's laid out on a laptop and on a phone. This keeps the one that needs less scaling.
 * @param {Element} screen
 */
function fitBoard(screen) {
  const room = screen.querySelector(".room");
  if (!room) return;
  const boards = /** @type {HTMLElement[]} */ ([...room.children]);
  /** @type {(board: HTMLElement) => number} */
  const zoom = ({ style }) => Math.min(room.clientWidth / parseInt(style.width), room.clientHeight / parseInt(style.height));
  const [best] = boards.sort((a, b) => Math.abs(Math.log(zoom(a))) - Math.abs(Math.log(zoom(b))));
  best.style.zoom = `${zoom(best)}`;
  room.replaceChildren(best);
}
