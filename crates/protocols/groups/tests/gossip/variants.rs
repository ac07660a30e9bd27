//! Each buggy variant breaks its property in a short run that the correct protocol survives.

use quorum_groups::gossip::Gossip;
use quorum_kernel::LabProtocol;

use crate::gossip::harness::{Harness, PERIOD_US, Timed, after};

#[track_caller]
fn only_the_variant_fails(id: &str, settings: &str, script: &str) {
    let mutant = Gossip::MUTANTS.iter().find(|mutant| mutant.id == id).expect("a variant");
    assert_eq!(after(&format!("2 {settings} {id}"), script).violated, Some(mutant.breaks));
    let mut correct = Harness::with(&format!("2 {settings}"));
    correct.run_what_can(script);
    assert_eq!(correct.violated, None);
}

#[test]
fn late_news_replaces_newer_news() {
    let script = "crash n2; restart n2; fire n2 period; crash n2; restart n2; fire n2 period
        deliver n2>n1 Ping#2; deliver n2>n1 Ping#1";
    only_the_variant_fails("last-news-wins", "", script);
}

#[test]
fn a_late_ack_invents_an_incarnation() {
    let script = "fire n1 period; deliver n1>n2 Ping#1; fire n1 period; deliver n2>n1 Ack#1";
    only_the_variant_fails("clears-suspects", "", script);
}

#[test]
fn a_refuted_suspicion_still_kills() {
    only_the_variant_fails("keeps-timer", "", "fire n1 period; fire n1 period; settle; fire n1 suspicion n2");
}

#[test]
fn a_restarted_member_is_blamed_for_an_old_ping() {
    let script = "crash n2; fire n1 period; settle; restart n2; fire n2 period; settle; fire n1 period";
    only_the_variant_fails("blames-new-incarnation", "suspicion=0", script);
}

#[test]
fn a_partition_lasts_forever_if_dead_members_get_no_pings() {
    for (args, recovers) in [("3", true), ("3 never-pings-dead", false)] {
        let mut run = Timed::new(args, 1, 0);
        run.act_at(0, "isolate n3");
        run.act_at(20 * PERIOD_US, "rejoin n3");
        assert!(!run.lists_are_correct());
        run.run_to(30 * PERIOD_US);
        assert_eq!(run.lists_are_correct(), recovers, "{args}");
    }
}
