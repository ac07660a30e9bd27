//! Callbacks that don't cause a render.

use yew::{Callback, hook, use_callback, use_mut_ref};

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
