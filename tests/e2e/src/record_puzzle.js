(async () => {
  // Wins "Make Ada pay twice" by dropping the first reply, and returns a GIF of that in Base64. This file is one expression.
  const FRAME_MS = 60, TICKS_PER_FRAME = 3, FRAMES_MAX = 600;
  const READING_MS = 2200, PRESS_MS = 500, ENDING_MS = 4500;
  const programs = performance.getEntriesByType("resource").map(({ name }) => /.*\/app-[^/]+\//.exec(name)).find(Boolean)[0];
  const { Film } = await import(`${programs}stage-export.js`);
  const find = css => document.querySelector(css);
  const screen = find(".screen"), film = new Film(screen);

  // The page's clock follows the timestamps of animation frames. Setting them keeps the film smooth on a slow machine.
  const request = requestAnimationFrame;
  let now = performance.now();
  window.requestAnimationFrame = callback => request(() => callback(now));
  // The board's letters fly by CSS animations, which follow the real clock unless they're paused.
  const moving = () => document.getAnimations().filter(animation =>
    animation.playState !== "finished" && animation.effect.getComputedTiming().endTime !== Infinity);
  const freeze = () => moving().forEach(animation => animation.pause());
  new MutationObserver(freeze).observe(screen, { subtree: true, childList: true, attributeFilter: ["class", "data-flies"] });
  const tick = async ms => {
    now += ms;
    for (const animation of moving()) {
      animation.currentTime += ms;
      if (animation.currentTime >= animation.effect.getComputedTiming().endTime) animation.finish();
    }
    await new Promise(done => request(() => setTimeout(done)));
    await settled();
    reportProgress("work");
  };
  const rest = async () => {
    for (let round = 0; round < 6; round += 1) await tick(0);
  };

  let frames = 0, hasDropped = false;
  const add = ms => {
    if (++frames > FRAMES_MAX) throw new Error("The puzzle isn't won. If its lesson has changed, update record_puzzle.js.");
    return film.add(ms);
  };
  moving().forEach(animation => animation.finish());
  while (!find("[data-main=leave]") || moving().length) {
    if (screen.dataset.playing === "true" || moving().length) {
      await add(FRAME_MS);
      for (let round = 0; round < TICKS_PER_FRAME; round += 1) await tick(FRAME_MS / TICKS_PER_FRAME);
      if (screen.dataset.playing !== "true") await rest();
      continue;
    }
    await add(READING_MS);
    const drops = !hasDropped && Boolean(find(".letter.in-hand[data-message*=Reply]"));
    hasDropped ||= drops;
    // The film has no mouse pointer, so a ring shows which button is pressed.
    const button = find(drops ? "[data-move=drop]" : "[data-main]");
    button.style.boxShadow = "0 0 0 7px var(--gold)";
    await add(PRESS_MS);
    button.style.boxShadow = "";
    button.click();
    await rest();
  }
  await add(ENDING_MS);

  const bytes = new Uint8Array(await film.finish().arrayBuffer());
  return btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(""));
})()
