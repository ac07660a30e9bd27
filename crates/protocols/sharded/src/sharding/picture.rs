//! The keys on each shard. A key that a shard stores but doesn't own is an orphan.

use quorum_common::picture::stored;
use quorum_kernel::{
    NodeRef,
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource, Shelf},
    text,
};

use super::{Machine, Message, Sharding, spec::machine};

pub const PICTURE: PictureInfo<Sharding> = PictureInfo { draw, cargo };

fn draw(&PictureSource { world, .. }: &PictureSource<'_, Sharding>) -> Picture {
    let shelf = |node: NodeRef<'_, Sharding>| {
        let items = machine(&node).and_then(Machine::shard).into_iter().flat_map(|shard| {
            shard.rows.iter().map(|(key, value)| match shard.owns(key) {
                true => stored(key, value),
                false => Item { detail: Some(text!("sharding-picture-orphan")), color: 0, ..stored(key, value) },
            })
        });
        Shelf::new(node.id, items)
    };
    Picture::Shelves(world.servers().map(shelf).collect())
}

fn cargo(message: &Message) -> Cargo {
    if let Message::Own(_) = message { Cargo::Plain } else { Cargo::Hidden }
}
