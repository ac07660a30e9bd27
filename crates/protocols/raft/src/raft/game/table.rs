//! Raft's logs side by side, as in figure 8 of the paper. An index is a seat, and an answer is a ticket for it.

use quorum_game::table::{Cell, Column, Mood, Person, Row, Table, Token};
use quorum_kernel::{NodeId, Text, TraceEvent, World, text};

use crate::raft::{Disk, Entry, Index, Note, Raft, Server, State, view::picture};

/// The table has at least this many rows, so that it doesn't change its shape with the first moves.
const ROWS_MIN: Index = 2;

/// A server's memory. `None` for a client, and while it's down.
pub fn server(world: &World<Raft>, node: NodeId) -> Option<&Server> {
    world.node(node).state.and_then(State::server)
}

fn owner(entry: &Entry) -> Option<NodeId> {
    Some(entry.call.as_ref()?.client)
}

pub fn draw(world: &World<Raft>, past: &[TraceEvent<Raft>]) -> Table {
    let applied: Vec<(Index, &Entry)> = past
        .iter()
        .filter_map(|event| match event {
            TraceEvent::Noted { note: Note::Applied { index, entry }, .. } => Some((*index, entry)),
            _ => None,
        })
        .collect();
    let is_disputed =
        |(index, entry): &&(Index, &Entry)| applied.iter().any(|(other, it)| other == index && it != entry);
    let disputed: Vec<_> = applied.iter().filter(is_disputed).collect();

    let seats = 1..=world.servers().map(|node| node.disk.log.last_index()).max().unwrap_or(0).max(ROWS_MIN);
    let row = |seat: Index| Row {
        title: Token::saying(text!("raft-board-seat")),
        number: Some(seat as u32),
        verdict: applied
            .iter()
            .find(|(index, _)| *index == seat)
            .map(|(_, entry)| text!(if owner(entry).is_some() { "raft-board-sold" } else { "raft-board-final" })),
    };
    let person = |client: NodeId| {
        let person = person(world, past, client);
        let is_hurt = disputed.iter().any(|(_, entry)| owner(entry) == Some(client));
        if is_hurt { Person { mood: Mood::Hurt, ..person } } else { person }
    };
    let people: Vec<_> = world.members().client_ids().map(person).collect();
    let alarm = disputed.first().map(|(seat, _)| {
        let ticket = Some(text!("raft-board-ticket-for", seat));
        let holders = people.iter().filter(|it| it.prize.as_ref().is_some_and(|prize| prize.words == ticket));
        text!(if holders.count() > 1 { "raft-board-sold-twice" } else { "raft-board-disputed" }, seat)
    });
    Table {
        people,
        rows: seats.clone().map(row).collect(),
        columns: world.members().server_ids().map(|node| column(world, past, node, seats.clone())).collect(),
        ring: None,
        alarm: alarm.or_else(|| two_leaders(past)),
    }
}

fn two_leaders(past: &[TraceEvent<Raft>]) -> Option<Text> {
    let terms = past.iter().filter_map(|event| match event {
        TraceEvent::Noted { note: Note::BecameLeader { term, .. }, .. } => Some(*term),
        _ => None,
    });
    let is_shared = |term| terms.clone().filter(|other| *other == term).count() > 1;
    terms.clone().any(is_shared).then(|| text!("raft-board-two-leaders"))
}

fn column(world: &World<Raft>, past: &[TraceEvent<Raft>], node: NodeId, seats: impl Iterator<Item = Index>) -> Column {
    let (config, disk, server) = (world.config(), world.node(node).disk, server(world, node));
    let earlier = earlier_disks(past, node);
    let applied = ever_applied(past, node);
    let cell = |seat: Index| {
        let was =
            earlier.iter().rev().filter_map(|disk| disk.log.get(seat)).find(|old| Some(*old) != disk.log.get(seat));
        let was = was.map(|entry| Token::from(&picture::logged(world, entry)));
        let is_final = seat <= applied.min(disk.log.last_index());
        Cell { was, is_final, ..Cell::of(picture::entry(world, node, seat).as_ref()) }
    };
    let is_leader = server.is_some_and(Server::leads);
    let status = picture::standing(world, node, false).or(is_leader.then(|| text!("raft-board-is-leader")));
    let badge = Token { era: Some(disk.term as u32), ..Token::saying(text!("raft-board-term-badge")) };
    let badge = config.shows_terms().then_some(badge);
    Column { is_leader, badge, status, cells: seats.map(cell).collect(), ..Column::of(node) }
}

/// The highest index that a server has applied with its current disk. A crash erases its commit index, but those entries
/// stay final.
fn ever_applied(past: &[TraceEvent<Raft>], server: NodeId) -> Index {
    past.iter().fold(0, |highest, event| match event {
        TraceEvent::Noted { node, note: Note::Applied { index, .. } } if *node == server => highest.max(*index),
        TraceEvent::Crashed { node, wiped: true, .. } if *node == server => 0,
        _ => highest,
    })
}

/// A server's disk after each of its writes.
fn earlier_disks(past: &[TraceEvent<Raft>], server: NodeId) -> Vec<Disk> {
    let (mut disk, mut all) = (Disk::default(), Vec::new());
    for event in past {
        match event {
            TraceEvent::Wrote { node, write, .. } if *node == server => {
                disk.write(write);
                all.push(disk.clone());
            }
            TraceEvent::Crashed { node, wiped: true, .. } if *node == server => disk = Disk::default(),
            _ => {}
        }
    }
    all
}

fn person(world: &World<Raft>, past: &[TraceEvent<Raft>], client: NodeId) -> Person {
    let answered =
        past.iter().position(|event| matches!(event, TraceEvent::Replied { client: it, .. } if *it == client));
    let answerer = past[..answered.unwrap_or(0)].iter().rev().find_map(|event| match event {
        TraceEvent::Delivered { from, to, .. } if *to == client => Some(*from),
        _ => None,
    });
    // If a booking is in the log twice, only the first entry counts.
    let seat = past.iter().find_map(|event| match event {
        TraceEvent::Noted { node, note: Note::Applied { index, entry } }
            if Some(*node) == answerer && owner(entry) == Some(client) =>
        {
            Some(*index)
        }
        _ => None,
    });
    let (status, mood) = match seat {
        Some(_) => (text!("raft-board-has-ticket"), Mood::Happy),
        None if world.timers(client).next().is_some() => (text!("raft-board-is-waiting"), Mood::Waiting),
        None => (text!("raft-board-is-idle"), Mood::Calm),
    };
    let prize = seat.map(|seat| Token { words: Some(text!("raft-board-ticket-for", seat)), ..Token::of(&"ticket") });
    Person { prize, ..Person::new(client, status, mood) }
}
