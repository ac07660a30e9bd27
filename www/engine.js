// Starts one of a family's programs (crates/timed/worker) in a worker. The query names it: `raft` or `search-raft`.
const family = /^\?([a-z0-9-]+)$/.exec(self.location.search)[1];
const program = quorumCompile(`engine-${family}_bg.wasm`);
// A built site can have the program in parts (crates/tools/split). On a first visit, the worker's name says which part it starts
// with, and the page's first message says when to download it. The other parts wait until the page has drawn the first scene.
const nextMessage = () => new Promise(done => addEventListener("message", done, { once: true }));
const soon = self.name && nextMessage();
const later = soon && soon.then(nextMessage).then(() => new Promise(done => setTimeout(done, 500)));
self.quorumParts = { folder: "", entry: self.name, soon, later };
const started = quorumRetry(() => importScripts(`engine-${family}.js`)).then(() => wasm_bindgen({ module_or_path: program }));
// An error in a promise wouldn't reach the page, so it's thrown again outside of it.
Promise.all([program, started]).catch(why => setTimeout(() => { throw why; }));
