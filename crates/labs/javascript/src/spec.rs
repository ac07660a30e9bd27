//! What a learner's servers have to guarantee. These properties only look at requests and replies, and at what a
//! shop's services do.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use quorum_common::{
    linearizable::{self, SingleCopy},
    property::{self, always},
};
use quorum_kernel::{Contract, Mode, Monitor, NodeId, Property, Shared, Spec, Text, TraceEvent, World, text};
use serde::Serialize;

use crate::{
    Answer, Client, Config, JavaScript, Mistake, Request, State,
    client::{Stage, is_refusal},
    client_name::ClientName,
    job::{Finished, Task},
    message::{Message, Purpose},
    shop::orders::Orders,
    word,
};

/// With more messages in flight, or more timers on one server, the code is surely stuck in a loop.
const PENDING_MAX: usize = 500;

/// What the properties remember about a run. Each contract only uses its own part.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    copy: SingleCopy<Request>,
    proposed: BTreeSet<Arc<str>>,
    /// The first value that a client was told, and that client.
    chosen: Option<(NodeId, Arc<str>)>,
    /// The server that replied as the leader of each term.
    leaders: BTreeMap<u64, NodeId>,
    finished: Finished,
    /// The ID of each worker's unanswered request for a task.
    asking: BTreeMap<NodeId, u64>,
    orders: Orders,
}

type Ghost = property::Ghost<Facts>;

impl Spec for JavaScript {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("no-errors", fold_errors, |_, _| text!("node-no-errors-so-far")),
                always("contract", fold, detail),
                property::property(Mode::Eventually, "orders-finish", fold, orders_are_finished, unfinished_order),
            ]
        }
    }

    fn properties_in(config: &Config) -> &'static [Property<Self>] {
        &Self::properties()[..if config.contract == Contract::Checkout { 3 } else { 2 }]
    }
}

/// A shop's orders so far. Other contracts have none.
pub fn orders(monitor: &Monitor<JavaScript>) -> &Orders {
    &monitor.ghost("contract").expect("every cluster has a contract").orders
}

fn orders_are_finished(ghost: &Ghost, _: &World<JavaScript>) -> bool {
    ghost.orders.unfinished(|_| true).next().is_none()
}

fn unfinished_order(ghost: &Ghost, _: &World<JavaScript>) -> Text {
    ghost.orders.unfinished(|_| true).next().unwrap_or_else(|| text!("node-shop-all-finished"))
}

/// The first server that has stopped, and why.
pub fn mistake(world: &World<JavaScript>) -> Option<(NodeId, &Mistake)> {
    world.servers().find_map(|node| match node.state? {
        State::Server(server) => Some((node.id, server.mistake.as_deref()?)),
        State::Client(_) | State::Service(_) => None,
    })
}

pub fn clients(world: &World<JavaScript>) -> impl Iterator<Item = (NodeId, &Client)> {
    world
        .nodes()
        .filter_map(|node| if let State::Client(client) = node.state? { Some((node.id, client)) } else { None })
}

/// Every client's stage, including those that have made way for others.
fn stages(world: &World<JavaScript>) -> impl Iterator<Item = (ClientName, Stage)> {
    clients(world).flat_map(|(id, client)| client.others(id).chain([(client.name(id), client.stage)]))
}

fn fold_errors(ghost: &mut Shared<Ghost>, world: &World<JavaScript>, _: &[TraceEvent<JavaScript>]) {
    let too_many = |id| world.timers(id).count() > PENDING_MAX;
    if let Some((server, mistake)) = mistake(world) {
        ghost.break_with(mistake.text(server));
    } else if world.in_flight().count() > PENDING_MAX || world.members().server_ids().any(too_many) {
        ghost.break_with(text!("node-flood", max = PENDING_MAX));
    }
}

fn fold(ghost: &mut Shared<Ghost>, world: &World<JavaScript>, happened: &[TraceEvent<JavaScript>]) {
    let broken = match world.config().contract {
        Contract::Register | Contract::Kv => return linearizable::fold(ghost, happened, |facts| &mut facts.copy),
        Contract::Lock => two_holders(world),
        Contract::Consensus => happened.iter().find_map(|event| disagreement(ghost, event)),
        Contract::Election => happened.iter().find_map(|event| second_leader(ghost, event)),
        Contract::MapReduce => happened.iter().find_map(|event| wrong_task(ghost, event)),
        Contract::Checkout => {
            happened.iter().filter(|event| Orders::is_about(event)).find_map(|event| ghost.orders.observe(event))
        }
    };
    if let Some(why) = broken {
        ghost.break_with(why.shortened());
    }
}

fn detail(ghost: &Ghost, world: &World<JavaScript>) -> Text {
    match world.config().contract {
        Contract::Register | Contract::Kv => ghost.copy.detail(text!("node-linearizable-so-far")),
        Contract::Lock => text!("node-exclusive-so-far"),
        Contract::Consensus => text!("node-agreed-so-far"),
        Contract::Election => text!("node-one-leader-so-far"),
        Contract::MapReduce => text!("node-in-order-so-far"),
        Contract::Checkout => text!("node-shop-right-so-far"),
    }
}

fn two_holders(world: &World<JavaScript>) -> Option<Text> {
    let mut holders = stages(world).filter(|(_, stage)| *stage == Stage::Holding).map(|(name, _)| name);
    Some(text!("node-two-holders", one = holders.next()?, other = holders.next()?))
}

/// Checks agreement and validity.
fn disagreement(ghost: &mut Shared<Ghost>, event: &TraceEvent<JavaScript>) -> Option<Text> {
    match event {
        TraceEvent::Invoked { request: Request::Propose { value }, .. } => {
            ghost.proposed.insert(word::text(value));
        }
        TraceEvent::Replied { client, reply: Answer::Value(value) } => {
            // A client can't tell an empty value from a missing one.
            let value = value.clone().unwrap_or_default();
            let is_proposed = ghost.proposed.contains(&value);
            match &ghost.chosen {
                _ if !is_proposed && value.is_empty() => return Some(text!("node-no-value", client)),
                _ if !is_proposed => return Some(text!("node-not-proposed", client, value = *value)),
                Some((other, earlier)) if *earlier != value => {
                    return Some(text!("node-disagreement", client, value = *value, other, earlier = **earlier));
                }
                Some(_) => {}
                None => ghost.chosen = Some((*client, value)),
            }
        }
        _ => {}
    }
    None
}

/// Every reply counts, even one that its client no longer waits for.
fn second_leader(ghost: &mut Shared<Ghost>, event: &TraceEvent<JavaScript>) -> Option<Text> {
    let TraceEvent::Sent { from: server, message, .. } = event else { return None };
    let reply =
        matches!(message.purpose, Purpose::Reply(_)).then(|| message.body.parse()).filter(|it| !is_refusal(it))?;
    let Some(term) = reply["term"].as_u64() else { return Some(text!("node-no-term", server)) };
    match ghost.leaders.get(&term) {
        Some(other) => (other != server).then(|| text!("node-two-leaders", server, other, term)),
        None => ghost.leaders.insert(term, *server).and(None),
    }
}

/// Checks each reply that a worker takes for its next task.
fn wrong_task(ghost: &mut Shared<Ghost>, event: &TraceEvent<JavaScript>) -> Option<Text> {
    match event {
        TraceEvent::Sent { from, message, .. } if from.is_client() => {
            let op = message.body.parse();
            match Task::in_reply(&op) {
                Some(task) => drop(ghost.finished.0.insert(task)),
                None => ghost.asking.extend(op["id"].as_u64().map(|id| (*from, message.alias.qualify(id as u32)))),
            }
            None
        }
        TraceEvent::Delivered { to, message: message @ Message { purpose: Purpose::Reply(id), .. }, .. } => {
            let reply = Some(message.body.parse())
                .filter(|reply| !is_refusal(reply) && ghost.asking.get(to) == Some(&message.alias.qualify(*id)))?;
            ghost.asking.remove(to);
            ghost.finished.objection(*to, &reply)
        }
        _ => None,
    }
}
