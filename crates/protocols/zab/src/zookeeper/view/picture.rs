//! The znodes on each server, and what each client holds or has read. A place in a queue is a numbered ticket.

use quorum_common::picture::stored;
use quorum_kernel::{
    CompactSort, NodeId, NodeRef, World,
    inspect::{Cargo, Item, ItemState, Picture, PictureInfo, PictureSource, Shelf},
    text,
};

use crate::zookeeper::{Client, Message, Path, Queue, State, Tree, ZooKeeper};

pub const PICTURE: PictureInfo<ZooKeeper> = PictureInfo { draw, cargo };

fn ticket(owner: NodeId, path: &Path) -> Item {
    Item { words: text!("zookeeper-picture-ticket", number = path.number().unwrap_or(0)), ..Item::of(owner, path) }
}

pub fn znodes(tree: &Tree) -> Vec<Item> {
    let is_ours = |path: &Path| *path == Path::root() || Queue::ALL.iter().any(|queue| queue.path() == *path);
    let mut znodes: Vec<_> = tree.znodes.iter().filter(|(path, _)| !is_ours(path)).collect();
    znodes.compact_sort_by_key(|(path, _)| path.number());
    let items = znodes.into_iter().map(|(path, znode)| match znode.owner {
        Some(session) if Queue::ALL.iter().any(|queue| queue.contains(path)) => ticket(session.client, path),
        _ => stored(&path.to_string(), &znode.data),
    });
    items.collect()
}

/// The places that a client thinks are first, and the data that it has read.
pub fn believed(world: &World<ZooKeeper>, id: NodeId, client: &Client) -> Vec<Item> {
    let holders = |queue: &Queue| {
        world
            .nodes()
            .filter(|node| matches!(node.state, Some(State::Client(it)) if it.held.contains_key(queue)))
            .count()
    };
    let held = client.held.iter().map(|(queue, path)| {
        let state = if holders(queue) > 1 { ItemState::Wrong } else { ItemState::Final };
        Item { detail: Some(text!("zookeeper-picture-first")), state, ..ticket(id, path) }
    });
    let read = client
        .read
        .iter()
        .map(|(path, data)| Item { detail: Some(text!("zookeeper-picture-read")), ..stored(&path.to_string(), data) });
    held.chain(read).collect()
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, ZooKeeper>) -> Picture {
    let shelf = |node: NodeRef<'_, ZooKeeper>| match node.state {
        Some(State::Server(server)) => Shelf::new(node.id, znodes(server.tree())),
        Some(State::Client(client)) => Shelf {
            status: Some(super::client_face(client).caption),
            ..Shelf::new(node.id, believed(world, node.id, client))
        },
        Some(State::Counter) | None => Shelf::new(node.id, []),
    };
    Picture::Shelves(world.nodes().map(shelf).collect())
}

fn cargo(message: &Message) -> Cargo {
    let matters =
        matches!(message, Message::Call { .. } | Message::Answer { .. } | Message::Event(_) | Message::Counter(_));
    if matters { Cargo::Plain } else { Cargo::Hidden }
}
