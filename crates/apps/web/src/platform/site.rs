//! The site that the page belongs to: its address, its files, and its copy for offline use. See `site.js`.

use js_sys::{Function, Promise};
use quorum_kernel::Text;
use wasm_bindgen::{JsCast, JsValue, prelude::wasm_bindgen};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Event, Node, Worker};

#[wasm_bindgen(module = "/src/platform/site.js")]
extern "C" {
    /// The URL of the start page, with a slash at the end.
    pub fn root() -> String;
    /// The URL of a file that's published next to the programs.
    pub fn program_file(name: &str) -> String;
    /// Whether the build wrote an HTML page for this path, such as `glossary/`.
    pub fn has_page(path: &str) -> bool;
    /// Whether the build wrote the lessons' summaries in this language.
    pub fn has_summaries(language: &str) -> bool;
    /// Whether the HTML page is the one that was built for this lesson, or shows it.
    pub fn is_page_of(lesson: &str) -> bool;
    fn fetch_file(path: &str) -> Promise;
    pub fn is_in_development() -> bool;
    #[wasm_bindgen(catch)]
    pub fn start_worker(script: &str) -> Result<Worker, JsValue>;
    /// Stops a worker. Its handlers are never called again.
    pub fn stop_worker(worker: &Worker);
    /// Goes to another URL of the site without loading the page again.
    pub fn navigate(address: &str);
    /// Makes the page look at its address again.
    pub fn announce_address();
    /// The text that the open entry of the browser's history has. A new address removes it.
    pub fn history_note() -> Option<String>;
    pub fn set_history_note(note: &str);
    /// Changes the URL that a reload and Back return to.
    pub fn replace_address(address: &str);
    /// If the address names a step, it names this one from now on.
    pub fn replace_linked_step(step: &str);
    /// The URL that a click would open in this tab.
    pub fn clicked_link(event: &Event) -> Option<String>;
    /// Adds a worker's program to the offline copy, before it's needed.
    pub fn store_program(script: &str);
    /// Whether the reader has asked their browser to save data.
    pub fn saves_data() -> bool;
    /// `partial`, `downloading`, `failed` or `complete`. `None` if there's no service worker.
    pub fn offline_state() -> Option<String>;
    pub fn has_update() -> bool;
    pub fn download_all();
    /// Draws the workshop of a `write` step into `root`, or the text `failed`. Returns a function that removes it.
    pub fn open_workshop(
        root: Option<Node>,
        lesson: &str,
        step: u32,
        shared: Option<&str>,
        is_hosted: bool,
        failed: &str,
        handle: &JsValue,
    ) -> Function;
    /// Resolves once the page can be used, so that a download no longer delays that.
    pub fn page_has_settled() -> Promise;
    pub fn load_full_program() -> Promise;
    pub fn take_unfinished(name: &str) -> JsValue;
    pub fn has_stage() -> bool;
    /// Downloads the stage as a `png` or an `svg` file.
    pub fn save_stage(name: &str, format: &str) -> Promise;
    /// Downloads the page's `.keepsake` as a PNG file.
    pub fn save_keepsake(name: &str) -> Promise;
    /// Resolves to a [`Film`] without frames.
    pub fn film_stage() -> Promise;
    pub type Film;
    /// Adds the stage as a frame, once the page has drawn its last scene.
    #[wasm_bindgen(method)]
    pub fn add(this: &Film, ms: u32) -> Promise;
    #[wasm_bindgen(method)]
    pub fn save(this: &Film, name: &str);
    /// Passes a Fluent file to `www/index.html`, which has to show its messages even if this program breaks.
    pub fn share_translation(text: &str);
}

/// The URL of the guide for instructors, in this language if possible.
pub fn guide_href(language: &str) -> String {
    page_href("guide", language)
}

/// The URL of a page in this language, or else in English.
pub fn page_href(page: &str, language: &str) -> String {
    let translated = format!("{page}-{language}/");
    root() + &if has_page(&translated) { translated } else { format!("{page}/") }
}

/// The URL of the chapters in a language, or else in English. A protocol's own is at its ID below that.
pub fn chapters(language: &str) -> String {
    root() + if language == "zh" { "chapters-zh/" } else { "chapters/" }
}

/// Whether the reader sees a built page's text, while the live page is drawn out of sight.
pub fn shows_static_text() -> bool {
    gloo::utils::document().get_element_by_id("static").is_some()
}

/// Fetches a text file. The path is relative to the start page.
///
/// # Errors
/// If the file can't be fetched.
pub async fn fetch_text(path: &str) -> Result<String, Text> {
    let text = crate::platform::browser::utf8_text(&fetch_bytes(path).await?);
    text.map_err(|why| Text::new("grades-unreadable").with("file", path).with("why", why))
}

/// The same for any file.
pub async fn fetch_bytes(path: &str) -> Result<Vec<u8>, Text> {
    let failed = |_: JsValue| Text::new("fetch-failed").with("file", path);
    let response = JsFuture::from(fetch_file(path)).await.map_err(failed)?;
    let response: web_sys::Response = response.dyn_into().map_err(failed)?;
    if !response.ok() {
        return Err(Text::new("fetch-missing").with("file", path).with("status", u32::from(response.status())));
    }
    let bytes = JsFuture::from(response.array_buffer().map_err(failed)?).await.map_err(failed)?;
    Ok(js_sys::Uint8Array::new(&bytes).to_vec())
}
