//! What the load balancer guarantees, its buggy variants, the searches, and the faults that it works through.

use std::collections::{BTreeMap, BTreeSet};

use quorum_common::{
    faults::{ONE_WIPE, fires},
    property::{self, always, of_state},
};
use quorum_kernel::{
    Budget, Endurance, Fault, FaultModel, LastingFault, Limit, Mode, Mutant, NodeId, Property, SearchPlan, Shared,
    Spec, Status, Text, TraceEvent, World, text,
};
use serde::Serialize;

use super::{
    BALANCER, Balancer, Config, LoadBalancer, Message, Policy, State, Timer, Worker, balancer::ERRORS_MAX,
    config::index_of,
};
use crate::users::{self, Call, Note, Site};

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// Each client's first attempts and retries since it started.
    attempts: BTreeMap<NodeId, (u32, u32)>,
    /// The visits in progress whose job a worker has finished.
    finished: BTreeSet<(NodeId, u32)>,
    /// For each worker, the errors in a row that the balancer has passed on, and whether it has been pardoned since the last one.
    errors: BTreeMap<NodeId, (u32, bool)>,
    /// The jobs whose time was up while they waited at a worker.
    expired: BTreeSet<(NodeId, Call)>,
}

type Ghost = property::Ghost<Facts>;
type Events = [TraceEvent<LoadBalancer>];

impl Spec for LoadBalancer {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("keeps-routing", check_refusals, |_, _| text!("load-balancer-always-routed")),
                Property {
                    fault_model: |config: &Config| config.users.has_budget.then_some(FaultModel::ALL_BUT_WIPE),
                    ..always("retry-budget", count_retries, |_, _| text!("load-balancer-within-budget"))
                },
                of_state(Mode::Always, "counts-match", |_, world| miscount(world).is_none(), describe_counts),
                always("served-after-work", check_answers, |_, _| text!("load-balancer-all-worked")),
                Property {
                    fault_model: |config| has_spare_capacity(config, 0).then_some(FaultModel::ALL_BUT_WIPE),
                    ..of_state(
                        Mode::Eventually,
                        "queues-drain",
                        |_, world| waiting(world) == 0 || is_too_broken(world),
                        |_, world| text!("load-balancer-waiting", jobs = waiting(world)),
                    )
                },
                Property {
                    fault_model: |config: &Config| {
                        (config.policy != Policy::ByHand).then_some(FaultModel::ALL_BUT_WIPE)
                    },
                    ..always("avoids-failing", check_errors, |_, _| text!("load-balancer-failing-avoided"))
                },
                Property {
                    fault_model: |config: &Config| config.has_deadlines.then_some(FaultModel::ALL_BUT_WIPE),
                    ..always("no-dead-work", check_starts, |_, _| text!("load-balancer-none-expired"))
                },
            ]
        }
    }

    /// The last property is about deadlines.
    fn properties_in(config: &Config) -> &'static [Property<Self>] {
        let all = Self::properties();
        &all[..all.len() - usize::from(!config.has_deadlines)]
    }
}

pub fn balancer(world: &World<LoadBalancer>) -> Option<&Balancer> {
    if let State::Balancer(balancer) = world.node(BALANCER).state? { Some(balancer) } else { None }
}

fn check_refusals(ghost: &mut Shared<Ghost>, world: &World<LoadBalancer>, happened: &Events) {
    if happened.iter().any(|event| matches!(event, TraceEvent::Sent { message: Message::NoWorker { .. }, .. }))
        && let Some(worker) = world.config().workers().find(|id| world.node(*id).status == Status::Up)
    {
        ghost.break_with(text!("load-balancer-refused", worker));
    }
}

fn count_retries(ghost: &mut Shared<Ghost>, _: &World<LoadBalancer>, happened: &Events) {
    for event in happened {
        match *event {
            TraceEvent::Noted { node: client, note: Note::Sent { attempt, .. } } => {
                let counts = ghost.attempts.entry(client).or_default();
                *(if attempt == 1 { &mut counts.0 } else { &mut counts.1 }) += 1;
                let (requests, retries) = *counts;
                if retries > 3 + requests / 10 {
                    ghost.break_with(text!("load-balancer-over-budget", client, retries, requests));
                }
            }
            TraceEvent::Crashed { node, .. } if node.is_client() => drop(ghost.attempts.remove(&node)),
            _ => {}
        }
    }
}

/// A worker whose count is wrong, with that count and the right one.
fn miscount(world: &World<LoadBalancer>) -> Option<(NodeId, u32, usize)> {
    let Balancer { workers, attempts, .. } = balancer(world)?;
    let counts = |id| (id, workers[index_of(id)].open, attempts.values().filter(|worker| **worker == id).count());
    world.config().workers().map(counts).find(|(_, counted, open)| *counted as usize != *open)
}

fn describe_counts(_: &Ghost, world: &World<LoadBalancer>) -> Text {
    match miscount(world) {
        Some((worker, counted, open)) => text!("load-balancer-miscounts", worker, counted, open),
        None => text!("load-balancer-counts-right"),
    }
}

fn check_answers(ghost: &mut Shared<Ghost>, world: &World<LoadBalancer>, happened: &Events) {
    for event in happened {
        match *event {
            TraceEvent::Sent { to: BALANCER, message: Message::Done { call }, .. }
                if users::at(world, call.client).is_some_and(|users| users.awaits(call)) =>
            {
                ghost.finished.insert((call.client, call.number));
            }
            TraceEvent::Noted { node: client, note: Note::Served { number, .. } } => {
                let has_run = ghost.finished.remove(&(client, number));
                if !has_run {
                    ghost.break_with(text!("load-balancer-never-worked", client, number));
                }
            }
            TraceEvent::Noted { node, note: Note::GaveUp { number } } => drop(ghost.finished.remove(&(node, number))),
            TraceEvent::Crashed { node, .. } if node.is_client() => {
                ghost.finished.retain(|(client, _)| *client != node)
            }
            _ => {}
        }
    }
}

/// After two errors in a row, a worker gets no job until it's pardoned, unless the balancer uses all workers.
fn check_errors(ghost: &mut Shared<Ghost>, world: &World<LoadBalancer>, happened: &Events) {
    let sender = if let Some(TraceEvent::Delivered { from, .. }) = happened.first() { Some(*from) } else { None };
    for event in happened {
        match (event, sender) {
            (TraceEvent::Sent { from: BALANCER, message: Message::Failed { .. }, .. }, Some(worker)) => {
                let errors = ghost.errors.entry(worker).or_default();
                *errors = (ERRORS_MAX.min(errors.0 + 1), false);
            }
            (TraceEvent::Sent { from: BALANCER, message: Message::Done { .. }, .. }, Some(worker))
                if ghost.errors.contains_key(&worker) =>
            {
                ghost.errors.remove(&worker);
            }
            (TraceEvent::Fired { timer: Timer::Pardon(worker), .. }, _) => {
                ghost.errors.entry(*worker).or_default().1 = true
            }
            (TraceEvent::Crashed { node: BALANCER, .. }, _) if !ghost.errors.is_empty() => ghost.errors.clear(),
            (TraceEvent::Sent { from: BALANCER, to: worker, message: Message::Job(_) }, _)
                if ghost.errors.get(worker) == Some(&(ERRORS_MAX, false))
                    && balancer(world).is_some_and(|balancer| !balancer.panics(world.config())) =>
            {
                ghost.break_with(text!("load-balancer-feeds-failing", worker));
            }
            _ => {}
        }
    }
}

fn check_starts(ghost: &mut Shared<Ghost>, world: &World<LoadBalancer>, happened: &Events) {
    let Some(&TraceEvent::Fired { node: worker, timer }) = happened.first() else { return };
    let Some(State::Worker(Worker { queue, .. })) = world.node(worker).state else { return };
    match (timer, queue.iter().next()) {
        (Timer::Expiry(call), _) if queue.iter().skip(1).any(|job| *job == call) => {
            ghost.expired.insert((worker, call));
        }
        (Timer::Work, Some(call)) if ghost.expired.contains(&(worker, *call)) => {
            ghost.break_with(text!("load-balancer-starts-expired", worker, number = call.number));
        }
        _ => {}
    }
}

/// Nothing repairs a broken worker, and the others might not be enough.
fn is_too_broken(world: &World<LoadBalancer>) -> bool {
    let is_broken = |state: &State| matches!(state, State::Worker(worker) if worker.is_broken);
    let broken = world.servers().map(|node| u32::from(node.state.is_some_and(is_broken))).sum();
    broken > 0 && !has_spare_capacity(world.config(), broken)
}

/// Whether the load takes at most half of the workers' time, and retries can't add much to it.
fn has_spare_capacity(config: &Config, broken: u32) -> bool {
    // With a shared queue, a worker also waits for a round trip after each job. In a sweep, that takes up to 32 ms.
    let per_job = config.work + if config.policy == Policy::SharedQueue { 32 } else { 0 };
    config.users.has_budget
        && config.users.dials.load * per_job <= 500 * (u32::from(config.members.servers - 1) - broken)
}

fn waiting(world: &World<LoadBalancer>) -> u32 {
    world.servers().filter_map(|node| node.state).map(LoadBalancer::waiting).sum()
}

/// Two workers get a job, while three timers expire and a node crashes.
pub const SEARCH: SearchPlan = SearchPlan {
    options: &[("load", 0), ("backoff", 0)],
    requests: &["c1 job"],
    budget: fires(3).with(Fault::Crash, 1),
    within_steps: false,
    ..SearchPlan::NEW
};

/// A client loses its disk while an answer is on its way, and then uses the same ID again.
pub const WIPE: SearchPlan = SearchPlan { start: "invoke c1 job; settle; fire n2 work", budget: ONE_WIPE, ..SEARCH };

const TIMERS: SearchPlan = SearchPlan { budget: fires(4), ..SEARCH };

/// One worker is busy, and the other one fails each job at once.
const BROKEN_WORKER: SearchPlan = SearchPlan {
    options: &[("load", 0), ("backoff", 0), ("policy", 3)],
    start: "invoke c1 slow-job; invoke c1 break n3; settle",
    requests: &["c1 job", "c1 job"],
    budget: Budget::NONE,
    ..SEARCH
};

pub const MUTANTS: &[Mutant<Config>] = &[
    // After DynamoDB's outage of September 20, 2015.
    Mutant::new("retries-forever", "retry-budget", TIMERS, |config| config.users.retries_forever = true),
    // After Stack Overflow's outage of July 20, 2016.
    Mutant::new("ejects-everyone", "keeps-routing", TIMERS, |config| config.has_panic_threshold = false),
    Mutant::new("leaks-count", "counts-match", TIMERS, |config| config.counts_timeouts = false),
    // Google's Site Reliability Engineering, chapter 20, "Least-Loaded Round Robin".
    Mutant::new("errors-look-idle", "avoids-failing", BROKEN_WORKER, |config| config.counts_errors = false),
    Mutant::new(
        "serves-expired",
        "no-dead-work",
        SearchPlan { servers: 2, requests: &["c1 job", "c1 job"], budget: fires(2), ..SEARCH },
        |config| (config.has_deadlines, config.serves_expired) = (true, true),
    ),
    Mutant::new("accepts-late-probes", "keeps-routing", TIMERS, |config| {
        (config.has_panic_threshold, config.accepts_late_probes) = (false, true);
    }),
    Mutant::new(
        "errors-look-busy",
        "avoids-failing",
        SearchPlan { requests: &["c1 job"; 5], ..BROKEN_WORKER },
        |config| (config.counts_errors, config.errors_look_busy) = (false, true),
    ),
];

/// The longest that a message takes on the default network.
const USUAL_LATENCY_MS: u32 = 20;

pub const ENDURANCE: Endurance<LoadBalancer> = Endurance {
    requests: &["job", "job", "job"],
    limits: &[
        Limit { id: "load-balancer-limit-by-hand", covers: |config, _| config.policy == Policy::ByHand },
        Limit { id: "load-balancer-limit-balancer", covers: affects_balancer },
        Limit { id: "load-balancer-limit-capacity", covers: overloads_workers },
    ],
    latency_ms: Some(40),
    gives_up: Note::is_failure,
    ..Endurance::NEW
};

fn affects_balancer(_: &Config, fault: LastingFault) -> bool {
    fault.unreachable() == Some(BALANCER) || fault.cuts(NodeId::is_client, |id| id == BALANCER)
}

fn overloads_workers(config: &Config, fault: LastingFault) -> bool {
    let (load, work) = (config.users.dials.load, config.work);
    let loses_worker = fault.unreachable().is_some() || matches!(fault, LastingFault::Cut { .. });
    let workers = config.workers().count() as u32 - u32::from(loses_worker);
    if config.policy == Policy::SharedQueue {
        // A worker gets its next job only after a round trip. With little time to spare, the queue fills, and its jobs time out.
        let latency_ms = if let LastingFault::Slow(ms) = fault { ms } else { USUAL_LATENCY_MS };
        return load * (work + 2 * latency_ms) >= 750 * workers;
    }
    loses_worker && load * work >= 1_000 * workers
}
