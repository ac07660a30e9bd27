//! Which outcome the coordinator assumes if it has no record. It has to keep the other one until that's acknowledged.

use super::Decision;

/// What's logged and acknowledged. A participant forces an outcome's record if, and only if, it acknowledges that outcome.
#[derive(Clone, Copy, Debug)]
pub struct Presumption {
    /// Whether the coordinator forces a *collecting* record before it asks for votes.
    pub logs_start: bool,
    pub acks_commits: bool,
    pub acks_aborts: bool,
    /// The outcome of a transaction without a record.
    pub presumed: Decision,
}

impl Presumption {
    pub const ABORT: Self =
        Self { logs_start: false, acks_commits: true, acks_aborts: false, presumed: Decision::Abort };
    /// Without its collecting record, a transaction that a crash has interrupted would count as committed.
    pub const COMMIT: Self =
        Self { logs_start: true, acks_commits: false, acks_aborts: true, presumed: Decision::Commit };
    /// The standard protocol of R*.
    pub const NOTHING: Self = Self { acks_aborts: true, ..Self::ABORT };
}
