//! Two views next to the cluster: the servers' views and handovers over time, and the keys that each node stores.

use quorum_kernel::{
    Inspect, NodeId, Text, TraceEvent, World,
    inspect::{Cell, StateRow, StateTable, Stroke, StrokeKind, Tone},
    text,
};

use crate::hash_ring::{Disk, HashRing, Item, Note, VIEW_COORDINATOR, View, disk::Write, spec::explain};

/// What an event draws: a bar for the view that a server uses, and marks for keys sent or received and for rejected
/// requests. The view is on disk, so a crash doesn't end its bar.
pub fn strokes(event: &TraceEvent<HashRing>) -> Vec<Stroke> {
    let (lane, kind) = match event {
        TraceEvent::Wrote { node, write, .. } => {
            let (Write::View { view, .. } | Write::Begun { view, .. } | Write::Settled { view }) = write else {
                return Vec::new();
            };
            let tone = if view.is_changing() { Tone::Ask } else { Tone::Lead };
            (node, StrokeKind::begin(text!("hash-ring-lane-view", epoch = view.epoch), tone))
        }
        TraceEvent::Noted { node, note: Note::HandsOver { to, keys } } => {
            (node, StrokeKind::mark(text!("hash-ring-lane-hands-over", node = to, keys), Tone::Report))
        }
        TraceEvent::Noted { node, note: Note::TakesOver { from, keys } } => {
            (node, StrokeKind::mark(text!("hash-ring-lane-takes-over", node = from, keys), Tone::Grant))
        }
        TraceEvent::Noted { node, note: Note::Rejected { client, epoch } } => {
            (node, StrokeKind::mark(text!("hash-ring-lane-rejected", client, epoch), Tone::Refuse))
        }
        _ => return Vec::new(),
    };
    vec![Stroke { lane: *lane, kind }]
}

/// The keys that each server stores, one row per server.
pub fn holdings(world: &World<HashRing>) -> StateTable {
    let rows = world.servers().map(|server| row(world, server.id, server.disk));
    StateTable::new(HashRing::TEXTS, "holdings", &["view", "share", "holds"], rows)
}

fn row(world: &World<HashRing>, node: NodeId, disk: &Disk) -> StateRow {
    let view = disk.view(world.config());
    let newest = explain::newest(world);
    let tone = if view.epoch < newest.epoch { Tone::Refuse } else { Tone::Calm };
    let known = Cell::toned([explain::view(view)], tone);
    if node == VIEW_COORDINATOR {
        return StateRow { node, cells: vec![known, Cell::plain([]), Cell::plain([])] };
    }
    let share = view.members.has(node).then(|| share(world, view, node));
    let items = disk.items.iter();
    let held = items.map(|(key, Item { value, version })| text!("hash-ring-board-item", key, value, version));
    StateRow { node, cells: vec![known, Cell::plain(share), Cell::plain(held)] }
}

/// A member's share of the key space, in percent.
fn share(world: &World<HashRing>, view: View, node: NodeId) -> Text {
    let (share, of) = world.config().places.share(view.members, node);
    text!("hash-ring-percent", percent = (share * 100 + of / 2) / of)
}
