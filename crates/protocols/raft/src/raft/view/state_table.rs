//! The table of logs, with one row per server and the newest entries last. Committed entries have their own column,
//! because the others can still be lost.

use quorum_kernel::{
    Inspect, NodeRef, World,
    inspect::{Cell, StateRow, StateTable, Tone},
    text,
};

use super::picture;
use crate::raft::{Index, Raft, Role};

/// The maximum number of entries in one cell. Only the newest are shown.
const ENTRIES_SHOWN: Index = 6;

pub fn logs(world: &World<Raft>) -> StateTable {
    let rows = world.servers().map(|node| row(&node, picture::committed(world, node.id)));
    StateTable::new(Raft::TEXTS, "logs", &["term", "vote", "committed", "open"], rows)
}

fn row(node: &NodeRef<'_, Raft>, committed: Index) -> StateRow {
    let (server, log) = (node.state.and_then(|state| state.server()), &node.disk.log);
    let entries = |from: Index, to: Index| {
        let first = from.max((to + 1).saturating_sub(ENTRIES_SHOWN));
        let more = (first > from).then(|| text!("raft-board-more", n = first - from));
        let shown = (first..=to).filter_map(|index| {
            let entry = log.get(index)?;
            let text = match &entry.call {
                Some(call) => text!("raft-board-entry", command = call.command),
                None => text!("raft-board-noop"),
            };
            Some(text.with("index", index).with("term", entry.term))
        });
        more.into_iter().chain(shown)
    };
    let tone = match server.map(|server| &server.role) {
        Some(Role::Leader(_)) => Tone::Lead,
        Some(Role::Candidate(_)) => Tone::Ask,
        _ => Tone::Calm,
    };
    StateRow {
        node: node.id,
        cells: vec![
            Cell::toned([text!("raft-board-number", n = node.disk.term)], tone),
            Cell::plain(node.disk.voted_for.map(|candidate| text!("raft-board-vote-for", candidate))),
            Cell::toned(entries(1, committed.min(log.last_index())), Tone::Grant),
            Cell::plain(entries(committed + 1, log.last_index())),
        ],
    }
}
