//! What the store guarantees, its buggy variants, the searches, and the faults that it works through.

use std::collections::BTreeMap;

use quorum_common::{
    faults::{ONE_WIPE, fires, targeted},
    linearizable::{self, SingleCopy},
    property::{self, always, of_state},
};
use quorum_kernel::{
    Endurance, Fault, LastingFault, Limit, Mode, Mutant, NodeId, NodeRef, Property, SearchPlan, Shared, Spec,
    TraceEvent, World, text,
};
use serde::Serialize;

use super::{Client, Config, Machine, Range, Request, Sharding, State, scans::Scans, shard::Stage};

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    copy: SingleCopy<Request>,
    /// For each shard: the furthest that any of its servers has got in a move, and what it served then.
    served: BTreeMap<NodeId, (Progress, Vec<Range>)>,
    scans: Scans,
}

/// The number of a shard's latest move, and its stage.
type Progress = Option<(u32, Stage)>;
type Ghost = property::Ghost<Facts>;
type Events = [TraceEvent<Sharding>];

impl Spec for Sharding {
    type Ghost = Ghost;

    fn is_excused(ghost: &Self::Ghost) -> bool {
        ghost.copy.is_undecided()
    }

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("one-owner", check_owners, |_, _| text!("sharding-no-overlap")),
                always(
                    "linearizable",
                    |ghost, _, happened| linearizable::fold(ghost, happened, |facts: &mut Facts| &mut facts.copy),
                    |ghost, _| ghost.copy.detail(text!("sharding-answers-fit")),
                ),
                always("exact-scans", check_scans, |_, _| text!("sharding-scans-fit")),
                of_state(
                    Mode::Eventually,
                    "settles",
                    |_, world| unsettled(world) == 0,
                    |_, world| text!("sharding-unsettled", count = unsettled(world)),
                ),
            ]
        }
    }
}

pub(super) fn as_client<'a>(node: NodeRef<'a, Sharding>) -> Option<&'a Client> {
    if let State::Client(client) = node.state? { Some(client) } else { None }
}

/// A server's copy of its group's state. One that runs Raft has none while it's down.
pub fn machine<'a>(node: &NodeRef<'a, Sharding>) -> Option<&'a Machine> {
    match node.state {
        Some(State::Server(server)) => Some(server.member.machine(node.disk)),
        _ => node.disk.machine.as_ref(),
    }
}

fn unsettled(world: &World<Sharding>) -> usize {
    world.servers().filter_map(|node| machine(&node)).filter(|it| it.is_moving() || it.has_garbage()).count()
}

fn check_owners(ghost: &mut Shared<Ghost>, world: &World<Sharding>, _: &Events) {
    let mut has_changed = false;
    for shard in world.servers().filter_map(|node| machine(&node)?.shard()) {
        let progress = shard.last_move.as_ref().map(|(plan, stage)| (plan.number, *stage));
        if ghost.served.get(&shard.id).is_none_or(|(known, _)| progress > *known) {
            ghost.served.insert(shard.id, (progress, shard.served()));
            has_changed = true;
        }
    }
    let served = ghost.served.iter().filter(|_| has_changed);
    let ranges =
        Vec::from_iter(served.flat_map(|(shard, (_, ranges))| ranges.iter().map(|range| (*shard, range.clone()))));
    for (first, range) in &ranges {
        if let Some((second, _)) = ranges.iter().find(|(shard, other)| shard > first && other.overlaps(range)) {
            ghost.break_with(text!("sharding-overlap", first, second, range));
        }
    }
}

fn check_scans(ghost: &mut Shared<Ghost>, _: &World<Sharding>, happened: &Events) {
    for event in happened.iter().filter(|event| Scans::needs(event)) {
        if let Some(why) = ghost.scans.observe(event) {
            ghost.break_with(why);
        }
    }
}

const fn plan(requests: &'static [&'static str], timers: u8) -> SearchPlan {
    SearchPlan { clients: 2, requests, budget: fires(timers), within_steps: false, start: STORED, ..SearchPlan::NEW }
}

/// n2 has two ranges, and apple is in the first one.
const STORED: &str = "invoke c1 put apple 1; invoke c1 split kiwi; settle";
const MOVE: &str = "c2 move apple n3";

/// A client writes and counts while its key moves. A node crashes, and a timer expires.
pub const SEARCH: SearchPlan =
    SearchPlan { budget: fires(1).with(Fault::Crash, 1), ..plan(&[MOVE, "c1 append apple 2", "c1 count"], 0) };

/// A shard loses its disk.
pub const WIPE: SearchPlan = SearchPlan { budget: ONE_WIPE, property: Some("exact-scans"), ..plan(&["c1 count"], 0) };

pub const MUTANTS: &[Mutant<Config>] = &[
    // MongoDB's SERVER-3645 and SERVER-33753.
    targeted("counts-orphans", "exact-scans", plan(&[MOVE, "c1 count"], 0), |config| {
        config.bugs.counts_orphans = true;
    }),
    targeted("scans-trust-map", "exact-scans", plan(&[MOVE, "c1 count"], 1), |config| {
        config.bugs.scans_trust_map = true;
    }),
    targeted("keeps-serving", "one-owner", plan(&[MOVE], 0), |config| config.bugs.keeps_serving = true),
    targeted(
        "leaves-replies-behind",
        "linearizable",
        plan(&[MOVE, "c1 append apple 2", "c1 get apple"], 1),
        |config| config.bugs.leaves_replies_behind = true,
    ),
];

pub const ENDURANCE: Endurance<Sharding> = Endurance {
    requests: &["put apple 1", "append pear 2", "count"],
    limits: &[
        Limit { id: "sharding-limit-majority", covers: |config, fault| config.layout.loses_majority(fault) },
        Limit { id: "sharding-limit-leaders", covers: |config, fault| config.layout.cuts_groups(fault) },
        Limit { id: "sharding-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
    ],
    latency_ms: Some(30),
    ..Endurance::NEW
};
