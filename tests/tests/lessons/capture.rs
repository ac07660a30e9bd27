//! A step that's made from a run passes the check and repeats that run.

use quorum_dispatch::{capture, check_json};
use quorum_scene::{Command, LessonSource};
use quorum_tests::Ask;
use serde_json::{Value, json};

use crate::act;

/// Runs the commands, makes a step, and plays it as a learner would. Returns the step.
fn repeat(scenario: Value, commands: impl IntoIterator<Item = Command>) -> Value {
    let (mut lab, mut original) = crate::start(Command::Open(serde_json::from_value(scenario).expect("a scenario")));
    for command in commands {
        original = lab.ask(command).expect("it's possible");
    }
    let captured = capture(&lab.save()).expect("it makes a step");
    assert_eq!(check_json(&captured.lesson), [], "{}", captured.lesson);
    let step: Value = captured.json.parse().expect("JSON");
    lab.ask(Command::OpenLesson(LessonSource::new("my-lesson", captured.lesson))).expect("it opens");
    let mut scene = lab.ask(if step["do"].is_object() { Command::Go } else { Command::Solve }).expect("it plays");
    while step["do"].is_object() && !scene.lesson.as_ref().expect("a lesson").settled && scene.clock.event < 1_000 {
        scene = lab.ask(Command::Forward).expect("it goes on");
    }
    assert_eq!((scene.clock.event, scene.digest), (original.clock.event, original.digest), "{step}");
    step
}

#[test]
fn actions_happen_between_the_same_events_even_if_those_have_the_same_time() {
    for jitter in [0, 10_000] {
        let network = json!({"default": {"latency-us": 10_000, "jitter-us": jitter}});
        for events in 0..12 {
            let forward = vec![Command::Forward; events];
            let commands = [&forward[..], &[act("crash n2")], &forward, &[act("isolate n3")], &forward].concat();
            repeat(json!({"protocol": "raft", "servers": 5, "seed": "1", "network": network}), commands);
        }
    }
}

#[test]
fn a_run_that_breaks_a_property_becomes_a_break_step() {
    let cuts = ["cut n1|n3", "cut n1|n4", "cut n2|n3", "cut n2|n4"].map(act);
    let scenario = json!({"protocol": "raft", "servers": 4, "mutant": "counts-half", "seed": "7"});
    let step = repeat(scenario, cuts.into_iter().chain([Command::Advance { to_us: 1_000_000 }]));
    assert_eq!(step["break"]["property"], "election-safety");
    assert_eq!(step["break"]["budget"], json!({"cuts": 4}));
}
