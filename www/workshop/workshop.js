// The workshop of a `write` step: an editor, its buttons, and the results of tests. `crates/apps/web/src/timed/lesson/workshop.rs` loads
// it when it's needed. It's JavaScript like the editor itself, so that other lessons don't have to download any of it.
import { Editor } from "./workshop-editor.js";
import { element, translator } from "./workshop-elements.js";
import { Judge } from "./workshop-judge.js";
import { chosenLanguage, drawSetup, languageMenu, showApiInText } from "./workshop-language.js";
import { ProgramWorkshop, isLive, isProgram } from "./workshop-local.js";
import { sentence, showTests, summary } from "./workshop-results.js";

const FILE_BYTES_MAX = 64 * 1024;

// A lesson's step, its files, and the learner's code in the browser's storage.
class Step {
  /** @type {string | undefined} In a repair task: the server with its bug, once it has loaded. */
  given;

  constructor(page, index) {
    Object.assign(this, { page, index, json: page.lesson, lesson: JSON.parse(page.lesson) });
    this.task = this.lesson.steps[index].write;
    this.bug = this.task.repair?.bugs.find(/** @param {{ id: string }} bug */ bug => bug.id === page.bug());
    // A lesson from a link can have the ID of one on this site.
    this.key = `quorum.${page.isHosted ? "code" : "other-code"}.${this.lesson.id}.${this.task.id}`;
  }

  /** @returns {string | undefined} The file with a solution. Assigned work has none. */
  get solution() {
    if (this.page.isAssigned()) return undefined;
    return this.bug?.replace ? this.bug.file : this.task.solution;
  }

  async file(name) {
    const lines = this.lesson.files?.[name];
    if (lines) return lines.join("\n") + "\n";
    const response = await this.page.fetchFile(`lessons/${this.lesson.id}/${name}`);
    if (!response.ok) throw new Error(name);
    return response.text();
  }

  // Without a starter, a step continues with the code of the step before.
  async startingCode() {
    if (this.bug) return (await this.file(this.bug.file)).replaceAll("\r\n", "\n").replace(this.bug.replace ?? "", () => this.bug.with ?? "");
    if (this.task.starter) return this.file(this.task.starter);
    const index = this.lesson.steps.findLastIndex((step, other) => step.write && !step.write.repair && other < this.index);
    const before = index < 0 ? undefined : new Step(this.page, index);
    return before?.stored() ?? before?.startingCode() ?? "";
  }

  stored() {
    try { return localStorage.getItem(this.key) ?? undefined; } catch { return undefined; }
  }

  // Returns whether the code could be stored.
  store(code) {
    try { return localStorage.setItem(this.key, code), true; } catch { return false; }
  }

  /** @returns {string[]} The other versions of the code, which came from progress files (`progress_file.rs`). */
  versions() {
    try {
      return JSON.parse(localStorage.getItem(`${this.key}.versions`)).filter(/** @param {unknown} code */ code => typeof code === "string");
    } catch { return []; }
  }

  /**
   * Stores the next version as the step's code, and keeps the current code as the last version.
   * @param {string} current
   * @returns {string | undefined} The next version, unless it couldn't be stored.
   */
  switchVersion(current) {
    const [next = current, ...rest] = this.versions();
    const keep = /** @param {string[]} all */ all => localStorage.setItem(`${this.key}.versions`, JSON.stringify(all));
    try {
      // In this order, a full storage can't lose a version.
      keep([next, ...rest, current]);
      localStorage.setItem(this.key, next);
      keep([...new Set([...rest, current])].filter(code => code !== next));
      return next;
    } catch { return undefined; }
  }
}

class Workshop {
  #page; #step; #editor; #judge; #parts; #say;
  #closed = new AbortController();
  // The last test or attack: its code, its latest report, and whether it's still running.
  #job = {};
  // Whether the current change comes from another tab. Storing it again would undo what was typed there since.
  #isFollowing = false;

  constructor(root, page, step, code, languages) {
    [this.#page, this.#step, this.#judge] = [page, step, new Judge(page.startWorker)];
    const say = this.#say = translator(page);
    const button = (style, action, id, onclick) => element("button", { class: `btn ${style}`, "data-action": action, onclick }, say(id));
    const item = (action, id, onclick) => button("quiet", action, id, () => { parts.menu.hidePopover(); onclick(); });
    const picker = element("input", { type: "file", accept: ".js,.mjs,.txt", hidden: "", onchange: () => this.#openFile(picker) });
    const parts = this.#parts = {
      run: button("primary", "run-tests", "workshop-run", () => this.#run()),
      attack: button("", "attack", "workshop-attack", ({ detail }) => {
        // The second half of a double click would stop the attack that the first half started.
        if (detail > 1) return;
        if (this.#job.isRunning) this.#stop();
        else this.#run({ isAttack: true });
      }),
      more: button("quiet", "more", "workshop-more", () => this.#placeMenu()),
      menu: element("div", { class: "menu", popover: "" },
        item("save-code", "workshop-save", () => page.saveText(`${step.lesson.id}.js`, this.#editor.code)),
        item("open-code", "workshop-open", () => picker.click()),
        step.versions().length > 0 && item("switch-code", "workshop-switch-code", () => this.#switchVersion()),
        item("reset-code", "workshop-reset", () => this.#load(step.startingCode(), code => this.#replace(code))),
        step.solution && item("show-solution", "workshop-solution", () =>
          this.#load(step.file(step.solution), code => {
            page.solutionShown();
            this.#showOther(code, "workshop-viewing-solution");
          }))),
      back: button("small", "own-code", "workshop-back", () => this.#showOwn()),
      notice: element("div", { class: "banner", role: "status" }),
      editor: element("div", { class: "editor" }),
      summary: element("h2", { role: "status" }),
      tests: element("div", { class: "tests", tabindex: "0", role: "group", "aria-label": say("workshop-results") }),
    };
    parts.run.title = say("workshop-run-keys");
    parts.attack.title = say("workshop-attack-about");
    parts.more.popoverTargetElement = parts.menu;
    root.replaceChildren(element("div", { class: "toolbar" }, parts.run, parts.attack, languages, parts.more, parts.menu, picker),
      parts.notice, parts.editor, element("div", { class: "results" }, parts.summary, parts.tests));
    this.#editor = new Editor(parts.editor, code, { say, onChange: () => this.#changed(), onSave: () => this.#run() });
    // Otherwise, typing here would overwrite what the learner wrote in another tab.
    addEventListener("storage", ({ key }) => {
      const code = key === step.key ? step.stored() : undefined;
      if (code === undefined || code === this.#editor.code) return;
      this.#isFollowing = true;
      this.#editor.replace(code);
      this.#isFollowing = false;
    }, { signal: this.#closed.signal });
    this.#draw();
  }

  // The learner's own code is tested at once. A stranger's starter only runs when the learner asks for it.
  begin({ shared, isHosted }) {
    if (shared && shared !== this.#editor.code) this.#showOther(shared, "workshop-viewing-shared");
    else if (!shared && this.#step.stored()) this.#run();
    else if (!shared && isHosted) this.#page.setCode(this.#editor.code);
  }

  get code() {
    return this.#editor.showOwn(), this.#editor.code;
  }

  close() {
    this.#closed.abort();
    this.#judge.stop();
    this.#editor.destroy();
  }

  #run({ isAttack = false } = {}) {
    const { code, isOwn } = this.#editor;
    const job = this.#job = { code, isOwn, isAttack, isRunning: true };
    this.#editor.mark();
    this.#draw();
    const onError = why => {
      Object.assign(job, { isRunning: false, error: why });
      this.#draw();
    };
    const { json: lesson, index: step, given } = this.#step;
    this.#judge.run({ lesson, step, code, given, attack: isAttack }, report => this.#reported(job, report), onError);
  }

  #reported(job, report) {
    Object.assign(job, { report, isRunning: !report.is_finished });
    // Code that's too large would also make the run and the hand-in too large.
    const isKept = report.is_finished && job.code.length <= FILE_BYTES_MAX;
    // Nothing could stop the stage's engine, so it only gets code that didn't get stuck here.
    if (isKept) this.#page.setCode(job.code);
    const { failure } = report;
    // While tests fail, a learner can add any number of lines to look for the bug.
    if (report.is_finished && !failure) job.error = report.rejection;
    if (report.is_finished && failure?.line && job.code === this.#editor.code) this.#editor.mark(failure.line, sentence(this.#say(failure.why)));
    if (isKept && job.isOwn && !job.isAttack) {
      // A test's hint wouldn't help with an exception.
      this.#page.tested(job.code, job.error ? "too-many-lines" : failure?.context ? "exception" : failure?.test);
    }
    this.#draw();
  }

  #stop() {
    this.#judge.stop();
    this.#job.isRunning = false;
    for (const test of this.#job.report?.tests ?? []) if (test.status === "running") test.status = "waiting";
    this.#draw();
  }

  #changed() {
    const isStored = this.#isFollowing || this.#step.store(this.#editor.code);
    this.#page.unsaved(isStored ? "" : this.#editor.code);
    this.#notify(isStored ? undefined : "workshop-not-saved");
    this.#drawSummary();
  }

  #load(code, then) {
    code.then(then, () => this.#notify("workshop-no-file"));
  }

  #openFile(picker) {
    const [file] = picker.files;
    if (file?.size > FILE_BYTES_MAX) this.#notify("workshop-file-too-large");
    else if (file) this.#load(file.text(), code => this.#replace(code));
    picker.value = "";
  }

  #replace(code) {
    this.#editor.replace(code);
    if (this.#step.stored() === this.#editor.code) this.#notify("workshop-replaced");
  }

  #switchVersion() {
    this.#editor.showOwn();
    const code = this.#step.switchVersion(this.#editor.code);
    if (code !== undefined) this.#editor.replace(code);
    this.#notify(code === undefined ? "workshop-not-saved" : "workshop-code-switched");
  }

  #showOther(code, notice) {
    this.#editor.showOther(code);
    this.#notify(notice);
    this.#forgetResults();
  }

  #showOwn() {
    this.#editor.showOwn();
    this.#notify();
    this.#forgetResults();
    this.#parts.run.focus();
    if (this.#step.stored()) this.#run();
  }

  #forgetResults() {
    if (this.#job.isRunning) this.#judge.stop();
    this.#job = {};
    this.#draw();
  }

  #notify(id) {
    const { notice, back } = this.#parts;
    notice.replaceChildren(...[id && element("p", {}, this.#say(id)), !this.#editor.isOwn && back].filter(part => part));
  }

  #placeMenu() {
    const { bottom, right } = this.#parts.more.getBoundingClientRect();
    this.#parts.menu.style.inset = `${bottom + 4}px ${innerWidth - right}px auto auto`;
  }

  #draw() {
    const { report, isRunning } = this.#job;
    this.#parts.attack.textContent = this.#say(isRunning ? "workshop-stop" : "workshop-attack");
    // While the same tests start again, the old list keeps the editor from jumping.
    if (report) showTests(this.#parts.tests, report, this.#say, { page: this.#page, goTo: line => this.#editor.goTo(line) });
    else if (!isRunning) this.#parts.tests.replaceChildren();
    this.#drawSummary();
  }

  #drawSummary() {
    const { error, code } = this.#job;
    const [words, status] = error ? [sentence(this.#say(error)), "failed"] : summary(this.#job, this.#say);
    const note = code !== undefined && code !== this.#editor.code ? this.#say("workshop-outdated") : "";
    const heading = this.#parts.summary;
    heading.dataset.status = status;
    // Screen readers would repeat it after every key.
    if (heading.textContent !== words + note) heading.replaceChildren(words, element("small", {}, note));
  }
}

// Draws the workshop into `root`, and returns a function that removes it. `page` is described in `crates/apps/web/src/platform/site.js`.
export async function open(root, page) {
  const step = new Step(page, page.step);
  if (step.task.repair && !step.bug) {
    root.replaceChildren(element("p", { class: "local-setup" }, translator(page)("workshop-not-assigned")));
    return () => {};
  }
  if (step.bug) step.given = await step.startingCode();
  let code = step.stored() ?? step.given ?? await step.startingCode(), closing;
  if (!root.isConnected) return () => {};
  const say = translator(page), { contract } = step.lesson.steps.find(other => other.write).write;
  const redraw = () => {
    closing.abort();
    draw();
    root.querySelector("select:not([hidden])")?.focus();
  };
  function draw(shared) {
    const { signal } = closing = new AbortController(), hasChoice = !shared && !step.bug;
    const language = hasChoice && chosenLanguage(contract), languages = hasChoice && languageMenu(contract, say, redraw);
    if (isProgram(shared)) new ProgramWorkshop(root, page, signal).showRecorded(shared, redraw);
    else if (isLive() && page.isHosted && hasChoice) new ProgramWorkshop(root, page, signal).follow();
    else if (language) {
      root.replaceChildren(element("div", { class: "toolbar" }, languages), drawSetup(language, step.lesson.id, step.task.id, say));
      showApiInText(language, signal);
    } else {
      const workshop = new Workshop(root, page, step, code ?? step.stored(), languages);
      workshop.begin({ ...page, shared });
      signal.onabort = () => {
        // Another tab can change the stored code, so this only keeps code that isn't stored.
        code = workshop.code === step.stored() ? undefined : workshop.code;
        workshop.close();
      };
    }
  }
  draw(page.shared);
  return () => closing.abort();
}
