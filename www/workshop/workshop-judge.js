// Tests code in a worker (crates/protocols/javascript).

// A few of JavaScript's built-in functions can run for minutes without being interrupted. The worker is stopped if it's silent
// for this long.
const SILENCE_MS = 20_000;

export class Judge {
  #startWorker;
  // A promise of a worker that's ready.
  #worker;
  #watchdog;
  #isBusy = false;

  constructor(startWorker) {
    this.#startWorker = startWorker;
  }

  // Calls `onReport` with each report, or `onError` with a text or its ID. Cancels the previous request.
  async run(request, onReport, onError) {
    if (this.#isBusy) this.stop();
    this.#isBusy = true;
    const fail = why => { this.stop(); onError(why); };
    const loading = this.#worker ??= this.#load();
    const worker = await loading;
    if (loading !== this.#worker) return;
    if (!worker) return fail("workshop-no-worker");
    const expectNews = () => { this.#watchdog = setTimeout(fail, SILENCE_MS, "workshop-stuck"); };
    worker.onerror = event => { event.preventDefault(); fail("workshop-stuck"); };
    worker.onmessage = ({ data }) => {
      if (loading !== this.#worker) return;
      clearTimeout(this.#watchdog);
      const { Ok: report, Err: why } = JSON.parse(data);
      if (!report) return fail(why);
      this.#isBusy = !report.is_finished;
      if (this.#isBusy) expectNews();
      onReport(report);
    };
    expectNews();
    worker.postMessage(JSON.stringify(request));
  }

  stop() {
    clearTimeout(this.#watchdog);
    this.#worker?.then(worker => worker?.terminate());
    [this.#worker, this.#isBusy] = [undefined, false];
  }

  #load() {
    return new Promise(resolve => {
      const worker = this.#startWorker("engine.js?node");
      worker.onmessage = () => resolve(worker);
      worker.onerror = event => { event.preventDefault(); resolve(undefined); };
    });
  }
}
