//! The types of the values that actions, effects and traces carry.

use core::{
    fmt::{Debug, Display},
    hash::Hash,
};

/// The types of the values that actions, effects and traces carry. Every [`Protocol`](crate::Protocol) is a vocabulary
/// with its own types. The only other one is `quorum_sim::Erased`, which stands in for any protocol.
pub trait Vocabulary: Copy + Eq + Ord + Hash + Debug + Send + Sync + 'static {
    /// See [`Protocol::Write`](crate::Protocol::Write).
    type Write: Clone + Eq + Debug;
    /// See [`Protocol::Message`](crate::Protocol::Message).
    type Message: Clone + Eq + Debug;
    /// See [`Protocol::Timer`](crate::Protocol::Timer).
    type Timer: Clone + Ord + Hash + Debug + Display;
    /// See [`Protocol::Request`](crate::Protocol::Request).
    type Request: Clone + Ord + Hash + Debug + Display;
    /// See [`Protocol::Reply`](crate::Protocol::Reply).
    type Reply: Clone + Eq + Debug;
    /// See [`Protocol::Note`](crate::Protocol::Note).
    type Note: Clone + Eq + Debug;
}
