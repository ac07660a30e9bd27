//! The conditions that lessons can check.

use quorum_common::condition::fits;
use quorum_kernel::{Monitor, NodeId, ProtocolCondition, World};
use serde::Deserialize;

use crate::orchestrator::{
    Orchestrator,
    message::Message,
    objects::{Pod, PodName, Set},
    spec::{containers, has_converged, stored},
    state::State,
};

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A container is running.
    Runs { node: Option<NodeId>, pod: Option<PodName> },
    /// Exactly this many containers of the replica set `web` are running.
    WebContainers(u32),
    /// Exactly this many containers of the stateful set `db` are running.
    DbContainers(u32),
    /// The store has such a pod.
    StoredPod {
        pod: Option<PodName>,
        node: Option<NodeId>,
        /// Whether it's marked for deletion.
        terminating: Option<bool>,
    },
    /// The acting controller thinks that a node isn't ready.
    NotReady { node: NodeId },
    /// A running node's cache is older than the store. A kubelet's cache only advances when its own pods change.
    CacheBehind { node: NodeId },
    /// A running node has a cache: its first list has been answered.
    Listed { node: NodeId },
    /// A `Create` is on its way to the store.
    Creating {},
    /// The store has exactly the wanted pods, and the nodes run exactly those.
    Converged {},
}

impl ProtocolCondition<Orchestrator> for Predicate {
    fn holds(&self, world: &World<Orchestrator>, _: &Monitor<Orchestrator>) -> bool {
        let stored = stored(world);
        let cache = |id: NodeId| world.nodes().find(|node| node.id == id)?.state?.cache();
        let running = |set| containers(world).filter(|(_, name)| name.set == set).count();
        match self {
            Predicate::Runs { node, pod } => containers(world).any(|(at, name)| fits(node, at) && fits(pod, name)),
            Predicate::WebContainers(count) => running(Set::Web) == *count as usize,
            Predicate::DbContainers(count) => running(Set::Db) == *count as usize,
            Predicate::StoredPod { pod, node, terminating } => {
                let matches = |(name, found): (&PodName, &Pod)| {
                    fits(pod, *name) && fits(node, found.node) && fits(terminating, found.terminating)
                };
                stored.pods.iter().any(matches)
            }
            Predicate::NotReady { node } => {
                let mut controllers = world
                    .servers()
                    .filter_map(|node| if let State::Controller(it) = node.state? { Some(it) } else { None });
                let Some(controller) = controllers.find(|controller| controller.leads()) else { return false };
                controller.nodes.contains_key(node) && controller.ready_nodes().all(|ready| ready != *node)
            }
            Predicate::CacheBehind { node } => cache(*node).is_some_and(|cache| cache.version < stored.version),
            Predicate::Listed { node } => cache(*node).is_some(),
            Predicate::Creating {} => world.in_flight().any(|flight| matches!(flight.message, Message::Create { .. })),
            Predicate::Converged {} => has_converged(world),
        }
    }
}
