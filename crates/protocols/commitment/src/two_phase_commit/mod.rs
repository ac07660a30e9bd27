//! Two-phase commit: several servers carry out a transaction together, or none of them does.
//!
//! Based on Jim Gray, “Notes on Data Base Operating Systems”, 1978; Philip Bernstein, Vassos Hadzilacos and Nathan
//! Goodman, “Concurrency Control and Recovery in Database Systems”, 1987, chapter 7 (“BHG” below); and C. Mohan, B.
//! Lindsay and R. Obermarck, “Transaction Management in the R* Distributed Database Management System”, 1986 (“R*”
//! below). This is the variant of R* called *presumed abort* (§3). We describe it in our own words.
//!
//! # Reading the code
//!
//! The algorithm is at the top of this folder. Start with `coordinator.rs`, then read `participant.rs`. `spec/` has the
//! properties, the buggy variants and the searches. `view/` has what the lab shows, and the conditions that lessons can
//! check.
//!
//! # The problem
//!
//! A bank stores each account on a different server. To move 30 from A to B, A's server has to subtract 30 and B's
//! server has to add 30. If only one of them does, money is lost or created. Either server can fail at any moment, and
//! either can have a reason to refuse: the balance is too low, or the account is locked. So they have to agree: all of
//! them *commit*, or all of them *abort*.
//!
//! A majority can't decide this. Consensus reaches a decision even if some servers are down. Here, a single server that
//! can't do its part has to be able to stop all the others, so they have to wait until they've heard from it.
//!
//! # The two phases (R* §2.1, BHG §7.4)
//!
//! ```text
//! coordinator            participants
//!     │── Prepare ──────────▶ │   can you commit?
//!     │                       │   force *prepared*, lock the account
//!     │ ◀────────────── Yes ──│   yes, and I'll do whatever you decide
//!  force *commit*             │         ┐
//!     │── Commit ───────────▶ │         ┘ in doubt: it can't decide on its own
//!     │                       │   force *committed*, update the balance, unlock
//!     │ ◀────────────── Ack ──│
//!  write *end*, forget
//! ```
//!
//! 1. The coordinator asks every participant to *prepare*. A participant that can do its part forces a record to disk
//!    and votes yes. From then on, the decision is out of its hands. A participant that can't do its part votes no and
//!    aborts right away.
//! 2. If all of them vote yes, the coordinator forces a *commit* record. **That write is the commit**: before it, the
//!    transaction can only abort, and after it, the transaction can only commit. Then the coordinator tells the
//!    participants. If one of them votes no or doesn't answer in time, the coordinator aborts.
//!
//! # Which records are forced, and why
//!
//! A crash loses everything in memory, including records that weren't forced to disk. So a server forces a record
//! before it sends a message that it must never forget:
//!
//! | record | server | forced | before the server |
//! |---|---|---|---|
//! | *prepared* | participant | yes | votes yes |
//! | *commit* | coordinator | yes | announces the commit |
//! | *committed* | participant | yes | acknowledges the commit |
//! | *aborted* | both | no | |
//! | *end* | coordinator | no | |
//!
//! # Presumed abort (R* §3)
//!
//! How long does the coordinator have to remember a transaction? It remembers a commit until every participant has
//! acknowledged that the commit is on its disk. After that, no participant will ask about it, and the coordinator
//! writes an *end* record and forgets it. It doesn't remember an abort at all. It announces the abort once, without a
//! forced write and without waiting for acknowledgements. A participant that misses the message will ask, and a
//! coordinator that has no record of a transaction answers that it was aborted.
//!
//! This is only right if the coordinator never forgets a commit too early, and never uses a transaction ID twice.
//! That's why it counts its starts on disk and makes the count part of the ID ([`TxId`]).
//!
//! As a result, an abort costs the coordinator no forced write. A commit costs one forced write at the coordinator and
//! two at each participant.
//!
//! # In doubt
//!
//! Between its yes vote and the decision, a participant is in its *uncertainty period* (BHG §7.3). It can't commit,
//! because another participant may have voted no. It can't abort either, because all of them may have voted yes, and
//! one may already have committed. Meanwhile its account stays locked, and it votes no on every other transfer of that
//! account. (Letting the other transfer wait would require a way to resolve deadlocks. A no vote only costs a retry.)
//!
//! A participant in doubt asks the coordinator, and also the other participant (*cooperative termination*, BHG §7.4).
//! If the other one knows the decision, it passes it on. If it hasn't voted yet, it can still abort, and does. If it's
//! in doubt itself, it can't help. That leaves one bad case: **if the coordinator is down, and every participant that
//! can be reached has voted yes and doesn't know the decision, none of them can decide.** They're *blocked* until the
//! coordinator or a participant that knows the decision comes back. If messages can be lost, no safe protocol can rule
//! this out (BHG §7.3). `docs/two-phase-commit-crashes.md` lists what happens, and which servers are blocked, after a
//! crash at every point of a transfer.
//!
//! # After a crash: `boot` (R* §2.2)
//!
//! The coordinator announces every commit without an end record once more. A participant finds the transactions that
//! it's in doubt about, which also tells it what is locked, and asks for their outcome. Nothing else has to be
//! recovered.
//!
//! # Audits: two-phase locking
//!
//! `audit` adds up all accounts. The coordinator reads one after the other. If each read released its lock at once, a
//! transfer could take money from an account that isn't read yet, and add it to one that is: the sum would be too low,
//! although no read ever met a lock. So an audit keeps every lock until it has read all accounts (*strict two-phase
//! locking*). Meanwhile other audits can read, but transfers are refused.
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
//! aborted. This is how R* §3 treats a participant that has only read: it votes, forces nothing, and isn't told the
//! decision.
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

mod bank;
mod client;
mod config;
mod coordinator;
mod disk;
mod endurance;
mod message;
mod participant;
mod spec;
mod view;

use quorum_kernel::{Channel, Effects, Input, Members, NodeId, Protocol};
use serde::Serialize;

use crate::Handler;

pub use bank::{Account, OPENING, Request, Transfer};
pub use client::Client;
pub use config::Config;
pub use coordinator::{Collecting, Coordinator};
pub use disk::{Disk, Prepared, Record, TransactionState};
pub use message::{Decision, Message, Note, Outcome, Timer, TxId, Vote};
pub use participant::Participant;
pub use spec::ghost::{Attempt, Ghost};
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
        // Clients only talk to the coordinator.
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
