// Starts the search worker (crates/search-worker). Its program is in the same folder.
importScripts("quorum-search-worker.js");
// An error in a promise wouldn't reach the page, so it's thrown again outside of it.
wasm_bindgen({ module_or_path: "quorum-search-worker_bg.wasm" }).catch(why => setTimeout(() => { throw why; }));
