//! A lesson's page: the text of its steps, without questions and results.

use maud::html;
use quorum_lesson_core::{Bundle, edition_folder, prose::plain, student_copy};
use quorum_protocol_list::family_of;

use crate::{
    course::{LessonText, read},
    page::{Page, head, header},
    prose::blocks,
};

/// An assigned repair task needs the lesson's files, from which its buggy servers are made.
fn copy_for_students(folder: &str, json: &str) -> String {
    let mut bundle = Bundle::new(json.to_owned());
    bundle.attach(|name| read(&format!("lessons/{folder}/{name}")).ok());
    student_copy(&bundle.json)
}

pub fn page(text: &LessonText) -> Page {
    let LessonText { json, lesson, prose } = text;
    let mut sections = lesson.steps.iter().filter_map(|step| prose.section(step.id()));
    let (steps, summary) = (lesson.steps.len(), plain(&prose.summary));
    let is_puzzle = lesson.steps[0].frame.puzzle.is_some();
    let body = html! {
        div.app data-game=[is_puzzle.then_some("many")] data-details="false" data-pane="lesson" data-split="true" {
            (header("../../", Some((&prose.title, &t!("step-of", step = 1_u32, of = steps)))))
            main.panes {
                // On a phone, the live page starts with its text slid up, except in a puzzle.
                div.left { div.lesson { span.expand aria-expanded=(!is_puzzle) aria-hidden="true" {} div.scroll {
                    div.kicker {
                        span { (t!("task-step-of", number = 1_u32, all = steps)) }
                        span { (t!("task-minutes", minutes = lesson.minutes)) }
                    }
                    ol.steps aria-hidden="true" { @for step in 0..steps { li.now[step == 0] { button disabled {} } } }
                    @if let Some(first) = sections.next() {
                        h1 { (first.title) }
                        div.prose { (blocks(&first.body)) }
                    }
                    details.before {
                        summary { (t!("read-ahead")) }
                        div.prose {
                            @for section in sections.chain(&prose.end).filter(|section| !section.body.is_empty()) {
                                h2 { (section.title) }
                                (blocks(&section.body))
                            }
                        }
                    }
                } } }
                div.middle { div.canvas.waiting { div.cover {
                    h2 { (prose.title) }
                    p { (summary) }
                    p.starting { (t!("engine-starting")) }
                } } }
            }
        }
    };
    let earlier_copy = |edition| {
        let folder = edition_folder(&lesson.id, edition);
        let json = read(&format!("lessons/{folder}/lesson.json")).ok()?;
        let copy = copy_for_students(&folder, &json);
        Some((folder, copy))
    };
    Page {
        path: text.path(),
        head: head(&prose.title, &summary),
        body: body.into(),
        lesson: Some(lesson.id.clone()),
        student_copy: Some(copy_for_students(&lesson.id, json)),
        earlier_copies: (1..lesson.edition()).filter_map(earlier_copy).collect(),
        engine: family_of(&lesson.scenario.protocol),
        files: text.files(),
        ..Page::default()
    }
}
