//! What the users of a family's programs share: the address of its search, and how to read their messages.

use js_sys::Uint8Array;
use quorum_kernel::Program;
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

/// The start script of the program that searches, checks and grades for a protocol. If there's no such protocol, any
/// program can say so.
pub fn search_script(protocol: &str) -> String {
    match family_of(protocol).unwrap_or(FIRST_FAMILY) {
        Program::PROTOCOL => format!("engine.js?{protocol}"),
        family => format!("engine.js?search-{family}"),
    }
}
