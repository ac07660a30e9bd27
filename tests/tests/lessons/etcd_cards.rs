//! In the lessons on etcd, the badges, bars and tickets agree with what the servers have.

use quorum_kernel::{NodeId, inspect::Picture};
use quorum_scene::{Command, Scene, StakeContent};
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_words::stage_words::card_timer;

use super::traces::open;

const ADA: NodeId = NodeId::client(1);
const BOB: NodeId = NodeId::client(2);
const OSLO: NodeId = NodeId::server(1);
/// More events than any of these steps has.
const EVENTS: usize = 250;

/// The scenes of a step's solution or moves, one per event.
fn scenes(id: &str, step: &str) -> Vec<Scene> {
    let (mut engine, _) = open(id, step);
    engine.ask(Command::ShowCards).expect("a run is open");
    let first = engine.ask(Command::Demonstrate).expect("it has moves");
    [first].into_iter().chain((0..EVENTS).map_while(|_| engine.ask(Command::Forward).ok())).collect()
}

/// The case that a stake shows.
fn badge<'a>(scene: &'a Scene, id: &str) -> Option<&'a str> {
    let stake = scene.lesson.iter().flat_map(|lesson| &lesson.stakes).find(|stake| stake.id == id).expect(id);
    let StakeContent::Value(case) = &stake.content else { panic!("{id} shows no case") };
    case.as_deref()
}

/// The places in the queue on a node's card, each with its owner and its detail.
fn tickets(scene: &Scene, node: NodeId) -> Vec<(NodeId, String)> {
    let picture = scene.cards.as_ref().and_then(|cards| cards.picture.as_ref()).map(|view| &view.picture);
    let Some(Picture::Shelves(shelves)) = picture else { panic!("no shelves") };
    let items = shelves.iter().filter(|shelf| shelf.node == node).flat_map(|shelf| &shelf.items);
    items.filter_map(|item| Some((item.owner?, item.detail.iter().map(say).collect()))).collect()
}

fn has_key(scene: &Scene, client: NodeId) -> bool {
    tickets(scene, OSLO).iter().any(|(owner, _)| *owner == client)
}

/// When the bar on a client's card is empty.
fn lease_end(scene: &Scene, client: NodeId) -> Option<u64> {
    let node = scene.nodes.iter().find(|node| node.id == client).expect("a client");
    card_timer(scene, node).map(|(_, timer)| timer.due_us)
}

#[test]
fn the_lock_is_not_free_while_the_queue_has_a_key() {
    for step in ["join-the-queue", "take-turns", "lost-key", "stuck-write"] {
        for scene in scenes("etcd-lock", step).iter().filter(|scene| !tickets(scene, OSLO).is_empty()) {
            assert!(badge(scene, "lock").is_some(), "{step} at {} µs", scene.clock.now_us);
        }
    }
}

#[test]
fn a_crashed_holder_has_the_lock_until_her_bar_is_empty() {
    let scenes = scenes("etcd-lock", "take-turns");
    let with_key = Vec::from_iter(scenes.iter().filter(|scene| has_key(scene, ADA)));
    assert!(with_key.iter().all(|scene| badge(scene, "lock") == Some("ada-has-it")));
    let end = with_key.iter().filter_map(|scene| lease_end(scene, ADA)).max().expect("she has a bar");
    assert!(end > scenes[0].clock.now_us + 100_000, "the learner has time to watch it");
    let mut draining = with_key.iter().filter(|scene| scene.clock.now_us < end);
    assert!(draining.all(|scene| lease_end(scene, ADA).is_some()));
    assert!(with_key.last().is_some_and(|scene| scene.clock.now_us >= end));
}

#[test]
fn a_lease_that_has_expired_never_refills_and_its_key_no_longer_waits() {
    for (step, client) in [("lost-key", BOB), ("stuck-write", ADA), ("guarded", ADA)] {
        let scenes = scenes("etcd-lock", step);
        let without_key = Vec::from_iter(scenes.iter().filter(|scene| !has_key(scene, client)));
        assert!(!without_key.is_empty(), "{step}");
        for scene in without_key {
            assert_eq!(lease_end(scene, client), None, "{step}");
            assert!(tickets(scene, client).iter().all(|(_, detail)| detail != "waits"), "{step}");
        }
    }
}

#[test]
fn the_late_write_shows_two_holders() {
    let scenes = scenes("etcd-lock", "stuck-write");
    let last = scenes.last().expect("a scene");
    assert_eq!(badge(last, "lock"), Some("both"));
    for client in [ADA, BOB] {
        assert_eq!(tickets(last, client), [(client, "“I’m first”".to_owned())]);
    }
}

#[test]
fn a_crashed_server_shows_the_bookmark_on_its_disk() {
    for (writes, expected) in [(4, "past-old"), (5, "past-new")] {
        let (mut engine, _) = open("etcd-inconsistency", "skip-a-change");
        let crashed = crate::act_on(&mut engine, &format!("crash after {writes} of deliver n1>n3 AppendEntries#6"));
        assert_eq!(badge(&crashed, "mark"), Some(expected));
    }
}
