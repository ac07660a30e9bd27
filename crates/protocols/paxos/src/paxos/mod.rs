//! Paxos for a single decision: any server can propose a value, and one of them is chosen forever.
//!
//! The protocol follows Leslie Lamport, “Paxos Made Simple”, 2001. Section numbers and quotations refer to that paper,
//! here and in the code. Its *proposal numbers* are called *ballots* here, as in Lamport's earlier “The Part-Time
//! Parliament”. `lessons/chapters/paxos/en.md` explains the algorithm, and why it's safe.
//!
//! # Reading the code
//!
//! The algorithm is at the top of this folder. Start with `dispatch.rs`, which passes each input to `proposer.rs`,
//! `acceptor.rs` or `learner.rs`. `spec/` has the properties, the buggy variants and the searches. `view/` has what the
//! lab shows, and the conditions that lessons can check. `game/` has the board. `drafts.rs` has the buggy variants that
//! have no ballots yet.
//!
//! | in the paper | in the code |
//! |---|---|
//! | the two phases (§2.2) | `proposer.rs`, `acceptor.rs` |
//! | learning (§2.3) | `learner.rs`. Each proposer is the "distinguished learner" of its own ballots. |
//! | progress (§2.4) | After a [`Message::Nack`], a proposer backs off for a random time that tends to grow with every failure. |
//! | unique numbers, stable storage (§2.5) | [`Ballot`], [`Disk`] |
//!
//! # Settings
//!
//! By default, every server has all three roles (§2.1). The settings `proposers` and `acceptors` separate them: only the
//! first servers propose, only the last ones accept, and all of them learn. Clients send their values to proposers:
//! `propose A`. If you turn off the setting `backoff`, you can watch two proposers duel. Without
//! `proposers-accept`, a server that proposes isn't an acceptor. Without `announce`, a proposer only tells its own clients
//! which value is chosen, so each proposer needs a ballot of its own to learn it. Without `accept-again`, an acceptor
//! keeps its first value.
//!
//! # What Paxos guarantees: `spec/mod.rs`, `spec/mutants.rs`
//!
//! The safety requirements of §2.1 and the invariants of §2.2 hold under all faults except the loss of a disk. Each
//! buggy variant (a *mutant*) drops or changes a rule, and breaks one of these properties or gets stuck.
//! `violations/` or `tests/paxos/variants.rs` has a run for each.
//!
//! # Limits
//!
//! - There's only one decision per run, no log, and no distinguished proposer.
//! - An acceptor answers a Prepare again if it comes twice, although in §2.2 it only answers higher ballots. So
//!   repeated requests do no harm, and a lost answer can be sent again. This relies on every proposer having its own
//!   ballots, as §2.5 requires. With the paper's strict comparison, shared ballots would happen to do no harm.
//! - An acceptor that accepts a ballot can't accept lower ones afterwards, as if it had promised it. §2.2 can be read
//!   differently, but Lamport's TLA+ specification can't. The variant `accept-does-not-promise` is that other reading.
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
mod cases;
mod config;
mod disk;
mod dispatch;
mod drafts;
mod endurance;
mod game;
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
