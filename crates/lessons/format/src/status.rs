//! What the learner sees of a step while it's played: its turn, its stakes, and the results of its search and its fix.

use quorum_kernel::{NodeId, Text, inspect::Field};
use serde::{Deserialize, Serialize};

/// The moment at which the learner has to react.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Turn {
    /// The node that the learner plays.
    pub node: NodeId,
    /// The message that arrives, or the timer that expires.
    pub input: TurnLine,
    /// The node's role, as the stage shows it.
    pub role: Text,
    /// What it has on disk and in memory.
    pub state: Vec<TurnLine>,
    /// The answers, in an order that gives nothing away.
    pub answers: Vec<TurnAnswer>,
}

impl Turn {
    /// The answer with this ID.
    pub fn answer(&self, id: &str) -> Option<&TurnAnswer> {
        self.answers.iter().find(|answer| answer.id == id)
    }

    /// The answer that the correct protocol gives.
    ///
    /// # Panics
    /// If it has been removed from the answers.
    pub fn right(&self) -> &TurnAnswer {
        self.answers.iter().find(|answer| answer.is_right).expect("a turn has a right answer")
    }
}

/// One way to react.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TurnAnswer {
    /// Its name if the step lists its answers, or else a digest that doesn't say whether it's right.
    pub id: String,
    /// What the node does, in order.
    pub lines: Vec<TurnLine>,
    /// Whether the correct protocol does this.
    pub is_right: bool,
    /// The ID of the buggy variant that does this.
    pub variant: Option<String>,
}

/// A few words, and the data that they're about.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TurnLine {
    /// “Send Vote to n3”.
    pub words: Text,
    /// The data. Empty if the answers differ without it.
    pub fields: Vec<Field>,
}

/// A stake at one moment of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StakeView {
    /// The stake's ID.
    pub id: String,
    /// The name of its picture.
    pub picture: String,
    /// The client that cares about it.
    pub owner: Option<NodeId>,
    /// What it shows.
    pub content: StakeContent,
    /// Whether it's broken.
    pub is_broken: bool,
}

/// What a stake shows. The page replaces each value that has a name in the lesson's text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum StakeContent {
    /// One value, or none.
    Value(Option<String>),
    /// Pictures.
    Count {
        /// How many are there.
        left: u8,
        /// How many are gone.
        gone: u8,
    },
    /// The last items of a list.
    List(Vec<String>),
}

/// The result of a step's search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct StepSearchResult {
    /// The number of actions in the shortest run that was found. `None` if the search found nothing.
    pub found: Option<u32>,
    /// How many states were visited.
    pub states: u64,
    /// Whether the search visited every reachable state.
    pub complete: bool,
}

/// How the chosen fix has fared so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FixStatus {
    /// The attack is being repeated.
    Replaying,
    /// The attack has broken it, or it's stuck.
    FellToAttack,
    /// It has survived the attack, and the search is next.
    Searching,
    /// The search has found a run that breaks it.
    FellToSearch,
    /// It has survived both.
    Holds {
        /// How many states the search visited.
        states: u64,
        /// Whether those were all that it can reach.
        complete: bool,
    },
}
