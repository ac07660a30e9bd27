//! Keyboard control of the stage: what each key does, and how the focus survives a redraw.

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use gloo::events::EventListener;
use quorum_scene_core::Scene;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, SvgElement};
use yew::{Event, KeyboardEvent, NodeRef, hook, use_effect, use_effect_with, use_memo, use_mut_ref};

use crate::stage_props::Selection;

use super::{actions, card::Subject};

#[derive(Clone, Debug, PartialEq)]
pub enum KeyAction {
    /// Opens the card.
    Open,
    /// Clears the selection.
    Deselect,
    /// Moves the focus to another item.
    Focus(Selection),
    /// Performs the actions with these labels.
    Perform(Vec<String>),
    /// The stage doesn't use this key.
    Ignore,
}

/// What a key does to the focused item. Arrow keys and Space only work here if the reader navigates with Tab. Otherwise
/// they control time.
pub fn key_action(event: &KeyboardEvent, scene: &Scene, selection: &Selection, tabbing: bool) -> KeyAction {
    if event.ctrl_key() || event.alt_key() || event.meta_key() {
        return KeyAction::Ignore;
    }
    let neighbor = |step| neighbor(scene, selection, step).map_or(KeyAction::Ignore, KeyAction::Focus);
    match event.key().as_str() {
        "Enter" => KeyAction::Open,
        " " if tabbing => KeyAction::Open,
        "Escape" => KeyAction::Deselect,
        "ArrowRight" | "ArrowDown" if tabbing => neighbor(1),
        "ArrowLeft" | "ArrowUp" if tabbing => neighbor(-1),
        key => {
            let actions = Subject::find(scene, selection).map(|subject| subject.actions()).unwrap_or_default();
            actions::labels_of_key(&actions, key).map_or(KeyAction::Ignore, KeyAction::Perform)
        }
    }
}

/// The next or previous node. `None` if the selection isn't a node.
fn neighbor(scene: &Scene, selection: &Selection, step: isize) -> Option<Selection> {
    let Selection::Node(id) = selection else { return None };
    let now = scene.nodes.iter().position(|node| node.id == *id)?;
    let count = scene.nodes.len();
    let next = if step > 0 { (now + 1) % count } else { (now + count - 1) % count };
    Some(Selection::Node(scene.nodes[next].id))
}

/// Keeps the focus on the stage during a redraw. A redraw can move the focused element, and browsers then drop the
/// focus. If a message is gone, the stage itself takes the focus, so that Tab continues from there.
#[hook]
pub fn use_kept_focus(canvas: NodeRef, drawing: NodeRef) -> Rc<RefCell<Option<Selection>>> {
    let last = use_mut_ref(|| None::<Selection>);
    // The focus may have moved since the last redraw.
    if let Some(selection) = active().and_then(|active| selection_at(&active)) {
        last.replace(Some(selection));
    }
    let kept = last.clone();
    use_effect(move || {
        if active().is_none()
            && let Some(selection) = &*kept.borrow()
        {
            focus(&canvas, selection);
            if let Some(drawing) = drawing.cast::<SvgElement>().filter(|_| active().is_none()) {
                let _ = drawing.focus();
            }
        }
        kept.replace(active().and_then(|active| selection_at(&active)));
    });
    let clicked = last.clone();
    use_effect_with((), move |()| {
        // Clicking on nothing removes the focus.
        let listener = EventListener::new(&gloo::utils::window(), "pointerdown", move |_| {
            clicked.replace(None);
        });
        move || drop(listener)
    });
    last
}

/// The element that has the focus.
fn active() -> Option<Element> {
    gloo::utils::document().active_element().filter(|active| active.tag_name() != "BODY")
}

/// Whether the reader navigates with Tab. After a click, arrow keys and Space control time again.
#[hook]
pub fn use_tabbing() -> Rc<Cell<bool>> {
    let tabbing = use_memo((), |()| Cell::new(false));
    let (by_key, by_pointer) = (tabbing.clone(), tabbing.clone());
    use_effect_with((), move |()| {
        let window = gloo::utils::window();
        let keys = EventListener::new(&window, "keydown", move |event| {
            if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Tab") {
                by_key.set(true);
            }
        });
        let pointer = EventListener::new(&window, "pointerdown", move |_| by_pointer.set(false));
        move || drop((keys, pointer))
    });
    tabbing
}

/// The item on the stage that an event is about.
pub fn selection_of(event: &Event) -> Option<Selection> {
    selection_at(&event.target()?.dyn_into::<Element>().ok()?)
}

/// The item on the stage that an element belongs to.
fn selection_at(target: &Element) -> Option<Selection> {
    let named = |name: &str| target.closest(&format!("[{name}]")).ok()??.get_attribute(name);
    let link = || {
        let ends = named("data-link").or_else(|| named("data-link-line"))?;
        let (a, b) = ends.split_once('|')?;
        Some(Selection::Link(a.parse().ok()?, b.parse().ok()?))
    };
    let node = || named("data-node")?.parse().ok().map(Selection::Node);
    named("data-message").map(Selection::Message).or_else(node).or_else(link)
}

/// Focuses an item on the stage, if it's there.
pub fn focus(canvas: &NodeRef, selection: &Selection) {
    let selector = match selection {
        Selection::Node(id) => format!("[data-node=\"{id}\"]"),
        Selection::Message(id) => format!("[data-message=\"{id}\"]"),
        Selection::Link(a, b) => format!("[data-link=\"{a}|{b}\"]"),
    };
    let found = canvas.cast::<HtmlElement>().and_then(|canvas| canvas.query_selector(&selector).ok().flatten());
    if let Some(element) = found.and_then(|element| element.dyn_into::<SvgElement>().ok()) {
        let _ = element.focus();
    }
}
