//! Paxos for a single decision: any server can propose a value, and one of them is chosen forever.
//!
//! The protocol follows Leslie Lamport, “Paxos Made Simple”, 2001. Section numbers and quotations refer to that paper,
//! here and in the code. Its *proposal numbers* are called *ballots* here, as in Lamport's earlier “The Part-Time
//! Parliament”.
//!
//! # Reading the code
//!
//! The algorithm is at the top of this folder. Start with `dispatch.rs`, which passes each input to `proposer.rs`,
//! `acceptor.rs` or `learner.rs`. `spec/` has the properties, the buggy variants and the searches. `view/` has what the
//! lab shows, and the conditions that lessons can check.
//!
//! # What it's for
//!
//! Several servers have to agree on one value. Messages can get lost or delayed, and servers can restart. Still, there
//! must be only one answer, and it must be a value that someone proposed (§2.1):
//!
//! - "Only a value that has been proposed may be chosen,
//! - Only a single value is chosen, and
//! - A process never learns that a value has been chosen unless it actually has been."
//!
//! This module makes only one such decision. A replicated log needs one for each of its positions (§3).
//!
//! # Roles (§2.1)
//!
//! *Proposers* propose values, *acceptors* choose one of them, and *learners* find out which one it is. By default,
//! every server has all three roles. The settings `proposers` and `acceptors` separate them: only the first servers
//! propose, only the last ones accept, and all of them learn. Clients send their values to proposers: `propose A`.
//!
//! There's no election. Any proposer can start at any time, even if others are active. That costs messages, but never
//! safety. (The paper elects a leader among the proposers, because that helps to make progress (§2.5). Safety doesn't
//! depend on it (§2.4).)
//!
//! # Chosen by a majority (§2.2)
//!
//! A value is *chosen* when a majority of the acceptors has accepted it in the same ballot, even if no server knows
//! that yet.
//!
//! A single acceptor would be simpler. But if it fails, nothing can be chosen. With several acceptors, it isn't enough
//! that each one accepts the first value it gets, because three acceptors could then accept three different values. So
//! an acceptor must be able to accept more than once, and proposals need numbers. These are the *ballots*.
//!
//! A ballot consists of a round and the proposer's ID, and ballots are compared in this order ([`Ballot`]). So no two
//! proposers share a ballot, and of any two ballots, one is higher.
//!
//! # Two phases (§2.2): `proposer.rs`, `acceptor.rs`
//!
//! ```text
//! proposer                                                     acceptors
//!    │── Prepare(ballot) ────────────────────────────────────▶│  promises to accept nothing below this ballot
//!    │◀───────────── Promise(ballot, last accepted proposal) ─│
//!    │   a majority: use the value accepted in the highest ballot, or its own if there is none
//!    │── Accept(ballot, value) ──────────────────────────────▶│  accepts, unless it has promised a higher ballot
//!    │◀──────────────────────────────────── Accepted(ballot) ─│
//!    │   a majority: the value is chosen
//!    │── Chosen(value) ─────────────────────────────────────▶ learners
//! ```
//!
//! Why is this safe? Say a majority has accepted A in ballot 1.n1, so A is chosen. Every later ballot needs promises
//! from a majority, and any two majorities share an acceptor. This acceptor has accepted A, and reports it with its
//! promise. Could a promise report another value, from a higher ballot? No, because the ballots in between had to
//! propose A for the same reason. So the new ballot proposes A again (P2c; the proof is by induction over ballots).
//!
//! And what if the shared acceptor made its promise *before* A reached it? Then it had promised to reject A, so A
//! wasn't chosen.
//!
//! So in the second phase, a proposer can't propose its own value if the promises report another one. This rule, called
//! *adoption*, is what keeps a chosen value chosen.
//!
//! # What survives a crash: [`Disk`]
//!
//! An acceptor stores its highest promise and the last proposal that it accepted. It forces them to disk before it
//! answers: "An acceptor records its intended response in stable storage before actually sending the response" (§2.5).
//!
//! A proposer stores its highest round, and forces it to disk before it asks for promises: "Each proposer remembers (in
//! stable storage) the highest-numbered proposal it has tried to issue" (§2.5).
//!
//! Everything else can be lost, because a proposer can abandon a ballot at any time.
//!
//! # Learning (§2.3): `learner.rs`
//!
//! Acceptors answer the proposer of the ballot. So each proposer is the "distinguished learner" of its own ballots, and
//! tells all other servers which value was chosen. If this message is lost, a server can find out by proposing a value
//! itself, because its ballot adopts the chosen one.
//!
//! # Progress (§2.4)
//!
//! Two proposers can stop each other forever: each one starts a higher ballot before the other gets through its second
//! phase. An acceptor that rejects a ballot says which higher ballot it has promised ([`Message::Nack`]). The proposer
//! then gives up and *backs off* for a random time, which tends to get longer with every failure. Sooner or later, one
//! of them has enough time to finish. If you turn off the setting `backoff`, you can watch the duel.
//!
//! # What Paxos guarantees: `spec/mod.rs`, `spec/mutants.rs`
//!
//! The safety requirements of §2.1 and the invariants of §2.2 hold under all faults except the loss of a disk. Each
//! buggy variant (a *mutant*) drops one rule and breaks one of these properties. `tests/paxos/variants.rs` has a run for
//! each.
//!
//! # Limits
//!
//! - There's only one decision per run, no log, and no distinguished proposer.
//! - An acceptor answers a Prepare again if it comes twice, although in §2.2 it only answers higher ballots. So
//!   repeated requests do no harm, and a lost answer can be sent again. This relies on every proposer having its own
//!   ballots, as §2.5 requires. With the paper's strict comparison, shared ballots would happen to do no harm.
//! - An acceptor that accepts a ballot can't accept lower ones afterwards, as if it had promised it. §2.2 can be read
//!   differently, but Lamport's TLA+ specification can't.
//! - A proposer asks all acceptors, although the paper only asks a majority. Lost messages aren't repeated within a
//!   ballot. After a while, the proposer gives up and starts another one.
//! - A single rejection ends a ballot, even if the other acceptors could still form a majority.
//! - Servers keep the chosen value only in memory, and nobody repeats it to them. After a restart, they learn it by
//!   proposing a value.
//! - A server that loses its disk forgets promises and accepted values that others rely on. Paxos guarantees nothing in
//!   that case.
//! - A forced write is either completely on disk or not at all. Torn and corrupt writes aren't modeled.

mod acceptor;
mod ballot;
mod config;
mod disk;
mod dispatch;
mod endurance;
mod learner;
mod message;
mod proposer;
mod spec;
mod state;
mod view;

use quorum_common::client::{self, Client, Replicated};
use quorum_kernel::{Effects, Members, NodeId, Protocol};

pub use ballot::{Ballot, Proposal, Round, Value};
pub use config::Config;
pub use disk::{Disk, Write};
pub use message::{Message, Nack, Note, Promise, Propose, Reply, Timer};
pub use spec::ghost::Ghost;
pub use state::{Accepting, Phase, Preparing, Server, State};
pub use view::predicate::Predicate;

use crate::Handler;

/// Paxos for a single decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Paxos {}

impl Protocol for Paxos {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Propose;
    type Reply = Value;
    type Note = Note;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Disk, write: &Write) {
        disk.write(write);
    }

    quorum_common::with_clients!(boot_client);
}

/// After a restart, a client can reuse its serial numbers, because every question has the same answer. So it doesn't
/// store anything.
fn boot_client(config: &Config, id: NodeId, _: &mut Effects<'_, Paxos>) -> Client<Propose> {
    Client::new(id, 1, NodeId::server((id.number() - 1) % config.proposers + 1))
}

impl Replicated for Paxos {
    quorum_common::client_messages!();

    fn entry_servers(config: &Config) -> u8 {
        config.proposers
    }
}

impl From<Reply> for client::Reply<Value> {
    fn from(Reply { serial, value }: Reply) -> Self {
        Self::done(serial, value)
    }
}
