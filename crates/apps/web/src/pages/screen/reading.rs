//! How far the learner has read, and what they've chosen without acting on it.

use quorum_kernel::NodeId;

/// More thoughts than any step has.
pub const LAST_PAGE: usize = 1_000;

/// What the learner has done since the run last changed.
#[derive(Clone, Default, PartialEq)]
pub struct Reading {
    /// The index of the thought.
    pub page: usize,
    /// How often they've asked for a hint.
    pub hints: usize,
    /// The ID of the answer that they've chosen, but not tried yet.
    pub answer: Option<String>,
    /// Whether they want the question again, after a wrong answer.
    pub asks_again: bool,
    /// The ID of the move that waits for an answer, and the cards that they've chosen for it.
    pub aiming: Option<(String, Vec<NodeId>)>,
}
