//! Isolation levels, and what each says about a history.

use crate::Anomaly;

/// What a history is judged by. Each level implies the ones after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    /// Some order that respects real time explains all reads.
    Strict,
    /// Some order explains all reads.
    Serializable,
    /// Each transaction reads a snapshot, which can be old. Two that overlap don't write the same key.
    Snapshot,
    /// Reads only see committed values, and no cycle consists of reads and overwrites (Adya's PL-2).
    ReadCommitted,
}

impl Level {
    /// All levels, the strongest first.
    pub const ALL: [Self; 4] = [Self::Strict, Self::Serializable, Self::Snapshot, Self::ReadCommitted];

    /// Its ID, such as `serializable`.
    pub fn id(self) -> &'static str {
        match self {
            Self::Strict => "strictly-serializable",
            Self::Serializable => "serializable",
            Self::Snapshot => "snapshot-isolation",
            Self::ReadCommitted => "read-committed",
        }
    }
}

/// Whether a level allows a history. Transactions are given by their index in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The transactions can have committed in this order. Those that had no effect aren't in it.
    Allowed(Vec<usize>),
    /// No order explains it.
    Forbidden(Anomaly),
    /// The known dependencies have no cycle, and the search for an order of the other writes ran out of steps.
    OutOfSteps,
    /// The history doesn't say when some transactions began, and the verdict can depend on that.
    UnknownStarts,
}
