//! What the lesson check and the solver say about a draft.

use quorum_kernel::{Arg, Text};
use quorum_lesson::{PuzzleReport, TimedMove, ToolRequest};
use quorum_protocol_list::listing;
use quorum_text::{ENGLISH, check_texts, say, time};
use yew::{Html, hook, html};

use super::{draft::Draft, markdown::Spot, state::Editor, words::action_words};
use crate::{
    files::use_glossary,
    platform::{Loaded, use_task},
    teach::{Tools, check_steps},
    widgets::draw_icon,
};

/// How many ways to win are listed.
const WAYS_SHOWN: usize = 6;

/// A problem, and the index of its step if it has one.
type Problem = (Option<usize>, String);

pub struct Review {
    /// `None` while the check runs.
    problems: Option<Vec<Problem>>,
    reports: Loaded<Vec<PuzzleReport>>,
}

/// Checks and solves the draft whenever its steps have changed.
#[hook]
pub fn use_review(editor: &Editor) -> Review {
    let (draft, bundle) = (editor.draft(), editor.draft().bundle());
    // There's no point in checking a step that the worker is about to change.
    let json = (editor.state().waiting == 0).then(|| bundle.json.clone());
    let (checked, solved, protocol) = (json.clone(), json.clone(), draft.protocol().to_owned());
    let faults = use_task(json.clone(), async move {
        let Some(json) = checked else { return std::future::pending().await };
        check_steps(json).await
    });
    let has_puzzles = draft.lesson().is_some_and(|lesson| lesson.steps.iter().any(|step| step.frame.puzzle.is_some()));
    let reports = use_task(json, async move {
        let Some(json) = solved.filter(|_| has_puzzles) else { return std::future::pending().await };
        Tools::of(&protocol).ask(&ToolRequest::Solve(json)).await
    });
    let in_text = match use_glossary(Some(ENGLISH)) {
        Loaded::Ready(loaded) => check_texts(&bundle, &loaded.glossary, listing),
        _ => Vec::new(),
    };
    let in_text = in_text.into_iter().map(|words| (None, words)).chain(empty_answers(&draft));
    let problems = match faults {
        Loaded::Loading => None,
        Loaded::Failed(why) => Some(vec![(None, say(&why))]),
        Loaded::Ready(faults) => Some(faults.iter().map(without_place).chain(in_text).collect()),
    };
    Review { problems, reports }
}

/// The format accepts them, but a learner couldn't choose between them.
fn empty_answers(draft: &Draft) -> Vec<Problem> {
    let steps = draft.lesson().map(|lesson| lesson.words()).unwrap_or_default().into_iter().enumerate();
    let is_empty =
        |step: &str, id: &String| draft.text(ENGLISH).get(&Spot::Answer(step.to_owned(), id.clone())).is_empty();
    let empty = steps.filter(|(_, words)| words.answers.iter().any(|id| is_empty(&words.step, id)));
    empty.map(|(step, _)| (Some(step), t!("editor-empty-answer"))).collect()
}

/// Takes the step out of a fault's place in `lesson.json`, and leaves the rest of that out.
fn without_place(fault: &Text) -> Problem {
    let arg = |name: &str| fault.args.iter().find(|(other, _)| other == name).map(|(_, arg)| arg);
    let step = |place: &str| place.split_once("steps[")?.1.split_once(']')?.0.parse().ok();
    match (arg("place"), arg("problem")) {
        (Some(Arg::Data(place)), Some(Arg::Text(problem))) if step(place).is_some() => (step(place), say(problem)),
        _ => (None, say(fault)),
    }
}

impl Review {
    pub fn passes(&self) -> bool {
        self.problems.as_ref().is_some_and(Vec::is_empty)
    }

    pub fn status(&self, editor: &Editor) -> Html {
        let problem = |(step, words): &Problem| html! { <li>if let Some(step) = step { <b>{ t!("editor-in-step", n = step + 1) }</b>{ " " } }{ words }</li> };
        let state = editor.state();
        html! {
            <div class="review" role="status" data-problems={self.problems.as_ref().map(|all| all.len().to_string())}>
                if let Some(why) = &state.problem { <p class="lost-ink" data-refused="">{ say(why) }</p> }
                if !state.is_saved { <p class="lost-ink" data-unsaved="">{ t!("editor-not-saved") }</p> }
                { match &self.problems {
                    None => html! { <p><progress aria-hidden="true" />{ if state.waiting > 0 { t!("editor-working") } else { t!("editor-checking") } }</p> },
                    Some(all) if all.is_empty() => html! { <p class="ok-ink">{ draw_icon("check") }{ t!("editor-works") }</p> },
                    Some(all) => html! { <ul class="lost-ink">{ for all.iter().take(3).map(problem) }</ul> },
                } }
            </div>
        }
    }

    /// The ways to win a step's puzzle.
    pub fn ways(&self, editor: &Editor, step: usize) -> Html {
        let (draft, id) = (editor.draft(), editor.draft().step_id(step));
        let words = |TimedMove { name, at }: &TimedMove| {
            let button = Some(editor.text(&Spot::Name(id.clone(), name.clone()))).filter(|words| !words.is_empty());
            html! { <span>{ button.unwrap_or_else(|| action_words(name)) }{ " " }<small>{ time(*at as i64) }</small></span> }
        };
        let report = self.reports.ready().and_then(|all| all.iter().find(|report| report.step == id));
        html! {
            if draft.get(&format!("{}/puzzle", draft.path(step))).is_object() {
                <section class="solver" data-solved={report.map(|_| id.clone())}>
                    <h2>{ t!("editor-ways") }</h2>
                    if let Some(report) = report {
                        <ol>{ for report.ways.iter().take(WAYS_SHOWN).map(|way| html! { <li>{ for way.iter().map(words) }</li> }) }</ol>
                        <p>{ t!("editor-blind", percent = report.blind_percent()) }</p>
                        { for report.warnings.iter().map(|warning| html! { <p class="lost-ink">{ without_place(warning).1 }</p> }) }
                    } else if self.reports == Loaded::Loading {
                        <p>{ t!("check-solving") }</p>
                    }
                </section>
            }
        }
    }
}
