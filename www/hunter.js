// Starts the search worker (crates/hunter). Its program is in the same folder.
importScripts("quorum-hunter.js");
// An error in a promise wouldn't reach the page, so it's thrown again outside of it.
wasm_bindgen({ module_or_path: "quorum-hunter_bg.wasm" }).catch(why => setTimeout(() => { throw why; }));
