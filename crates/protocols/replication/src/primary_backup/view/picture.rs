//! The writes in the replicas' logs, side by side.

use quorum_common::{log::Index, picture::logs};
use quorum_kernel::{
    NodeId, World,
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource},
};

use crate::primary_backup::{Message, PrimaryBackup, State, disk::replicas, message::Entry};

pub const PICTURE: PictureInfo<PrimaryBackup> = PictureInfo { draw, cargo };

pub fn item(entry: &Entry) -> Item {
    Item::of(entry.client, &entry.command)
}

/// The writes in a server's log, each with whether it's stable. A synchronous primary also logs reads, but those store nothing.
pub fn writes(world: &World<PrimaryBackup>, id: NodeId) -> impl Iterator<Item = (&Entry, bool)> {
    let node = world.node(id);
    let stable = if let Some(State::Server(server)) = node.state { server.stable } else { 0 };
    let writes = (1..).zip(node.disk.log.after(0)).filter(|(_, entry)| !entry.command.is_read());
    writes.map(move |(position, entry): (Index, _)| (entry, position <= stable))
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, PrimaryBackup>) -> Picture {
    let ends: Vec<_> = replicas(world).map(|(id, _)| (id, writes(world, id).count() as Index)).collect();
    logs(&ends, &|id, number| {
        let (entry, is_stable) = writes(world, id).nth(number as usize - 1).expect("this write was counted");
        item(entry).final_if(is_stable)
    })
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Request(entry) => Cargo::Item(item(entry)),
        Message::Update { entries, .. } if entries.is_empty() => Cargo::Hidden,
        Message::Update { entries, .. } => {
            let last_write = entries.iter().rfind(|entry| !entry.command.is_read());
            last_write.map_or(Cargo::Plain, |entry| Cargo::Item(item(entry)))
        }
        Message::Heartbeat { .. } | Message::View { .. } => Cargo::Hidden,
        _ => Cargo::Plain,
    }
}
