//! A look-aside cache with leases, after Nishtala and others, “Scaling Memcache at Facebook”, 2013. n1 is the cache, n2 is
//! the database, and the clients are web servers with [users]. `lessons/chapters/cache/en.md` explains it.
//!
//! # Files, and differences from the paper
//!
//! - `web.rs` reads through the cache. If its connection breaks twice in a row, that counts as a miss without a lease. There's no
//!   Gutter pool, so while the cache is down, the database gets every read.
//! - `entries.rs` is the cache with its leases.
//! - `database.rs` commits a row and the duty to delete its cached copy in one write. The web server only deletes the copy too, as
//!   at Facebook, with the setting `writer-deletes`.
//! - `game/` has its board, and `game/chats.rs` is the board of a website that people share.
//!
//! # What it guarantees: `spec.rs`
//!
//! Under all faults except the loss of a disk: a deleted version never comes back, an answer belongs to the key that was
//! asked for, only writes evict, a key has one lease at a time, and the cache catches up with the database. A read between a
//! commit and its deletion is stale, so the cache isn't linearizable.
//!
//! # What it leaves out
//!
//! Regions, replicas, sharding, expiry and eviction of values. A repeated write commits twice.

mod config;
mod database;
mod entries;
mod game;
mod picture;
mod spec;
mod view;
mod web;

use std::sync::Arc;

use quorum_kernel::{Channel, Effects, Input, Kinds, LabelText, Members, NodeId, Protocol};
use serde::Serialize;

pub use config::{CACHE, Config, DATABASE};
pub use database::{Database, Disk, Write};
pub use entries::{Entries, Fill, Lookup, Token};
pub use view::Predicate;
pub use web::{Visit, WebServer};

use crate::{
    Handler,
    users::{self, Call, Control, Note, Users},
};

/// A cache, its database and its web servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Cache {}

/// A key or a value.
pub type Word = Arc<str>;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Row {
    pub key: Word,
    pub value: Word,
    /// How often it was written.
    pub version: u32,
}

impl Row {
    /// A row that was never written.
    pub fn empty(key: Word) -> Self {
        Self { key, value: "–".into(), version: 0 }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum State {
    Cache(Entries),
    Database(Database),
    Web(Box<WebServer>),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    Get {
        key: Word,
    } = 0,
    Put {
        key: Word,
        value: Word,
    } = 1,
    #[label_text(inner)]
    Control(Control) = 2,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Client)]
    Get { call: Call, key: Word } = 0,
    #[look(PillReply, Grant)]
    Hit { call: Call, row: Row } = 1,
    #[look(PillReply, Ask)]
    Miss { call: Call, token: Token } = 2,
    /// Another web server has the key's lease.
    #[look(PillReply, Calm)]
    Wait { call: Call } = 3,
    #[look(SquareLines, Lead)]
    Set { token: Token, row: Row } = 4,
    #[look(DiamondRing, Report)]
    Read { call: Call, key: Word } = 5,
    #[look(SquareLines, Report)]
    Row { call: Call, row: Row } = 6,
    #[look(PillRequest, Lead)]
    Write { call: Call, key: Word, value: Word } = 7,
    #[look(DiscCheck, Grant)]
    Written { call: Call } = 8,
    /// The database's queue is full.
    #[look(DiscBar, Refuse)]
    Busy { call: Call } = 9,
    /// `version` is the one that replaces the cached copy.
    #[look(SquareBar, Ask)]
    Delete { key: Word, version: u32 } = 10,
    #[look(SquareCheck, Calm)]
    Deleted { key: Word, version: u32 } = 11,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    Work = 0,
    /// The database repeats its deletions.
    Resend = 1,
    /// A key's lease expires.
    Lease(Word) = 2,
    /// A visit that was told to wait asks again.
    Poll(u32) = 3,
    #[label_text(inner)]
    Users(users::Timer) = 4,
}

impl Protocol for Cache {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = ();
    type Note = Note;

    fn members(config: &Config) -> Members {
        config.members
    }

    /// A web server has one connection to the cache.
    fn channel(_: &Config, a: NodeId, b: NodeId) -> Channel {
        if a == CACHE && b.is_client() || b == CACHE && a.is_client() { Channel::Fifo } else { Channel::Unordered }
    }

    fn write(disk: &mut Disk, write: &Write) {
        disk.write(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if id == DATABASE {
            let mut database = Database::default();
            Handler { config, id, state: &mut database, fx }.boot();
            return State::Database(database);
        }
        fx.rule(if id == CACHE { "restart" } else { "client" });
        fx.force(Write::Boot);
        let boot = fx.disk().boots;
        if id == CACHE {
            return State::Cache(Entries::boot(config, boot));
        }
        State::Web(Box::new(WebServer::new(Users::boot(config, id, boot, fx))))
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Cache(state) => Handler { config, id, state, fx }.step(input),
            State::Database(state) => Handler { config, id, state, fx }.step(input),
            State::Web(server) => server.step(config, id, input, fx),
        }
    }
}
