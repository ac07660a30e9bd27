//! Steps through a win, one moment at a time.

use std::rc::Rc;

use quorum_game::{Screen, screen::Task};
use quorum_lanes::{Focus, Mode, Subject, close_ups};
use yew::{Callback, Html, classes, hook, html, use_effect_with, use_memo, use_state_eq};

use crate::{
    platform::set_state,
    widgets::{draw_icon, on_repeatable_click},
};

/// Where the learner is in a win.
#[derive(Clone, PartialEq)]
pub struct WinReplay {
    pub focus: Focus,
    pub set_focus: Callback<Focus>,
    moments: Rc<Vec<Focus>>,
}

/// Whether the learner's own win has the screen to itself.
pub fn shows_win(screen: &Screen) -> bool {
    let is_alone = screen.stays_at_win() || matches!(screen.task, Task::Won { .. }) && screen.replay.is_none();
    is_alone && screen.traces.iter().any(|trace| trace.is_won)
}

/// `None` unless the screen shows a win that has several moments. `rule` is the ID of the rule that it breaks.
#[hook]
pub fn use_win_replay(screen: &Rc<Screen>, rule: Option<String>) -> Option<WinReplay> {
    let moments = use_memo((screen.clone(), rule), |(screen, rule)| {
        let (last, mode) = (screen.frames.last().filter(|_| shows_win(screen)), Mode::Explaining(rule.as_deref()));
        last.map(|frame| close_ups(&Subject::new(frame, &screen.traces, &screen.peaks, mode))).unwrap_or_default()
    });
    let focus = use_state_eq(|| Focus::Run);
    let (set_focus, reset) = (set_state(&focus), focus.setter());
    use_effect_with((screen.step, moments.clone()), move |_| reset.set(Focus::Run));
    (!moments.is_empty()).then(|| WinReplay { focus: *focus, set_focus, moments })
}

impl WinReplay {
    /// The button that begins it, or those that go back and forth. Both ends lead to the whole run.
    pub fn buttons(&self) -> Html {
        let at = self.moments.iter().position(|moment| *moment == self.focus);
        // On a phone, *Back* takes the first button's place, and must not get the second half of a double tap.
        let go_to = |name: &str, index: Option<usize>| {
            let focus = index.and_then(|index| self.moments.get(index)).copied().unwrap_or(Focus::Run);
            on_repeatable_click(name.to_owned(), self.set_focus.reform(move |()| focus))
        };
        let next = at.map_or(0, |at| at + 1);
        let words = match next {
            0 => html! { <>{ draw_icon("play") }{ t!("board-moments-first") }</> },
            _ if next < self.moments.len() => t!("board-moments-next").into(),
            _ => t!("board-moments-all").into(),
        };
        html! {
            <>
                <>if let Some(at) = at { <button class="key" data-action="previous-moment" onclick={go_to("previous-moment", at.checked_sub(1))}>{ t!("board-moments-back") }</button> }</>
                <button class={classes!("key", if at.is_some() { "main" } else { "replays" })} data-action="next-moment" onclick={go_to("next-moment", Some(next))}>{ words }</button>
            </>
        }
    }
}
