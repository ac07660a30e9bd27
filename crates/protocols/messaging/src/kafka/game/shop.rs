//! The board for a single partition: a ticket shop, in which each customer wants one ticket. It shows who's in sync.

use quorum_game::{
    Event,
    table::{Column, Exhibit, Mood, Person, Remark, Shelf, ShelfForm, Table, Token},
};
use quorum_kernel::{NodeId, Status, Text, TraceEvent, World, text};

use super::table::{appended, client, leads, replica, without_epoch};
use crate::kafka::{CONTROLLER, Kafka, Message, Partition, State, config::Acks, log::Record, picture};

/// Room for an order and its duplicate.
const PLACES: usize = 2;

type Past = [TraceEvent<Kafka>];

pub fn is_shop(world: &World<Kafka>) -> bool {
    world.config().partitions == 1
}

/// What the controller says about the partition.
fn metadata(world: &World<Kafka>) -> Partition {
    world.node(CONTROLLER).disk.partition(world.config(), 0)
}

fn has(world: &World<Kafka>, broker: NodeId, value: &str) -> bool {
    world.node(broker).disk.log(0).iter().any(|record| *record.value == *value)
}

/// Whether a customer's order is still being handled. Until then, the board doesn't offer a retry. So dropping a letter
/// can make a retry possible, which the search only tries if a part of the goal is `quiet`.
pub fn can_expect_answer(world: &World<Kafka>, customer: NodeId) -> bool {
    let is_up = |node| world.node(node).status == Status::Up;
    let lead = metadata(world).leader.and_then(|leader| replica(world, leader, 0)?.lead.as_ref());
    let is_current = |message: &Message| {
        matches!(message, Message::Produce { sequence, .. } | Message::Produced { sequence }
            if *sequence == world.node(customer).disk.counter)
    };
    let mut letters = world.in_flight().filter(|letter| [letter.from, letter.to].contains(&customer));
    lead.is_some_and(|lead| lead.producers.contains_key(&customer))
        || letters.any(|letter| is_current(letter.message) && is_up(letter.to))
}

/// Whether anything depends on a broker's next heartbeat: the controller waits for it, or a copy was lost.
pub fn needs_heartbeat(world: &World<Kafka>, node: NodeId) -> bool {
    let Some(State::Controller(controller)) = world.node(CONTROLLER).state else { return false };
    let Partition { leader, isr, elr, .. } = metadata(world);
    let length = |broker: NodeId| world.node(broker).disk.log(0).len();
    let has_lost_copy = |leader: NodeId| {
        length(leader) > length(node)
            && isr.contains(&node)
            && !world.in_flight().any(|it| (it.from, it.to) == (leader, node) || (it.from, it.to) == (node, leader))
    };
    controller.fenced.contains(&node)
        || isr.is_empty() && elr.is_empty() && !controller.ends.contains_key(&node)
        || leader.is_some_and(has_lost_copy)
}

pub fn draw(world: &World<Kafka>, past: &Past) -> Table {
    Table {
        people: world.members().client_ids().map(|node| customer(world, node)).collect(),
        rows: Vec::new(),
        columns: world.config().brokers().map(|node| broker(world, past, node)).collect(),
        ring: None,
        alarm: world.members().client_ids().find_map(|node| damage(world, node)).map(|(alarm, _)| alarm),
    }
}

/// The alarm about a customer, and what they get instead of one ticket.
fn damage(world: &World<Kafka>, node: NodeId) -> Option<(Text, Text)> {
    let orders = |broker: NodeId| world.node(broker).disk.log(0).iter().filter(|it| it.producer == node).count();
    if world.config().brokers().any(|broker| orders(broker) > 1) {
        return Some((text!("kafka-shop-alarm-twice"), text!("kafka-shop-pays-twice")));
    }
    let is_lost = |value: &str| match metadata(world).leader {
        Some(leader) => !has(world, leader, value),
        None => !world.config().brokers().any(|broker| has(world, broker, value)),
    };
    let has_lost = client(world, node)?.produced.iter().any(|value| is_lost(value));
    has_lost.then(|| (text!("kafka-shop-alarm-lost"), text!("kafka-shop-no-ticket")))
}

fn customer(world: &World<Kafka>, node: NodeId) -> Person {
    if let Some((_, words)) = damage(world, node) {
        return Person {
            prize: Some(Token::saying(words)),
            ..Person::new(node, text!("kafka-shop-upset"), Mood::Hurt)
        };
    }
    let app = client(world, node);
    if let Some(value) = app.and_then(|app| app.produced.last()) {
        Person { prize: Some(Token::of(value)), ..Person::new(node, text!("kafka-shop-confirmed"), Mood::Happy) }
    } else if app.is_some_and(|app| app.requests.current().is_some()) {
        Person::new(node, text!("kafka-shop-waits"), Mood::Waiting)
    } else {
        Person::new(node, text!("kafka-shop-wants"), Mood::Calm)
    }
}

fn broker(world: &World<Kafka>, past: &Past, node: NodeId) -> Column {
    let Partition { leader, isr, elr, .. } = metadata(world);
    let is_leader = leader == Some(node);
    let status = if is_leader {
        text!("kafka-shop-leads", count = isr.len())
    } else if isr.contains(&node) {
        text!("kafka-shop-in-sync")
    } else if elr.contains(&node) && leader.is_none() {
        text!("kafka-shop-eligible")
    } else {
        text!("kafka-shop-out-of-sync")
    };
    Column {
        is_leader,
        status: Some(status),
        exhibits: vec![Exhibit::Shelf(log(world, past, node))],
        ..Column::of(node)
    }
}

/// A customer's second order is wrong.
fn log(world: &World<Kafka>, past: &Past, node: NodeId) -> Shelf {
    let records = world.node(node).disk.log(0);
    let item = |(offset, record): (usize, &Record)| {
        let is_second = records[..offset].iter().any(|earlier| earlier.producer == record.producer);
        without_epoch(picture::record(world, node, 0, offset)).wrong_if(is_second)
    };
    let lost = appended(past, Some(node), 0).filter(|record| !has(world, node, &record.value)).last();
    Shelf {
        title: Some(text!("kafka-shop-log")),
        lost: lost.map(picture::item).map(without_epoch).into_iter().collect(),
        ..Shelf::new(ShelfForm::Log { first: 0 }, records.iter().enumerate().map(item).collect(), PLACES)
    }
}

pub fn remarks(event: &Event<'_, Kafka>) -> Vec<Remark> {
    let world = event.after;
    let remark = |happened: &TraceEvent<Kafka>| match happened {
        TraceEvent::Noted { node, note } => comment(event, *node, note),
        TraceEvent::Booted(node) if node.is_client() => {
            Some(Remark::says(*node, "retry", text!("kafka-shop-says-forgot")))
        }
        TraceEvent::Booted(node) if world.node(*node).disk.log(0).is_empty() => {
            Some(Remark::says(*node, "restart", text!("kafka-shop-says-back")))
        }
        TraceEvent::Delivered { to, message: Message::Metadata { .. }, .. } if leads(world, *to, 0) => {
            let [before, after] = [event.before, world].map(|world| replica(world, *to, 0).map(|it| &it.metadata));
            let (before, after) = before.zip(after).filter(|(before, after)| before.epoch == after.epoch)?;
            let follower = *before.isr.difference(&after.isr).next()?;
            Some(Remark::says(*to, "sync", text!("kafka-shop-says-left", follower)))
        }
        TraceEvent::Delivered { from, to, message: Message::Records { records, .. } }
            if !records.is_empty() && metadata(world).leader != Some(*from) =>
        {
            Some(Remark::refuses(*to, "elect", text!("kafka-board-says-old-leader", leader = *from)))
        }
        TraceEvent::Sent { from, message: Message::Produced { .. }, .. } => {
            let words = match (world.config().acks, replica(world, *from, 0)?.metadata.isr.len()) {
                (Acks::All, 1) => text!("kafka-shop-says-alone"),
                (Acks::All, _) => text!("kafka-shop-says-copied"),
                _ => text!("kafka-shop-says-at-once"),
            };
            Some(Remark::says(*from, "confirm", words))
        }
        TraceEvent::Sent { from, message: Message::Error { leader: Some(leader), .. }, .. } if leader != from => {
            Some(Remark::refuses(*from, "elect", text!("kafka-shop-says-ask", leader = *leader)))
        }
        _ => None,
    };
    event.happened.iter().filter_map(remark).collect()
}

/// A broker's note in the first person.
fn comment(event: &Event<'_, Kafka>, node: NodeId, note: &Text) -> Option<Remark> {
    let (config, log) = (event.after.config(), event.after.node(node).disk.log(0));
    let says = |rule, id: &str| Remark::says(node, rule, Text::new(id));
    let refuses = |rule, id: &str| Remark { is_refusal: true, ..says(rule, id) };
    Some(match (note.id.as_str(), log) {
        ("kafka-appends", [.., a, b]) if a.sequence == b.sequence => says("retry", "kafka-shop-says-looks-new"),
        ("kafka-appends", [_, _, ..]) => says("retry", "kafka-shop-says-new-number"),
        ("kafka-appends", _) => says("copy", "kafka-shop-says-appends"),
        ("kafka-knows-record", _) => refuses("retry", "kafka-shop-says-known"),
        ("kafka-too-few-replicas", _) => refuses("minimum", "kafka-shop-says-too-few"),
        ("kafka-takes-over", []) => says("elect", "kafka-shop-says-leads-empty"),
        ("kafka-takes-over", _) => says("elect", "kafka-shop-says-leads"),
        ("kafka-truncates", _) if config.bugs.truncates_to_watermark => says("truncate", "kafka-shop-says-no-mark"),
        ("kafka-truncates", _) if config.bugs.truncates_to_leader => says("truncate", "kafka-shop-says-leaders-mark"),
        ("kafka-truncates", _) => says("truncate", "kafka-shop-says-deletes"),
        _ => return None,
    })
}
