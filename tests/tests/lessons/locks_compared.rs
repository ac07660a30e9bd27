//! Checks what the text of `locks-compared` claims about the five locks that it shows side by side.

use quorum_kernel::{Arg, inspect::Icon};
use quorum_scene::{Command, Scene};

use crate::ask;

/// The five clusters when a step is done after these moves, and three seconds later.
fn after(step: u32, moves: &[&str]) -> Vec<[Scene; 2]> {
    let (mut lab, _) = super::traces::open_folder("locks-compared");
    let mut own = ask(&mut lab, Command::Step { index: step });
    for label in moves {
        own = ask(&mut lab, Command::Act { label: (*label).to_owned() });
    }
    while !own.lesson.as_ref().expect("a lesson").done {
        own = ask(&mut lab, Command::Forward);
        assert!(own.clock.now_us < 10_000_000, "step {step} is never done");
    }
    let lesson = own.lesson.expect("a lesson");
    let others = lesson.comparisons.iter().cloned().zip(lesson.compared_actions.iter().cloned());
    let runs = [((*own.scenario).clone(), lesson.manual_actions.clone())].into_iter().chain(others);
    let follow = |(scenario, actions): (_, Vec<_>)| {
        let (mut lab, _) = crate::start(Command::OpenComparison(Box::new(scenario)));
        let at = |later| Command::Follow { manual_actions: actions.clone(), to_us: own.clock.now_us + later };
        [0, 3_000_000].map(|later| ask(&mut lab, at(later)))
    };
    runs.map(follow).collect()
}

/// The number in the caption of the last server.
fn likes([_, later]: &[Scene; 2]) -> i64 {
    let counter = later.nodes.iter().rfind(|node| !node.id.is_client()).expect("a counter");
    let [(_, Arg::Number(likes)), ..] = counter.caption.args[..] else { panic!("{}", counter.caption) };
    likes
}

#[test]
fn a_pause_gives_every_lock_two_holders() {
    for [scene, _] in after(0, &["pause c1"]) {
        let holders = scene.nodes.iter().filter(|node| node.id.is_client() && node.icon == Some(Icon::Holder));
        assert_eq!(holders.count(), 2, "{}", scene.protocol);
    }
}

#[test]
fn only_redis_loses_a_like_in_a_crash_and_the_others_lose_their_leader() {
    assert_eq!(after(1, &["crash n1", "restart n1"]).iter().map(likes).collect::<Vec<_>>(), [1, 2, 2, 2, 2]);
    // A pause leaves the leaders where they were at the start.
    for [scene, _] in &after(0, &["pause c1"])[2..] {
        assert_eq!(scene.nodes[2].icon, Some(Icon::Leader), "{}", scene.protocol);
    }
}

#[test]
fn a_fast_clock_ends_both_sessions_in_zookeeper_and_etcd() {
    // ZooKeeper tells Ada in time, so neither client writes. In etcd, she writes without the lock.
    assert_eq!(after(2, &["clock n1 +3000ms"]).iter().map(likes).collect::<Vec<_>>(), [1, 2, 0, 1, 2]);
}
