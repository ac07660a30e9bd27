//! The parsers for a lesson's JSON and Markdown. The program for games leaves them out, and reads compiled games instead.

use quorum_lesson::{Lesson, LessonFault, read_lesson};

use super::lesson_files::{PARSERS, Parsers};

/// Lets this program read any lesson.
pub fn install() {
    PARSERS.get_or_init(|| Parsers {
        structure: |json| Lesson::parse(json).map_err(LessonFault::into_problem),
        with_text: read_lesson,
    });
}
