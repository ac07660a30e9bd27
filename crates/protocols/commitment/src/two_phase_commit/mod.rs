//! Two-phase commit: several servers carry out a transaction together, or none of them does.
//!
//! Based on Jim Gray, “Notes on Data Base Operating Systems”, 1978; Philip Bernstein, Vassos Hadzilacos and Nathan
//! Goodman, “Concurrency Control and Recovery in Database Systems”, 1987, chapter 7 (“BHG” below); and C. Mohan, B.
//! Lindsay and R. Obermarck, “Transaction Management in the R* Distributed Database Management System”, 1986 (“R*”
//! below). This is the variant of R* called *presumed abort* (§3). `lessons/chapters/two-phase-commit/en.md`
//! explains it.
//!
//! # Reading the code
//!
//! The algorithm is at the top of this folder. Start with `coordinator.rs`, then read `participant.rs`. `drafts.rs` has
//! the code that only buggy variants run. `spec/` has the properties, the buggy variants and the searches. `view/` has
//! what the lab shows, and the conditions that lessons can check. `game/` has the board.
//!
//! Settings add a line for each lock and retries (`locks.rs`), the other presumptions (`presumption.rs`) and a third phase
//! (`pre_commit.rs`).
//!
//! `docs/two-phase-commit-crashes.md` lists what happens, and which servers are blocked, after a crash at every point
//! of a transfer.
//!
//! # Where each part is from
//!
//! | part | source |
//! |---|---|
//! | the two phases | R* §2.1, BHG §7.4 |
//! | recovery, in `boot` | R* §2.2 |
//! | presumed abort, and participants that only read | R* §3 |
//! | the uncertainty period, and why no safe protocol avoids blocking if messages can be lost | BHG §7.3 |
//! | cooperative termination | BHG §7.4 |
//!
//! Presumed abort needs transaction IDs that are never used twice. So the coordinator counts its starts on disk, and
//! makes the count part of the ID ([`TxId`]).
//!
//! # Audits
//!
//! `audit` adds up all accounts under strict two-phase locking. Meanwhile other audits can read, but transfers are
//! refused.
//!
//! ```text
//! coordinator            participants
//!     │── Read ─────────────▶ │   one after the other: lock the account against transfers
//!     │ ◀───────── Balance ───│
//!     │── Release ──────────▶ │   all at once: release the lock
//!     │ ◀───────────── Yes ───│   I held it until now
//! ```
//!
//! Read locks are only in memory, so a crash loses them. A participant that lost its lock answers no, and the audit is
//! aborted.
//!
//! # Clients: `client.rs`
//!
//! A client asks over a connection ([`Channel::Fifo`]), and asks again with the same number if the connection is lost.
//! The coordinator remembers how each client's newest request ended. The number is part of the commit record, so a
//! crash loses no commit. Without a commit record, every earlier attempt was aborted, and trying again is safe. So a
//! transfer happens once, and a client that is told “aborted” can rely on it.
//!
//! # Properties: `spec/mod.rs`, and bugs that break them: `spec/mutants.rs`
//!
//! We check BHG's five properties of atomic commitment, AC1 to AC5, and those of a bank: no money is lost or created,
//! no account is overdrawn, and clients get correct answers.
//!
//! # Caveats
//!
//! - **Servers must not receive a message twice.** R* uses connections, so it doesn't have to force the abort record of
//!   a no vote. If the network duplicates messages, a participant can vote no, crash, forget its vote, get the question
//!   again and vote yes, and the yes can overtake the no. The setting `forces-no` forces that record. It costs one
//!   write per no vote, and makes duplicates harmless, so they're then part of the fault model.
//! - A participant that hasn't voted and is asked for the outcome by the other participant aborts, and forces that
//!   record, because the question for its own vote may still be on the way. R* has no such inquiry between
//!   participants, and BHG forces all records.
//! - Logs are never truncated, because a participant has to be able to tell the other one how a transaction ended.
//! - A lock covers a whole account, and a transfer has exactly two participants.
//! - The coordinator is a single server, and no other server can replace it. Three-phase commit, and commit on top of
//!   consensus (Gray and Lamport, “Consensus on Transaction Commit”, 2006), solve that problem.
//! - A server that loses its disk (a wipe) forgets what it promised, so the properties don't have to hold then.
//! - An operator can end a transaction at one participant, with `commit B T1.1` or `abort B T1.1` ([`Resolution`]).
//!   Nothing checks that against the coordinator's decision, so the properties don't cover runs with these requests.

mod bank;
mod cases;
mod client;
mod config;
mod coordinator;
mod disk;
mod drafts;
mod endurance;
mod game;
mod locks;
mod message;
mod participant;
mod pre_commit;
mod presumption;
mod spec;
mod transaction;
mod view;

use quorum_kernel::{Channel, Effects, Input, Members, NodeId, Protocol};
use serde::Serialize;

use crate::Handler;

pub use bank::{Account, OPENING, Request, Resolution, Transfer};
pub use client::Client;
pub use config::Config;
pub use coordinator::{Collecting, Coordinator};
pub use disk::{Disk, Prepared, Record, TransactionState};
pub use message::{Message, Note, Outcome, Timer, Vote};
pub use participant::Participant;
pub use spec::ghost::{Attempt, Ghost};
pub use transaction::{Decision, TxId};
pub use view::predicate::Predicate;

/// The coordinator. All other servers are participants.
pub const COORDINATOR: NodeId = NodeId::server(1);

/// Two-phase commit, for transfers between the accounts of a bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TwoPhaseCommit {}

/// A node's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum State {
    /// The coordinator's memory.
    Coordinator(Coordinator),
    /// A participant's memory.
    Participant(Participant),
    /// A client's memory.
    Client(Client),
}

impl Protocol for TwoPhaseCommit {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Record;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Outcome;
    type Note = Note;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn channel(_: &Config, from: NodeId, to: NodeId) -> Channel {
        // Clients only have a connection to the coordinator.
        let connected = |a: NodeId, b: NodeId| a.is_client() && b == COORDINATOR;
        if connected(from, to) || connected(to, from) { Channel::Fifo } else { Channel::Unordered }
    }

    fn write(disk: &mut Disk, record: &Record) {
        disk.write(record);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if id.is_client() {
            fx.rule("client");
            fx.force(Record::Boot);
            State::Client(Client::new(fx.disk().boots))
        } else if id == COORDINATOR {
            let mut coordinator = Coordinator::default();
            Handler { config, id, state: &mut coordinator, fx }.boot();
            State::Coordinator(coordinator)
        } else {
            let mut participant = Participant::default();
            Handler { config, id, state: &mut participant, fx }.boot();
            State::Participant(participant)
        }
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Coordinator(coordinator) => Handler { config, id, state: coordinator, fx }.step(input),
            State::Participant(participant) => Handler { config, id, state: participant, fx }.step(input),
            State::Client(client) => Handler { config, id, state: client, fx }.step(input),
        }
    }
}
