//! The table of histories, with one row per server. Delivered transactions are separate from those that can still be
//! lost.

use quorum_kernel::{
    Inspect, NodeRef, World,
    inspect::{Cell, StateRow, StateTable, Tone},
    text,
};

use crate::zab::{Epoch, Index, LeaderPhase, Leading, Role, Zab, spec::explain};

/// How many transactions of each history are shown. These are the newest ones.
const SHOWN: Index = 6;

pub fn histories(world: &World<Zab>) -> StateTable {
    let rows = world.servers().map(|node| row(&node));
    StateTable::new(Zab::TEXTS, "histories", &["accepted", "current", "delivered", "open"], rows)
}

fn row(node: &NodeRef<'_, Zab>) -> StateRow {
    let server = node.state.and_then(|state| state.server());
    let (history, length) = (&node.disk.history, node.disk.history.length());
    let snapshot = history.snapshot().map_or(0, |snapshot| snapshot.length);
    // Except for a snapshot, a server's disk doesn't say what has been delivered.
    let delivered = server.map_or(snapshot, |server| server.delivered.min(length));
    let txns = |from: Index, to: Index| {
        let first = from.max((to + 1).saturating_sub(SHOWN)).max(snapshot + 1);
        let more = (first > from).then(|| text!("zab-board-more", n = first - from));
        more.into_iter().chain((first..=to).filter_map(|index| history.get(index).map(explain::txn)))
    };
    let tone = match server.map(|server| &server.role) {
        Some(Role::Leading(Leading { phase: LeaderPhase::Broadcast, .. })) => Tone::Lead,
        Some(Role::Leading(_)) => Tone::Report,
        Some(Role::Looking(_)) => Tone::Ask,
        _ => Tone::Calm,
    };
    let epoch = |epoch: Epoch| text!("zab-board-number", n = epoch);
    StateRow {
        node: node.id,
        cells: vec![
            Cell::plain([epoch(node.disk.accepted_epoch)]),
            Cell::toned([epoch(node.disk.current_epoch)], tone),
            Cell::toned(txns(1, delivered), Tone::Grant),
            Cell::plain(txns(delivered + 1, length)),
        ],
    }
}
