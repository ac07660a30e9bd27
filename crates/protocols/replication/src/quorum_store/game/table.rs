//! The store as a picture: each replica's value with its version, and one row each for the servers that the latest
//! write and the latest read have reached.

use std::collections::BTreeMap;

use quorum_game::table::{Cell, Column, Exhibit, Mood, Person, Row, Shelf, ShelfForm, Table, Token};
use quorum_kernel::{NodeId, Text, TraceEvent, World, text};

use super::conflicts;
use crate::quorum_store::{
    Client, Message, QuorumStore, Reply, Server, State, Write,
    client::coordinator,
    message::Call,
    spec::first_stale_reader,
    version::{Key, Versions},
    view::{picture, value, waiting},
};

/// A request, and the servers that it has reached.
struct Reach {
    call: Call,
    /// What each of them was sent, or has answered.
    servers: BTreeMap<NodeId, Versions>,
    /// The coordinator's reply, once it has sent one.
    result: Option<Reply>,
}

pub fn server(world: &World<QuorumStore>, node: NodeId) -> Option<&Server> {
    if let Some(State::Server(server)) = world.node(node).state { Some(server) } else { None }
}

fn client(world: &World<QuorumStore>, node: NodeId) -> Option<&Client> {
    if let Some(State::Client(client)) = world.node(node).state { Some(client) } else { None }
}

/// The highest version number, unless there's no value.
pub fn number(versions: &Versions) -> Option<u32> {
    versions.iter().map(|version| version.number()).max()
}

fn token(versions: &Versions) -> Token {
    Token { era: number(versions), ..Token::saying(value(versions)) }
}

pub fn draw(world: &World<QuorumStore>, past: &[TraceEvent<QuorumStore>]) -> Table {
    let mut people: Vec<_> = world.members().client_ids().map(|node| person(world, node)).collect();
    if conflicts::is_subject(world.config()) {
        return conflicts::draw(world, past, people);
    }
    let (write, read) = latest_requests(world, past);
    let failed = people.iter().find(|person| person.mood == Mood::Hurt);
    let mut alarm = failed.map(|person| text!("quorum-store-board-alarm-error", person = person.node));
    if let Some(reader) = first_stale_reader(world, past) {
        alarm = Some(text!("quorum-store-board-alarm-stale", person = reader));
        // The writer was told that everyone would see the change.
        let writer = write.as_ref().map(|write| write.call.client);
        for victim in people.iter_mut().filter(|person| person.node == reader || Some(person.node) == writer) {
            victim.mood = Mood::Hurt;
        }
    }
    let (write, read) = (write.as_ref(), read.as_ref());
    Table {
        people,
        rows: vec![row(text!("quorum-store-board-write"), write), row(text!("quorum-store-board-read"), read)],
        columns: world.members().server_ids().map(|node| column(world, node, write, read)).collect(),
        ring: None,
        alarm,
    }
}

/// The latest write and the latest read. Coordinators forget them, so they come from the past.
fn latest_requests(world: &World<QuorumStore>, past: &[TraceEvent<QuorumStore>]) -> (Option<Reach>, Option<Reach>) {
    let (mut write, mut read) = (None, None);
    // A coordinator reads its own copy without a message.
    let mut stored: BTreeMap<(NodeId, &Key), &Versions> = BTreeMap::new();
    for event in past {
        match event {
            TraceEvent::Wrote { node, write: Write::Store { key, versions, hint: None }, .. } => {
                stored.insert((*node, key), versions);
            }
            TraceEvent::Crashed { node, wiped: true, .. } => stored.retain(|(server, _), _| server != node),
            TraceEvent::Sent { message: Message::Request { call, version, .. }, .. } => {
                let latest = if version.is_some() { &mut write } else { &mut read };
                *latest = Some(Reach { call: *call, servers: BTreeMap::new(), result: None });
            }
            TraceEvent::Sent { message: Message::Reply { call, result }, .. } => {
                for reach in [&mut write, &mut read].into_iter().flatten().filter(|reach| reach.call == *call) {
                    reach.result = Some(result.clone());
                }
            }
            TraceEvent::Delivered { to, message: Message::Request { call, key, version }, .. }
                if world.config().is_replica(*to) =>
            {
                if let Some(version) = version {
                    mark(write.as_mut(), *call, *to, Versions::of(version));
                } else {
                    mark(read.as_mut(), *call, *to, stored.get(&(*to, key)).copied().cloned().unwrap_or_default());
                }
            }
            TraceEvent::Delivered { to, message: Message::Write { call, version, .. }, .. } => {
                mark(write.as_mut(), *call, *to, Versions::of(version));
            }
            // An answer that arrives after the reply wasn't part of the quorum.
            TraceEvent::Delivered { from, message: Message::Value { call, versions }, .. } => {
                mark(read.as_mut().filter(|read| read.result.is_none()), *call, *from, versions.clone());
            }
            _ => {}
        }
    }
    (write, read)
}

fn mark(reach: Option<&mut Reach>, call: Call, server: NodeId, versions: Versions) {
    if let Some(reach) = reach.filter(|reach| reach.call == call) {
        reach.servers.insert(server, versions);
    }
}

fn row(words: Text, reach: Option<&Reach>) -> Row {
    let is_saved = reach.is_some_and(|reach| matches!(reach.result, Some(Reply::Written { .. })));
    Row {
        title: Token { thing: reach.map(|reach| reach.call.client.to_string()), ..Token::saying(words) },
        number: None,
        verdict: is_saved.then(|| text!("quorum-store-board-saved")),
    }
}

fn column(world: &World<QuorumStore>, node: NodeId, write: Option<&Reach>, read: Option<&Reach>) -> Column {
    let [written, answered] = [write, read].map(|reach| reach?.servers.get(&node));
    // A server that has answered before the write arrived doesn't connect the two.
    let is_overlap = written.zip(answered).is_some_and(|(written, answered)| answered.covers_all(written));
    let cell = |versions: Option<&Versions>| Cell { is_final: is_overlap, ..Cell::holding(versions.map(token)) };
    let status = server(world, node).and_then(|server| waiting(server).next()).map(|operation| {
        let id = if operation.version.is_some() { "quorum-store-board-copies" } else { "quorum-store-board-answers" };
        text!(id, count = operation.answers.len(), quorum = operation.quorum(world.config()))
    });
    Column {
        status,
        exhibits: vec![copies(world, node)],
        cells: vec![cell(written), cell(answered)],
        ..Column::of(node)
    }
}

/// The values on a replica's disk, each in its version's color.
fn copies(world: &World<QuorumStore>, node: NodeId) -> Exhibit {
    let items = picture::versions(world.node(node).disk).map(|(_, version)| picture::numbered(version));
    Exhibit::Shelf(Shelf::new(ShelfForm::Plain, items.collect(), 1))
}

fn person(world: &World<QuorumStore>, node: NodeId) -> Person {
    let client = client(world, node);
    if let Some(request) = client.and_then(|client| client.requests.front()) {
        let server = coordinator(world.config(), node, request);
        return Person::new(node, text!("quorum-store-board-is-waiting", server), Mood::Waiting);
    }
    let holding = |status, key: &Key, versions: &Versions| Person {
        prize: Some(Token { thing: Some(key.to_string()), ..token(versions) }),
        ..Person::new(node, status, Mood::Happy)
    };
    match client.and_then(|client| client.last_reply.as_ref()) {
        None => Person::new(node, text!("quorum-store-board-is-idle"), Mood::Calm),
        Some(Reply::Failed) => Person::new(node, text!("quorum-store-board-has-failed"), Mood::Hurt),
        Some(Reply::Written { key, version }) => {
            holding(text!("quorum-store-board-has-saved"), key, &Versions::of(version))
        }
        Some(Reply::Read { key, versions }) => {
            holding(text!("quorum-store-board-sees", value = value(versions)), key, versions)
        }
    }
}
