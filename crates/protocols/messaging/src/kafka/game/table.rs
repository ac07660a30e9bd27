//! Each broker's partitions as numbered logs, the people who write to them, and the chef's reading order.

use std::sync::Arc;

use quorum_game::table::{Column, Exhibit, Mood, Person, Shelf, ShelfForm, Table, Token};
use quorum_kernel::{NodeId, Text, TraceEvent, World, inspect::Item, text};

use super::kitchen::{self, Reading, canceled_by};
use crate::kafka::{Client, Kafka, Request, State, Write, broker::Replica, log::Record, picture};

/// How many records a log has room for before it grows.
const PLACES: usize = 3;

type Past = [TraceEvent<Kafka>];

/// A meal that was cooked although it was canceled.
struct Damage {
    alarm: Text,
    meal: Arc<str>,
    /// The index of its order among the chef's readings.
    at: usize,
}

pub fn client(world: &World<Kafka>, node: NodeId) -> Option<&Client> {
    if let Some(State::Client(client)) = world.node(node).state { Some(client) } else { None }
}

pub fn replica(world: &World<Kafka>, node: NodeId, partition: u8) -> Option<&Replica> {
    if let Some(State::Broker(broker)) = world.node(node).state { broker.replicas.get(&partition) } else { None }
}

pub fn leads(world: &World<Kafka>, node: NodeId, partition: u8) -> bool {
    replica(world, node, partition).is_some_and(|replica| replica.lead.is_some())
}

/// The values that a client has sent, including the one that it's still waiting for.
pub fn sent_by(client: &Client) -> impl Iterator<Item = &Arc<str>> {
    let open = if let Some(Request::Produce { value }) = client.requests.current() { Some(value) } else { None };
    client.produced.iter().chain(open)
}

pub fn draw(world: &World<Kafka>, past: &Past) -> Table {
    let chef = world.members().client_ids().last().expect("Kafka has a client");
    let read = kitchen::readings(past, chef);
    let damage = damage(world, &read);
    let person = |node| {
        if node == chef { cook(past, node, &read, damage.as_ref()) } else { diner(world, node, damage.as_ref()) }
    };
    let wrong = damage.as_ref().map(|damage| &read[damage.at]);
    let columns = world.config().brokers().map(|node| broker(world, past, node, wrong)).collect();
    let people = world.members().client_ids().map(person).collect();
    Table::new(people, columns, damage.map(|damage| damage.alarm))
}

fn damage(world: &World<Kafka>, read: &[Reading]) -> Option<Damage> {
    let values = Vec::from_iter(read.iter().map(|reading| reading.value.clone()));
    if let Some(at) = kitchen::late_order(&values) {
        return Some(Damage { alarm: text!("kafka-board-alarm-cooked"), meal: values[at].clone(), at });
    }
    let config = world.config();
    let is_lost = |value: &&Arc<str>| {
        let partition = config.partition_of(value);
        let leader = config.brokers().find(|node| leads(world, *node, partition));
        leader.is_some_and(|node| world.node(node).disk.log(partition).iter().all(|record| record.value != **value))
    };
    let clients = world.members().client_ids().filter_map(|node| client(world, node));
    let meal = clients.flat_map(|client| &client.produced).filter(is_lost).find_map(|value| canceled_by(value))?;
    let at = values.iter().position(|value| **value == *meal)?;
    Some(Damage { alarm: text!("kafka-board-alarm-lost"), meal: meal.into(), at })
}

fn diner(world: &World<Kafka>, node: NodeId, damage: Option<&Damage>) -> Person {
    let idle = Person::new(node, text!("kafka-board-idle"), Mood::Calm);
    let Some(client) = client(world, node) else { return idle };
    let Some(value) = sent_by(client).last().map(|value| &**value) else { return idle };
    if let Some(Damage { meal, .. }) = damage {
        if sent_by(client).any(|sent| sent == meal) {
            let prize = Token { words: Some(text!("kafka-board-unwanted")), ..Token::of(meal) };
            return Person { prize: Some(prize), ..Person::new(node, text!("kafka-board-must-pay"), Mood::Hurt) };
        }
        if sent_by(client).any(|sent| canceled_by(sent) == Some(&**meal)) {
            return Person::new(node, text!("kafka-board-ignored"), Mood::Hurt);
        }
    }
    if client.requests.current().is_some() {
        Person::new(node, text!("kafka-board-sends", value), Mood::Waiting)
    } else {
        Person::new(node, text!("kafka-board-confirmed", value), Mood::Happy)
    }
}

fn cook(past: &Past, node: NodeId, read: &[Reading], damage: Option<&Damage>) -> Person {
    let item = |(at, Reading { partition, value, .. }): (usize, &Reading)| {
        let owner = appended(past, None, *partition).find(|record| record.value == *value).map(|it| it.producer);
        let item = owner.map_or_else(|| Item::new(value), |owner| Item::of(owner, value));
        let detail = Some(text!("kafka-board-from", partition = u32::from(*partition)));
        Item { detail, ..item }.wrong_if(damage.is_some_and(|damage| damage.at == at))
    };
    let last = read.last().map(|reading| &*reading.value);
    let status = match (damage, last, last.and_then(canceled_by)) {
        (Some(damage), ..) => text!("kafka-board-cooks", value = &*damage.meal),
        (None, None, _) => text!("kafka-board-no-orders"),
        (None, Some(value), None) => text!("kafka-board-cooks", value),
        (None, _, Some(value)) if read.iter().any(|it| *it.value == *value) => text!("kafka-board-stops", value),
        (None, _, Some(value)) => text!("kafka-board-puzzled", value),
    };
    let shelf = Shelf {
        title: Some(text!("kafka-board-reading-order")),
        form: ShelfForm::Log { first: 1 },
        items: read.iter().enumerate().map(item).collect(),
        lost: Vec::new(),
        places: PLACES,
    };
    let mood = if damage.is_some() { Mood::Hurt } else { Mood::Calm };
    Person { exhibits: vec![Exhibit::Shelf(shelf)], ..Person::new(node, status, mood) }
}

/// The records that were ever appended to a partition, on one broker or on any.
pub fn appended(past: &Past, broker: Option<NodeId>, partition: u8) -> impl Iterator<Item = &Record> {
    past.iter().filter_map(move |event| match event {
        TraceEvent::Wrote { node, write: Write::Append(own, record), .. }
            if *own == partition && broker.is_none_or(|broker| broker == *node) =>
        {
            Some(record)
        }
        _ => None,
    })
}

fn broker(world: &World<Kafka>, past: &Past, node: NodeId, wrong: Option<&Reading>) -> Column {
    let partitions = 0..world.config().partitions;
    let led = Vec::from_iter(partitions.clone().filter(|partition| leads(world, node, *partition)));
    let status = match led[..] {
        [] => text!("kafka-follower"),
        [partition] => text!("kafka-board-leads", partition = u32::from(partition)),
        _ => text!("kafka-board-leads-both"),
    };
    Column {
        is_leader: !led.is_empty(),
        status: Some(status),
        exhibits: partitions.map(|partition| Exhibit::Shelf(log(world, past, node, partition, wrong))).collect(),
        ..Column::of(node)
    }
}

/// The board leaves out epochs, so a record has its producer's color.
pub fn without_epoch(item: Item) -> Item {
    Item { detail: None, color: item.owner.map_or(0, |owner| owner.number().into()), ..item }
}

fn log(world: &World<Kafka>, past: &Past, node: NodeId, partition: u8, wrong: Option<&Reading>) -> Shelf {
    let records = world.node(node).disk.log(partition);
    let item = |(offset, record): (usize, &Record)| {
        let is_wrong =
            wrong.is_some_and(|it| (it.partition, it.offset, &it.value) == (partition, offset, &record.value));
        without_epoch(picture::record(world, node, partition, offset)).wrong_if(is_wrong)
    };
    let lost = appended(past, Some(node), partition).filter(|record| !records.contains(record));
    let number = u32::from(partition);
    let is_original = leads(world, node, partition) || replica(world, node, partition).is_none();
    Shelf {
        title: Some(if is_original { text!("kafka-partition", number) } else { text!("kafka-board-copy-of", number) }),
        lost: lost.map(picture::item).map(without_epoch).collect(),
        ..Shelf::new(ShelfForm::Log { first: 0 }, records.iter().enumerate().map(item).collect(), PLACES)
    }
}
