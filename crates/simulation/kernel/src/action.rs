//! What can be done to a world, what happens then, and why an action can be refused.

use quorum_derive::Display;

use crate::{After, ClockSlip, LossReason, NodeId, Text, Vocabulary};

/// One thing that can be done to a world. Actions name a message by its content, so that equal worlds offer equal
/// actions.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action<P: Vocabulary> {
    /// A node takes a step.
    Step(Step<P>),
    /// A node starts a step, performs its first `after` effects, and crashes. The first `keep` of its unforced writes
    /// survive.
    CrashDuring {
        /// The step.
        step: Step<P>,
        /// How many of its effects happen.
        after: usize,
        /// How many unforced writes survive.
        keep: usize,
    },
    /// A message is lost. On a FIFO channel, all messages behind it on the same connection are lost too, and the
    /// connection closes.
    Drop {
        /// Its sender.
        from: NodeId,
        /// Its receiver.
        to: NodeId,
        /// Its content.
        message: P::Message,
    },
    /// A message is duplicated. The copy has to arrive by the same time as the original. Not possible on FIFO channels.
    Duplicate {
        /// Its sender.
        from: NodeId,
        /// Its receiver.
        to: NodeId,
        /// Its content.
        message: P::Message,
    },
    /// One tick of real time passes. Only possible if time is bounded.
    Tick,
    /// A clock gains or loses one tick. Only possible if drift is bounded, and only as often as the bound allows.
    Slip(NodeId, ClockSlip),
    /// A node loses its memory. The first `keep` of its unforced writes survive.
    Crash {
        /// The node.
        node: NodeId,
        /// How many unforced writes survive.
        keep: usize,
    },
    /// A node loses its memory and its disk.
    Wipe(NodeId),
    /// A node's process is paused. Its clock keeps running, and messages to it wait. If pauses are bounded, a node that
    /// resumed can't be paused again before the next tick.
    Pause(NodeId),
    /// A paused node resumes.
    Resume(NodeId),
    /// A link is cut in one direction. Messages on it wait until it's healed, unless they're dropped.
    Cut {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
    },
    /// A link is healed in one direction.
    Heal {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
    },
}

/// The kind of an action, for filtering and counting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "each is an action or a step of the same name")]
pub enum ActionKind {
    Deliver,
    Disconnect,
    Fire,
    Invoke,
    Restart,
    Drop,
    Duplicate,
    Tick,
    Slip,
    /// Between steps or during one.
    Crash,
    Wipe,
    Pause,
    Resume,
    Cut,
    Heal,
}

impl<P: Vocabulary> Action<P> {
    /// The action's kind.
    pub fn kind(&self) -> ActionKind {
        match self {
            Action::Step(Step::Deliver { .. }) => ActionKind::Deliver,
            Action::Step(Step::Disconnect { .. }) => ActionKind::Disconnect,
            Action::Step(Step::Fire { .. }) => ActionKind::Fire,
            Action::Step(Step::Invoke { .. }) => ActionKind::Invoke,
            Action::Step(Step::Restart(_)) => ActionKind::Restart,
            Action::Drop { .. } => ActionKind::Drop,
            Action::Duplicate { .. } => ActionKind::Duplicate,
            Action::Tick => ActionKind::Tick,
            Action::Slip(..) => ActionKind::Slip,
            Action::Crash { .. } | Action::CrashDuring { .. } => ActionKind::Crash,
            Action::Wipe(_) => ActionKind::Wipe,
            Action::Pause(_) => ActionKind::Pause,
            Action::Resume(_) => ActionKind::Resume,
            Action::Cut { .. } => ActionKind::Cut,
            Action::Heal { .. } => ActionKind::Heal,
        }
    }
}

/// One step of one node, which runs its handler.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Step<P: Vocabulary> {
    /// A message arrives. On a FIFO channel, it has to be the first one.
    Deliver {
        /// Its sender.
        from: NodeId,
        /// Its receiver.
        to: NodeId,
        /// Its content.
        message: P::Message,
    },
    /// A node learns that its FIFO connection to a peer is lost. Everything that was sent before has already arrived.
    Disconnect {
        /// The peer.
        from: NodeId,
        /// The node that learns it.
        to: NodeId,
    },
    /// A timer expires.
    Fire {
        /// The node.
        node: NodeId,
        /// The timer.
        timer: P::Timer,
    },
    /// A client receives a request.
    Invoke {
        /// The client.
        client: NodeId,
        /// The request.
        request: P::Request,
    },
    /// A node that is down starts from its disk.
    Restart(NodeId),
}

impl<P: Vocabulary> Step<P> {
    /// The node whose handler runs.
    pub fn node(&self) -> NodeId {
        match self {
            Step::Deliver { to, .. } | Step::Disconnect { to, .. } => *to,
            Step::Fire { node, .. } | Step::Restart(node) => *node,
            Step::Invoke { client, .. } => *client,
        }
    }
}

/// One thing that happened during an action. A [`Trace`](crate::Trace) lists them in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TraceEvent<P: Vocabulary> {
    /// A node started. Its effects follow.
    Booted(NodeId),
    /// A message was delivered. The receiver's effects follow.
    Delivered {
        /// Its sender.
        from: NodeId,
        /// Its receiver.
        to: NodeId,
        /// Its content.
        message: P::Message,
    },
    /// A node learned that a FIFO connection is lost.
    Disconnected {
        /// The node that learned it.
        node: NodeId,
        /// The other end.
        peer: NodeId,
    },
    /// A timer expired.
    Fired {
        /// The node.
        node: NodeId,
        /// The timer.
        timer: P::Timer,
    },
    /// A client received a request.
    Invoked {
        /// The client.
        client: NodeId,
        /// The request.
        request: P::Request,
    },
    /// A message was sent.
    Sent {
        /// Its sender.
        from: NodeId,
        /// Its receiver.
        to: NodeId,
        /// Its content.
        message: P::Message,
    },
    /// A message was lost.
    Lost {
        /// Its sender.
        from: NodeId,
        /// Its receiver.
        to: NodeId,
        /// Its content.
        message: P::Message,
        /// The reason.
        why: LossReason,
    },
    /// A message was duplicated.
    Duplicated {
        /// Its sender.
        from: NodeId,
        /// Its receiver.
        to: NodeId,
        /// Its content.
        message: P::Message,
    },
    /// A FIFO connection closed. `to` learns this once it has received everything that was sent before.
    Closed {
        /// The other end.
        from: NodeId,
        /// The node that learns it.
        to: NodeId,
    },
    /// A node changed its disk.
    Wrote {
        /// The node.
        node: NodeId,
        /// The change.
        write: P::Write,
        /// Whether it was forced, so that a crash can't lose it.
        forced: bool,
    },
    /// A timer was set.
    Armed {
        /// The node.
        node: NodeId,
        /// The timer.
        timer: P::Timer,
        /// How long it runs, in ticks of the node's clock.
        after: After,
    },
    /// A timer was canceled before it expired.
    Disarmed {
        /// The node.
        node: NodeId,
        /// The timer.
        timer: P::Timer,
    },
    /// A client answered its oldest open request.
    Replied {
        /// The client.
        client: NodeId,
        /// The reply.
        reply: P::Reply,
    },
    /// A node reported something to observers.
    Noted {
        /// The node.
        node: NodeId,
        /// The note.
        note: P::Note,
    },
    /// A node crashed.
    Crashed {
        /// The node.
        node: NodeId,
        /// How many unforced writes were lost. 0 if the whole disk is gone.
        lost_writes: usize,
        /// Whether its disk is gone too.
        wiped: bool,
    },
    /// A node was paused.
    Paused(NodeId),
    /// A paused node resumed.
    Resumed(NodeId),
    /// One direction of a link was cut.
    Cut {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
    },
    /// One direction of a link was healed.
    Healed {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
    },
}

/// Why an action isn't possible in a world.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Display)]
#[display("{}", self.text())]
pub enum Refusal {
    /// The cluster has no such member.
    NoSuchNode(NodeId),
    /// A node has no link to itself.
    SameNode(NodeId),
    /// The node is down.
    Down(NodeId),
    /// The node is not down.
    NotDown(NodeId),
    /// The node is paused.
    Paused(NodeId),
    /// The node is not paused.
    NotPaused(NodeId),
    /// Only clients receive requests.
    NotAClient(NodeId),
    /// This protocol's clients can't crash.
    ReliableClient(NodeId),
    /// No such message is in flight on this link.
    NotInFlight {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
    },
    /// Something else comes first on this FIFO channel.
    NotAtHead {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
    },
    /// Messages on a FIFO channel can't be duplicated.
    Fifo {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
    },
    /// The link is cut.
    LinkCut {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
    },
    /// The link is not cut.
    NotCut {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
    },
    /// The timer isn't set.
    NotArmed(NodeId),
    /// The timer's minimum time hasn't passed.
    TooEarly(NodeId),
    /// This world has no time, or its clocks don't drift.
    NoTime,
    /// Something has to happen before time can go on: a message, a timer or the end of a pause is due.
    Overdue,
    /// The clock slipped too recently for the bound on drift.
    SlippedRecently(NodeId),
    /// Pauses are bounded and the node has just resumed, so it has to run until the next tick.
    PausedRecently(NodeId),
    /// The step has fewer effects than the action says, or the node has fewer unforced writes.
    BeyondEnd(NodeId),
}

impl Refusal {
    /// The reason as text for people: the message `refusal-…` in the text catalog.
    pub fn text(&self) -> Text {
        let node = |id: &str, node: &NodeId| Text::new(id).with("node", *node);
        let link = |id: &str, from: &NodeId, to: &NodeId| Text::new(id).with("from", *from).with("to", *to);
        match self {
            Refusal::NoSuchNode(id) => node("refusal-no-such-node", id),
            Refusal::SameNode(id) => node("refusal-same-node", id),
            Refusal::Down(id) => node("refusal-down", id),
            Refusal::NotDown(id) => node("refusal-not-down", id),
            Refusal::Paused(id) => node("refusal-paused", id),
            Refusal::NotPaused(id) => node("refusal-not-paused", id),
            Refusal::NotAClient(id) => node("refusal-not-a-client", id),
            Refusal::ReliableClient(id) => node("refusal-reliable-client", id),
            Refusal::NotInFlight { from, to } => link("refusal-not-in-flight", from, to),
            Refusal::NotAtHead { from, to } => link("refusal-not-at-head", from, to),
            Refusal::Fifo { from, to } => link("refusal-fifo", from, to),
            Refusal::LinkCut { from, to } => link("refusal-link-cut", from, to),
            Refusal::NotCut { from, to } => link("refusal-not-cut", from, to),
            Refusal::NotArmed(id) => node("refusal-not-armed", id),
            Refusal::TooEarly(id) => node("refusal-too-early", id),
            Refusal::NoTime => Text::new("refusal-no-time"),
            Refusal::Overdue => Text::new("refusal-overdue"),
            Refusal::SlippedRecently(id) => node("refusal-just-adjusted", id),
            Refusal::PausedRecently(id) => node("refusal-just-resumed", id),
            Refusal::BeyondEnd(id) => node("refusal-beyond-end", id),
        }
    }
}

impl core::error::Error for Refusal {}
