//! A lesson's page: the text of its steps, without questions and results.

use maud::html;
use quorum_lesson::{
    Bundle, Part, edition_file,
    prose::without_comments,
    prose::{Block, plain},
    student_copy,
};
use quorum_protocol_list::program_of;
use quorum_text::with_names;

use crate::{
    course::{LessonText, read},
    page::{Page, head},
    prose::{blocks, inlines},
};

/// An assigned repair task needs the lesson's files, from which its buggy servers are made.
fn copy_for_students(folder: &str, json: &str) -> String {
    let mut bundle = Bundle::new(json.to_owned());
    bundle.attach(|name| read(&format!("lessons/{folder}/{name}")).ok());
    student_copy(&bundle.json)
}

/// The texts in a lesson's folder that have comments, without those.
fn texts_for_students(folder: String) -> impl Iterator<Item = (String, String)> {
    let entries = std::fs::read_dir(format!("lessons/{folder}")).into_iter().flatten().flatten();
    let paths = entries.map(move |entry| format!("lessons/{folder}/{}", entry.file_name().to_string_lossy()));
    paths.filter(|path| path.ends_with(".md")).filter_map(|path| {
        let text = read(&path).ok()?;
        Some((path, without_comments(&text))).filter(|(_, copy)| *copy != text)
    })
}

pub fn page(text: &LessonText, languages: &[String]) -> Page {
    let LessonText { json, lesson, prose } = text;
    let mut sections = lesson.steps.iter().filter_map(|step| prose.section(step.id()));
    let (part, summary) = (Part::around(lesson, 0), plain(&prose.summary));
    let first = sections.next();
    let body = || {
        html! {
            div.screen {
                header.lesson-bar {
                    a.brand href="../../" aria-label=(t!("back-home")) { svg.logo viewBox="0 0 22 22" aria-hidden="true" { use href="#logo" {} } }
                    b { (prose.title) }
                    @if part.of > 1 { small.part { (t!("screen-part", number = part.number, of = part.of)) } }
                    ol.steps aria-hidden="true" { @for step in part.steps { li.now[step == 0] { button disabled {} } } }
                }
                main.below-bar { div.frame { div.step-view.has-no-moves {
                    div.scene.cover tabindex="0" {
                        p { (summary) }
                        p.starting { (t!("engine-starting")) }
                        details {
                            summary { (t!("read-ahead")) }
                            div.prose {
                                @for section in sections.chain(&prose.end).filter(|section| !section.body.is_empty()) {
                                    h2 { (section.title) }
                                    (blocks(&section.body))
                                }
                            }
                        }
                    }
                    @if let Some(first) = first {
                        div.narration {
                            h1.aim { @if let [Block::Paragraph(goal)] = &first.goal[..] { (inlines(goal)) } @else { (first.title) } }
                            div.thought tabindex="0" { (blocks(&first.body)) }
                        }
                    }
                } } }
            }
        }
    };
    let earlier_copy = |edition| {
        let path = format!("lessons/{}", edition_file(&lesson.id, edition));
        read(&path).ok().map(|json| (path, student_copy(&json)))
    };
    let copy = copy_for_students(&lesson.id, json);
    Page {
        path: text.path(),
        head: head(&prose.title, &summary),
        body: with_names(prose.names_in(lesson.steps[0].id()), body).into(),
        lesson: Some(lesson.id.clone()),
        compiled: text.compiled(json, languages),
        student_compiled: text.compiled(&copy, languages),
        student_copy: Some(copy),
        student_files: (1..lesson.edition())
            .filter_map(earlier_copy)
            .chain(texts_for_students(lesson.id.clone()))
            .collect(),
        program: if lesson.is_game() { "play" } else { "guided" },
        engine: program_of(&lesson.scenario.protocol, lesson.is_game()),
        files: text.files(),
        ..Page::default()
    }
}
