//! The button that opens files, for people who can't or don't want to drop them on the page.

use wasm_bindgen::JsValue;
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, Properties, TargetCast, component, html, use_context};

use super::draw_icon;

/// Opens the files in a picker's `FileList` or in a drop's `DataTransfer`.
pub type OpenFiles = Callback<JsValue>;

#[derive(Properties, PartialEq)]
pub struct FilePickerProps {
    /// Called when files were chosen.
    #[prop_or_default]
    pub on_pick: Callback<()>,
    /// Replaces the button's usual text.
    #[prop_or_default]
    pub label: Option<String>,
}

#[component]
pub fn FilePicker(props: &FilePickerProps) -> Html {
    crate::platform::use_translation();
    let (open, on_pick) = (use_context::<OpenFiles>().unwrap_or_default(), props.on_pick.clone());
    let onchange = move |event: Event| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        if let Some(files) = input.files() {
            open.emit(files.into());
            // Otherwise, choosing the same file again would do nothing.
            input.set_value("");
            on_pick.emit(());
        }
    };
    html! {
        <label class="btn">{ draw_icon("open") }{ props.label.clone().unwrap_or_else(|| t!("open-file")) }
            <input class="sr" type="file" name="recording" multiple=true accept=".json,.md,.js,.txt,.html,.zip,.edn,.jsonl,.csv,.tsv" {onchange} />
        </label>
    }
}
