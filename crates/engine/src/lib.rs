//! The engine of one family of protocols, as a program that runs in a worker of the page.
//!
//! It receives [`Command`]s and answers each with a [`WorkerMessage`]. `bin/` has one program per family, which the
//! page loads when it's needed.

use quorum_scene::{Command, Family, Lab, Problem, Text, WorkerMessage};
use wasm_bindgen::{JsValue, closure::Closure, prelude::wasm_bindgen};

// With js-sys or web-sys, each engine would have to compile 2,000 functions that wasm-bindgen then removes.
#[wasm_bindgen]
extern "C" {
    type MessageEvent;
    #[wasm_bindgen(method, getter)]
    fn data(event: &MessageEvent) -> JsValue;
    #[wasm_bindgen(js_name = addEventListener)]
    fn listen(kind: &str, listener: JsValue);
    #[wasm_bindgen(js_name = postMessage)]
    fn send_bytes(bytes: Vec<u8>);
    /// Sends the result of another job to the page.
    #[wasm_bindgen(js_name = postMessage)]
    pub fn send_json(json: &str);
    /// The real time, in milliseconds.
    #[wasm_bindgen(js_namespace = Date, js_name = now)]
    pub fn now_ms() -> f64;
}

/// Handles commands for as long as the worker lives.
pub fn serve<F: Family>() {
    serve_with::<F>("", |_| false);
}

/// Like [`serve`], for an engine that brings its own English text and can do other jobs. `other_job` gets every message
/// that isn't a command, and returns whether it has handled it.
pub fn serve_with<F: Family>(words: &str, other_job: fn(&str) -> bool) {
    let mut lab = Lab::of::<F>();
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        let json = event.data().as_string().unwrap_or_default();
        let answer = match Command::from_json(&json) {
            Some(command) => lab.handle(command),
            None if other_job(&json) => return,
            // The page is another version, so it's told to reload.
            None => Err(Problem { text: Text::new("problem-engine") }),
        };
        send_bytes(WorkerMessage::Answer(answer).to_bytes());
    });
    listen("message", on_message.into_js_value());
    send_bytes(WorkerMessage::Ready(words.to_owned()).to_bytes());
}

#[cfg(test)]
mod tests {
    use std::{fs, path::Path};

    use quorum_scene::FAMILIES;

    #[test]
    fn every_family_has_a_program_that_the_page_links_to() {
        let here = Path::new(env!("CARGO_MANIFEST_DIR"));
        let page = fs::read_to_string(here.join("../../www/index.html")).expect("the page");
        for family in FAMILIES {
            let program = format!("engine-{family}");
            assert!(
                here.join(format!("src/bin/{program}.rs")).is_file(),
                "{program}: there is no such program in src/bin"
            );
            let named = format!("data-bin=\"{program}\" data-type=\"worker\"");
            assert!(page.contains(&named), "{program}: www/index.html has no link with {named}");
        }
        let programs = fs::read_dir(here.join("src/bin")).expect("the programs").count();
        assert_eq!(programs, FAMILIES.len(), "a program is of no family");
    }
}
