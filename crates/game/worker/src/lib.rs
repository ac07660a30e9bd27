//! The few functions of a web worker that the programs need. With js-sys or web-sys, each program would have to compile
//! thousands of functions that wasm-bindgen then removes.

pub mod board;

use wasm_bindgen::{JsCast, JsValue, closure::Closure, prelude::wasm_bindgen};

#[wasm_bindgen]
extern "C" {
    type MessageEvent;
    #[wasm_bindgen(method, getter)]
    fn data(event: &MessageEvent) -> JsValue;
    #[wasm_bindgen(method, getter, js_name = data)]
    fn bytes(event: &MessageEvent) -> Vec<u8>;
    type Memory;
    #[wasm_bindgen(method, getter)]
    fn buffer(memory: &Memory) -> Buffer;
    type Buffer;
    #[wasm_bindgen(method, getter, js_name = byteLength)]
    fn byte_length(buffer: &Buffer) -> f64;
    #[wasm_bindgen(js_name = addEventListener)]
    fn listen(kind: &str, listener: JsValue);
    #[wasm_bindgen(js_name = setTimeout)]
    fn set_timeout(callback: JsValue);
    /// Sends an answer to the page.
    #[wasm_bindgen(js_name = postMessage)]
    pub fn send_bytes(bytes: Vec<u8>);
    /// Sends the result of another job to the page.
    #[wasm_bindgen(js_name = postMessage)]
    pub fn send_json(json: &str);
    /// The real time, in milliseconds.
    #[wasm_bindgen(js_namespace = Date, js_name = now)]
    pub fn now_ms() -> f64;
}

/// A message from the page.
pub enum Message {
    /// A request for the engine.
    Bytes(Vec<u8>),
    /// Any other job.
    Json(String),
}

/// Calls `handle` with each of the page's messages.
pub fn on_message(mut handle: impl FnMut(Message) + 'static) {
    let listener = move |event: MessageEvent| {
        handle(event.data().as_string().map_or_else(|| Message::Bytes(event.bytes()), Message::Json));
    };
    listen("message", Closure::<dyn FnMut(MessageEvent)>::new(listener).into_js_value());
}

/// Calls `work` after the messages that have arrived so far.
pub fn later(work: impl FnOnce() + 'static) {
    set_timeout(Closure::once_into_js(work));
}

/// The memory that this program has allocated, in bytes.
pub fn allocated_bytes() -> u64 {
    wasm_bindgen::memory().unchecked_into::<Memory>().buffer().byte_length() as u64
}
