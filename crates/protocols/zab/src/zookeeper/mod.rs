//! ZooKeeper: a small tree of data on top of [Zab](crate::zab), from which clients build locks and elections.
//!
//! Based on “ZooKeeper: Wait-free coordination for Internet-scale systems”, USENIX ATC 2010, and on “ZooKeeper Recipes
//! and Solutions” in its documentation. Section numbers refer to the paper. The last server isn't part of the ensemble:
//! it has the counter that the lock protects.
//!
//! `lessons/chapters/zookeeper/en.md` explains the service.
//!
//! # Reading the code
//!
//! - `api.rs` has the calls, and `tree.rs` the znodes and sessions (§2.1). A sequential znode gets its number from its
//!   parent, which counts the children that were created in it.
//! - `server.rs` serves clients (§4.4). Connecting includes a `sync`.
//! - `client/` keeps a session alive, and has the lock recipe (§2.4). An election is the same recipe in `/election`.
//! - `cases.rs` has the other ways to use ZooKeeper that a game can choose.
//!
//! After a lost connection, the recipe looks for its znode. That's only safe if the old `create` can't take effect after
//! the lookup. So the leader drops writes from a session's older connections, and the `sync` waits for those that it has
//! already proposed.
//!
//! # Properties: `spec/`
//!
//! Under every fault except the loss of a disk: writes take effect in real-time order, a client's reads never go back,
//! it gets a watch's event before it can read the change, and at most one *open* session holds a lock. Two clients can
//! still *think* that they hold it, so the counter needs fencing, and their tokens have to differ.
//!
//! Reads aren't linearizable, even after `sync`: the leader doesn't ask a quorum whether it still leads (§4.4).
//!
//! # What's different here
//!
//! - There are no ACLs, `multi`, observers, persistent watches or container znodes.
//! - The leader broadcasts calls, not the changes that it computed from them (§4.1). Clients see a transaction's
//!   position in the history instead of its zxid. Both have the same order.
//! - A client makes one call at a time, and chooses its own session IDs. It connects when it gets its first request.
//! - A real client has to call `sync` itself before it looks for its znode, because reconnecting doesn't include one.
//! - The token is the znode's number plus one, because the queues are never deleted. Real ones can be, and their numbers
//!   then start again, so a real client has to use its znode's `czxid`.
//! - A client pings at fixed intervals, even if it isn't idle, and only pings and connecting renew its session.
//! - A client keeps its lock while it's disconnected. Libraries can warn it then, but not while it's paused.
//! - `/lock` and `/election` exist from the start, and only the recipes can write there.

mod api;
mod cases;
mod client;
mod config;
mod endurance;
mod game;
mod message;
mod server;
mod spec;
mod tree;
mod view;

use quorum_common::{
    coordination::{self, SessionId, counter::HasCounter},
    replica::Host,
};
use quorum_kernel::{Channel, Embedding, NodeId, Protocol};

pub use api::{Change, Event, Failure, Op, Outcome, Path, Queue, Request, Watch, Watched};
pub use client::Client;
pub use config::Config;
pub use message::{Message, Note, Timer};
pub use server::Server;
pub use tree::{Tree, Znode};
pub use view::predicate::Predicate;

use crate::{
    Handler,
    zab::{self, Broadcast, generic},
};

/// A ZooKeeper ensemble, its clients and a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ZooKeeper {}

/// A node's disk.
pub type Disk = coordination::Disk<generic::Disk<Tree>>;
/// A change to a disk.
pub type Write = coordination::Write<generic::Write<Tree>>;
/// A node's memory.
pub type State = coordination::State<Server, Client>;

impl Protocol for ZooKeeper {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Outcome;
    type Note = Note;

    quorum_common::with_counter!();

    fn channel(config: &Config, from: NodeId, to: NodeId) -> Channel {
        let has_counter = from == config.counter.server || to == config.counter.server;
        if has_counter || from.is_client() && to.is_client() { Channel::Unordered } else { Channel::Fifo }
    }
}

impl Host for ZooKeeper {
    type Log = Broadcast<Tree>;
    const EMBEDDING: Embedding<Self, Self::Log> =
        Embedding { disk: |disk| &disk.log, write: Write::Log, message: Message::Log, timer: Timer::Log };

    fn log_config(config: &Config) -> &zab::Config {
        &config.zab
    }

    fn log_note(note: generic::Note<Tree>) -> Option<Note> {
        Some(Note::Log(note))
    }

    fn deadline_timer(session: SessionId) -> Timer {
        Timer::Session { session }
    }
}

impl HasCounter for ZooKeeper {
    quorum_common::counter_parts!(Note::Text);
}
