//! The values on each server, with their siblings and the hints that it keeps for others.

use std::sync::Arc;

use quorum_common::picture::{copy, stored};
use quorum_kernel::{
    NodeRef,
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource, Shelf},
    text,
};

use crate::quorum_store::{Message, QuorumStore, version::Version};

pub const PICTURE: PictureInfo<QuorumStore> = PictureInfo { draw, cargo };

fn draw(&PictureSource { world, .. }: &PictureSource<'_, QuorumStore>) -> Picture {
    let item = |key: &str, own: &Arc<Version>| {
        let mut others = world.servers().filter_map(|node| node.disk.data.get(key)).flat_map(|it| it.iter());
        copy(key, &own.value, others.any(|other| other != own && other.covers(own)))
    };
    let shelf = |node: NodeRef<'_, QuorumStore>| {
        let own = node.disk.data.iter().flat_map(|(key, versions)| versions.iter().map(|version| item(key, version)));
        let hints = node.disk.hints.iter().flat_map(|(replica, data)| {
            let hint = move |item| Item { detail: Some(text!("quorum-store-picture-hint", replica)), ..item };
            data.iter().flat_map(|(key, versions)| versions.iter().map(|it| stored(key, &it.value))).map(hint)
        });
        Shelf::new(node.id, own.chain(hints))
    };
    Picture::Shelves(world.servers().map(shelf).collect())
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Write { key, version, .. } => Cargo::Item(stored(key, &version.value)),
        Message::Sync { .. } => Cargo::Hidden,
        _ => Cargo::Plain,
    }
}
