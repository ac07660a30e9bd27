//! What survives a crash: a log of records, and the state that follows from them.
//!
//! Records are forced where the papers force them. A crash can lose the other ones, together with all unforced
//! records after them.

use quorum_common::{
    SmallMap,
    session::{Call, Serial, is_zero},
};
use quorum_kernel::{NodeId, SharedVec, inspect::newest};
use serde::Serialize;

use super::{
    bank::{OPENING, Transfer},
    transaction::{Decision, TxId},
};

/// A node's disk: the log, and the state that a restart would otherwise compute from it.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    /// How many times a coordinator or client has started.
    #[serde(skip_serializing_if = "is_zero")]
    pub boots: u32,
    /// Every record except [`Record::Boot`], in order. The log is never truncated.
    #[serde(serialize_with = "newest")]
    pub log: SharedVec<Record>,
    /// On a participant: transactions that it voted yes on, and whose outcome it doesn't know.
    pub in_doubt: SmallMap<TxId, Prepared>,
    /// On a participant: the outcome of every finished transaction. It isn't shown, because the log has the same
    /// information.
    #[serde(skip)]
    pub ended: SmallMap<TxId, Decision>,
    /// On a participant: the sum of all committed changes to its account.
    pub committed_change: i64,
    /// On the coordinator: commits without an end record.
    pub committing: SmallMap<TxId, Transfer>,
}

/// A log record. Each one is a change to the disk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Record {
    /// Coordinator and clients: the node has started once more.
    Boot,
    /// Participant: ready to commit, and waiting for the decision. Forced before it votes yes.
    Prepared { tx: TxId, prepared: Prepared },
    /// Participant: committed. This changes the balance. Forced before it acknowledges the commit.
    Committed(TxId),
    /// Participant and coordinator: aborted. Not forced, because a missing record means the same.
    Aborted(TxId),
    /// Coordinator: this record commits the transaction. Forced before any participant is told.
    Commit {
        tx: TxId,
        /// The client's request. If the client repeats it, it has to get the same answer.
        call: Call<Transfer>,
    },
    /// Coordinator: all participants have acknowledged the commit, so it can be forgotten. Not forced, because without
    /// this record they're just told again.
    End(TxId),
    /// Coordinator, with presumed commit: it's about to ask for votes. Forced, and means "aborted" after a crash.
    Collecting { tx: TxId, transfer: Transfer },
    /// Coordinator: an abort that the participants have to acknowledge. Forced unless there's a collecting record.
    Abort { tx: TxId, transfer: Transfer },
    /// Coordinator, with three phases: all have voted yes. Forced before any participant is told.
    PreCommit { tx: TxId, call: Call<Transfer> },
    /// Participant, with three phases: it's pre-committed or pre-aborted, and stays so. Forced before it says so.
    Leans(TxId, Decision),
}

impl Record {
    pub fn transaction(&self) -> Option<TxId> {
        match self {
            Record::Boot => None,
            Record::Prepared { tx, .. }
            | Record::Commit { tx, .. }
            | Record::Committed(tx)
            | Record::Aborted(tx)
            | Record::End(tx)
            | Record::Collecting { tx, .. }
            | Record::Abort { tx, .. }
            | Record::PreCommit { tx, .. }
            | Record::Leans(tx, _) => Some(*tx),
        }
    }
}

/// What a participant needs to know to finish a transaction that it voted yes on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Prepared {
    /// The amount that a commit adds to the account. Negative for the payer.
    pub delta: i64,
    pub peer: NodeId,
}

impl Disk {
    /// Appends a record and applies it.
    pub fn write(&mut self, record: &Record) {
        match record {
            Record::Boot => {
                self.boots += 1;
                return;
            }
            Record::Prepared { tx, prepared } => drop(self.in_doubt.insert(*tx, *prepared)),
            Record::Committed(tx) => {
                self.committed_change += self.in_doubt.remove(tx).map_or(0, |prepared| prepared.delta);
                self.ended.insert(*tx, Decision::Commit);
            }
            Record::Aborted(tx) => {
                self.in_doubt.remove(tx);
                self.ended.insert(*tx, Decision::Abort);
            }
            Record::Commit { tx, call } => drop(self.committing.insert(*tx, call.command)),
            Record::End(tx) => drop(self.committing.remove(tx)),
            Record::Collecting { .. } | Record::Abort { .. } | Record::PreCommit { .. } | Record::Leans(..) => {}
        }
        self.log.push(record.clone());
    }

    /// The requests that the coordinator has committed, oldest first.
    pub fn commits(&self) -> impl Iterator<Item = (NodeId, Serial)> {
        self.log.iter().filter_map(|record| match record {
            Record::Commit { call, .. } => Some((call.client, call.serial)),
            _ => None,
        })
    }

    /// Each transaction's newest record.
    pub fn newest_records(&self) -> SmallMap<TxId, &Record> {
        self.log.iter().filter_map(|record| Some((record.transaction()?, record))).collect()
    }

    /// With three phases: whether an undecided transaction is pre-committed or pre-aborted.
    pub fn leaning(&self, tx: TxId) -> Option<Decision> {
        match self.log.iter().rev().find(|record| record.transaction() == Some(tx))? {
            Record::PreCommit { .. } => Some(Decision::Commit),
            Record::Leans(_, decision) => Some(*decision),
            _ => None,
        }
    }

    /// The balance of a participant's account.
    pub fn balance(&self) -> i64 {
        OPENING + self.committed_change
    }

    /// The state of a transaction according to a participant's log, or `None` if the log doesn't mention it.
    pub fn state_of(&self, tx: TxId) -> Option<TransactionState> {
        let ended = self.ended.get(&tx).map(|decision| TransactionState::Ended(*decision));
        ended.or_else(|| self.in_doubt.get(&tx).map(|prepared| TransactionState::InDoubt(*prepared)))
    }
}

/// The state of a transaction, according to a participant's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TransactionState {
    /// It voted yes, and doesn't know the outcome (the *uncertainty period*).
    InDoubt(Prepared),
    /// It knows the outcome.
    Ended(Decision),
}
