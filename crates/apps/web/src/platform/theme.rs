//! The light or dark theme, which the browser remembers.

use yew::{Callback, hook, use_state};

use super::browser::{matches_media, store};

const THEME: &str = "quorum.theme";

fn is_dark() -> bool {
    let chosen = gloo::utils::document_element().get_attribute("data-theme");
    chosen.map_or_else(|| matches_media("(prefers-color-scheme: dark)"), |theme| theme == "dark")
}

/// Whether the page is dark, and a callback that switches the theme and remembers the choice.
#[hook]
pub fn use_theme() -> (bool, Callback<()>) {
    let dark = use_state(is_dark);
    let setter = dark.setter();
    let flip = Callback::from(move |()| {
        let theme = if is_dark() { "light" } else { "dark" };
        // Without the attribute, the page would follow the system's theme instead of the reader's choice.
        let _unchanged = gloo::utils::document_element().set_attribute("data-theme", theme);
        store(THEME, theme);
        setter.set(theme == "dark");
    });
    (*dark, flip)
}
