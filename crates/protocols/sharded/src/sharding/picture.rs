//! The directory's map, and the keys on each shard. A key that a shard stores but doesn't own is an orphan.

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
        let ranges = machine(&node).and_then(Machine::directory).into_iter().flat_map(|it| it.map.ranges());
        let owners = ranges.map(|(range, shard)| {
            let item = Item::new(format_args!("{range} {shard}"));
            Item { words: text!("sharding-range-of", range, shard), ..item }
        });
        Shelf::new(node.id, items.chain(owners))
    };
    Picture::Shelves(world.servers().map(shelf).collect())
}

fn cargo(message: &Message) -> Cargo {
    if let Message::Own(_) = message { Cargo::Plain } else { Cargo::Hidden }
}
