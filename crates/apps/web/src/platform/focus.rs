//! Keyboard focus: the arrow keys move it within a list, so that Tab only stops there once, and redraws don't lose it.

use std::{cell::RefCell, iter, rc::Rc};

use gloo::events::EventListener;
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::{Element, FocusOptions, HtmlElement, KeyboardEvent, MutationObserver, MutationObserverInit};
use yew::{Callback, NodeRef};

/// Lets the arrow keys move the focus up and down among the elements of `group` that match `selector`.
pub fn arrow_keys(group: &NodeRef, selector: &'static str) -> Callback<KeyboardEvent> {
    let group = group.clone();
    Callback::from(move |event: KeyboardEvent| {
        let items = find_all(group.cast(), selector);
        let to = match (event.key().as_str(), focused_among(&items)) {
            ("ArrowUp", Some(at)) => at.checked_sub(1),
            ("ArrowDown", Some(at)) => Some(at + 1),
            _ => return,
        };
        event.prevent_default();
        let _unfocused = to.and_then(|to| items.get(to)).map(HtmlElement::focus);
    })
}

/// The elements inside `group` that match `selector`.
pub fn find_all(group: Option<Element>, selector: &str) -> Vec<HtmlElement> {
    let Some(found) = group.and_then(|group| group.query_selector_all(selector).ok()) else { return Vec::new() };
    (0..found.length()).filter_map(|index| found.item(index)?.dyn_into().ok()).collect()
}

/// The index of the element that has the focus.
pub fn focused_among(items: &[HtmlElement]) -> Option<usize> {
    let focused = gloo::utils::document().active_element()?;
    items.iter().position(|item| **item == focused)
}

/// Keeps the focus on the page. If the focused element disappears in a redraw or is disabled, the nearest element
/// around it gets the focus. Otherwise, people who use a keyboard or a screen reader would lose their place.
pub fn keep_focus() {
    let document = gloo::utils::document();
    let focus_path = Rc::new(RefCell::new(Vec::<Element>::new()));
    let seen = focus_path.clone();
    EventListener::new(&document, "focusin", move |event| {
        let at = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        *seen.borrow_mut() = iter::successors(at, |at| at.parent_element()).collect();
    })
    .forget();
    let clicked = focus_path.clone();
    // A click on an empty area removes the focus on purpose.
    EventListener::new(&document, "pointerdown", move |_| clicked.borrow_mut().clear()).forget();
    let on_change = Closure::<dyn Fn()>::new(move || {
        // This runs in every frame while time runs, so it first checks whether the focused element is still there. It
        // usually is.
        let is_lost = |element: &&Element| !element.is_connected() || element.matches(":disabled").unwrap_or(false);
        let Some(lost) = focus_path.borrow().first().filter(is_lost).cloned() else { return };
        let active = gloo::utils::document().active_element();
        if !active.is_none_or(|active| active.tag_name() == "BODY" || active == lost) {
            return;
        }
        // A copy, because moving the focus changes the original.
        let around = focus_path.borrow().clone();
        let shown = |element: &&Element| element.is_connected() && **element != lost;
        // If the whole page was replaced, its heading gets the focus. It may not be there yet.
        let heading = || gloo::utils::document().query_selector("h1").ok().flatten().and_then(|h1| make_focusable(&h1));
        if let Some(fallback) = around.iter().filter(shown).find_map(fallback).or_else(heading) {
            let options = FocusOptions::new();
            options.set_prevent_scroll(true);
            let _unfocused = fallback.focus_with_options(&options);
        }
    });
    if let (Ok(observer), Some(body)) = (MutationObserver::new(on_change.as_ref().unchecked_ref()), document.body()) {
        let watch = MutationObserverInit::new();
        watch.set_child_list(true);
        watch.set_subtree(true);
        watch.set_attribute_filter(&js_sys::Array::of1(&JsValue::from_str("disabled")));
        let _unwatched = observer.observe_with_options(&body, &watch);
    }
    // The observer needs the closure for as long as the page is open.
    on_change.forget();
}

/// The element in or around `around` that gets the focus if a focused element there is lost: the row where Tab enters a
/// list, the lesson's heading, or a named part of the page.
fn fallback(around: &Element) -> Option<HtmlElement> {
    const NAMED: &str = "section, aside, main, form, ul, [role=group], .events";
    let heading = around.query_selector(":scope > .scroll h1").ok().flatten();
    let named = || around.matches(NAMED).unwrap_or(false).then(|| around.clone());
    let list = around.closest(".actions, .events").ok().flatten();
    let row = list.and_then(|list| list.query_selector("button[tabindex='0']").ok().flatten());
    row.or(heading).or_else(named).and_then(|fallback| make_focusable(&fallback))
}

/// Makes an element focusable. Returns `None` if it isn't visible.
fn make_focusable(element: &Element) -> Option<HtmlElement> {
    // SVG elements, such as the stage, have the same methods for the focus.
    let element = element.unchecked_ref::<HtmlElement>();
    if !element.has_attribute("tabindex") {
        element.set_tab_index(-1);
    }
    (element.get_client_rects().length() > 0).then(|| element.clone())
}

pub fn find(selector: &str) -> Option<HtmlElement> {
    gloo::utils::document().query_selector(selector).ok()??.dyn_into().ok()
}

pub fn focus(selector: &str) {
    let _unfocused = find(selector).map(|element| element.focus());
}

/// Focuses the element behind a ref, if it's there.
pub fn focus_on(target: &NodeRef) {
    let _unfocused = target.cast::<HtmlElement>().map(|element| element.focus());
}
