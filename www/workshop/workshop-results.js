// Draws the results of tests and attacks.
import { element } from "./workshop-elements.js";
import { drawRecap } from "./workshop-recap.js";

const MARKS = { waiting: "○", running: "◌", passed: "✓", failed: "✕" };
const STATUSES = { waiting: "workshop-waiting", running: "workshop-running", passed: "workshop-passed", failed: "workshop-failed" };
const CONTEXT = ["workshop-handler", "workshop-memory", "workshop-disk"];

// One sentence about the whole report, and how to show it.
export function summary({ report, isAttack, isRunning }, say) {
  if (isRunning) return [say(isAttack ? "workshop-attacking" : "workshop-testing"), "running"];
  if (!report) return [say("workshop-untested"), "waiting"];
  if (!report.is_finished) return [say("workshop-stopped"), "waiting"];
  const status = report.failure ? "failed" : "passed";
  if (isAttack) return [say(report.failure ? "workshop-broken" : "workshop-survived"), status];
  const all = report.tests.length, passed = report.tests.filter(test => test.status === "passed").length;
  return [report.failure ? say("workshop-passed-some", { passed, all }) : say("workshop-passed-all", { all }), status];
}

// The result that each item of a list shows, as JSON.
const shown = new WeakMap();

// Shows a report's tests in `parent`, and scrolls to the failed one, or else to the running one. Only the items that have changed
// are drawn again: that leaves the processor to the tests, and a learner can read about a failure while other tests still run.
export function showTests(parent, { tests, failure, recap }, say, actions) {
  const draw = ({ id, title, about, status, progress }) =>
    element("li", { "data-test": id, "data-status": status, title: say(about) },
      element("span", { class: "sign", role: "img", "aria-label": say(STATUSES[status]) }, MARKS[status]),
      element("div", {},
        element("b", {}, say(title)), progress && element("small", {}, say(progress)),
        status === "failed" && [element("p", { class: "about" }, say(about)), ...failureDetails(failure, recap, say, actions)]));
  const focused = () => parent.querySelector("[data-status=failed]") ?? parent.querySelector("[data-status=running]");
  const before = { ...focused()?.dataset };
  if (parent.querySelector(":scope > ol")?.children.length !== tests.length) parent.replaceChildren(element("ol", {}, tests.map(() => element("li", {}))));
  [...parent.firstChild.children].forEach((old, index) => {
    const json = JSON.stringify([tests[index], tests[index].status === "failed" && failure]);
    if (shown.get(old) === json) return;
    const item = draw(tests[index]);
    shown.set(item, json);
    old.replaceWith(item);
  });
  const after = focused();
  if (after?.dataset.test !== before.test || after?.dataset.status !== before.status) after?.scrollIntoView({ block: "nearest" });
}

// Texts about properties are written as the end of a sentence. Node names keep their case.
export const sentence = text => (/^[nc]\d/.test(text) ? text : text[0].toUpperCase() + text.slice(1)) + (/[\p{L}\d”)]$/u.test(text) && !/\p{Script=Han}/u.test(text) ? "." : "");

function failureDetails(failure, recap, say, { page, goTo }) {
  const { why, line, context, recording, property } = failure;
  // A report from a file has no recording, because that run is already open.
  const json = () => recording ? JSON.stringify(recording) : "";
  const button = (action, words, onclick) => element("button", { class: "btn small", "data-action": action, onclick }, words);
  return [
    element("p", { class: "why" }, sentence(say(why))),
    context && element("dl", {}, context.flatMap((data, index) => [element("dt", {}, say(CONTEXT[index])), element("dd", {}, data)])),
    element("p", { class: "buttons" },
      line && button("go-to-line", say("workshop-go-to-line", { line: String(line) }), () => goTo(line)),
      recording?.events > 0 && button("watch", say("workshop-watch"), () => page.watch(json(), property)),
      !recording && recap?.events.length > 1 && button("rewind", say("workshop-rewind"), () => page.showEvent("", String(recap.events[0].event))),
      recording && failure.test.startsWith("random") && element("small", {}, say("workshop-try-attack"))),
    recap?.events.length > 1 && drawRecap(recap, say, { goTo, showEvent: event => page.showEvent(json(), String(event)) }),
  ];
}
