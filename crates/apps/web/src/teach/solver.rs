//! What the solver finds in a lesson's puzzles: their figures, the ways to win, and warnings.

use quorum_kernel::Text;
use quorum_lesson::{Lesson, PuzzleReport, ToolRequest};
use quorum_scene::i18n::say;
use yew::{Html, html};

use super::Tools;

/// Solves the puzzles of a lesson that passes the check.
pub async fn solve(json: String) -> Result<Vec<PuzzleReport>, Text> {
    match Lesson::parse_outline(&json) {
        Ok(lesson) if !lesson.runs_programs() => {
            Tools::of(&lesson.scenario.protocol).ask(&ToolRequest::Solve(json)).await
        }
        _ => Ok(Vec::new()),
    }
}

pub fn draw_report(report: &PuzzleReport) -> Html {
    html! {
        <li data-solved={report.step.clone()}>
            <p>{ say(&report.summary()) }</p>
            <ul class="ways">{ for report.ways_in_words().map(|way| html! { <li>{ say(&way) }</li> }) }</ul>
            { for report.warnings.iter().map(|warning| html! { <p class="lost-ink" data-warning="">{ say(warning) }</p> }) }
        </li>
    }
}
