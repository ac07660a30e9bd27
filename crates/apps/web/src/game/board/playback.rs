//! Which moment is on the board: the frames of one move, and the moves of a run that plays by itself.

use std::rc::Rc;

use gloo::timers::callback::Timeout;
use quorum_game::{
    Press, Screen,
    screen::{Replay, Stage, Task},
};
use yew::{Callback, Html, hook, html, use_effect_with, use_state};

use crate::{
    platform::{Layout, browser, use_query},
    widgets::draw_icon,
};

/// How long a frame stays before the next one of the same move, in milliseconds.
const FRAME_MS: u32 = 1_400;
/// The same for a move of a run that's shown.
const MOVE_MS: u32 = 1_700;
/// Before the first move, there's text to read.
const START_MS: u32 = 3_000;

pub fn transport(&Replay { at, of }: &Replay, seek: &Callback<usize>) -> Html {
    let (forward, icon, words) = if at < of {
        (at + 1, "chevron-right", t!("board-replay-forward"))
    } else {
        (0, "seed", t!("board-replay-again"))
    };
    html! {
        <div class="transport" data-at={at.to_string()} data-of={of.to_string()}>
            <button data-action="replay-back" aria-label={t!("board-replay-back")} disabled={at == 0}
                onclick={seek.reform(move |_| at.saturating_sub(1))}>{ draw_icon("chevron-left") }</button>
            <span aria-hidden="true">{ format!("{at}/{of}") }</span><span class="sr">{ t!("board-replay", at = at, of = of) }</span>
            <button data-action="replay-forward" aria-label={words} onclick={seek.reform(move |_| forward)}>{ draw_icon(icon) }</button>
        </div>
    }
}

pub fn prefers_stillness() -> bool {
    browser::matches_media("(prefers-reduced-motion: reduce)")
}

/// Which of the screen's frames is on the board. It goes through them once, and the callback skips to the last one.
#[hook]
pub fn use_frame_index(screen: &Rc<Screen>) -> (usize, Callback<()>) {
    let reached = use_state(|| (screen.clone(), screen.frames.len()));
    let last = screen.frames.len().saturating_sub(1);
    let index = match () {
        () if prefers_stillness() => last,
        () if reached.0.frames == screen.frames => reached.1.min(last),
        () => 0,
    };
    let (setter, own) = (reached.setter(), screen.clone());
    use_effect_with((screen.clone(), index), move |(screen, index)| {
        let (screen, index) = (screen.clone(), *index);
        if index == last {
            reached.set((screen.clone(), index));
        }
        let timer = (index < last).then(|| Timeout::new(FRAME_MS, move || reached.set((screen, index + 1))));
        move || drop(timer)
    });
    (index, Callback::from(move |()| setter.set((own.clone(), last))))
}

/// Plays a run that's shown, until the learner steps through it themselves. Returns the callback for that.
#[hook]
pub fn use_autoplay(
    screen: &Rc<Screen>,
    press: &Callback<Press>,
    is_settled: bool,
    is_resumed: bool,
) -> Callback<usize> {
    // Each answer shows a run of its own.
    let options: Vec<_> = screen.rules.iter().map(|rule| rule.option.clone()).collect();
    let run = (screen.step, screen.saved.answers.clone(), screen.saved.writing.clone(), options);
    // Once the guilty case is found, the board stays at the move that it has decided.
    let is_explained = matches!(screen.task, Task::Write { .. })
        && matches!(screen.saved.writing.stage, Stage::Deciding | Stage::Passed);
    let is_waiting = is_explained || matches!(screen.task, Task::Tour { is_waiting: true, .. });
    let stopped = use_state(|| (is_resumed && !is_waiting && screen.replay.is_some()).then(|| run.clone()));
    // A lecturer sets the pace, and can take back each press.
    let is_lecture = use_query().layout == Layout::Lecture;
    let is_playing = is_settled && !is_waiting && !is_lecture && stopped.as_ref() != Some(&run);
    let skips_to_end = prefers_stillness() && !matches!(screen.task, Task::Tour { .. });
    let replay = screen.replay.as_ref().filter(|it| is_playing && it.at < it.of);
    let next = replay.map(|it| if skips_to_end { it.of } else { it.at + 1 });
    let (player, press) = (press.clone(), press.clone());
    use_effect_with((run.clone(), next), move |(_, next)| {
        let timer = next.map(|next| {
            let delay = if next == 1 { START_MS } else { MOVE_MS };
            Timeout::new(if prefers_stillness() { 0 } else { delay }, move || player.emit(Press::Seek(next)))
        });
        move || drop(timer)
    });
    let is_at_end = screen.replay.as_ref().is_some_and(|replay| replay.at == replay.of);
    Callback::from(move |to| {
        let plays_again = to == 0 && is_at_end && !prefers_stillness();
        stopped.set((!plays_again).then(|| run.clone()));
        press.emit(Press::Seek(to));
    })
}
