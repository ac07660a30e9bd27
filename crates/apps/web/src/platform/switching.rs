//! Replaces a small program with the full one, without loading the page again. The address and the storage stay as they are,
//! so the full program shows the same page.

use std::cell::Cell;

use gloo::timers::callback::Timeout;
use js_sys::Function;
use quorum_kernel::Text;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

use super::site;

thread_local! {
    static STOP: Cell<Option<Box<dyn FnOnce()>>> = const { Cell::new(None) };
}

/// Says how this program leaves the page.
pub fn stop_with(stop: Box<dyn FnOnce()>) {
    STOP.set(Some(stop));
}

/// Downloads the full program, and starts it in this one's place. It can then [take](take_unfinished) the `unfinished` work
/// by its `name`. Only returns if the download fails, with the reason.
pub async fn switch_to_full(name: &'static str, unfinished: JsValue) -> Text {
    let Ok(start) = JsFuture::from(site::load_full_program()).await else { return Text::new("broken-network") };
    // Stopping drops the task that this runs in, so it can't happen inside of that.
    let switch = move || {
        if let Some(stop) = STOP.take() {
            stop();
            let _reported = Function::from(start).call2(&JsValue::NULL, &name.into(), &unfinished);
        }
    };
    Timeout::new(0, switch).forget();
    std::future::pending().await
}

/// The same without any work to pass on.
pub async fn switch_page_to_full() -> Text {
    switch_to_full("page", JsValue::NULL).await
}

/// What the program before this one has left under this name. Only the first caller gets it.
pub fn take_unfinished(name: &str) -> Option<JsValue> {
    Some(site::take_unfinished(name)).filter(|it| !it.is_undefined())
}
