// @ts-check
// Repeats failed downloads. The build puts this in front of the first script of each page, of `engine.js` and of the service worker.

/**
 * Waits about a third of a second at first, and three times as long after each failure, up to five minutes. The length is
 * random, because a class shares an address and fails together.
 * @param {number} failures How many there were before the last one.
 */
function quorumPause(failures) {
  return new Promise(done => {
    setTimeout(done, Math.min(300 * 3 ** failures, 300_000) * (0.5 + Math.random()));
    addEventListener("online", done, { once: true });
  });
}

/**
 * For something that the reader waits for. Fails after four tries, or at once if there's no network or the error `isFinal`.
 * @template T
 * @param {(failures: number) => T | Promise<T>} attempt
 * @returns {Promise<T>}
 */
async function quorumRetry(attempt, failures = 0) {
  try {
    return await attempt(failures);
  } catch (why) {
    if (failures > 2 || !navigator.onLine || Object(why).isFinal) throw why;
    return quorumPause(failures).then(() => quorumRetry(attempt, failures + 1));
  }
}

/**
 * For work in the background. It never gives up.
 * @template T
 * @param {() => Promise<T>} attempt
 * @returns {Promise<T>}
 */
// oxlint-disable-next-line no-unused-vars -- Other scripts call it.
function quorumKeepTrying(attempt, failures = 0) {
  return attempt().catch(() => quorumPause(failures).then(() => quorumKeepTrying(attempt, failures + 1)));
}

/**
 * Whether the same request can get a better answer later.
 * @param {Response} response
 */
function quorumIsBusy({ status }) {
  return status >= 500 || status === 408 || status === 429;
}

/**
 * Like `fetch`, but only resolves once the whole body has arrived. A download that's silent for 30 seconds has failed.
 * @template [T=Response]
 * @param {string | URL} url
 * @param {RequestInit} [options]
 * @param {(response: Response) => Promise<T>} [read] Reads the body of each try while it arrives.
 * @returns {Promise<T>}
 */
function quorumFetch(url, options, read = async response => /** @type {T} */ (new Response(await response.arrayBuffer(), response))) {
  return quorumRetry(async () => {
    const stop = new AbortController(), { signal } = stop;
    let timer = 0;
    const expectMore = () => {
      clearTimeout(timer);
      timer = setTimeout(() => stop.abort(), 30_000);
    };
    try {
      expectMore();
      // While Firefox is offline, a worker's `fetch` fails before the service worker is asked.
      const download = fetch(url, { ...options, signal }).catch(async why => await self.caches?.match(url, { ignoreVary: true }) ?? Promise.reject(why));
      /** @type {Response} */
      const response = await Promise.race([download, new Promise((_, fail) => { signal.onabort = () => fail(signal.reason); })]);
      if (quorumIsBusy(response)) throw new Error(`${url}: the server answered ${response.status}`);
      const watch = new TransformStream({ transform(bytes, next) { expectMore(); next.enqueue(bytes); } });
      return await read(new Response(response.body?.pipeThrough(watch, { signal }), response));
    } finally {
      clearTimeout(timer);
    }
  });
}

/**
 * Unpacks and compiles one of the programs while it arrives.
 * @param {string} url
 * @param {() => TransformStream} [progress] Returns a stream for the download to pass through.
 */
// oxlint-disable-next-line no-unused-vars -- Other scripts call it.
function quorumCompile(url, progress = () => new TransformStream()) {
  return quorumFetch(url, {}, ({ ok, status, body }) => {
    if (!ok) throw Object.assign(new Error(`${url}: the server answered ${status}`), { isFinal: true });
    const unpacked = body?.pipeThrough(progress()).pipeThrough(new DecompressionStream("gzip"));
    return WebAssembly.compileStreaming(new Response(unpacked, { headers: { "Content-Type": "application/wasm" } }));
  });
}
