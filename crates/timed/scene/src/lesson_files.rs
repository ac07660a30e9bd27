//! Reads the lesson that a command names.

use quorum_kernel::Text;
use quorum_lesson::{Lesson, LessonFault, broken_structure};

use crate::{LessonSource, Problem};

/// Reads a lesson, checks what can be checked without its protocol, and gives it the student's seed.
pub(crate) fn checked_lesson(source: &LessonSource) -> Result<Lesson, Problem> {
    let lesson = Lesson::parse(&source.json).map_err(|fault| bad_lesson(&source.id, &fault))?;
    if lesson.id != source.id {
        let text = Text::new("problem-lesson-id").with("id", lesson.id).with("folder", source.id.as_str());
        return Err(Problem { text });
    }
    if lesson.is_game() {
        return Err(bad_lesson(&source.id, &LessonFault::new("steps", Text::new("level-needs-board"))));
    }
    Ok(if let Some(seed) = source.seed { lesson.with_seed(seed) } else { lesson })
}

/// The problem that a fault in a `lesson.json` causes.
pub fn bad_lesson(id: &str, fault: &LessonFault) -> Problem {
    Problem::because("problem-lesson", broken_structure(id, fault))
}
