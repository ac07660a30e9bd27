//! Reads the fields of forms, and passes their changes on to a component's state.

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlInputElement, HtmlSelectElement};
use yew::{Callback, SubmitEvent, TargetCast, UseStateHandle};

/// The value of the input, the text area or the list that an event is about. They all have the same property.
pub fn field_value(event: impl TargetCast) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// The text in the only input of a form that's submitted. The browser doesn't send the form.
pub fn submitted_text(event: SubmitEvent) -> String {
    event.prevent_default();
    let input = event.target_unchecked_into::<Element>().query_selector("input").ok().flatten();
    input.map(|input| input.unchecked_into::<HtmlInputElement>().value()).unwrap_or_default()
}

/// The index of the option that was chosen in a list.
pub fn chosen_index(event: Event) -> usize {
    event.target_unchecked_into::<HtmlSelectElement>().selected_index() as usize
}

/// A callback that replaces a state.
pub fn set_state<T: 'static>(state: &UseStateHandle<T>) -> Callback<T> {
    let setter = state.setter();
    Callback::from(move |value| setter.set(value))
}

/// A callback that changes a part of a state.
pub fn edit_state<T: Clone + 'static, E>(
    state: &UseStateHandle<T>,
    change: impl Fn(&mut T, E) + 'static,
) -> Callback<E> {
    let state = state.clone();
    Callback::from(move |event| {
        let mut next = (*state).clone();
        change(&mut next, event);
        state.set(next);
    })
}
