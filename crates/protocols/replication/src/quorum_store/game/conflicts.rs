//! The board of a store that doesn't rely on quorums: whose value each replica has, which one it has erased, and why.

use quorum_game::{
    Event,
    table::{Column, Exhibit, Mood, Person, Remark, Shelf, ShelfForm, Table},
};
use quorum_kernel::{NodeId, Text, TraceEvent, World, inspect::Item, text};

use crate::quorum_store::{
    Config, Message, QuorumStore, Reply, Write,
    version::{Key, Version, Versions},
    view::{picture, value},
};

/// A write whose client has heard “Saved”.
struct Saved<'a> {
    client: NodeId,
    key: &'a Key,
    version: &'a Version,
}

/// Whether the board is about conflicts, and not about quorums: timestamps decide, or no request waits for a second
/// server.
pub fn is_subject(config: &Config) -> bool {
    !config.siblings || (config.r, config.w) == (1, 1)
}

/// Draws the servers, and hurts the people whose write was erased, or whose last read has missed a saved write.
pub fn draw(world: &World<QuorumStore>, past: &[TraceEvent<QuorumStore>], mut people: Vec<Person>) -> Table {
    let saved = saved_writes(past);
    // Only the latest one is drawn, because a shelf has room for one.
    let erased = saved.iter().rfind(|write| is_erased(world, &saved, write));
    let mut alarm = None;
    for person in &mut people {
        let node = person.node;
        let damage = if let Some(write) = erased.filter(|write| write.client == node) {
            Some(text!("quorum-store-board-alarm-erased", person = node, value = *write.version.value))
        } else if person.mood == Mood::Hurt {
            Some(text!("quorum-store-board-alarm-error", person = node))
        } else {
            missed_write(past, node)
                .map(|version| text!("quorum-store-board-alarm-missed", person = node, value = *version.value))
        };
        if damage.is_some() {
            (person.mood, alarm) = (Mood::Hurt, damage);
        }
        // Siblings have no order, so a number would mislead.
        if let Some(prize) = person.prize.as_mut().filter(|_| world.config().siblings) {
            prize.era = None;
        }
    }
    let column = |node| Column { exhibits: vec![shelf(world, past, node, erased)], ..Column::of(node) };
    Table::new(people, world.members().server_ids().map(column).collect(), alarm)
}

fn saved_writes(past: &[TraceEvent<QuorumStore>]) -> Vec<Saved<'_>> {
    let writes = past.iter().filter_map(|event| match event {
        TraceEvent::Replied { client, reply: Reply::Written { key, version } } => {
            Some(Saved { client: *client, key, version })
        }
        _ => None,
    });
    writes.collect()
}

/// Whether no server has a write, although no person who has seen it has replaced it.
fn is_erased(world: &World<QuorumStore>, saved: &[Saved<'_>], write: &Saved<'_>) -> bool {
    let has_seen = |other: &Version| other.clock.includes(&write.version.clock);
    let is_replaced = |other: &Saved<'_>| {
        other.key == write.key && other.version.clock != write.version.clock && has_seen(other.version)
    };
    !saved.iter().any(is_replaced)
        && !world.servers().any(|server| server.disk.read(write.key).iter().any(|stored| has_seen(stored)))
}

/// If a person's last reply was to a read: the latest write that was saved by then, and that the reply lacks.
fn missed_write(past: &[TraceEvent<QuorumStore>], person: NodeId) -> Option<&Version> {
    let at = past.iter().rposition(|event| matches!(event, TraceEvent::Replied { client, .. } if *client == person))?;
    let TraceEvent::Replied { reply: Reply::Read { key, versions }, .. } = &past[at] else { return None };
    let mut saved = saved_writes(&past[..at]).into_iter();
    saved.rfind(|write| write.key == key && !versions.covers(write.version)).map(|write| write.version)
}

/// A value with its writer's face, and its timestamp if it has one.
fn item(past: &[TraceEvent<QuorumStore>], version: &Version) -> Item {
    let writer = past.iter().find_map(|event| match event {
        TraceEvent::Sent { from, message: Message::Request { version: Some(sent), .. }, .. } => {
            (sent.clock == version.clock && sent.value == version.value).then_some(*from)
        }
        _ => None,
    });
    let item = writer.map_or_else(|| Item::new(&version.value), |writer| Item::of(writer, &version.value));
    Item { detail: version.timestamp.map(|stamp| text!("quorum-store-board-stamp", stamp)), ..item }
}

fn shelf(
    world: &World<QuorumStore>,
    past: &[TraceEvent<QuorumStore>],
    node: NodeId,
    erased: Option<&Saved<'_>>,
) -> Exhibit {
    // A server's last answer was stale if its reader has missed a write that the server still lacks.
    let disk = world.node(node).disk;
    let has_misled = world.members().client_ids().any(|client| {
        let answerer = past.iter().rev().find_map(|event| match event {
            TraceEvent::Delivered { from, to, .. } if *to == client => Some(*from),
            _ => None,
        });
        let is_lacking = |missed: &Version| !disk.data.values().any(|versions| versions.covers(missed));
        answerer == Some(node) && missed_write(past, client).is_some_and(is_lacking)
    });
    let items = picture::versions(disk).map(|(_, version)| item(past, version).wrong_if(has_misled));
    let lost = erased.map(|write| item(past, write.version)).into_iter().collect();
    Exhibit::Shelf(Shelf { lost, ..Shelf::new(ShelfForm::Plain, items.collect(), 2) })
}

/// What a server says when two values meet, or when it helps another server to catch up.
pub fn remark(event: &Event<'_, QuorumStore>, happened: &TraceEvent<QuorumStore>) -> Option<Remark> {
    match happened {
        TraceEvent::Wrote { node, write: Write::Store { key, versions, .. }, .. } => {
            let old = event.before.node(*node).disk.read(key);
            Some(Remark::says(*node, "conflict", why_stored(event.before.config(), &old, versions)))
        }
        TraceEvent::Delivered { to, message: Message::Write { key, version, .. }, .. } => {
            let (own, other) = (event.after.node(*to).disk.read(key), version.timestamp?);
            let stamp = own.timestamp();
            let id = if stamp == other { "quorum-store-board-says-tie" } else { "quorum-store-board-says-ignored" };
            let words = text!(id, value = value(&own), loser = *version.value, stamp, other);
            own.iter().all(|kept| kept != version).then(|| Remark::refuses(*to, "conflict", words))
        }
        TraceEvent::Sent { from, message: Message::Sync { .. }, .. } => {
            Some(Remark::says(*from, "sync", text!("quorum-store-board-says-sync")))
        }
        TraceEvent::Sent { from, to, message: Message::Repair { .. } } => {
            Some(Remark::says(*from, "repair", text!("quorum-store-board-says-repair", server = *to)))
        }
        _ => None,
    }
}

fn why_stored(config: &Config, old: &Versions, new: &Versions) -> Text {
    let (stamp, other) = (new.timestamp(), old.timestamp());
    let id = match (new.has_siblings(), old.has_siblings()) {
        (true, _) => "quorum-store-board-says-both",
        (_, true) => "quorum-store-board-says-settled",
        _ if config.siblings || old.is_empty() => "quorum-store-board-says-kept",
        _ if config.bugs.overwrites => "quorum-store-board-says-arrived",
        _ if stamp == other => "quorum-store-board-says-tie",
        _ => "quorum-store-board-says-higher",
    };
    text!(id, value = value(new), loser = value(old), stamp, other)
}
