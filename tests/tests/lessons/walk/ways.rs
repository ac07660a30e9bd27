//! The solver has its own loop for time. Its results only count if the page agrees.

use quorum_dispatch::solve;
use quorum_scene::{Command, LessonSource};

use super::{curriculum, file, learner::Learner, lesson};

/// Between them, these have buttons, and moves on messages, nodes and links.
const LESSONS: [&str; 6] =
    ["what-can-go-wrong", "physical-clocks", "raft-election", "paxos-why-adopt", "redis-lock", "weighted-balancing"];

#[test]
fn a_learner_can_play_every_way_that_the_solver_finds() {
    let (curriculum, mut failures) = (curriculum(), Vec::new());
    let is_all = std::env::var_os("QUORUM_ALL_WAYS").is_some();
    for id in curriculum.lessons().filter(|id| LESSONS.contains(id) || is_all && !lesson(id).has_variations()) {
        let (json, lesson) = (file(&format!("{id}/lesson.json")), lesson(id));
        for report in solve(&json) {
            assert!(!report.ways.is_empty(), "{id}: the solver misses the solution of {}", report.step);
            let index = (0..).zip(&lesson.steps).find(|(_, step)| step.id() == report.step).expect("it's a step").0;
            for way in report.ways.iter().filter(|way| way.len() <= report.tried_moves as usize) {
                let mut learner = Learner::open(LessonSource::new(id, &json));
                let why = learner.ask(Command::Step { index }).and_then(|()| learner.follow(way)).err();
                failures.extend(why.map(|why| format!("{id}, step {}: {why}, in {way:?}", report.step)));
            }
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}
