//! The nodes' memory and disks.

use std::{
    collections::BTreeSet,
    hash::{Hash, Hasher},
};

use quorum_common::session::is_zero;
use quorum_kernel::NodeId;
use serde::{Deserialize, Serialize};

use super::{
    message::{Offset, Pass, Reply},
    store::{Store, Token},
};

/// A node's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum State {
    /// A Redis server's memory.
    Redis(Redis),
    /// The resource has nothing in memory. Its data is on disk.
    Resource,
    /// A client's memory.
    Client(Client),
}

/// A Redis server's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Redis {
    /// Whether it's master, replica, or silent after a crash.
    pub role: Role,
    pub offset: Offset,
    pub store: Store,
}

/// A Redis server's role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars", rename = "RoleName")]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// It answers clients.
    Master,
    /// It replicates a master.
    Replica,
    /// It's silent after a crash, until lost keys have expired.
    Resting,
}

/// A client's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Client {
    /// The number of its latest attempt since it started. With voted tokens, it skips those that are used up.
    pub number: u32,
    /// The server that it thinks is master. Redlock doesn't use this.
    pub master: NodeId,
    pub phase: Phase,
    /// How many of its requests are unfinished, including the current one.
    pub waiting: u32,
    pub last: Option<Reply>,
}

/// A client's current activity.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Phase {
    /// It has no request.
    Idle,
    /// It's waiting to retry.
    Waiting,
    /// It has asked for the lock.
    Trying(Trying),
    /// It thinks it has the lock.
    Holding(Holding),
}

/// An attempt to get the lock.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Trying {
    pub token: Token,
    /// The servers that have set the key.
    pub granted: BTreeSet<NodeId>,
    /// The servers that have refused to set it.
    pub refused: BTreeSet<NodeId>,
    pub fence: u32,
}

/// A lock that a client thinks it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Holding {
    pub pass: Pass,
    pub stage: Stage,
    /// The number of the latest [`Message::Renew`](super::Message::Renew) for this lock, or 0 if there was none.
    #[serde(skip_serializing_if = "is_zero")]
    pub renewals: u32,
    /// In Redlock: the servers that have refused that renewal, and those that have accepted it, with a bit for each.
    #[serde(skip)]
    pub answers: [u16; 2],
}

/// A field that only one setting uses must not change the digests of other runs.
impl Hash for Holding {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { pass, stage, renewals, answers } = self;
        (pass, stage).hash(hasher);
        if *renewals > 0 {
            renewals.hash(hasher);
        }
        if *answers != [0; 2] {
            answers.hash(hasher);
        }
    }
}

/// How far a client has got with its work under the lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stage {
    /// It has asked the resource for the value.
    Reading,
    /// It's working on this value, which it has read.
    Working(u32),
    /// It has checked that its lock has time left, and is about to write this value.
    Checked(u32),
    /// It has sent this value to the resource.
    Writing(u32),
}

impl Client {
    /// The lock that the client thinks it holds.
    pub fn holding(&self) -> Option<Holding> {
        if let Phase::Holding(holding) = self.phase { Some(holding) } else { None }
    }

    /// The token of the client's current attempt or lock.
    pub fn token(&self) -> Option<Token> {
        match &self.phase {
            Phase::Idle | Phase::Waiting => None,
            Phase::Trying(trying) => Some(trying.token),
            Phase::Holding(holding) => Some(holding.pass.token),
        }
    }
}

/// A node's disk. Each kind of node uses its own part.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    /// How many times a client or Redis server has started.
    pub boots: u32,
    pub redis: RedisDisk,
    pub resource: Resource,
}

/// A Redis server's epoch and keys on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct RedisDisk {
    /// The latest epoch that the server knows. n1 is master in odd epochs, and n2 in even ones. Always 0 if there's no
    /// replica.
    pub epoch: u32,
    pub offset: Offset,
    /// The keys. Empty if they're only kept in memory.
    pub store: Store,
}

/// The resource: a number, and what it needs to know to reject late clients.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Resource {
    /// The number that the lock protects.
    pub value: u32,
    /// The attempt that wrote it, or `None` if it was never written.
    pub writer: Option<Token>,
    /// The highest fencing token seen so far.
    pub highest: u32,
    /// With unique IDs as fencing: the attempt that read last. Only that one can write.
    pub claimed: Option<Token>,
}

/// A change to a node's disk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    /// The node has started once more.
    Boot,
    /// Replaces a Redis server's epoch and keys.
    Redis(RedisDisk),
    /// Replaces the resource's data.
    Resource(Resource),
}

impl Disk {
    /// Applies a change.
    pub fn write(&mut self, write: &Write) {
        match write {
            Write::Boot => self.boots += 1,
            Write::Redis(kept) => self.redis = kept.clone(),
            Write::Resource(resource) => self.resource = *resource,
        }
    }
}
