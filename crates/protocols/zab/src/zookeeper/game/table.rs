//! The picture as a pizzeria: a znode has the price, and the counter has the pizzas to bake.

use quorum_common::{SmallMap, coordination::counter, property::notes_of};
use quorum_game::table::{Cell, Column, Exhibit, Lease, Mood, Person, Row, Shelf, ShelfForm, Table, Token};
use quorum_kernel::{NodeId, Text, TraceEvent, World, inspect::Item, text};

use crate::{
    zab::generic,
    zookeeper::{
        Client, Message, Note, Op, Outcome, Path, Queue, Request, Server, Timer, Write, ZooKeeper,
        client::{Link, Step},
        message::ConnectionId,
        spec::{clients, trees},
        view::{client_face, picture, predicate::is_outdated, waiting},
    },
};

/// What the counter counts. A lesson can give it a picture and a name.
const PIZZA: &str = "pizza";

type Past = [TraceEvent<ZooKeeper>];

pub fn server(world: &World<ZooKeeper>, node: NodeId) -> Option<&Server> {
    world.node(node).state?.server()
}

pub fn client(world: &World<ZooKeeper>, node: NodeId) -> Option<&Client> {
    world.node(node).state?.client()
}

pub fn draw(world: &World<ZooKeeper>, past: &Past) -> Table {
    let own_damage = || clients(world).find_map(|(id, client)| Some((damage(world, past, id, client)?, id)));
    let (alarm, victim) = stale_read(past).or_else(|| lost_pizza(world, past)).or_else(own_damage).unzip();
    let person = |id| {
        let person = person(world, past, id);
        if victim == Some(id) { Person { mood: Mood::Hurt, ..person } } else { person }
    };
    let places = if world.config().has_few_ticks() { world.members().clients.into() } else { 0 };
    let row = |place| Row { title: Token::saying(text!("zookeeper-board-place")), number: Some(place), verdict: None };
    let columns = world.members().server_ids().map(|node| column(world, node, places as usize)).collect();
    let people = world.members().client_ids().map(person).collect();
    Table { rows: (1..=places).map(row).collect(), ..Table::new(people, columns, alarm) }
}

/// A `get` that returns an older version than was confirmed before it began.
fn stale_read(past: &Past) -> Option<(Text, NodeId)> {
    let (mut confirmed, mut due) = (SmallMap::<&Path, u32>::new(), SmallMap::new());
    past.iter().find_map(|event| {
        match event {
            TraceEvent::Noted {
                note: Note::Answered { op: Op::Set { path, .. }, outcome: Outcome::Version { version }, .. },
                ..
            } => {
                confirmed.insert(path, *version);
            }
            TraceEvent::Invoked { client, request: Request::Op(Op::Get { path }) } => {
                due.extend(confirmed.get(path).map(|version| (client, *version)));
            }
            TraceEvent::Replied { client, reply: Outcome::Data { version, .. } }
                if due.remove(client) > Some(*version) =>
            {
                return Some((text!("zookeeper-board-alarm-stale", person = client), *client));
            }
            _ => {}
        }
        None
    })
}

/// The last write to the counter has replaced the one before it.
fn lost_pizza(world: &World<ZooKeeper>, past: &Past) -> Option<(Text, NodeId)> {
    let mut writers = past.iter().rev().filter_map(|event| match event {
        TraceEvent::Sent { to, message: Message::Counter(counter::Message::Written { .. }), .. } => Some(*to),
        _ => None,
    });
    let person = writers.nth(1).filter(|_| counter::of(world).value < counter::of(world).writes)?;
    Some((text!("zookeeper-board-alarm-lost", person), person))
}

/// What's wrong for one person right now.
fn damage(world: &World<ZooKeeper>, past: &Past, person: NodeId, own: &Client) -> Option<Text> {
    let holds = |client: &Client| {
        let is_open = |it: ConnectionId| trees(world).all(|tree| tree.is_open(it.session));
        client.held.contains_key(&Queue::Lock) && client.connection.is_some_and(is_open)
    };
    let (request, since) = last_request(past, person)?;
    let has_settled = own.link == Link::Connected && world.in_flight().next().is_none();
    let id = match (request, &own.step) {
        _ if holds(own) && clients(world).any(|(id, other)| id != person && holds(other)) => {
            "zookeeper-board-alarm-holders"
        }
        _ if trees(world).any(|tree| waiting(tree).iter().filter(|id| **id == person).count() > 1) => {
            "zookeeper-board-alarm-twice"
        }
        (_, Some(Step::Wait { .. })) if wake_ups(since, person) > 1 => "zookeeper-board-alarm-herd",
        (Request::Op(Op::GetWatch { .. }), _) if has_settled && is_outdated(world, own) => {
            "zookeeper-board-alarm-outdated"
        }
        _ => return None,
    };
    Some(text!(id, person))
}

/// A person's latest request, and what has happened since.
fn last_request(past: &Past, person: NodeId) -> Option<(&Request, &Past)> {
    past.iter().enumerate().rev().find_map(|(at, event)| match event {
        TraceEvent::Invoked { client, request } if *client == person => Some((request, &past[at..])),
        _ => None,
    })
}

fn wake_ups(since: &Past, person: NodeId) -> usize {
    notes_of(since, person).filter(|note| matches!(note, Note::Notified(_))).count()
}

/// A person's answered calls to ZooKeeper, and the servers' forced writes for them.
fn cost(since: &Past, person: NodeId) -> Text {
    let calls = notes_of(since, person).filter(|note| matches!(note, Note::Answered { .. }));
    let writes = since.iter().filter(|it| {
        matches!(it, TraceEvent::Wrote { write: Write::Log(generic::Write::History { txns, .. }), .. } if txns.iter().any(|txn| txn.call.client == person))
    });
    text!("zookeeper-board-cost", calls = calls.count(), writes = writes.count())
}

fn shelf(title: Option<Text>, items: Vec<Item>, places: usize) -> Exhibit {
    Exhibit::Shelf(Shelf { title, ..Shelf::new(ShelfForm::Plain, items, places) })
}

/// With a clock, the queue has `rows`, so that each place can show its time.
fn column(world: &World<ZooKeeper>, node: NodeId, rows: usize) -> Column {
    let (config, own) = (world.config(), server(world, node));
    let znodes = own.map_or_else(Vec::new, |server| picture::znodes(server.tree()));
    let cells = (0..rows).map(|at| Cell::holding(znodes.get(at).map(|item| place(world, node, item)))).collect();
    let exhibits = if node == config.counter.server {
        let counter = counter::of(world);
        vec![Exhibit::Score { thing: PIZZA.to_owned(), count: counter.value, due: counter.writes }]
    } else if rows > 0 {
        Vec::new()
    } else if config.counter.is_present {
        vec![shelf(Some(text!("zookeeper-board-queue")), znodes, config.members.clients.into())]
    } else {
        let served = own.into_iter().flat_map(|server| server.clients.iter()).map(|(id, connection)| Item {
            detail: connection.watches.first().map(|_| text!("zookeeper-board-has-watch")),
            ..Item::of(*id, id)
        });
        vec![
            shelf(Some(text!("zookeeper-board-copy")), znodes, 1),
            shelf(Some(text!("zookeeper-board-serves")), served.collect(), 1),
        ]
    };
    let status = own.map(|server| match server.replica.leader() {
        Some(leader) if leader == node => text!("zookeeper-leader"),
        Some(_) => text!("zookeeper-board-follower"),
        None => text!("zookeeper-board-looking"),
    });
    Column { is_leader: own.is_some_and(|server| server.replica.leads()), status, exhibits, cells, node, badge: None }
}

/// A place in the queue. It lasts as long as its owner's session, which only the leader times.
fn place(world: &World<ZooKeeper>, node: NodeId, item: &Item) -> Token {
    let is_own = |timer: &&Timer| matches!(timer, Timer::Session { session } if Some(session.client) == item.owner);
    let left = world.timers(node).find(is_own).and_then(|timer| world.ticks_left(node, timer));
    let words = left.map(|left| text!("zookeeper-board-session", left));
    Token { words, lease: left.map(|left| Lease { left, of: world.config().ttl }), ..Token::from(item) }
}

fn person(world: &World<ZooKeeper>, past: &Past, id: NodeId) -> Person {
    let own = client(world, id);
    let (status, mood) = match own.zip(last_request(past, id)) {
        None => (text!("zookeeper-board-idle"), Mood::Calm),
        Some((own, (request, since))) => match (request, &own.step, &own.last_answer) {
            (_, Some(Step::Wait { .. }), _) if wake_ups(since, id) > 0 => {
                (text!("zookeeper-board-woken", count = wake_ups(since, id)), Mood::Waiting)
            }
            (_, Some(Step::Work(_)), _) => (client_face(own).caption, Mood::Happy),
            _ if own.step.is_some() || own.link == Link::Backoff => (client_face(own).caption, Mood::Waiting),
            (.., Some(Outcome::Failed { why })) => (text!("zookeeper-board-failed", why), Mood::Calm),
            (Request::Op(Op::Set { data, .. } | Op::Create { data, .. }), ..) => {
                (text!("zookeeper-board-confirmed", value = **data), Mood::Happy)
            }
            (Request::Op(Op::Get { .. }) | Request::Increment, ..) => (cost(since, id), Mood::Happy),
            _ => (client_face(own).caption, Mood::Calm),
        },
    };
    let believed = own.map_or_else(Vec::new, |own| picture::believed(world, id, own));
    let believed = believed.into_iter().map(|item| Item { detail: None, ..item }).collect();
    Person { exhibits: vec![shelf(None, believed, 1)], ..Person::new(id, status, mood) }
}
