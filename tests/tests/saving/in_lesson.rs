//! Saving a run in a lesson and reopening it there.

use quorum_scene::{Command, LessonSource, Scene, TaskView, recorded_lesson};
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_engine::Engine;

use super::{act, reopen};

const LESSON: &str = r#"{
  "format": 1, "id": "tiny", "minutes": 1,
  "scenario": { "protocol": "raft", "servers": 3, "seed": "4" },
  "steps": [
    { "watch": { "id": "elect", "start": [], "until": { "leader": {} } } },
    { "reach": { "id": "crash", "until": { "down": { "node": "n2" } }, "solution": [{ "act": "crash n2" }] } },
    { "predict": { "id": "guess", "start": [{ "run-until": { "leader": {} } }],
      "moves": [{ "act": "pause n2" }, { "run-for-ms": 600 }],
      "answers": [ { "id": "yes", "when": { "leader": {} } }, { "id": "no", "when": { "no-leader": {} } } ] } }
  ] }"#;

/// Opens the lesson at a step and advances to `to_us`.
fn at_step(step: u32, to_us: u64) -> (Engine, Scene) {
    let (mut lab, _) = crate::start(Command::OpenLesson(LessonSource::new("tiny", LESSON)));
    lab.ask(Command::Advance { to_us: 800_000 }).expect("time passes");
    lab.ask(Command::Step { index: step }).expect("a step");
    let scene = lab.ask(Command::Advance { to_us }).expect("time passes");
    (lab, scene)
}

fn reopen_in(json: &str, lesson: LessonSource) -> (Engine, Scene) {
    crate::start(Command::OpenRecording { json: json.to_owned(), lesson: Some(lesson) })
}

fn predict(lab: &mut Engine, answer: &str) -> Scene {
    lab.ask(Command::Choose { answer: answer.into() }).and_then(|_| lab.ask(Command::Go)).expect("it can run")
}

#[test]
fn a_run_saved_in_a_continuing_step_reopens_there_and_restarts_where_the_step_began() {
    let (mut lab, start) = at_step(1, 0);
    lab.ask(Command::Advance { to_us: 900_000 }).expect("time passes");
    let here = lab.ask(act("pause n1")).expect("it is up");
    let json = lab.save();
    assert_eq!(recorded_lesson(&json).as_deref(), Some("tiny"));
    let (mut again, scene) = reopen_in(&json, LessonSource::new("tiny", LESSON));
    assert_eq!((scene.departure, &scene.digest, scene.clock.now_us), (None, &here.digest, 900_000));
    let lesson = scene.lesson.expect("the lesson is open");
    assert_eq!(lesson.step, 1);
    assert!(lesson.steps.iter().all(|step| !step.done), "earlier steps aren't marked as done");
    assert_eq!(again.save(), json);
    let crashed = again.ask(act("crash n2")).expect("it is up");
    assert!(crashed.lesson.expect("open").done, "the step is graded from there");
    let back = again.ask(Command::Retry).expect("it starts again");
    assert_eq!((&back.digest, back.clock.event), (&start.digest, start.clock.event));
}

#[test]
fn a_run_saved_in_a_step_with_its_own_start_can_be_restarted_and_graded() {
    let (mut lab, start) = at_step(2, 0);
    predict(&mut lab, "yes");
    let to_us = start.clock.now_us + 100_000;
    let here = lab.ask(Command::Advance { to_us }).expect("time passes");
    let (mut again, scene) = reopen_in(&lab.save(), LessonSource::new("tiny", LESSON));
    assert_eq!((&scene.digest, scene.clock.now_us), (&here.digest, to_us));
    let back = again.ask(Command::Retry).expect("it starts again");
    assert_eq!((&back.digest, back.clock.now_us), (&start.digest, start.clock.now_us));
    predict(&mut again, "yes");
    let ended = again.ask(Command::Advance { to_us: start.clock.now_us + 700_000 }).expect("time passes");
    let TaskView::Predict { verdict, .. } = ended.lesson.expect("open").task else { panic!("a prediction") };
    assert!(verdict.is_some(), "the prediction has a result");
}

#[test]
fn the_start_of_a_step_is_only_saved_on_branches_that_contain_it() {
    let (mut lab, start) = at_step(1, 0);
    let field = |json: &str| serde_json::from_str::<serde_json::Value>(json).expect("JSON")["step-from"].clone();
    assert_eq!(field(&lab.save()), start.clock.event);
    lab.ask(Command::Seek { event: start.clock.event - 1 }).expect("it is there");
    assert_eq!(field(&lab.save()), start.clock.event, "the start is still ahead on this branch");
    lab.ask(act("pause n1")).expect("it is up");
    assert_eq!(field(&lab.save()), serde_json::Value::Null, "this branch forks before the start");
}

#[test]
fn a_run_that_diverges_before_its_step_still_opens_at_that_step() {
    let (mut lab, _) = at_step(1, 0);
    lab.ask(act("pause n1")).expect("it is up");
    lab.ask(Command::Advance { to_us: 2_000_000 }).expect("time passes");
    let json = lab.save();
    let mut recording: serde_json::Value = serde_json::from_str(&json).expect("JSON");
    recording["acts"] = serde_json::json!([{ "event": 2, "at-us": 900, "act": "restart n1" }]);
    let (mut again, scene) = reopen_in(&recording.to_string(), LessonSource::new("tiny", LESSON));
    assert!(scene.departure.is_some());
    assert_eq!(scene.lesson.expect("open").step, 1);
    again.ask(act("crash n3")).expect("it is up");
    assert_eq!(again.ask(Command::Retry).expect("it can").lesson.expect("it can restart").step, 1);
    again.save();
}

#[test]
fn a_run_keeps_its_changed_seed_but_the_next_step_uses_the_lessons_seed() {
    let (mut lab, _) = at_step(1, 0);
    lab.ask(Command::Reset { seed: "999".into() }).expect("a seed");
    let here = lab.ask(Command::Advance { to_us: 500_000 }).expect("time passes");
    let json = lab.save();
    let (mut again, scene) = reopen_in(&json, LessonSource::new("tiny", LESSON));
    assert_eq!((scene.seed.as_str(), scene.digest), ("999", here.digest));
    assert_eq!(again.save(), json);
    assert_eq!(again.ask(Command::Step { index: 2 }).expect("a step").seed, "4");
}

#[test]
fn a_missing_step_or_a_different_lesson_is_reported() {
    let (mut lab, here) = at_step(1, 900_000);
    let json = lab.save();
    let renamed = LESSON.replace(r#""id": "crash""#, r#""id": "other""#);
    let (_, scene) = reopen_in(&json, LessonSource::new("tiny", &renamed));
    assert_eq!((scene.lesson.expect("open").step, &scene.digest), (0, &here.digest));
    assert!(say(&scene.departure.expect("the missing step is reported")).contains("“crash”, which is no longer part"));
    let (_, alone) = reopen(&json);
    assert_eq!((alone.lesson, alone.digest), (None, here.digest));
    let other = LessonSource::new("other", LESSON.replace("\"tiny\"", "\"other\""));
    let open = Command::OpenRecording { json, lesson: Some(other) };
    let message = say(&quorum_tests::engine().ask(open).expect_err("another lesson").text);
    assert!(message.contains("was made in the lesson “tiny”, not in “other”"), "{message}");
}

#[test]
fn a_reopened_prediction_can_be_restarted_or_answered() {
    let (mut lab, start) = at_step(2, 0);
    predict(&mut lab, "yes");
    let ended = lab.ask(Command::Advance { to_us: start.clock.now_us + 700_000 }).expect("time passes");
    let TaskView::Predict { verdict: Some(verdict), .. } = ended.lesson.expect("open").task else {
        panic!("a verdict")
    };
    let json = lab.save();
    let (mut again, scene) = reopen_in(&json, LessonSource::new("tiny", LESSON));
    assert_eq!(scene.digest, ended.digest);
    let lesson = scene.lesson.expect("open");
    assert!(lesson.tried, "the step can be restarted");
    assert!(matches!(lesson.task, TaskView::Predict { chosen: None, verdict: None, running: false, .. }));
    // n2 is already paused in this run, so the answer is tested in a new one.
    let restarted = predict(&mut again, "no");
    assert_eq!(restarted.clock.now_us, start.clock.now_us, "from where the step begins");
    let ended = again.ask(Command::Advance { to_us: start.clock.now_us + 700_000 }).expect("time passes");
    let TaskView::Predict { chosen, verdict: again, .. } = ended.lesson.expect("open").task else {
        panic!("a prediction")
    };
    assert_eq!(chosen.as_deref(), Some("no"));
    assert_eq!(again.map(|again| again.correct_answer), Some(verdict.correct_answer));
}
