//! Runs the bank from test scripts: transcript formatting and helpers for assertions.

use std::fmt::Write as _;

use quorum_commitment::two_phase_commit::{
    COORDINATOR, Coordinator, Decision, Note, Outcome, Participant, Record, State, TwoPhaseCommit, TxId, Vote,
};
use quorum_kernel::{NodeId, World};
use quorum_testing::scripted::{self, Format};

pub type Harness = scripted::Harness<TwoPhaseCommitFormat>;

/// Both participants have voted yes, and their votes are in flight.
pub const READY: &str =
    "invoke c1 transfer A B 30\ndeliver c1>n1 Request#1\ndeliver n1>n2 Prepare#1\ndeliver n1>n3 Prepare#1";

pub struct TwoPhaseCommitFormat;

impl Format for TwoPhaseCommitFormat {
    type Protocol = TwoPhaseCommit;

    fn written(record: &Record) -> String {
        match record {
            Record::Boot => "the boot count".to_owned(),
            Record::Prepared { tx, prepared } => format!("prepared {tx} {:+}, with {}", prepared.delta, prepared.peer),
            Record::Committed(tx) => format!("committed {tx}"),
            Record::Aborted(tx) => format!("aborted {tx}"),
            Record::Commit { tx, call } => format!("commit {tx} for {} {}", call.client, call.serial),
            Record::End(tx) => format!("end {tx}"),
            other => format!("{other:?}"),
        }
    }

    fn noted(node: NodeId, note: &Note) -> String {
        match note {
            Note::Began { tx, call } => format!("{node} begins {tx}: {}", call.command),
            Note::Audits { tx, client } => format!("{node} begins {tx}: audit for {client}"),
            Note::Voted { tx, vote } => {
                let vote = match vote {
                    Vote::Yes => "yes".to_owned(),
                    Vote::InsufficientFunds => "no, too little".to_owned(),
                    Vote::Locked { by } => format!("no, locked by {by}"),
                    Vote::Late => "no, aborted already".to_owned(),
                };
                format!("{node} votes on {tx}: {vote}")
            }
            Note::Decided { tx, decision: Decision::Commit } => format!("{node} decides {tx}: commit"),
            Note::Decided { tx, decision: Decision::Abort } => format!("{node} decides {tx}: abort"),
            Note::Asks { tx } => format!("{node} asks about {tx}"),
            Note::Forgot { tx } => format!("{node} forgets {tx}"),
            Note::Answered { serial, outcome } => format!("{node} is told of {serial}: {outcome}"),
        }
    }

    fn replied(outcome: &Outcome) -> String {
        outcome.to_string()
    }

    /// One line per server: the coordinator's open transactions, or an account's balance and locks.
    fn logs(world: &World<TwoPhaseCommit>) -> String {
        let mut text = String::new();
        for node in world.servers() {
            let id = node.id;
            let _ = match node.state {
                Some(State::Coordinator(memory)) => writeln!(text, "{id} {}", coordinator(memory)),
                None if id == COORDINATOR => {
                    writeln!(text, "{id} down, commits without end=[{}]", list(node.disk.committing.keys()))
                }
                state => {
                    let role = if state.is_some() { "participant" } else { "down" };
                    let in_doubt = list(node.disk.in_doubt.keys());
                    let _ = write!(text, "{id} {role} holds={} in-doubt=[{in_doubt}]", node.disk.balance());
                    match state {
                        Some(State::Participant(Participant { readers, .. })) if !readers.is_empty() => {
                            writeln!(text, " read-locked=[{}]", list(readers.iter()))
                        }
                        _ => writeln!(text),
                    }
                }
            };
        }
        text
    }
}

fn coordinator(memory: &Coordinator) -> String {
    format!("coordinator collects=[{}] commits=[{}]", list(memory.collecting.keys()), list(memory.committing.keys()))
}

fn list<'a>(transactions: impl Iterator<Item = &'a TxId>) -> String {
    transactions.map(TxId::to_string).collect::<Vec<_>>().join(" ")
}

/// Looks up the cluster's state for assertions.
pub trait Queries {
    /// The participants' balances, starting with n2's.
    fn balances(&self) -> Vec<i64>;
    fn coordinator(&self) -> &Coordinator;
    /// A transaction's outcome according to a participant's log.
    fn ended(&self, number: u8, tx: &str) -> Option<Decision>;
    /// Whether a participant has voted yes on a transaction and doesn't know the decision.
    fn in_doubt(&self, number: u8) -> bool;
    /// Whether a transfer or an audit still locks an account.
    fn is_locked(&self, number: u8) -> bool;
}

impl Queries for Harness {
    fn balances(&self) -> Vec<i64> {
        self.world().servers().skip(1).map(|node| node.disk.balance()).collect()
    }

    fn coordinator(&self) -> &Coordinator {
        match self.world().node(COORDINATOR).state {
            Some(State::Coordinator(memory)) => memory,
            _ => panic!("n1 is down"),
        }
    }

    fn ended(&self, number: u8, tx: &str) -> Option<Decision> {
        self.disk(number).ended.iter().find(|(ended, _)| ended.to_string() == tx).map(|(_, decision)| *decision)
    }

    fn in_doubt(&self, number: u8) -> bool {
        !self.disk(number).in_doubt.is_empty()
    }

    fn is_locked(&self, number: u8) -> bool {
        let reads = match self.world().node(NodeId::server(number)).state {
            Some(State::Participant(memory)) => !memory.readers.is_empty(),
            _ => false,
        };
        reads || self.in_doubt(number)
    }
}
