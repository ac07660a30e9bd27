//! A game's keys. Arrows go from move to move. In a lecture, a remote's two buttons play the game forward and back.

use quorum_game::{Press, Screen, screen::Stage};
use yew::{Callback, KeyboardEvent, hook};

use crate::{
    game::GameSession,
    platform::{find, find_all, focused_among, intercept_as, use_listeners, use_stable},
};

const MOVES: &str = ".lanes .move:enabled, .choice, button.case:enabled";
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
    let session = session.clone();
    let on_key = use_stable(Callback::from(move |event: KeyboardEvent| {
        let is_ours = find(ELSEWHERE).is_none() && !event.alt_key();
        let Some(screen) = session.screen.as_ref().filter(|_| is_ours) else { return };
        let (key, is_command) = (event.key(), event.ctrl_key() || event.meta_key());
        if remote.as_ref().is_some_and(|remote| !is_command && remote.handle(&key, screen, &session))
            || find(".ending").is_none() && handle(&key, is_command, screen, &session.press)
        {
            event.prevent_default();
        }
    }));
    use_listeners(Box::new(move || vec![intercept_as(&gloo::utils::document(), "keydown", on_key)]));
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

/// Returns whether the key belongs to the game.
fn handle(key: &str, is_command: bool, screen: &Screen, press: &Callback<Press>) -> bool {
    let moves = screen.moves().len();
    // Taking back the winning move would delete the level's table.
    let is_writing = !screen.saved.tables.is_empty() && screen.saved.writing.stage != Stage::Breaking;
    match (key, is_command) {
        ("z", true) if screen.replay.is_none() && moves > 0 && !is_writing => press.emit(Press::Rewind(moves - 1)),
        ("ArrowRight" | "ArrowDown", false) => move_focus(1),
        ("ArrowLeft" | "ArrowUp", false) => move_focus(-1),
        _ => return false,
    }
    true
}

fn move_focus(by: isize) {
    let mut moves = find_all(Some(gloo::utils::document_element()), MOVES);
    moves.retain(|button| button.offset_width() > 0);
    let next = focused_among(&moves).map_or(0, |at| (at + moves.len()).saturating_add_signed(by));
    moves.get(next % moves.len().max(1)).inspect(|button| drop(button.focus()));
}
