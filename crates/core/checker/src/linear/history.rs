//! Histories of client operations.

use core::fmt;

use quorum_kernel::CompactSort;

/// One operation: a client's call, and the return if there was one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation<C, R> {
    /// The client's name.
    pub client: String,
    /// The time of the call. Any unit works, because only the order counts.
    pub call: u64,
    /// What the client asked for.
    pub request: C,
    /// The time of the return, and the answer. `None` if it never returned: then it may have taken effect at any time
    /// since the call, or never.
    pub reply: Option<(u64, R)>,
}

/// A history that can be checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History<C, R> {
    operations: Vec<Operation<C, R>>,
}

/// Why a history is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BadHistory {
    /// The operation with this index returns before it's called.
    ReturnsBeforeCall(usize),
    /// The second of these operations is called before the first one of the same client has returned. Each thread needs
    /// its own client name.
    Overlaps(usize, usize),
}

impl fmt::Display for BadHistory {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            BadHistory::ReturnsBeforeCall(at) => write!(f, "operation {at} returns before it is called"),
            BadHistory::Overlaps(first, second) => write!(
                f,
                "operation {second} is called before operation {first} of the same client has returned: a client does \
                 one thing at a time, so give each of its threads a name of its own"
            ),
        }
    }
}

impl core::error::Error for BadHistory {}

impl<C, R> History<C, R> {
    /// Creates a history from operations in any order.
    ///
    /// # Errors
    /// If an operation returns before it's called, or if two operations of a client overlap.
    pub fn new(operations: Vec<Operation<C, R>>) -> Result<Self, BadHistory> {
        let returns = |operation: &Operation<C, R>| operation.reply.as_ref().map(|(at, _)| *at);
        let mut by_client: Vec<usize> = (0..operations.len()).collect();
        by_client.compact_sort_by_key(|at| {
            (&operations[*at].client, operations[*at].call, returns(&operations[*at]).is_none())
        });
        let backwards = |operation| returns(operation).is_some_and(|returned| returned < operation.call);
        if let Some(at) = operations.iter().position(backwards) {
            return Err(BadHistory::ReturnsBeforeCall(at));
        }
        for pair in by_client.windows(2) {
            let (first, second) = (&operations[pair[0]], &operations[pair[1]]);
            if first.client == second.client && returns(first).is_some_and(|returned| second.call < returned) {
                return Err(BadHistory::Overlaps(pair[0], pair[1]));
            }
        }
        Ok(Self { operations })
    }

    /// The operations, in the order in which they were given.
    pub fn operations(&self) -> &[Operation<C, R>] {
        &self.operations
    }
}
