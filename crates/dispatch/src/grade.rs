//! Grading, for a lesson of any protocol.

use quorum_kernel::{LabProtocol, Text};
use quorum_lesson::{Grade, HandIn, Lesson, LessonFault};
use quorum_protocols::{Visitor, visit};

use crate::check::unknown_protocol;

struct Grading<'a>(&'a Lesson, &'a HandIn);

impl Visitor for Grading<'_> {
    type Output = Result<Grade, LessonFault>;

    fn visit<P: LabProtocol>(self) -> Self::Output {
        quorum_lesson::grade::<P>(self.0, self.1)
    }
}

/// Grades a student's file with the instructor's `lesson.json`.
///
/// # Errors
/// If either can't be read, or if the file is for another lesson.
pub fn grade(lesson: &str, hand_in: &str) -> Result<Grade, Text> {
    let (lesson, hand_in) = HandIn::parse_for(lesson, hand_in)?;
    let graded = visit(&lesson.scenario.protocol, Grading(&lesson, &hand_in));
    graded.unwrap_or_else(|| Err(unknown_protocol(&lesson))).map_err(LessonFault::into_problem)
}
