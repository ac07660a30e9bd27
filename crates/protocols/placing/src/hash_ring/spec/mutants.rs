//! Buggy variants. Each one drops or replaces a single rule.

use quorum_common::faults::stalling;
use quorum_kernel::Mutant;

use super::searches::{self, JOIN};
use crate::hash_ring::{
    Config,
    cases::{Owners, Silence},
};

/// The buggy variants, each with the property that it breaks, and the search that shows it.
pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("drops-boundary", "acknowledged-kept", searches::DROPS_BOUNDARY, |config| {
        config.bugs.drops_boundary = true;
    }),
    Mutant::new("switches-early", "acknowledged-kept", JOIN, |config| config.bugs.switches_early = true),
    Mutant::new("same-node", "acknowledged-kept", searches::SAME_NODE, |config| config.places.same_node = true),
    Mutant::new("serves-stale", "one-owner", JOIN, |config| config.bugs.serves_stale = true),
    Mutant::new("writes-to-old", "acknowledged-kept", JOIN, |config| config.cases.save = Some(Owners::Old)),
    Mutant::new("copy-overwrites", "acknowledged-kept", searches::TWO_WRITES, |config| {
        config.bugs.copy_overwrites = true;
    }),
    Mutant::new("same-point", "even-load", searches::FOURTH_JOINS, |config| config.places.collapse_virtual_nodes()),
    Mutant::new("spaces-evenly", "only-what-must-move", searches::THIRD_JOINS, |config| config.places.space_evenly()),
    Mutant::new("switches-at-once", "acknowledged-kept", searches::LOST_VALUE, |config| {
        (config.bugs.switches_at_once, config.bugs.sends_dropped_keys) = (true, true);
    }),
    Mutant::new("switches-after-pause", "acknowledged-kept", searches::SLOW_COPY, |config| {
        config.bugs.switches_after_pause = true;
    }),
    Mutant::new("copies-again", "acknowledged-kept", JOIN, |config| {
        (config.cases.save, config.bugs.sends_dropped_keys) = (Some(Owners::Old), true);
    }),
    Mutant::new("pushes-views", "one-owner", JOIN, |config| {
        (config.bugs.serves_stale, config.bugs.pushes_views) = (true, true);
    }),
    Mutant::new("keeps-old-keys", "one-owner", JOIN, |config| {
        (config.bugs.serves_stale, config.bugs.keeps_old_keys) = (true, true);
    }),
    Mutant::new("checks-owner", "acknowledged-kept", searches::LOST_VALUE, |config| {
        (config.bugs.serves_stale, config.bugs.checks_owner) = (true, true);
    }),
    Mutant::new("skips-silent", "linearizable", searches::SLOW_OWNER, |config| config.bugs.skips_silent = true),
    Mutant::new("counts-silent", "acknowledged-kept", searches::SILENT_OWNER, |config| {
        config.sloppy = true;
        config.cases.silent = [Some(Silence::Skip); 3];
    }),
    Mutant::new("drops-hint", "acknowledged-kept", searches::SILENT_OWNER, |config| {
        config.sloppy = true;
        config.cases.deletes = [Some(true), None, None, None];
    }),
    Mutant::new("skips-read-repair", "linearizable", searches::HALF_WRITTEN, |config| {
        config.bugs.skips_read_repair = true
    }),
    Mutant::new("guesses-version", "linearizable", searches::OWNER_IS_BEHIND, |config| {
        config.bugs.guesses_version = true
    }),
    Mutant::new("counts-old-answers", "linearizable", searches::LATE_ANSWER, |config| {
        config.bugs.counts_old_answers = true
    }),
    Mutant::new("acks-before-saving", "acknowledged-kept", searches::CRASH_AND_LOST_VALUE, |config| {
        config.bugs.acks_before_saving = true;
    }),
    Mutant::new("forgets-views", "acknowledged-kept", searches::CRASH_AND_LOST_VALUE, |config| {
        config.bugs.forgets_views = true;
    }),
    Mutant::new("trusts-one-copy", "acknowledged-kept", searches::EMPTY_COPY, |config| {
        config.bugs.trusts_one_copy = true
    }),
    Mutant::new("counts-old-ready", "acknowledged-kept", searches::LATE_READY, |config| {
        config.bugs.counts_old_ready = true
    }),
    Mutant::new("forgets-hints", "acknowledged-kept", searches::SUBSTITUTE_RESTARTS, |config| {
        config.sloppy = true;
        config.cases.deletes = [None, Some(true), None, None];
    }),
    Mutant::new("drops-newer-hint", "acknowledged-kept", searches::LATE_CONFIRMATION, |config| {
        config.sloppy = true;
        config.cases.deletes = [None, None, Some(true), None];
    }),
    Mutant::new("counts-duplicates", "acknowledged-kept", searches::DUPLICATE_ANSWER, |config| {
        config.bugs.counts_duplicates = true;
    }),
    Mutant::new("overlaps-changes", "acknowledged-kept", searches::TWO_CHANGES, |config| {
        config.bugs.overlaps_changes = true;
    }),
    Mutant::new("announces-once", "changes-end", searches::LOSS_IN_JOIN, |config| config.bugs.announces_once = true),
    Mutant::new("never-asks-for-copies", "changes-end", searches::LOSS_IN_JOIN, |config| {
        config.bugs.never_asks_for_copies = true;
    }),
    stalling("never-retries", searches::TWO_CLIENTS, |config| {
        config.bugs.never_retries = true;
    }),
    Mutant::new("reuses-versions", "unique-versions", searches::WRITER_RESTARTS, |config| {
        config.bugs.reuses_versions = true;
    }),
];
