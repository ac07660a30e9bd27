//! Buggy variants of Raft. Each one drops a single rule.

use quorum_kernel::Mutant;

use super::searches::{DRIFTING_CLOCKS, FIGURE_8, FIRES_AND_CRASH, LOST_ENTRY, NEW_LEADER, REPLACED_LEADER};
use crate::raft::{Config, Reads};

/// The buggy variants, each with the property that it breaks, and the search that shows it.
pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("forgets-vote", "election-safety", FIRES_AND_CRASH, |config| config.bugs.forgets_vote = true),
    Mutant::new("no-log-check", "leader-completeness", FIRES_AND_CRASH, |config| config.bugs.no_log_check = true),
    Mutant::new("commits-old-term", "leader-completeness", FIGURE_8, |config| config.bugs.commits_old_term = true),
    Mutant::new("leader-overwrites", "leader-append-only", FIRES_AND_CRASH, |config| {
        config.bugs.leader_overwrites = true;
    }),
    Mutant::new("sends-before-write", "leader-completeness", LOST_ENTRY, |config| {
        config.bugs.sends_before_write = true;
    }),
    Mutant::new("counts-half", "election-safety", FIRES_AND_CRASH, |config| config.bugs.counts_half = true),
    Mutant::new("skips-confirmation", "linearizable", REPLACED_LEADER, |config| {
        (config.reads, config.bugs.skips_confirmation) = (Reads::ReadIndex, true);
    }),
    Mutant::new("reads-before-commit", "linearizable", NEW_LEADER, |config| {
        (config.reads, config.bugs.reads_before_commit) = (Reads::ReadIndex, true);
    }),
    Mutant::new("lease-ignores-drift", "exclusive-lease", DRIFTING_CLOCKS, |config| {
        (config.reads, config.bugs.lease_ignores_drift) = (Reads::Lease, true);
    }),
];
