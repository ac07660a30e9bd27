//! The logs side by side, with the entries that change the voters. Each term has a color.

use quorum_common::{log::Index, picture::logs};
use quorum_kernel::{
    NodeId, World,
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource},
    text,
};
use quorum_raft::{
    complete::{self, Configured, Payload},
    raft::generic::Entry,
};

use super::{Message, RaftComplete, State, Store, describe};

pub const PICTURE: PictureInfo<RaftComplete> = PictureInfo { draw, cargo };

pub fn item(Entry { term, call }: &Entry<Configured<Store>>) -> Item {
    let own = match call.as_ref().map(|call| (call.client, &call.command)) {
        Some((client, Payload::Command(command))) => Item::of(client, command),
        Some((_, payload @ Payload::Configuration(next))) => {
            let voters = next.voters.all();
            let words = text!("raft-complete-picture-voters", count = voters.len());
            // Spaces let a narrow card break the line between two names, in Chinese too.
            let names = Vec::from_iter(voters.iter().map(|voter| voter.to_string()));
            let detail = text!("raft-complete-data", data = names.join(" "));
            Item { words, detail: Some(detail), ..Item::new(payload) }
        }
        None => Item { words: text!("raft-complete-picture-no-op"), ..Item::new("no-op") },
    };
    Item { detail: own.detail.or(Some(text!("raft-complete-term", term))), color: *term as u32, ..own }
}

/// What a server has at an index of its log, which can be a part of its snapshot.
pub fn entry(world: &World<RaftComplete>, id: NodeId, index: Index) -> Item {
    let (node, snapshot) = (world.node(id), text!("raft-complete-picture-snapshot"));
    let server = node.state.and_then(State::server).map(|server| &server.log);
    let item = kept(world, id, index).map_or(Item { words: snapshot, ..Item::new(Item::SNAPSHOT) }, item);
    item.final_if(index <= describe::committed(server, &node.disk.log))
}

/// The entry at an index, unless the server's snapshot covers it.
pub fn kept(world: &World<RaftComplete>, id: NodeId, index: Index) -> Option<&Entry<Configured<Store>>> {
    let disk = &world.node(id).disk.log;
    disk.raft.log.get(index).filter(|_| index > disk.snapshot_index())
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, RaftComplete>) -> Picture {
    let ends: Vec<_> = world.servers().map(|node| (node.id, node.disk.log.raft.log.last_index())).collect();
    logs(&ends, &|id, index| entry(world, id, index))
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Raft(complete::Message::AppendEntries(append)) => {
            append.entries.last().map_or(Cargo::Hidden, |entry| Cargo::Item(item(entry)))
        }
        Message::Raft(complete::Message::AppendResponse(_)) => Cargo::Hidden,
        _ => Cargo::Plain,
    }
}
