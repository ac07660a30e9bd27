//! What the standard tests don't show about the buggy variants. `violations/` has a run for each that breaks safety.

use quorum_commitment::two_phase_commit::TwoPhaseCommit;
use quorum_game::Playable;
use quorum_sim::Scenario;
use quorum_testing::timed::Cluster;

use crate::two_phase_commit::harness::{Harness, Queries, READY};

/// The Abort overtakes the Prepare, and a crash loses its record. The late Prepare then locks the account for a transfer
/// that has already ended. Only asking the coordinator frees it.
#[test]
fn never_asks_keeps_the_lock_of_a_prepare_that_an_abort_has_overtaken() {
    const LOCKED: &str = r#"{"in-doubt": {"node": "n3"}}"#;
    let correct = Cluster::<TwoPhaseCommit>::from_file("2pc-abort-crash-prepare.json");
    let scenario = Scenario { mutant: Some("never-asks".to_owned()), ..Scenario::clone(correct.run.scenario()) };
    for (mut cluster, stays_locked) in [(correct, false), (Cluster::of(scenario), true)] {
        assert!(cluster.play("350").holds(LOCKED));
        assert_eq!(cluster.play("10000").holds(LOCKED), stays_locked);
    }
}

/// North refuses, and the Abort overtakes South's Prepare. The coordinator forgets the transfer once South has confirmed.
#[test]
fn with_presumed_commit_an_early_abort_has_to_be_saved() {
    for (mutant, balances) in [("", [100, 100]), ("forgets-early-abort", [100, 250])] {
        let mut cluster = Harness::with(&format!("servers=3 presumption=1 cooperative=0 {mutant}"));
        cluster.run("invoke c1 transfer A B 150; deliver c1>n1 Request#1; deliver n1>n2 Prepare#1; deliver n2>n1 No#1");
        cluster.run("deliver n1>n3 Abort#1; deliver n3>n1 Ack#1; crash n3; restart n3; settle");
        cluster.run_what_can("fire n3 inquire; settle");
        assert_eq!(cluster.balances(), balances, "{mutant}");
    }
}

/// A level ends as soon as two servers disagree, so the board can't wait for the letters that are still on their way.
#[test]
fn the_board_raises_its_alarm_while_a_decision_is_still_on_its_way() {
    let mut cluster = Cluster::<TwoPhaseCommit>::with("3 aborts-in-doubt");
    cluster.play("invoke c1 transfer A B 30; 2; fire n2 inquire");
    let alarm = |cluster: &Cluster<_>| {
        let past = cluster.happened.as_deref().expect("it's recorded");
        TwoPhaseCommit::table(cluster.run.world(), past).alarm.map(|text| text.id.to_string())
    };
    assert_eq!(alarm(&cluster), None);
    assert_eq!(alarm(cluster.play("1")).as_deref(), Some("tpc-board-alarm-split"));
    assert_eq!(alarm(cluster.play("1")).as_deref(), Some("tpc-board-alarm-created"));
}

/// c2's transfer loses to c1's. Before its retry arrives, c1's commits, and c1's next transfer locks account A.
#[test]
fn a_retry_only_waits_for_a_later_transfer_if_it_keeps_its_age() {
    for (mutant, retry, outcome, balances, keeps_turn) in
        [("", "T1.2.1", "committed", [40, 160], true), ("retries-with-new-age", "T1.4.1", "aborted", [60, 140], false)]
    {
        let mut cluster = Harness::with(&format!("servers=3 clients=2 wait-die=1 retries=1 {mutant}")).after(READY);
        cluster.run(
            "invoke c2 transfer A B 20; deliver c2>n1 Request#1; deliver n1>n2 Prepare#2; deliver n1>n3 Prepare#2",
        );
        cluster.run("deliver n2>n1 Yes#1; deliver n3>n1 Yes#1; deliver n1>n2 Commit#1; deliver n1>n3 Commit#1");
        cluster.run("deliver n1>c1 Reply#1; invoke c1 transfer A B 10; deliver c1>n1 Request#2");
        cluster.run(
            "deliver n1>n2 Prepare#3; deliver n1>n3 Prepare#3; deliver n2>n1 No#1; deliver n1>n2 Prepare#4; settle",
        );
        let told = format!(r#"{{"told": {{"client": "c2", "outcome": "{outcome}", "transaction": "{retry}"}}}}"#);
        assert!(cluster.holds(told), "{mutant}");
        assert_eq!(cluster.balances(), balances, "{mutant}");
        assert_eq!(cluster.verdict("keeps-its-turn").holds, keeps_turn, "{mutant}");
    }
}

#[test]
fn retries_end_at_their_limit_and_when_the_client_has_moved_on() {
    let attempts = |script: &str| {
        let mut cluster = Harness::with("servers=3 clients=1 retries=2");
        cluster.run("invoke c1 transfer A B 150; deliver c1>n1 Request#1");
        cluster.run(script);
        Vec::from_iter(cluster.disk(2).ended.keys().map(ToString::to_string))
    };
    assert_eq!(attempts("settle"), ["T1.1", "T1.1.1", "T1.1.2"]);
    let moves_on = "crash c1; restart c1; invoke c1 transfer A B 30; disconnect c1>n1; deliver c1>n1 Request#2; settle";
    assert_eq!(
        attempts(moves_on),
        ["T1.1", "T1.2", "T1.2.1"],
        "only the new request is retried, after it meets a lock"
    );
}
