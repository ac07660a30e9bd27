try {
  const site = window.quorumSite;
  await site.painted;
  const bar = document.getElementById("boot-bar");
  // `Content-Length` may be another one if the host compresses the file again, so the build fills in the real lengths.
  const total = (SIZES)[site.program];
  const progress = () => {
    let current = 0;
    return new TransformStream({
      async transform(bytes, next) {
        // On a fast network, everything arrives at once. Taking it in would then block the page.
        for (let at = 0; at < bytes.length; at += 30_000) {
          next.enqueue(bytes.subarray(at, at + 30_000));
          await window.scheduler?.yield?.();
        }
        current += bytes.length;
        bar.value = (100 * current) / total;
      },
    });
  };
  const loaded = site.load(site.program, progress);
  site.startDownloads();
  await (await loaded)();
  document.getElementById("boot")?.remove();
} catch (why) { window.quorumBootFailed(why); }
