//! The space-time diagram: a lane per node, with events and the messages between them.
//!
//! The page only gets a part of the run. A position, called `x`, counts pixels from the start of the run at normal size,
//! so it's the same in every part. The distance between two events grows with the time between them, but only up to a
//! limit: the diagram folds long waits.

use quorum_kernel::{
    NodeId, Text,
    inspect::{Look, Tone},
};
use serde::{Deserialize, Serialize};

use super::EventIcon;
use crate::Lazy;

/// What the reader wants to see in the space-time diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiagramOptions {
    /// The position in the middle of the part to show, until the cursor moves. `None`: the part around the cursor.
    pub around: Option<u32>,
    /// Messages that are left out, by their look. Events that only send or receive such messages are left out too.
    pub hidden: Vec<Look>,
    /// The ID of a branch to compare with the current one.
    pub compared: Option<u32>,
}

/// A part of the space-time diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpaceTime {
    /// What the reader wants to see, as far as it's possible in this run.
    pub options: DiagramOptions,
    /// The width of the whole diagram.
    pub width: u32,
    /// The positions at which this part begins and ends.
    pub part: (u32, u32),
    /// Where the cursor is.
    pub cursor: DiagramCursor,
    /// The lanes, from top to bottom: servers first, then clients.
    pub nodes: Vec<NodeId>,
    /// The current branch.
    pub branch: DiagramBranch,
    /// The branch that it's compared with, without the events that both have in common.
    pub compared: Option<ComparedBranch>,
}

/// The events around the cursor. While time runs, the cursor moves from one to the other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiagramCursor {
    /// The time and position of the last event before the cursor.
    pub last: (u64, u32),
    /// The time and position of the next event, recorded or scheduled.
    pub next: Option<(u64, u32)>,
}

/// What happened on one branch.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiagramBranch {
    /// The events, in order. Scheduled ones come last.
    pub events: Vec<DiagramEvent>,
    /// The messages that were in transit, in the order in which they were sent.
    pub messages: Vec<DiagramMessage>,
    /// The periods when nodes were down: the node, the start and the end. No end if it's still down.
    pub down: Vec<(NodeId, u32, Option<u32>)>,
    /// What the protocol says about periods, such as roles and leases.
    pub bars: Vec<DiagramBar>,
}

/// A branch below the current one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComparedBranch {
    /// The branch's letter.
    pub letter: String,
    /// Where the two branches first differ.
    pub from: u32,
    /// The number of the last event that both have in common.
    pub shared: u32,
    /// What happened after that.
    pub branch: DiagramBranch,
}

/// An event in the diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiagramEvent {
    /// The event's number. `None` if it's scheduled, but hasn't happened yet.
    pub event: Option<u32>,
    /// Its position.
    pub x: u32,
    /// When it happened or will happen, in microseconds.
    pub time_us: u64,
    /// Where it's drawn.
    pub place: DiagramPlace,
    /// Its icon.
    pub icon: EventIcon,
    /// The shape and color of its message, if it has one.
    pub look: Option<Look>,
    /// The event's label: `deliver n4>n3 Vote#17`.
    pub label: String,
    /// What happened, in one sentence.
    pub words: Lazy<Text>,
    /// Its time on the node's logical clock, if the protocol has one.
    pub logical_time: Option<String>,
    /// The number of the snapshot for which the node recorded its state here.
    pub cut: Option<u32>,
    /// Whether it was a manual action.
    pub is_manual: bool,
    /// The time since the event before, in microseconds, if the diagram folds it.
    pub folded_us: Option<u64>,
}

/// Where an event is drawn.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DiagramPlace {
    /// In the lane of a node.
    Node(NodeId),
    /// On the way of the message with this name.
    Message(String),
    /// Between the ends of these links.
    Links(Vec<(NodeId, NodeId)>),
}

/// A message in the diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiagramMessage {
    /// Its name, as in labels: `n5>n3 Vote#18`.
    pub id: String,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Its shape and color.
    pub look: Look,
    /// Its tag, such as a logical timestamp, if it has one.
    pub tag: Option<String>,
    /// The number of the event that sent it. 0 if its sender sent it when the run started.
    pub sent: u32,
    /// The position of that event.
    pub sent_x: u32,
    /// The name of the message that it's a copy of.
    pub copy_of: Option<String>,
    /// The number of the event that delivered or lost it.
    pub ended: Option<u32>,
    /// The position of that event. If it's only scheduled, that's where it will be.
    pub end_x: Option<u32>,
    /// What happened to it.
    pub fate: DiagramFate,
}

/// What happened to a message in the diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DiagramFate {
    /// It's in transit at the end of the branch.
    InTransit,
    /// It was delivered.
    Delivered,
    /// It was lost.
    Lost {
        /// The reason.
        why: Text,
        /// Whether it was lost on its way, and not at its receiver.
        halfway: bool,
    },
}

/// A period in a lane, such as a leader's term or a lease.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiagramBar {
    /// The node that it's about.
    pub node: NodeId,
    /// Where it begins.
    pub from: u32,
    /// Where it ends. `None` if it's still going on.
    pub to: Option<u32>,
    /// What it shows: “leads term 2”.
    pub label: Lazy<Text>,
    /// Its color.
    pub tone: Tone,
}
