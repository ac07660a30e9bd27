//! What the autoscaler guarantees, its buggy variants, the searches, and the faults that it works through.

use std::collections::{BTreeMap, BTreeSet};

use quorum_common::{
    faults::{ONE_WIPE, fires, takes_out},
    property::{self, always},
};
use quorum_kernel::{
    Endurance, Fault, Limit, Mutant, NodeId, Property, SearchPlan, Shared, Spec, TraceEvent, World, text,
};
use serde::Serialize;

use super::{Autoscaler, CONTROLLER, Config, Message, Timer, controller::count};
use crate::users::Note;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// The wanted machines after the last change, if there was one.
    wanted: Option<BTreeSet<NodeId>>,
    round: u32,
    /// The usages that have reached the controller in this round.
    reports: BTreeMap<NodeId, Option<u32>>,
    /// How many polls have to pass before a worker can be stopped.
    polls_left: u32,
}

type Ghost = property::Ghost<Facts>;
type Events = [TraceEvent<Autoscaler>];

/// A change in the number of workers, with what the earlier ones had reported.
struct Scaling {
    before: u32,
    after: u32,
    /// How many workers the reported usage keeps at the target.
    needed: u32,
    silent: u32,
}

impl Spec for Autoscaler {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("no-flapping", check_flapping, |_, _| text!("autoscaler-is-stable")),
                always("no-overshoot", check_overshoot, |_, _| text!("autoscaler-never-too-many")),
                always("keeps-enough", check_undershoot, |_, _| text!("autoscaler-never-too-few")),
            ]
        }
    }
}

pub fn wanted(world: &World<Autoscaler>) -> BTreeSet<NodeId> {
    world.config().wanted(world.node(CONTROLLER).disk)
}

/// Finds a change on the controller's disk, whether it comes from a write or from the loss of the disk.
fn change(ghost: &mut Shared<Ghost>, world: &World<Autoscaler>) -> Option<(BTreeSet<NodeId>, u32)> {
    let (config, disk) = (world.config(), world.node(CONTROLLER).disk);
    if ghost.wanted.as_ref().map_or(disk.wanted.is_empty(), |wanted| *wanted == disk.wanted) {
        return None;
    }
    let old = ghost.wanted.replace(disk.wanted.clone()).filter(|old| !old.is_empty());
    Some((old.unwrap_or_else(|| config.wanted(&Default::default())), count(&wanted(world))))
}

fn check_flapping(ghost: &mut Shared<Ghost>, world: &World<Autoscaler>, happened: &Events) {
    if ghost.polls_left > 0 && matches!(happened.first(), Some(TraceEvent::Fired { timer: Timer::Poll, .. })) {
        ghost.polls_left -= 1;
    }
    let Some((old, after)) = change(ghost, world) else { return };
    if after > count(&old) {
        ghost.polls_left = world.config().window;
    } else if after < count(&old) && ghost.polls_left > 0 {
        ghost.break_with(text!("autoscaler-flaps", before = count(&old), after));
    }
}

/// Follows the reports, and returns the scaling in these events.
fn scaling(ghost: &mut Shared<Ghost>, world: &World<Autoscaler>, happened: &Events) -> Option<Scaling> {
    if let Some(&TraceEvent::Delivered { from, message: Message::Report { round, usage, .. }, .. }) = happened.first()
        && round == ghost.round
    {
        ghost.reports.insert(from, usage);
    }
    let scaling = change(ghost, world).map(|(old, after)| {
        let usage: u32 = old.iter().filter_map(|id| *ghost.reports.get(id)?).sum();
        let silent = old.iter().map(|id| u32::from(!ghost.reports.contains_key(id))).sum();
        Scaling { before: count(&old), after, needed: usage.div_ceil(world.config().target), silent }
    });
    // A decision comes before the next round's polls.
    for event in happened {
        if let TraceEvent::Sent { message: Message::Poll { round, .. }, .. } = event {
            (ghost.round, ghost.reports) = (*round, BTreeMap::new());
        }
    }
    scaling
}

fn check_overshoot(ghost: &mut Shared<Ghost>, world: &World<Autoscaler>, happened: &Events) {
    if let Some(Scaling { before, after, needed, .. }) = scaling(ghost, world, happened)
        && after > before.max(needed)
    {
        ghost.break_with(text!("autoscaler-overshoots", after, needed));
    }
}

fn check_undershoot(ghost: &mut Shared<Ghost>, world: &World<Autoscaler>, happened: &Events) {
    if let Some(Scaling { before, after, needed, silent }) = scaling(ghost, world, happened)
        && after < before.min(needed + silent)
    {
        ghost.break_with(text!("autoscaler-undershoots", after, needed, silent));
    }
}

/// One job keeps a worker busy for a whole round. Three timers expire, and a node crashes.
pub const SEARCH: SearchPlan = SearchPlan {
    options: &[("load", 0), ("retries", 0), ("work", 500), ("window", 2)],
    requests: &["c1 job"],
    budget: fires(3).with(Fault::Crash, 1),
    within_steps: false,
    ..SearchPlan::NEW
};

/// It has just started a second worker.
const SCALED: SearchPlan = SearchPlan {
    start: "fire n1 poll; settle; invoke c1 job; settle; fire n2 work; settle; fire n1 poll; settle",
    requests: &[],
    clients: 1,
    budget: fires(1),
    ..SEARCH
};

pub const WIPE: SearchPlan = SearchPlan { budget: ONE_WIPE, ..SCALED };

pub const MUTANTS: &[Mutant<Config>] = &[
    // Kubernetes's documentation, "Stability of workload scale".
    Mutant::new("no-window", "no-flapping", SCALED, |config| config.bugs.has_no_window = true),
    Mutant::new(
        "forgets-window",
        "no-flapping",
        SearchPlan { budget: fires(1).with(Fault::Crash, 1), ..SCALED },
        |config| config.bugs.forgets_window = true,
    ),
    Mutant::new(
        "counts-booting",
        "no-overshoot",
        SearchPlan { servers: 4, requests: &["c1 job"], budget: fires(2), ..SCALED },
        |config| config.bugs.counts_booting = true,
    ),
    Mutant::new("silent-is-idle", "keeps-enough", SearchPlan { budget: fires(4), ..SCALED }, |config| {
        config.bugs.silent_is_idle = true;
    }),
];

pub const ENDURANCE: Endurance<Autoscaler> = Endurance {
    requests: &["job", "job", "job"],
    limits: &[Limit { id: "autoscaler-limit-controller", covers: |_, fault| takes_out(CONTROLLER, fault) }],
    latency_ms: Some(40),
    gives_up: Note::is_failure,
    ..Endurance::NEW
};
