//! Everything that the page draws, as plain data. This is all that the web app knows about a protocol.

use std::sync::Arc;

use quorum_kernel::{
    NodeId, Text,
    inspect::{Arrangement, Look, Tally, Tone},
};
use quorum_sim::Scenario;
use serde::{Deserialize, Serialize};

use crate::Lazy;

mod cards;
mod controls;
mod history;
mod lesson;
mod load;
mod plot;
mod rules;
mod space_time;
mod stage;
mod views;
mod why;

pub use cards::*;
pub use history::*;
pub use lesson::*;
pub use load::*;
pub use plot::*;
pub use rules::*;
pub use space_time::*;
pub use stage::*;
pub use views::*;
pub use why::*;

/// Everything to draw at the cursor.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Scene {
    /// The protocol's ID, such as `raft`.
    pub protocol: String,
    /// The protocol's name.
    pub title: Text,
    /// The ID of the buggy variant. `None` for the correct protocol.
    pub mutant: Option<String>,
    /// The seed of this run, as a decimal string because it doesn't fit into a JavaScript number.
    pub seed: String,
    /// How this run started: cluster, network and seed.
    #[serde(with = "quorum_sim::as_json")]
    pub scenario: Arc<Scenario>,
    /// Where the cursor is.
    pub clock: Clock,
    /// The nodes: servers first, then clients, each in the order of their names.
    pub nodes: Vec<NodeView>,
    /// How the nodes are placed on the stage.
    pub arrangement: Arrangement,
    /// One link for each pair of nodes that can exchange messages.
    pub links: Vec<LinkView>,
    /// Messages that are on their way, and those that were just delivered or lost.
    pub flights: Vec<Arc<FlightView>>,
    /// Votes that are being counted right now.
    pub tallies: Vec<Tally>,
    /// The message kinds, for the legend.
    pub legend: Vec<LegendItem>,
    /// The state of the inspected node, if one is selected.
    pub inspector: Option<Inspector>,
    /// Whether the protocol has a rule sheet.
    pub has_rules: bool,
    /// The rule sheet, if the page has asked for it.
    pub rules: Option<RuleSheet>,
    /// Each property and its status at the cursor.
    pub properties: Vec<PropertyView>,
    /// The property that the last event made false, if the page asked for that event.
    pub broke: Option<ViolationView>,
    /// The events around the cursor, oldest first.
    pub events: Vec<EventView>,
    /// The next scheduled events, soonest first (at most eight).
    pub next: Vec<NextView>,
    /// How many more events are scheduled.
    pub next_hidden: u32,
    /// In manual mode, everything that can happen now, and actions that are currently impossible, with the reason.
    /// Grouped by node, with the network last, and soonest first within each group. `None` in automatic mode.
    pub actions: Option<Vec<ActionView>>,
    /// How many actions are missing in `actions` because there are too many. The least important ones are left out.
    pub actions_hidden: u32,
    /// The causal past of an event, if the page asked for it and the event is on this branch.
    pub why: Option<Arc<CausalPastView>>,
    /// The result of leaving out a manual action, if that was the last question.
    pub without: Option<Arc<CounterfactualView>>,
    /// The branches of the history.
    pub timeline: Timeline,
    /// What the run has cost since the last manual action, or since its start.
    pub meters: Meters,
    /// What the last event did, in sentences. Used for screen readers and below the event list.
    pub happened: Vec<Text>,
    /// The same in two short lines, for the caption below the stage.
    pub caption: Caption,
    /// Examples of requests that clients can send, such as `put x 1`.
    pub sample_requests: Vec<String>,
    /// The other views of this run, in the order of their tabs.
    pub views: Vec<ViewTab>,
    /// The view that's open instead of the cluster.
    pub view: Option<OpenView>,
    /// The dials and charts of a protocol under load.
    pub load: Option<Arc<LoadView>>,
    /// The open lesson.
    pub lesson: Option<LessonView>,
    /// A message about the recording that was opened: whether the run differs from it, or whether it comes from another
    /// version of the engine. If its ID is `departure-same`, the run doesn't differ, so it's only a remark.
    pub departure: Option<Text>,
    /// A recording as JSON, with which the page can save the run if the engine breaks. Only present if the branch, the
    /// lesson's step or the manual actions have changed since the last scene that had one.
    pub black_box: Option<String>,
    /// A checksum of the world at the cursor: 16 hexadecimal digits.
    pub digest: String,
    /// The content of the nodes' cards, if the page has asked for it.
    pub cards: Option<Lazy<CardsView>>,
}

/// What the event at the cursor means, in two short lines.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Caption {
    /// What happened, in the protocol's own words if it has any for this event.
    pub lead: Vec<Text>,
    /// How many votes have been counted so far, or what triggered the event.
    pub detail: Option<Text>,
    /// The node where it happened.
    pub node: Option<NodeId>,
    /// Whether there's something new to read. Play then pauses for as long as that takes.
    pub rests: bool,
    /// Whether other nodes have just reacted to the same broadcast in the same way.
    pub continues_beat: bool,
}

/// The cursor's position, in events and in virtual time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Clock {
    /// The cursor's virtual time, in microseconds since the start of the run.
    pub now_us: u64,
    /// The time of the last event at or before the cursor, in microseconds.
    pub event_us: u64,
    /// The time of the next event, in microseconds, whether it's already recorded or not. `None` if nothing is
    /// scheduled.
    pub next_us: Option<u64>,
    /// The number of events before the cursor.
    pub event: u32,
    /// The number of events on this branch, counted from the start of the run.
    pub events: u32,
    /// The ID of the current branch.
    pub branch: u32,
    /// The number of actions that no correct clock would allow, such as firing a timer early.
    pub clock_faults: u32,
}

/// The state of one node as a tree, with its changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Inspector {
    /// The node's name.
    pub node: NodeId,
    /// The node's memory, which it loses in a crash. Empty while the node is down.
    pub memory: Vec<Row>,
    /// The node's disk, which survives a crash.
    pub durable: Vec<Row>,
    /// The number of the last manual action, or 0 if there is none. [`Change::Since`] marks what has changed since
    /// then.
    pub since_event: u32,
}

/// One row of the state tree.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The depth in the tree, from 0.
    pub depth: u32,
    /// The field's name, as in the code.
    pub name: String,
    /// The current value, with removed parts. Empty for a row that only groups others.
    pub value: Vec<Piece>,
    /// Whether the value is a set or a list, which is shown in braces.
    pub many: bool,
    /// Whether and when the value changed.
    pub change: Change,
}

/// A part of a row's value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Piece {
    /// The text to show.
    pub text: String,
    /// Whether the part is new or was removed.
    pub mark: Mark,
}

/// Whether a part of a value is new or was removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Mark {
    /// It hasn't changed.
    Same,
    /// It was removed.
    Gone,
    /// It's new.
    New,
}

/// Whether and when a row changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Change {
    /// It hasn't changed.
    None,
    /// The event at the cursor changed it.
    Step,
    /// It has changed since [`Inspector::since_event`].
    Since,
}

/// A property and whether it holds at the cursor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PropertyView {
    /// The property's ID: `election-safety`.
    pub id: String,
    /// The property's name.
    pub title: Text,
    /// When the property has to hold.
    pub mode: PropertyMode,
    /// Whether it holds at the cursor.
    pub holds: bool,
    /// Why it holds or doesn't.
    pub detail: Text,
    /// The faults and timing under which the protocol guarantees the property.
    pub fault_model: Text,
}

/// A property that became false, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ViolationView {
    /// The property's name.
    pub property: Text,
    /// Why it's false: “n1 and n3 both won the election in term 1”.
    pub detail: Text,
}

/// When a property has to hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PropertyMode {
    /// In every state (safety).
    Always,
    /// Eventually, once all faults are repaired (liveness).
    Eventually,
    /// In at least one state of at least one run.
    Sometimes,
}

/// One event of the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventView {
    /// The event's number, from 1. Seeking to it puts the cursor right after the event.
    pub index: u32,
    /// When it happened, in microseconds.
    pub time_us: u64,
    /// The label, such as `deliver n4>n3 Vote#17`.
    pub label: String,
    /// What it meant, as in its caption.
    pub headline: Lazy<Vec<Text>>,
    /// The event's icon.
    pub icon: EventIcon,
    /// The shape and color of its message, if it has one.
    pub look: Option<Look>,
    /// Whether it was a manual action.
    pub is_manual: bool,
    /// Whether it was a manual fault, so the page can offer to replay the run without it.
    pub fault: bool,
    /// Its role in the causal past that is shown, or `None` if it isn't part of it.
    pub causal_role: Option<CausalRole>,
    /// Whether it's the last event at or before the cursor.
    pub at_cursor: bool,
    /// Whether it's after the cursor, because the learner went back.
    pub ahead: bool,
}

/// A scheduled event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NextView {
    /// When it will happen, in microseconds.
    pub time_us: u64,
    /// The label of the action that makes it happen now.
    pub label: String,
    /// The event's icon.
    pub icon: EventIcon,
    /// The shape and color of its message, if it has one.
    pub look: Option<Look>,
}

/// An action in manual mode.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActionView {
    /// The action's label: `deliver n1>n3 RequestVote#2`.
    pub label: String,
    /// A description, if the label isn't clear enough.
    pub words: Option<Text>,
    /// The node where it happens. `None` for the network.
    pub node: Option<NodeId>,
    /// The action's icon.
    pub icon: EventIcon,
    /// The shape and color of its message, if it has one.
    pub look: Option<Look>,
    /// When it will happen by itself, in microseconds. `None` if it won't.
    pub due_us: Option<u64>,
    /// Whether it's possible now.
    pub availability: Availability,
    /// Whether it's rarely needed, so that the list can hide it at first.
    pub rare: bool,
}

/// Whether an action is possible now.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Availability {
    /// It's possible.
    Yes,
    /// It's possible, but earlier than any correct clock allows. [`Clock::clock_faults`] counts it.
    ClockFault,
    /// It isn't possible, for this reason.
    No(Text),
}

/// The branching history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timeline {
    /// All branches, in the order in which they were created. The first one is the original run.
    pub branches: Vec<BranchView>,
    /// The end of the longest branch, in microseconds.
    pub end_us: u64,
    /// Named periods of the current branch: “term 2: n1 leads”. If there are many, only the long ones and those near
    /// the cursor.
    pub eras: Vec<Era>,
}

/// One branch of the history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BranchView {
    /// The branch's ID.
    pub id: u32,
    /// The branch's letter: A, B, … Z, AA.
    pub letter: String,
    /// The branch it forked from, and the number of the last event that both share. `None` for the original run.
    pub parent: Option<(u32, u32)>,
    /// When it forked, in microseconds.
    pub from_us: u64,
    /// When its last event happened, in microseconds.
    pub to_us: u64,
    /// The number of its last event.
    pub events: u32,
    /// The branch's first manual action, which usually created it: `crash n1`. `None` for the original run, and for
    /// branches without manual actions.
    pub first_action: Option<String>,
    /// The manual action that this branch leaves out, if it was created for that: `crash n1`.
    pub without: Option<String>,
    /// The branch's events as marks. If there are many, only some of them.
    pub marks: Vec<MarkView>,
}

/// An event as a mark on the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MarkView {
    /// When the event happened, in microseconds.
    pub time_us: u64,
    /// The event's number.
    pub event: u32,
    /// The color of its message. `None` for faults and timers.
    pub tone: Option<Tone>,
    /// Whether it was a manual action.
    pub is_manual: bool,
}

/// A named period on the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Era {
    /// When it begins, in microseconds.
    pub from_us: u64,
    /// When the next one begins, if there is one.
    pub to_us: Option<u64>,
    /// The name of the period.
    pub words: Text,
}

/// What the run has cost.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Meters {
    /// When the count began: “since the start”, “since n1 crashed”.
    pub since: Text,
    /// The number of messages sent.
    pub messages: u32,
    /// The number of messages lost.
    pub lost: u32,
    /// The number of forced writes to disk.
    pub forced_writes: u32,
    /// The virtual time since then, in microseconds.
    pub elapsed_us: u64,
    /// The cost of the last client request that was answered.
    pub call: Option<CallCost>,
}

/// What one client request cost, until it was answered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CallCost {
    /// The client that sent the request.
    pub client: NodeId,
    /// The request, such as `put x 1`.
    pub request: String,
    /// The number of messages of each kind, in the order in which the protocol lists its kinds.
    pub messages: Vec<(String, u32)>,
    /// The total size of the messages as JSON, in bytes.
    pub bytes: u64,
    /// How many messages had to be sent one after the other. Two are a round trip.
    pub hops: u32,
    /// The number of forced writes to disk.
    pub forced_writes: u32,
    /// The time from request to reply, in microseconds.
    pub elapsed_us: u64,
}
