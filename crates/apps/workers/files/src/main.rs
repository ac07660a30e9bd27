//! The page's program for files from other tools. It answers each message in JSON, with a `Result` whose error is a `Text`.

use std::io::Cursor;

use quorum_class_import::{
    hand_ins::{HandInFile, HandIns, is_zip},
    roster,
};
use quorum_encoding::decode;
use quorum_history_import::view_of;
use quorum_kernel::Text;
use wasm_bindgen::{JsValue, closure::Closure, prelude::wasm_bindgen};

#[wasm_bindgen]
extern "C" {
    type MessageEvent;
    #[wasm_bindgen(method, getter)]
    fn data(event: &MessageEvent) -> Request;

    /// What `browser.js` sends.
    type Request;
    /// `history` or `roster` for a single file, or `texts` or `hand-ins`.
    #[wasm_bindgen(method, getter)]
    fn kind(request: &Request) -> String;
    #[wasm_bindgen(method, getter)]
    fn paths(request: &Request) -> Vec<String>;
    #[wasm_bindgen(method, getter)]
    fn contents(request: &Request) -> Vec<Bytes>;

    /// A `Uint8Array`.
    type Bytes;
    #[wasm_bindgen(method, js_name = subarray)]
    fn copy(bytes: &Bytes) -> Vec<u8>;

    #[wasm_bindgen(js_name = addEventListener)]
    fn listen(kind: &str, listener: JsValue);
    #[wasm_bindgen(js_name = postMessage)]
    fn send(json: &str);
}

fn main() {
    let answer = |event: MessageEvent| {
        let request = event.data();
        let json = match (&*request.kind(), request.contents().first()) {
            ("history", Some(bytes)) => serde_json::to_string(&view_of(&bytes.copy())),
            ("roster", Some(bytes)) => serde_json::to_string(&roster::read(&bytes.copy())),
            ("texts", _) => serde_json::to_string(&texts(&request)),
            _ => serde_json::to_string(&hand_ins(&request)),
        };
        send(&json.expect("plain data"));
    };
    listen("message", Closure::<dyn FnMut(MessageEvent)>::new(answer).into_js_value());
    // This says that the program is ready.
    send("");
}

fn texts(request: &Request) -> Result<Vec<Result<String, Text>>, Text> {
    Ok(request.contents().iter().map(|bytes| decode(&bytes.copy()).map(String::from)).collect())
}

fn hand_ins(request: &Request) -> Result<Vec<HandInFile>, Text> {
    let (paths, mut class) = (request.paths(), HandIns::default());
    for (path, bytes) in paths.iter().zip(request.contents()) {
        let folder = if paths.len() == 1 && is_zip(path) { String::new() } else { format!("{path}/") };
        class.add(path, &folder, Cursor::new(bytes.copy()))?;
    }
    Ok(class.files)
}
