//! The table of acceptors, with what each of them has on disk.

use quorum_kernel::{
    Inspect, NodeRef, World,
    inspect::{Cell, StateRow, StateTable, Tone},
    text,
};

use super::picture::vote;
use crate::paxos::Paxos;

pub fn acceptors(world: &World<Paxos>) -> StateTable {
    let rows = acceptors_of(world).map(|node| row(world, &node));
    StateTable::new(Paxos::TEXTS, "acceptors", &["promised", "accepted", "knows"], rows)
}

fn acceptors_of(world: &World<Paxos>) -> impl Iterator<Item = NodeRef<'_, Paxos>> {
    world.servers().filter(|node| world.config().accepts(node.id))
}

fn row(world: &World<Paxos>, node: &NodeRef<'_, Paxos>) -> StateRow {
    let promised = node.disk.promised.map(|ballot| text!("paxos-board-ballot", ballot));
    let accepted = vote(node.disk).map(|own @ (value, ballot)| {
        let Some(ballot) = ballot else { return Cell::toned([text!("paxos-board-value", value)], Tone::Lead) };
        // A proposal that a majority has accepted is highlighted.
        let same = acceptors_of(world).filter(|other| vote(other.disk) == Some(own)).count();
        let tone = if same >= world.config().votes_to_choose() { Tone::Grant } else { Tone::Lead };
        Cell::toned([text!("paxos-board-proposal", value, ballot)], tone)
    });
    let chosen = node.state.and_then(|state| state.server()?.chosen.as_ref());
    let knows = chosen.map(|value| Cell::toned([text!("paxos-board-value", value)], Tone::Grant));
    let or_empty = |cell: Option<Cell>| cell.unwrap_or_else(|| Cell::plain([]));
    StateRow { node: node.id, cells: vec![Cell::plain(promised), or_empty(accepted), or_empty(knows)] }
}
