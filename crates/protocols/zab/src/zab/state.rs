//! The nodes' memory: a server's role, and the transactions it has delivered.

use std::collections::BTreeSet;

use quorum_common::{SmallMap, service::Service};
use quorum_kernel::NodeId;
use serde::Serialize;

use super::{
    disk::Disk,
    history::{Epoch, Index, Zxid},
    message::{PeerState, Sync, Vote},
};

/// A server's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(bound = "")]
pub struct Server<S: Service> {
    /// The round of its current or latest election.
    pub round: u32,
    /// The server that it votes for or follows. A leader names itself.
    pub vote: Vote,
    /// Whether it's looking for a leader, following or leading.
    pub role: Role<S>,
    /// How many transactions it has delivered, including those in its snapshot.
    pub delivered: Index,
    /// The last transaction that it has delivered.
    pub last_delivered: Zxid,
    /// The state machine that the delivered transactions have produced.
    #[serde(flatten)]
    pub machine: S,
}

impl<S: Service> Server<S> {
    /// A server that has just started. It has only delivered the transactions in its snapshot. `empty` is the service
    /// before its first transaction.
    pub fn new(id: NodeId, disk: &Disk<S>, empty: S) -> Self {
        let snapshot = disk.history.snapshot();
        Self {
            round: 0,
            vote: Vote { epoch: disk.current_epoch, zxid: disk.history.last(), leader: id },
            role: Role::Looking(Looking::default()),
            delivered: snapshot.map_or(0, |snapshot| snapshot.length),
            last_delivered: snapshot.map_or(Zxid::ZERO, |snapshot| snapshot.upto),
            machine: snapshot.map_or(empty, |snapshot| snapshot.machine.clone()),
        }
    }

    /// The leader of an established epoch, if this server knows one. That can be the server itself.
    pub fn leader(&self, id: NodeId) -> Option<NodeId> {
        match &self.role {
            Role::Following(Following { leader, phase: FollowerPhase::Broadcast }) => Some(*leader),
            Role::Leading(Leading { phase: LeaderPhase::Broadcast, .. }) => Some(id),
            _ => None,
        }
    }
}

/// A server's role.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
#[serde(bound = "")]
pub enum Role<S: Service> {
    /// It's looking for a leader.
    Looking(Looking),
    /// It's following an elected server.
    Following(Following<S>),
    /// It was elected.
    Leading(Leading),
}

impl<S: Service> Role<S> {
    /// The state that its notifications report.
    pub fn peer_state(&self) -> PeerState {
        match self {
            Role::Looking(_) => PeerState::Looking,
            Role::Following(_) => PeerState::Following,
            Role::Leading(_) => PeerState::Leading,
        }
    }
}

/// The memory of a server that's looking for a leader.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Looking {
    /// The votes of its round, including its own.
    pub votes: SmallMap<NodeId, Vote>,
    /// The votes of servers that already follow or lead.
    pub settled: SmallMap<NodeId, SettledVote>,
    /// The servers that already want to follow this one, each with the latest epoch that it has accepted.
    pub waiting_followers: SmallMap<NodeId, Epoch>,
    /// The servers that may have missed its vote, because the connection was lost.
    pub missed_vote: BTreeSet<NodeId>,
}

/// The vote of a server that already follows or leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct SettledVote {
    pub round: u32,
    pub vote: Vote,
    pub leads: bool,
}

/// The memory of a follower.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(bound = "")]
pub struct Following<S: Service> {
    pub leader: NodeId,
    pub phase: FollowerPhase<S>,
}

/// How far a follower has got.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
#[serde(bound = "")]
pub enum FollowerPhase<S: Service> {
    /// Phase 1: it has introduced itself, and waits for an epoch.
    Discovery,
    /// Phase 2: it has accepted the epoch, and waits for the leader's history.
    Synchronization {
        /// The changes that it has received, but not written yet.
        sync: Option<Sync<S>>,
    },
    /// It has taken over the history, and waits until a quorum has done so.
    Synchronized,
    /// Phase 3: it serves clients.
    Broadcast,
}

/// The memory of an elected server.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Leading {
    pub phase: LeaderPhase,
    /// Its followers, and how far each has got.
    pub learners: SmallMap<NodeId, Learner>,
    /// The followers that it has heard from since its last check for a quorum.
    pub heard: BTreeSet<NodeId>,
}

/// How far a leader has got.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum LeaderPhase {
    /// Phase 1: it waits for followers until it has a quorum.
    Discovery,
    /// Phase 1: it has proposed an epoch, and waits until a quorum accepts it.
    NewEpoch,
    /// Phase 2: it sends its history, and waits until a quorum has taken it over.
    Synchronization,
    /// Phase 3: it's the primary.
    Broadcast,
}

/// How far a follower has got, as far as its leader knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Learner {
    /// It has introduced itself.
    Informed { accepted_epoch: Epoch },
    /// The leader has proposed the epoch to it.
    Invited,
    /// It has accepted the epoch.
    Promised {
        /// Whether that counts toward the quorum. It doesn't if it had already accepted this epoch from another leader.
        counts: bool,
        last: Zxid,
    },
    /// The leader has sent it the history.
    Synchronizing { upto: Zxid },
    /// It has taken over the history.
    Synchronized { acked: Zxid },
}

impl Leading {
    /// A leader that has just been elected. Some servers may already want to follow it.
    pub fn new(waiting_followers: SmallMap<NodeId, Epoch>) -> Self {
        let informed = |(id, accepted_epoch)| (id, Learner::Informed { accepted_epoch });
        Self {
            phase: LeaderPhase::Discovery,
            learners: waiting_followers.into_iter().map(informed).collect(),
            heard: BTreeSet::new(),
        }
    }

    /// How many servers match, including the leader itself.
    pub fn count(&self, is: impl Fn(&Learner) -> bool) -> usize {
        1 + self.learners.values().filter(|learner| is(learner)).count()
    }

    /// The followers that match.
    pub fn followers_where(&self, is: impl Fn(&Learner) -> bool) -> Vec<NodeId> {
        self.learners.iter().filter(|(_, learner)| is(learner)).map(|(id, _)| *id).collect()
    }
}

impl Learner {
    /// Whether it has accepted the epoch, and counts toward the leader's quorum.
    pub fn counts(&self) -> bool {
        matches!(self, Learner::Promised { counts: true, .. })
    }

    /// Whether it has taken over the history.
    pub fn is_synchronized(&self) -> bool {
        matches!(self, Learner::Synchronized { .. })
    }

    /// Whether the leader sends it proposals.
    pub fn is_sent_proposals(&self) -> bool {
        matches!(self, Learner::Synchronizing { .. } | Learner::Synchronized { .. })
    }
}
