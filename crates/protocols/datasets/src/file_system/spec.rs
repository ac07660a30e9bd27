//! What the file system guarantees, its buggy variants, the searches, and the faults that it works through.

use std::collections::BTreeMap;

use quorum_common::{
    faults::{takes_out, targeted},
    property::{self, always, of_state},
};
use quorum_kernel::{
    Budget, Endurance, Fault, FaultModel, LastingFault, Limit, Method, Mode, Mutant, NodeId, Property, SearchPlan,
    Shared, Spec, TraceEvent, World, text,
};
use serde::Serialize;

use super::{Config, FileSystem, Handle, MASTER, Message, RecordId, Replica, State, Write};

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// By chunk and offset.
    acknowledged: BTreeMap<(u32, u32), RecordId>,
    /// By server and chunk.
    versions: BTreeMap<(NodeId, u32), u32>,
    /// The version under which each record was acknowledged, by chunk and offset.
    acknowledged_in: BTreeMap<(u32, u32), (u32, RecordId)>,
    has_happened: bool,
}

type Ghost = property::Ghost<Facts>;
type Events = [TraceEvent<FileSystem>];

impl Spec for FileSystem {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("appends-kept", check_copies, |_, _| text!("file-system-all-have-all")),
                always("some-copy", check_survival, |_, _| text!("file-system-none-lost")),
                always("versions-rise", check_versions, |_, _| text!("file-system-none-went-back")),
                Property {
                    fault_model: |_| Some(FaultModel { timing: false, ..FaultModel::ALL_BUT_WIPE }),
                    ..always("one-primary", check_primaries, |_, _| text!("file-system-no-two-primaries"))
                },
                of_state(
                    Mode::Eventually,
                    "fully-replicated",
                    |_, world| damaged(world) == 0,
                    |_, world| text!("file-system-damaged", count = damaged(world)),
                ),
                always("complete-reads", check_reads, |_, _| text!("file-system-reads-complete")),
                always("one-copy-left", check_deletions, |_, _| text!("file-system-only-stale-deleted")),
                sometimes("has-duplicate", see_duplicates),
                sometimes("has-gap", see_gaps),
                sometimes("stale-read", see_stale_reads),
            ]
        }
    }
}

/// Something that the paper allows (§2.7).
const fn sometimes(
    id: &'static str,
    fold: fn(&mut Shared<Ghost>, &World<FileSystem>, &Events),
) -> Property<FileSystem> {
    let detail = |ghost: &Ghost, _: &World<FileSystem>| {
        text!(if ghost.has_happened { "file-system-has-happened" } else { "file-system-not-yet" })
    };
    property::property(Mode::Sometimes, id, fold, |ghost, _| ghost.has_happened, detail)
}

/// The copies that have just got a record.
fn grown<'a>(world: &'a World<FileSystem>, happened: &Events) -> impl Iterator<Item = &'a Replica> {
    happened.iter().filter_map(move |event| {
        let TraceEvent::Wrote { node, write: Write::Put { chunk, .. }, .. } = event else { return None };
        world.node(*node).disk.chunks.get(chunk).map(|replica| &**replica)
    })
}

fn see_duplicates(ghost: &mut Shared<Ghost>, world: &World<FileSystem>, happened: &Events) {
    if grown(world, happened).any(|copy| matches!(&copy.records[..], [earlier @ .., last] if earlier.contains(last))) {
        ghost.has_happened = true;
    }
}

fn see_gaps(ghost: &mut Shared<Ghost>, world: &World<FileSystem>, happened: &Events) {
    if grown(world, happened).any(|copy| copy.records.contains(&None)) {
        ghost.has_happened = true;
    }
}

/// A read misses a record that was acknowledged before it arrived.
fn see_stale_reads(ghost: &mut Shared<Ghost>, world: &World<FileSystem>, happened: &Events) {
    at_risk(ghost, happened);
    if let Some(TraceEvent::Delivered { to, message: Message::Read { handle, .. }, .. }) = happened.first()
        && happened.iter().any(|event| matches!(event, TraceEvent::Sent { .. }))
        && ghost.acknowledged.range((handle.chunk, 0)..=(handle.chunk, u32::MAX)).any(|record| !has(world, *to, record))
    {
        ghost.has_happened = true;
    }
}

fn check_deletions(ghost: &mut Shared<Ghost>, world: &World<FileSystem>, happened: &Events) {
    for event in happened {
        if let TraceEvent::Wrote { node: server, write: Write::Delete(chunk), .. } = *event
            && holders(world, chunk).next().is_none()
        {
            ghost.break_with(text!("file-system-deleted-last", server, chunk));
        }
    }
}

/// The servers with a current copy, running or not.
pub fn holders(world: &World<FileSystem>, chunk: u32) -> impl Iterator<Item = NodeId> {
    let current = world.node(MASTER).disk.current(chunk).max(1);
    world.config().chunkservers().filter(move |id| world.node(*id).disk.version(chunk) >= current)
}

fn damaged(world: &World<FileSystem>) -> usize {
    let chunks = world.node(MASTER).disk.versions.iter().filter(|(_, versions)| versions.current > 0);
    let running = |chunk| holders(world, chunk).filter(|id| world.node(*id).state.is_some()).count();
    chunks.filter(|(chunk, _)| running(**chunk) < world.config().copies).count()
}

fn has(world: &World<FileSystem>, server: NodeId, (&(chunk, offset), id): (&(u32, u32), &RecordId)) -> bool {
    let record =
        world.node(server).disk.chunks.get(&chunk).and_then(|replica| replica.records.get(offset as usize)?.as_ref());
    record.is_some_and(|record| record.id == *id)
}

/// Remembers acknowledgments. Returns the range of chunks whose records these events could have put at risk.
fn at_risk(ghost: &mut Shared<Ghost>, happened: &Events) -> Option<(u32, u32)> {
    let mut range = None;
    for event in happened {
        let (first, last) = match event {
            TraceEvent::Sent { message: Message::Appended { id, chunk, offset }, .. } => {
                ghost.acknowledged.insert((*chunk, *offset), *id);
                (*chunk, *chunk)
            }
            TraceEvent::Wrote {
                write:
                    Write::Put { chunk, .. }
                    | Write::Install(chunk, _)
                    | Write::Delete(chunk)
                    | Write::SetVersion(Handle { chunk, .. }),
                ..
            } => (*chunk, *chunk),
            TraceEvent::Crashed { .. } => (0, u32::MAX),
            _ => continue,
        };
        range = Some(range.map_or((first, last), |(a, b): (u32, u32)| (a.min(first), b.max(last))));
    }
    range
}

/// §3.3: the record is "at the same offset on all replicas".
fn check_copies(ghost: &mut Shared<Ghost>, world: &World<FileSystem>, happened: &Events) {
    let Some((first, last)) = at_risk(ghost, happened) else { return };
    let lacking = ghost.acknowledged.range((first, 0)..=(last, u32::MAX)).find_map(|record @ (&(chunk, offset), _)| {
        let server = holders(world, chunk).find(|server| !has(world, *server, record))?;
        Some(text!("file-system-lacks", server, chunk, offset))
    });
    lacking.into_iter().for_each(|why| ghost.break_with(why));
}

fn check_survival(ghost: &mut Shared<Ghost>, world: &World<FileSystem>, happened: &Events) {
    let Some((first, last)) = at_risk(ghost, happened) else { return };
    let mut records = ghost.acknowledged.range((first, 0)..=(last, u32::MAX));
    if let Some((&(chunk, offset), _)) =
        records.find(|record| !world.config().chunkservers().any(|id| has(world, id, *record)))
    {
        ghost.break_with(text!("file-system-lost", chunk, offset));
    }
}

/// A read can only lack the records from later versions than the one that its client knows.
fn check_reads(ghost: &mut Shared<Ghost>, world: &World<FileSystem>, happened: &Events) {
    for event in happened {
        match (event, happened.first()) {
            (TraceEvent::Sent { from, message: Message::Appended { id, chunk, offset }, .. }, _) => {
                ghost.acknowledged_in.insert((*chunk, *offset), (world.node(*from).disk.version(*chunk), *id));
            }
            (
                TraceEvent::Sent { from: server, message: Message::Records { records, .. }, .. },
                Some(TraceEvent::Delivered { message: Message::Read { handle, .. }, .. }),
            ) => {
                let read = |offset: u32| Some(records.get(offset as usize)?.as_ref()?.id);
                let mut known = ghost.acknowledged_in.range((handle.chunk, 0)..=(handle.chunk, u32::MAX));
                let missed =
                    known.find(|((_, offset), (version, id))| *version <= handle.version && read(*offset) != Some(*id));
                if let Some((&(chunk, offset), _)) = missed {
                    ghost.break_with(text!("file-system-read-lacks", server, chunk, offset));
                }
            }
            _ => {}
        }
    }
}

fn check_versions(ghost: &mut Shared<Ghost>, _: &World<FileSystem>, happened: &Events) {
    for event in happened {
        match *event {
            TraceEvent::Wrote { node, write: Write::SetVersion(Handle { chunk, version }), .. } => {
                if let Some(before) = ghost.versions.insert((node, chunk), version).filter(|before| *before > version) {
                    ghost.break_with(text!("file-system-went-back", server = node, chunk, before, version));
                }
            }
            TraceEvent::Wrote { node, write: Write::Delete(chunk), .. } => drop(ghost.versions.remove(&(node, chunk))),
            _ => {}
        }
    }
}

fn check_primaries(ghost: &mut Shared<Ghost>, world: &World<FileSystem>, happened: &Events) {
    let Some(TraceEvent::Delivered { message: Message::Grant { handle: Handle { chunk, .. }, .. }, .. }) =
        happened.first()
    else {
        return;
    };
    let mut primaries =
        world.servers().filter(|node| matches!(node.state, Some(State::Chunkserver(it)) if it.is_primary(*chunk)));
    if let (Some(one), Some(other)) = (primaries.next(), primaries.next()) {
        ghost.break_with(text!("file-system-two-primaries", one = one.id, other = other.id, chunk));
    }
}

/// Two chunkservers, and one append.
const fn plan(crashes: u8, fires: u8) -> SearchPlan {
    let budget = Budget::NONE.with(Fault::Crash, crashes).with(Fault::Fire, fires);
    SearchPlan { requests: &["c1 append a"], budget, within_steps: false, ..SearchPlan::NEW }
}

/// A node crashes, and two timers expire.
pub const SEARCH: SearchPlan = SearchPlan { property: Some("appends-kept"), ..plan(1, 2) };

/// The master's clock is fast, so it thinks that the lease has ended.
pub const FAST_CLOCK: SearchPlan = SearchPlan {
    start: "invoke c1 append a; settle",
    requests: &["c2 append b"],
    property: Some("one-primary"),
    ..plan(0, 2)
};

pub const MUTANTS: &[Mutant<Config>] = &[
    // HDFS does this by default.
    targeted("acks-before-sync", "some-copy", plan(2, 0), |config| config.bugs.acks_before_sync = true),
    // Modeled on HDFS-7065, which was a race between threads.
    targeted("version-goes-back", "versions-rise", plan(0, 1), |config| config.bugs.version_goes_back = true),
    targeted(
        "ignores-versions",
        "appends-kept",
        SearchPlan { start: MISSED_APPEND, requests: &["c2 append c"], ..plan(0, 2) },
        |config| config.bugs.ignores_versions = true,
    ),
    targeted(
        "forgets-lease",
        "one-primary",
        SearchPlan { servers: 4, clients: 2, requests: &[], method: Method::Sweep { seeds: 2_000 }, ..plan(0, 0) },
        |config| config.bugs.forgets_lease = true,
    ),
    // Modeled on HDFS-1972: after a failover, the master deletes copies because of reports that are no longer true.
    targeted(
        "trusts-old-reports",
        "one-copy-left",
        SearchPlan { servers: 2, start: OLD_HEARTBEAT, requests: &["c1 append b"], ..plan(1, 0) },
        |config| config.bugs.trusts_old_reports = true,
    ),
];

/// n3 has version 1, and n2 has appended b under version 2.
const MISSED_APPEND: &str =
    "invoke c1 append a; settle; fire n1 silence n3; fire n1 lease 1; fire n2 lease 1; invoke c1 append b; settle";

/// The first lease has ended, and a heartbeat with its version is on its way.
const OLD_HEARTBEAT: &str = "invoke c1 append a; settle; fire n1 lease 1; fire n2 lease 1; fire n2 heartbeat";

pub const ENDURANCE: Endurance<FileSystem> = Endurance {
    requests: &["append a", "read 1"],
    limits: &[
        Limit { id: "file-system-limit-master", covers: |_, fault| takes_out(MASTER, fault) },
        Limit { id: "file-system-limit-spare", covers: needs_missing_spare },
        Limit { id: "file-system-limit-two-copies", covers: breaks_only_chain },
    ],
    latency_ms: Some(25),
    ..Endurance::NEW
};

fn needs_missing_spare(config: &Config, fault: LastingFault) -> bool {
    let loses_server = fault.unreachable().is_some() || matches!(fault, LastingFault::Cut { .. });
    loses_server && config.chunkservers().count() == config.copies
}

fn breaks_only_chain(config: &Config, fault: LastingFault) -> bool {
    config.copies == 2 && matches!(fault, LastingFault::Cut { .. })
}
