//! Kafka's buggy variants, and the searches for them. Each variant is today's protocol with one of its old rules, or with a
//! tempting fix for that rule.

use quorum_common::faults::{ONE_WIPE, crashes, fires, stalling, targeted};
use quorum_kernel::{Fault, Mutant, SearchPlan};

use super::Config;

const fn plan(start: &'static str, timers: u8) -> SearchPlan {
    SearchPlan { servers: 4, clients: 1, budget: fires(timers), within_steps: false, start, ..SearchPlan::NEW }
}

/// One record is produced, and a timer expires.
const ONE_RECORD: SearchPlan = SearchPlan { requests: &["c1 produce a"], ..plan("settle", 1) };

/// Two brokers get one record. A node crashes, and a timer expires.
pub const SEARCH: SearchPlan = SearchPlan {
    servers: 3,
    requests: &["c1 produce a"],
    budget: crashes(1).with(Fault::Fire, 1),
    within_steps: false,
    start: "settle",
    ..SearchPlan::NEW
};

/// The controller loses its disk, and believes again that all brokers are in sync.
pub const WIPE: SearchPlan =
    SearchPlan { budget: ONE_WIPE.with(Fault::Fire, 1), property: Some("isr-complete"), ..plan(LAGGING, 0) };

/// n4 is out of sync, and the others have a.
const LAGGING: &str = "settle; fire n2 lag n4; settle; cut n4>n2; cut n2>n4; invoke c1 produce a; settle";

/// The same, but n4 can reach the leader again.
const RETURNING: &str = "settle; fire n2 lag n4; settle; cut n4>n2; cut n2>n4; invoke c1 produce a; settle; heal n4>n2";

/// Only the leader has a.
const UNCOPIED: &str = "settle; cut n2>n3; invoke c1 produce a; settle";

/// n4 has a from epoch 1, and n3 has b from epoch 2 in its place.
const FORKED: &str = "
    settle; cut n2>n3; cut n3>n4; cut n4>n3; cut n1>n2; cut n4>n2
    invoke c1 produce a; settle; cut c1>n2; fire n1 session n2; settle
    invoke c2 produce b; fire c2 retry; settle; heal n3>n4
";

/// n2 leads again, in epoch 3, and has committed a with n4's help. n4 only knows epoch 1, and n3 still leads epoch 2.
const CONFUSED: &str = "
    settle; fire n1 session n2; deliver n1>n3 Metadata#1; fire n2 heartbeat; deliver n2>n1 Heartbeat#1
    deliver n1>n2 Metadata#1; deliver n2>n3 Fetch#1; deliver n3>n1 ChangeIsr#1; fire n1 session n3
    deliver n1>n2 Metadata#3; invoke c1 produce a; deliver c1>n2 Produce#1; fire n4 heartbeat
    deliver n4>n2 Fetch#2; deliver n2>n4 Records#1; deliver n4>n2 Fetch#3
";

/// The cluster in which a sweep looks for requests that get no answer.
const TWO_CLIENTS: SearchPlan = SearchPlan { servers: 4, clients: 2, ..SearchPlan::NEW };

pub const MUTANTS: &[Mutant<Config>] = &[
    // Jepsen, 2013. It was the default until Kafka 0.11.
    targeted("unclean-election", "no-lost-writes", plan(LAGGING, 2), |config| config.bugs.unclean_election = true),
    // Before KIP-101.
    targeted("truncates-to-watermark", "isr-complete", ONE_RECORD, |config| config.bugs.truncates_to_watermark = true),
    // KAFKA-6361, before KIP-279.
    targeted("trusts-foreign-epoch", "logs-match", SearchPlan { clients: 2, ..plan(FORKED, 2) }, |config| {
        config.bugs.trusts_foreign_epoch = true;
    }),
    // Before KIP-320.
    targeted("unfenced-fetches", "isr-complete", plan(CONFUSED, 0), |config| config.bugs.unfenced_fetches = true),
    // Before KIP-966.
    targeted(
        "last-replica-standing",
        "no-lost-writes",
        SearchPlan { servers: 3, budget: crashes(1).with(Fault::Fire, 1), ..plan("invoke c1 produce a; settle", 0) },
        |config| config.bugs.last_replica_standing = true,
    ),
    targeted("not-idempotent", "no-duplicates", SearchPlan { servers: 3, ..ONE_RECORD }, |config| {
        config.bugs.not_idempotent = true;
    }),
    // These four are tempting fixes that Kafka never had.
    targeted("forgets-committed", "no-duplicates", SearchPlan { servers: 3, ..ONE_RECORD }, |config| {
        config.bugs.forgets_committed = true;
    }),
    targeted("truncates-to-leader", "isr-complete", ONE_RECORD, |config| config.bugs.truncates_to_leader = true),
    targeted("keeps-newer-records", "logs-match", SearchPlan { clients: 2, ..plan(FORKED, 2) }, |config| {
        config.bugs.keeps_newer_records = true;
    }),
    targeted("elects-longest-log", "no-lost-writes", plan(LAGGING, 2), |config| {
        (config.bugs.unclean_election, config.bugs.elects_longest_log) = (true, true);
    }),
    targeted("commits-below-minimum", "isr-complete", SearchPlan { servers: 3, ..ONE_RECORD }, |config| {
        config.bugs.commits_below_minimum = true;
    }),
    targeted("shrinks-isr-alone", "isr-complete", SearchPlan { servers: 3, ..ONE_RECORD }, |config| {
        config.bugs.shrinks_isr_alone = true;
    }),
    targeted("rejoins-early", "isr-complete", plan(RETURNING, 1), |config| config.bugs.rejoins_early = true),
    targeted("confirms-retries-early", "no-lost-writes", SearchPlan { servers: 3, ..plan(UNCOPIED, 2) }, |config| {
        config.bugs.confirms_retries_early = true;
    }),
    stalling("sends-ahead", TWO_CLIENTS, |config| config.bugs.sends_ahead = true),
];
