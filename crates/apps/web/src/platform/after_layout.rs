//! Callbacks that read or change a scroll position without forcing a layout.

use yew::{Callback, NodeRef, hook, use_callback, use_mut_ref};

use super::{browser, stable::use_stable};

/// Returns a callback that calls the latest `callback` after the element's next layout, at most once per layout.
#[hook]
pub fn use_after_layout(element: &NodeRef, callback: Callback<()>) -> Callback<()> {
    let (callback, is_waiting) = (use_stable(callback), use_mut_ref(|| false));
    use_callback(element.clone(), move |(), element| {
        let Some(element) = element.cast().filter(|_| !is_waiting.replace(true)) else { return };
        let (callback, is_waiting) = (callback.clone(), is_waiting.clone());
        browser::after_layout(&element, move || {
            is_waiting.replace(false);
            callback.emit(());
        });
    })
}
