//! The values on each server, with their siblings and the hints that it keeps for others. With the setting
//! `show-quorums`, it also marks the servers that the latest write and the latest read counted.

use std::sync::Arc;

use quorum_common::picture::{copy, stored};
use quorum_kernel::{
    Arg, NodeId, NodeRef, Text,
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource, Shelf},
    text,
};

use crate::quorum_store::{
    Disk, Message, QuorumStore,
    version::{Key, Version},
};

pub const PICTURE: PictureInfo<QuorumStore> = PictureInfo { draw, cargo };

/// The versions on a replica's disk, each with its key.
pub fn versions(disk: &Disk) -> impl Iterator<Item = (&Key, &Arc<Version>)> {
    disk.data.iter().flat_map(|(key, versions)| versions.iter().map(move |version| (key, version)))
}

/// A version by itself, for a store with one key.
pub fn numbered(version: &Version) -> Item {
    let detail = Some(text!("quorum-store-picture-version", number = version.number()));
    Item { detail, color: version.number(), ..Item::new(&version.value) }
}

fn draw(&PictureSource { world, notes, .. }: &PictureSource<'_, QuorumStore>) -> Picture {
    let item = |key: &str, own: &Arc<Version>| {
        let mut others = world.servers().filter_map(|node| node.disk.data.get(key)).flat_map(|it| it.iter());
        copy(key, &own.value, others.any(|other| other != own && other.covers(own)))
    };
    let show_quorums = world.config().show_quorums;
    let quorums = if show_quorums { latest_quorums(notes) } else { [None, None] };
    let shelf = |node: NodeRef<'_, QuorumStore>| {
        let own = versions(node.disk).map(|(key, version)| item(key, version));
        let hints = node.disk.hints.iter().flat_map(|(replica, data)| {
            let hint = move |item| Item { detail: Some(text!("quorum-store-picture-hint", replica)), ..item };
            data.iter().flat_map(|(key, versions)| versions.iter().map(|it| stored(key, &it.value))).map(hint)
        });
        let marks = quorums.iter().flatten().filter(|quorum| quorum.servers.contains(&node.id)).map(Quorum::mark);
        let mut shelf = Shelf::new(node.id, own.chain(hints).chain(marks));
        // A narrow card only has room for both marks if its value takes one line.
        if show_quorums && let [(_, version)] = Vec::from_iter(versions(node.disk))[..] {
            let Item { words, detail, .. } = numbered(version);
            (shelf.items[0].words, shelf.status) = (words.shortened(), detail);
        }
        shelf
    };
    Picture::Shelves(world.servers().map(shelf).collect())
}

/// The servers whose answers a coordinator had counted when it replied to a client.
struct Quorum {
    label: Text,
    client: NodeId,
    servers: Vec<NodeId>,
}

impl Quorum {
    fn from_note(label: Text, note: &Text) -> Option<Self> {
        Some(Self { label, client: *nodes_in(note, "client").first()?, servers: nodes_in(note, "servers") })
    }

    /// An item in the client's color. It's a gap, so that it doesn't count as lost when the next request removes it.
    fn mark(&self) -> Item {
        Item { words: self.label.clone(), ..Item::of(self.client, Item::GAP) }
    }
}

/// The quorums of the latest write and the latest read. Coordinators forget them, so they come from the notes.
fn latest_quorums(notes: &[(u32, NodeId, &Text)]) -> [Option<Quorum>; 2] {
    let (mut write, mut read) = (None, None);
    for &(_, node, note) in notes {
        match note.id.as_str() {
            "quorum-store-starts-write" => write = None,
            "quorum-store-starts-read" => read = None,
            "quorum-store-write-quorum" => write = Quorum::from_note(text!("quorum-store-picture-write"), note),
            "quorum-store-read-quorum" => read = Quorum::from_note(text!("quorum-store-picture-read"), note),
            "quorum-store-answers-alone" => {
                let quorum = Quorum::from_note(text!("quorum-store-picture-read"), note);
                read = quorum.map(|quorum| Quorum { servers: vec![node], ..quorum });
            }
            _ => {}
        }
    }
    [write, read]
}

/// The nodes that one of a note's arguments names.
fn nodes_in(note: &Text, name: &str) -> Vec<NodeId> {
    let args = match note.args.iter().find(|(own, _)| own == name) {
        Some((_, Arg::List(args))) => &args[..],
        Some((_, arg)) => std::slice::from_ref(arg),
        None => &[],
    };
    args.iter().filter_map(|arg| if let Arg::Data(id) = arg { id.parse().ok() } else { None }).collect()
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Write { key, version, .. } => Cargo::Item(stored(key, &version.value)),
        Message::Sync { .. } => Cargo::Hidden,
        _ => Cargo::Plain,
    }
}
