//! Buggy variants. Each one drops a single rule.

use quorum_kernel::Mutant;

use super::searches;
use crate::zab::Config;

/// The buggy variants, each with the property that it breaks, and the search that shows it.
pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("id-first", "active-leader", searches::ID_FIRST, |config| config.bugs.id_first = true),
    Mutant::new("ignores-epoch", "primary-integrity", searches::IGNORES_EPOCH, |config| {
        config.bugs.ignores_epoch = true;
    }),
    Mutant::new("active-too-early", "primary-integrity", searches::ACTIVE_TOO_EARLY, |config| {
        config.bugs.active_too_early = true;
    }),
    Mutant::new("skips-synchronization", "total-order", searches::SKIPS_SYNCHRONIZATION, |config| {
        config.bugs.skips_synchronization = true;
    }),
    Mutant::new("epoch-not-forced", "one-primary", searches::EPOCH_NOT_FORCED, |config| {
        config.bugs.epoch_not_forced = true;
    }),
    Mutant::new("epoch-before-history", "primary-integrity", searches::EPOCH_BEFORE_HISTORY, |config| {
        config.bugs.epoch_before_history = true;
    }),
    Mutant::new("delivers-proposals", "primary-integrity", searches::DELIVERS_PROPOSALS, |config| {
        config.bugs.delivers_proposals = true;
    }),
];
