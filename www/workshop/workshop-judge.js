// @ts-check
// Tests code in workers (crates/apps/workers/labs). One runs the tests in order and finds every failure. The others help: they
// check its later parts, so that it can skip those that pass.

// A few of JavaScript's built-in functions can run for minutes without being interrupted. The tests are stopped if their worker
// is silent for this long.
const SILENCE_MS = 20_000;
// Each worker needs its own memory, which a phone with many cores doesn't have.
const WORKERS_MAX = 4;

/** @typedef {(script: string) => Worker} StartWorker */
/** @typedef {{ is_finished: boolean, failure?: { test: string }, recap?: unknown, rejection?: unknown, spare: number[] }} Report */

// A worker that answers one request at a time. Its promises reject with a text or its ID.
class JudgeWorker {
  #worker;

  /** @param {StartWorker} startWorker */
  constructor(startWorker) {
    this.#worker = startWorker("engine.js?node");
    this.ready = this.#nextMessage("workshop-no-worker");
  }

  /** @type {(request: object) => Promise<any>} */
  async ask(request) {
    this.#worker.postMessage(JSON.stringify(request));
    const { Ok: answer, Err: why } = JSON.parse(await this.#nextMessage("workshop-stuck"));
    if (why) throw why;
    return answer;
  }

  terminate() {
    this.#worker.terminate();
  }

  /** @type {(why: string) => Promise<string>} */
  #nextMessage(why) {
    return new Promise((resolve, reject) => {
      this.#worker.onmessage = ({ data }) => resolve(data);
      this.#worker.onerror = event => { event.preventDefault(); reject(why); };
    });
  }
}

export class Judge {
  #startWorker;
  /** @type {JudgeWorker | undefined} It stays for the next request. */
  #worker;
  /** @type {{ helpers?: JudgeWorker[], watchdog?: number } | undefined} The running request. */
  #job;
  /** @type {string | undefined} The test that failed last time, which runs early. */
  #failed;

  /** @param {StartWorker} startWorker */
  constructor(startWorker) {
    this.#startWorker = startWorker;
  }

  /**
   * Cancels the previous request.
   * @param {{ attack: boolean }} request
   * @param {(report: Report) => void} onReport A report can have a failure before it's finished.
   * @param {(why: unknown) => void} onError Gets a text or its ID.
   */
  async run(request, onReport, onError) {
    if (this.#job) this.stop();
    this.#job = {};
    const job = this.#job, worker = this.#worker ??= new JudgeWorker(this.#startWorker);
    const start = { ...request, failed: request.attack ? undefined : this.#failed };
    /** @type {number[]} */
    const passed = [];
    /** @param {unknown} why */
    const fail = why => {
      if (job !== this.#job) return;
      this.stop();
      onError(why);
    };
    /** @type {(message: object, earlier?: Report) => void} */
    const ask = (message, earlier) => {
      if (job !== this.#job) return;
      clearTimeout(job.watchdog);
      job.watchdog = setTimeout(fail, SILENCE_MS, "workshop-stuck");
      worker.ask(message).then(/** @param {Report} report */ report => {
        if (job !== this.#job) return;
        report.recap ??= earlier?.recap;
        report.rejection ??= earlier?.rejection;
        if (report.is_finished) this.#endJob();
        else if (report.spare.length > 0) job.helpers ??= this.#startHelpers(start, report.spare, passed);
        if (report.is_finished && !request.attack) this.#failed = report.failure?.test;
        // The worker continues while the page draws.
        ask({ continue: passed.splice(0) }, report);
        onReport(report);
      }, fail);
    };
    await worker.ready.then(() => ask({ start }), fail);
  }

  stop() {
    this.#endJob();
    this.#worker?.terminate();
    this.#worker = undefined;
  }

  #endJob() {
    clearTimeout(this.#job?.watchdog);
    for (const helper of this.#job?.helpers ?? []) helper.terminate();
    this.#job = undefined;
  }

  /** @type {(start: object, spare: number[], passed: number[]) => JudgeWorker[]} */
  #startHelpers(start, spare, passed) {
    /** @param {JudgeWorker} helper */
    const help = async helper => {
      await helper.ready;
      await helper.ask({ start });
      for (let part; (part = spare.pop()) !== undefined;) if (await helper.ask({ help: part })) passed.push(part);
    };
    const length = Math.min(navigator.hardwareConcurrency, WORKERS_MAX) - 1;
    const helpers = Array.from({ length }, () => new JudgeWorker(this.#startWorker));
    // Without a helper, the tests only take longer.
    for (const helper of helpers) help(helper).catch(() => helper.terminate());
    return helpers;
  }
}
