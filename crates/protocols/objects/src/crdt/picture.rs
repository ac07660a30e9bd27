//! Each device's cart, with its sign and its stock if they're in use.

use quorum_common::picture::{color_of, stored};
use quorum_kernel::{
    NodeRef,
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource, Shelf},
    text,
};

use super::{Cart, Counter, Crdt, Shop, types::Dot};

pub const PICTURE: PictureInfo<Crdt> = PictureInfo { draw, cargo: |_| Cargo::Plain };

/// Each dot in a cart, with its item.
pub fn dots(cart: &Cart) -> impl Iterator<Item = (&str, Dot)> {
    cart.items.iter().flat_map(|(item, dots)| dots.iter().map(move |dot| (&**item, *dot)))
}

/// A cart's items without their dots. Each has the face of the first person who has added it.
pub fn cart(cart: &Cart) -> Vec<Item> {
    let mut items = Vec::from_iter(dots(cart).map(|(item, (peer, _))| Item::of(peer, item)));
    items.dedup_by(|a, b| a.value == b.value);
    items
}

pub fn sign(shop: &Shop) -> Option<Item> {
    let sign = shop.sign.as_ref()?;
    let detail = Some(text!("crdt-picture-stamp", timestamp = sign.timestamp));
    Some(Item { detail, ..Item::of(sign.writer, &sign.value) })
}

pub fn stock(shop: &Shop) -> Item {
    let stock = shop.stock.value();
    Item { words: text!("crdt-stock", stock), ..Item::new("stock") }.wrong_if(stock < 0)
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, Crdt>) -> Picture {
    let shelf = |NodeRef { id, disk, .. }: NodeRef<'_, Crdt>| {
        // One shelf has everything, so colors tell values apart, and the sign has its name.
        let cart = cart(&disk.cart).into_iter().map(|item| Item { color: color_of(&item.value), owner: None, ..item });
        let sign = sign(disk).map(|item| Item { detail: item.detail, ..stored("sign", &item.value) });
        Shelf::new(id, cart.chain(sign).chain((disk.stock != Counter::default()).then(|| stock(disk))))
    };
    Picture::Shelves(world.nodes().map(shelf).collect())
}
