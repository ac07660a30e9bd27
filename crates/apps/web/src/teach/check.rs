//! The lesson check in the page, with what the solver finds. It finds the same problems as `quorum lesson check`.

use std::rc::Rc;

use quorum_game::{Opening, Press, Request, screen::Saved};
use quorum_kernel::Text;
use quorum_lesson::{Bundle, Lesson, PuzzleReport, ToolRequest};
use quorum_protocol_list::{IDS, family_of, listing};
use quorum_text::{ENGLISH, check_texts, say};
use yew::{Callback, Html, Properties, component, html};

use super::{Tools, progress_bar};
use crate::{
    files::fetch_glossary,
    platform::{board_program::BoardProgram, fetch_text, use_task},
    widgets::{Modal, when_loaded},
};

#[derive(Properties, PartialEq)]
pub struct CheckDialogProps {
    pub bundle: Rc<Bundle>,
    pub on_close: Callback<()>,
}

#[component]
pub fn CheckDialog(props: &CheckDialogProps) -> Html {
    crate::platform::use_translation();
    let problems = use_task((), check(props.bundle.clone()));
    let (passes, bundle) = (problems.ready().is_some_and(Vec::is_empty), props.bundle.clone());
    let reports = use_task(passes, async move {
        if passes { solve(bundle.json.clone()).await } else { std::future::pending().await }
    });
    let bundle = props.bundle.clone();
    let misfits = use_task(passes, async move { if passes { misfits(&bundle).await } else { Ok(Vec::new()) } });
    let misfits =
        misfits.ready().into_iter().flatten().map(|it| html! { <p class="lost-ink" data-warning="">{ say(it) }</p> });
    let misfits: Html = misfits.collect();
    let solved = when_loaded(&reports, t!("check-solving"), |reports| {
        html! { <ul class="problems">{ for reports.iter().map(draw_report) }</ul> }
    });
    let result = when_loaded(&problems, t!("check-running"), |problems| {
        html! {
            <>
                <p role="status" class={if passes { "ok-ink" } else { "lost-ink" }} data-problems={problems.len().to_string()}>
                    { t!("check-result", n = problems.len()) }
                </p>
                <ul class="problems">{ for problems.iter().map(|problem| html! { <li>{ problem }</li> }) }</ul>
                if passes { { misfits.clone() }{ solved }{ progress_bar(&reports, None) } }
            </>
        }
    });
    html! { <Modal title={t!("check-title")} on_close={props.on_close.clone()}><div class="share">{ result }{ progress_bar(&problems, None) }</div></Modal> }
}

async fn check(bundle: Rc<Bundle>) -> Result<Vec<String>, Text> {
    let in_steps = check_steps(with_code(&bundle).await).await?;
    let in_texts = check_texts(&bundle, &fetch_glossary(ENGLISH).await?.glossary, listing);
    Ok(in_steps.iter().map(|problem| format!("lesson.json: {}", say(problem))).chain(in_texts).collect())
}

/// Asks each family that the lesson names about its part. Like the command line, it stops if a protocol can't run side by
/// side with the lesson's own.
pub async fn check_steps(json: String) -> Result<Vec<Text>, Text> {
    let lesson = match Lesson::parse_outline(&json) {
        Ok(lesson) => lesson,
        Err(fault) => return Ok(vec![fault.text()]),
    };
    if let Err(fault) = lesson.check_protocols(IDS) {
        return Ok(vec![fault.in_text(&json).text()]);
    }
    let (request, own) = (ToolRequest::Check(json), &lesson.scenario.protocol);
    for other in lesson.comparisons.iter().filter(|other| family_of(&other.protocol) != family_of(own)) {
        let problems: Vec<Text> = Tools::of(&other.protocol).ask(&request).await?;
        if !problems.is_empty() {
            return Ok(problems);
        }
    }
    Tools::of(own).ask(&request).await
}

/// The lesson's JSON with its JavaScript files. A lesson on this site doesn't load them until they're needed.
pub async fn with_code(bundle: &Bundle) -> String {
    let (mut bundle, mut files) = (bundle.clone(), Vec::new());
    if let Some(lesson) = Lesson::parse(&bundle.json).ok().filter(|lesson| lesson.files.is_empty()) {
        for name in lesson.file_names() {
            files.push((name.to_owned(), fetch_text(&format!("lessons/{}/{name}", lesson.id)).await));
        }
    }
    bundle.attach(|name| files.iter().find(|(other, _)| other == name)?.1.clone().ok());
    bundle.json
}

/// A warning for each of a game's levels that doesn't fit on small screens.
async fn misfits(bundle: &Bundle) -> Result<Vec<Text>, Text> {
    let (lesson, mut warnings) = (Lesson::parse(&bundle.json).map_err(|fault| fault.text())?, Vec::new());
    let Some(game) = lesson.game() else { return Ok(warnings) };
    let program = BoardProgram::start(&lesson.scenario.protocol).await?;
    program.screen(Request::Open(Box::new(Opening::new(game, Saved::default())))).await?;
    for index in (0..lesson.steps.len()).filter(|index| lesson.steps[*index].level().is_some()) {
        warnings.extend(quorum_lanes::misfit(&program.screen(Request::Press(Press::Open(index))).await?));
    }
    Ok(warnings)
}

/// Solves the puzzles of a lesson that passes the check.
async fn solve(json: String) -> Result<Vec<PuzzleReport>, Text> {
    match Lesson::parse_outline(&json) {
        Ok(lesson) if !lesson.runs_programs() => {
            Tools::of(&lesson.scenario.protocol).ask(&ToolRequest::Solve(json)).await
        }
        _ => Ok(Vec::new()),
    }
}

/// A puzzle's figures, the ways to win it, and warnings.
fn draw_report(report: &PuzzleReport) -> Html {
    html! {
        <li data-solved={report.step.clone()}>
            <p>{ say(&report.summary()) }</p>
            <ul class="ways">{ for report.ways_in_words().map(|way| html! { <li>{ say(&way) }</li> }) }</ul>
            { for report.warnings.iter().map(|warning| html! { <p class="lost-ink" data-warning="">{ say(warning) }</p> }) }
        </li>
    }
}
