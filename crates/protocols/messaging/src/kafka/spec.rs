//! What Kafka guarantees.

use std::collections::{BTreeMap, BTreeSet};

use quorum_common::property::{self, always, of_state};
use quorum_kernel::{FaultModel, Mode, NodeId, NodeRef, Property, Shared, Spec, Text, TraceEvent, World, text};
use serde::Serialize;

use super::{
    CONTROLLER, Config, Kafka, Message, State, Write,
    broker::Replica,
    config::Acks,
    log::{Log, Record},
};

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// The brokers that have crashed, and haven't caught up yet.
    damaged: BTreeSet<NodeId>,
    /// The partitions without an eligible replica, each with the last ones that were.
    hopeless: BTreeMap<u8, BTreeSet<NodeId>>,
    /// For each partition, the last epoch that began with an unclean election after too many crashes (§2.4.4). Earlier
    /// records only count if its leader had them.
    fresh_starts: BTreeMap<u8, u32>,
    /// Whether such an election has lost a record.
    is_excused: bool,
    committed: BTreeMap<u8, Log>,
    /// Each acknowledged record, with its partition and the epoch in which it was acknowledged.
    acknowledged: BTreeSet<(u8, u32, Record)>,
}

impl Facts {
    fn is_before_fresh_start(&self, partition: u8, epoch: u32) -> bool {
        self.fresh_starts.get(&partition).is_some_and(|start| epoch < *start)
    }

    /// How many of the committed and acknowledged records a log has.
    fn kept_by(&self, partition: u8, log: &[Record]) -> usize {
        let acknowledged =
            self.acknowledged.iter().filter(|(other, ..)| *other == partition).map(|(.., record)| record);
        acknowledged
            .chain(self.committed.get(&partition).into_iter().flatten())
            .filter(|record| log.contains(record))
            .count()
    }

    /// Forgets the records that the best log of a fresh start lacks.
    fn start_fresh(&mut self, partition: u8, epoch: u32, log: &[Record]) {
        self.fresh_starts.insert(partition, epoch);
        let acknowledged = self.acknowledged.len();
        self.acknowledged.retain(|(other, _, record)| *other != partition || log.contains(record));
        self.is_excused |= self.acknowledged.len() < acknowledged;
        if let Some(committed) = self.committed.get_mut(&partition) {
            let kept = committed.iter().zip(log).take_while(|(ours, theirs)| ours == theirs).count();
            self.is_excused |= kept < committed.len();
            committed.truncate(kept);
        }
    }
}

type Ghost = property::Ghost<Facts>;
type Events = [TraceEvent<Kafka>];

impl Spec for Kafka {
    type Ghost = Ghost;

    fn is_excused(ghost: &Ghost) -> bool {
        ghost.is_excused
    }

    fn can_lose_writes(ghost: &Ghost, config: &Config, id: NodeId) -> bool {
        ghost.damaged.iter().filter(|other| **other != id).count() + 1 < config.min_isr
    }

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                Property {
                    fault_model: |config: &Config| (config.acks == Acks::All).then_some(FaultModel::ALL_BUT_WIPE),
                    ..always("no-lost-writes", check_writes, |ghost, _| so_far(ghost, text!("kafka-leaders-have-all")))
                },
                always("isr-complete", check_isr, |ghost, _| so_far(ghost, text!("kafka-eligible-have-all"))),
                always("logs-match", check_logs, |ghost, _| so_far(ghost, text!("kafka-logs-agree"))),
                always("no-duplicates", check_duplicates, |_, _| text!("kafka-none-twice")),
                of_state(
                    Mode::Eventually,
                    "recovers",
                    |_, world| is_whole(world),
                    |_, world| text!(if is_whole(world) { "kafka-all-in-sync" } else { "kafka-not-in-sync" }),
                ),
            ]
        }
    }
}

fn so_far(ghost: &Ghost, text: Text) -> Text {
    if ghost.is_excused { text!("kafka-too-many-crashes") } else { text }
}

/// The running brokers' replicas, with their partitions.
pub fn replicas(world: &World<Kafka>) -> impl Iterator<Item = (NodeRef<'_, Kafka>, u8, &Replica)> {
    let brokers = world
        .servers()
        .filter_map(|node| if let State::Broker(broker) = node.state? { Some((node.id, broker)) } else { None });
    brokers.flat_map(move |(id, broker)| {
        broker.replicas.iter().map(move |(partition, replica)| (world.node(id), *partition, replica))
    })
}

fn is_in_sync(world: &World<Kafka>, broker: NodeId) -> bool {
    let (config, stored, node) = (world.config(), world.node(CONTROLLER).disk, world.node(broker));
    let is_member = |partition| stored.partition(config, partition).isr.contains(&broker);
    node.state.is_some() && stored.boot_of(broker) == node.disk.counter && (0..config.partitions).all(is_member)
}

fn is_whole(world: &World<Kafka>) -> bool {
    world.config().brokers().all(|broker| is_in_sync(world, broker))
}

/// Keeps track of crashes, and of the elections that they excuse.
fn follow_crashes(ghost: &mut Shared<Ghost>, world: &World<Kafka>, happened: &Events) {
    for event in happened {
        match event {
            TraceEvent::Crashed { node, .. } if !node.is_client() && *node != CONTROLLER => {
                ghost.damaged.insert(*node);
            }
            TraceEvent::Wrote { write: Write::Partition(partition, metadata), .. } => {
                if metadata.isr.is_empty() && metadata.elr.is_empty() {
                    ghost.hopeless.insert(*partition, metadata.last_known_elr.clone());
                } else if let Some(leader) = metadata.leader.filter(|_| ghost.hopeless.contains_key(partition)) {
                    let candidates = ghost.hopeless.remove(partition).unwrap_or_default();
                    if ghost.damaged.len() >= world.config().min_isr {
                        let log_of = |id: NodeId| world.node(id).disk.log(*partition);
                        // Only a record that none of them has kept is excused.
                        let logs = candidates.into_iter().chain([leader]).map(log_of);
                        let best = logs.max_by_key(|log| ghost.kept_by(*partition, log)).unwrap_or_default();
                        ghost.start_fresh(*partition, metadata.epoch, best);
                    }
                }
            }
            _ => {}
        }
    }
    let is_stored = |event: &TraceEvent<Kafka>| matches!(event, TraceEvent::Wrote { node: CONTROLLER, .. });
    if !ghost.damaged.is_empty() && happened.iter().any(is_stored) {
        ghost.damaged.retain(|broker| !is_in_sync(world, *broker));
    }
}

/// The leaders, except for those from before a fresh start.
fn leaders<'a>(facts: &Facts, world: &'a World<Kafka>) -> Vec<(NodeRef<'a, Kafka>, u8, &'a Replica)> {
    let counts = |(_, partition, replica): &(_, u8, &Replica)| {
        replica.lead.is_some() && !facts.is_before_fresh_start(*partition, replica.metadata.epoch)
    };
    replicas(world).filter(counts).collect()
}

/// §2.4, leader completeness, for the records that producers were told about.
fn check_writes(ghost: &mut Shared<Ghost>, world: &World<Kafka>, happened: &Events) {
    let mut has_changed = matches!(
        happened.first(),
        Some(TraceEvent::Delivered { message: Message::Metadata { .. }, .. } | TraceEvent::Booted(_))
    );
    follow_crashes(ghost, world, happened);
    for event in happened {
        let TraceEvent::Sent { from, to, message: Message::Produced { sequence } } = event else { continue };
        for (node, partition, replica) in leaders(ghost, world).into_iter().filter(|(node, ..)| node.id == *from) {
            let record =
                node.disk.log(partition).iter().rfind(|record| (record.producer, record.sequence) == (*to, *sequence));
            ghost.acknowledged.extend(record.map(|record| (partition, replica.metadata.epoch, record.clone())));
            has_changed = true;
        }
    }
    if !has_changed {
        return;
    }
    for (node, partition, replica) in leaders(ghost, world) {
        let is_earlier =
            |(other, epoch, _): &&(u8, u32, Record)| *other == partition && *epoch <= replica.metadata.epoch;
        let mut earlier = ghost.acknowledged.iter().filter(is_earlier);
        if let Some((.., record)) = earlier.find(|(.., record)| !node.disk.log(partition).contains(record)) {
            let why = text!("kafka-lost", leader = node.id, value = &*record.value, producer = record.producer);
            ghost.break_with(why);
        }
    }
}

/// §2.4.1, leader candidate completeness.
fn check_isr(ghost: &mut Shared<Ghost>, world: &World<Kafka>, happened: &Events) {
    let is_risky = |event: &TraceEvent<Kafka>| {
        matches!(
            event,
            TraceEvent::Wrote { write: Write::Truncate(..) | Write::Partition(..) | Write::Register(..), .. }
        )
    };
    let mut has_changed = happened.iter().any(is_risky);
    follow_crashes(ghost, world, happened);
    for (node, partition, replica) in leaders(ghost, world) {
        let (known, end) = (ghost.committed.get(&partition).map_or(0, Vec::len), replica.high_watermark as usize);
        if end > known {
            ghost.committed.entry(partition).or_default().extend_from_slice(&node.disk.log(partition)[known..end]);
            has_changed = true;
        }
    }
    let lacking = ghost.committed.iter().filter(|_| has_changed).find_map(|(partition, committed)| {
        let metadata = world.node(CONTROLLER).disk.partition(world.config(), *partition);
        metadata.isr.union(&metadata.elr).filter(|id| !ghost.damaged.contains(id)).find_map(|broker| {
            let log = world.node(*broker).disk.log(*partition);
            let (_, record) = committed.iter().enumerate().find(|(offset, record)| log.get(*offset) != Some(record))?;
            Some(text!("kafka-lacks", broker, value = &*record.value))
        })
    });
    lacking.into_iter().for_each(|why| ghost.break_with(why));
}

/// §3, log matching.
fn check_logs(ghost: &mut Shared<Ghost>, world: &World<Kafka>, happened: &Events) {
    follow_crashes(ghost, world, happened);
    let Some(TraceEvent::Delivered { to, message: Message::Records { fetch, .. }, .. }) = happened.first() else {
        return;
    };
    let of_partition = || replicas(world).filter(|(_, partition, _)| *partition == fetch.partition);
    let committed = |(node, partition, replica): (NodeRef<'_, Kafka>, u8, &Replica)| {
        (node.id, &world.node(node.id).disk.log(partition)[..replica.high_watermark as usize])
    };
    let Some((one, ours)) = of_partition().map(committed).find(|(id, _)| id == to) else { return };
    for (other, theirs) in of_partition().map(committed) {
        let Some((a, b)) = ours.iter().zip(theirs).find(|(a, b)| a != b) else { continue };
        if ghost.is_before_fresh_start(fetch.partition, a.epoch.min(b.epoch)) {
            ghost.is_excused = true;
        } else {
            ghost.break_with(text!("kafka-differ", one, other, ours = &*a.value, theirs = &*b.value));
        }
    }
}

fn check_duplicates(ghost: &mut Shared<Ghost>, world: &World<Kafka>, happened: &Events) {
    let Some(TraceEvent::Delivered { to, message: Message::Produce { value, .. }, .. }) = happened.first() else {
        return;
    };
    let Some((last, earlier)) = world.node(*to).disk.log(world.config().partition_of(value)).split_last() else {
        return;
    };
    if earlier.iter().any(|record| (record.producer, record.sequence) == (last.producer, last.sequence)) {
        ghost.break_with(text!("kafka-twice", broker = to, value = &*last.value));
    }
}
