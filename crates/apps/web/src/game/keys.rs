//! A game's keys. Arrows go from move to move. In a lecture, a remote's two buttons play the game forward and back.

use gloo::events::{EventListener, EventListenerOptions};
use quorum_board::{Press, Screen};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};
use yew::{Callback, hook, use_effect_with, use_mut_ref};

use crate::game::GameSession;

const MOVES: &str = ".playfield .move:enabled, .choice, button.case:enabled";
const ELSEWHERE: &str = "dialog[open], #screen-menu:popover-open, input:focus, select:focus, textarea:focus";

/// What a lecturer's keys need besides the game.
#[derive(Clone)]
pub struct Remote {
    pub steps: usize,
    /// Whether the last page is open.
    pub has_ended: bool,
    /// Opens the step with this index.
    pub open: Callback<usize>,
    pub set_ended: Callback<bool>,
}

#[hook]
pub fn use_keys(session: &GameSession, remote: Option<Remote>) {
    let latest = use_mut_ref(|| None);
    latest.replace(Some((session.clone(), remote)));
    use_effect_with((), move |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = EventListener::new_with_options(&gloo::utils::document(), "keydown", options, move |event| {
            let current = latest.borrow().clone();
            let Some((event, (session, remote))) = event.dyn_ref::<KeyboardEvent>().zip(current) else { return };
            let is_ours = all(ELSEWHERE).next().is_none() && !event.alt_key();
            let Some(screen) = session.screen.as_ref().filter(|_| is_ours) else { return };
            let (key, is_command) = (event.key(), event.ctrl_key() || event.meta_key());
            if remote.is_some_and(|remote| !is_command && remote.handle(&key, screen, &session))
                || all(".ending").next().is_none() && handle(&key, is_command, screen, &session.press)
            {
                event.prevent_default();
            }
        });
        move || drop(listener)
    });
}

impl Remote {
    /// Returns whether the key belongs to the lecture.
    fn handle(&self, key: &str, screen: &Screen, session: &GameSession) -> bool {
        let next_step = || match screen.step + 1 {
            next if next < self.steps => self.open.emit(next),
            _ => self.set_ended.emit(true),
        };
        match key {
            "ArrowRight" | "PageDown" | "n" | "N" if self.has_ended => {}
            "ArrowLeft" | "PageUp" | "p" | "P" if self.has_ended => self.set_ended.emit(false),
            "ArrowRight" | "PageDown" => match screen.replay.as_ref().filter(|it| it.at < it.of) {
                Some(replay) => session.press.emit(Press::Seek(replay.at + 1)),
                // A copy for students has nothing to show.
                None if screen.is_done || session.terms.is_graded => next_step(),
                None => session.press.emit(Press::Demonstrate),
            },
            "ArrowLeft" | "PageUp" => session.press.emit(Press::Back),
            "n" | "N" => next_step(),
            "p" | "P" => self.open.emit(screen.step.saturating_sub(1)),
            _ => return false,
        }
        true
    }
}

fn all(selector: &str) -> impl Iterator<Item = HtmlElement> {
    let found = gloo::utils::document().query_selector_all(selector).ok();
    found.into_iter().flat_map(|list| (0..list.length()).filter_map(move |index| list.item(index)?.dyn_into().ok()))
}

/// Returns whether the key belongs to the game.
fn handle(key: &str, is_command: bool, screen: &Screen, press: &Callback<Press>) -> bool {
    let moves = screen.moves().len();
    match (key, is_command) {
        ("z", true) if screen.replay.is_none() && moves > 0 => press.emit(Press::Rewind(moves - 1)),
        ("ArrowRight" | "ArrowDown", false) => move_focus(1),
        ("ArrowLeft" | "ArrowUp", false) => move_focus(-1),
        _ => return false,
    }
    true
}

fn move_focus(by: isize) {
    let moves: Vec<_> = all(MOVES).filter(|button| button.offset_width() > 0).collect();
    let focused = gloo::utils::document().active_element();
    let at = moves.iter().position(|button| focused.as_ref() == Some(button.as_ref()));
    let next = at.map_or(0, |at| (at + moves.len()).saturating_add_signed(by));
    moves.get(next % moves.len().max(1)).inspect(|button| drop(button.focus()));
}
