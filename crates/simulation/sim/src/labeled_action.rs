//! Actions in a run, with labels that people can read and type.
//!
//! A label names a message by its sender, receiver, kind and number, never by its position in a list.
//! `deliver n1>n3 RequestVote#2` is about the second RequestVote that n1 sent to n3.

use quorum_kernel::{Kind, NodeId, Vocabulary};

use crate::{Erased, Micros};

/// The name of a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FlightName {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The message's kind.
    pub kind: Kind,
    /// 0 for the original message, 1 for its first copy, and so on.
    pub copy: u8,
    /// The message's number among those of this kind from `from` to `to`, starting at 1.
    pub ordinal: u32,
}

/// An action in a run. Its label looks like `deliver n1>n3 RequestVote#2`.
///
/// With a protocol's own types, it prints and parses itself. An erased one needs its [`ProtocolInfo`](crate::ProtocolInfo).
///
/// Recordings' checksums depend on the variants' numbers, so a new variant gets the next one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(isize)]
pub enum LabeledAction<P: Vocabulary = Erased> {
    /// A message is delivered.
    Deliver(FlightName) = 0,
    /// The network loses a message, by chance or because it can't be delivered when it's due.
    Lose(FlightName) = 1,
    /// A message is dropped on purpose.
    Drop(FlightName) = 2,
    /// A message is duplicated.
    Duplicate(FlightName) = 3,
    /// A message is delayed by this many microseconds.
    Delay(FlightName, Micros) = 4,
    /// A node learns that a FIFO connection has closed.
    Disconnect {
        /// The other end of the connection.
        from: NodeId,
        /// The node that learns about it.
        to: NodeId,
    } = 5,
    /// A timer fires.
    Fire {
        /// The node that set the timer.
        node: NodeId,
        /// The timer that fires.
        timer: P::Timer,
    } = 6,
    /// A client gets a request.
    Invoke {
        /// The client that gets the request.
        client: NodeId,
        /// What the client is asked to do.
        request: P::Request,
    } = 7,
    /// A node crashes and loses its unforced writes, except for the first `keep`.
    Crash {
        /// The node that crashes.
        node: NodeId,
        /// How many unforced writes survive.
        keep: u32,
    } = 8,
    /// A node crashes in the middle of a step, after some of its effects.
    CrashDuring {
        /// The step: `Deliver`, `Disconnect`, `Fire`, `Invoke` or `Restart`.
        step: Box<LabeledAction<P>>,
        /// How many effects happen before the crash.
        after: u32,
        /// How many unforced writes survive.
        keep: u32,
    } = 9,
    /// A node crashes and loses its disk.
    Wipe(NodeId) = 10,
    /// A node starts from its disk.
    Restart(NodeId) = 11,
    /// A node's process pauses.
    Pause(NodeId) = 12,
    /// A paused node continues.
    Resume(NodeId) = 13,
    /// A link stops delivering messages, in one or both directions.
    Cut(LinkEnds) = 14,
    /// A link delivers messages again, in one or both directions.
    Heal(LinkEnds) = 15,
    /// All links of a node are cut.
    Isolate(NodeId) = 16,
    /// All links of a node heal.
    Rejoin(NodeId) = 17,
    /// A node's clock jumps.
    StepClock {
        /// The node whose clock jumps.
        node: NodeId,
        /// How far the clock jumps ahead, in milliseconds. If negative, it jumps back.
        by_ms: i32,
    } = 18,
}

/// A link between two nodes, in one or both directions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LinkEnds {
    /// The sender, or one of the nodes if `both` is set.
    pub a: NodeId,
    /// The receiver, or the other node if `both` is set.
    pub b: NodeId,
    /// Whether this means both directions.
    pub both: bool,
}

/// The first words of the labels that people can use.
pub const VERBS: &[&str] = &[
    "deliver",
    "drop",
    "duplicate",
    "delay",
    "disconnect",
    "fire",
    "invoke",
    "crash",
    "wipe",
    "restart",
    "pause",
    "resume",
    "cut",
    "heal",
    "isolate",
    "rejoin",
    "clock",
];

impl<P: Vocabulary> LabeledAction<P> {
    /// The node where it happens. `None` for a link.
    pub fn happens_to(&self) -> Option<NodeId> {
        match self {
            LabeledAction::Disconnect { to, .. } => Some(*to),
            LabeledAction::Fire { node, .. }
            | LabeledAction::Crash { node, .. }
            | LabeledAction::StepClock { node, .. } => Some(*node),
            LabeledAction::Invoke { client, .. } => Some(*client),
            LabeledAction::CrashDuring { step, .. } => step.happens_to(),
            LabeledAction::Wipe(node)
            | LabeledAction::Restart(node)
            | LabeledAction::Pause(node)
            | LabeledAction::Resume(node) => Some(*node),
            LabeledAction::Isolate(node) | LabeledAction::Rejoin(node) => Some(*node),
            LabeledAction::Cut(_) | LabeledAction::Heal(_) => None,
            action => action.flight().map(|name| name.to),
        }
    }

    /// The first word of its label: one of [`VERBS`], or `lost`, which only the network does.
    pub fn verb(&self) -> &'static str {
        match self {
            LabeledAction::Deliver(_) => "deliver",
            LabeledAction::Lose(_) => "lost",
            LabeledAction::Drop(_) => "drop",
            LabeledAction::Duplicate(_) => "duplicate",
            LabeledAction::Delay(..) => "delay",
            LabeledAction::Disconnect { .. } => "disconnect",
            LabeledAction::Fire { .. } => "fire",
            LabeledAction::Invoke { .. } => "invoke",
            LabeledAction::Crash { .. } | LabeledAction::CrashDuring { .. } => "crash",
            LabeledAction::Wipe(_) => "wipe",
            LabeledAction::Restart(_) => "restart",
            LabeledAction::Pause(_) => "pause",
            LabeledAction::Resume(_) => "resume",
            LabeledAction::Cut(_) => "cut",
            LabeledAction::Heal(_) => "heal",
            LabeledAction::Isolate(_) => "isolate",
            LabeledAction::Rejoin(_) => "rejoin",
            LabeledAction::StepClock { .. } => "clock",
        }
    }

    /// Whether this action runs a node's handler. The node can then crash in the middle of it.
    pub fn is_step(&self) -> bool {
        matches!(
            self,
            LabeledAction::Deliver(_)
                | LabeledAction::Disconnect { .. }
                | LabeledAction::Fire { .. }
                | LabeledAction::Invoke { .. }
                | LabeledAction::Restart(_)
        )
    }

    /// The message that this action is about, if any.
    pub fn flight(&self) -> Option<FlightName> {
        match self {
            LabeledAction::Deliver(name)
            | LabeledAction::Lose(name)
            | LabeledAction::Drop(name)
            | LabeledAction::Duplicate(name)
            | LabeledAction::Delay(name, _) => Some(*name),
            LabeledAction::CrashDuring { step, .. } => step.flight(),
            _ => None,
        }
    }
}
