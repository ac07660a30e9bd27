//! What the users of a family's program share: its address, and how to read its messages.

use js_sys::Uint8Array;
use quorum_protocol_list::{FIRST_FAMILY, family_of};
use quorum_scene::WorkerMessage;
use wasm_bindgen::{JsCast, JsValue};

/// Decodes an engine's message. The first one brings its protocols' English text, which is added to the catalog.
pub fn read(data: JsValue) -> Option<WorkerMessage> {
    let message = WorkerMessage::from_bytes(&data.dyn_into::<Uint8Array>().ok()?.to_vec())?;
    if let WorkerMessage::Ready(english) = &message {
        quorum_text::extend(english);
    }
    Some(message)
}

/// The start script of the program that runs, searches, checks and grades a protocol. If there's no such protocol, any
/// program can say so.
pub fn script(protocol: &str) -> String {
    format!("engine.js?{}", family_of(protocol).unwrap_or(FIRST_FAMILY))
}
