//! What nodes keep in memory.

use std::collections::VecDeque;

use quorum_common::{
    SmallMap,
    coordination::{self, SessionId, counter::Increment},
    log::Index,
    replica::Replica,
    session::Serial,
};
use quorum_kernel::NodeId;
use quorum_raft::complete as raft;
use serde::Serialize;

use super::{
    Etcd,
    database::{Command, Database},
    request::{Reply, Request},
    store::Event,
    txn::{Revision, Word},
};

pub use super::txn::LOCK;

pub type Disk = coordination::Disk<raft::Disk<Database>>;
pub type Write = coordination::Write<raft::Write<Database>>;
pub type State = coordination::State<Server, Client>;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Server {
    #[serde(flatten)]
    pub replica: Replica<Etcd>,
    /// The call that each client is waiting for.
    pub pending: SmallMap<NodeId, Pending>,
    pub watchers: Vec<Watcher>,
    /// Whether it leads, and has applied an entry from its own term.
    #[serde(skip)]
    pub is_lessor: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Pending {
    pub serial: Serial,
    pub command: Command,
    /// The last leader that was told about it.
    pub sent_to: Option<NodeId>,
    pub read_index: Option<Index>,
}

/// A server's side of a watch.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Watcher {
    pub client: NodeId,
    pub id: u32,
    pub key: Word,
    pub from: Revision,
    /// It has sent everything before this revision.
    pub next: Revision,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Client {
    pub server: NodeId,
    /// False from the loss of a connection until the next attempt.
    pub connected: bool,
    /// The first one is in progress.
    pub requests: VecDeque<Request>,
    pub phase: Phase,
    /// The serial number of its last call.
    pub serial: Serial,
    pub lease: Option<SessionId>,
    /// Whether a keep-alive is unanswered.
    pub renewing: bool,
    /// Its last place in the lock's queue, until it unlocks.
    pub claim: Option<Claim>,
    /// Whether it thinks that it holds the lock.
    pub holds: bool,
    pub watches: Vec<Watch>,
    #[serde(skip)]
    pub last_watch_id: u32,
    /// The last few events of the watches that people asked for.
    pub seen: VecDeque<Event>,
    pub last_reply: Option<Reply>,
    #[serde(skip)]
    pub answers: u32,
}

/// What a client is waiting for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Phase {
    Idle,
    Calling(Purpose, Command),
    /// The key before its own in the lock's queue has to be deleted.
    Waiting(Word),
    Working(Increment),
}

/// Why a client makes a call.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Purpose {
    /// Its answer is the request's answer.
    Reply,
    Grant(SessionId),
    /// To learn the current revision.
    Watch(Word),
    Compact,
    Enqueue(SessionId),
    FindPredecessor,
    Recheck,
    /// The request's answer is already known.
    Unlock(Reply),
}

/// A key in the lock's queue.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Claim {
    pub key: Word,
    pub lease: SessionId,
    pub created: Revision,
}

/// A client's side of a watch.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Watch {
    pub id: u32,
    pub key: Word,
    /// Where it resumes on another connection.
    pub next: Revision,
    pub is_for_lock: bool,
}
