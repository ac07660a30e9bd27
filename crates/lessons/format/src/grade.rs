//! The results of a hand-in.

use quorum_kernel::Text;
use serde::{Deserialize, Serialize};

use crate::Lesson;

/// How long the grader waits for one student's code, in milliseconds.
pub const GRADING_MS_MAX: u32 = 120_000;

/// One student's results.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grade {
    /// The name that the student entered.
    pub name: String,
    /// A result for each of the lesson's steps, and then for each of its [graded rules](Lesson::graded_rules).
    pub steps: Vec<StepGrade>,
    /// The IDs of the steps in which the student opened the hint.
    pub hints: Vec<String>,
    /// The student ID or email address that they entered. It can be empty.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub student: String,
    /// The IDs of the steps in which the student looked at the solution.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub solutions: Vec<String>,
    /// The steps in which code has earned points, each with a digest of that code.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub code: Vec<(String, u64)>,
    /// The levels that were won with many moves, each with a digest of those.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub long_runs: Vec<(String, u64)>,
    /// The indexes of the levels that earn no point. A copy for students doesn't show that, so the grader finds it out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub without_points: Vec<usize>,
    /// Tests that the code didn't have to pass, because they're newer than the hand-in.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub newer_tests: Vec<String>,
    /// In an assignment: when the file was handed in. The last one counts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub handed_in_ms: Option<u64>,
    /// Whether the student's ID has picked their tasks, so that it has to be their own.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub is_by_id: bool,
    /// Why some right rules only count as done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub withheld: Option<Text>,
}

/// The result of one step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StepGrade {
    /// The run replays and solves the step.
    Solved,
    /// The run replays, but doesn't solve the step, for this reason.
    NotSolved(Text),
    /// The run doesn't replay, for this reason. It was changed, or it's from another version of the site.
    NoReplay(Text),
    /// Self-reported: the first answer was right.
    RightAnswer,
    /// Self-reported: the first answer was wrong. Contains its ID, if that's known.
    WrongAnswer(Option<String>),
    /// Self-reported: the step was finished.
    Done,
    /// The hand-in has nothing for this step.
    Missing,
    /// The step gives partial credit, and the code fails some of its tests.
    PartlySolved {
        /// The share of the point in hundredths, rounded down.
        hundredths: u8,
        /// The IDs of the tests that fail.
        failed: Vec<String>,
        /// Why the first of them fails.
        why: Text,
    },
}

impl StepGrade {
    /// Whether the step was solved, done or answered correctly.
    pub fn is_passed(&self) -> bool {
        matches!(self, Self::Solved | Self::RightAnswer | Self::Done)
    }

    /// The share of a point that this result earns, in hundredths.
    pub fn hundredths(&self) -> usize {
        match self {
            Self::Solved => 100,
            Self::PartlySolved { hundredths, .. } => usize::from(*hundredths),
            _ => 0,
        }
    }
}

impl Grade {
    /// Counts each solved step that earns no point as done, and gives it no share of a point.
    pub fn keep_points_of(&mut self, lesson: &Lesson) {
        for (index, result) in self.steps.iter_mut().enumerate().take(lesson.steps.len()) {
            match result {
                _ if lesson.earns_point(index) => {}
                StepGrade::Solved => *result = StepGrade::Done,
                StepGrade::PartlySolved { why, .. } => *result = StepGrade::NotSolved(why.clone()),
                _ => {}
            }
        }
    }

    /// The number of steps with this result.
    pub fn count(&self, result: &StepGrade) -> usize {
        self.steps.iter().filter(|step| *step == result).count()
    }
}
