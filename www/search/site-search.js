// @ts-check
// The site search: shows results in a panel below an input. The arrow keys move the focus, so results stay ordinary links.
import { Loader } from "./site-search-loader.js";
import { drawResult, element } from "./site-search-result.js";
import { ENGLISH, loadTexts } from "./site-search-texts.js";

const QUESTION_MAX = 200;
/** How often results change while pages are still arriving, in milliseconds. */
const REDRAW_DELAY = 250;

const list = element("ul", {});
const message = element("span", {});
const retry = element("button", { type: "button" });
const note = element("p", {}, message, retry);
const panel = element("div", { id: "site-search-results", popover: "manual", role: "group" }, list, note);
const status = element("span", { role: "status", class: "site-search-status" });
const container = element("div", { class: "site-search-container" }, status, panel);

/** @type {Map<string, { loader: Loader, texts: import("./site-search-texts.js").Texts }>} */
const languages = new Map();
/** @type {HTMLInputElement} */
let input;
let isOpen = false;
let redrawTimer = 0;

const styles = element("link", { rel: "stylesheet", href: new URL("site-search.css", import.meta.url).href });
const styled = new Promise(done => { styles.onload = styles.onerror = done; });
document.head.append(styles);

/**
 * Makes this input the search field, in place of an earlier one.
 * @param {HTMLInputElement} field
 */
export async function attach(field) {
  await styled;
  if (field === input && container.isConnected) return;
  select(field);
  if (document.activeElement === field) open();
}

/** @param {HTMLInputElement} field */
function select(field) {
  if (field !== input) close();
  input = field;
  field.autocomplete = "off";
  field.setAttribute("aria-controls", panel.id);
  // Adding the same listener again has no effect.
  for (const type of ["input", "click", "focus"]) field.addEventListener(type, onUse);
  field.addEventListener("keydown", onKey);
  // Next to the input, the results follow it in the tab order, and a click on them doesn't close its menu.
  const label = field.closest("label") ?? field;
  if (label.nextSibling !== container) label.after(container);
  currentLanguage();
}

/** @param {Event} event */
function onUse({ currentTarget }) {
  select(/** @type {HTMLInputElement} */ (currentTarget));
  open();
}

/** Starts to load the page's language when it's first needed. */
function currentLanguage() {
  const code = input.dataset.language || document.documentElement.lang || "en";
  const known = languages.get(code);
  if (known) return known;
  const language = { loader: new Loader(code, drawSoon), texts: ENGLISH };
  languages.set(code, language);
  loadTexts(code).then(texts => { language.texts = texts; }).then(drawSoon);
  language.loader.load();
  return language;
}

function open() {
  if (!input.value.trim()) return close();
  isOpen = true;
  draw();
}

function close() {
  isOpen = false;
  status.textContent = "";
  if (panel.matches(":popover-open")) panel.hidePopover();
}

function drawSoon() {
  redrawTimer ||= setTimeout(() => {
    redrawTimer = 0;
    draw();
  }, REDRAW_DELAY);
}

function draw() {
  if (!isOpen || !input.isConnected || !container.isConnected) return close();
  const { loader: { index, state }, texts } = currentLanguage();
  const results = index.search(input.value.slice(0, QUESTION_MAX));
  const focused = links().find(link => link === document.activeElement);
  list.replaceChildren(...results.map(result => drawResult(result, texts)));
  if (focused) (links().find(link => link.dataset.page === focused.dataset.page) ?? input).focus();

  const complete = results.length ? "" : texts["site-search-none"];
  message.textContent = state === "complete" ? complete : texts[`site-search-${state}`];
  note.hidden = !message.textContent;
  retry.textContent = texts["site-search-retry"];
  retry.hidden = state !== "failed";
  const news = message.textContent || texts["site-search-count"].replace(/\{ *\$n *\}/, String(results.length));
  if (status.textContent !== news) status.textContent = news;
  panel.ariaLabel = texts["site-search-results"];
  panel.dataset.state = state;
  place();
  if (!panel.matches(":popover-open")) panel.showPopover();
  if (!focused) panel.scrollTop = 0;
}

function place() {
  if (!isOpen) return;
  const { bottom, right } = (input.closest("label") ?? input).getBoundingClientRect();
  panel.style.setProperty("--below", `${bottom}px`);
  panel.style.setProperty("--end", `${right}px`);
  // A phone's keyboard covers a part of the window.
  panel.style.setProperty("--visible", `${visualViewport ? visualViewport.offsetTop + visualViewport.height : innerHeight}px`);
}

const links = () => [...list.querySelectorAll("a")];

/** @param {KeyboardEvent} event */
function onKey(event) {
  // An input method uses the same keys to choose a word.
  if (event.isComposing) return;
  const isInPanel = event.currentTarget === panel;
  // The page has shortcuts of its own.
  if (isInPanel) event.stopPropagation();
  if (event.key === "ArrowDown" || event.key === "ArrowUp") {
    if (!isOpen) open();
    if (!isOpen) return;
    const stops = [input, ...links()], at = stops.findIndex(stop => stop === document.activeElement);
    stops.at((at + (event.key === "ArrowDown" ? 1 : -1)) % stops.length)?.focus();
  } else if (event.key === "Enter" && !isInPanel) {
    if (isOpen) links()[0]?.click();
    else open();
  } else if (event.key === "Escape" && isOpen) {
    input.focus();
    close();
  } else {
    const isTyping = event.key === "Backspace" || (/^\S$/u.test(event.key) && !event.ctrlKey && !event.metaKey);
    if (isInPanel && isTyping) input.focus();
    return;
  }
  event.preventDefault();
  event.stopPropagation();
}

/** @param {Event} event */
function closeIfOutside({ target }) {
  if (isOpen && target instanceof Node && !container.contains(target) && !(input.closest("label") ?? input).contains(target)) close();
}

panel.addEventListener("keydown", onKey);
list.addEventListener("click", event => { if (!event.ctrlKey && !event.metaKey && !event.shiftKey) close(); });
retry.addEventListener("click", () => {
  currentLanguage().loader.load();
  input.focus();
  draw();
});
for (const type of ["pointerdown", "focusin"]) addEventListener(type, closeIfOutside, true);
addEventListener("popstate", close);
addEventListener("scroll", place, { capture: true, passive: true });
visualViewport?.addEventListener("resize", place);
