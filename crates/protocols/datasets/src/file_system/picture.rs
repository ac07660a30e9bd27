//! The file system's picture: the copies of the last chunk side by side.

use quorum_common::picture::logs;
use quorum_kernel::{
    NodeId,
    inspect::{Cargo, Item, ItemState, Picture, PictureInfo, PictureSource},
    text,
};

use super::{FileSystem, MASTER, Message, Record};

pub const PICTURE: PictureInfo<FileSystem> = PictureInfo { draw, cargo };

fn item(Record { id: (client, _), value }: &Record) -> Item {
    Item::of(*client, value)
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, FileSystem>) -> Picture {
    let chunk = world.servers().filter_map(|node| node.disk.chunks.keys().max().copied()).max().unwrap_or(1);
    let records = |id: NodeId| world.node(id).disk.chunks.get(&chunk).map_or(&[][..], |replica| &replica.records);
    let servers = world.members().server_ids().filter(|id| *id != MASTER);
    logs(&servers.map(|id| (id, records(id).len() as u64)).collect::<Vec<_>>(), &|id, position| {
        let (earlier, rest) = records(id).split_at(position as usize - 1);
        match &rest[0] {
            Some(record) if earlier.contains(&rest[0]) => {
                Item { detail: Some(text!("file-system-picture-again")), state: ItemState::Wrong, ..item(record) }
            }
            Some(record) => item(record),
            None => Item { words: text!("file-system-picture-gap"), ..Item::new(Item::GAP) },
        }
    })
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Push { record, .. } => Cargo::Item(item(record)),
        Message::Append { .. } | Message::Apply { .. } | Message::Applied { .. } | Message::Appended { .. } => {
            Cargo::Plain
        }
        Message::Chunk { replica, .. } => {
            replica.records.iter().flatten().last().map_or(Cargo::Plain, |it| Cargo::Item(item(it)))
        }
        _ => Cargo::Hidden,
    }
}
