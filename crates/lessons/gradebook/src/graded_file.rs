//! One file's grade.

use quorum_kernel::Text;
use quorum_lesson::{Grade, StepGrade};

/// A file that was handed in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GradedFile {
    /// The file's path below the folder that's graded.
    pub file: String,
    /// Its grade, or why it has none.
    pub grade: Result<Grade, Text>,
}

impl GradedFile {
    /// The points with partial credit, in hundredths.
    pub fn hundredths(&self) -> usize {
        self.grade.iter().flat_map(|grade| &grade.steps).map(StepGrade::hundredths).sum()
    }

    /// Whether it was graded with an assignment's key.
    pub fn is_assigned(&self) -> bool {
        self.grade.as_ref().is_ok_and(|grade| grade.handed_in_ms.is_some())
    }

    /// Of one student's files, the one with the highest rank counts. In an assignment, that doesn't depend on the points,
    /// or a student could send one file for each answer.
    pub fn rank(&self) -> Option<u64> {
        let grade = self.grade.as_ref().ok()?;
        Some(grade.handed_in_ms.unwrap_or(self.hundredths() as u64))
    }

    /// The points with partial credit, as the table shows them: `2` or `1.75`.
    pub fn score(&self) -> String {
        decimal(self.hundredths())
    }
}

pub(super) fn decimal(hundredths: usize) -> String {
    match (hundredths / 100, hundredths % 100) {
        (whole, 0) => whole.to_string(),
        (whole, rest) => format!("{whole}.{rest:02}"),
    }
}
