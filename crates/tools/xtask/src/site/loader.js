try {
  const site = window.quorumSite;
  await site.painted;
  const program = `${site.programs}quorum-web`;
  const core = window.quorumHeadStart?.bg || fetch(`${program}_bg.wasm`);
  const downloads = Promise.all([core, import(`${program}.js`), import(`${site.programs}boot.js`)]);
  site.startDownloads();
  const [response, bindings, boot] = await downloads;
  const steps = boot.default();
  if (!response.ok) throw new Error(`${response.url}: the server answered ${response.status}`);
  // `Content-Length` may be the compressed length, so the build fills in the real ones.
  const sizes = { bg: 0, ...SIZES }, entry = site.entry;
  const total = sizes.core + (sizes[entry] ?? sizes.home + sizes.lesson + sizes.rest);
  let current = 0;
  const progress = () => new TransformStream({
    async transform(bytes, next) {
      // On a fast network, everything arrives at once. Taking it in would then block the page.
      for (let at = 0; at < bytes.length; at += 100_000) {
        next.enqueue(bytes.subarray(at, at + 100_000));
        await window.scheduler?.yield?.();
      }
      current += bytes.length;
      steps.onProgress({ current, total });
      if (current > 0.8 * total) site.almostLoaded();
    },
  });
  const counted = new Response(response.body.pipeThrough(progress()), { headers: { "Content-Type": "application/wasm" } });
  window.wasmBindings = bindings;
  // The other parts come once the page has settled, or when `crates/tools/on-demand/src/fetch.js` needs them.
  const { promise: later, resolve: hurry } = Promise.withResolvers();
  site.settled.then(hurry);
  // If the program is split, `crates/tools/split/src/parts.js` reads this.
  window.quorumParts = { folder: site.programs, entry, later, hurry, started: window.quorumHeadStart, progress };
  await bindings.default({ module_or_path: counted });
  steps.onComplete();
  steps.onSuccess();
} catch (why) { window.quorumBootFailed(why); }
