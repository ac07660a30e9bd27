//! What the protocol guarantees, and under which faults.

pub mod mutants;
pub mod searches;

use std::collections::BTreeSet;

use quorum_common::{
    linearizable::{self, SingleCopy},
    machine::Command,
    property::{self, always, of_state},
};
use quorum_kernel::{FaultModel, Mode, NodeId, Property, Shared, Spec, TraceEvent, World, text};
use serde::Serialize;

use super::{
    Answered, Config, Disk, Entry, PrimaryBackup, Replication, Write,
    disk::{newest_view, replicas},
};

/// What the properties remember about a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    single_copy: SingleCopy<Command>,
    /// The writes whose clients have got an answer.
    acknowledged: BTreeSet<Entry>,
}

type Ghost = property::Ghost<Facts>;
type Event = TraceEvent<PrimaryBackup>;

/// The paper's fail-stop servers: a server is only silent if it has crashed.
const FAIL_STOP: FaultModel = FaultModel { loss: false, timing: false, ..FaultModel::ALL_BUT_WIPE };

impl Spec for PrimaryBackup {
    type Ghost = Ghost;

    fn is_excused(ghost: &Self::Ghost) -> bool {
        ghost.single_copy.is_undecided()
    }

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                Property {
                    fault_model: |config| keeps_writes(config).then_some(FaultModel::ALL_BUT_WIPE),
                    ..always("no-lost-writes", no_lost_writes, |ghost, _| {
                        text!("primary-backup-writes-kept", writes = ghost.acknowledged.len())
                    })
                },
                Property {
                    fault_model: |config| {
                        let faults = if config.is_chain() { FAIL_STOP } else { FaultModel::ALL_BUT_WIPE };
                        keeps_writes(config).then_some(faults)
                    },
                    ..always("linearizable", linearizable, |ghost, _| {
                        ghost.single_copy.detail(text!("primary-backup-like-one-copy"))
                    })
                },
                always("update-propagation", update_propagation, |_, _| text!("primary-backup-logs-match")),
                of_state(
                    Mode::Eventually,
                    "servers-catch-up",
                    |_, world| lagging(world).is_none(),
                    |_, world| match lagging(world) {
                        Some(server) => text!("primary-backup-lags", server),
                        None => text!("primary-backup-none-lags"),
                    },
                ),
            ]
        }
    }
}

fn keeps_writes(config: &Config) -> bool {
    config.replication != Replication::Asynchronous && config.has_service
}

/// The primary of the newest view, if it knows that view.
pub fn newest_primary(world: &World<PrimaryBackup>) -> Option<(NodeId, &Disk)> {
    let view = newest_view(world);
    replicas(world).find(|(id, disk)| view.is_primary(*id) && *disk.view == *view)
}

/// The newest primary has every acknowledged write. A write that it lacks is lost, because all servers copy its log.
fn no_lost_writes(ghost: &mut Shared<Ghost>, world: &World<PrimaryBackup>, happened: &[Event]) {
    for event in happened {
        let lost = match event {
            _ if ghost.broken.is_some() => return,
            TraceEvent::Replied { reply, .. } if !reply.call.command.is_read() => {
                ghost.acknowledged.insert(reply.call.clone());
                let lacking = newest_primary(world).filter(|(_, disk)| disk.position_of(&reply.call).is_none());
                lacking.map(|(primary, _)| (primary, reply.call.clone()))
            }
            TraceEvent::Wrote { node, write: Write::View(view), .. } if view.is_primary(*node) => newest_primary(world)
                .and_then(|(primary, disk)| {
                    let stored: BTreeSet<&Entry> = disk.log.iter().collect();
                    Some((primary, ghost.acknowledged.iter().find(|call| !stored.contains(call))?.clone()))
                }),
            _ => None,
        };
        if let Some((primary, call)) = lost {
            let request = call.command.to_string();
            ghost.break_with(text!("primary-backup-write-lost", primary, client = call.client, request));
        }
    }
}

/// The paper calls this strong consistency.
fn linearizable(ghost: &mut Shared<Ghost>, _: &World<PrimaryBackup>, happened: &[Event]) {
    linearizable::fold(ghost, happened, |facts| &mut facts.single_copy);
}

/// The first answer of a run that a single copy of the data couldn't have given.
pub fn first_wrong_answer<'a>(world: &World<PrimaryBackup>, past: &'a [Event]) -> Option<&'a Answered> {
    let mut ghost = Shared::default();
    past.iter().find_map(|event| {
        linearizable(&mut ghost, world, std::slice::from_ref(event));
        let TraceEvent::Replied { reply, .. } = event else { return None };
        ghost.broken.is_some().then_some(reply)
    })
}

/// The Update Propagation Invariant (§3): within a view, a server's log is a prefix of its sender's. In a chain, this
/// is true from the start of the view. A backup first has to get an update from its new primary.
fn update_propagation(ghost: &mut Shared<Ghost>, world: &World<PrimaryBackup>, happened: &[Event]) {
    let config = world.config();
    for event in happened {
        // Only compare the entries that this write can have affected.
        let unchanged = match event {
            TraceEvent::Wrote { write: Write::Log { keep, entries }, .. } if !entries.is_empty() => *keep,
            TraceEvent::Wrote { .. } => 0,
            _ => continue,
        };
        for (server, disk) in replicas(world) {
            let follows = if config.is_chain() { disk.has_data(server) } else { disk.synced };
            let Some(sender) = disk.view.sender(config, server).filter(|_| follows) else { continue };
            let ahead = world.node(sender).disk;
            let is_prefix = || {
                disk.log.last_index() <= ahead.log.last_index()
                    && disk.log.after(unchanged).zip(ahead.log.after(unchanged)).all(|(own, other)| own == other)
            };
            if ahead.view == disk.view && !is_prefix() {
                ghost.break_with(text!("primary-backup-logs-differ", server, sender));
            }
        }
    }
}

/// A server that isn't in the newest view, or whose data differs from the primary's.
fn lagging(world: &World<PrimaryBackup>) -> Option<NodeId> {
    let view = newest_view(world);
    let primary = world.node(*view.servers.first()?).disk;
    let is_current = |id, disk: &Disk| *disk.view == *view && disk.has_data(id) && disk.store == primary.store;
    replicas(world).find(|(id, disk)| !is_current(*id, disk)).map(|(id, _)| id)
}
