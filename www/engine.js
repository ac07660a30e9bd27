// Starts one of the programs of `crates/apps/workers` in a worker. The query names it: `raft` or `board-raft`.
const family = /^\?([a-z0-9-]+)$/.exec(self.location.search)[1];
const program = quorumCompile(`engine-${family}_bg.wasmz`);
const started = quorumRetry(() => importScripts(`engine-${family}.js`)).then(() => wasm_bindgen({ module_or_path: program }));
// An error in a promise wouldn't reach the page, so it's thrown again outside of it.
Promise.all([program, started]).catch(why => setTimeout(() => { throw why; }));
