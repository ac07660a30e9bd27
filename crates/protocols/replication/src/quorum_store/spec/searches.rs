//! The searches that are worth running, and the buggy variants that they catch.

use quorum_common::faults::{crashes, fires};
use quorum_kernel::{Budget, Fault, Mutant, SearchPlan};

use crate::quorum_store::Config;

/// A write, and two reads through different coordinators. Each message can be late or never arrive.
pub const WRITE_AND_TWO_READS: SearchPlan =
    SearchPlan { clients: 2, requests: &["c1 put x 1", "c2 get x via n1", "c2 get x"], ..SearchPlan::NEW };

/// The same requests aren't linearizable: the first read can return the unfinished write, and the second can miss it.
pub const NOT_LINEARIZABLE: SearchPlan = SearchPlan { property: Some("linearizable"), ..WRITE_AND_TWO_READS };

const WRITE_AND_READ: SearchPlan = SearchPlan { requests: &["c1 put x 1", "c2 get x"], ..WRITE_AND_TWO_READS };

const WITH_CRASH: SearchPlan = SearchPlan { budget: crashes(1), within_steps: false, ..WRITE_AND_READ };

const WITH_DUPLICATE: SearchPlan =
    SearchPlan { options: &[("r", 1), ("w", 3)], budget: Budget::NONE.with(Fault::Duplicate, 1), ..WRITE_AND_READ };

const TWO_WRITES: SearchPlan = SearchPlan { requests: &["c1 put x 1", "c2 put x 2"], ..WRITE_AND_TWO_READS };

/// n2 substitutes for the only replica. One timeout makes it store the hint, and another makes it hand the hint over.
const HANDOFF: SearchPlan = SearchPlan {
    options: &[("n", 1), ("sloppy", 1)],
    requests: &["c2 put x 1"],
    budget: fires(2),
    ..WRITE_AND_TWO_READS
};

/// Some variants also choose the settings in which their bug does the most harm.
pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("first-answer", "fresh-reads", WRITE_AND_READ, |config| config.bugs.first_answer = true),
    Mutant::new("counts-twice", "fresh-reads", WITH_DUPLICATE, |config| {
        (config.bugs.counts_twice, config.r, config.w) = (true, 1, config.n);
    }),
    Mutant::new("skips-flush", "fresh-reads", WITH_CRASH, |config| {
        (config.bugs.skips_flush, config.siblings) = (true, false);
    }),
    Mutant::new("overwrites", "no-lost-writes", TWO_WRITES, |config| {
        (config.bugs.overwrites, config.r, config.w) = (true, 1, 1);
    }),
    Mutant::new("drops-hint", "no-lost-writes", HANDOFF, |config| {
        (config.bugs.drops_hint, config.sloppy, config.n, config.r, config.w) = (true, true, 1, 1, 1);
    }),
];
