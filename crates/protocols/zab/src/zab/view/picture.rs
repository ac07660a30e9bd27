//! Zab's picture: the histories side by side. Each epoch has a color.

use quorum_common::picture::logs;
use quorum_kernel::{
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource},
    text,
};

use crate::zab::{Message, State, Txn, Zab};

pub const PICTURE: PictureInfo<Zab> = PictureInfo { draw, cargo };

fn item(Txn { zxid, call }: &Txn) -> Item {
    let detail = Some(text!("zab-picture-zxid", zxid = zxid.to_string()));
    Item { detail, color: zxid.epoch as u32, ..Item::of(call.client, &call.command) }
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, Zab>) -> Picture {
    let ends: Vec<_> = world.servers().map(|node| (node.id, node.disk.history.length())).collect();
    logs(&ends, &|id, index| {
        let node = world.node(id);
        let delivered = node.state.and_then(State::server).map_or(0, |server| server.delivered);
        match node.disk.history.get(index) {
            Some(txn) => item(txn).final_if(index <= delivered),
            None => Item { words: text!("zab-picture-snapshot"), ..Item::new(Item::SNAPSHOT) }.final_if(true),
        }
    })
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Proposal(txn) => Cargo::Item(item(txn)),
        Message::Request(call) => Cargo::Item(Item::of(call.client, &call.command)),
        Message::Sync(_) | Message::Ack { .. } | Message::Commit { .. } | Message::Reply(_) => Cargo::Plain,
        _ => Cargo::Hidden,
    }
}
