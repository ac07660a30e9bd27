//! The buggy variants, and the searches that check them and the correct protocol.

use quorum_common::faults::{crashes, fires};
use quorum_kernel::{Fault, Method, Mutant, SearchPlan};

use super::config::Config;

/// A cluster in which db-0 runs on n5.
const RUNNING: SearchPlan = SearchPlan {
    servers: 6,
    clients: 1,
    start: "settle; invoke c1 scale db 1; settle",
    within_steps: false,
    ..SearchPlan::NEW
};

/// db-0 has just been marked for deletion, and n3's cache doesn't show that yet.
const MOVING: SearchPlan = SearchPlan {
    start: "settle; invoke c1 scale db 1; settle
        invoke c1 delete db-0; deliver c1>n2 Request#2; deliver n2>n1 Request#2
        deliver n1>n2 Event#3; deliver n1>n2 Reply#2; deliver n2>c1 Reply#2",
    ..RUNNING
};

/// While the pod moves, a node crashes.
const CRASH: SearchPlan = SearchPlan { budget: crashes(1), ..MOVING };

/// A timer expires too.
pub const SEARCH: SearchPlan = SearchPlan { budget: CRASH.budget.with(Fault::Fire, 1), ..CRASH };

/// Somebody forces a deletion.
pub const FORCED: SearchPlan = SearchPlan { requests: &["c1 force-delete db-0"], ..RUNNING };

const SWEEP: SearchPlan =
    SearchPlan { servers: 8, clients: 2, method: Method::Sweep { seeds: 2_000 }, ..SearchPlan::NEW };

pub const MUTANTS: &[Mutant<Config>] = &[
    // Kubernetes issue 59848.
    Mutant::new("lists-from-cache", "at-most-one", CRASH, |config| config.first_list_reads_store = false),
    Mutant::new(
        "no-expectations",
        "no-surplus",
        SearchPlan { start: "settle", requests: &["c1 scale web 2"], ..RUNNING },
        |config| config.keeps_expectations = false,
    ),
    Mutant::new(
        "force-deletes",
        "at-most-one",
        SearchPlan { start: "settle; invoke c1 scale db 1; settle; fire n4 silence n5", budget: fires(1), ..RUNNING },
        |config| config.evicts_gracefully = false,
    ),
    Mutant::new("deletes-by-name", "at-most-one", SearchPlan { budget: fires(1), ..MOVING }, |config| {
        config.removes_by_uid = false;
    }),
    // Kubernetes issue 89488.
    Mutant::new("keeps-watches", "converges", SWEEP, |config| config.closes_watches = false),
    Mutant::new("ignores-versions", "one-controller", SWEEP, |config| {
        config.add_standby();
        config.checks_versions = false;
    }),
];
