//! Clicks on buttons that replace each other.

use yew::{Callback, MouseEvent};

/// Passes a click on, but ignores the second half of a double click: it was meant for the button that was here before.
pub fn on_single_click(on_click: Callback<()>) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        if event.detail() < 2 {
            on_click.emit(());
        }
    })
}
