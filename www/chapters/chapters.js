// @ts-check
// A chapter's figures, and the start of the site search. A page can be read and printed without this.
try {
  const theme = localStorage.getItem("quorum.theme");
  if (theme) document.documentElement.dataset.theme = theme;
} catch { /* The system's theme is used. */ }

// A reader who comes from the site has its font already. For anybody else, it would add half to the download.
if (document.referrer.startsWith(`${location.origin}/`)) {
  const file = `url(${document.documentElement.dataset.programs}fonts/figtree.woff2)`;
  document.fonts.add(new FontFace("Figtree", file, { weight: "300 900", display: "swap" }));
}

/**
 * Shows one frame at a time. Near the window, the stage loads, and takes the place of the diagrams once it's ready.
 * @param {HTMLElement} figure
 */
function startFigure(figure) {
  const frames = [...figure.querySelectorAll("ol > li")];
  const [back, next] = figure.querySelectorAll("button");
  // The run's event before the first frame, and the last one of each frame.
  const ends = (figure.dataset.ends ?? "").split(" ");
  const takeOver = /** @type {HTMLAnchorElement | null} */ (figure.querySelector(".keys a")), runLink = takeOver?.href;
  let shown = 0;
  // Whether the stage has played the frame that's shown. A diagram has nothing to play.
  let hasPlayed = false;
  /** @type {HTMLIFrameElement | undefined} */
  let stage;
  const isLive = () => figure.hasAttribute("data-live");

  /** @param {boolean} plays Whether the stage plays the frame, or only shows where it stands. */
  function update(plays) {
    frames.forEach((frame, index) => { frame.ariaCurrent = index === shown ? "step" : null; });
    back.ariaDisabled = String(shown === 0 && !(isLive() && hasPlayed));
    next.dataset.does = isLive() && !hasPlayed ? "play" : shown + 1 < frames.length ? "next" : "again";
    const end = ends[shown + Number(hasPlayed)];
    if (takeOver) takeOver.href = `${runLink}?event=${isLive() ? end : ends[shown + 1]}`;
    if (isLive()) stage?.contentWindow?.postMessage(`${plays ? ends[shown] : end} ${end}`, "/");
  }
  function goOn() {
    if (next.dataset.does !== "play") shown = (shown + 1) % frames.length;
    hasPlayed = true;
    update(!matchMedia("(prefers-reduced-motion: reduce)").matches);
  }
  function goBack() {
    hasPlayed = shown > 0;
    shown = Math.max(shown - 1, 0);
    update(false);
  }
  // Each stage has a worker, so those that are far away don't stay.
  /** @param {IntersectionObserverEntry[]} changes */
  function loadIfNear(changes) {
    const isNear = changes.at(-1)?.isIntersecting;
    if (isNear && !stage) {
      const { stage: src, stageTitle: title } = figure.dataset;
      stage = Object.assign(document.createElement("iframe"), { src, title, lang: document.documentElement.lang });
      let failures = 0;
      // A frame also loads if it shows the host's error. Inserting it again repeats the download.
      const frame = stage, insert = () => { if (stage === frame) figure.querySelector("ol")?.after(frame); };
      frame.onload = () => { if (!frame.contentDocument?.getElementById("app")) quorumPause(failures++).then(insert); };
      insert();
    } else if (!isNear && stage) {
      stage.remove();
      stage = undefined;
      figure.removeAttribute("data-live");
      update(false);
    }
  }

  back.addEventListener("click", goBack);
  // The first click on "Play" turns it into "Next", so a double click would skip the frame.
  let wasPlay = false;
  next.addEventListener("click", ({ detail }) => {
    if (detail === 2 && wasPlay) return;
    wasPlay = next.dataset.does === "play";
    goOn();
  });
  figure.querySelector(".keys")?.addEventListener("keydown", event => {
    const { key } = /** @type {KeyboardEvent} */ (event);
    if (key === "ArrowLeft") goBack();
    if (key === "ArrowRight" && next.dataset.does !== "again") goOn();
  });
  addEventListener("message", ({ source }) => {
    if (!stage || source !== stage.contentWindow) return;
    figure.setAttribute("data-live", "");
    update(false);
  });
  figure.querySelector("ol")?.setAttribute("aria-live", "polite");
  new IntersectionObserver(loadIfNear, { rootMargin: "200px" }).observe(figure);
  update(false);
}

/** @param {HTMLInputElement} field */
function startSearch(field) {
  const programs = new URL(document.documentElement.dataset.programs ?? "", location.href).href;
  const load = () => quorumSearch(programs, field, field.dataset.failed ?? "");
  field.addEventListener("focus", load);
  if (document.activeElement === field) load();
}

addEventListener("DOMContentLoaded", () => {
  document.querySelectorAll("figure").forEach(startFigure);
  document.querySelectorAll("input").forEach(startSearch);
});
