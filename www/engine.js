// Starts an engine (crates/engine) in a worker. The query names its family.
const family = /^\?([a-z-]+)$/.exec(self.location.search)[1];
const program = fetch(`engine-${family}_bg.wasm`);
// A built site can have the program in parts (crates/split). Those that aren't needed yet must not slow down the page's.
const firstAnswer = new Promise(done => addEventListener("message", () => setTimeout(done), { once: true }));
self.quorumParts = { folder: "", entry: self.name, later: firstAnswer };
importScripts(`engine-${family}.js`);
// An error in a promise wouldn't reach the page, so it's thrown again outside of it.
wasm_bindgen({ module_or_path: program }).catch(why => setTimeout(() => { throw why; }));
