//! Keyboard shortcuts. They work everywhere on the page, except in text fields.

use gloo::events::{EventListener, EventListenerOptions};
use quorum_scene::Command;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::{hook, use_effect_with, use_mut_ref};

use super::{
    Session,
    controls::has_answer,
    state::{AppAction, Dialog, Tab, faster, slower},
};
use crate::platform::{
    find, focus,
    query::{Layout, use_query},
};

/// What a key does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Shortcut {
    Forward,
    Back,
    Start,
    End,
    Slower,
    Faster,
    Filter,
    Details,
    Keys,
    Inspect(u8),
    Manual,
    Why,
    Without,
    Escape,
    /// Presses the button that matches this selector.
    Press(&'static str),
    SkipSteps(i32),
}

/// The keys of the lecture view. Presentation remotes send Page Down and Page Up.
fn lecture_shortcut(key: &str) -> Option<Shortcut> {
    Some(match key {
        "ArrowRight" | "PageDown" => Shortcut::Press("[data-main]"),
        "ArrowLeft" | "PageUp" => Shortcut::Press(".way-on [data-action=back]"),
        "n" | "N" => Shortcut::SkipSteps(1),
        "p" | "P" => Shortcut::SkipSteps(-1),
        _ => return None,
    })
}

fn shortcut(key: &str) -> Option<Shortcut> {
    Some(match key {
        " " | "k" | "K" => Shortcut::Press("[data-main]"),
        "ArrowRight" => Shortcut::Forward,
        "ArrowLeft" => Shortcut::Back,
        "Home" => Shortcut::Start,
        "End" => Shortcut::End,
        "[" => Shortcut::Slower,
        "]" => Shortcut::Faster,
        "/" => Shortcut::Filter,
        "d" | "D" => Shortcut::Details,
        "?" => Shortcut::Keys,
        "m" | "M" => Shortcut::Manual,
        "y" | "Y" => Shortcut::Why,
        "o" | "O" => Shortcut::Without,
        "Escape" => Shortcut::Escape,
        digit => match digit.parse::<u8>() {
            Ok(number @ 1..=9) if digit.len() == 1 => Shortcut::Inspect(number),
            _ => return None,
        },
    })
}

/// Listens for the shortcuts of a run.
#[hook]
pub fn use_keys(session: &Session) {
    let is_lecture = use_query().layout == Layout::Lecture;
    let latest = use_mut_ref(|| session.clone());
    latest.replace(session.clone());
    use_effect_with((), move |()| {
        let window = gloo::utils::window();
        let options = EventListenerOptions::enable_prevent_default();
        // A button that was clicked keeps the focus, and the browser would press it again on Space. After the mouse,
        // Space plays; after Tab, it presses what the reader tabbed to.
        let by_mouse = std::rc::Rc::new(std::cell::Cell::new(true));
        let space_handled = std::rc::Rc::new(std::cell::Cell::new(false));
        let pointer = {
            let by_mouse = by_mouse.clone();
            EventListener::new(&window, "pointerdown", move |_| by_mouse.set(true))
        };
        let up = {
            let space_handled = space_handled.clone();
            EventListener::new_with_options(&window, "keyup", options, move |event| {
                // Firefox presses a button when Space is released.
                if space_handled.replace(false) {
                    event.prevent_default();
                }
            })
        };
        let down = EventListener::new_with_options(&window, "keydown", options, move |event| {
            let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
            if event.key() == "Tab" {
                by_mouse.set(false);
            }
            if event.key() == "Escape" && find(":popover-open").is_some() {
                // The browser closes a term's definition.
                return;
            }
            let modified = event.ctrl_key() || event.alt_key() || event.meta_key();
            let in_lecture = lecture_shortcut(&event.key()).filter(|_| is_lecture);
            if event.default_prevented() || modified || in_dialog() || belongs_to_focus(event, by_mouse.get()) {
                return;
            }
            let Some(shortcut) = in_lecture.or_else(|| shortcut(&event.key())) else { return };
            event.prevent_default();
            space_handled.set(event.key() == " ");
            let session = latest.borrow().clone();
            run(&session, shortcut);
        });
        move || drop((pointer, up, down))
    });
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

fn run(session: &Session, shortcut: Shortcut) {
    let state = &session.state;
    match shortcut {
        Shortcut::Forward => session.forward(),
        Shortcut::Press(selector) => find(selector).iter().for_each(web_sys::HtmlElement::click),
        Shortcut::SkipSteps(steps) => session.skip_steps(steps),
        Shortcut::Back => session.jump(Command::Back),
        Shortcut::Start => session.jump(Command::Seek { event: 0 }),
        Shortcut::End => session.jump(Command::Seek { event: session.scene().map_or(0, |scene| scene.clock.events) }),
        Shortcut::Slower => session.set_speed(slower(state.speed)),
        Shortcut::Faster => session.set_speed(faster(state.speed)),
        Shortcut::Filter if find("[data-filter]").is_some() => focus("[data-filter]"),
        Shortcut::Filter if session.is_manual() && session.step_id().is_none() => {
            state.dispatch(AppAction::Tab(Tab::Moves))
        }
        Shortcut::Filter => state.dispatch(AppAction::Tab(Tab::State)),
        Shortcut::Details => session.show_details(!state.shows_details()),
        Shortcut::Keys => state.dispatch(AppAction::Open(Some(Dialog::Keys))),
        Shortcut::Manual => session.set_manual(!session.is_manual()),
        Shortcut::Why => ask(session, |event| Command::Why { event }),
        Shortcut::Without => ask(session, |event| Command::Without { event }),
        Shortcut::Escape => {
            match find("[data-action=close-drawer]").filter(|_| !session.scene().as_deref().is_some_and(has_answer)) {
                Some(close_button) => close_button.click(),
                None => {
                    session.dismiss_explanation();
                    session.select(None);
                }
            }
        }
        Shortcut::Inspect(number) => {
            let scene = session.scene();
            if let Some(node) = scene.as_ref().and_then(|scene| scene.nodes.get(usize::from(number) - 1)) {
                session.show_node(node.id);
            }
        }
    }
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
