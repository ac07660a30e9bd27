//! Questions with answers to choose from: predictions about the run, and quizzes.

use quorum_kernel::{CompactSort, NodeId, digest};
use quorum_lesson_core::prose::{Block, Choice, Inline, Question, Section};
use quorum_scene_core::{FixStatus, TaskView};
use yew::{Callback, Html, classes, html};

use crate::{primitives::draw_icon, t, typography::columns};

use super::prose::ProseRenderer;

/// Answers that are this short together fit into one row, even on a phone.
const ROW_COLUMNS_MAX: usize = 24;

/// The state of a question.
struct QuestionState<'a> {
    answers: &'a [String],
    chosen: Option<&'a str>,
    /// The right answer, once it is known.
    correct_answer: Option<&'a str>,
    /// Whether the learner was right, once it is known.
    right: Option<bool>,
    /// Whether the learner can choose another answer.
    open: bool,
    predicts: bool,
}

fn state(task: &TaskView) -> Option<QuestionState<'_>> {
    match task {
        TaskView::Predict { answers, chosen, verdict, running } => Some(QuestionState {
            answers,
            chosen: chosen.as_deref(),
            correct_answer: verdict.as_ref().map(|verdict| verdict.correct_answer.as_str()),
            right: verdict.as_ref().map(|verdict| verdict.right),
            open: verdict.is_none() && !running,
            predicts: true,
        }),
        TaskView::Quiz { answers, chosen, right } => Some(QuestionState {
            answers,
            chosen: chosen.as_deref(),
            correct_answer: chosen.as_deref().filter(|_| *right == Some(true)),
            right: *right,
            open: *right != Some(true),
            predicts: false,
        }),
        _ => None,
    }
}

thread_local! {
    /// Decides the order of shuffled answers, until the page is loaded again.
    static SHUFFLE_SEED: u64 = js_sys::Math::random().to_bits();
}

/// The answers in the order in which they're shown.
pub fn ordered<'a>(answers: &'a [String], step: &str, shuffles: bool) -> Vec<&'a String> {
    let mut answers: Vec<&String> = answers.iter().collect();
    if shuffles {
        answers.compact_sort_by_key(|id| digest(&(SHUFFLE_SEED.with(|seed| *seed), step, id)));
    }
    answers
}

/// The fixes of a `fix` step. A click tries one. Its explanation follows once it has held or fallen.
fn fixes(
    answers: &[&String],
    chosen: Option<&(String, FixStatus)>,
    question: &Question,
    renderer: &ProseRenderer,
    on_choose: &Callback<String>,
) -> Html {
    let fix = |id: &&String| {
        let (is_chosen, answer) = (chosen.is_some_and(|(chosen, _)| chosen == *id), (*id).clone());
        html! {
            <li key={answer.clone()}>
                <button type="button" class="fix" data-answer={answer.clone()} aria-pressed={is_chosen.to_string()} onclick={on_choose.reform(move |_| answer.clone())}>
                    { draw_icon("shield") }<span>{ for question.choice(id).map(|choice| renderer.line(&choice.text)) }</span>
                </button>
            </li>
        }
    };
    let verdict = chosen.and_then(|(id, status)| {
        let (class, icon, title) = match status {
            FixStatus::Replaying | FixStatus::Searching => return None,
            FixStatus::Holds { .. } => ("right", "check", t!("fix-holds")),
            FixStatus::FellToAttack | FixStatus::FellToSearch => ("wrong", "drop", t!("fix-falls")),
        };
        Some(html! {
            <div class={classes!("verdict", class)} data-verdict={class}>
                <p class="verdict-title">{ draw_icon(icon) }{ title }</p>
                <div class="why">{ renderer.blocks(&question.choice(id)?.why) }</div>
            </div>
        })
    });
    html! {
        <div class="question" data-task="fix">
            <p class="ask" id="fix-question">{ renderer.line(&question.ask) }</p>
            <ul class="fixes" aria-labelledby="fix-question">{ for answers.iter().map(fix) }</ul>
            { for verdict }
        </div>
    }
}

/// Draws the question of a step, if it has one. `shuffles` applies to quizzes and fixes.
pub fn view(
    task: &TaskView,
    section: &Section,
    shuffles: bool,
    renderer: &ProseRenderer,
    on_choose: &Callback<String>,
) -> Html {
    if let (TaskView::Fix { answers, chosen, .. }, Some(question)) = (task, &section.question) {
        return fixes(&ordered(answers, &section.id, shuffles), chosen.as_ref(), question, renderer, on_choose);
    }
    let (Some(state), Some(question)) = (state(task), &section.question) else { return Html::default() };
    let answers = ordered(state.answers, &section.id, shuffles && !state.predicts);
    let tag = if state.predicts { t!("task-predict") } else { t!("task-quiz") };
    let length = question.answers.iter().map(|answer| columns_of(&answer.text)).sum::<usize>();
    let is_row = state.answers.iter().all(|id| id.parse::<NodeId>().is_ok()) || length <= ROW_COLUMNS_MAX;
    html! {
        <form class={classes!("question", is_row.then_some("in-a-row"))} onsubmit={|event: yew::SubmitEvent| event.prevent_default()} data-task={if state.predicts { "predict" } else { "quiz" }}>
            <fieldset disabled={!state.open}>
                <legend>
                    <span class="tag">{ draw_icon("question") }{ tag }</span>
                    <span class="ask">{ renderer.line(&question.ask) }</span>
                </legend>
                { for answers.into_iter().map(|id| option(id, question, &state, renderer, on_choose)) }
            </fieldset>
            <div role="status">{ verdict(&state, question, renderer) }</div>
        </form>
    }
}

/// About how wide an answer is. Anything but a line of words counts as too wide for a row.
fn columns_of(answer: &[Block]) -> usize {
    fn of_line(line: &[Inline]) -> usize {
        let widths = line.iter().map(|part| match part {
            Inline::Text(text) => columns(text),
            Inline::Strong(inner) => of_line(inner),
            _ => ROW_COLUMNS_MAX,
        });
        widths.sum()
    }
    if let [Block::Paragraph(line)] = answer { of_line(line) } else { ROW_COLUMNS_MAX }
}

fn option(
    id: &str,
    question: &Question,
    state: &QuestionState<'_>,
    renderer: &ProseRenderer,
    on_choose: &Callback<String>,
) -> Html {
    let chosen = state.chosen == Some(id);
    let correct_answer = state.correct_answer == Some(id);
    let wrong = chosen && state.right == Some(false);
    let onchange = {
        let id = id.to_owned();
        on_choose.reform(move |_: yew::Event| id.clone())
    };
    let text = question.choice(id).map_or_else(|| html! { id.to_owned() }, |choice| renderer.line(&choice.text));
    html! {
        <label key={id.to_owned()} class={classes!("opt", correct_answer.then_some("correct"), wrong.then_some("wrong"))} data-answer={id.to_owned()}>
            <input type="radio" name="answer" value={id.to_owned()} checked={chosen} {onchange} />
            <span>{ text }</span>
            if correct_answer { { draw_icon("check") } } else if wrong { { draw_icon("drop") } }
        </label>
    }
}

/// Says whether the answer was right, and why.
fn verdict(state: &QuestionState<'_>, question: &Question, renderer: &ProseRenderer) -> Html {
    let (Some(right), Some(chosen)) = (state.right, state.chosen) else { return Html::default() };
    let title = match (right, state.predicts) {
        (true, true) => t!("task-predicted"),
        (false, true) => t!("task-wrong-prediction"),
        (true, false) => t!("task-right"),
        (false, false) => t!("task-wrong"),
    };
    let why = |choice: &Choice| html! { <div class="why">{ renderer.blocks(&choice.why) }</div> };
    let correct_answer = state
        .correct_answer
        .filter(|correct_answer| *correct_answer != chosen)
        .and_then(|correct_answer| question.choice(correct_answer));
    html! {
        <div class={classes!("verdict", if right { "right" } else { "wrong" })} data-verdict={if right { "right" } else { "wrong" }}>
            <p class="verdict-title">{ draw_icon(if right { "check" } else { "drop" }) }{ title }</p>
            { for question.choice(chosen).map(why) }
            if let Some(correct_answer) = correct_answer {
                <p class="correct-answer">{ t!("task-outcome") }{ " " }{ renderer.line(&correct_answer.text) }</p>
                { why(correct_answer) }
            }
        </div>
    }
}
