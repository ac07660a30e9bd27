//! What a learner sees during a step: the budget, notes and hints, the allowed actions, and when the step is done.

use quorum_scene::{BudgetView, Command, LessonSource, LessonView, Scene, TaskView};
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_engine::Engine;
use serde_json::{Value, json};

use super::{one_step_lesson, two_leaders, with};

/// A learner at the first step of a lesson.
struct Learner(Engine);

impl Learner {
    fn of(json: String) -> (Self, Scene) {
        let (lab, scene) = crate::start(Command::OpenLesson(LessonSource::new("one", json)));
        (Self(lab), scene)
    }

    fn at(step: Value) -> (Self, Scene) {
        Self::of(one_step_lesson(step))
    }

    fn ask(&mut self, command: Command) -> Scene {
        self.0.ask(command).unwrap_or_else(|problem| panic!("{}", say(&problem.text)))
    }

    fn act(&mut self, label: &str) -> Scene {
        self.ask(Command::Act { label: label.to_owned() })
    }

    fn run_ms(&mut self, ms: u64) -> Scene {
        let now = self.ask(Command::Inspect { node: None }).clock.now_us;
        self.ask(Command::Advance { to_us: now + ms * 1_000 })
    }

    fn predict(&mut self, answer: &str) -> Scene {
        self.ask(Command::Choose { answer: answer.to_owned() });
        self.ask(Command::Go);
        self.run_ms(3_000)
    }
}

fn lesson(scene: &Scene) -> &LessonView {
    scene.lesson.as_ref().expect("a lesson is open")
}

fn notes(scene: &Scene) -> Vec<&str> {
    lesson(scene).notes.iter().map(|note| note.id.as_str()).collect()
}

/// The budget's lines, whether the run is within the budget, and how many actions it took to violate the property.
fn budget_status(scene: &Scene) -> (Vec<String>, bool, Option<u32>) {
    let TaskView::Break { budget, within, violated, holds, .. } = &lesson(scene).task else { panic!("a break step") };
    assert_eq!(*holds, violated.is_none());
    let line = |line: &BudgetView| format!("{} {}/{}", line.kind, line.used, line.of);
    (budget.iter().map(line).collect(), *within, *violated)
}

pub const HALVES: [&str; 4] = ["cut n1|n3", "cut n1|n4", "cut n2|n3", "cut n2|n4"];

#[test]
fn a_property_broken_within_the_budget_ends_the_step() {
    let (mut learner, scene) = Learner::at(two_leaders());
    assert_eq!((scene.nodes.len(), scene.mutant.as_deref()), (4, Some("counts-half")), "the step has its own cluster");
    assert_eq!(budget_status(&scene), (vec!["cuts 0/4".to_owned()], true, None));
    crate::act_all(&mut learner.0, &HALVES);
    let scene = learner.run_ms(1_000);
    assert_eq!(budget_status(&scene), (vec!["cuts 4/4".to_owned()], true, Some(4)));
    assert!(lesson(&scene).done);
    assert!(matches!(lesson(&scene).task, TaskView::Break { best: Some(4), par: Some(4), .. }));
}

#[test]
fn exceeding_the_budget_does_not_end_the_step_and_stepping_back_restores_it() {
    let (mut learner, _) = Learner::at(two_leaders());
    // A fault that the budget doesn't list.
    let over = learner.act("pause n1");
    assert_eq!(budget_status(&over), (vec!["cuts 0/4".to_owned(), "pauses 1/0".to_owned()], false, None));
    learner.act("resume n1");
    crate::act_all(&mut learner.0, &HALVES);
    let broken = learner.run_ms(1_000);
    assert_eq!(budget_status(&broken).2, Some(6), "every action counts, even if it isn't a fault");
    assert!(!lesson(&broken).done);
    let back = learner.ask(Command::Seek { event: 0 });
    assert_eq!(budget_status(&back), (vec!["cuts 0/4".to_owned()], true, None));
    crate::act_all(&mut learner.0, &HALVES);
    let broken = learner.run_ms(1_000);
    assert!(lesson(&broken).done && budget_status(&broken).1, "the new branch has its own budget");
    let first = learner.ask(Command::Branch { id: 0 });
    assert_eq!(budget_status(&first).0, ["cuts 4/4", "pauses 1/0"], "each branch counts its own faults");
    assert!(lesson(&first).done, "a completed step stays completed");
}

#[test]
fn the_lessons_own_moves_do_not_use_the_budget() {
    let start = json!([{"act": "cut n1|n3"}, {"act": "cut n1|n4"}, {"run-for-ms": 10}]);
    let (mut learner, scene) = Learner::at(with(two_leaders(), "start", start));
    assert!(scene.clock.event >= 2);
    assert_eq!(budget_status(&scene).0, ["cuts 0/4"]);
    assert_eq!(budget_status(&learner.act("cut n2|n3")).0, ["cuts 1/4"]);
    let before = learner.ask(Command::Seek { event: 0 });
    assert_eq!(budget_status(&before).0, ["cuts 0/4"]);
    let forked = learner.act("cut n1|n2");
    assert_eq!(budget_status(&forked).0, ["cuts 1/4"], "also on a branch that forks before the step's start");
    assert_eq!(budget_status(&learner.ask(Command::Retry)).0, ["cuts 0/4"]);
}

#[test]
fn a_saved_run_keeps_its_used_budget() {
    let start = json!([{"act": "cut n1|n3"}, {"run-for-ms": 10}]);
    let step = with(two_leaders(), "start", start);
    let (mut learner, _) = Learner::at(step.clone());
    learner.act("cut n2|n3");
    let json = learner.0.save();
    let source = LessonSource::new("one", one_step_lesson(step));
    let scene = quorum_tests::engine().ask(Command::OpenRecording { json, lesson: Some(source) }).expect("it replays");
    assert_eq!(budget_status(&scene).0, ["cuts 1/4"]);
}

#[test]
fn only_the_actions_that_the_step_allows_are_possible() {
    let (mut learner, scene) = Learner::at(with(two_leaders(), "controls", json!(["cut", "heal"])));
    assert_eq!(lesson(&scene).controls.as_deref(), Some(&["cut".to_owned(), "heal".to_owned()][..]));
    let refused = learner.0.ask(crate::act("crash n1")).expect_err("the step doesn't allow it");
    assert_eq!(say(&refused.text), "You can’t use “crash” in this step. You can only use cut and heal.");
    learner.act("cut n1|n2");
    let (mut idle, _) = Learner::at(with(two_leaders(), "controls", json!([])));
    let refused = idle.0.ask(crate::act("cut n1|n2")).expect_err("the step allows no actions");
    assert!(say(&refused.text).starts_with("You don’t need any manual actions in this step"), "{}", say(&refused.text));
}

#[test]
fn the_next_scheduled_event_is_always_allowed() {
    let (mut learner, _) = Learner::at(with(two_leaders(), "controls", json!(["cut"])));
    let scene = learner.ask(Command::Manual { on: true });
    let next = scene.next[0].label.clone();
    let actions = scene.actions.expect("manual mode lists them");
    let availability =
        |label: &str| actions.iter().find(|action| action.label == label).map(|action| action.availability.clone());
    assert_eq!(availability(&next), Some(quorum_scene::Availability::Yes));
    assert!(matches!(availability("crash n1"), Some(quorum_scene::Availability::No(_))));
    assert_eq!(learner.act(&next).clock.event, 1);
}

#[test]
fn notes_follow_the_cursor() {
    let step = json!({"watch": {
        "id": "w",
        "start": [],
        "until": {"leader": {"followed-by": 4}},
        "notes": [
            {"id": "asked", "on": "deliver *>* RequestVote", "at": "message"},
            {"id": "won", "when": {"leader": {}}, "at": "n1|n2", "pause": true},
        ],
    }});
    let (mut learner, scene) = Learner::at(step);
    assert_eq!(notes(&scene), Vec::<&str>::new());
    let mut at = Vec::new();
    let last = loop {
        let scene = learner.ask(Command::Forward);
        at.push(notes(&scene).into_iter().map(str::to_owned).collect::<Vec<_>>());
        if notes(&scene) == ["won"] {
            break scene;
        }
    };
    assert!(at[0].is_empty() && at.iter().any(|shown| shown == &["asked"]));
    // Each event shows the same notes, no matter how the cursor gets there.
    let places: Vec<u32> = (1..=last.clock.event).rev().chain([1, last.clock.event, 2]).collect();
    for event in places {
        assert_eq!(notes(&learner.ask(Command::Seek { event })), at[event as usize - 1], "event {event}");
    }
    assert_eq!(notes(&learner.ask(Command::Seek { event: 0 })), Vec::<&str>::new());
    // On another branch, no note has appeared yet.
    let forked = learner.act("crash n1");
    assert_eq!(notes(&forked), Vec::<&str>::new());
    let leader = learner.ask(Command::Branch { id: 0 });
    assert_eq!(notes(&leader), ["won"], "jumping to the end of a branch shows the note that appeared earlier");
}

#[test]
fn a_hint_stays_until_the_step_is_restarted() {
    let step = json!({"reach": {
        "id": "r",
        "start": [],
        "until": {"leader": {"term-at-least": 3}},
        "solution": [],
        "hints": [{"id": "down", "when": {"down": {"node": "n1"}}}],
    }});
    let (mut learner, scene) = Learner::at(step);
    assert!(lesson(&scene).hints.is_empty());
    assert_eq!(lesson(&learner.act("crash n1")).hints, ["down"]);
    assert_eq!(lesson(&learner.act("restart n1")).hints, ["down"]);
    assert_eq!(lesson(&learner.ask(Command::Back)).hints, ["down"]);
    assert!(lesson(&learner.ask(Command::Retry)).hints.is_empty());
}

fn guess() -> Value {
    json!({"predict": {
        "id": "p",
        "start": [],
        "moves": [{"act": "crash n1"}, {"run-until": {"leader": {}}}],
        "answers": [
            {"id": "one", "when": {"leader": {"node": "n1"}}},
            {"id": "other", "when": {"not": {"leader": {"node": "n1"}}}},
        ],
    }})
}

#[test]
fn a_wrong_prediction_ends_the_step_and_stays_wrong() {
    let (mut learner, scene) = Learner::at(guess());
    assert_eq!(lesson(&scene).steps[0].right, None);
    let wrong = learner.predict("one");
    assert!(lesson(&wrong).done, "the run has shown the answer");
    assert_eq!(lesson(&wrong).steps[0].right, Some(false));
    learner.ask(Command::Retry);
    let again = learner.predict("other");
    assert!(matches!(&lesson(&again).task, TaskView::Predict { verdict: Some(verdict), .. } if verdict.right));
    assert_eq!(lesson(&again).steps[0].right, Some(false), "only the first prediction counts");
}

#[test]
fn a_right_prediction_and_a_quiz_are_graded_by_the_first_answer() {
    let (mut learner, _) = Learner::at(guess());
    assert_eq!(lesson(&learner.predict("other")).steps[0].right, Some(true));
    let (mut learner, _) = Learner::at(json!({"quiz": {"id": "q", "answers": ["a", "b"], "right": "b"}}));
    let wrong = learner.ask(Command::Choose { answer: "a".to_owned() });
    assert!(!lesson(&wrong).done, "a quiz asks until the right answer is chosen");
    let right = learner.ask(Command::Choose { answer: "b".to_owned() });
    assert_eq!((lesson(&right).done, lesson(&right).steps[0].right), (true, Some(false)));
}

#[test]
fn a_reopened_step_stays_done_but_can_be_tried_again() {
    let guess = &guess()["predict"];
    let reach = json!({"id": "r", "start": [], "until": {"down": {"node": "n1"}}, "solution": guess["moves"]});
    let quiz = json!({"id": "q", "answers": ["a", "b"], "right": "b"});
    let mut of_three: Value = serde_json::from_str(&one_step_lesson(json!({"predict": guess}))).expect("JSON");
    of_three["steps"] = json!([{"predict": guess}, {"reach": reach}, {"quiz": quiz}]);
    let (mut learner, _) = Learner::of(of_three.to_string());
    let done = |scene: &Scene| (lesson(scene).done, lesson(scene).settled);
    assert_eq!(done(&learner.predict("one")), (true, true));
    assert_eq!(done(&learner.ask(Command::Step { index: 1 })), (false, false));
    assert_eq!(done(&learner.act("crash n1")), (true, true));
    assert_eq!(done(&learner.act("restart n1")), (true, true), "the condition was true earlier");
    learner.ask(Command::Step { index: 2 });
    assert_eq!(done(&learner.ask(Command::Choose { answer: "b".to_owned() })), (true, true));

    let again = learner.ask(Command::Step { index: 1 });
    assert_eq!(done(&again), (true, false));
    assert!(matches!(lesson(&again).task, TaskView::Reach { reached: false, .. }), "n1 is up");
    let again = learner.ask(Command::Step { index: 0 });
    assert_eq!(done(&again), (true, false));
    let TaskView::Predict { chosen, verdict, running, .. } = &lesson(&again).task else { panic!("a prediction") };
    assert_eq!((chosen, verdict, running), (&None, &None, &false), "this run has shown nothing yet");
    assert_eq!(lesson(&again).steps[0].right, Some(false));
    let again = learner.ask(Command::Step { index: 2 });
    assert_eq!(done(&again), (true, true), "a quiz answer doesn't depend on the run");
}

#[test]
fn a_step_can_be_restarted_after_its_moves_were_rejected() {
    let (mut learner, scene) = Learner::at(guess());
    assert!(!lesson(&scene).tried);
    learner.act("crash n1");
    learner.ask(Command::Choose { answer: "other".to_owned() });
    let refused = learner.0.ask(Command::Go).expect_err("n1 is down already");
    assert!(say(&refused.text).contains("“crash n1” isn’t possible"), "{}", say(&refused.text));
    let scene = learner.ask(Command::Inspect { node: None });
    assert!(lesson(&scene).tried, "there is an attempt to undo");
    assert!(!lesson(&learner.ask(Command::Retry)).tried);
    assert!(lesson(&learner.predict("other")).done);
}

#[test]
fn each_step_uses_its_own_cluster_or_continues_the_previous_run() {
    let step = |id: &str, servers: Value| json!({"watch": {"id": id, "start": [], "cluster": servers, "until": {"leader": {}}}});
    let lesson = json!({
        "format": 1,
        "id": "one",
        "minutes": 1,
        "scenario": {"protocol": "raft", "servers": 5, "seed": "1"},
        "steps": [
            step("three", json!({"servers": 3})),
            {"reach": {"id": "on", "until": {"down": {"node": "n1"}}, "solution": [{"act": "crash n1"}]}},
            {"watch": {"id": "five", "start": [], "until": {"leader": {}}}},
            {"quiz": {"id": "q", "answers": ["a", "b"], "right": "a"}},
        ],
    });
    let (mut learner, scene) = Learner::of(lesson.to_string());
    assert_eq!(scene.nodes.len(), 3);
    let time = learner.run_ms(30).clock.now_us;
    let on = learner.ask(Command::Step { index: 1 });
    assert_eq!((on.nodes.len(), on.clock.now_us), (3, time), "a step without a start continues the run");
    assert_eq!(learner.ask(Command::Step { index: 2 }).nodes.len(), 5);
    assert_eq!(learner.ask(Command::Step { index: 1 }).nodes.len(), 3, "but not a run on another cluster");
    assert_eq!(learner.ask(Command::Step { index: 3 }).nodes.len(), 3, "a quiz keeps the current run");
}

#[test]
fn repeating_the_first_action_of_an_old_attempt_does_not_replay_the_rest() {
    let solution = json!([{ "act": "crash n1" }, { "act": "crash n2" }]);
    let step =
        json!({ "reach": { "id": "two-down", "start": [], "until": { "down-at-least": 2 }, "solution": solution } });
    let (mut learner, _) = Learner::at(step);
    learner.act("crash n1");
    learner.run_ms(10);
    learner.act("restart n1");
    learner.ask(Command::Step { index: 0 });
    learner.act("crash n1");
    assert_eq!(learner.run_ms(20).nodes[0].status, quorum_scene::NodeStatus::Down);
}

#[test]
fn doing_the_buttons_action_by_hand_counts_as_pressing_it() {
    let step = json!({"do": {"id": "one", "start": [], "moves": [{"act": "crash n1"}], "until": {"leader": {}}}});
    let (mut learner, _) = Learner::at(step);
    assert!(matches!(lesson(&learner.act("pause n2")).task, TaskView::Do { started: false, .. }));
    learner.act("resume n2");
    assert!(matches!(lesson(&learner.act("crash n1")).task, TaskView::Do { started: true, .. }));
    assert!(lesson(&learner.run_ms(3_000)).done);
}
