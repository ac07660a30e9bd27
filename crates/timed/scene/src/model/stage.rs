//! The nodes, links and messages on the stage, as plain data.

use quorum_kernel::{
    NodeId, Text,
    inspect::{Field, Icon, Look, Slot, Tone},
};
use serde::{Deserialize, Serialize};

use crate::Lazy;

/// A node on the stage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeView {
    /// The node's name.
    pub id: NodeId,
    /// Whether the node is running.
    pub status: NodeStatus,
    /// The icon for its role. `None` while the node is down.
    pub icon: Option<Icon>,
    /// The color of its role.
    pub tone: Tone,
    /// Its role and the most important detail.
    pub caption: Text,
    /// The text of the small badge at its edge.
    pub badge: Option<Text>,
    /// Its running timers, soonest first, except for those of single requests.
    pub timers: Vec<TimerView>,
    /// The last items it has stored. Empty if the cluster has no clients, because then nobody stores anything.
    pub slots: Vec<Slot>,
    /// Whether all its links are cut in both directions.
    pub isolated: bool,
    /// A client's request about this node: the text of its button, and the action's label.
    pub request: Option<(Text, String)>,
    /// In a lesson: the last fault that has happened to it, and that its state no longer shows.
    pub trace: Option<Trace>,
    /// In a lesson: a client's last request, with the answer if that's a value.
    pub asked: Option<Text>,
}

impl NodeView {
    /// Whether it's a client with nothing to do.
    pub fn is_idle(&self) -> bool {
        self.caption.id == "client-idle"
    }
}

/// What's left of a fault: “restarted”, “missed Vote”.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trace {
    /// The icon of its event.
    pub icon: EventIcon,
    /// Two or three words.
    pub words: Text,
}

/// Whether a node is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NodeStatus {
    /// The node is running.
    Up,
    /// The node is paused. Its clock continues.
    Paused,
    /// The node has crashed. It keeps its disk.
    Down,
}

/// A running timer. The stage draws the remaining time as an arc: `(due_us - now) / (due_us - set_us)`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimerView {
    /// The timer's name: `election`.
    pub name: String,
    /// When the timer was set, in microseconds.
    pub set_us: u64,
    /// When the timer fires, in microseconds.
    pub due_us: u64,
    /// The label of the action that fires it now: `fire n3 election`.
    pub fire: String,
}

/// A link between two nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LinkView {
    /// The node whose name comes first.
    pub a: NodeId,
    /// The node whose name comes second.
    pub b: NodeId,
    /// Whether messages from `a` to `b` are lost.
    pub cut_ab: bool,
    /// Whether messages from `b` to `a` are lost.
    pub cut_ba: bool,
}

/// A message on the stage. It has covered `(now - sent_us) / (due_us - sent_us)` of its way.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FlightView {
    /// The message's unique name, as in labels: `n5>n3 Vote#18`.
    pub id: String,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The message kind: `Vote`.
    pub kind: String,
    /// Its shape and color.
    pub look: Look,
    /// Its tag, such as a logical timestamp, if it has one.
    pub tag: Option<String>,
    /// When it was sent, in microseconds.
    pub sent_us: u64,
    /// When it's scheduled to arrive, in microseconds.
    pub due_us: u64,
    /// Whether it's on its way, delivered or lost.
    pub fate: Fate,
    /// Why the message will be lost if nothing changes: its link is cut, or its receiver is down.
    pub expected_loss: Option<Text>,
    /// The content of the message.
    pub fields: Lazy<Vec<Field>>,
}

/// What has happened to a message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fate {
    /// It's on its way.
    Flying,
    /// It has arrived at a paused node, which will receive it later.
    Held,
    /// The event at the cursor delivered it.
    Delivered,
    /// It was lost. Lost messages stay visible for a moment.
    Lost {
        /// When it was lost, in microseconds.
        at_us: u64,
        /// Why it was lost: it was dropped, its link was cut, or its receiver was down.
        why: Text,
    },
}

/// A message kind in the legend.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LegendItem {
    /// Its shape and color.
    pub look: Look,
    /// Its description.
    pub words: Text,
}

/// The icon of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EventIcon {
    /// A message was delivered.
    Deliver,
    /// A message was lost or dropped.
    Lost,
    /// A message was duplicated.
    Duplicate,
    /// A message was delayed.
    Delay,
    /// A timer fired.
    Timer,
    /// A node crashed, or its disk was wiped.
    Crash,
    /// A node restarted.
    Restart,
    /// A node was paused.
    Pause,
    /// A paused node resumed.
    Resume,
    /// A link was cut, or a node was isolated.
    Cut,
    /// A link was repaired, or a node was reconnected.
    Heal,
    /// A client sent a request.
    Request,
    /// A node's clock was changed.
    Clock,
}
