//! What the lesson editor asks for, and the answers.

mod goals;

use quorum_sim::Micros;
use serde::{Deserialize, Serialize};
use serde_json::Value;

pub use self::goals::{Argument, Goal, Predicate};

/// What the editor asks for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The content of `lesson.json`.
    pub lesson: Value,
    /// The index of the step that the request is about.
    pub step: usize,
    /// The protocol's predicates, from which goals are made.
    pub predicates: Vec<Predicate>,
    /// What to do.
    pub work: Work,
}

/// The work on a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Work {
    /// Lists what the author can choose from.
    Choices,
    /// Makes a new puzzle from a recording in JSON, or a demonstration if the run has no goal.
    FromRun(String),
    /// Makes a new step of this kind from the step's run. `reach` and `break` both make a puzzle.
    Add(String),
    /// Writes the step again with another start or goal.
    Change {
        /// How many of the run's actions happen before the step starts.
        setup: Option<usize>,
        /// Its new goal.
        goal: Option<Goal>,
    },
    /// Works out what follows from a change: a puzzle's solution, a `par`, or which fixes hold.
    Settle,
    /// Gives a level the repair in which the option with this ID is right.
    Repair(String),
}

/// The result of some [`Work`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Answer {
    /// The answer to [`Work::Choices`].
    Choices(Box<Choices>),
    /// A step for `steps`.
    Step(Value),
}

/// What the author of a step can choose from.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choices {
    /// The actions in the step's run, with their times.
    pub actions: Vec<(String, Micros)>,
    /// How many of them happen before the step starts.
    pub setup: usize,
    /// The goals that the run reaches after that.
    pub goals: Vec<Goal>,
    /// The facts that have a value in the run, for stakes: `n1 value x`.
    pub facts: Vec<String>,
    /// The IDs of the views.
    pub views: Vec<String>,
    /// The kinds of messages.
    pub kinds: Vec<String>,
    /// The sample requests.
    pub requests: Vec<String>,
}
