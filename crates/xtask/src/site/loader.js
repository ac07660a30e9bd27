try {
  const site = window.quorumSite;
  await site?.painted;
  const downloads = Promise.all([fetch("WASM"), import("SCRIPT"), import("BOOT")]);
  site?.startDownloads();
  const [response, bindings, boot] = await downloads;
  const steps = boot.default();
  if (!response.ok) throw new Error(`WASM: the server answered ${response.status}`);
  // `Content-Length` may be the compressed length, so the build fills in the real ones.
  const sizes = SIZES, entry = site?.entry, total = sizes.core + (sizes[entry] ?? sizes.home + sizes.lesson + sizes.rest);
  let current = 0;
  const progress = () => new TransformStream({
    transform(bytes, next) { current += bytes.length; steps.onProgress({ current, total }); next.enqueue(bytes); },
  });
  const counted = new Response(response.body.pipeThrough(progress()), { headers: { "Content-Type": "application/wasm" } });
  window.wasmBindings = bindings;
  // If the program is split, `crates/split/src/parts.js` reads this.
  window.quorumParts = { folder: site?.programs, entry, later: site?.live, started: window.quorumHeadStart, progress };
  await bindings.default({ module_or_path: counted });
  steps.onComplete();
  steps.onSuccess();
} catch (why) { window.quorumBootFailed(why); }
