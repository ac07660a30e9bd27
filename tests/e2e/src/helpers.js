// Runs before the page's own scripts.

// After 16 ms, Yew interrupts its work with a timer of 0 ms. A component can then be newer than its children, such as a
// pressed tab above the old pane. `rendered()` waits until no such timer is left.
(() => {
  const set = setTimeout, clear = clearTimeout, timers = new Set();
  let waiting = [];
  const end = timer => {
    timers.delete(timer);
    if (timers.size) return;
    waiting.forEach(done => done());
    waiting = [];
  };
  window.setTimeout = (callback, ms, ...args) => {
    if (ms !== 0) return set(callback, ms, ...args);
    const timer = set(() => { try { callback(...args); } finally { end(timer); } });
    timers.add(timer);
    return timer;
  };
  window.clearTimeout = timer => { clear(timer); end(timer); };
  window.rendered = () => new Promise(done => timers.size ? waiting.push(done) : done());
})();

// `settled()` waits until the engines have answered all pending requests, so that a test doesn't look at the page between a
// click and its result.
(() => {
  const busy = new Map();
  // A wait goes on while the page makes progress (`patience.rs`).
  let workReported = -Infinity;
  const reportWork = () => {
    if (performance.now() - workReported < 100) return;
    workReported = performance.now();
    reportProgress("work");
  };
  new PerformanceObserver(reportWork).observe({ type: "resource" });
  window.workers = [];
  window.Worker = class extends Worker {
    constructor(url, options) {
      super(url, options);
      this.url = url;
      if (url.startsWith("blob:")) this.addEventListener("message", () => { window.isWarmedUp = true; });
      else workers.push(this);
      this.addEventListener("message", () => busy.has(this) ? reportProgress("scene") : reportWork());
      for (const kind of ["message", "error"]) this.addEventListener(kind, () => this.answered());
    }
    postMessage(message) {
      // Tests watch a search while it runs, so they don't wait for its answers.
      if (/engine\.js\?(?!search-)/.test(this.url)) busy.set(this, Promise.withResolvers());
      if (window.engineDelayMs) setTimeout(() => super.postMessage(message), engineDelayMs);
      else super.postMessage(message);
    }
    terminate() { this.answered(); super.terminate(); }
    answered() { busy.get(this)?.resolve(); busy.delete(this); }
  };
  window.settled = async () => {
    await rendered();
    // While a run plays, there's always another request, so limit the rounds.
    for (let round = 0; round < 6 && busy.size; round += 1) {
      await Promise.all([...busy.values()].map(answer => answer.promise));
      await new Promise(done => setTimeout(done));
      await rendered();
    }
  };
})();

// The page stops a learner's code after 20 seconds of silence or two minutes of grading. A busy machine can take that long
// for correct code, and the tests notice by themselves when a worker is stuck.
(() => {
  const set = setTimeout;
  window.setTimeout = (callback, ms, ...args) => set(callback, ms >= 20_000 ? 20 * ms : ms, ...args);
})();

// The catalog puts ⟦ ⟧ around a message that's missing or lacks an argument. Reporting that in the console fails the test,
// even if the text is only there for a moment.
(() => {
  const reported = new Set();
  const check = text => {
    const missing = text?.match(/⟦[^⟦⟧<]+⟧/)?.[0];
    if (!missing || reported.has(missing)) return;
    reported.add(missing);
    console.error(`A text is missing: ${missing}`);
  };
  new MutationObserver(changes => {
    for (const { target, attributeName, addedNodes } of changes) {
      check(attributeName ? target.getAttribute(attributeName) : target.data);
      for (const node of addedNodes) check(node.outerHTML ?? node.data);
    }
  }).observe(document, { subtree: true, childList: true, characterData: true, attributeFilter: ["aria-label", "title"] });
})();

let isScrolling = false;

// The middle of an element's visible part, after scrolling to it if necessary. Fails if something else is there.
window.clickTarget = element => {
  const target = () => {
    const { left, right, top, bottom } = [...element.getClientRects()].find(box => box.width && box.height);
    const middle = (from, to, max) => Math.floor((Math.max(from, 0) + Math.min(to, max)) / 2);
    const point = [middle(left, right, innerWidth), middle(top, bottom, innerHeight)];
    return element.contains(document.elementFromPoint(...point)) && point;
  };
  const unit = element.closest(".unit[hidden]")?.dataset.unit;
  if (unit) document.querySelector(`[data-station="${unit}"]`).click();
  if (!target()) {
    element.scrollIntoView({ block: "center", inline: "nearest", behavior: "instant" });
    // The page only hears of this in the next frame, and may then close what the click opened.
    isScrolling = true;
    requestAnimationFrame(() => { isScrolling = false; });
  }
  if (isScrolling) throw new Error("it's hidden or covered");
  click = { element, place: placeOf(element) };
  return target();
};

// The page can scroll while the mouse is on its way. The click is then swallowed, so that the test can repeat it.
let click;
const placeOf = element => JSON.stringify(element.getBoundingClientRect());
for (const kind of ["pointerdown", "mousedown", "pointerup", "mouseup", "click"]) {
  addEventListener(kind, event => {
    if (!click || !event.isTrusted) return;
    const { element, place } = click, hasMoved = () => element.isConnected && placeOf(element) !== place;
    if (!element.contains(event.target) && (kind === "pointerdown" || kind === "click" && hasMoved())) click.missed = true;
    if (click.missed) {
      event.preventDefault();
      event.stopImmediatePropagation();
    } else if (kind === "click") click = null;
  }, true);
}
window.clickMissed = () => {
  const missed = Boolean(click?.missed);
  click = null;
  return missed;
};

// The page's clock follows the timestamps of animation frames.
window.hurry = () => {
  const request = requestAnimationFrame, start = performance.now();
  window.requestAnimationFrame = callback => request(now => callback(start + 4 * (now - start)));
};

// The moves, buttons and filled rows of a game that are clipped or covered.
window.outOfReach = () => {
  const box = it => it.getBoundingClientRect(), shown = css => [...document.querySelectorAll(css)].filter(it => it.checkVisibility());
  const overlaps = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 3 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;
  const isInside = (a, b) => a.top >= b.top - 1 && a.bottom <= b.bottom + 1 && a.left >= b.left - 1 && a.right <= b.right + 1;
  const isInReach = it => {
    const own = box(it), isOnTop = share => it.contains(document.elementFromPoint(own.x + share * own.width, own.y + own.height / 2));
    return isInside(own, new DOMRect(0, 0, innerWidth, innerHeight)) && isInside(own, box(it.closest(".room") ?? it))
      && !shown(".bubble, .callout, .alarm, .advice").some(other => !other.contains(it) && overlaps(own, box(other)))
      && (!it.matches("button") || [0.15, 0.5, 0.85].every(isOnTop));
  };
  const things = shown(".move:enabled, .key:enabled, .dock .choice, .dock button.case, .transport button, .cell:not([data-state=Empty]), .item");
  return things.filter(it => !isInReach(it)).map(it => it.dataset.move ?? it.dataset.action ?? it.className).join();
};
