//! Transactions across two consensus groups, after Corbett et al., "Spanner: Google's Globally-Distributed Database",
//! 2012. Section numbers refer to that paper, and `lessons/chapters/spanner/en.md` explains it. One group stores the account
//! x, and the other stores y.
//!
//! | file | content |
//! |---|---|
//! | `tablet.rs`, `locks.rs` | a group's state machine: wound-wait and two-phase commit (§4.2.1), and safe time (§4.1.3) |
//! | `server.rs` | TrueTime (§3) and commit wait (§4.1.2) |
//! | `client.rs` | transactions that write (§4.2.1), and those that only read (§4.1.4) |
//! | `spec.rs` | the guarantees |
//!
//! # What it guarantees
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
