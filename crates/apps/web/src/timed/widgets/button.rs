//! The usual button.

use yew::{Callback, Html, html};

use crate::widgets::draw_icon;

/// A button that styles and tests find by its `action`.
pub fn action_button(
    class: &'static str,
    action: &'static str,
    icon: Option<&str>,
    words: String,
    press: Callback<()>,
) -> Html {
    html! { <button {class} data-action={action} onclick={press.reform(|_| ())}>{ icon.map(draw_icon) }{ words }</button> }
}
