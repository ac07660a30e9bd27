//! What an instructor's page can ask the worker of a lesson's family.

use serde::{Deserialize, Serialize};

/// A request to the worker. All strings are JSON, and so is the answer: a `Result` whose error is a `Text`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ToolRequest {
    /// Checks a `lesson.json`. The answer is a list of problems.
    Check(String),
    /// Solves the puzzles of a `lesson.json`. The answer is a list of [`PuzzleReport`](crate::PuzzleReport)s.
    Solve(String),
    /// Grades a hand-in. The answer is a [`Grade`](crate::Grade).
    Grade {
        /// The instructor's `lesson.json`.
        lesson: String,
        /// The student's file.
        hand_in: String,
    },
    /// Makes a step from a recording. The answer is a [`CapturedStep`](crate::CapturedStep).
    Capture(String),
    /// Works for the lesson editor. The answer is an [`Answer`](crate::author::Answer).
    Author(Box<crate::author::Request>),
}
