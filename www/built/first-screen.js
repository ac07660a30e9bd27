// @ts-check
// Shows a lesson's first screen before the program is there. The build has copied it from the live page.

/**
 * Puts the screen for this window and language in front of the page's text, if there is one.
 * @param {HTMLElement} text
 * @param {string} language
 * @returns {((app: HTMLElement) => Promise<void>) | undefined} Passes a typed name, the focus and the last tap on to the live page.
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

  const form = screen.querySelector(".name-form"), passOnName = form && takeName(form);

  /** @type {(control: Element) => string} */
  const nameOf = control => control.hasAttribute("data-main") ? "main" : `${control.getAttribute("aria-label")} ${control.textContent}`;
  return async app => {
    /** @type {(early: Element | null) => HTMLElement | null | undefined} */
    const liveControl = early => early && /** @type {HTMLElement[]} */ ([...app.querySelectorAll(CONTROLS)])
      .find(control => nameOf(control) === nameOf(early));
    await passOnName?.(app);
    liveControl(screen.querySelector(":focus"))?.focus();
    // The live page adds its listeners after it has drawn.
    requestAnimationFrame(() => setTimeout(() => liveControl(screen.querySelector("[aria-busy]"))?.click()));
  };
}

/**
 * Lets a student type their name into a problem set's first screen.
 * @param {Element} form
 * @returns {(app: HTMLElement) => Promise<void>} Passes the name on to the live page.
 */
function takeName(form) {
  const field = /** @type {HTMLInputElement} */ (form.querySelector("input"));
  const begin = /** @type {HTMLButtonElement} */ (form.querySelector("button"));
  form.addEventListener("submit", event => event.preventDefault());
  field.addEventListener("input", () => {
    begin.disabled = !field.value.trim();
    // The name can't be changed later, so a tap only counts for the name that was there.
    begin.removeAttribute("aria-busy");
  });
  // Leaving the field would interrupt an input method, and turn a Chinese name into Latin letters.
  let isComposing = false;
  field.addEventListener("compositionstart", () => { isComposing = true; });
  field.addEventListener("compositionend", () => { isComposing = false; });
  return async app => {
    // The timer lets a tap that ends the word arrive first.
    while (isComposing) await new Promise(done => field.addEventListener("compositionend", () => setTimeout(done), { once: true }));
    const live = /** @type {HTMLInputElement | null} */ (app.querySelector(".name-form input"));
    if (!live) return;
    live.value = field.value;
    live.setSelectionRange(field.selectionStart, field.selectionEnd);
    live.dispatchEvent(new Event("input", { bubbles: true }));
    if (field === document.activeElement) live.focus();
  };
}
