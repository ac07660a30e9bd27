//! Transactions across two consensus groups, after Corbett et al., "Spanner: Google's Globally-Distributed Database",
//! 2012. Section numbers refer to that paper. One group stores the account x, and the other stores y.
//!
//! # Transactions that write (§4.2.1): `tablet.rs`, `locks.rs`, `client.rs`
//!
//! A client reads under locks, and then starts two-phase commit, with one of the groups as the coordinator. If an older
//! transaction needs a younger one's lock, the younger one aborts and retries (*wound-wait*). Every step is in a group's
//! log, so if the coordinator's leader crashes, its successor finishes the commit.
//!
//! # TrueTime (§3, §4.1.2): `server.rs`
//!
//! A node doesn't know the time, only an interval around its clock that contains it. A commit's timestamp is at least
//! the end of that interval. Nobody hears of the commit until the start of the interval has passed the timestamp
//! (*commit wait*). So a transaction that begins later gets a higher timestamp, whichever clock it uses.
//!
//! # Transactions that only read (§4.1.3, §4.1.4)
//!
//! They read old versions at the end of the client's interval, and take no locks. Any replica can answer, once its
//! group has promised not to use that timestamp or a lower one again, and no prepared write could still get one.
//!
//! # What it guarantees: `spec.rs`
//!
//! Transactions are serializable under all faults except the loss of a disk. They're also strictly serializable
//! (*externally consistent*), as long as every clock's error is within the uncertainty. With the setting `skew`, the
//! clocks of n1 and c1 are that much ahead, and the next ones take turns being behind and ahead.
//!
//! # What it leaves out
//!
//! SQL, schema changes, moving data, deleting old versions, and time masters: the uncertainty is constant. The groups
//! run Raft instead of Paxos. They have no leader leases, so read locks and promises go through the log too.

mod client;
mod endurance;
mod locks;
mod message;
mod picture;
mod server;
mod spec;
mod tablet;
mod view;

use quorum_kernel::{Effects, Input, Kinds, LabelText, Members, NodeId, Protocol};
use quorum_raft::complete as raft;
use serde::Serialize;

pub use client::Client;
pub use message::{Answer, Body, Interval, Key, Note, Request, TxId, Version};
pub use server::Server;
pub use tablet::Tablet;
pub use view::Predicate;

use crate::{
    Handler,
    group::{Disk, Layout, Write},
};

/// What a perfect clock shows when a run begins, so that no timestamp is negative.
const START: u32 = 1_000;

/// Transactions across groups, after Spanner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Spanner {}

#[derive(Clone, Debug)]
pub struct Config {
    members: Members,
    layout: Layout,
    /// The paper's ε.
    uncertainty: u32,
    /// How wrong each clock really is.
    skew: u32,
    bugs: Bugs,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Bugs {
    no_commit_wait: bool,
    forgets_read_promise: bool,
    reads_past_prepare: bool,
    /// All transactions read from a snapshot, without locks.
    no_read_locks: bool,
    /// Without read locks, a write doesn't even check whether its key has changed since it was read.
    no_conflict_check: bool,
}

impl Config {
    fn group(&self, key: Key) -> NodeId {
        self.layout.groups().nth(key as usize).expect("there are two groups")
    }

    fn key(&self, server: NodeId) -> Key {
        if self.layout.address(server) == self.group(Key::X) { Key::X } else { Key::Y }
    }

    /// The paper's `TT.now()`, for a node whose clock has run this long.
    fn true_time(&self, id: NodeId, ticks: u32) -> Interval {
        let start = if id.number().is_multiple_of(2) { START - self.skew } else { START + self.skew };
        let clock = start.saturating_add(ticks);
        Interval { earliest: clock - self.uncertainty, latest: clock.saturating_add(self.uncertainty) }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum State {
    Server(Server),
    Client(Client),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
#[serde(untagged)]
pub enum Message {
    #[look(SquareEmpty, Calm)]
    Raft(raft::Message<Tablet>) = 0,
    #[look(inner)]
    Own(Body) = 1,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    Clock = 0,
    Retry = 1,
    CommitWait = 2,
    /// A transaction has been open for too long.
    Patience = 3,
    Raft(raft::Timer) = 4,
}

impl Protocol for Spanner {
    type Config = Config;
    type State = State;
    type Disk = Disk<Tablet>;
    type Write = Write<Tablet>;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Answer;
    type Note = Note;

    const CLOCK: Option<Timer> = Some(Timer::Clock);

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Self::Disk, write: &Self::Write) {
        disk.write(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if id.is_client() { State::Client(Client::default()) } else { State::Server(Server::boot(config, id, fx)) }
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Server(state) => Handler { config, id, state, fx }.step(input),
            State::Client(state) => Handler { config, id, state, fx }.step(input),
        }
    }
}
