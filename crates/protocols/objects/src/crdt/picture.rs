//! Each device's cart, with its sign and its stock if they're in use.

use quorum_common::picture::{color_of, stored};
use quorum_kernel::{
    NodeRef,
    inspect::{Cargo, Item, ItemState, Picture, PictureInfo, PictureSource, Shelf},
    text,
};

use super::{Counter, Crdt};

pub const PICTURE: PictureInfo<Crdt> = PictureInfo { draw, cargo: |_| Cargo::Plain };

fn draw(&PictureSource { world, .. }: &PictureSource<'_, Crdt>) -> Picture {
    let shelf = |node: NodeRef<'_, Crdt>| {
        let (stock, _, cart) = node.disk.values();
        let sign = node.disk.sign.iter().map(|sign| Item {
            detail: Some(text!("crdt-picture-stamp", timestamp = sign.timestamp)),
            ..stored("sign", &sign.value)
        });
        let state = if stock < 0 { ItemState::Wrong } else { ItemState::Open };
        let stock = (node.disk.stock != Counter::default()).then(|| Item {
            words: text!("crdt-stock", stock),
            state,
            ..Item::new("stock")
        });
        let cart = cart.into_iter().map(|name| Item { color: color_of(name), ..Item::new(name) });
        Shelf::new(node.id, cart.chain(sign).chain(stock))
    };
    Picture::Shelves(world.nodes().map(shelf).collect())
}
