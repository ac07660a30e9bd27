//! The replicas' logs side by side.

use quorum_common::picture::logs;
use quorum_kernel::inspect::{Cargo, Item, Picture, PictureInfo, PictureSource};

use crate::primary_backup::{Message, PrimaryBackup, State, message::Entry};

pub const PICTURE: PictureInfo<PrimaryBackup> = PictureInfo { draw, cargo };

fn item(entry: &Entry) -> Item {
    Item::of(entry.client, &entry.command)
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, PrimaryBackup>) -> Picture {
    let ends: Vec<_> = world.config().replicas().map(|id| (id, world.node(id).disk.log.last_index())).collect();
    logs(&ends, &|id, position| {
        let node = world.node(id);
        let stable = if let Some(State::Server(server)) = node.state { server.stable } else { 0 };
        item(node.disk.log.get(position).expect("this log is never compacted")).final_if(position <= stable)
    })
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Request(entry) => Cargo::Item(item(entry)),
        Message::Update { entries, .. } => entries.last().map_or(Cargo::Hidden, |entry| Cargo::Item(item(entry))),
        Message::Heartbeat { .. } | Message::View { .. } => Cargo::Hidden,
        _ => Cargo::Plain,
    }
}
