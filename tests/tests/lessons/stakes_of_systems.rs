//! In the lessons on storage and search systems, a stake neither shows a goal too early nor contradicts the cards.

use quorum_kernel::inspect::Icon;
use quorum_scene::{Command, PuzzleOutcome, Scene, StakeContent};
use quorum_text::say;
use quorum_timed_engine::Engine;

use super::{
    file,
    pictures::win,
    traces::{open, puzzle},
};
use crate::{act_all, act_on, ask};

/// The ID of the case that a stake shows, and whether it's broken.
fn stake<'a>(scene: &'a Scene, id: &str) -> (Option<&'a str>, bool) {
    let stake = scene.lesson.iter().flat_map(|lesson| &lesson.stakes).find(|stake| stake.id == id).expect(id);
    let StakeContent::Value(case) = &stake.content else { panic!("{stake:?}") };
    (case.as_deref(), stake.is_broken)
}

/// Steps forward until the condition is true.
fn forward_until(engine: &mut Engine, condition: impl Fn(&Scene) -> bool) -> Scene {
    (0..300).map(|_| ask(engine, Command::Forward)).find(condition).expect("the condition becomes true")
}

#[test]
fn a_search_only_has_no_results_once_it_has_answered() {
    assert_eq!(stake(&open("partial-results", "two-answers").1, "results"), (None, false));
    assert_eq!(stake(&win("partial-results", "two-answers").1, "results"), (Some("no-dishes"), true));
}

#[test]
fn the_shop_only_slows_down_with_the_write_that_wins() {
    let (mut engine, _) = open("ranges-or-hashes", "rush");
    act_all(&mut engine, &["no1 cap", "no2 toy", "no3 jam", "no4 toy"].map(|order| format!("invoke c1 put {order}")));
    let slow = forward_until(&mut engine, |scene| stake(scene, "shop") != (Some("fast"), false));
    assert_eq!(stake(&slow, "shop"), (Some("slow"), true));
    assert!(slow.lesson.is_some_and(|lesson| lesson.settled));
}

#[test]
fn a_newcomer_only_has_a_link_to_the_ring_once_it_has_joined() {
    let (mut engine, _) = open("chord-lookup", "newcomer");
    assert_eq!(stake(&act_on(&mut engine, "restart n3"), "member"), (None, false));
    let linked = forward_until(&mut engine, |scene| stake(scene, "member").0.is_some());
    assert_eq!(linked.caption.node, "n3".parse().ok());
}

/// Otherwise, a crash would count as leaving Lima stuck, while the decision is on its way there.
#[test]
fn it_is_too_late_to_crash_the_coordinator_once_it_has_announced_its_decision() {
    let (mut engine, _) = open("spanner-failover", "one-crash");
    let announced = forward_until(&mut engine, |scene| stake(scene, "account-x").0 == Some("sent"));
    assert_eq!(stake(&announced, "rent").0, Some("locked"));
    assert_ne!(puzzle(announced).outcome, PuzzleOutcome::Open);
}

/// The ID of the miss that ends an attempt if the learner only lets time pass from now on.
fn miss_ahead(engine: &mut Engine) -> String {
    let scene = forward_until(engine, |scene| puzzle(scene.clone()).outcome != PuzzleOutcome::Open);
    let PuzzleOutcome::Missed(Some(id)) = puzzle(scene).outcome else { panic!("no named miss") };
    id
}

/// The announcement reaches Lima's group even if its sender crashes, so a later crash would block nothing.
#[test]
fn it_is_too_late_to_block_a_group_once_its_leader_has_announced_the_decision() {
    for (crashes, expected) in [(&[][..], "leader-lives"), (&["crash n1"], "finished")] {
        let (mut engine, _) = open("spanner-failover", "block-it");
        crashes.iter().for_each(|crash| drop(act_on(&mut engine, crash)));
        let is_announced = |scene: &Scene| scene.flights.iter().any(|flight| flight.id.contains(">n4 Outcome"));
        let announced = forward_until(&mut engine, is_announced);
        assert_eq!(stake(&announced, "rent"), (Some("locked"), false));
        assert_eq!(puzzle(announced).outcome, PuzzleOutcome::Missed(Some(expected.to_owned())));
    }
}

#[test]
fn the_lock_passes_to_bob_when_adas_session_ends_although_she_still_believes_that_she_has_it() {
    let (mut engine, _) = open("zookeeper-guarantees", "too-late-to-book");
    assert_eq!(stake(&act_on(&mut engine, "isolate c1"), "owner").0, Some("ada"));
    let passed = forward_until(&mut engine, |scene| stake(scene, "owner").0 != Some("ada"));
    assert_eq!(stake(&passed, "owner").0, Some("bob"));
    let holders = |scene: &Scene| scene.nodes.iter().filter(|node| node.icon == Some(Icon::Holder)).count();
    assert_eq!(holders(&passed), 1, "Bob hasn't heard yet");
    assert_eq!(stake(&forward_until(&mut engine, |scene| holders(scene) == 2), "owner").0, Some("bob"));
}

/// Otherwise, restarting Lima after that election would count as an election in which Lima took part.
#[test]
fn an_election_without_lima_or_before_the_payment_is_a_miss() {
    let (mut engine, _) = open("consensus-compared", "uninformed-voter");
    act_on(&mut engine, "crash n3");
    assert_eq!(miss_ahead(&mut engine), "early-election");

    let (mut engine, _) = open("consensus-compared", "uninformed-voter");
    act_all(&mut engine, &["crash n2", "invoke c1 put salary 10"]);
    forward_until(&mut engine, |scene| puzzle(scene.clone()).waits);
    act_all(&mut engine, &["crash n3", "restart n3"]);
    assert_eq!(miss_ahead(&mut engine), "early-election");
}

#[test]
fn the_salary_is_in_the_bank_once_a_majority_has_saved_it_whatever_ada_knows() {
    let (mut engine, _) = open("consensus-compared", "uninformed-voter");
    assert_eq!(stake(&act_all(&mut engine, &["crash n2", "invoke c1 put salary 10"]), "pay").0, None);
    let saved = forward_until(&mut engine, |scene| stake(scene, "pay").0.is_some());
    assert_eq!(saved.caption.node, "n1".parse().ok());
    assert_eq!(stake(&act_on(&mut engine, "crash n3"), "pay").0, Some("paid-in"));
}

#[test]
fn a_crash_after_adas_sale_does_not_claim_to_have_stopped_it() {
    for crash in ["crash c1", "crash n2"] {
        let (mut engine, _) = open("locks-compared", "crash");
        forward_until(&mut engine, |scene| stake(scene, "seats").0 == Some("1"));
        assert_eq!(puzzle(act_on(&mut engine, crash)).outcome, PuzzleOutcome::Missed(Some("too-late".to_owned())));
    }
}

/// The master counts a copy until it grants the next lease, although the other copies already have a newer version.
#[test]
fn the_count_of_current_copies_is_named_as_the_masters_belief() {
    let (mut engine, _) = open("gfs-leases", "stale-read");
    act_all(&mut engine, &["cut n1|n3", "invoke c1 append b"]);
    let is_saved = |scene: &Scene| scene.caption.lead.iter().any(|text| say(text) == "SetVersion from n1 reached n4.");
    assert_eq!(stake(&forward_until(&mut engine, is_saved), "current").0, Some("three"));
    assert!(file("gfs-leases/en.md").contains("- (current) Master trusts"));
}
