// Defines `inspectScreen`, which notes in `screenProblems` what's wrong with the screen at this moment.
const problems = window.screenProblems = new Set();
const places = new Map();
const box = element => element.getBoundingClientRect();
const isInside = (inner, outer) => inner.left >= outer.left - 1 && inner.right <= outer.right + 1 && inner.top >= outer.top - 2 && inner.bottom <= outer.bottom + 2;
const isForScreenReaders = element => element && (getComputedStyle(element).clipPath !== "none" || isForScreenReaders(element.parentElement));
const scrolls = element => element.scrollHeight > element.clientHeight;

// A row of nodes grows toward the sky with what they hold. Everything else keeps its place while a step is open.
function checkPlaces(step, note) {
  const scene = document.querySelector(".scene"), view = document.querySelector(".step-view");
  // On a phone, answers and a long result take room from the board.
  const phase = `${view.className} ${view.querySelector(".ask").offsetHeight} ${view.querySelector(".move-bar:has(.time)")?.offsetHeight} ${scene.dataset.subject} ${scrolls(scene)}`;
  for (const part of document.querySelectorAll(".scene, [data-main]:not([data-main=choose]), .floor .seat, .move-bar:not(:has(.time)) [data-move]")) {
    if (!part.checkVisibility()) continue;
    const name = part.dataset.node ?? part.dataset.move ?? (part.classList[0] ?? "the main button");
    const { left, top, bottom, width, height } = box(part);
    const place = (part.matches(".seat") ? [left, width, part.matches(".lower > *") && !scrolls(scene) ? bottom : 0] : [left, top, width, height]).map(Math.round).join(" ");
    // A rule can add servers, and people go to their own side of a wall.
    const row = part.matches(".seat") ? [...part.parentElement.children].map(seat => seat.dataset.node).join() : "";
    const key = `${step} ${name} ${row} ${phase} ${view.querySelector("[data-main=choose]") && view.querySelectorAll(".way-on button").length}`;
    const before = places.get(key) ?? place;
    places.set(key, before);
    if (before !== place) note(`${name} has moved from ${before} to ${place}`);
  }
  // A generated task or a learner's own server can hold any amount, so only their boards may scroll.
  const isUnbounded = view.matches(".has-code, [data-lesson^=problems-] *");
  if (scrolls(scene) && !isUnbounded) note(`the board is ${scene.scrollHeight - scene.clientHeight} px too high`);
}

function checkTexts(note) {
  const texts = document.createTreeWalker(document.querySelector(".step-view"), NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const words = texts.currentNode.data.trim(), element = texts.currentNode.parentElement, range = new Range();
    range.selectNode(texts.currentNode);
    const lines = [...range.getClientRects()].filter(line => line.width > 1 && line.height > 1);
    if (!words || !lines.length || !element.checkVisibility({ visibilityProperty: true }) || isForScreenReaders(element)) continue;
    // These scroll.
    if (element.closest(".has-code .narration, .thought, .workshop, .view-panel, .ask:has(.actions, [data-search])")) continue;
    if (parseFloat(getComputedStyle(element).fontSize) < 12) note(`“${words}” is too small`);
    const scene = element.closest(".scene");
    if (scene && scrolls(scene) && lines.some(line => line.bottom > box(scene).bottom || line.top < box(scene).top)) continue;
    const frames = [".thing", ".seat", ".letter", "button", ".ask", ".scene"].map(css => element.closest(css));
    // A stamp sticks out of its node.
    const own = element.closest(".damage, mark") ? [element] : frames.filter(Boolean);
    const screen = new DOMRect(0, 0, innerWidth, innerHeight);
    if (lines.some(line => ![screen, ...own.map(box)].every(frame => isInside(line, frame)))) note(`“${words}” doesn’t fit`);
    const owner = element.closest(".letter, .seat");
    const tops = lines.flatMap(line => [0.1, 0.5, 0.9].map(share => document.elementFromPoint(line.left + share * line.width, line.top + line.height / 2)));
    const cover = owner && tops.find(top => !owner.contains(top));
    if (owner && cover !== undefined) note(`“${words}” is covered by ${cover?.closest("[class]")?.getAttribute("class")}`);
  }
}

// The story scrolls, but its newest part has to start in view.
function checkNews(note) {
  const news = document.querySelector(".step-view:not(.has-code) .news:not(:empty)");
  if (news && !isInside(new DOMRect(box(news).left, box(news).top, 1, Math.min(box(news).height, 40)), box(news.parentElement))) note("the news is out of view");
}

function checkLetters(note) {
  for (const letter of document.querySelectorAll(".step-view:not(.has-code) .letter")) {
    if (letter.matches(".in-hand") && !letter.textContent.trim()) note(`the held ${letter.dataset.message} has no words`);
  }
}

window.inspectScreen = () => {
  const { step = "sandbox" } = document.querySelector(".screen").dataset, note = problem => problems.add(`${step}: ${problem}`);
  if (!document.querySelector(".seat, [data-open-view]")) return;
  // A letter can be on its way to its place.
  for (const animation of document.getAnimations()) animation.finish();
  checkPlaces(step, note);
  checkTexts(note);
  checkLetters(note);
  checkNews(note);
  if (!document.querySelector(".thought").textContent.trim() && !document.querySelector(".answer-list")) note("the narrator says nothing");
};
