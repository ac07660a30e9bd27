//! What an instructor's page can ask the worker of a lesson's family.

use serde::{Deserialize, Serialize};

/// A request to the worker. All strings are JSON, and so is the answer: a `Result` whose error is a `Text`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ToolRequest {
    /// Checks a `lesson.json`. The answer is a list of problems.
    Check(String),
    /// Solves the puzzles of a `lesson.json`. The answer is a list of [`PuzzleReport`](crate::PuzzleReport)s.
    Solve(String),
    /// Makes an assignment. The answer is its key.
    Assign(Box<crate::assignment::Order>),
    /// Grades a hand-in. The answer is a [`Grade`](crate::Grade).
    Grade {
        /// The instructor's `lesson.json`.
        lesson: String,
        /// The student's file.
        hand_in: String,
    },
    /// Makes a step from a recording. The answer is a [`CapturedStep`].
    Capture(String),
    /// Works for the lesson editor. The answer is an [`Answer`](crate::author::Answer).
    Author(Box<crate::author::Request>),
}

/// A step that repeats a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CapturedStep {
    /// The step, for `steps` in `lesson.json`.
    pub json: String,
    /// Its section, for `en.md`.
    pub markdown: String,
    /// A lesson in one file that has only this step.
    pub lesson: String,
}
