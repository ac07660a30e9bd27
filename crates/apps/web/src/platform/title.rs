//! The title of the browser's tab.

use yew::{hook, use_effect_with};

use super::use_translation;

/// Sets the title of the browser's tab, in the reader's language.
#[hook]
pub fn use_title(title: &str) {
    let language = use_translation().languages.spoken;
    use_effect_with((title.to_owned(), language), |(title, _)| {
        gloo::utils::document().set_title(&t!("tab-title", title = title.as_str()));
    });
}
