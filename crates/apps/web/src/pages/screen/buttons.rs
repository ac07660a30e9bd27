//! Draws a step's buttons: the moves, and the main button between the way back and the hint.

use quorum_scene_core::{Command, PuzzleOutcome, TaskView};
use yew::{Html, html};

use super::{
    moves::{Effect, Move},
    player::{Player, Reading},
    script::{Heading, Next, Situation},
};
use crate::{
    game::watch_found,
    hooks::Session,
    primitives::{draw_icon, on_single_click},
    t,
};

/// More thoughts than any step has.
const LAST_PAGE: usize = 1_000;

impl Player<'_> {
    pub fn move_button(&self, own: &Move) -> Html {
        let is_aiming = self.reading.aiming.as_ref() == Some(&own.id);
        let press = match &own.effect {
            Effect::Act(labels) => Some(self.act(labels.clone())),
            Effect::Aim(_) => {
                let (session, aim) = (
                    self.props.session.clone(),
                    Reading { aiming: (!is_aiming).then(|| own.id.clone()), ..self.reading.clone() },
                );
                Some(self.set_reading.reform(move |()| {
                    session.play(false);
                    aim.clone()
                }))
            }
            Effect::Nothing => None,
        };
        html! {
            <button key={own.id.clone()} data-move={own.id.clone()} disabled={press.is_none()} onclick={press.map(on_single_click)}
                aria-pressed={matches!(own.effect, Effect::Aim(_)).then(|| is_aiming.to_string())}>
                { own.icon.map(draw_icon) }<b>{ &own.words }</b>
                if let Some(left) = own.left { { " " }<small>{ t!("screen-left", n = left) }</small> }
            </button>
        }
    }

    pub fn main_button(&self) -> Html {
        let Situation { section, lesson, .. } = self.situation;
        let (action, words, press) = match (&self.next, self.reading.answer.clone()) {
            _ if self.situation.is_playing => {
                ("pause", t!("pause"), Some(self.with_session(|session| session.play(false))))
            }
            _ if self.has_more_to_read() => (
                "read",
                t!("screen-read-on"),
                Some(self.read(Reading { page: self.reading.page + 1, hints: 0, ..self.reading.clone() })),
            ),
            (Next::Start, _) => {
                ("start", section.button.clone().unwrap_or_else(|| t!("task-do")), Some(self.command(Command::Go)))
            }
            (Next::Run(words), _) => ("run", words.clone(), Some(self.with_session(Session::release))),
            (Next::Answer, None) => ("wait", t!("screen-choose"), None),
            (Next::Answer, Some(answer)) => {
                let predicts = matches!(lesson.task, TaskView::Predict { .. });
                let submit = self.with_session(move |session| {
                    session.lesson_command(Command::Choose { answer: answer.clone() });
                    if predicts {
                        session.lesson_command(Command::Go);
                    }
                });
                ("answer", if predicts { t!("task-lock-in") } else { t!("screen-try-answer") }, Some(submit))
            }
            (Next::AnswerAgain, _) => (
                "again",
                t!("screen-try-another"),
                Some(self.read(Reading { asks_again: true, page: LAST_PAGE, ..Reading::default() })),
            ),
            (Next::WatchAttack, _) => ("watch", t!("screen-watch-attack"), Some(self.with_session(watch_found))),
            (Next::Retry, _) => ("retry", t!("outcome-again"), Some(self.command(Command::Retry))),
            (Next::Leave, _) => {
                let is_last = lesson.step as usize + 1 == lesson.steps.len();
                ("leave", if is_last { t!("task-finish") } else { t!("task-next") }, Some(self.props.on_leave.clone()))
            }
            (Next::Wait(words), _) => ("wait", words.clone(), None),
        };
        // It's never disabled, because it would lose the focus.
        html! { <button ref={&self.main_button} data-main={action} aria-disabled={press.is_none().then_some("true")} onclick={press.map(on_single_click)}>{ words }</button> }
    }

    /// Goes back by one thought, or else by one move, or else to the start of the step.
    pub fn back_button(&self) -> Html {
        let Situation { lesson, section, .. } = self.situation;
        let page = self.reading.page.min(self.thoughts.len().saturating_sub(1));
        let back = match &lesson.puzzle {
            _ if page > 0 => Some((
                "read-back",
                "chevron-left",
                t!("screen-read-back"),
                self.read(Reading { page: page - 1, hints: 0, ..self.reading.clone() }),
            )),
            _ if !lesson.tried
                || section.question.is_some() && !matches!(lesson.task, TaskView::Predict { verdict: Some(_), .. }) =>
            {
                None
            }
            Some(puzzle) if puzzle.outcome != PuzzleOutcome::Won => {
                Some(("undo-move", "undo", t!("undo"), self.command(Command::Undo)))
            }
            _ => Some(("try-again", "undo", t!("screen-replay"), self.command(Command::Retry))),
        };
        html! { <span>if let Some((action, icon, words, press)) = back { <button data-action={action} onclick={press.reform(|_| ())}>{ draw_icon(icon) }{ words }</button> }</span> }
    }

    /// Each press gives away more. After the last hint, the story comes back.
    pub fn hint_button(&self) -> Html {
        let (all, shown) = (self.situation.section.hint.len(), self.reading.hints);
        let (on_hint, next) = (
            self.props.on_hint.clone(),
            Reading { hints: (shown + 1) % (all + 1), aiming: None, ..self.reading.clone() },
        );
        let press = self.set_reading.reform(move |_| {
            on_hint.emit(());
            next.clone()
        });
        let words = match shown {
            0 => t!("task-hint-button"),
            _ if shown < all => t!("screen-hint-more"),
            _ => t!("screen-hint-close"),
        };
        html! { <span>if all > 0 && !matches!(self.heading, Heading::Success(_)) { <button data-hint="" onclick={press}>{ draw_icon("help") }{ words }</button> }</span> }
    }
}
