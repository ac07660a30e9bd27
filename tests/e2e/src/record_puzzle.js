(async () => {
  // Wins the open level with the moves in `arg`, and returns a GIF of that in Base64. This file is one expression.
  const FRAME_MS = 60;
  const READING_MS = 1400, PRESS_MS = 500, ENDING_MS = 7000;
  const programs = performance.getEntriesByType("resource").map(({ name }) => /.*\/app-[^/]+\//.exec(name)).find(Boolean)[0];
  const { Film } = await import(`${programs}stage-export.js`);
  const find = css => document.querySelector(css);
  const screen = find(".screen"), film = new Film(screen);

  // The board's letters fly by CSS animations, which follow the real clock unless they're paused.
  const moving = () => document.getAnimations().filter(animation =>
    animation.playState !== "finished" && animation.effect.getComputedTiming().endTime !== Infinity);
  const freeze = () => moving().forEach(animation => animation.pause());
  new MutationObserver(freeze).observe(screen, { subtree: true, childList: true, attributeFilter: ["class", "data-flies"] });
  const playOut = async () => {
    do await settled(); while (find(".game-view[data-busy]"));
    while (moving().length) {
      await film.add(FRAME_MS);
      for (const animation of moving()) {
        animation.currentTime += FRAME_MS;
        if (animation.currentTime >= animation.effect.getComputedTiming().endTime) animation.finish();
      }
      await settled();
      reportProgress("work");
    }
  };

  moving().forEach(animation => animation.finish());
  for (const label of arg) {
    await film.add(READING_MS);
    // The film has no mouse pointer, so a ring shows which button is pressed.
    const button = find(`[data-move="${label}"]`);
    button.style.boxShadow = "0 0 0 7px var(--gold)";
    await film.add(PRESS_MS);
    button.style.boxShadow = "";
    button.click();
    await playOut();
  }
  if (!find(".callout")) throw new Error("The level isn't won. If its lesson has changed, update FILM_MOVES.");
  await film.add(ENDING_MS);

  const bytes = new Uint8Array(await film.finish().arrayBuffer());
  return btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(""));
})()
