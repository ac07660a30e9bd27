// Measures how fast the built site loads and how smoothly it plays. `cargo xtask bench page` runs this.
import { existsSync, readFileSync, readdirSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { extname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";

const [dist, tools] = process.argv.slice(2);
const entry = join(tools, "core/index.js");
const { default: lighthouse } = await import(pathToFileURL(entry));
const puppeteer = createRequire(entry)("puppeteer-core");

const RUNS = 5, TRACE_SECONDS = 8;
const TYPES = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".svg": "image/svg+xml" };
// Compressing takes seconds, so it's done before anything is timed.
const compressed = new Map(readdirSync(dist, { recursive: true, encoding: "utf8" })
  .map(path => join(dist, path))
  .filter(file => extname(file) !== ".png" && statSync(file).isFile())
  .map(file => [file, gzipSync(readFileSync(file), { level: 9 })]));
let sent = [];
const server = createServer((request, response) => {
  const file = join(dist, new URL(request.url, "http://host").pathname.replace(/\/$/, "/index.html"));
  if (!existsSync(file)) return response.writeHead(404).end();
  const content = compressed.get(file);
  // Pictures aren't compressed. The service worker only installs if it gets the icon.
  if (!content) return response.end(readFileSync(file));
  response.writeHead(200, { "Content-Type": TYPES[extname(file)] ?? "text/plain", "Content-Encoding": "gzip", "Cache-Control": "max-age=600" });
  sent.push({ file, bytes: content.length });
  send(response, content);
});
await new Promise(done => server.listen(0, "127.0.0.1", done));
const site = `http://127.0.0.1:${server.address().port}/`;
const readJson = path => JSON.parse(readFileSync(join(dist, path)));
const lessonIds = readJson("lessons/index.json").units.flatMap(unit => unit.lessons);
const firstLesson = `lessons/${lessonIds[0]}/`;
const otherLesson = "lessons/paxos-one-value/";
const lastStep = `${firstLesson}?step=${Object.values(readJson(`${firstLesson}lesson.json`).steps.at(-1))[0].id}`;

const sleep = ms => new Promise(done => setTimeout(done, ms));
let isSlow = false, freeAt = 0;

// Lighthouse's mobile network preset: 150 ms and 1.6 Mbit/s. The server does the throttling, so that it also applies to
// workers.
async function send(response, content) {
  if (!isSlow) return response.end(content);
  await sleep(150);
  for (let at = 0; at < content.length; at += 8192) {
    const part = content.subarray(at, at + 8192);
    freeAt = Math.max(freeAt, performance.now()) + part.length / 204.8;
    await sleep(freeAt - performance.now());
    response.write(part);
  }
  response.end();
}

// The kilobytes that a page has needed so far.
const neededKilobytes = () => sent.reduce((sum, { bytes }) => sum + bytes, 0) / 1000;

async function inBrowser(measure, languages = "en-US,en") {
  const args = ["--disable-gpu", `--accept-lang=${languages}`, ...(process.getuid?.() === 0 ? ["--no-sandbox"] : [])];
  const browser = await puppeteer.launch({ executablePath: process.env.CHROME, args });
  try { return await measure(await browser.newPage()); } finally { await browser.close(); }
}

const row = (label, value, target = "") => console.log(`  ${label.padEnd(36)}${value.toFixed(1).padStart(8)}  ${target && `target: ${target}`}`);
const quantile = (values, share) => values.toSorted((a, b) => a - b)[Math.round(share * (values.length - 1))];

async function load(path) {
  const runs = [], options = { onlyCategories: ["performance", "accessibility"] };
  while (runs.length < RUNS) runs.push((await inBrowser(page => lighthouse(site + path, options, undefined, page))).lhr);
  const median = read => quantile(runs.map(read), 0.5), audit = id => median(run => run.audits[id].numericValue);
  console.log(`\nLighthouse, mobile preset, /${path}, median of ${runs.length}`);
  row("performance", median(run => 100 * run.categories.performance.score), 95);
  row("accessibility", median(run => 100 * run.categories.accessibility.score), 100);
  row("first contentful paint, ms", audit("first-contentful-paint"), 1200);
  row("largest contentful paint, ms", audit("largest-contentful-paint"));
  row("blocking time, ms", audit("total-blocking-time"));
  // The preset slows the CPU down four times, which assumes an index of 1,500 to 2,000.
  row("speed index of this machine's CPU", median(run => run.environment.benchmarkIndex));
  row("layout shift × 100", 100 * audit("cumulative-layout-shift"));
}

// Defines `window.untilMoving`, which resolves to the time at which a game takes moves, or another lesson's first message moves. It
// runs in the page, so that Puppeteer's own delays aren't measured.
function defineUntilMoving() {
  const painted = () => new Promise(done => requestAnimationFrame(() => setTimeout(done)));
  window.untilMoving = async lesson => {
    while (!location.href.includes(lesson) || !document.querySelector("[data-playing=true], body:not(:has(#static)) .game-view")) {
      if (location.href.includes(lesson)) document.querySelector("body:not(:has(#static)) [data-main]:not([data-main=leave])")?.click();
      await painted();
    }
    await painted();
    return performance.now();
  };
}

async function onSlowPhone(page, measure) {
  await page.setViewport({ width: 412, height: 823, isMobile: true });
  await page.emulateCPUThrottling(4);
  await page.evaluateOnNewDocument(defineUntilMoving);
  [isSlow, sent] = [true, []];
  try { return await measure(); } finally { isSlow = false; }
}

const playFirstVisit = (page, path) => onSlowPhone(page, async () => {
  await page.goto(site + path, { waitUntil: "domcontentloaded" });
  const [ms, kilobytes] = [await page.evaluate(lesson => window.untilMoving(lesson), path), neededKilobytes()];
  // A lesson's first screen, or else its text, is in the page before anything is painted.
  return [ms, kilobytes, await page.evaluate(() => performance.getEntriesByName("first-contentful-paint")[0].startTime)];
});

// Stays in the first lesson until its downloads have ended, and then follows a link to the next one.
const playNextLesson = page => onSlowPhone(page, async () => {
  isSlow = false;
  await page.goto(site + lastStep);
  await page.waitForFunction(() => window.quorumSite.offline?.state, { polling: 100 });
  for (let count = -1; count !== sent.length; await sleep(2000)) count = sent.length;
  isSlow = true;
  const ms = await page.evaluate(async next => {
    const start = performance.now();
    document.body.appendChild(Object.assign(document.createElement("a"), { href: next })).click();
    return await window.untilMoving(next) - start;
  }, `${site}lessons/${readJson("lessons/index.json").path[1]}/`);
  return [ms];
});

async function timeToPlay(title, play, [targetMs, targetKilobytes], languages = undefined) {
  const runs = [];
  while (runs.length < RUNS) runs.push(await inBrowser(play, languages));
  console.log(`\n${title}, with the same network and CPU, median of ${RUNS}`);
  row("time until a message moves, ms", quantile(runs.map(([ms]) => ms), 0.5), targetMs);
  if (!targetKilobytes) return;
  row("downloaded for that, KB", quantile(runs.map(([, kilobytes]) => kilobytes), 0.5), targetKilobytes);
  row("time until the first paint, ms", quantile(runs.map(([, , ms]) => ms), 0.5), 1200);
}

// The first lesson of each family. A lesson's page names its engine. A problem set starts with a form instead.
function lessonOfEachFamily() {
  const familyOf = id => /"engine":"([a-z-]+)"/.exec(readFileSync(join(dist, `lessons/${id}/index.html`), "utf8"))?.[1];
  const ids = lessonIds.filter(id => !id.startsWith("problems-")), families = ids.map(familyOf);
  return ids.filter((_, index) => families.indexOf(families[index]) === index).map(id => `lessons/${id}/`);
}

async function downloads() {
  const until = (path, css) => async page => {
    sent = [];
    await page.goto(site + path, { waitUntil: "domcontentloaded" });
    await page.waitForSelector(css);
    return neededKilobytes().toFixed(0);
  };
  const live = "body:not(:has(#static)) :is([data-main], [data-move])";
  console.log("\nKB that a first visit has requested once the page can be used");
  tableRow("", ["English", "Chinese"]);
  for (const path of ["", ...lessonOfEachFamily(), "#/sandbox"]) {
    tableRow(`/${path}`, [await inBrowser(until(path, live)), await inBrowser(until(path, live), "zh-CN,zh")]);
  }
  for (const [label, end, css] of [["a chapter's text", "", "article"], ["the same with a figure", "#figure-run", "[data-live]"]]) {
    tableRow(label, [await inBrowser(until(`chapters/paxos/${end}`, css)), await inBrowser(until(`chapters-zh/paxos/${end}`, css), "zh-CN,zh")]);
  }
}

const countMessages = () => document.querySelectorAll(".letter, .speck").length;

async function openTab(page, tab) {
  if (!await page.$(".drawer")) await page.click("[data-action=details]");
  await page.locator(`[data-tab=${tab}]`).click();
  await page.waitForSelector(`[data-tab=${tab}][aria-pressed=true]`);
  await page.waitForSelector(".drawer .inspector");
}

const setSpeed = (page, speed) => page.select("[data-action=speed]", speed);

// Plays a protocol in the sandbox for two seconds in real time. Then records a trace at this speed, of the stage or of
// a view in the drawer.
async function frames(page, { protocol = "raft", ...fields }, view, speed) {
  await page.setViewport({ width: 1440, height: 900 });
  await page.goto(`${site}#/sandbox/${protocol}`);
  await page.waitForSelector(".sandbox [data-main]");
  await openTab(page, "timeline");
  await setSpeed(page, "Real time");
  await openTab(page, "setup");
  for (const [name, value] of Object.entries(fields)) {
    await page.$eval(`form.setup [name=${name}]`, (field, value) => {
      field[field.type === "checkbox" ? "checked" : "value"] = value;
      for (const kind of ["input", "change"]) field.dispatchEvent(new Event(kind, { bubbles: true }));
    }, value);
  }
  await page.click("[data-action=run-cluster]");
  await page.waitForFunction(() => document.querySelector(".sandbox:not([data-drawer])")?.dataset.us > 2e6, { polling: 100 });
  const messages = await page.evaluate(countMessages);
  await openTab(page, "timeline");
  await setSpeed(page, speed);
  await page.waitForSelector(".drawer [data-open-view]");
  await page.click(view === "stage" ? "[data-action=close-drawer]" : `.drawer [data-view=${view}]`);
  return { messages, ...await trace(page) };
}

// Plays a lesson's step again and again, and presses the main button whenever time stands still.
async function lessonFrames(page, lesson, step) {
  await page.setViewport({ width: 1440, height: 900 });
  await page.goto(`${site}lessons/${lesson}/?step=${step}&lecture`);
  await page.waitForSelector(`[data-step=${step}] [data-main]`);
  await page.evaluate(() => setInterval(() => {
    const isOver = document.querySelector("[data-main=leave]");
    document.querySelector(isOver ? "[aria-current=step]" : "[data-main]:not([data-main=pause])")?.click();
  }, 10));
  return { messages: await page.$$eval(".letter", letters => letters.length), ...await trace(page) };
}

async function trace(page) {
  await sleep(200);
  await page.tracing.start({ categories: ["devtools.timeline", "disabled-by-default-devtools.timeline", "v8.execute"] });
  await sleep(1000 * TRACE_SECONDS);
  const events = JSON.parse(Buffer.from(await page.tracing.stop())).traceEvents.sort((a, b) => a.ts - b.ts);
  const { pid, tid } = events.find(event => event.name === "FireAnimationFrame");
  const times = [0], cpuTimes = [0];
  let end = 0, longestTask = 0, restyled = 0;
  for (const { name, ts, dur = 0, tdur = 0, args } of events.filter(event => event.pid === pid && event.tid === tid)) {
    if (name === "RunTask") longestTask = Math.max(longestTask, dur / 1000);
    if (name === "UpdateLayoutTree") restyled = Math.max(restyled, args.elementCount ?? 0);
    if (name === "FireAnimationFrame") [times, cpuTimes].forEach(list => list.push(0));
    if (!["FunctionCall", "RunMicrotasks"].includes(name) || ts < end) continue;
    times[times.length - 1] += dur / 1000;
    cpuTimes[times.length - 1] += tdur / 1000;
    end = ts + dur;
  }
  return { times, cpuTimes, longestTask, restyled };
}

// With few cores, a script also has to wait for the engine, the tracing, and drawing without a GPU. CPU time leaves that out.
// One selector with `:has()` and `*` is enough to restyle the whole stage after each event.
const COLUMNS = [
  ["messages", "", run => run.messages],
  ["frames/s", "", run => run.times.length / TRACE_SECONDS],
  ["95%", 4, run => quantile(run.times, 0.95)],
  ["longest", 16, run => quantile(run.times, 1)],
  ["CPU 95%", 4, run => quantile(run.cpuTimes, 0.95)],
  ["CPU longest", 16, run => quantile(run.cpuTimes, 1)],
  ["longest task", 50, run => run.longestTask],
  ["restyled", 1000, run => run.restyled],
];
const tableRow = (label, cells) => console.log(`  ${label.padEnd(36)}${cells.map(cell => `${cell}`.padStart(13)).join("")}`);

async function medianRow(label, measure) {
  const runs = [];
  while (runs.length < 3) runs.push(await inBrowser(measure));
  tableRow(label, COLUMNS.map(([, , read]) => quantile(runs.map(read), 0.5).toFixed(1)));
}

const smoothness = (fields, view, speed) =>
  medianRow(`${fields.protocol ?? `${fields.servers} servers`}, ${view}, ${speed}`, page => frames(page, fields, view, speed));

// Plays a game's step in the page, and returns the times from a press until its result is painted.
async function timePresses() {
  const one = css => document.querySelector(css);
  const press = async act => {
    const start = performance.now();
    act();
    do await new Promise(done => requestAnimationFrame(() => setTimeout(done))); while (one(".game-view[data-busy]"));
    return performance.now() - start;
  };
  const click = async css => one(css) ? [await press(() => one(css).click())] : [];
  const hints = await click("[data-action=hint]"), taps = await click(".lanes .move:enabled"), gremlins = [];
  hints.push(...await click("[data-action=hint]"));
  const forward = () => document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true }));
  while (!one("[data-action=next]")) {
    const isGremlins = one("[data-action=attack], [data-choice], [data-table]");
    (isGremlins ? gremlins : hints).push(await press(forward));
  }
  return { taps, hints, gremlins };
}

async function game(page, id) {
  await page.setViewport({ width: 1440, height: 900 });
  const steps = [];
  for (const step of readJson(`lessons/${id}/lesson.json`).steps.flatMap(step => step.level ?? step.sheet ?? [])) {
    await page.goto(`${site}lessons/${id}/?step=${step.id}&lecture`);
    await page.waitForSelector(`[data-step=${step.id}] .game-view:not([data-busy])`);
    steps.push(await page.evaluate(timePresses));
  }
  console.log(`\nThe game ${id}, ms from a press until its result is painted`);
  tableRow("", ["median", "95%", "longest", "target"]);
  for (const [kind, target] of [["taps", 100], ["hints", 1000], ["gremlins", 1000]]) {
    const times = steps.flatMap(step => step[kind]);
    if (times.length) tableRow(kind, [...[0.5, 0.95, 1].map(share => quantile(times, share).toFixed(0)), target]);
  }
}

// Plays a level at a learner's pace, and counts the frames while its letters fly and its win is staged.
async function boardFrames(page, id, step) {
  await page.setViewport({ width: 1440, height: 900 });
  await page.goto(`${site}lessons/${id}/?step=${step}&lecture`);
  await page.waitForSelector(`[data-step=${step}] .game-view:not([data-busy])`);
  const gaps = await page.evaluate(async () => {
    const all = [];
    while (!document.querySelector(".alarm")) {
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true }));
      for (let last = await new Promise(requestAnimationFrame), end = last + 1500; last < end;) {
        const now = await new Promise(requestAnimationFrame);
        all.push(now - last);
        last = now;
      }
    }
    return all;
  });
  const perSecond = 1000 * gaps.length / gaps.reduce((sum, gap) => sum + gap, 0);
  console.log(`\n${step} in ${id}: ${perSecond.toFixed(0)} frames per second, and 95% of them within ${quantile(gaps, 0.95).toFixed(1)} ms`);
}

async function practice(page, id) {
  await page.goto(`${site}lessons/${id}/?practice`);
  await page.waitForSelector(".game-view:not([data-busy])");
  console.log(`\nPractice in ${id}, ms until another level is painted`);
  tableRow("", ["median", "95%", "longest", "target"]);
  for (const difficulty of ["Easy", "Medium", "Hard"]) {
    await page.select("[name=difficulty]", difficulty);
    const times = await page.evaluate(async () => {
      const painted = async () => {
        do await new Promise(done => requestAnimationFrame(() => setTimeout(done))); while (document.querySelector(".game-view[data-busy]"));
      };
      const all = [];
      for (await painted(); all.length < 20;) {
        const start = performance.now();
        document.querySelector("[data-action=another]").click();
        await painted();
        all.push(performance.now() - start);
      }
      return all;
    });
    tableRow(difficulty, [...[0.5, 0.95, 1].map(share => quantile(times, share).toFixed(0)), 2000]);
  }
}

const levelsOf = id => readJson(`lessons/${id}/lesson.json`).steps.flatMap(step => step.level ?? []);
for (const id of lessonIds.filter(id => levelsOf(id).length)) {
  await inBrowser(page => (levelsOf(id).some(level => level.generator) ? practice : game)(page, id));
}
await inBrowser(page => boardFrames(page, "invent-raft", "figure-8"));
await inBrowser(page => boardFrames(page, "invent-paxos", "close-race"));
await load("");
await load(firstLesson);
await load(otherLesson);
await downloads();
await timeToPlay("The first lesson", page => playFirstVisit(page, firstLesson), [3000, 500]);
await timeToPlay("Another family's lesson", page => playFirstVisit(page, otherLesson), [4500, 800]);
await timeToPlay("The same in Chinese", page => playFirstVisit(page, otherLesson), [4500, 800], "zh-CN,zh");
await timeToPlay("The next lesson, after the click", playNextLesson, [500]);
console.log("\nScript time per frame in ms, median of 3");
tableRow("", COLUMNS.map(([name]) => name));
tableRow("target", COLUMNS.map(([, target]) => target));
for (const [lesson, step] of [["raft-election", "an-election"], ["retry-storm", "rush-hour"]]) {
  await medianRow(`the lesson ${lesson}`, page => lessonFrames(page, lesson, step));
}
await smoothness({ servers: 5 }, "stage", "1×");
for (const view of ["stage", "space-time", "roles"]) {
  // With this latency, no election ever ends.
  for (const speed of ["1×", "4×", "Real time", "4× real time"]) await smoothness({ servers: 9, latency: 380 }, view, speed);
}
// A retry storm: each user times out and tries three times.
const storm = { protocol: "load-balancer", load: 100, queue: 100, retries: 2, budget: false };
for (const view of ["stage", "picture"]) await smoothness(storm, view, "Real time");
// Clocks and shelves. In the protocols with votes, nothing happens without a request.
await smoothness({ protocol: "spanner" }, "picture", "1×");
await smoothness({ protocol: "orchestrator" }, "stage", "1×");
server.close();
