//! What the store guarantees with which settings, and what it never guarantees.

pub mod searches;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use quorum_common::{
    linearizable::{self, SingleCopy},
    property::{self, always, of_state},
};
use quorum_kernel::{FaultModel, Mode, NodeId, Property, Shared, Spec, Text, TraceEvent, World, text};
use serde::Serialize;

use super::{
    Message, QuorumStore, Reply, Request, Write,
    version::{Data, Key, Version, Versions},
};

type Ghost = property::Ghost<Facts>;
type Event = TraceEvent<QuorumStore>;

/// What the properties remember about a run. Each property only fills in its own fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// Fresh reads: the newest writes that have finished.
    finished: Data,
    /// Fresh reads: the writes that had finished when each client's current read began.
    expected: BTreeMap<NodeId, Versions>,
    /// No lost writes: the acknowledged writes that have to be stored.
    acknowledged: BTreeSet<(Key, Arc<Version>)>,
    single_copy: SingleCopy<Request>,
}

const FRESH_READS: Property<QuorumStore> = Property {
    fault_model: |config| config.quorums_overlap().then_some(FaultModel::ALL_BUT_WIPE),
    ..always("fresh-reads", fresh_reads, |_, _| text!("quorum-store-no-stale-read"))
};

const NO_LOST_WRITES: Property<QuorumStore> = Property {
    fault_model: |config| config.siblings.then_some(FaultModel::ALL_BUT_WIPE),
    ..always("no-lost-writes", no_lost_writes, |_, _| text!("quorum-store-no-write-lost"))
};

const LINEARIZABLE: Property<QuorumStore> = Property {
    fault_model: |_| None,
    ..always("linearizable", linearizable, |ghost, _| ghost.single_copy.detail(text!("quorum-store-like-one-copy")))
};

const CONVERGES: Property<QuorumStore> = Property {
    fault_model: |config| config.anti_entropy.then_some(FaultModel { wipe: true, ..FaultModel::ALL_BUT_WIPE }),
    ..of_state(Mode::Eventually, "converges", |_, world| has_converged(world), describe_convergence)
};

impl Spec for QuorumStore {
    type Ghost = Ghost;

    fn is_excused(ghost: &Self::Ghost) -> bool {
        ghost.single_copy.is_undecided()
    }

    fn properties() -> &'static [Property<Self>] {
        &[FRESH_READS, NO_LOST_WRITES, LINEARIZABLE, CONVERGES]
    }
}

fn fresh_reads(ghost: &mut Shared<Ghost>, _: &World<QuorumStore>, happened: &[Event]) {
    for event in happened {
        match event {
            Event::Sent { from, message: Message::Request { key, version: None, .. }, .. } => {
                if let Some(finished) = ghost.finished.get(key).cloned() {
                    ghost.expected.insert(*from, finished);
                } else if ghost.expected.contains_key(from) {
                    ghost.expected.remove(from);
                }
            }
            Event::Replied { reply: Reply::Written { key, version }, .. } => {
                ghost.finished.entry(key.clone()).or_default().merge(&Versions::of(version));
            }
            Event::Replied { client, reply } => {
                let expected = ghost.expected.remove(client).unwrap_or_default();
                if let Reply::Read { key, versions } = reply
                    && let Some(missed) = expected.iter().find(|version| !versions.covers(version))
                {
                    let missed = Versions::of(missed).show(key);
                    ghost.break_with(if versions.is_empty() {
                        text!("quorum-store-empty-read", client, missed)
                    } else {
                        text!("quorum-store-stale-read", client, missed, data = versions.show(key))
                    });
                }
            }
            _ => {}
        }
    }
}

/// The client that got the first stale read of a run.
pub fn first_stale_reader(world: &World<QuorumStore>, past: &[Event]) -> Option<NodeId> {
    let mut ghost = Shared::default();
    past.iter().find_map(|event| {
        fresh_reads(&mut ghost, world, std::slice::from_ref(event));
        let Event::Replied { client, .. } = event else { return None };
        ghost.broken.is_some().then_some(*client)
    })
}

fn no_lost_writes(ghost: &mut Shared<Ghost>, world: &World<QuorumStore>, happened: &[Event]) {
    if ghost.broken.is_some() {
        return;
    }
    let mut has_changed = false;
    for event in happened {
        match event {
            // With last write wins, a write is meant to overwrite the ones that finished before it began.
            Event::Sent { message: Message::Request { key, version: Some(_), .. }, .. } if !world.config().siblings => {
                ghost.acknowledged.retain(|(other, _)| other != key);
            }
            Event::Replied { reply: Reply::Written { key, version }, .. } => {
                ghost.acknowledged.retain(|(other, old)| other != key || !version.clock.includes(&old.clock));
                ghost.acknowledged.insert((key.clone(), version.clone()));
                has_changed = true;
            }
            Event::Wrote { write: Write::Store { .. } | Write::DeleteHint { .. }, .. } | Event::Crashed { .. } => {
                has_changed = true;
            }
            _ => {}
        }
    }
    let survives = |key: &Key, version: &Version| {
        let mut stored = world.servers().flat_map(|server| server.disk.copies(key)).flat_map(Versions::iter);
        stored.any(|stored| stored.clock.includes(&version.clock))
    };
    if has_changed && let Some((key, lost)) = ghost.acknowledged.iter().find(|(key, version)| !survives(key, version)) {
        let why = text!("quorum-store-write-lost", data = Versions::of(lost).show(key));
        ghost.break_with(why);
    }
}

fn linearizable(ghost: &mut Shared<Ghost>, _: &World<QuorumStore>, happened: &[Event]) {
    linearizable::fold(ghost, happened, |facts| &mut facts.single_copy);
}

/// Whether all replicas have the same data, and all hinted writes have been handed over.
pub fn has_converged(world: &World<QuorumStore>) -> bool {
    let first = &world.node(NodeId::server(1)).disk.data;
    world.config().replicas().all(|replica| world.node(replica).disk.data == *first)
        && world.servers().all(|server| server.disk.hints.is_empty())
}

fn describe_convergence(_: &Ghost, world: &World<QuorumStore>) -> Text {
    text!(if has_converged(world) { "quorum-store-replicas-agree" } else { "quorum-store-replicas-differ" })
}
