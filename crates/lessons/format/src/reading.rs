//! Reads the two files of a lesson. Errors say which file is wrong, where, and how to fix it.

use quorum_kernel::Text;

use crate::{
    Lesson, LessonFault,
    prose::{Prose, ProseProblem},
};

/// Reads a lesson's `lesson.json` and its text in one language, such as `en`. `id` is the name of the lesson's folder.
///
/// If the text has faults, the result contains the first one, together with the text as far as it could be read.
///
/// # Errors
/// Returns an error if `lesson.json` has a fault, or if the text is too long or has no title.
pub fn read_lesson(id: &str, json: &str, language: &str, words: &str) -> Result<(Lesson, Prose, Option<Text>), Text> {
    let lesson = Lesson::parse(json).map_err(|fault| broken_structure(id, &fault))?;
    let broken = |problems: &[ProseProblem]| problems.first().map(|first| broken_text(id, language, first));
    let (prose, mut problems) =
        Prose::read(words).map_err(|problems| broken(&problems).expect("a refusal has a reason"))?;
    // Markup that's only shown badly is for the author's check, and not for the students.
    if !problems.is_empty() {
        problems = Prose::parse(words).err().unwrap_or_default();
    }
    let fault = broken(&problems).or_else(|| broken(&prose.check_for(&lesson.words(), lesson.incident.is_some())));
    Ok((lesson, prose, fault))
}

/// Describes a fault in a `lesson.json`.
pub fn broken_structure(id: &str, fault: &LessonFault) -> Text {
    Text::new("lesson-broken-json").with("lesson", id).with("why", fault.text())
}

fn broken_text(id: &str, language: &str, problem: &ProseProblem) -> Text {
    let at = Text::new("lesson-broken-at").with("lesson", id).with("file", format!("{language}.md"));
    at.with("line", problem.line).with("why", problem.fault.text())
}
