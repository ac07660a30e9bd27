//! What a finished level offers besides the next one. Each opens a dialog.

use quorum_game::{
    Screen,
    screen::{Stage, Task},
};
use quorum_lesson::Lesson;
use yew::{Callback, Html, html};

use crate::widgets::{draw_icon, on_single_click};

#[derive(Clone, Copy, PartialEq)]
pub enum Takeaway {
    Safety,
    Costs,
    Challenge,
}

impl Takeaway {
    /// Those that a screen offers.
    pub fn offered(lesson: &Lesson, screen: &Screen) -> Vec<Self> {
        let is_won = match screen.task {
            Task::Won { .. } | Task::Repair { .. } => true,
            Task::Write { .. } => {
                screen.is_done || screen.saved.writing.stage == Stage::Deciding && screen.saved.writing.failures == 0
            }
            _ => false,
        };
        let (revision, step) = (lesson.revision.as_ref().filter(|_| screen.is_done), &screen.saved.step);
        let has_overlap = revision.is_some_and(|it| it.overlaps.iter().any(|overlap| overlap.level == *step));
        let has_argument = revision.is_some() && lesson.argues_at(screen.step);
        let all = [
            (Self::Safety, has_overlap || has_argument),
            (Self::Costs, revision.is_some_and(|it| it.costs.iter().any(|operation| operation.level == *step))),
            (Self::Challenge, true),
        ];
        all.into_iter().filter(|(_, is_offered)| is_won && *is_offered).map(|(takeaway, _)| takeaway).collect()
    }

    pub fn button(self, open: &Callback<Self>) -> Html {
        let (action, icon, words) = match self {
            Self::Safety => ("why-safe", "shield", t!("takeaway-safety")),
            Self::Costs => ("costs", "timer", t!("takeaway-costs")),
            Self::Challenge => ("challenge", "share", t!("takeaway-challenge")),
        };
        let onclick = on_single_click(open.reform(move |()| self));
        html! { <button key={action} class="key takeaway" data-action={action} aria-haspopup="dialog" {onclick}>{ draw_icon(icon) }{ words }</button> }
    }
}
