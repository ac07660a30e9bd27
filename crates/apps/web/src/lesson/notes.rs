//! Notes and hints that appear while time runs. The stage shows the notes as bubbles. The lesson pane repeats them as
//! text for phones, for screen readers, and in case a bubble was closed.

use quorum_lesson_core::prose::{Aside, Prose, Section, plain};
use quorum_scene_core::{LessonView, NoteAnchor, NoteView};
use yew::{Html, html};

use crate::{primitives::draw_icon, stage::Bubble, t};

use super::prose::ProseRenderer;

fn section<'a>(lesson: &LessonView, prose: &'a Prose) -> Option<&'a Section> {
    prose.section(&lesson.steps.get(lesson.step as usize)?.id)
}

/// The current notes with their text.
fn notes<'a>(lesson: &'a LessonView, section: &'a Section) -> impl Iterator<Item = (&'a NoteView, &'a Aside)> {
    lesson.notes.iter().filter_map(|note| Some((note, section.note(&note.id)?)))
}

/// The current notes for the lesson pane.
pub fn note_list(lesson: &LessonView, section: &Section, renderer: &ProseRenderer) -> Html {
    let rows = notes(lesson, section).map(|(note, words)| {
        html! {
            <li key={note.id.clone()} data-note-words={note.id.clone()}>
                <p class="where">{ draw_icon("cluster") }{ place_text(note.at.as_ref()) }</p>
                { renderer.blocks(&words.text) }
            </li>
        }
    });
    html! { <ul class="notes" aria-label={t!("notes")}>{ for rows }</ul> }
}

fn place_text(at: Option<&NoteAnchor>) -> String {
    match at {
        None => t!("note-here"),
        Some(NoteAnchor::Node(node)) => t!("note-at-node", node = *node),
        Some(NoteAnchor::Link(a, b)) => t!("note-at-link", a = *a, b = *b),
        Some(NoteAnchor::Message(id)) => {
            let (way, name) = id.split_once(' ').unwrap_or(("", id));
            let (from, to) = way.split_once('>').unwrap_or_default();
            t!("note-at-message", name = name, from = from, to = to)
        }
    }
}

/// The hints that fit what the learner has done. They start closed, because they can give away the solution.
pub fn hint_list(
    lesson: &LessonView,
    section: &Section,
    renderer: &ProseRenderer,
    on_open: &yew::Callback<()>,
) -> Html {
    let words = lesson.hints.iter().filter(|_| !lesson.settled).filter_map(|id| section.hint(id));
    words
        .map(|hint| {
            html! {
                <details key={hint.id.clone()} class="hint earned" data-hint-words={hint.id.clone()}>
                    <summary onclick={on_open.reform(|_| ())}>{ t!("task-hint-new") }</summary>{ renderer.blocks(&hint.text) }
                </details>
            }
        })
        .collect()
}

/// The current notes as bubbles for the stage.
pub fn bubbles(lesson: &LessonView, prose: &Prose, renderer: &ProseRenderer) -> Vec<Bubble> {
    let Some(section) = section(lesson, prose) else { return Vec::new() };
    notes(lesson, section)
        .filter(|(note, _)| !note.is_old)
        .map(|(note, words)| Bubble {
            id: note.id.clone(),
            at: note.at.clone(),
            plain: plain(&words.text),
            words: renderer.blocks(&words.text),
        })
        .collect()
}

/// The plain text of the current notes, and of the offers of hints, for screen readers.
pub fn spoken(lesson: &LessonView, prose: &Prose) -> String {
    let Some(section) = section(lesson, prose) else { return String::new() };
    let notes =
        notes(lesson, section).map(|(note, words)| format!("{}: {}", place_text(note.at.as_ref()), plain(&words.text)));
    // Once the step is complete, its hints no longer matter.
    let hints = lesson.hints.iter().filter(|_| !lesson.settled).filter_map(|id| section.hint(id));
    let hints = hints.map(|_| t!("task-hint-new"));
    notes.chain(hints).collect::<Vec<_>>().join(" ")
}
