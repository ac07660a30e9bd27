//! Lessons in which the learner invents a protocol. The lesson check tries each rule, and each combination of rules.

use std::fs;

use quorum_lesson::{StepTask, prose::Prose};
use quorum_protocols::family_of;
use quorum_scene::{Command, FixStatus, Scene, TaskView};
use quorum_tests::Ask;
use quorum_text::say;
use serde_json::{Value, json};

use super::{file, folder, lesson};

/// The last editions of the inventions that aren't games.
const LOCK: &str = "editions/2/invent-lock";
const COMMIT: &str = "editions/1/invent-two-phase-commit";
const INVENTED: [&str; 4] = [LOCK, COMMIT, "editions/1/invent-zab", "editions/1/invent-ring"];

#[test]
fn each_rule_has_its_failure_its_name_and_its_code() {
    for (edition, lesson) in INVENTED.map(|edition| (edition, lesson(edition))) {
        let prose = Prose::parse(&file(&format!("{edition}/en.md"))).expect("a valid text");
        let sources =
            folder().join("../crates/protocols").join(family_of(&lesson.scenario.protocol).expect("a family"));
        for step in &lesson.steps {
            let (rule, place) =
                (&prose.section(step.id()).expect("a section").rule, format!("{}/{}", lesson.id, step.id()));
            let is_rung = matches!(step.ask, StepTask::Fix { .. }) && !step.takes_apart();
            assert!(rule.len() == 3 || rule.is_empty() && !is_rung, "{place}");
            assert_eq!(step.frame.code.is_some(), !rule.is_empty(), "{place}");
            if let Some((path, name)) = step.frame.code.as_ref().and_then(|code| code.split_once(' ')) {
                let source = fs::read_to_string(sources.join("src").join(path)).expect(path);
                assert!(source.contains(&format!("fn {name}(")) || source.contains(&format!("fn {name}<")), "{place}");
            }
        }
    }
}

/// `invent-lock` with one value replaced.
fn lock_with(pointer: &str, value: Value) -> String {
    let mut json: Value = file(&format!("{LOCK}/lesson.json")).parse().expect("JSON");
    *json.pointer_mut(pointer).expect(pointer) = value;
    json["steps"].as_array_mut().expect("steps").truncate(7);
    json.to_string()
}

#[test]
fn the_check_refuses_a_right_rule_that_is_stuck_or_loses_an_earlier_gain() {
    for (pointer, value, expected) in [
        // Nobody ever writes, so no like is lost.
        (
            "/steps/2/fix/fixes/1/cluster",
            json!({ "mutant": "no-expiry", "options": { "work": 60_000 } }),
            "“both-like”",
        ),
        ("/steps/4/fix/fixes/0/cluster", json!({ "mutant": "check-then-set" }), "the search breaks it"),
        ("/steps/6/fix/fixes/2/cluster", json!({ "mutant": "no-expiry" }), "“dies-early”"),
        ("/steps/4/fix/keeps", json!([]), "has to follow"),
        ("/steps/3/reach/cluster/mutant", json!("no-expiry+nonsense"), "nonsense"),
    ] {
        let faults: String = quorum_dispatch::check_json(&lock_with(pointer, value)).iter().map(say).collect();
        assert!(faults.contains(expected), "{pointer}: {faults}");
    }
}

/// Sends commands in a step of a lesson, and lets the run that they start play to its end.
fn after(edition: &str, step: u32, command: Command) -> Scene {
    let (mut engine, _) = super::traces::open_folder(edition);
    crate::ask(&mut engine, Command::StartAt { index: step });
    let mut scene = crate::ask(&mut engine, command);
    for _ in 0..200 {
        match &scene.lesson.as_ref().expect("a lesson").task {
            TaskView::Fix { chosen: Some((_, FixStatus::Replaying)), .. } | TaskView::Break { violated: None, .. } => {}
            _ => break,
        }
        scene = engine.ask(Command::Forward).expect("it goes on");
    }
    scene
}

#[test]
fn rules_that_are_switched_off_combine() {
    let result = |id: &str, off: &str| {
        let scene = after(id, 11, Command::Choose { answer: off.to_owned() });
        let Some(TaskView::Fix { chosen: Some((_, status)), stalled, .. }) = scene.lesson.map(|it| it.task) else {
            panic!("no fix")
        };
        (scene.mutant.unwrap_or_default(), status, stalled)
    };
    let stuck = ("no-expiry+deletes-anyones".to_owned(), FixStatus::FellToAttack, Some("dies-early".to_owned()));
    assert_eq!(result(LOCK, "expire+own-key"), stuck);
    assert_eq!(result(LOCK, "numbers+remember"), (String::new(), FixStatus::Searching, None));
    // This run is meant to check progress, but the banks disagree first.
    assert_eq!(result(COMMIT, "repeat"), ("forgets-early".to_owned(), FixStatus::FellToAttack, None));
}

#[test]
fn a_replayed_failure_earns_no_medal() {
    let lesson = after(LOCK, 2, Command::ReplayAttack { step: 1 }).lesson.expect("a lesson");
    assert!(matches!(lesson.task, TaskView::Break { violated: Some(_), .. }), "{:?}", lesson.task);
    assert_eq!((lesson.step, lesson.steps[1].done, lesson.steps[1].best), (1, false, None));
}
