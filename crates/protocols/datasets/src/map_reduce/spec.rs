//! What MapReduce guarantees, its buggy variants, the searches, and the faults that it works through.

use std::collections::BTreeSet;

use quorum_common::{
    faults::targeted,
    property::{self, always, of_state},
};
use quorum_kernel::{
    Budget, Endurance, Fault, LastingFault, Limit, Method, Mode, Mutant, NodeId, Property, SearchPlan, Shared, Spec,
    TraceEvent, World, text,
};

use super::{Config, File, MASTER, MapReduce, Message, STORE, State, Write};

/// The files that have been published.
type Ghost = property::Ghost<BTreeSet<File>>;
type Events = [TraceEvent<MapReduce>];

impl Spec for MapReduce {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("same-as-sequential", check_counts, |_, _| text!("map-reduce-all-right")),
                always("whole-files", check_files, |_, _| text!("map-reduce-all-stayed")),
                of_state(
                    Mode::Eventually,
                    "job-finishes",
                    |_, world| waiting(world) == 0,
                    |_, world| text!("map-reduce-waiting", count = waiting(world)),
                ),
            ]
        }
    }
}

fn waiting(world: &World<MapReduce>) -> usize {
    world
        .nodes()
        .filter(|node| matches!(node.state, Some(State::Client(client)) if client.requests.current().is_some()))
        .count()
}

/// §3.3: "the same output as would have been produced by a non-faulting sequential execution".
fn check_counts(ghost: &mut Shared<Ghost>, world: &World<MapReduce>, happened: &Events) {
    let Some(TraceEvent::Delivered { to, message: Message::Output { .. }, .. }) = happened.first() else { return };
    let Some(State::Client(client)) = world.node(*to).state else { return };
    let Some(text) = &client.text else { return };
    for word in text.0.iter().chain(client.counts.keys()) {
        let (counted, real) =
            (client.counts.get(word).copied().unwrap_or(0), text.0.iter().filter(|other| *other == word).count());
        if counted as usize != real {
            return ghost.break_with(text!("map-reduce-miscounted", word = &**word, counted, real));
        }
    }
}

fn check_files(ghost: &mut Shared<Ghost>, world: &World<MapReduce>, happened: &Events) {
    for event in happened {
        match event {
            TraceEvent::Wrote { write: Write::Rename { to, .. }, .. } => drop(ghost.insert(*to)),
            TraceEvent::Crashed { node: STORE, .. } => {
                if let Some(file) = ghost.iter().copied().find(|file| !world.node(STORE).disk.output.contains_key(file))
                {
                    ghost.break_with(text!("map-reduce-file-gone", task = file.task));
                }
            }
            _ => {}
        }
    }
}

/// Two workers, and a job with two reduces. n3 has just finished its only map.
const fn plan(crashes: u8, fires: u8) -> SearchPlan {
    SearchPlan {
        servers: 4,
        clients: 1,
        options: &[("maps", 1), ("reduces", 2)],
        budget: Budget::NONE.with(Fault::Crash, crashes).with(Fault::Fire, fires),
        within_steps: false,
        start: "invoke c1 count to be; settle; fire n3 work",
        ..SearchPlan::NEW
    }
}

/// One reduce is left to do.
const fn one_reduce(crashes: u8, fires: u8) -> SearchPlan {
    SearchPlan { options: &[("maps", 1), ("reduces", 1)], ..plan(crashes, fires) }
}

/// A node crashes, and three timers expire. That's enough for the map and the reduce to run again.
pub const SEARCH: SearchPlan = one_reduce(1, 3);

/// The file system loses its disk.
pub const WIPE: SearchPlan =
    SearchPlan { budget: Budget::NONE.with(Fault::Wipe, 1).with(Fault::Fire, 1), ..one_reduce(0, 0) };

/// n4 has published R2, and n3 is working on R1.
const HALF_DONE: SearchPlan =
    SearchPlan { start: "invoke c1 count to be; settle; fire n3 work; settle; fire n4 work; settle", ..plan(1, 2) };

/// n3 and n4 are both working on the only reduce.
const BACKED_UP: SearchPlan = SearchPlan {
    start: "invoke c1 count to be; settle; fire n3 work; settle; fire n1 backup; settle",
    ..one_reduce(0, 2)
};

pub const MUTANTS: &[Mutant<Config>] = &[
    // SPARK-23207, 2018.
    Mutant::new("order-dependent-split", "same-as-sequential", HALF_DONE, |config| {
        config.bugs.order_dependent_split = true;
    }),
    Mutant::new("output-named-by-attempt", "same-as-sequential", BACKED_UP, |config| {
        config.bugs.output_named_by_attempt = true;
    }),
    Mutant::new(
        "delete-then-rename",
        "whole-files",
        SearchPlan { start: BACKED_UP.start, within_steps: true, ..one_reduce(1, 2) },
        |config| config.bugs.delete_then_rename = true,
    ),
    targeted("keeps-dead-maps", "job-finishes", one_reduce(1, 0), |config| config.bugs.keeps_dead_maps = true),
    Mutant::new(
        "counts-completions",
        "same-as-sequential",
        SearchPlan { servers: 5, start: BACKED_UP.start, ..plan(0, 2) },
        |config| config.bugs.counts_completions = true,
    ),
    // Spark before SPARK-8425 (pull request 6870, 2015).
    Mutant::new(
        "retries-same-worker",
        "job-finishes",
        SearchPlan { servers: 5, clients: 2, method: Method::Sweep { seeds: 2_000 }, ..SearchPlan::NEW },
        |config| config.bugs.retries_same_worker = true,
    ),
    Mutant::new("writes-in-place", "same-as-sequential", BACKED_UP, |config| {
        (config.has_pieces, config.bugs.writes_in_place) = (true, true);
    }),
    Mutant::new("deals-new-words", "same-as-sequential", HALF_DONE, |config| {
        (config.bugs.order_dependent_split, config.bugs.deals_new_words) = (true, true);
    }),
];

pub const ENDURANCE: Endurance<MapReduce> = Endurance {
    requests: &["count to be or not to be"],
    limits: &[
        Limit { id: "map-reduce-limit-single-nodes", covers: affects_single_node },
        Limit { id: "map-reduce-limit-last-worker", covers: stops_last_worker },
    ],
    latency_ms: Some(100),
    ..Endurance::NEW
};

fn affects_single_node(config: &Config, fault: LastingFault) -> bool {
    matches!(fault.unreachable(), Some(MASTER | STORE))
        || matches!(fault, LastingFault::NewDisk(MASTER | STORE))
        || fault.cuts(NodeId::is_client, |id| id == MASTER || id == STORE)
        || config.has_pieces && fault.cuts(|id| id == MASTER, |id| id == STORE)
}

fn stops_last_worker(config: &Config, fault: LastingFault) -> bool {
    config.workers().count() == 1 && (fault.unreachable().is_some() || matches!(fault, LastingFault::Cut { .. }))
}
