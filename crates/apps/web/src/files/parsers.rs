//! The parsers for a lesson's JSON and Markdown. The program for games leaves them out, and reads compiled games instead.

use quorum_kernel::Text;
use quorum_lesson::{Bundle, Lesson, LessonFault, read_lesson, student_copy};

use super::lesson_files::{PARSERS, Parsers};

/// Lets this program read any lesson.
pub fn install() {
    PARSERS.get_or_init(|| Parsers {
        bundle: Bundle::new,
        for_link,
        structure: |json| Lesson::parse(json).map_err(LessonFault::into_problem),
        with_text: read_lesson,
    });
}

fn for_link(bundle: &Bundle) -> Result<String, Text> {
    let json = student_copy(&bundle.single_file());
    Lesson::parse(&json).map_err(|_| Text::new("teach-too-large"))?;
    Ok(json)
}
