//! Event listeners on the window or the document, for as long as a component exists.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Event, EventTarget};
use yew::{Callback, hook, use_effect_with};

/// Calls `listen` after the first render, and keeps its listeners.
#[hook]
pub fn use_listeners(listen: Box<dyn FnOnce() -> Vec<EventListener>>) {
    use_effect_with((), move |()| {
        let listeners = listen();
        move || drop(listeners)
    });
}

/// A listener that can prevent the event's default action.
pub fn intercept(target: &EventTarget, kind: &'static str, handle: impl Fn(&Event) + 'static) -> EventListener {
    EventListener::new_with_options(target, kind, EventListenerOptions::enable_prevent_default(), handle)
}

/// The same for the events of one type.
pub fn intercept_as<E: JsCast + Clone + 'static>(
    target: &EventTarget,
    kind: &'static str,
    handle: Callback<E>,
) -> EventListener {
    intercept(target, kind, move |event| event.dyn_ref::<E>().into_iter().for_each(|event| handle.emit(event.clone())))
}
