//! Why something happened, and whether a fault mattered.

use quorum_kernel::{NodeId, Text, inspect::Look};
use serde::{Deserialize, Serialize};

use super::{EventIcon, MarkView};

/// The causal past of one event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CausalPastView {
    /// The number of the question. The page uses it to tell a new answer from the previous one.
    pub question: u32,
    /// The number of the event.
    pub event: u32,
    /// When it happened, in microseconds.
    pub time_us: u64,
    /// What the event meant, as in its caption.
    pub headline: Vec<Text>,
    /// A summary in one sentence.
    pub words: Text,
    /// Its direct causes and the latest indirect ones, oldest first (at most 60).
    pub rows: Vec<CauseView>,
    /// How many more events it depends on.
    pub hidden: u32,
    /// Whether it also depends on events that are too old to be searched.
    pub older: bool,
    /// The causal past as marks on the timeline. If there are many events, only some of them.
    pub marks: Vec<MarkView>,
}

/// An event that another one depends on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CauseView {
    /// The event's number. Seeking to it puts the cursor right after the event.
    pub event: u32,
    /// When it happened, in microseconds.
    pub time_us: u64,
    /// What the event meant, as in its caption.
    pub headline: Vec<Text>,
    /// The event's icon.
    pub icon: EventIcon,
    /// The shape and color of its message, if it has one.
    pub look: Option<Look>,
    /// Whether it was a manual action.
    pub is_manual: bool,
    /// Whether the event in question depends on it directly.
    pub direct: bool,
    /// Why it matters.
    pub because: Vec<Text>,
}

/// An event's role in the causal past that's shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CausalRole {
    /// It's the event in question.
    Effect,
    /// The event in question depends on it directly.
    Direct,
    /// The event in question depends on it through other events.
    Past,
}

/// A comparison of the run with a replay that leaves out one manual action.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CounterfactualView {
    /// The number of the question, as in [`CausalPastView::question`].
    pub question: u32,
    /// The number of the event that was left out.
    pub event: u32,
    /// The event's label.
    pub label: String,
    /// The ID of the branch without the event.
    pub branch: u32,
    /// The letter of that branch.
    pub letter: String,
    /// The time up to which the runs are compared, in microseconds.
    pub until_us: u64,
    /// Whether the comparison ends before the cursor, because too much happens.
    pub cut_short: bool,
    /// Whether both runs end in the same state: all nodes, their disks, and which properties hold.
    pub same: bool,
    /// The result in one sentence.
    pub words: Text,
    /// The first event that differs, if there is one.
    pub first: Option<DifferenceView>,
    /// What happened in the run with the action.
    pub with: SideView,
    /// What happened in the run without it.
    pub without: SideView,
    /// The nodes whose state or disk differs at the end.
    pub nodes: Vec<NodeId>,
    /// The properties that hold at the end of only one run.
    pub properties: Vec<PropertyDifference>,
    /// The labels of later manual actions that weren't possible without this one (at most eight).
    pub passed_over: Vec<String>,
    /// How many more such actions there are.
    pub passed_over_hidden: u32,
}

/// The first difference between two runs: the next event of each, if it has one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DifferenceView {
    /// The next event with the action.
    pub with: Option<MomentView>,
    /// The next event without it.
    pub without: Option<MomentView>,
}

/// One event of a branch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MomentView {
    /// When it happened, in microseconds.
    pub time_us: u64,
    /// The event's label.
    pub label: String,
}

/// What happened in one of the two runs since they began to differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SideView {
    /// The number of messages sent.
    pub messages: u32,
    /// The number of messages lost.
    pub lost: u32,
    /// The number of client requests that were answered.
    pub answered: u32,
}

/// A property that holds in only one of the two runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PropertyDifference {
    /// The property's name.
    pub title: Text,
    /// Whether it holds with the action.
    pub with: bool,
    /// Whether it holds without the action.
    pub without: bool,
}
