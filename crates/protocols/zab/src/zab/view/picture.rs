//! Zab's picture: the histories side by side. Each epoch has a color.

use quorum_common::picture::logs;
use quorum_kernel::{
    Text,
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource},
    text,
};

use crate::zab::{AbandonReason, Message, Note, State, Txn, Zab};

pub const PICTURE: PictureInfo<Zab> = PictureInfo { draw, cargo };

fn item(Txn { zxid, call }: &Txn) -> Item {
    let detail = (zxid.epoch > 0).then(|| text!("zab-picture-zxid", zxid = zxid.to_string()));
    Item { detail, color: zxid.epoch as u32, ..Item::of(call.client, &call.command) }
}

/// A change in a server's history. It's final once the server has delivered it, which a crash doesn't take back.
pub fn held<'a>(txn: &Txn, mut notes: impl Iterator<Item = &'a Note>) -> Item {
    let is_delivered = notes.any(|note| matches!(note, Note::Delivered { txn: own, .. } if own == txn));
    labeled(txn, is_delivered)
}

fn labeled(txn: &Txn, is_delivered: bool) -> Item {
    let zxid = txn.zxid.to_string();
    let detail = match (txn.zxid.epoch, is_delivered) {
        (0, true) => text!("zab-picture-delivered-without-id"),
        (0, false) => text!("zab-picture-saved-without-id"),
        // Next to the check mark, a card only has room for the ID.
        (_, true) => text!("zab-picture-delivered", zxid),
        (_, false) => text!("zab-picture-saved", zxid),
    };
    Item { detail: Some(detail), ..item(txn) }.final_if(is_delivered)
}

fn draw(source: &PictureSource<'_, Zab>) -> Picture {
    let ends: Vec<_> = source.world.servers().map(|node| (node.id, node.disk.history.length())).collect();
    let mut picture = logs(&ends, &|id, index| {
        let node = source.world.node(id);
        match (node.disk.history.get(index), node.state.and_then(State::server)) {
            (None, _) => Item { words: text!("zab-picture-snapshot"), ..Item::new(Item::SNAPSHOT) }.final_if(true),
            // In a long run, the notes don't reach back that far.
            (Some(txn), Some(server)) if index <= server.delivered => labeled(txn, true),
            (Some(txn), _) => held(txn, source.notes_of(id)),
        }
    });
    if let Picture::Logs { logs, .. } = &mut picture {
        for log in logs {
            log.status = why_it_looks(source.notes_of(log.node).rev());
        }
    }
    picture
}

/// Why a server has given up its role, until it changes its vote or has a new role. Its latest note comes first.
fn why_it_looks<'a>(mut notes: impl Iterator<Item = &'a Note>) -> Option<Text> {
    match (notes.next()?, notes.next()?) {
        (Note::Looks { .. }, Note::Abandons { why: AbandonReason::Disconnected }) => {
            Some(text!("zab-picture-disconnected"))
        }
        (Note::Looks { .. }, Note::Abandons { why: AbandonReason::NoQuorum }) => Some(text!("zab-picture-no-quorum")),
        _ => None,
    }
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Proposal(txn) => Cargo::Item(item(txn)),
        Message::Request(call) => Cargo::Item(Item::of(call.client, &call.command)),
        // In the first draft, a commit leaves together with its proposal, and would cover it.
        Message::Commit { zxid } if zxid.epoch == 0 => Cargo::Hidden,
        Message::Sync(_) | Message::Ack { .. } | Message::Commit { .. } | Message::Reply(_) => Cargo::Plain,
        _ => Cargo::Hidden,
    }
}
