//! What sloppy quorums add to the table: the preference list, a row for hints, and the cost of a write.

use quorum_game::table::{Cell, CellState, Row, Table, Token};
use quorum_kernel::{NodeId, Status, Text, TraceEvent, World, text};

use crate::hash_ring::{
    HashRing, Hint, Note, VIEW_COORDINATOR, Write, cases::Silence, spec::explain, view::cards::token,
};

type Past = [TraceEvent<HashRing>];

/// The columns that fit on a phone.
const COLUMNS_MAX: usize = 5;

pub fn extend(table: &mut Table, world: &World<HashRing>, past: &Past, keys: &[&str]) {
    let (config, view) = (world.config(), explain::newest(world));
    let has_substitutes = config.silences().contains(&Silence::Substitute);
    if table.columns.len() > COLUMNS_MAX {
        table.columns.retain(|column| column.node != VIEW_COORDINATOR);
    }
    let list = config.places.preference_list(view.members, keys[0]);
    for column in &mut table.columns {
        column.exhibits.clear();
        if has_substitutes {
            column.cells.push(hint_cell(world, past, column.node));
        }
        if let Some(index) = list.iter().position(|node| *node == column.node) {
            let number = index + 1;
            column.status = match world.node(column.node).disk.hints.0.values().next() {
                // Each key has its own list, so only the rows can show the owners of several.
                _ if keys.len() > 1 => None,
                Some(hint) => Some(text!("hash-ring-board-for", owners = explain::list(hint.owners))),
                None if number <= config.replicas as usize => Some(text!("hash-ring-board-owner-at", number)),
                None => Some(text!("hash-ring-board-place", number)),
            };
        }
    }
    if has_substitutes {
        table.rows.push(Row { title: Token::saying(text!("hash-ring-board-hint")), number: None, verdict: None });
        return;
    }
    let running = world.servers().filter(|node| node.status == Status::Up).map(|node| node.id).collect();
    let mut wanted = explain::calls(world).filter_map(|call| call.request.key());
    if let Some(key) = wanted.find(|key| !view.is_quorum(&config.places, key, running)) {
        table.alarm.get_or_insert(text!("hash-ring-board-alarm-offline", key));
    }
}

/// A server's latest hint, which is faded once it's deleted.
fn hint_cell(world: &World<HashRing>, past: &Past, node: NodeId) -> Cell {
    let latest = past.iter().rev().find_map(|event| match event {
        TraceEvent::Wrote { node: writer, write: Write::Hint { hint, .. }, .. } if *writer == node => hint.as_ref(),
        _ => None,
    });
    let held = world.node(node).disk.hints.0.values().next();
    let state = if held.is_some() { CellState::Filled } else { CellState::Faded };
    let cell = |hint: &Hint| Cell { state, token: Some(token(&hint.item)), ..Cell::default() };
    held.or(latest).map(cell).unwrap_or_default()
}

/// What a client's last write has cost until its answer: how often it has sent letters, and the disk writes of its value.
pub fn cost(past: &Past, client: NodeId) -> Text {
    let begins = |event: &_| matches!(event, &TraceEvent::Noted { node, note: Note::Began { .. } } if node == client);
    let answers = |event: &_| matches!(event, &TraceEvent::Replied { client: other, .. } if other == client);
    let sends = |event: &_| matches!(event, &TraceEvent::Sent { from, .. } if from == client);
    let during = past.rsplit(begins).next().and_then(|since| since.split(answers).next()).unwrap_or_default();
    let rounds = during.split(|event| !sends(event)).filter(|letters| !letters.is_empty()).count();
    let items = during.iter().filter_map(|event| match event {
        TraceEvent::Wrote { write: Write::Item { item, .. }, .. } => Some(item),
        TraceEvent::Wrote { write: Write::Hint { hint, .. }, .. } => Some(&hint.as_ref()?.item),
        _ => None,
    });
    let writes = items.filter(|item| item.version.client == client).count();
    text!("hash-ring-board-cost", rounds, writes)
}
