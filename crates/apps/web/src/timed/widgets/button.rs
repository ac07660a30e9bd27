//! The usual button, and the focus.

use web_sys::HtmlElement;
use yew::{Callback, Html, NodeRef, html};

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

/// Focuses the element behind a ref, if it's there.
pub fn focus_on(target: &NodeRef) {
    let _unfocused = target.cast::<HtmlElement>().map(|element| element.focus());
}
