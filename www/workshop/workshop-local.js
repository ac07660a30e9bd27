// @ts-check
// The workshop for a program in another language. It shows the program's files and the results of its tests, either from a
// recording, or live from `quorum serve -- COMMAND` (`crates/labs/processes/src/live.rs`).
import { Editor } from "./workshop-editor.js";
import { element, translator } from "./workshop-elements.js";
import { languageOf, showApiInText } from "./workshop-language.js";
import { sentence, showTests, summary } from "./workshop-results.js";

/** @import { Words } from "./workshop-elements.js" */
/** @typedef {{ why: string | Words, details?: string[] }} Fault */
/** @typedef {{ report?: any, fault?: Fault, isAttack?: boolean, isRunning?: boolean }} Job */
/**
 * @typedef {{ lesson: string, step: number, say(json: string): string, setCode(code: string): void, tested(code: string, failed?: string): void,
 *   watch(recording: string, property?: string): void, showEvent(recording: string, event: string): void }} Page
 */

const REPORT_EVERY_MS = 200;
const LOOK_EVERY_MS = 1000;

export const isLive = () => document.getElementById("local-program") !== null;
/** @type {(code?: string) => boolean} */
export const isProgram = code => Boolean(code?.startsWith('{"program":'));

/** @type {(request: unknown) => Promise<any>} */
const ask = async request => (await fetch("/program", { method: "POST", body: JSON.stringify(request) })).json();
/** @type {(ms: number) => Promise<void>} */
const sleep = ms => new Promise(done => setTimeout(done, ms));

export class ProgramWorkshop {
  #page; #say; #signal; #editor; #parts;
  /** @type {Map<string, string>} */
  #files = new Map();
  /** @type {Job} */
  #job = {};
  /** The live program, as a scenario has it. */
  #code = "";

  /**
   * @param {HTMLElement} root
   * @param {Page} page
   * @param {AbortSignal} signal Closes the workshop.
   */
  constructor(root, page, signal) {
    const say = this.#say = translator(page);
    this.#page = page;
    this.#signal = signal;
    /** @param {MouseEvent} click */
    const attack = ({ detail }) => detail > 1 || (this.#job.isRunning ? this.#show({}) : this.#run(true));
    const parts = this.#parts = {
      toolbar: element("div", { class: "toolbar" }),
      attack: element("button", { class: "btn", "data-action": "attack", title: say("workshop-attack-about"), onclick: attack }),
      files: element("select", { class: "btn", "aria-label": say("workshop-file"), onchange: () => this.#showFile() }),
      notice: element("div", { class: "banner" }),
      editor: element("div", { class: "editor" }),
      summary: element("h2", { role: "status" }),
      tests: element("div", { class: "tests", tabindex: "0", role: "group", "aria-label": say("workshop-results") }),
    };
    root.replaceChildren(parts.toolbar, parts.notice, parts.editor, element("div", { class: "results" }, parts.summary, parts.tests));
    this.#editor = new Editor(parts.editor, "", { say, onChange() {}, onSave() {} });
    signal.addEventListener("abort", () => {
      this.#job = {};
      this.#editor.destroy();
    });
  }

  /** @type {(code: string, onclick: () => void) => void} `onclick` goes back to the learner's own code. */
  showRecorded(code, onclick) {
    const { toolbar, files, notice } = this.#parts;
    toolbar.append(element("button", { class: "btn", "data-action": "own-code", onclick }, this.#say("workshop-back")), files);
    notice.append(this.#say("workshop-viewing-recorded"));
    // A stranger's file can have anything in it.
    try { this.#show({ report: this.#open(code).report }); } catch { this.#show({}); }
    for (const other of this.#parts.tests.querySelectorAll("li:not([data-status=failed])")) other.remove();
    this.#parts.summary.hidden = !this.#job.report;
  }

  /** Tests the local program now, and whenever it has changed. */
  async follow() {
    const { toolbar, attack, files, notice } = this.#parts;
    const run = element("button", { class: "btn primary", "data-action": "run-tests", onclick: () => this.#run(false) }, this.#say("workshop-run"));
    toolbar.append(run, attack, files);
    notice.append(this.#say("workshop-viewing-local"));
    for (this.#show({ isRunning: true }); !this.#signal.aborted; await sleep(LOOK_EVERY_MS)) {
      const code = await ask("code").catch(() => "");
      if (this.#signal.aborted || code && code === this.#code) continue;
      this.#code = code;
      if (code) {
        this.#open(code);
        this.#run(false);
      } else if (!this.#job.fault) this.#show({ fault: { why: "workshop-no-program" } });
    }
  }

  /** @param {string} code */
  #open(code) {
    const { program } = JSON.parse(code), { files } = this.#parts, paths = Object.keys(program.files), language = languageOf(paths);
    if (language && this.#files.size === 0) showApiInText(language, this.#signal);
    this.#files = new Map(paths.map(path => [path, String(program.files[path])]));
    const shown = [files.value, "main.go", "server.py", "src/main.rs", ...paths].find(path => this.#files.has(path));
    files.replaceChildren(...paths.map(value => element("option", { value }, value)));
    files.hidden = paths.length < 2;
    this.#showFile(shown);
    return program;
  }

  #showFile(path = this.#parts.files.value) {
    this.#parts.files.value = path;
    this.#editor.showPlain(this.#files.get(path) ?? "");
  }

  /** @param {boolean} isAttack */
  async #run(isAttack) {
    /** @type {Job} */
    const job = { isAttack, isRunning: true }, code = this.#code, { lesson, step } = this.#page;
    this.#show(job);
    let isStaged = false;
    try {
      const { Ok: number, Err: refusal } = await ask({ test: { lesson, step, attack: isAttack } });
      job.fault = refusal;
      while (job === this.#job && !job.fault && !job.report?.is_finished) {
        this.#show(job);
        // The stage gets the program as soon as it has shown that it works.
        if (job.report?.tests[0].status === "passed" && !isStaged) {
          isStaged = true;
          this.#page.setCode(code);
        }
        await sleep(REPORT_EVERY_MS);
        ({ Ok: job.report, Err: job.fault } = await ask({ report: number }) ?? {});
      }
      if (number) await ask({ stop: number });
    } catch {
      job.fault = { why: "workshop-no-program" };
    }
    if (job !== this.#job) return;
    this.#show({ ...job, isRunning: false });
    if (job.fault) return;
    const { failure } = job.report;
    if (!isStaged) this.#page.setCode(code);
    if (!isAttack) this.#page.tested(code, failure?.context ? "exception" : failure?.test);
  }

  /** @param {Job} job */
  #show(job) {
    const { report, fault, isAttack, isRunning } = this.#job = job, say = this.#say, parts = this.#parts;
    const [words, status] = fault ? [sentence(say(fault.why)), "failed"] : summary({ report, isAttack, isRunning }, say);
    parts.attack.textContent = say(isRunning ? "workshop-stop" : "workshop-attack");
    parts.summary.dataset.status = status;
    if (parts.summary.textContent !== words) parts.summary.textContent = words;
    /** @type {(line: number, file: string) => void} */
    const goTo = (line, file) => {
      const path = [...this.#files.keys()].find(path => path.split("/").at(-1) === file);
      if (path === undefined) return;
      this.#showFile(path);
      this.#editor.goTo(line);
    };
    const why = fault ? words : report?.failure?.context ? say(report.failure.why) : "", place = /([\w.-]+):(\d+)/.exec(why);
    if (place) goTo(Number(place[2]) || 1, place[1]);
    if (fault?.details?.length) parts.tests.replaceChildren(element("pre", {}, fault.details.join("\n")));
    else if (report && !fault) showTests(parts.tests, report, say, { page: this.#page, goTo });
    else if (!isRunning) parts.tests.replaceChildren();
  }
}
