//! The state of a small panel that a button opens.

use yew::{Callback, KeyboardEvent, MouseEvent, NodeRef, hook, use_node_ref, use_state_eq};

use crate::platform::{focus_on, set_state};

pub struct Popover {
    pub is_open: bool,
    pub button: NodeRef,
    pub toggle: Callback<MouseEvent>,
    /// Also gives the focus back to the button.
    pub close: Callback<()>,
    pub on_escape: Callback<KeyboardEvent>,
}

#[hook]
pub fn use_popover() -> Popover {
    let (open, button) = (use_state_eq(|| false), use_node_ref());
    let (is_open, focused) = (*open, button.clone());
    let toggle = set_state(&open).reform(move |_| !is_open);
    let close = Callback::from(move |()| {
        open.set(false);
        focus_on(&focused);
    });
    let closing = close.clone();
    let on_escape = Callback::from(move |event: KeyboardEvent| {
        if is_open && event.key() == "Escape" {
            event.prevent_default();
            closing.emit(());
        }
    });
    Popover { is_open, button, toggle, close, on_escape }
}
