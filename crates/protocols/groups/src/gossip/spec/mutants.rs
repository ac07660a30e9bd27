//! Buggy variants. Each one breaks a single rule.

use quorum_kernel::Mutant;

use super::searches;
use crate::gossip::Config;

/// The buggy variants, each with the property that it breaks, and the search that shows it.
pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("last-news-wins", "newer-news-wins", searches::LATE_NEWS, |config| config.bugs.last_news_wins = true),
    Mutant::new("clears-suspects", "own-incarnation", searches::LATE_ACK, |config| config.bugs.clears_suspects = true),
    Mutant::new("keeps-timer", "time-to-answer", searches::REFUTATION, |config| config.bugs.keeps_timer = true),
    Mutant::new("blames-new-incarnation", "no-false-alarm", searches::QUICK_RESTART, |config| {
        // Suspicion would hide the bug, because the suspect usually refutes it in time.
        (config.bugs.blames_new_incarnation, config.suspicion) = (true, 0);
    }),
    Mutant::new("never-pings-dead", "lists-converge", searches::BOTH_DEAD, |config| {
        config.bugs.never_pings_dead = true;
    }),
];
