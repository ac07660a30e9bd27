//! Conditions that lessons can check, such as `{"voters": {"node": "n1", "are": ["n1", "n2"]}}`.

use quorum_common::{client::running, condition::fits, log::Index, terms::Term, voters::Voters};
use quorum_kernel::{Monitor, NodeId, ProtocolCondition, World};
use serde::Deserialize;

use super::{RaftComplete, stability};

/// A condition that a lesson can check.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A running server thinks it's the leader.
    Leader {
        node: Option<NodeId>,
        /// Its minimum term, or any if left out.
        term_at_least: Option<Term>,
    },
    /// A leader reaches a majority that can follow it.
    WorkingLeader { node: Option<NodeId> },
    /// Such a leader has lasted for ten heartbeats since the last fault or repair.
    StableLeader { node: Option<NodeId> },
    /// A majority is running, is fully connected, and agrees on who the voters are.
    ConnectedMajority {},
    /// Since the last fault or repair, servers have asked for PreVotes or votes at least this many times.
    AttemptsAtLeast(u8),
    /// A running server's latest configuration has exactly these voters.
    Voters {
        node: NodeId,
        /// The voters' IDs.
        are: Vec<NodeId>,
    },
    /// A running server's latest configuration has this learner.
    Learner {
        node: NodeId,
        /// The learner's ID.
        is: NodeId,
    },
    /// A running server knows that the log is committed up to this index.
    Committed {
        /// The minimum commit index.
        index: Index,
        node: Option<NodeId>,
    },
    /// A running server's store has this value.
    Value {
        node: NodeId,
        key: String,
        /// The key's value, or `null` if it has none.
        value: Option<String>,
    },
    /// A client's last read has returned this value.
    Read {
        client: NodeId,
        /// The value, or `null` if the key had none.
        value: Option<String>,
    },
}

impl ProtocolCondition<RaftComplete> for Predicate {
    fn holds(&self, world: &World<RaftComplete>, monitor: &Monitor<RaftComplete>) -> bool {
        let calm = || monitor.ghost("stable-leader").map(|ghost| ghost.calm).unwrap_or_default();
        let mut servers = running(world);
        match self {
            Predicate::Leader { node, term_at_least } => servers.any(|(id, disk, server)| {
                server.leads() && fits(node, id) && disk.log.raft.term >= term_at_least.unwrap_or(0)
            }),
            Predicate::WorkingLeader { node } => stability::working_leader(world).is_some_and(|id| fits(node, id)),
            Predicate::StableLeader { node } => calm().stable_leader(world).is_some_and(|id| fits(node, id)),
            Predicate::ConnectedMajority {} => stability::connected_quorum(world).is_some(),
            Predicate::AttemptsAtLeast(attempts) => calm().attempts >= *attempts,
            Predicate::Voters { node, are } => {
                stability::voters(world).any(|own| own == (*node, Voters::of(are.iter().copied().collect())))
            }
            Predicate::Learner { node, is } => servers.any(|(id, disk, server)| {
                id == *node && server.log.raft.configuration(&disk.log.raft.log).learners.contains(*is)
            }),
            Predicate::Committed { index, node } => {
                servers.any(|(id, _, server)| fits(node, id) && server.log.raft.commit_index >= *index)
            }
            Predicate::Value { node, key, value } => {
                servers.any(|(id, _, server)| id == *node && server.service().machine().has(key, value.as_deref()))
            }
            Predicate::Read { client, value } => {
                monitor.ghost("linearizable").is_some_and(|ghost| ghost.copy.has_read(*client, value.as_deref()))
            }
        }
    }
}
