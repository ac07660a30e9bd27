//! Buggy variants. Each one drops a single rule.

use quorum_kernel::Mutant;

use super::searches::{ASK, AUDIT, CRASH_AND_ASK, OLD_REQUEST, PASSED_ON, TWO_TRANSFERS};
use crate::two_phase_commit::Config;

/// The buggy variants, each with the property that it breaks, and the search that shows it.
pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("commit-before-record", "one-decision", CRASH_AND_ASK, |config| {
        config.bugs.commit_before_record = true;
    }),
    Mutant::new("forgets-yes", "money-conserved", CRASH_AND_ASK, |config| config.bugs.forgets_yes = true),
    Mutant::new("aborts-in-doubt", "one-decision", ASK, |config| config.bugs.aborts_in_doubt = true),
    Mutant::new("commits-without-record", "one-decision", CRASH_AND_ASK, |config| {
        config.bugs.commits_without_record = true;
    }),
    Mutant::new("forgets-early", "one-decision", ASK, |config| config.bugs.forgets_early = true),
    Mutant::new("no-locks", "no-overdraft", TWO_TRANSFERS, |config| config.bugs.no_locks = true),
    Mutant::new("releases-read-locks", "audit-adds-up", AUDIT, |config| config.bugs.releases_read_locks = true),
    Mutant::new("forgets-answer", "answers-true", OLD_REQUEST, |config| config.bugs.forgets_answer = true),
    Mutant::new("counts-promises", "no-overdraft", PASSED_ON, |config| config.bugs.counts_promises = true),
];
