//! Turns a recording into the payload of a link, and back. `crates/simulation/sim/src/link.rs` defines the format and its limits.
//! The browser does the compression.

use js_sys::Uint8Array;
use quorum_kernel::Text;
use quorum_scene::{RECORDING_BYTES_MAX, link};
use quorum_text::say;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;

use super::browser::{can_pack, deflate, inflate};

/// Returns the payload for a recording in JSON.
///
/// # Errors
/// If the browser is too old, or if the payload is too long for a link.
pub async fn pack(json: &str) -> Result<String, Text> {
    let packed = if can_pack() { JsFuture::from(deflate(json.as_bytes())).await.ok() } else { None };
    let packed: Uint8Array = packed.and_then(|it| it.dyn_into().ok()).ok_or_else(|| Text::new("link-old-browser"))?;
    let payload = link::frame(&packed.to_vec());
    if payload.len() <= link::PAYLOAD_MAX { Ok(payload) } else { Err(Text::new("link-none")) }
}

/// Returns the recording in a payload, as JSON.
///
/// # Errors
/// If the payload is damaged or too long, or if the browser is too old.
pub async fn unpack(payload: &str) -> Result<String, Text> {
    let problem = |bad: link::BadLink| Text::new("problem-link").with("why", say(&bad.text()));
    let packed = link::unframe(payload).map_err(problem)?;
    if !can_pack() {
        return Err(Text::new("link-old-browser"));
    }
    let json = JsFuture::from(inflate(&packed, RECORDING_BYTES_MAX as f64)).await;
    let json = json.map_err(|_| problem(link::BadLink::Damaged))?;
    let json: Uint8Array = json.dyn_into().map_err(|_| problem(link::BadLink::UnpacksTooLarge))?;
    String::from_utf8(json.to_vec()).map_err(|_| problem(link::BadLink::Damaged))
}
