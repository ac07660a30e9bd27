//! What's in a server's memory: the "volatile state" of figure 2. The roles of figure 4 are types, so only a candidate
//! can become leader.

use std::{collections::BTreeSet, sync::Arc};

pub use quorum_common::if_used::IfUsed;
use quorum_kernel::{NodeId, Renaming};
use serde::{Serialize, Serializer};

use super::log::Index;
use quorum_common::{
    service::Service,
    session::Call,
    voters::{Servers, Voters},
};

/// A server's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Server<S: Service> {
    pub role: Role<S>,
    /// "Index of highest log entry known to be committed".
    pub commit_index: Index,
    /// "Index of highest log entry applied to state machine".
    pub last_applied: Index,
    /// The state machine. After a crash, it's rebuilt from the log, as the server learns which entries are committed.
    #[serde(flatten)]
    pub machine: S,
}

impl<S: Service> Server<S> {
    /// "When servers start up, they begin as followers" (§5.2).
    pub(crate) fn new(machine: S) -> Self {
        let role = Role::Follower(Follower { leader: None });
        Self { role, commit_index: 0, last_applied: 0, machine }
    }

    /// Whether it's the leader.
    pub fn leads(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Whether it's a leader that holds a lease.
    pub fn has_lease(&self) -> bool {
        matches!(&self.role, Role::Leader(leader) if leader.reads.0.lease)
    }

    /// The leader of the server's term, or `None` if it doesn't know one. `id` is the server's own ID.
    pub fn leader(&self, id: NodeId) -> Option<NodeId> {
        match &self.role {
            Role::Follower(follower) => follower.leader,
            Role::Candidate(_) => None,
            Role::Leader(_) => Some(id),
        }
    }
}

/// "At any given time each server is in one of three states" (§5.1).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role<S: Service> {
    /// Sends no requests, and answers those from leaders and candidates.
    Follower(Follower),
    /// Asks the other servers for their votes.
    Candidate(Candidate),
    /// Handles all client requests.
    Leader(Leader<S>),
}

/// A follower's part of the state.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Follower {
    /// This term's leader, or `None` until the server hears from it. The server redirects clients to it.
    pub leader: Option<NodeId>,
}

/// A candidate's part of the state.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Candidate {
    /// The servers that voted for it, including itself.
    pub votes: BTreeSet<NodeId>,
    /// The servers that refused to vote for it.
    pub refused: BTreeSet<NodeId>,
}

impl Candidate {
    /// A candidate with a majority of votes becomes leader. `servers` is the size of the cluster, and `kept` is the
    /// length of the new leader's log.
    pub(super) fn win<S: Service>(self, id: NodeId, servers: u8, kept: Index) -> Leader<S> {
        // "When a leader first comes to power, it initializes all nextIndex values to the index just after the last
        // one in its log" (§5.3).
        let unknown = Progress { next_index: kept + 1, match_index: 0, round: IfUsed(0) };
        let mut leader = Leader { progress: vec![unknown; usize::from(servers)], reads: IfUsed::default() };
        leader.progress_of(id).match_index = kept;
        leader
    }
}

/// A leader's part of the state.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Leader<S: Service> {
    /// What the leader knows about each server, including itself, in the order of their numbers.
    #[serde(serialize_with = "by_server")]
    progress: Vec<Progress>,
    #[serde(skip_serializing_if = "IfUsed::is_unused")]
    pub reads: IfUsed<LeaderReads<S>>,
}

/// Numbers a leader's rounds of heartbeats for reads, from 1 in each term. 0 means that there hasn't been one.
pub type Round = u32;

/// What a leader needs for reads that bypass the log.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct LeaderReads<S: Service> {
    /// The reads that it hasn't answered yet, oldest first.
    pub waiting: Vec<WaitingRead<S>>,
    /// Whether it holds a lease.
    pub lease: bool,
    /// The round that starts or extends the lease once a majority has acknowledged it.
    pub renewal: Option<Round>,
}

/// A read that a leader hasn't answered yet.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct WaitingRead<S: Service> {
    pub call: Arc<Call<S::Command>>,
    /// The round that a majority has to acknowledge first, or 0 if the read doesn't need one.
    pub round: Round,
    /// The servers that have answered any heartbeat since, if a table of cases asks for that.
    #[serde(skip)]
    pub heard: IfUsed<Servers>,
}

fn by_server<S: Serializer>(progress: &[Progress], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map((1..).map(NodeId::server).zip(progress))
}

/// How much of the log a server has, as far as the leader knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Progress {
    /// "Index of the next log entry to send to that server". The leader increases it without waiting for an answer.
    pub next_index: Index,
    /// "Index of highest log entry known to be replicated on server". It never decreases.
    pub match_index: Index,
    /// The latest round that the server has acknowledged. For the leader itself, it's the latest one that it started.
    #[serde(skip_serializing_if = "IfUsed::is_unused")]
    pub round: IfUsed<Round>,
}

impl<S: Service> Leader<S> {
    /// What the leader knows about one server.
    pub fn progress_of(&mut self, server: NodeId) -> &mut Progress {
        &mut self.progress[usize::from(server.number()) - 1]
    }

    /// Returns the leader's state after the servers are renamed.
    pub(super) fn renamed(&self, renaming: &Renaming) -> Self {
        let mut renamed = self.clone();
        for (server, progress) in self.progress() {
            *renamed.progress_of(renaming.of(server)) = progress;
        }
        renamed
    }

    /// All servers, with what the leader knows about them.
    pub fn progress(&self) -> impl Iterator<Item = (NodeId, Progress)> {
        (1..).map(NodeId::server).zip(self.progress.iter().copied())
    }

    /// Starts the next round, and returns its number. `id` is the leader's own ID.
    pub(super) fn start_round(&mut self, id: NodeId) -> Round {
        let round = &mut self.progress_of(id).round.0;
        *round += 1;
        *round
    }

    #[inline]
    fn known_of(&self, server: NodeId) -> &Progress {
        &self.progress[usize::from(server.number()) - 1]
    }

    /// Whether a quorum has acknowledged this round or a later one.
    pub fn is_confirmed_by(&self, round: Round, voters: Voters) -> bool {
        voters.agree(|id| self.known_of(id).round.0 >= round)
    }

    /// The highest index that's known to be on a quorum, but at least `floor`.
    #[inline]
    pub fn on_quorum(&self, voters: Voters, floor: Index) -> Index {
        voters.reached(floor, |id| self.known_of(id).match_index)
    }

    /// Like [`Leader::on_quorum`], if all servers vote.
    pub fn on_majority(&self, majority: usize) -> Index {
        self.on_quorum(self.all_voting(majority), 0)
    }

    fn all_voting(&self, majority: usize) -> Voters {
        Voters::of(self.progress().map(|(id, _)| id).collect()).needing(majority)
    }
}
