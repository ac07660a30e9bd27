//! The logs side by side, with the entries that change the voters. Each term has a color.

use quorum_common::picture::logs;
use quorum_kernel::{
    Arg,
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource},
    text,
};
use quorum_raft::{
    complete::{self, Configured, Payload},
    raft::generic::Entry,
};

use super::{Message, RaftComplete, State, Store};

pub const PICTURE: PictureInfo<RaftComplete> = PictureInfo { draw, cargo };

fn item(Entry { term, call }: &Entry<Configured<Store>>) -> Item {
    let own = match call.as_ref().map(|call| (call.client, &call.command)) {
        Some((client, Payload::Command(command))) => Item::of(client, command),
        Some((_, payload @ Payload::Configuration(next))) => {
            let voters = next.voters.all();
            let words = text!("raft-complete-picture-voters", count = voters.len());
            let detail = text!("raft-complete-data", data = voters.iter().collect::<Arg>());
            Item { words, detail: Some(detail), ..Item::new(payload) }
        }
        None => Item { words: text!("raft-complete-picture-no-op"), ..Item::new("no-op") },
    };
    Item { detail: own.detail.or(Some(text!("raft-complete-term", term))), color: *term as u32, ..own }
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, RaftComplete>) -> Picture {
    let ends: Vec<_> = world.servers().map(|node| (node.id, node.disk.log.raft.log.last_index())).collect();
    logs(&ends, &|id, index| {
        let node = world.node(id);
        let server = node.state.and_then(State::server);
        let committed = server.map_or(node.disk.log.snapshot_index(), |server| server.log.raft.commit_index);
        let snapshot = || Item { words: text!("raft-complete-picture-snapshot"), ..Item::new(Item::SNAPSHOT) };
        node.disk.log.raft.log.get(index).map_or_else(snapshot, item).final_if(index <= committed)
    })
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
