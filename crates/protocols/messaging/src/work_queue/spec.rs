//! What the queue guarantees, its buggy variants, the searches, and the faults that it works through.

use std::collections::{BTreeMap, BTreeSet};

use quorum_common::property::{self, always, of_state};
use quorum_kernel::{
    Budget, Endurance, Fault, LastingFault, Limit, Mode, Mutant, NodeId, Property, SearchPlan, Shared, Spec, Text,
    TraceEvent, World, text,
};
use serde::Serialize;

use super::{BROKER, Config, Job, LEDGER, Message, State, WorkQueue, Write};

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// The confirmed jobs that are neither applied nor dead letters.
    open: BTreeSet<Job>,
    /// By offset.
    deliveries: BTreeMap<u32, u32>,
    has_happened: bool,
}

type Ghost = property::Ghost<Facts>;
type Events = [TraceEvent<WorkQueue>];

impl Spec for WorkQueue {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("no-lost-jobs", check_jobs, |_, _| text!("work-queue-none-lost")),
                always("applied-once", check_ledger, |_, _| text!("work-queue-none-twice")),
                always("bounded-deliveries", check_deliveries, |_, world| match world.config() {
                    Config { is_group: true, .. } => text!("work-queue-only-in-queue"),
                    Config { limit, .. } => text!("work-queue-within-limit", limit),
                }),
                always("only-owner-commits", check_commits, |_, _| text!("work-queue-no-foreign-commit")),
                of_state(
                    Mode::Eventually,
                    "drains",
                    |_, world| world.node(BROKER).disk.pending().next().is_none(),
                    |_, world| text!("work-queue-pending", count = world.node(BROKER).disk.pending().count()),
                ),
                sometimes("delivered-twice", see_redeliveries, |ghost, _| {
                    text!(if ghost.has_happened { "work-queue-was-redelivered" } else { "work-queue-not-yet" })
                }),
                sometimes("overtakes", see_order, |ghost, _| {
                    text!(if ghost.has_happened { "work-queue-has-overtaken" } else { "work-queue-not-yet" })
                }),
            ]
        }
    }
}

const fn sometimes(
    id: &'static str,
    fold: fn(&mut Shared<Ghost>, &World<WorkQueue>, &Events),
    detail: fn(&Ghost, &World<WorkQueue>) -> Text,
) -> Property<WorkQueue> {
    property::property(Mode::Sometimes, id, fold, |ghost, _| ghost.has_happened, detail)
}

fn see_redeliveries(ghost: &mut Shared<Ghost>, _: &World<WorkQueue>, happened: &Events) {
    if matches!(happened.first(), Some(TraceEvent::Delivered { message: Message::Deliver(it), .. }) if it.is_redelivered)
    {
        ghost.has_happened = true;
    }
}

/// A job has its effect after a later job of the same producer.
fn see_order(ghost: &mut Shared<Ghost>, world: &World<WorkQueue>, happened: &Events) {
    for event in happened {
        if let TraceEvent::Wrote { write: Write::Apply(job), .. } = event
            && world
                .node(LEDGER)
                .disk
                .applied
                .iter()
                .any(|other| other.producer == job.producer && other.number > job.number)
        {
            ghost.has_happened = true;
        }
    }
}

fn is_in_progress(world: &World<WorkQueue>, job: &Job) -> bool {
    let has_it =
        |state: &State| matches!(state, State::Consumer(consumer) if consumer.jobs.iter().any(|it| it.job == *job));
    world.servers().filter_map(|node| node.state).any(has_it)
        || world.in_flight().any(|flight| matches!(flight.message, Message::Apply(other) if other == job))
}

fn check_jobs(ghost: &mut Shared<Ghost>, world: &World<WorkQueue>, happened: &Events) {
    for event in happened {
        if let TraceEvent::Sent { message: Message::Confirm(job), .. } = event {
            ghost.open.insert(job.clone());
        }
    }
    let (broker, ledger) = (world.node(BROKER).disk, world.node(LEDGER).disk);
    let has_left = |job: &&Job| broker.pending().all(|(_, entry)| entry.job != **job);
    for job in Vec::from_iter(ghost.open.iter().filter(has_left).cloned()) {
        if ledger.applied.contains(&job) || broker.dead_letters.contains(&job) {
            ghost.open.remove(&job);
        } else if !is_in_progress(world, &job) {
            ghost.break_with(text!("work-queue-lost", job = &*job.name));
        }
    }
}

fn check_ledger(ghost: &mut Shared<Ghost>, world: &World<WorkQueue>, happened: &Events) {
    for event in happened {
        if let TraceEvent::Wrote { write: Write::Apply(job), .. } = event
            && world.node(LEDGER).disk.applied.iter().filter(|other| *other == job).count() > 1
        {
            ghost.break_with(text!("work-queue-twice", job = &*job.name));
        }
    }
}

fn check_deliveries(ghost: &mut Shared<Ghost>, world: &World<WorkQueue>, happened: &Events) {
    let Config { is_group: false, limit, .. } = *world.config() else { return };
    for event in happened {
        let TraceEvent::Sent { message: Message::Deliver(delivery), .. } = event else { continue };
        let count = ghost.deliveries.entry(delivery.offset).or_default();
        *count += 1;
        if *count > limit {
            ghost.break_with(text!("work-queue-too-often", job = &*delivery.job.name, limit));
        }
    }
}

fn check_commits(ghost: &mut Shared<Ghost>, world: &World<WorkQueue>, happened: &Events) {
    if let Some(TraceEvent::Delivered { from, message: Message::Commit { offset, .. }, .. }) = happened.first()
        && happened.iter().any(|event| matches!(event, TraceEvent::Wrote { write: Write::Commit(_), .. }))
        && matches!(world.node(BROKER).state, Some(State::Broker(broker)) if broker.owner(*offset) != Some(*from))
    {
        ghost.break_with(text!("work-queue-foreign-commit", consumer = from));
    }
}

const fn plan(requests: &'static [&'static str], crashes: u8, fires: u8) -> SearchPlan {
    let budget = Budget::NONE.with(Fault::Crash, crashes).with(Fault::Fire, fires);
    SearchPlan { servers: 4, requests, budget, within_steps: false, start: "settle", ..SearchPlan::NEW }
}

const ONE: &[&str] = &["c1 publish a"];

/// Two consumers compete for a job. A node crashes, even in the middle of a step, and four timers expire.
pub const SEARCH: SearchPlan = SearchPlan { within_steps: true, options: &[("limit", 2)], ..plan(ONE, 1, 4) };

/// The broker loses its disk.
pub const WIPE: SearchPlan = SearchPlan { budget: Budget::NONE.with(Fault::Wipe, 1), ..plan(ONE, 0, 0) };

/// Each consumer has a job, and one of them can crash before it acknowledges its own.
const TWO_JOBS: SearchPlan =
    SearchPlan { clients: 1, start: "settle; invoke c1 publish a; invoke c1 publish b; settle", ..plan(&[], 1, 3) };

pub const MUTANTS: &[Mutant<Config>] = &[
    // incident.io, 18 November 2022.
    Mutant::new(
        "no-delivery-limit",
        "bounded-deliveries",
        SearchPlan { options: &[("limit", 2)], ..plan(&["c1 publish poison"], 0, 3) },
        |config| config.bugs.no_delivery_limit = true,
    ),
    Mutant::new("forgets-applied-ids", "applied-once", plan(ONE, 0, 3), |config| {
        config.bugs.forgets_applied_ids = true;
    }),
    Mutant::new("acks-first", "no-lost-jobs", plan(ONE, 1, 0), |config| config.bugs.acks_first = true),
    Mutant::new("confirms-before-disk", "no-lost-jobs", SearchPlan { start: "", ..plan(ONE, 1, 0) }, |config| {
        config.bugs.confirms_before_disk = true;
    }),
    Mutant::new("accepts-old-generation", "only-owner-commits", plan(ONE, 0, 2), |config| {
        (config.is_group, config.bugs.accepts_old_generation) = (true, true);
    }),
    Mutant::new("remembers-last-id", "applied-once", TWO_JOBS, |config| config.bugs.remembers_last_id = true),
];

pub const ENDURANCE: Endurance<WorkQueue> = Endurance {
    requests: &["publish a", "publish b"],
    limits: &[
        Limit { id: "work-queue-limit-single-nodes", covers: affects_single_node },
        Limit { id: "work-queue-limit-last-consumer", covers: stops_last_consumer },
        Limit { id: "work-queue-limit-rebalances", covers: keeps_rebalancing },
    ],
    latency_ms: Some(25),
    ..Endurance::NEW
};

fn affects_single_node(_: &Config, fault: LastingFault) -> bool {
    matches!(fault.unreachable(), Some(BROKER | LEDGER))
        || matches!(fault, LastingFault::NewDisk(BROKER | LEDGER))
        || fault.cuts(NodeId::is_client, |_| true)
}

fn stops_last_consumer(config: &Config, fault: LastingFault) -> bool {
    config.members.servers == 3 && (fault.unreachable().is_some() || matches!(fault, LastingFault::Cut { .. }))
}

/// The consumer can still subscribe, and each answer closes its connection.
fn keeps_rebalancing(config: &Config, fault: LastingFault) -> bool {
    config.is_group && matches!(fault, LastingFault::Deaf(_) | LastingFault::Cut { from: BROKER, both: false, .. })
}
