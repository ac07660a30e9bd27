//! What ZooKeeper and its lock guarantee (§2.3), under every fault except the loss of a disk.

pub mod searches;

use std::collections::BTreeSet;

use quorum_common::{
    SmallMap,
    coordination::{RealTimeOrder, SessionId, counter},
    log::Index,
    property::{self, always, notes, of_state},
};
use quorum_kernel::{Mode, NodeId, Property, Shared, Spec, Text, TraceEvent, World, text};
use serde::Serialize;

use super::{Client, Message, Note, Op, Outcome, Path, Queue, Tree, Watch, Watched, ZooKeeper, client::token};
use crate::zab::generic;

/// What the properties remember about a run. Each of them only uses one field.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// The sessions whose end any server has delivered.
    ended: BTreeSet<SessionId>,
    /// The position in each client's last answer.
    positions: SmallMap<NodeId, Index>,
    order: RealTimeOrder,
    /// The watches that haven't fired, each with what its client read when it set the watch.
    watched: SmallMap<(NodeId, Watch), Outcome>,
}

type Ghost = property::Ghost<Facts>;
type Events<'a> = &'a [TraceEvent<ZooKeeper>];

impl Spec for ZooKeeper {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        PROPERTIES
    }
}

static PROPERTIES: &[Property<ZooKeeper>] = &[
    always("one-holder", fold_holders, |_, _| text!("zookeeper-no-two-holders")),
    of_state(
        Mode::Always,
        "one-place",
        |_, world| second_place(world).is_none(),
        |_, world| second_place(world).unwrap_or_else(|| text!("zookeeper-no-second-place")),
    ),
    of_state(
        Mode::Always,
        "no-orphans",
        |_, world| orphan(world).is_none(),
        |_, world| orphan(world).unwrap_or_else(|| text!("zookeeper-all-owned")),
    ),
    always("monotonic-reads", fold_positions, |_, _| text!("zookeeper-never-back")),
    always("events-first", fold_watches, |_, _| text!("zookeeper-no-silent-change")),
    always("write-order", fold_order, |_, _| text!("zookeeper-in-order")),
    counter::no_lost_update(),
    of_state(
        Mode::Always,
        "unique-tokens",
        |_, world| shared_token(world).is_none(),
        |_, world| shared_token(world).unwrap_or_else(|| text!("zookeeper-tokens-differ")),
    ),
];

/// The clients that aren't down.
pub fn clients(world: &World<ZooKeeper>) -> impl Iterator<Item = (NodeId, &Client)> {
    world.members().client_ids().filter_map(|id| Some((id, world.node(id).state?.client()?)))
}

/// The trees of the servers that aren't down.
pub fn trees(world: &World<ZooKeeper>) -> impl Iterator<Item = &Tree> {
    world.servers().filter_map(|node| Some(node.state?.server()?.tree()))
}

fn fold_holders(ghost: &mut Shared<Ghost>, world: &World<ZooKeeper>, happened: Events<'_>) {
    for (_, note) in notes(happened) {
        if let Note::Log(generic::Note::Delivered { txn, .. }) = note
            && let Some(session) = txn.call.command.ends().filter(|session| !ghost.ended.contains(session))
        {
            ghost.ended.insert(session);
        }
    }
    for queue in Queue::ALL {
        let holders = clients(world).filter(|(_, client)| client.held.contains_key(&queue));
        let sessions = holders.filter_map(|(_, client)| Some(client.connection?.session));
        if let [a, b, ..] = sessions.filter(|session| !ghost.ended.contains(session)).collect::<Vec<_>>()[..] {
            ghost.break_with(text!("zookeeper-two-holders", a = a.client, b = b.client, queue = queue.path()));
        }
    }
}

/// Two clients can think that they hold a lock, and then the counter can only tell them apart by their tokens.
fn shared_token(world: &World<ZooKeeper>) -> Option<Text> {
    Queue::ALL.into_iter().find_map(|queue| {
        let holders = || clients(world).filter_map(|(id, client)| Some((id, client.held.get(&queue)?)));
        holders().find_map(|(a, ours)| {
            let (b, _) = holders().find(|(b, theirs)| a < *b && token(theirs) == token(ours))?;
            Some(text!("zookeeper-same-token", a, b, queue = queue.path(), token = token(ours)))
        })
    })
}

fn ephemerals(tree: &Tree) -> impl Iterator<Item = (&Path, SessionId)> {
    tree.znodes.iter().filter_map(|(path, znode)| Some((path, znode.owner?)))
}

fn second_place(world: &World<ZooKeeper>) -> Option<Text> {
    trees(world).find_map(|tree| {
        // A session's znodes in a queue have the same prefix, so they're neighbors.
        let mut pairs = ephemerals(tree).zip(ephemerals(tree).skip(1)).filter(|((_, a), (_, b))| a == b);
        pairs.find_map(|((first, session), (second, _))| {
            let queue = Queue::ALL.into_iter().find(|queue| queue.contains(first) && queue.contains(second))?;
            Some(text!("zookeeper-second-place", client = session.client, queue = queue.path()))
        })
    })
}

fn orphan(world: &World<ZooKeeper>) -> Option<Text> {
    let orphan = |tree| ephemerals(tree).find(|(_, session)| !Tree::is_open(tree, *session));
    trees(world).find_map(orphan).map(|(path, session)| text!("zookeeper-orphan", path, session))
}

fn fold_positions(ghost: &mut Shared<Ghost>, _: &World<ZooKeeper>, happened: Events<'_>) {
    for event in happened {
        match event {
            TraceEvent::Noted { node: client, note: Note::Answered { position, .. } } => {
                if let Some(earlier) = ghost.positions.insert(*client, *position).filter(|earlier| earlier > position) {
                    ghost.break_with(text!("zookeeper-goes-back", client, position, earlier));
                }
            }
            TraceEvent::Crashed { node, .. } if node.is_client() => drop(ghost.positions.remove(node)),
            _ => {}
        }
    }
}

/// What a read shows of the znode that a watch is about. A version stands for its data.
fn shown(watch: &Watch, op: &Op, outcome: &Outcome) -> Option<Outcome> {
    let is_about_it = match op {
        Op::Get { path } | Op::GetWatch { path } | Op::Exists { path } | Op::ExistsWatch { path } => {
            *path == watch.path && watch.watched != Watched::Children
        }
        Op::Children { path } | Op::ChildrenWatch { path } => *path == watch.path && watch.watched == Watched::Children,
        _ => false,
    };
    is_about_it.then(|| match *outcome {
        Outcome::Data { version, .. } => Outcome::Version { version },
        _ => outcome.clone(),
    })
}

fn fold_watches(ghost: &mut Shared<Ghost>, _: &World<ZooKeeper>, happened: Events<'_>) {
    for event in happened {
        match event {
            TraceEvent::Noted { node, note: Note::Answered { op, outcome, .. } } => {
                let mut own = ghost.watched.iter().filter(|((client, _), _)| client == node);
                if own.any(|((_, watch), before)| shown(watch, op, outcome).is_some_and(|now| now != *before)) {
                    ghost.break_with(text!("zookeeper-silent-change", client = node, op));
                }
                if let Some(watch) = op.watch(outcome)
                    && let Some(now) = shown(&watch, op, outcome)
                {
                    ghost.watched.insert((*node, watch), now);
                }
            }
            TraceEvent::Noted { node, note: Note::Notified(event) } => {
                ghost.watched.retain(|(client, watch), _| client != node || !watch.is_fired_by(event));
            }
            TraceEvent::Noted { node, note: Note::Ended { .. } } | TraceEvent::Crashed { node, .. } => {
                ghost.watched.retain(|(client, _), _| client != node);
            }
            _ => {}
        }
    }
}

/// A write has to come after every transaction that any client had seen when the write was sent.
fn fold_order(ghost: &mut Shared<Ghost>, _: &World<ZooKeeper>, happened: Events<'_>) {
    for event in happened {
        match event {
            TraceEvent::Sent { from, message: Message::Call { op, .. }, .. } if op.is_write() => {
                ghost.order.start(*from)
            }
            TraceEvent::Noted { node: client, note: Note::Answered { op, position, .. } } => {
                if let Err(earlier) = ghost.order.answer(*client, *position, true)
                    && op.is_write()
                {
                    ghost.break_with(text!("zookeeper-out-of-order", client, op, position, earlier));
                }
            }
            _ => {}
        }
    }
}
