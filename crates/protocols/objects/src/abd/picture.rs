//! The version of each key on each server.

use quorum_common::picture::{copy, stored};
use quorum_kernel::{
    NodeRef,
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource, Shelf},
    text,
};

use super::{Abd, Message};

pub const PICTURE: PictureInfo<Abd> = PictureInfo { draw, cargo };

fn draw(&PictureSource { world, .. }: &PictureSource<'_, Abd>) -> Picture {
    let shelf = |node: NodeRef<'_, Abd>| {
        let items = node.disk.versions.iter().map(|(key, own)| {
            let item = copy(key, &own.value, world.servers().any(|other| other.disk.versions.get(key) > Some(own)));
            Item { detail: item.detail.clone().or(Some(text!("abd-picture-version", number = own.number))), ..item }
        });
        Shelf { status: Some(text!("abd-picture-server")), ..Shelf::new(node.id, items) }
    };
    Picture::Shelves(world.servers().map(shelf).collect())
}

fn cargo(message: &Message) -> Cargo {
    if let Message::Store { key, version, .. } = message {
        Cargo::Item(stored(key, &version.value))
    } else {
        Cargo::Plain
    }
}
