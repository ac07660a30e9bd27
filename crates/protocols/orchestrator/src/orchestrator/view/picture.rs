//! The orchestrator's picture: the pods that the store and each cache list, and the containers that really run.

use quorum_kernel::{
    NodeRef,
    inspect::{Cargo, Item, ItemState, Picture, PictureInfo, PictureSource, Shelf},
    text,
};

use crate::orchestrator::{
    Orchestrator,
    config::api_server,
    message::Message,
    objects::{Pod, PodName, Set, Uid},
    spec,
    state::State,
};

pub const PICTURE: PictureInfo<Orchestrator> = PictureInfo { draw, cargo };

/// A new pod with an old name has another color.
fn item(name: &PodName, uid: Uid) -> Item {
    Item { color: uid, ..Item::new(name) }
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Create { .. } | Message::Delete { .. } | Message::Event { .. } | Message::Items { .. } => Cargo::Plain,
        _ => Cargo::Hidden,
    }
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, Orchestrator>) -> Picture {
    let config = world.config();
    let running = |(name, uid): (&PodName, &Uid)| {
        let copies = config.kubelets().filter(|id| world.node(*id).disk.containers.contains_key(name)).count();
        let state = if name.set == Set::Db && copies > 1 { ItemState::Wrong } else { ItemState::Final };
        Item { detail: Some(text!("orchestrator-picture-runs")), state, ..item(name, *uid) }
    };
    let listed = |(name, pod): (&PodName, &Pod)| {
        let detail = match pod {
            _ if spec::stored(world).pods.get(name).is_none_or(|own| own.uid != pod.uid) => {
                "orchestrator-picture-outdated"
            }
            Pod { terminating: true, .. } => "orchestrator-picture-ending",
            _ => "orchestrator-picture-listed",
        };
        Item { detail: Some(text!(detail, kubelet = pod.node)), ..item(name, pod.uid) }
    };
    let shelf = |node: NodeRef<'_, Orchestrator>| {
        if config.is_kubelet(node.id) {
            let is_watching = matches!(node.state, Some(State::Kubelet(own)) if own.is_watching);
            let status = is_watching.then(|| text!("orchestrator-watches", server = api_server(node.disk.calls)));
            return Shelf { status, ..Shelf::new(node.id, node.disk.containers.iter().map(running)) };
        }
        let is_store = config.stores().contains(node.id);
        let objects = if is_store { Some(&node.disk.objects) } else { node.state.and_then(State::cache) };
        Shelf::new(node.id, objects.iter().flat_map(|objects| &objects.pods).map(listed))
    };
    Picture::Shelves(world.servers().map(shelf).collect())
}
