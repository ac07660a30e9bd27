//! A key-value store that's split into shards, after MongoDB. `lessons/chapters/sharding/en.md` explains it. The steps of a
//! move follow MongoDB's `README_migrations.md`.
//!
//! The first group of servers is the directory, and each other group is a shard. With the setting `hashes`, the map divides
//! the keys' hash slots, which are those of Redis Cluster.
//!
//! | file | content |
//! |---|---|
//! | `map.rs`, `directory.rs` | the map, and the state machine that keeps it and drives moves |
//! | `shard.rs` | a shard's state machine: requests, scans, and both sides of a move |
//! | `server.rs`, `client.rs` | the handlers |
//! | `spec.rs`, `scans.rs` | the guarantees |
//!
//! # What it guarantees
//!
//! Under all faults except the loss of a disk, at most one shard serves a key, requests for single keys are linearizable,
//! and a scan returns each key that exists throughout exactly once, and none that's absent throughout. A scan isn't a snapshot.
//!
//! # What it leaves out
//!
//! A balancer, merges, routers and transactions. There's one move at a time, and it waits for a crashed shard instead
//! of aborting. Each shard answers a scan in one message. Reads go through the log.

mod client;
mod directory;
mod machine;
mod map;
mod message;
mod picture;
mod scans;
mod server;
mod shard;
mod spec;
mod view;

use std::sync::Arc;

use quorum_common::machine::Command;
use quorum_kernel::{Effects, Input, Kinds, LabelText, Members, NodeId, Protocol, Text};
use quorum_raft::complete as raft;
use serde::Serialize;

pub use client::Client;
pub use machine::Machine;
pub use map::{Map, Placement, Range, hash_slot};
pub use message::{Answer, Body};
pub use server::Server;
pub use view::Predicate;

use crate::{
    Handler,
    group::{Disk, Layout, Write},
};

pub const DIRECTORY: NodeId = NodeId::server(1);

/// A sharded key-value store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sharding {}

#[derive(Clone, Debug)]
pub struct Config {
    members: Members,
    layout: Layout,
    first_map: Map,
    /// How long a shard keeps its orphans.
    cleanup_ms: u32,
    bugs: Bugs,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Bugs {
    counts_orphans: bool,
    scans_trust_map: bool,
    keeps_serving: bool,
    leaves_replies_behind: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum State {
    Server(Server),
    Client(Client),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    #[label_text(inner)]
    Key(Command) = 0,
    /// Lists the keys from the first to the last.
    Scan {
        first: Arc<str>,
        last: Arc<str>,
    } = 1,
    Count = 2,
    /// Starts a new range at this key.
    Split {
        key: Arc<str>,
    } = 3,
    /// Moves this key's range to this server's shard.
    Move {
        key: Arc<str>,
        server: NodeId,
    } = 4,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
#[serde(untagged)]
pub enum Message {
    #[look(SquareEmpty, Calm)]
    Raft(raft::Message<Machine>) = 0,
    #[look(inner)]
    Own(Body) = 1,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    Retry = 0,
    Resend = 1,
    Cleanup = 2,
    Raft(raft::Timer) = 3,
}

impl Protocol for Sharding {
    type Config = Config;
    type State = State;
    type Disk = Disk<Machine>;
    type Write = Write<Machine>;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Answer;
    type Note = Text;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Self::Disk, write: &Self::Write) {
        disk.write(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if id.is_client() {
            State::Client(Client::new(config.first_map.clone()))
        } else {
            State::Server(Server::boot(config, id, fx))
        }
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Server(state) => Handler { config, id, state, fx }.step(input),
            State::Client(state) => Handler { config, id, state, fx }.step(input),
        }
    }
}
