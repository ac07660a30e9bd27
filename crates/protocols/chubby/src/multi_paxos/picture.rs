//! Each server's slots side by side: chosen, only accepted, or open.

use quorum_common::{machine::Command, picture::logs};
use quorum_kernel::{
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource},
    text,
};

use super::{
    Message, MultiPaxos,
    slots::{self, Entry},
};

pub const PICTURE: PictureInfo<MultiPaxos> = PictureInfo { draw, cargo };

fn item(entry: &Entry<Command>) -> Item {
    match &entry.0 {
        Some(call) => Item::of(call.client, &call.command),
        None => Item { words: text!("multi-paxos-picture-noop"), ..Item::new("no-op") },
    }
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, MultiPaxos>) -> Picture {
    let ends: Vec<_> = world.servers().map(|node| (node.id, node.disk.log.last_used())).collect();
    logs(&ends, &|id, slot| {
        let disk = &world.node(id).disk.log;
        match (disk.chosen_in(slot), disk.accepted.get(&slot)) {
            (Some(entry), _) => {
                Item { detail: Some(text!("multi-paxos-picture-chosen")), ..item(entry) }.final_if(true)
            }
            (None, Some(proposal)) => {
                Item { detail: Some(text!("multi-paxos-picture-accepted")), ..item(&proposal.entry) }
            }
            (None, None) => Item { words: text!("multi-paxos-picture-open"), ..Item::new(Item::GAP) },
        }
    })
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Request(call) => Cargo::Item(Item::of(call.client, &call.command)),
        Message::Slots(slots::Message::Accept { proposal, .. }) => Cargo::Item(item(&proposal.entry)),
        Message::Slots(slots::Message::Heartbeat { .. } | slots::Message::Progress { .. }) => Cargo::Hidden,
        _ => Cargo::Plain,
    }
}
