//! Keyboard shortcuts. They work everywhere on the page, except in text fields.

use std::cell::Cell;

use gloo::{events::EventListener, utils::window};
use quorum_scene::Command;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::{Callback, hook, use_memo};

use super::{
    Session,
    controls::has_answer,
    state::{AppAction, Dialog, Tab, faster, slower},
};
use crate::platform::{Layout, find, focus, intercept, intercept_as, use_listeners, use_query, use_stable};

/// Listens for the shortcuts of a run.
#[hook]
pub fn use_keys(session: &Session) {
    let (session, is_lecture) = (session.clone(), use_query().layout == Layout::Lecture);
    // A button that was clicked keeps the focus, and the browser would press it again on Space. After the mouse,
    // Space plays; after Tab, it presses what the reader tabbed to.
    let (by_mouse, space_handled) = (use_memo((), |()| Cell::new(true)), use_memo((), |()| Cell::new(false)));
    let (clicked, released) = (by_mouse.clone(), space_handled.clone());
    let on_key = use_stable(Callback::from(move |event: KeyboardEvent| {
        let key = event.key();
        if key == "Tab" {
            by_mouse.set(false);
        }
        // The browser closes a term's definition.
        let closes_popover = key == "Escape" && find(":popover-open").is_some();
        let is_taken =
            closes_popover || event.default_prevented() || in_dialog() || belongs_to_focus(&event, by_mouse.get());
        let modified = event.ctrl_key() || event.alt_key() || event.meta_key();
        if !is_taken && !modified && handle(&session, &key, is_lecture) {
            event.prevent_default();
            space_handled.set(key == " ");
        }
    }));
    use_listeners(Box::new(move || {
        let up = intercept(&window(), "keyup", move |event| {
            // Firefox presses a button when Space is released.
            if released.replace(false) {
                event.prevent_default();
            }
        });
        let pointer = EventListener::new(&window(), "pointerdown", move |_| clicked.set(true));
        vec![pointer, up, intercept_as(&window(), "keydown", on_key)]
    }));
}

/// Whether a dialog is open. Shortcuts are off then, even if the focus isn't in the dialog: Tab can move it to the
/// browser's own controls.
fn in_dialog() -> bool {
    find("dialog[open]").is_some()
}

/// Whether the focused element uses this key itself.
fn belongs_to_focus(event: &KeyboardEvent, by_mouse: bool) -> bool {
    let Some(element) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else { return false };
    let within = |selector: &str| element.closest(selector).ok().flatten().is_some();
    if within("dialog, [role=dialog], textarea, [contenteditable], .forms") {
        return true;
    }
    // A menu uses letters and arrows, but not the keys for the speed.
    if within("select") {
        return !matches!(event.key().as_str(), "[" | "]");
    }
    if within("input:not([type=range], [type=radio], [type=checkbox])") {
        return true;
    }
    let arrows = matches!(event.key().as_str(), "ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown" | "Home" | "End");
    if within("input") {
        return arrows || (event.key() == " " && !by_mouse);
    }
    !by_mouse && event.key() == " " && within("button, a, summary, [role=button]")
}

/// Returns whether the key is a shortcut. Presentation remotes send Page Down and Page Up.
fn handle(session: &Session, key: &str, is_lecture: bool) -> bool {
    let state = &session.state;
    let press = |selector| find(selector).iter().for_each(web_sys::HtmlElement::click);
    match key {
        "ArrowRight" | "PageDown" if is_lecture => press("[data-main]"),
        "ArrowLeft" | "PageUp" if is_lecture => press(":is(.way-on, .ending) [data-action=back]"),
        "n" | "N" if is_lecture => session.skip_steps(1),
        "p" | "P" if is_lecture => session.skip_steps(-1),
        " " | "k" | "K" => press("[data-main]"),
        "ArrowRight" => session.forward(),
        "ArrowLeft" => session.jump(Command::Back),
        "Home" => session.jump(Command::Seek { event: 0 }),
        "End" => session.jump(Command::Seek { event: session.scene().map_or(0, |scene| scene.clock.events) }),
        "[" => session.set_speed(slower(state.speed)),
        "]" => session.set_speed(faster(state.speed)),
        "/" if find("[data-filter]").is_some() => focus("[data-filter]"),
        "/" if session.is_manual() && session.step_id().is_none() => state.dispatch(AppAction::Tab(Tab::Moves)),
        "/" => state.dispatch(AppAction::Tab(Tab::State)),
        "d" | "D" => session.show_details(!state.shows_details()),
        "?" => state.dispatch(AppAction::Open(Some(Dialog::Keys))),
        "m" | "M" => session.set_manual(!session.is_manual()),
        "y" | "Y" => ask(session, |event| Command::Why { event }),
        "o" | "O" => ask(session, |event| Command::Without { event }),
        "Escape" => match find("[data-action=close-drawer]") {
            Some(close_button) if !session.scene().as_deref().is_some_and(has_answer) => close_button.click(),
            _ => {
                session.dismiss_explanation();
                session.select(None);
            }
        },
        _ if let &[digit @ b'1'..=b'9'] = key.as_bytes() => {
            if let Some(node) = state.scene.as_ref().and_then(|scene| scene.nodes.get(usize::from(digit - b'1'))) {
                session.show_node(node.id);
            }
        }
        _ => return false,
    }
    true
}

/// Asks about the event whose row has the focus, or else about the one at the cursor.
fn ask(session: &Session, question: fn(u32) -> Command) {
    let row = gloo::utils::document().active_element().and_then(|element| element.closest("[data-row]").ok().flatten());
    let focused = row.and_then(|row| row.get_attribute("data-row")?.parse().ok());
    let at_cursor = session.scene().map(|scene| scene.clock.event);
    if let Some(event) = focused.or(at_cursor).filter(|event| *event > 0) {
        session.ask_about(question(event));
    }
}
