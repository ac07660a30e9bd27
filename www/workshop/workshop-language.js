// @ts-check
// The learner's programming language: the choice, how to get started in it, and its API in the lesson's text.
import { API } from "./workshop-api.js";
import { element } from "./workshop-elements.js";

/** @import { Say } from "./workshop-elements.js" */
/** @typedef {keyof typeof API} Language A language other than JavaScript. */

const KEY = "quorum.programming-language";
/** The same as in `crates/labs/processes/src/language.rs`. */
const LANGUAGES = {
  go: { name: "Go", ending: ".go", command: "go run ." },
  python: { name: "Python", ending: ".py", command: "python3 server.py" },
  rust: { name: "Rust", ending: ".rs", command: "cargo run --quiet --release" },
};
const IDS = /** @type {Language[]} */ (Object.keys(LANGUAGES));
/** The rows of the table of the API, each with the ID of its text. */
const ROWS = [
  ["start()", "workshop-api-start"],
  ["request(client, op)", "workshop-local-request"],
  ["message(from, m)", "workshop-api-message"],
  ["timer(name)", "workshop-api-timer"],
  ["this.memory", "workshop-local-memory"],
  ["this.disk", "workshop-local-disk"],
  ["this.send(to, m)", "workshop-local-send"],
  ["this.reply(client, reply)", "workshop-local-reply"],
  ["this.setTimer(name, ms)", "workshop-local-timer"],
  ["this.peers", "workshop-api-peers"],
  ["console.log()", "workshop-api-log"],
];

/** @type {string | null | undefined} The choice in this tab, which also works without storage. */
let chosen;

/** @type {(contract: string) => Language[]} The languages with a starter for a lab that begins with this contract. */
const languagesFor = contract => IDS.filter(id => contract === "kv" || contract === "checkout" || id !== "rust" && contract !== "register");

/** @type {(contract: string) => Language | undefined} */
export function chosenLanguage(contract) {
  try { chosen ??= localStorage.getItem(KEY); } catch {}
  return languagesFor(contract).find(id => id === chosen);
}

/** @type {(paths: string[]) => Language | undefined} */
export const languageOf = paths => IDS.find(id => paths.some(path => path.endsWith(LANGUAGES[id].ending)));

/** @type {(contract: string, say: Say, onChange: () => void) => HTMLSelectElement} */
export function languageMenu(contract, say, onChange) {
  const menu = element("select", { class: "btn", "data-action": "programming-language", "aria-label": say("workshop-language") },
    element("option", { value: "" }, "JavaScript"), languagesFor(contract).map(value => element("option", { value }, LANGUAGES[value].name)));
  menu.value = chosenLanguage(contract) ?? "";
  menu.onchange = () => {
    chosen = menu.value;
    try { localStorage.setItem(KEY, chosen); } catch {}
    onChange();
  };
  return menu;
}

/** @type {(language: Language, lesson: string, step: string, say: Say) => HTMLElement} */
export function drawSetup(language, lesson, step, say) {
  const { name, command } = LANGUAGES[language];
  return element("div", { class: "local-setup", tabindex: "0", role: "group", "aria-label": name },
    element("p", {}, say("workshop-local-about")),
    element("pre", {}, `quorum node new ${lesson} --language ${language}\ncd ${lesson}\nquorum node test --lesson ${lesson} --step ${step} -- ${command}`),
    element("p", {}, say("workshop-local-watch")),
    element("pre", {}, `quorum serve -- ${command}`),
    element("dl", {}, ROWS.flatMap(([code, about]) => [element("dt", {}, API[language][code]), element("dd", {}, say(about))])));
}

/**
 * Shows the code in the lesson's text in a language, also in hints that appear later, until the signal is aborted.
 * @type {(language: Language, signal: AbortSignal) => void}
 */
export function showApiInText(language, signal) {
  const pane = document.querySelector(".narration"), snippets = new Map(Object.entries(API[language]));
  if (!pane || signal.aborted) return;
  /** @type {Map<Text, string>} */
  const originals = new Map();
  const swap = () => {
    for (const { firstChild: text } of pane.querySelectorAll("code")) {
      if (!(text instanceof Text) || originals.has(text)) continue;
      originals.set(text, text.data);
      text.data = snippets.get(text.data) ?? text.data;
    }
  };
  const observer = new MutationObserver(swap);
  observer.observe(pane, { childList: true, subtree: true });
  swap();
  signal.addEventListener("abort", () => {
    observer.disconnect();
    for (const [text, original] of originals) if (text.data === snippets.get(original)) text.data = original;
  });
}
