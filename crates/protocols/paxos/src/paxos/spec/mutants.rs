//! Buggy variants of Paxos. Each one drops a single rule.

use quorum_kernel::Mutant;

use super::searches::{LARGER_FIRST, LOST_VALUE, ONE_PROPOSER, TWO, TWO_AND_CRASH, TWO_VALUES};
use crate::paxos::Config;

/// The buggy variants, each with the property that it breaks, and the search that shows it.
pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("forgets-promise", "chosen-stays", LOST_VALUE, |config| config.bugs.forgets_promise = true),
    Mutant::new("ignores-accepted", "chosen-stays", TWO, |config| config.bugs.ignores_accepted = true),
    Mutant::new("counts-half", "learnt-is-chosen", TWO, |config| config.bugs.counts_half = true),
    Mutant::new("shares-ballots", "one-value-a-ballot", TWO_VALUES, |config| config.bugs.shares_ballots = true),
    Mutant::new("prefers-larger-value", "learnt-is-chosen", LARGER_FIRST, |config| {
        config.bugs.prefers_larger_value = true;
    }),
    Mutant::new("sends-before-write", "learnt-is-chosen", TWO_AND_CRASH, |config| {
        config.bugs.sends_before_write = true;
    }),
    Mutant::new("reuses-ballots", "one-value-a-ballot", ONE_PROPOSER, |config| config.bugs.reuses_ballots = true),
];
