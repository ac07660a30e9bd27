//! The servers' slots side by side, below their queues. The store is a restaurant: `append` puts a dish in its queue.

use std::collections::{BTreeMap, BTreeSet};

use quorum_common::{log::Index, machine::Command, service::Store};
use quorum_game::table::{Cell, Column, Exhibit, Mood, Person, Row, Shelf, ShelfForm, Table, Token};
use quorum_kernel::{NodeId, Text, TraceEvent, World, inspect::Item, text};
use quorum_paxos::paxos::Ballot;

use crate::multi_paxos::{
    Message, MultiPaxos, Write, picture,
    slots::{self, Entry, Role, Server},
};

/// How many slots are shown.
const ROWS: Index = 3;

pub type Cluster = World<MultiPaxos>;
type Past = [TraceEvent<MultiPaxos>];

fn server(world: &Cluster, node: NodeId) -> Option<&Server<Store>> {
    Some(&world.node(node).state?.server()?.log)
}

/// Whether a server believes that it leads.
pub fn leads(world: &Cluster, node: NodeId) -> bool {
    server(world, node).is_some_and(|server| matches!(server.role, Role::Leader(_)))
}

/// A ballot as one number. Of three servers, the first one has 1, 4, 7 and so on.
pub fn number(world: &Cluster, Ballot { round, proposer }: Ballot) -> u32 {
    (round - 1) * u32::from(world.members().servers) + u32::from(proposer.number())
}

pub fn dish(command: &Command) -> Option<&str> {
    if let Command::Append { value, .. } = command { Some(value) } else { None }
}

fn owner(entry: &Entry<Command>) -> Option<NodeId> {
    Some(entry.0.as_ref()?.client)
}

fn orders(past: &Past) -> impl Iterator<Item = (NodeId, &Command)> {
    past.iter()
        .filter_map(|it| if let TraceEvent::Invoked { client, request } = it { Some((*client, request)) } else { None })
}

fn writes(past: &Past) -> impl Iterator<Item = (NodeId, &slots::Write<Command>)> {
    past.iter().filter_map(|event| match event {
        TraceEvent::Wrote { node, write: Write::Log(write), .. } => Some((*node, write)),
        _ => None,
    })
}

pub fn draw(world: &Cluster, past: &Past) -> Table {
    let last = world.servers().map(|node| node.disk.log.last_used()).fold(ROWS, Index::max);
    let shown = last + 1 - ROWS..=last;
    let row =
        |slot| Row { title: Token::saying(text!("multi-paxos-board-slot")), number: Some(slot as u32), verdict: None };
    let column = |node| {
        let era = world.node(node).disk.log.promised.map(|ballot| number(world, ballot));
        let queue = Shelf::new(ShelfForm::Memory, queue(world, past, node), 2);
        Column {
            is_leader: leads(world, node),
            badge: Some(Token { era: era.or(Some(0)), ..Token::saying(text!("multi-paxos-board-round")) }),
            status: status(world, node),
            exhibits: vec![Exhibit::Shelf(Shelf { title: Some(text!("multi-paxos-board-queue")), ..queue })],
            cells: shown.clone().map(|slot| cell(world, past, node, slot)).collect(),
            ..Column::of(node)
        }
    };
    let (alarm, victims) = lost_order(past).or_else(|| mixed_queues(world, past)).unzip();
    let person = |client| {
        let person = person(past, client);
        if victims.iter().flatten().any(|it| *it == client) { Person { mood: Mood::Hurt, ..person } } else { person }
    };
    let people = world.members().client_ids().map(person).collect();
    let columns = world.members().server_ids().map(column).collect();
    Table { rows: shown.map(row).collect(), ..Table::new(people, columns, alarm) }
}

fn status(world: &Cluster, node: NodeId) -> Option<Text> {
    let disk = &world.node(node).disk.log;
    Some(text!(match server(world, node)?.role {
        _ if !disk.chosen_after_gap.is_empty() =>
            return Some(text!("multi-paxos-board-lacks", slot = disk.first_open())),
        Role::Follower { .. } => "multi-paxos-board-follower",
        Role::Candidate(_) => "multi-paxos-board-candidate",
        Role::Leader(_) => "multi-paxos-leader",
    }))
}

/// The dishes in a server's store, each with the person who has ordered it.
fn queue(world: &Cluster, past: &Past, node: NodeId) -> Vec<Item> {
    let places = orders(past).filter_map(|(client, order)| {
        let (stored, dish) = (server(world, node)?.service.machine().get(order.key())?, dish(order)?);
        Some(stored.match_indices(dish).map(move |(place, _)| (place, Item::of(client, dish))))
    });
    BTreeMap::from_iter(places.flatten()).into_values().collect()
}

fn cell(world: &Cluster, past: &Past, node: NodeId, slot: Index) -> Cell {
    let disk = &world.node(node).disk.log;
    let token = |entry: &Entry<Command>| {
        let dish = entry.0.as_ref().and_then(|call| dish(&call.command));
        dish.map_or_else(|| Token::from(&picture::item(entry)), |dish| Token::of(&dish))
    };
    let replaced = writes(past).filter_map(|(writer, write)| match write {
        slots::Write::Accept(at, vote) if (writer, *at) == (node, slot) => Some(&vote.entry),
        _ => None,
    });
    let era = disk.accepted.get(&slot).map(|vote| number(world, vote.ballot));
    Cell {
        token: disk.entry_in(slot).map(|entry| Token { era, ..token(entry) }),
        was: replaced.filter(|entry| disk.entry_in(slot) != Some(entry)).last().map(token),
        ..Cell::of(picture::held(disk, slot).as_ref())
    }
}

/// An alarm, and the people who are hurt.
type Damage = Option<(Text, Vec<NodeId>)>;

/// A slot for which a server has learned another entry than the first one.
fn lost_order(past: &Past) -> Damage {
    let mut chosen = BTreeMap::new();
    writes(past).find_map(|(server, write)| {
        let slots::Write::Learn(slot, entry) = write else { return None };
        let first = *chosen.entry(slot).or_insert(entry);
        let person = owner(first).or(owner(entry)).filter(|_| first != entry)?;
        Some((text!("multi-paxos-board-alarm-lost", person, server, slot), vec![person]))
    })
}

/// Two servers that have different people's dishes in the same place.
fn mixed_queues(world: &Cluster, past: &Past) -> Damage {
    let queues = Vec::from_iter(world.members().server_ids().map(|node| queue(world, past, node)));
    let mut pairs = queues.iter().flat_map(|one| queues.iter().flat_map(move |other| one.iter().zip(other)));
    let (one, other) = pairs.find(|(one, other)| one.owner < other.owner)?;
    let (one, other) = (one.owner?, other.owner?);
    Some((text!("multi-paxos-board-alarm-mixed", one, other), vec![one, other]))
}

fn person(past: &Past, client: NodeId) -> Person {
    let asked = past.iter().rposition(|it| matches!(it, TraceEvent::Invoked { client: own, .. } if *own == client));
    let Some(since) = asked.map(|at| &past[at..]) else {
        return Person::new(client, text!("multi-paxos-board-is-idle"), Mood::Calm);
    };
    let Some(end) = since.iter().position(|it| matches!(it, TraceEvent::Replied { client: own, .. } if *own == client))
    else {
        return Person::new(client, text!("multi-paxos-board-is-waiting"), Mood::Waiting);
    };
    let prize = orders(since).find_map(|(_, order)| dish(order)).map(|dish| Token::of(&dish));
    Person { prize, ..Person::new(client, cost(&since[..end], client), Mood::Happy) }
}

/// What a client has waited for: each phase 1, and each phase 2 of its own order. Each takes a round trip, and forced writes.
fn cost(during: &Past, client: NodeId) -> Text {
    let phases = during.iter().filter_map(|event| match event {
        TraceEvent::Sent { message: Message::Slots(message), .. } => match message {
            slots::Message::Prepare { ballot, .. } => Some((*ballot, None)),
            slots::Message::Accept { slot, proposal } if owner(&proposal.entry) == Some(client) => {
                Some((proposal.ballot, Some(slot)))
            }
            _ => None,
        },
        _ => None,
    });
    let forced = writes(during).filter(|(_, write)| match write {
        slots::Write::Accept(_, slots::Proposal { entry, .. }) | slots::Write::Learn(_, entry) => {
            owner(entry) == Some(client)
        }
        slots::Write::Try(_) | slots::Write::Promise(_) => true,
    });
    text!("multi-paxos-board-cost", rounds = BTreeSet::from_iter(phases).len(), writes = forced.count())
}
