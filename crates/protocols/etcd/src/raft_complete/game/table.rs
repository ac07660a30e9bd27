//! The ends of the logs side by side, below each server's store and its voters. The store is a ticket shop: `put` sets a
//! price, and `append` buys one ticket per character.

use std::collections::BTreeSet;

use quorum_common::{
    SmallMap,
    linearizable::SingleCopy,
    log::Index,
    machine::{self, Command},
    picture::stored,
    property::notes,
    voters::Voters,
};
use quorum_game::table::{Cell, Column, Exhibit, Lease, Mood, Person, Row, Shelf, ShelfForm, Table, Token};
use quorum_kernel::{Arg, NodeId, Text, TraceEvent, inspect::Item, text};
use quorum_raft::{
    complete::{self, Payload},
    raft::generic,
};

use super::{Cluster, leads, server, term};
use crate::raft_complete::{Answer, Note, RaftComplete, Request, Timer, Write, describe, picture};

/// How many entries of a log are shown.
const ROWS: Index = 3;
/// The things that a lesson can give a picture and a name, besides its keys.
const TICKET: &str = "ticket";
const CLOCK: &str = "clock";

type Past = [TraceEvent<RaftComplete>];

/// The value that a read has returned.
pub fn seen(answer: &machine::Answer) -> Option<Text> {
    let machine::Answer::Value(value) = answer else { return None };
    Some(value.as_ref().map_or(text!("raft-complete-board-nothing"), |value| text!("picture-value", value = **value)))
}

fn requests(past: &Past) -> impl Iterator<Item = (NodeId, &Request)> {
    past.iter()
        .filter_map(|it| if let TraceEvent::Invoked { client, request } = it { Some((*client, request)) } else { None })
}

/// The keys that people have written. One that counts tickets has its buyer, and how many they've asked for.
fn keys(past: &Past) -> SmallMap<&str, Option<(NodeId, usize)>> {
    let mut keys = SmallMap::new();
    for (client, request) in requests(past) {
        match request {
            Request::Store(Command::Append { key, value }) => {
                keys.entry(&**key).or_insert(None).get_or_insert((client, 0)).1 += value.len();
            }
            Request::Store(command) => drop(keys.entry(command.key()).or_insert(None)),
            Request::Change(_) => {}
        }
    }
    keys
}

pub fn draw(world: &Cluster, past: &Past) -> Table {
    let last = world.servers().map(|node| node.disk.log.raft.log.last_index()).fold(ROWS, Index::max);
    let indexes = last + 1 - ROWS..=last;
    let has_clock = world.config().has_few_ticks();
    let row = |words, number| Row { title: Token::saying(words), number, verdict: None };
    let rows = indexes.clone().map(|index| row(text!("raft-complete-board-entry"), Some(index as u32)));
    let column = |node| {
        let entries = indexes.clone().map(|index| cell(world, past, node, index));
        let face = server(world, node).map(|server| describe::face(node, server, &world.node(node).disk.log).caption);
        Column {
            is_leader: leads(world, node),
            badge: Some(Token {
                era: Some(term(world, node) as u32),
                ..Token::saying(text!("raft-complete-board-term"))
            }),
            // A narrow column has no room for the leader's name.
            status: face
                .map(|it| if it.id == "raft-complete-follower-of" { text!("raft-complete-follower") } else { it }),
            exhibits: shelves(world, past, node),
            cells: has_clock.then(|| clock(world, node)).into_iter().chain(entries).collect(),
            ..Column::of(node)
        }
    };
    let (alarm, victim) = stale_read(past).or_else(|| second_sale(world, past)).or_else(|| loss(world, past)).unzip();
    let person = |client| {
        let person = person(world, past, client);
        if victim == Some(client) { Person { mood: Mood::Hurt, ..person } } else { person }
    };
    Table {
        people: world.members().client_ids().map(person).collect(),
        rows: has_clock.then(|| row(text!("raft-complete-board-clock"), None)).into_iter().chain(rows).collect(),
        columns: world.members().server_ids().map(column).collect(),
        ring: None,
        alarm,
    }
}

/// An alarm, and the node that's hurt.
type Damage = Option<(Text, NodeId)>;

fn stale_read(past: &Past) -> Damage {
    let mut copy = SingleCopy::default();
    let wrong = past.iter().find(|event| copy.observe(event).is_some())?;
    let TraceEvent::Replied { client, .. } = wrong else { return None };
    Some((text!("raft-complete-board-alarm-stale", person = client), *client))
}

fn second_sale(world: &Cluster, past: &Past) -> Damage {
    keys(past).into_iter().find_map(|(key, order)| {
        let (person, count) = order?;
        let mut values = world.members().server_ids().filter_map(|node| value(world, node, key));
        values.any(|value| value.len() > count).then(|| (text!("raft-complete-board-alarm-twice", person), person))
    })
}

/// An entry that was applied before the newest leader's election, and that this leader lacks.
fn loss(world: &Cluster, past: &Past) -> Damage {
    let (at, leader) = past.iter().enumerate().rev().find_map(|(at, event)| match event {
        TraceEvent::Noted { node, note: Note::Raft(generic::Note::BecameLeader { .. }) } => Some((at, *node)),
        _ => None,
    })?;
    let log = &world.node(leader).disk.log.raft.log;
    let mut applied = Vec::from_iter(notes(&past[..at]).filter_map(|(_, note)| match note {
        Note::Raft(generic::Note::Applied { index, entry }) => Some((*index, entry)),
        _ => None,
    }));
    applied.retain(|(index, entry)| *index > log.compacted() && log.get(*index) != Some(entry));
    let (index, entry) = applied.into_iter().max_by_key(|(_, entry)| entry.call.is_some())?;
    Some((text!("raft-complete-board-alarm-lost", index), entry.call.as_ref().map_or(leader, |call| call.client)))
}

pub fn value<'a>(world: &'a Cluster, node: NodeId, key: &str) -> Option<&'a str> {
    Some(server(world, node)?.raft.machine.service.machine().get(key)?)
}

/// A server's store once people use it, and its voters if they can change.
fn shelves(world: &Cluster, past: &Past, node: NodeId) -> Vec<Exhibit> {
    let shelf = |title, items| Exhibit::Shelf(Shelf { title: Some(title), ..Shelf::new(ShelfForm::Plain, items, 1) });
    let (keys, mut items) = (keys(past), Vec::new());
    for (key, order, value) in keys.iter().filter_map(|(key, order)| Some((key, order, value(world, node, key)?))) {
        let Some((buyer, count)) = *order else {
            items.push(Item { words: text!("picture-value", value), ..stored(key, value) });
            continue;
        };
        items.extend((0..value.len()).map(|nth| Item::of(buyer, TICKET).wrong_if(nth >= count)));
    }
    let has_changes = world.config().log.first.voters.all().len() < world.members().servers.into()
        || requests(past).any(|(_, request)| matches!(request, Request::Change(_)));
    let store = (!keys.is_empty() || !has_changes).then(|| shelf(text!("raft-complete-board-store"), items));
    let voters = voters(world, node).all();
    let list = Vec::from_iter(voters.iter().map(|id| Item { color: id.number().into(), ..Item::new(id) }));
    store.into_iter().chain(has_changes.then(|| shelf(text!("raft-complete-board-voters"), list))).collect()
}

/// The newest list on a server's disk, which it also has while it's down.
fn voters(world: &Cluster, node: NodeId) -> Voters {
    let disk = &world.node(node).disk.log;
    let in_log = disk.raft.log.iter().rev().find_map(|entry| match entry.call.as_ref()?.command {
        Payload::Configuration(configuration) => Some(configuration),
        Payload::Command(_) => None,
    });
    let in_snapshot = disk.snapshot.as_ref().map(|snapshot| snapshot.machine.configuration);
    in_log.or(in_snapshot).unwrap_or(world.config().log.first).voters
}

/// A leader's lease or a follower's promise, by that server's own clock.
fn clock(world: &Cluster, node: NodeId) -> Cell {
    let of = *world.config().log.raft.election.start();
    let timers = [
        (complete::Timer::ReadLease, "raft-complete-board-lease"),
        (complete::Timer::LeaderLease, "raft-complete-board-promise"),
    ];
    let token = timers.into_iter().find_map(|(timer, id)| {
        let left = world.ticks_left(node, &Timer::Raft(timer))?;
        Some(Token { words: Some(text!(id, left)), lease: Some(Lease { left, of: of.max(left) }), ..Token::of(&CLOCK) })
    });
    Cell::holding(token)
}

fn cell(world: &Cluster, past: &Past, node: NodeId, index: Index) -> Cell {
    let disk = &world.node(node).disk.log;
    let is_kept = |entry| index <= disk.snapshot_index() || disk.raft.log.get(index) == Some(entry);
    let was = written(past).filter(|(writer, at, entry)| (*writer, *at) == (node, index) && !is_kept(*entry)).last();
    let was = was.map(|(.., entry)| token(world, entry));
    if index > disk.raft.log.last_index() {
        return Cell { was, ..Cell::default() };
    }
    let cell = Cell::of(Some(&picture::entry(world, node, index)));
    let Some(entry) = picture::kept(world, node, index) else { return Cell { was, ..cell } };
    Cell { token: Some(token(world, entry)), was, is_final: index <= ever_applied(past, node), ..cell }
}

/// The highest index that a server has applied with its current disk. A crash erases its commit index, but those entries
/// stay final.
fn ever_applied(past: &Past, server: NodeId) -> Index {
    past.iter().fold(0, |highest, event| match event {
        TraceEvent::Noted { node, note: Note::Raft(generic::Note::Applied { index, .. }) } if *node == server => {
            highest.max(*index)
        }
        TraceEvent::Crashed { node, wiped: true, .. } if *node == server => 0,
        _ => highest,
    })
}

type Entry = generic::Entry<complete::Configured<crate::raft_complete::Store>>;

/// The entries that servers have forced to their disks, each with its server and its index.
fn written(past: &Past) -> impl Iterator<Item = (NodeId, Index, &Entry)> {
    let writes = past.iter().filter_map(|event| match event {
        TraceEvent::Wrote {
            node,
            write: Write::Log(complete::Write::Raft(generic::Write::Log { keep, entries })),
            ..
        } => Some((keep + 1..).zip(entries.iter()).map(|(index, entry)| (*node, index, entry))),
        _ => None,
    });
    writes.flatten()
}

/// An entry of the picture, in the shop's words.
fn token(world: &Cluster, entry: &Entry) -> Token {
    let token = Token::from(&picture::item(entry));
    let Some(call) = &entry.call else { return token };
    let words = match &call.command {
        Payload::Command(Command::Put { value, .. }) => text!("picture-value", value = **value),
        Payload::Command(_) => {
            return Token { words: Some(text!("raft-complete-board-serial", number = call.serial.number)), ..token };
        }
        Payload::Configuration(next) if next.voters.is_joint() => text!("raft-complete-board-joint"),
        Payload::Configuration(next) => {
            let out = || world.members().server_ids().filter(|id| !next.voters.all().contains(*id));
            text!("raft-complete-board-without", count = out().count(), servers = out().collect::<Arg>())
        }
    };
    Token { era: token.era, ..Token::saying(words) }
}

fn person(world: &Cluster, past: &Past, client: NodeId) -> Person {
    let asked = past.iter().rposition(|it| matches!(it, TraceEvent::Invoked { client: own, .. } if *own == client));
    let Some(since) = asked.map(|at| &past[at..]) else {
        return Person::new(client, text!("raft-complete-board-is-idle"), Mood::Calm);
    };
    let answered = since.iter().enumerate().rev().find_map(|(at, event)| match event {
        TraceEvent::Replied { client: own, reply } if *own == client => Some((&since[..at], reply)),
        _ => None,
    });
    let Some((during, reply)) = answered.filter(|_| world.timers(client).next().is_none()) else {
        return Person::new(client, text!("raft-complete-board-is-waiting"), Mood::Waiting);
    };
    let prize = match (requests(since).next(), reply) {
        (_, Answer::Refused) => return Person::new(client, text!("raft-complete-board-is-refused"), Mood::Calm),
        (Some((_, Request::Store(Command::Append { .. }))), _) => Some(Token::of(&TICKET)),
        (Some((_, Request::Store(Command::Put { value, .. }))), _) => {
            Some(Token::saying(text!("picture-value", value = **value)))
        }
        (_, Answer::Store(answer)) => seen(answer).map(Token::saying),
        (_, Answer::Done) => None,
    };
    // The cost is there to compare reads with writes.
    let has_read = requests(past).any(|(_, request)| matches!(request, Request::Store(command) if command.is_read()));
    let status = if has_read { cost(during, client) } else { text!("raft-complete-board-is-done") };
    Person { prize, ..Person::new(client, status, Mood::Happy) }
}

/// What a client has waited for: the leader's round trips to its followers, and the forced writes of its request.
fn cost(during: &Past, client: NodeId) -> Text {
    let own = written(during).filter(|(.., entry)| entry.call.as_ref().is_some_and(|call| call.client == client));
    let copies = Vec::from_iter(own.map(|(_, index, entry)| (index, entry.term)));
    let (entries, writes) = (BTreeSet::from_iter(&copies).len(), copies.len());
    let confirming = Note::Raft(generic::Note::Confirming { client });
    let rounds = entries + notes(during).filter(|(_, note)| **note == confirming).count();
    text!("raft-complete-board-cost", rounds, writes)
}
