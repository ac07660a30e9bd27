//! Buggy variants. Each one drops a single rule, or recovers like an early draft (`drafts.rs`).

use quorum_common::faults::stalling;
use quorum_kernel::Mutant;

use super::searches;
use crate::zab::{
    Config,
    config::{Merge, Numbering},
};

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
    Mutant::new("commits-alone", "durability", searches::COMMITS_TOO_EARLY, |config| {
        config.cases.minority[0] = Some(true)
    }),
    Mutant::new("commits-at-timeout", "durability", searches::COMMITS_TOO_EARLY, |config| {
        config.cases.minority[1] = Some(true);
    }),
    Mutant::new("acks-before-saving", "durability", searches::ACKS_BEFORE_SAVING, |config| {
        config.bugs.acks_before_saving = true;
    }),
    Mutant::new("compares-promises", "durability", searches::COMPARES_PROMISES, |config| {
        config.bugs.compares_promises = true;
    }),
    Mutant::new("no-epochs", "durability", searches::two_histories("durability"), |config| {
        config.bugs.use_draft().numbering = Numbering::NoEpochs;
    }),
    Mutant::new("merges-slots", "local-primary-order", searches::two_histories("local-primary-order"), |config| {
        merge_with(Merge::BySlot, config);
    }),
    Mutant::new("keeps-leftovers", "global-primary-order", searches::two_histories("global-primary-order"), |config| {
        merge_with(Merge::Append, config);
    }),
    Mutant::new("no-promise", "durability", searches::UNSEEN_EPOCH, |config| {
        config.bugs.use_draft();
    }),
    Mutant::new("epoch-has-id", "durability", searches::UNSEEN_EPOCH, |config| {
        config.bugs.use_draft().numbering = Numbering::WithServerId;
    }),
    Mutant::new("counts-repeated-promise", "one-primary", searches::REPEATED_PROMISE, |config| {
        config.bugs.counts_repeated_promise = true;
    }),
    Mutant::new("never-steps-down", "durability", searches::WINNER_IS_BEHIND, |config| {
        // A correct election's result is rarely out of date.
        (config.bugs.id_first, config.bugs.never_steps_down) = (true, true);
    }),
    Mutant::new("acks-unsaved-proposals", "durability", searches::UNSAVED_PROPOSAL, |config| {
        config.bugs.acks_unsaved_proposals = true;
    }),
    Mutant::new("never-repeats-vote", "active-leader", searches::LOST_VOTES, |config| {
        config.bugs.never_repeats_vote = true;
    }),
    Mutant::new("winner-waits-forever", "active-leader", searches::TWO_WINNERS, |config| {
        config.bugs.winner_waits_forever = true;
    }),
    stalling("follower-waits-forever", searches::TWO_CLIENTS, |config| {
        config.bugs.follower_waits_forever = true;
    }),
];

/// The leader serves right away, because the real handlers can't commit a history whose IDs are out of order.
fn merge_with(merge: Merge, config: &mut Config) {
    config.bugs.use_draft().merge = merge;
    config.bugs.active_too_early = true;
}
