//! Each role's memory, the disks, and the timers.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use quorum_common::{replica::Replica, session::is_zero};
use quorum_kernel::{LabelText, NodeId};
use quorum_raft::complete as raft;
use serde::Serialize;

use super::{
    Orchestrator,
    database::Database,
    objects::{Change, Lease, Objects, PodName, Set, Uid, Version},
    request::Request,
};

/// A node's memory, which a crash erases.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum State {
    Store(Store),
    ApiServer(ApiServer),
    Controller(Controller),
    Kubelet(Informer),
    Client(Client),
}

impl State {
    /// The node's copy of the objects, if it has one.
    pub fn cache(&self) -> Option<&Objects> {
        match self {
            State::ApiServer(server) => server.cache.as_ref(),
            State::Controller(Controller { informer, .. }) | State::Kubelet(informer) => informer.cache.as_ref(),
            State::Store(_) | State::Client(_) => None,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Store {
    /// The API servers that get each change.
    pub watchers: BTreeSet<NodeId>,
    /// `None` if the store is a single durable node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replica: Option<Box<Replica<Orchestrator>>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct ApiServer {
    pub cache: Option<Objects>,
    /// Whether it gets the store's changes, as far as it knows.
    pub is_watching: bool,
    pub watchers: BTreeMap<NodeId, Watch>,
    /// The store's server that it uses, once it has left the first one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub store: Option<NodeId>,
    /// How often it has retried the store since it last got an answer.
    #[serde(skip)]
    pub retries: u8,
}

/// What an API server knows about a watcher.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Watch {
    /// The number of the watcher's list.
    pub number: u32,
    pub progress: Progress,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Progress {
    /// The list waits for the store's answer.
    Reading,
    /// The list waits until the cache has reached this version.
    Awaiting(Version),
    /// The list is answered, and the watcher gets events.
    Streaming,
}

/// A watcher's copy of the objects, and its connection to an API server.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Informer {
    /// `None` until the first list is answered.
    pub cache: Option<Objects>,
    /// Whether its latest list is answered, and the connection is still open.
    pub is_watching: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Controller {
    #[serde(flatten)]
    pub informer: Informer,
    pub nodes: BTreeMap<NodeId, Health>,
    /// Its expectations: the set of each pod that it has created and hasn't seen yet.
    pub expected: Vec<Set>,
    /// The node that got the latest pod.
    pub last_node: Option<NodeId>,
    /// `None` if it's the only controller.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub election: Option<Election>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Election {
    pub start: u32,
    pub leads: bool,
    #[serde(skip)]
    pub seen: Option<Lease>,
    /// Whether that lease hasn't changed for its whole duration.
    pub has_expired: bool,
    /// Whether the controller has tried to replace it.
    #[serde(skip)]
    pub has_tried: bool,
}

impl Controller {
    pub fn leads(&self) -> bool {
        self.election.is_none_or(|election| election.leads)
    }

    pub fn ready_nodes(&self) -> impl Iterator<Item = NodeId> {
        self.nodes.iter().filter(|(_, health)| **health == Health::Ready).map(|(id, _)| *id)
    }
}

/// What the controller thinks of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Health {
    Ready,
    /// It gets no new pods.
    NotReady,
    /// It also loses its pods.
    Evicted,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Client {
    /// Its open requests. It sends one at a time.
    pub requests: VecDeque<Request>,
    /// How often an API server hasn't answered in time.
    pub timeouts: u32,
    pub answers: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    /// A node retries.
    Retry = 0,
    Heartbeat = 1,
    Resync = 2,
    /// The controller stops waiting for the pods that it has created.
    Expectations = 3,
    /// The controller decides that a node isn't ready.
    Silence(NodeId) = 4,
    Evict(NodeId) = 5,
    /// It keeps its prefix in labels, because Raft has a heartbeat too.
    Raft(raft::Timer) = 6,
    /// A controller renews the lease, or checks whether it can take it.
    Campaign = 7,
    /// The lease hasn't changed for its whole duration.
    Lease = 8,
    /// It's too late for the current write to the lease to make the controller the leader.
    Attempt = 9,
    /// The leader hasn't renewed its lease in time.
    Leadership = 10,
}

/// A node's disk, which survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    /// On the store.
    #[serde(flatten)]
    pub objects: Objects,
    #[serde(skip_serializing_if = "is_zero")]
    pub last_uid: Uid,
    /// On a kubelet: the running containers. They're here because they keep running when the kubelet crashes.
    pub containers: BTreeMap<PodName, Uid>,
    /// The number of the node's latest list or request.
    #[serde(skip_serializing_if = "is_zero")]
    pub calls: u32,
    /// On the servers of a replicated store.
    pub log: raft::Disk<Database>,
}

/// A change to a disk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    Commit(Change),
    Start(PodName, Uid),
    Stop(PodName),
    NextCall,
    Restore(Objects),
    Log(raft::Write<Database>),
}

impl Disk {
    pub fn write(&mut self, write: &Write) {
        match *write {
            Write::Commit(change) => {
                self.last_uid += u32::from(matches!(change, Change::Created { .. }));
                self.objects.apply(self.objects.version + 1, change);
            }
            Write::Start(name, uid) => drop(self.containers.insert(name, uid)),
            Write::Stop(name) => drop(self.containers.remove(&name)),
            Write::NextCall => self.calls += 1,
            Write::Restore(ref objects) => self.objects = objects.clone(),
            Write::Log(ref write) => self.log.write(write),
        }
    }
}
