//! The faults that a protocol has to work through, without any repair.

use core::fmt;

use crate::{NodeId, Protocol};

/// One fault that lasts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LastingFault {
    /// A server crashes, and stays down.
    Dead(NodeId),
    /// A server can send, but receives nothing.
    Deaf(NodeId),
    /// A server can receive, but nothing that it sends arrives.
    Mute(NodeId),
    /// A server restarts with an empty disk.
    NewDisk(NodeId),
    /// A link is cut.
    Cut {
        /// The node whose messages are lost.
        from: NodeId,
        /// The other end.
        to: NodeId,
        /// Whether the messages in the other direction are lost too.
        both: bool,
    },
    /// Every message takes up to this many milliseconds, and at least half as many.
    Slow(u32),
}

impl LastingFault {
    /// The names of the kinds of faults.
    pub const KINDS: [&str; 6] = ["dead", "cut", "deaf", "mute", "new-disk", "slow"];

    /// One of the [`KINDS`](Self::KINDS).
    pub fn kind(self) -> &'static str {
        Self::KINDS[match self {
            Self::Dead(_) => 0,
            Self::Cut { .. } => 1,
            Self::Deaf(_) => 2,
            Self::Mute(_) => 3,
            Self::NewDisk(_) => 4,
            Self::Slow(_) => 5,
        }]
    }

    /// The server that's dead, deaf or mute.
    pub fn unreachable(self) -> Option<NodeId> {
        if let Self::Dead(id) | Self::Deaf(id) | Self::Mute(id) = self { Some(id) } else { None }
    }

    /// Whether it cuts the link between a node that's `one` and a node that's `other`, in either direction.
    pub fn cuts(self, one: impl Fn(NodeId) -> bool, other: impl Fn(NodeId) -> bool) -> bool {
        matches!(self, Self::Cut { from, to, .. } if one(from) && other(to) || one(to) && other(from))
    }
}

impl fmt::Display for LastingFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Dead(id) | Self::Deaf(id) | Self::Mute(id) | Self::NewDisk(id) => write!(f, "{} {id}", self.kind()),
            Self::Cut { from, to, both } => write!(f, "cut {from}{}{to}", if *both { '|' } else { '>' }),
            Self::Slow(ms) => write!(f, "slow {ms}ms"),
        }
    }
}

/// Lasting faults that a cluster with the configuration `C` doesn't survive.
#[derive(Debug)]
pub struct Limit<C> {
    /// The ID of the text that explains it in the index of systems, such as `kafka-needs-controller`.
    pub id: &'static str,
    /// Whether a fault is one of them.
    pub covers: fn(&C, LastingFault) -> bool,
}

/// What a protocol achieves while one fault lasts. It has to work through every [`LastingFault`] that no limit covers:
/// each client gets its requests done, and each [`Eventually`](crate::Mode::Eventually) property becomes true.
#[derive(Debug)]
pub struct Endurance<P: Protocol> {
    /// What each client sends, in this order and again and again. It repeats a request that has failed.
    pub requests: &'static [&'static str],
    /// The faults that it doesn't survive.
    pub limits: &'static [Limit<P::Config>],
    /// How long its messages can take, in milliseconds. `None` if its timeouts adapt to any network.
    pub latency_ms: Option<u32>,
    /// The properties that only become true after a repair, because they're about every server.
    pub after_repairs: &'static [&'static str],
    /// Whether this reply means that a request has failed.
    pub is_error: fn(&P::Reply) -> bool,
    /// The same for a note in the step that replies.
    pub gives_up: fn(&P::Note) -> bool,
}

impl<P: Protocol> Endurance<P> {
    /// A protocol without limits, whose requests never fail. Use it as the base of a struct update.
    pub const NEW: Self = Self {
        requests: &[],
        limits: &[],
        latency_ms: None,
        after_repairs: &[],
        is_error: |_| false,
        gives_up: |_| false,
    };
}
