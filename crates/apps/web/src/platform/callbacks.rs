//! Callbacks that cause no render, and force no layout.

use yew::{Callback, NodeRef, hook, use_callback, use_mut_ref};

use super::browser;

/// Returns a callback that's the same in every render, and calls the latest `callback`.
#[hook]
pub fn use_stable<T: 'static>(callback: Callback<T>) -> Callback<T> {
    let latest = use_mut_ref(Callback::noop);
    latest.replace(callback);
    use_callback((), move |value, ()| {
        // The call can cause a render, which replaces it.
        let callback = latest.borrow().clone();
        callback.emit(value);
    })
}

/// Returns a callback that calls the latest `callback` after the element's next layout, at most once per layout.
/// It can then read or change a scroll position for free.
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
