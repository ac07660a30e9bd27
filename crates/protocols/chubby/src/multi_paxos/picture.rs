//! Each server's slots side by side: chosen, only accepted, or open.

use quorum_common::{log::Index, machine::Command, picture::logs};
use quorum_kernel::{
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource},
    text,
};

use super::{
    Message, MultiPaxos,
    slots::{self, Entry},
};

pub const PICTURE: PictureInfo<MultiPaxos> = PictureInfo { draw, cargo };

pub fn item(entry: &Entry<Command>) -> Item {
    match &entry.0 {
        Some(call) => Item::of(call.client, &call.command),
        None => Item { words: text!("multi-paxos-picture-noop"), ..Item::new("no-op") },
    }
}

/// What a server has in a slot.
pub fn held(disk: &slots::Disk<Command>, slot: Index) -> Option<Item> {
    let is_chosen = disk.chosen_in(slot).is_some();
    let detail = Some(text!(if is_chosen { "multi-paxos-picture-chosen" } else { "multi-paxos-picture-accepted" }));
    Some(Item { detail, ..item(disk.entry_in(slot)?) }.final_if(is_chosen))
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, MultiPaxos>) -> Picture {
    let ends: Vec<_> = world.servers().map(|node| (node.id, node.disk.log.last_used())).collect();
    let open = || Item { words: text!("multi-paxos-picture-open"), ..Item::new(Item::GAP) };
    logs(&ends, &|id, slot| held(&world.node(id).disk.log, slot).unwrap_or_else(open))
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Request(call) => Cargo::Item(Item::of(call.client, &call.command)),
        Message::Slots(slots::Message::Accept { proposal, .. }) => Cargo::Item(item(&proposal.entry)),
        Message::Slots(slots::Message::Heartbeat { .. } | slots::Message::Progress { .. }) => Cargo::Hidden,
        _ => Cargo::Plain,
    }
}
