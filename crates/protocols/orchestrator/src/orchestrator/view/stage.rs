//! What the stage and the table show about each node.

use quorum_common::client;
use quorum_kernel::{
    NodeId, NodeRef, Text, World,
    inspect::{Arrangement, Cell, Face, Icon, StateRow, StateTable, Tone},
    text,
};

use crate::orchestrator::{
    Orchestrator,
    config::{API_SERVERS, Config, api_server},
    objects::{Objects, Pod, PodName},
    spec,
    state::{Controller, Disk, State},
};

pub fn arrangement(config: &Config) -> Arrangement {
    let (stores, controllers) = (config.stores().iter().collect(), config.controllers().collect());
    Arrangement::Groups(vec![stores, controllers, API_SERVERS.to_vec(), config.kubelets().collect()])
}

pub fn version_badge(objects: &Objects) -> Text {
    text!("orchestrator-version", version = objects.version)
}

pub fn face(state: &State, disk: &Disk) -> Face {
    let (server, pods) = (api_server(disk.calls), disk.containers.len());
    let asks = || text!("orchestrator-asks", server);
    let (icon, tone, caption) = match state {
        State::Client(state) => {
            return client::face(state.requests.front().map(|request| (request.to_string(), state.server())));
        }
        State::Store(store) if store.serves() => (Icon::Store, Tone::Lead, stored(&disk.objects)),
        State::Store(_) => (Icon::Store, Tone::Calm, text!("orchestrator-follower")),
        State::ApiServer(state) if state.is_watching => (Icon::Resource, Tone::Report, text!("orchestrator-in-sync")),
        State::ApiServer(state) if state.cache.is_none() => (Icon::Resource, Tone::Ask, text!("orchestrator-no-cache")),
        State::ApiServer(_) => (Icon::Resource, Tone::Refuse, text!("orchestrator-frozen")),
        State::Controller(state) if !state.leads() => (Icon::Follower, Tone::Calm, text!("orchestrator-standby")),
        State::Controller(state) if state.informer.is_watching => (Icon::Leader, Tone::Grant, concern(state, server)),
        State::Controller(_) => (Icon::Leader, Tone::Ask, asks()),
        State::Kubelet(state) if state.is_watching => {
            (Icon::Follower, Tone::Calm, text!("orchestrator-runs", pods, server))
        }
        State::Kubelet(_) => (Icon::Follower, Tone::Ask, asks()),
    };
    // A kubelet skips the versions of other nodes' pods, so its version would look stale.
    let objects = match state {
        State::Store(_) => Some(&disk.objects),
        State::Kubelet(_) => None,
        _ => state.cache(),
    };
    Face { icon, tone, caption, badge: objects.map(version_badge) }
}

fn stored(objects: &Objects) -> Text {
    match objects.pods.iter().find(|(_, pod)| pod.terminating) {
        Some((name, _)) => text!("orchestrator-terminating", pod = *name),
        None => text!("orchestrator-has-pods", pods = objects.pods.len()),
    }
}

/// What the controller is most concerned with.
fn concern(controller: &Controller, server: NodeId) -> Text {
    match controller.nodes.keys().find(|node| controller.ready_nodes().all(|ready| ready != **node)) {
        _ if !controller.expected.is_empty() => text!("orchestrator-expects", pods = controller.expected.len()),
        _ if controller.ready_nodes().next().is_none() => text!("orchestrator-all-silent"),
        Some(kubelet) => text!("orchestrator-misses", kubelet = *kubelet),
        None => text!("orchestrator-watches", server),
    }
}

/// A table of each server's copy of the pods, next to what really runs.
pub fn board(world: &World<Orchestrator>) -> StateTable {
    let (config, newest) = (world.config(), spec::stored(world).version);
    let row = |node: NodeRef<'_, Orchestrator>| {
        let objects = if config.stores().contains(node.id) {
            Some(&node.disk.objects)
        } else {
            node.state.and_then(State::cache)
        };
        let is_behind = !config.is_kubelet(node.id) && objects.is_some_and(|objects| objects.version < newest);
        let version = Cell { tone: is_behind.then_some(Tone::Ask), ..Cell::plain(objects.map(version_badge)) };
        let pods = objects.iter().flat_map(|objects| &objects.pods).map(describe_pod);
        let sets = objects.iter().flat_map(|objects| {
            objects
                .scaled_at
                .iter()
                .map(|(set, version)| text!("orchestrator-set", set, replicas = objects.wanted(*set), version))
        });
        let running =
            node.disk.containers.iter().map(|(pod, uid)| text!("orchestrator-container", pod = *pod, uid = *uid));
        StateRow { node: node.id, cells: vec![version, Cell::plain(sets.chain(pods)), Cell::plain(running)] }
    };
    StateTable::new("orchestrator", "pods", &["version", "pods", "containers"], world.servers().map(row))
}

fn describe_pod((&pod, &Pod { uid, node: kubelet, terminating }): (&PodName, &Pod)) -> Text {
    if terminating {
        text!("orchestrator-marked-pod", pod, uid, kubelet)
    } else {
        text!("orchestrator-pod", pod, uid, kubelet)
    }
}
