//! Browser features that are called through `browser.js`: compression, files and the clipboard.

use js_sys::{Array, Promise, Uint8Array};
use quorum_kernel::Text;
use quorum_scene::saved::{check_is_text, with_line_feeds};
use wasm_bindgen::{JsCast, JsValue, closure::Closure, prelude::wasm_bindgen};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, Storage};

pub use script::{
    can_pack, char_width, deflate, has_files, inflate, keep, keep_in_view, keep_storage, save_diagram, save_text,
    select_text, show_fault, storage_risk,
};

mod script {
    use js_sys::Promise;
    use wasm_bindgen::{JsValue, prelude::wasm_bindgen};
    use web_sys::Element;

    #[wasm_bindgen(module = "/src/platform/browser.js")]
    extern "C" {
        pub fn can_pack() -> bool;
        /// Compresses bytes with raw deflate.
        pub fn deflate(bytes: &[u8]) -> Promise;
        /// Fails if the bytes are damaged. It stops without a result at `max_bytes`, so a small link can't fill the memory.
        pub fn inflate(bytes: &[u8], max_bytes: f64) -> Promise;
        pub fn read_files(source: &JsValue, max_bytes: f64) -> Promise;
        pub fn files_request(kind: &str, paths: js_sys::Array, files: js_sys::Array) -> Promise;
        /// Scrolls to the operation that a history can't explain.
        pub fn show_fault(page: Option<web_sys::Node>);
        /// Asks the browser, once, not to delete the storage when it needs room. Firefox then asks the reader.
        pub fn keep_storage();
        /// Returns `frame` or `week` if the browser deletes the storage anyway.
        pub fn storage_risk() -> Option<String>;
        /// Whether files are being dragged, not text or a link.
        pub fn has_files(transfer: &JsValue) -> bool;
        pub fn copy(text: &str) -> Promise;
        /// The width of a character in the page's font, in pixels.
        pub fn char_width(character: char, size: f64, bold: bool) -> f64;
        /// Stores the recording that the error screen offers to save if the engine breaks.
        pub fn keep(json: &str);
        /// Focuses a text field and selects its content.
        pub fn select_text(field: Option<web_sys::Node>);
        /// Scrolls a list to its row that matches `selector`, before the next frame is painted. The page itself doesn't move.
        pub fn keep_in_view(list: Option<web_sys::Node>, selector: &str);
        pub fn after_layout(element: &Element, run: JsValue);
        /// Downloads a text as a file.
        pub fn save_text(name: &str, text: &str);
        /// Downloads the visible part of the space-time diagram: as a PNG file, or else as an SVG file. `name` doesn't have
        /// an extension.
        pub fn save_diagram(area: &Element, name: &str, as_picture: bool);
    }
}

#[wasm_bindgen]
extern "C" {
    /// Downloads a recording as a file. The function is in `index.html`, because the error screen uses it too.
    #[wasm_bindgen(js_name = quorumSave)]
    pub fn save_file(json: &str);

    /// Shows the error screen, which offers to save the recording that was last passed to [`keep`]. The function is in
    /// `index.html`.
    #[wasm_bindgen(js_name = quorumBroken)]
    pub fn broke(why: &str);
}

/// A number that differs from call to call. No run depends on one.
pub fn random() -> u32 {
    (js_sys::Math::random() * f64::from(u32::MAX)) as u32
}

/// The date where the reader is: 20270131.
pub fn today() -> u32 {
    let now = js_sys::Date::new_0();
    now.get_full_year() * 10_000 + (now.get_month() + 1) * 100 + now.get_date()
}

/// Whether a CSS media query is true.
pub fn matches_media(query: &str) -> bool {
    gloo::utils::window().match_media(query).ok().flatten().is_some_and(|query| query.matches())
}

/// Calls `run` after the next layout in which the element is visible. Reading its position then costs nothing.
pub fn after_layout(element: &Element, run: impl FnOnce() + 'static) {
    script::after_layout(element, Closure::once_into_js(run));
}

/// A file that was dropped or picked.
#[derive(Clone, Debug, PartialEq)]
pub struct GivenFile {
    /// The file's name. If a folder was dropped, its name comes first, as in `folder/lesson.json`.
    pub path: String,
    /// The text, or why the file isn't text. If it's over the size limit, this is only its start.
    pub text: Result<String, Text>,
    pub is_too_long: bool,
    /// The whole file, as a `Blob` or a string.
    pub source: JsValue,
}

/// Starts to read the files of a drop's `DataTransfer` or a picker's `FileList`, also from folders, up to `max_bytes` each.
/// That can't wait, because the list of files is empty after its event.
pub fn read_files(source: &JsValue, max_bytes: usize) -> Promise {
    script::read_files(source, (max_bytes + 1) as f64)
}

/// The result of [`read_files`]. `None` if there are too many files, or if one can't be read.
pub async fn given_files(read: Promise, max_bytes: usize) -> Option<Vec<GivenFile>> {
    let to_file = move |parts: JsValue| {
        let parts: Array = parts.dyn_into().ok()?;
        let bytes = parts.get(1).dyn_into::<Uint8Array>().ok()?.to_vec();
        let is_too_long = bytes.len() > max_bytes;
        Some(GivenFile { path: parts.get(0).as_string()?, text: utf8_text(&bytes), is_too_long, source: parts.get(2) })
    };
    JsFuture::from(read).await.ok()?.dyn_into::<Array>().ok()?.iter().map(to_file).collect()
}

/// Reads UTF-8, which needs no worker and therefore works offline.
///
/// # Errors
/// `saved-not-utf8` for text in another encoding, or else which kind of file it is.
pub fn utf8_text(bytes: &[u8]) -> Result<String, Text> {
    check_is_text(bytes)?;
    let text = str::from_utf8(bytes).map_err(|_| Text::new("saved-not-utf8"))?;
    Ok(with_line_feeds(text.trim_start_matches('\u{feff}').into()).into_owned())
}

/// Reads whole files into a message for the worker that opens them.
pub async fn files_request(kind: &str, files: &[GivenFile]) -> Option<JsValue> {
    let paths = files.iter().map(|file| JsValue::from_str(&file.path)).collect();
    JsFuture::from(script::files_request(kind, paths, files.iter().map(|file| &file.source).collect())).await.ok()
}

/// Copies text to the clipboard. Returns false if the browser refuses.
pub async fn copy(text: &str) -> bool {
    JsFuture::from(script::copy(text)).await.is_ok()
}

/// The browser's storage, or `None` if the browser forbids it.
pub fn storage() -> Option<Storage> {
    gloo::utils::window().local_storage().ok()?
}

/// The same for the storage that only lasts as long as the tab.
pub fn tab_storage() -> Option<Storage> {
    gloo::utils::window().session_storage().ok()?
}

pub fn stored(key: &str) -> Option<String> {
    storage()?.get_item(key).ok()?
}

/// Returns false if the browser refuses.
pub fn store(key: &str, text: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(key, text).is_ok())
}

pub fn unstore(key: &str) {
    let _no_storage = storage().map(|storage| storage.remove_item(key));
}

/// The keys in a storage that start with `prefix`.
pub fn keys_in(storage: Option<Storage>, prefix: &str) -> Vec<String> {
    let Some(storage) = storage else { return Vec::new() };
    let keys = (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?);
    keys.filter(|key| key.starts_with(prefix)).collect()
}
