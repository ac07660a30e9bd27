//! Buggy variants of Raft. Each one drops a single rule.

use quorum_common::faults::stalling;
use quorum_kernel::Mutant;

use super::searches::{
    DRIFTING_CLOCKS, EARLY_ANSWER, FIGURE_8, FIRES_AND_CRASH, LATE_ANSWER, LATE_HEARTBEAT, LEFTOVER_ENTRY, LOST_ENTRY,
    NEW_LEADER, OLD_CONFIRMATION, OLD_VOTE, REPEATED_VOTE, REPLACED_LEADER, SECOND_ELECTION, SPLIT_VOTE,
    TIMED_ELECTIONS, TWO_CLIENTS, TWO_WRITERS, UNANSWERED_HEARTBEAT,
};
use crate::raft::{Config, Reads, config::Placement};

/// The buggy variants, each with the property that it breaks, and the search that shows it.
pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("forgets-vote", "election-safety", FIRES_AND_CRASH, |config| config.bugs.forgets_vote = true),
    Mutant::new("no-log-check", "leader-completeness", FIRES_AND_CRASH, |config| config.cases.vote_by([[1; 3]; 3])),
    Mutant::new("commits-old-term", "leader-completeness", FIGURE_8, |config| {
        // With a no-op in the same message, a follower would never have the old entry alone.
        config.no_op = false;
        config.cases.count_old_copies();
    }),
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
    Mutant::new("counts-late-answers", "linearizable", LATE_ANSWER, |config| {
        (config.reads, config.bugs.counts_late_answers) = (Reads::ReadIndex, true);
    }),
    Mutant::new("no-leader", "state-machine-safety", TWO_WRITERS, |config| {
        config.bugs.no_leader = Some(Placement::Append);
    }),
    Mutant::new("no-leader-replaces", "state-machine-safety", TWO_WRITERS, |config| {
        config.bugs.no_leader = Some(Placement::Replace);
    }),
    Mutant::new("no-leader-refuses", "state-machine-safety", TWO_WRITERS, |config| {
        config.bugs.no_leader = Some(Placement::Refuse);
    }),
    Mutant::new("no-election", "election-safety", FIRES_AND_CRASH, |config| config.bugs.no_election = true),
    Mutant::new("votes-twice", "election-safety", FIRES_AND_CRASH, |config| config.bugs.votes_twice = true),
    Mutant::new("obeys-old-leader", "leader-completeness", SECOND_ELECTION, |config| {
        config.bugs.obeys_old_leader = true;
    }),
    Mutant::new("obeys-until-new-leader", "leader-completeness", SECOND_ELECTION, |config| {
        config.bugs.obeys_until_new_leader = true;
    }),
    Mutant::new("checks-index-only", "state-machine-safety", LEFTOVER_ENTRY, |config| {
        config.bugs.checks_index_only = true;
    }),
    Mutant::new("checks-length-only", "state-machine-safety", LEFTOVER_ENTRY, |config| {
        config.bugs.checks_length_only = true;
    }),
    Mutant::new("longest-log", "leader-completeness", LEFTOVER_ENTRY, |config| config.cases.vote_by([[0, 1, 1]; 3])),
    Mutant::new("last-term-only", "leader-completeness", SECOND_ELECTION, |config| {
        config.cases.vote_by([[0; 3], [1; 3], [1; 3]])
    }),
    Mutant::new("counts-old-votes", "election-safety", OLD_VOTE, |config| {
        config.bugs.counts_old_votes = true;
    }),
    Mutant::new("counts-repeated-votes", "election-safety", REPEATED_VOTE, |config| {
        config.bugs.counts_repeated_votes = true;
    }),
    Mutant::new("counts-old-confirmations", "leader-completeness", OLD_CONFIRMATION, |config| {
        config.bugs.counts_old_confirmations = true;
    }),
    Mutant::new("counts-sent-entries", "leader-completeness", UNANSWERED_HEARTBEAT, |config| {
        config.bugs.counts_sent_entries = true;
    }),
    Mutant::new("times-out-once", "live-leader", SPLIT_VOTE, |config| {
        config.bugs.times_out_once = true;
    }),
    Mutant::new("deletes-later-entries", "leader-completeness", LATE_HEARTBEAT, |config| {
        config.bugs.deletes_later_entries = true;
    }),
    Mutant::new("trusts-heartbeats", "state-machine-safety", LEFTOVER_ENTRY, |config| {
        config.bugs.trusts_heartbeats = true;
    }),
    Mutant::new("commits-unchecked", "state-machine-safety", LEFTOVER_ENTRY, |config| {
        config.bugs.commits_unchecked = true;
    }),
    Mutant::new("applies-uncommitted", "state-machine-safety", EARLY_ANSWER, |config| {
        config.bugs.applies_uncommitted = true;
    }),
    Mutant::new("fixed-timeout", "live-leader", TIMED_ELECTIONS, |config| {
        let timeout = *config.election.start();
        config.election = timeout..=timeout;
    }),
    stalling("never-resends", TWO_CLIENTS, |config| config.bugs.never_resends = true),
];
