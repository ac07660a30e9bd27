//! The ring as a table. Until a client reads or writes a key, there's only the ring with its sample keys. From then on,
//! each server has a column, and each key has a row.

use std::sync::Arc;

use quorum_common::SmallMap;
use quorum_game::table::{Cell, CellState, Column, Exhibit, Mood, Person, Row, Table, Token};
use quorum_kernel::{NodeId, Text, TraceEvent, World, text};

use super::dynamo;
use crate::hash_ring::{
    Call, Change, HashRing, Item, Message, Nodes, Note, Phase, Reply, Request, State, VIEW_COORDINATOR, Version, Write,
    spec::explain,
    view::{cards::token, sample},
};

/// How a person's latest read or write has ended.
enum Ending {
    Saved(Item),
    /// The person has read this, and no newer value was saved before they asked.
    Read(Option<Item>),
    /// The person has read this, although a newer value was saved before they asked.
    Misled(Option<Item>),
}

pub fn draw(world: &World<HashRing>, past: &[TraceEvent<HashRing>]) -> Table {
    let keys = keys(past);
    let ring = Some(sample::ring(world, &keys));
    if keys.is_empty() {
        return Table { people: Vec::new(), rows: Vec::new(), columns: Vec::new(), ring, alarm: None };
    }
    let endings = endings(past);
    let alarm = endings.values().find_map(|ending| match ending {
        Ending::Misled(None) => Some(text!("hash-ring-board-alarm-missing")),
        Ending::Misled(Some(_)) => Some(text!("hash-ring-board-alarm-old")),
        Ending::Saved(_) | Ending::Read(_) => None,
    });
    let lost = endings.values().find_map(|ending| match ending {
        Ending::Saved(item) if world.config().sloppy && is_lost(world, item) => {
            Some(text!("hash-ring-board-alarm-lost", value = item.value))
        }
        _ => None,
    });
    let members = world.members();
    let mut table = Table {
        people: members.client_ids().map(|client| person(world, past, client, endings.get(&client))).collect(),
        rows: keys.iter().map(|key| Row { title: Token::of(key), number: None, verdict: None }).collect(),
        columns: members.server_ids().map(|node| column(world, past, node, &keys)).collect(),
        ring,
        alarm: lost.or(alarm),
    };
    if world.config().sloppy {
        dynamo::extend(&mut table, world, past, &keys);
    }
    table
}

/// The keys that clients have read or written, in the order of their first use.
fn keys(past: &[TraceEvent<HashRing>]) -> Vec<&str> {
    let mut keys = Vec::new();
    for event in past {
        if let TraceEvent::Invoked { request, .. } = event
            && let Some(key) = request.key()
            && !keys.contains(&&**key)
        {
            keys.push(&**key);
        }
    }
    keys
}

fn column(world: &World<HashRing>, past: &[TraceEvent<HashRing>], node: NodeId, keys: &[&str]) -> Column {
    let epoch = world.node(node).disk.view(world.config()).epoch;
    Column {
        status: keys.first().and_then(|key| role(world, node, key)),
        exhibits: vec![Exhibit::Era { caption: text!("hash-ring-board-view"), number: epoch }],
        cells: keys.iter().map(|key| cell(world, past, node, key)).collect(),
        ..Column::of(node)
    }
}

/// What a server has to do with a key, according to its own view.
fn role(world: &World<HashRing>, node: NodeId, key: &str) -> Option<Text> {
    let config = world.config();
    let view = world.node(node).disk.view(config);
    if node == VIEW_COORDINATOR {
        return view.is_changing().then(|| text!("hash-ring-board-role-handover"));
    }
    let owns = |members: Nodes| config.places.owners(members, key).contains(&node);
    match (owns(view.members), owns(view.settled().members)) {
        (true, true) => Some(text!("hash-ring-board-role-owner")),
        (true, false) => Some(text!("hash-ring-board-role-old-owner")),
        (false, true) => Some(text!("hash-ring-board-role-new-owner")),
        (false, false) => (!view.settled().members.has(node)).then(|| text!("hash-ring-board-role-spare")),
    }
}

fn cell(world: &World<HashRing>, past: &[TraceEvent<HashRing>], node: NodeId, key: &str) -> Cell {
    let mut written = past.iter().rev().filter_map(|event| match event {
        TraceEvent::Wrote { node: writer, write, .. } if *writer == node => written_item(write, key),
        _ => None,
    });
    let is_tied = |own: &Item| {
        let mut all = past.iter().filter_map(|event| match event {
            TraceEvent::Sent { message: Message::Store { key: other, item, .. }, .. } if **other == *key => {
                Some(item.version)
            }
            _ => None,
        });
        all.any(|other| other.number == own.version.number && other != own.version)
    };
    // The writer breaks a tie between two versions with one number.
    let token = |item: &Item| {
        let Version { number, client, .. } = item.version;
        let words = is_tied(item).then(|| text!("hash-ring-board-version-by", number, person = client));
        Token { words: words.or(token(item).words), ..token(item) }
    };
    match world.node(node).disk.items.get(key) {
        Some(item) => {
            // Replacing an older value is routine. Only a step back is worth showing.
            let was = written.nth(1).filter(|earlier| earlier.version > item.version).map(token);
            Cell { state: CellState::Filled, token: Some(token(item)), was, ..Cell::default() }
        }
        None => match written.next() {
            Some(deleted) => Cell { state: CellState::Faded, token: Some(token(deleted)), ..Cell::default() },
            None => Cell::default(),
        },
    }
}

fn written_item<'a>(write: &'a Write, wanted: &str) -> Option<&'a Item> {
    match write {
        Write::Item { key, item } if **key == *wanted => Some(item),
        Write::Copied { items, .. } => items.iter().find(|(key, _)| **key == *wanted).map(|(_, item)| item),
        _ => None,
    }
}

/// How each person's latest request has ended, if it was a read or a write.
fn endings(past: &[TraceEvent<HashRing>]) -> SmallMap<NodeId, Ending> {
    let mut endings = SmallMap::new();
    let mut saved: SmallMap<&str, Item> = SmallMap::new();
    // Each person's latest request, and the value that was saved when it began.
    let mut begun: SmallMap<NodeId, (&Request, Option<Item>)> = SmallMap::new();
    // The values that a later write has replaced, although its version is lower.
    let mut replaced = Vec::new();
    let mut finished = None;
    for event in past {
        match event {
            TraceEvent::Noted { node, note: Note::Began { request } } => {
                let due = request.key().and_then(|key| saved.get(&**key)).cloned();
                begun.insert(*node, (request, due));
            }
            TraceEvent::Noted { note: Note::Finished { version, .. }, .. } => finished = *version,
            TraceEvent::Replied { client, reply } => {
                let item = |value: &Arc<str>| finished.map(|version| Item { version, value: value.clone() });
                endings.remove(client);
                match (begun.remove(client), reply) {
                    (Some((Request::Put { key, value }, due)), _) => {
                        let Some(item) = item(value) else { continue };
                        // Of two writes that overlap, the one with the higher version counts.
                        let latest = saved.get(&**key);
                        if latest == due.as_ref() || latest.is_none_or(|latest| latest.version < item.version) {
                            saved.insert(key, item.clone());
                        }
                        replaced.extend(due.filter(|due| due.version > item.version));
                        endings.insert(*client, Ending::Saved(item));
                    }
                    (Some((_, due)), Reply::Value(value)) => {
                        endings.insert(*client, judge(value.as_ref().and_then(item), due.as_ref(), &replaced));
                    }
                    _ => {}
                }
            }
            _ => {}
        }
    }
    endings
}

/// In a buggy variant, two values can get the same version, so the versions alone don't tell whether a read is right.
fn judge(found: Option<Item>, due: Option<&Item>, replaced: &[Item]) -> Ending {
    let is_newer = |found: &Item, due: &Item| found.version > due.version && !replaced.contains(found);
    let is_right = due.is_none_or(|due| found.as_ref().is_some_and(|found| found == due || is_newer(found, due)));
    if is_right { Ending::Read(found) } else { Ending::Misled(found) }
}

fn person(world: &World<HashRing>, past: &[TraceEvent<HashRing>], node: NodeId, ending: Option<&Ending>) -> Person {
    let Some(State::Client(client)) = world.node(node).state else {
        let status = text!("hash-ring-board-is-offline");
        return Person::new(node, status, Mood::Calm);
    };
    let seeing = |found: &Option<Item>| match found {
        Some(item) => text!("hash-ring-board-sees", value = item.value),
        None => text!("hash-ring-board-sees-nothing"),
    };
    let (doing, mood, prize) = match (&client.call, ending) {
        (Some(call), _) => (Some(activity(call)), Mood::Waiting, None),
        (None, None) => (None, Mood::Calm, None),
        (None, Some(Ending::Saved(item))) => {
            let mood = if is_lost(world, item) { Mood::Hurt } else { Mood::Happy };
            let saved = text!("hash-ring-board-has-saved", value = item.value);
            // A key's first value only sets the scene.
            let has_cost = world.config().sloppy && item.version.number > 1;
            (Some(if has_cost { dynamo::cost(past, node) } else { saved }), mood, Some(item))
        }
        (None, Some(Ending::Read(found))) => (Some(seeing(found)), Mood::Happy, found.as_ref()),
        (None, Some(Ending::Misled(found))) => (Some(seeing(found)), Mood::Hurt, found.as_ref()),
    };
    let is_reading = match &client.call {
        Some(call) => matches!(call.request, Request::Get { .. }),
        None => matches!(ending, Some(Ending::Read(_) | Ending::Misled(_))),
    };
    let epoch = client.view.epoch;
    Person {
        node,
        status: match doing {
            _ if world.config().sloppy => doing.unwrap_or_else(|| text!("hash-ring-board-is-online")),
            Some(doing) => text!("hash-ring-board-status", epoch, doing),
            None => text!("hash-ring-board-status-idle", epoch),
        },
        mood,
        heard: if is_reading { heard(past, node) } else { Vec::new() },
        prize: prize.map(|item| Token::of(&item.value)),
        exhibits: Vec::new(),
    }
}

/// Whether no server has this value, or any newer one.
fn is_lost(world: &World<HashRing>, item: &Item) -> bool {
    let mut held = explain::stores(world)
        .flat_map(|(_, disk)| disk.items.values().chain(disk.hints.0.values().map(|hint| &hint.item)));
    !held.any(|other| other == item || other.version > item.version)
}

fn activity(Call { request, phase }: &Call) -> Text {
    match (request, phase) {
        (Request::Put { value, .. }, _) => text!("hash-ring-board-is-saving", value),
        (Request::Get { .. }, Phase::Storing { item, .. }) => text!("hash-ring-board-is-repairing", value = item.value),
        (Request::Get { .. }, _) => text!("hash-ring-board-is-reading"),
        (Request::Change(Change::Join(node)), _) => text!("hash-ring-board-is-adding", node),
        (Request::Change(Change::Leave(node) | Change::ForceLeave(node)), _) => {
            text!("hash-ring-board-is-removing", node)
        }
    }
}

/// The answers that a person has counted since they last asked the owners.
fn heard(past: &[TraceEvent<HashRing>], person: NodeId) -> Vec<(NodeId, Token)> {
    let mut answers: Vec<(NodeId, Token)> = Vec::new();
    let mut round = None;
    for event in past {
        match event {
            TraceEvent::Sent { from, message: Message::Query { view, serial, .. }, .. }
                if *from == person && round != Some((view.epoch, *serial)) =>
            {
                answers.clear();
                round = Some((view.epoch, *serial));
            }
            TraceEvent::Sent { from, message: Message::Store { .. }, .. } if *from == person => round = None,
            TraceEvent::Replied { client, .. } if *client == person => round = None,
            TraceEvent::Delivered { from, to, message: Message::Value { epoch, serial, item } }
                if *to == person && round == Some((*epoch, *serial)) && answers.iter().all(|(it, _)| it != from) =>
            {
                let nothing = || Token::saying(text!("hash-ring-board-nothing"));
                answers.push((*from, item.as_ref().map_or_else(nothing, token)));
            }
            _ => {}
        }
    }
    answers
}
