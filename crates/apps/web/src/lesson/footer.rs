//! The buttons below a lesson's text: the step's own button, its hint, and the way to other steps.

use quorum_scene_core::{Command, LessonView, TaskView};
use yew::{Callback, Html, classes, html};

use crate::{
    primitives::{draw_icon, on_single_click},
    t,
};

/// Whether a step or the lesson's end is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonPosition {
    Open,
    Ended,
}

/// The data and callbacks for the buttons.
pub struct Footer {
    pub lesson: LessonView,
    /// Whether time runs.
    pub playing: bool,
    /// Whether the learner can start time. They can't in manual mode, or if nothing is left to happen.
    pub can_play: bool,
    /// Whether every step can be opened.
    pub unlocked: bool,
    /// The button that shows the rest of the text.
    pub read_on: Html,
    pub position: LessonPosition,
    /// The label of the step's button, if the author wrote one.
    pub button: Option<String>,
    /// Whether the hint is open, or `None` if there's no hint.
    pub hint: Option<bool>,
    /// Shows or hides the hint.
    pub on_hint: Callback<()>,
    /// Opens the step with this index.
    pub go_to: Callback<u32>,
    /// Shows the lesson's end.
    pub on_finish: Callback<()>,
    /// Goes back from the end to the last step.
    pub back_from_end: Callback<()>,
    /// Sends a command to the engine.
    pub on_command: Callback<Command>,
    /// Starts time.
    pub on_play: Callback<()>,
}

/// Draws the buttons.
pub fn draw_footer(footer: &Footer) -> Html {
    let Footer { lesson, position, hint, on_hint, go_to, on_finish, back_from_end, .. } = footer;
    let (step, last) = (lesson.step, lesson.step as usize + 1 >= lesson.steps.len());
    let ended = *position == LessonPosition::Ended;
    let back = if ended { back_from_end.reform(|_| ()) } else { go_to.reform(move |_| step.saturating_sub(1)) };
    let next_open = !ended && (footer.unlocked || lesson.done || (!last && reachable(lesson, step as usize + 1)));
    let onward = if last { on_finish.reform(|_| ()) } else { go_to.reform(move |_| step + 1) };
    html! {
        <div class="foot">
            if !ended { { step_button(footer) } }
            if !ended && lesson.done && !lesson.puzzle.as_ref().is_some_and(|puzzle| puzzle.plays_on) {
                <button class={classes!("btn", lesson.settled.then_some("primary"))} onclick={onward.clone()} data-next="">
                    { if last { t!("task-finish") } else { t!("task-next") } }
                </button>
            }
            if !ended { { retry(footer) } }
            if let Some(open) = hint.filter(|_| !ended && !lesson.settled) {
                <button class="btn quiet" onclick={on_hint.reform(|_| ())} aria-expanded={open.to_string()} data-hint="">
                    { t!("task-hint-button") }
                </button>
            }
            // It comes last, so that the other buttons don't move when it disappears.
            if !footer.playing && (!lesson.tried || lesson.settled) { { footer.read_on.clone() } }
            <span class={classes!("around", footer.unlocked.then_some("unlocked"))}>
            <button class="icon-btn" aria-label={t!("task-before")} disabled={step == 0 && !ended} onclick={back}>
                { draw_icon("chevron-left") }
            </button>
            <button class="icon-btn" aria-label={t!("task-after")} disabled={!next_open} onclick={onward}>
                { draw_icon("chevron-right") }
            </button>
            </span>
        </div>
    }
}

/// Whether the step is a quiz, a prediction that hasn't been submitted, or a fix or a turn without an answer.
pub fn asks(lesson: &LessonView) -> bool {
    matches!(
        lesson.task,
        TaskView::Quiz { .. }
            | TaskView::Predict { verdict: None, running: false, .. }
            | TaskView::Fix { chosen: None, .. }
            | TaskView::Turn { chosen: None, .. }
    )
}

/// Whether the learner can open a step. They can open the steps that are done, and the first one that isn't.
pub fn reachable(lesson: &LessonView, index: usize) -> bool {
    lesson.steps.get(index).is_some_and(|step| step.done) || lesson.steps.iter().take(index).all(|step| step.done)
}

/// A bar for each step, which opens it. If the lesson is `unlocked`, every step can be opened.
pub fn step_bar(lesson: &LessonView, ended: bool, unlocked: bool, go_to: &Callback<u32>) -> Html {
    let steps = (0u32..).zip(&lesson.steps).map(|(index, step)| {
        let current = index == lesson.step && !ended;
        let class = classes!(step.done.then_some("done"), current.then_some("now"));
        let onclick = go_to.reform(move |_| index);
        let words = match (step.done, step.right) {
            (false, _) => t!("task-step", number = index + 1),
            (true, Some(false)) => t!("task-step-missed", number = index + 1),
            (true, _) => t!("task-step-done", number = index + 1),
        };
        html! {
            <li {class} key={step.id.clone()}>
                <button
                    type="button" data-go-step={step.id.clone()} aria-label={words} {onclick}
                    aria-current={current.then_some("step")} disabled={!unlocked && !reachable(lesson, index as usize)}
                />
            </li>
        }
    });
    html! { <ol class="steps" aria-label={t!("task-steps")}>{ for steps }</ol> }
}

/// The step's own button, as long as there's a reason to press it.
fn step_button(footer: &Footer) -> Html {
    let own = |words: String| footer.button.clone().unwrap_or(words);
    let play = |class: &'static str| {
        // A puzzle has its buttons on the stage.
        if !footer.can_play || footer.lesson.puzzle.is_some() {
            return Html::default();
        }
        // The text of a challenge says to press Play.
        let is_challenge = matches!(footer.lesson.task, TaskView::Reach { .. } | TaskView::Break { .. });
        let words = if footer.lesson.tried && !is_challenge { t!("task-continue") } else { t!("play") };
        html! { <button {class} onclick={footer.on_play.reform(|_| ())} data-play="">{ words }</button> }
    };
    let (words, ready) = match &footer.lesson.task {
        TaskView::Do { started: false, .. } => (own(t!("task-do")), true),
        TaskView::Predict { verdict: Some(_), .. } => return Html::default(),
        TaskView::Search { search_result: None, .. } => {
            let onclick = footer.on_command.reform(|_| Command::StepSearch);
            return html! { <button class="btn primary" {onclick} data-go="">{ own(t!("task-search")) }</button> };
        }
        TaskView::Watch { reached: false }
        | TaskView::Do { reached: false, .. }
        | TaskView::Predict { running: true, .. }
            if footer.playing =>
        {
            (t!("task-running"), false)
        }
        TaskView::Watch { reached: false }
        | TaskView::Do { reached: false, .. }
        | TaskView::Predict { running: true, .. } => return play("btn primary"),
        TaskView::Reach { reached: false, .. } | TaskView::Break { violated: None, .. } if !footer.playing => {
            return play("btn");
        }
        TaskView::Predict { chosen, .. } => (own(t!("task-lock-in")), chosen.is_some()),
        _ => return Html::default(),
    };
    let onclick = footer.on_command.reform(|_| Command::Go);
    html! { <button class="btn primary" {onclick} disabled={!ready} data-go="">{ words }</button> }
}

/// The button that restarts the step, once the learner has tried something.
fn retry(footer: &Footer) -> Html {
    // Choosing an answer isn't worth a restart, and the new button would move the one that submits it.
    let has_only_chosen = asks(&footer.lesson) && footer.lesson.at_start;
    if !footer.lesson.tried
        || has_only_chosen
        || matches!(footer.lesson.task, TaskView::Quiz { .. } | TaskView::Fix { .. } | TaskView::Turn { .. })
    {
        return Html::default();
    }
    let onclick = on_single_click(footer.on_command.reform(|()| Command::Retry));
    // The code stays.
    let words = if footer.lesson.task == TaskView::Write { t!("task-restart-run") } else { t!("task-restart") };
    html! { <button class="btn quiet" {onclick} data-retry="">{ words }</button> }
}

#[cfg(test)]
mod tests {
    use quorum_scene_core::StepMark;

    use super::*;

    #[test]
    fn steps_open_one_after_another() {
        let step = |id: &str, done| StepMark { id: id.to_owned(), done, right: None, best: None, par: None };
        let lesson = LessonView {
            id: "lesson".to_owned(),
            minutes: 5,
            comparisons: Vec::new(),
            steps: vec![step("a", true), step("b", false), step("c", false), step("d", true)],
            step: 0,
            task: TaskView::Watch { reached: true },
            done: true,
            settled: true,
            manual_actions: Vec::new(),
            compared_actions: Vec::new(),
            tried: true,
            at_start: false,
            hints: Vec::new(),
            notes: Vec::new(),
            controls: None,
            manual: None,
            real_time: false,
            views: Vec::new(),
            puzzle: None,
            stakes: Vec::new(),
        };
        assert_eq!([0, 1, 2, 3].map(|index| reachable(&lesson, index)), [true, true, false, true]);
    }
}
