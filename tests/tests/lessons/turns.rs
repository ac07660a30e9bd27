//! Steps in which the learner is a node: their answers, the runs that follow, and their grades.

use quorum_lesson::{HandIn, Lesson, StepGrade, StepTask, StepWork, Turn, TurnAnswer};
use quorum_lesson_runner::{BoundLesson, grade};
use quorum_scene::{Command, LessonSource, Scene, TaskView};
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_engine::Engine;
use serde_json::{Value, json};

use super::{check_error, curriculum, file, lesson, text_claims::bind, with};

/// A copy of Ada's call reaches the server, which has already sold her a ticket.
fn second_call() -> Value {
    json!({"turn": {
        "id": "t",
        "start": [{"act": "invoke c1 buy"}, {"run-to": "Reply"}, {"act": "drop n1>c1 Reply#1"}],
        "on": "deliver c1>n1 Call",
        "moves": [{"run-for-ms": 50}],
    }})
}

fn rpc_lesson(step: Value) -> String {
    let scenario = json!({"protocol": "rpc", "servers": 1, "clients": 1, "seed": "1"});
    json!({"format": 1, "id": "one", "minutes": 1, "scenario": scenario, "steps": [step]}).to_string()
}

struct Learner {
    engine: Engine,
    scene: Scene,
}

impl Learner {
    fn open(id: &str, json: String) -> Self {
        let (engine, scene) = crate::start(Command::OpenLesson(LessonSource::new(id, json)));
        Self { engine, scene }
    }

    fn ask(&mut self, command: Command) {
        self.scene = self.engine.ask(command).unwrap_or_else(|problem| panic!("{}", say(&problem.text)));
    }

    fn task(&self) -> (&Turn, bool, Option<String>) {
        let TaskView::Turn { turn, running, harm, .. } = &self.scene.lesson.as_ref().expect("it's open").task else {
            panic!("it's a turn")
        };
        (turn, *running, harm.as_ref().map(say))
    }

    /// Gives an answer, and returns the harm at the end of its run.
    fn answer(&mut self, answer: &TurnAnswer) -> Option<String> {
        self.ask(Command::Choose { answer: answer.id.clone() });
        for _ in 0..2_000 {
            if !self.task().1 {
                return self.task().2;
            }
            self.ask(Command::Forward);
        }
        panic!("the run after “{}” doesn't end", answer.id)
    }
}

fn words(answer: &TurnAnswer) -> String {
    answer.lines.iter().map(|line| say(&line.words)).collect::<Vec<_>>().join(" ")
}

#[test]
fn the_handler_is_right_and_a_variants_answer_does_harm() {
    let mut learner = Learner::open("one", rpc_lesson(second_call()));
    let turn = learner.task().0.clone();
    assert_eq!(say(&turn.input.words), "Call arrives from c1.");
    assert_eq!(words(turn.right()), "Send Reply to c1.");
    let bug =
        turn.answers.iter().find(|answer| answer.variant.as_deref() == Some("forgets-calls")).expect("it's offered");
    assert!(words(bug).starts_with("Save sold"), "{}", words(bug));
    assert!(turn.answers.iter().any(|answer| answer.lines.is_empty()));

    assert!(learner.answer(bug).is_some_and(|harm| harm.contains("two tickets")));
    assert!(!learner.scene.lesson.as_ref().expect("it's open").done);
    assert_eq!(learner.answer(turn.right()), None);
    let lesson = learner.scene.lesson.expect("it's open");
    assert_eq!((lesson.done, lesson.steps[0].right, learner.scene.mutant), (true, Some(false), None));
}

#[test]
fn time_waits_until_an_answer_has_a_run() {
    // No variant ignores a first call.
    let mut learner = Learner::open("one", rpc_lesson(with(second_call(), "start", json!([{"act": "invoke c1 buy"}]))));
    let (clock, turn) = (learner.scene.clock.clone(), learner.task().0.clone());
    let nothing = turn.answers.iter().find(|answer| answer.lines.is_empty()).expect("it's offered");
    for command in
        [Command::Forward, Command::Choose { answer: nothing.id.clone() }, Command::Advance { to_us: 9_000_000 }]
    {
        learner.ask(command);
        assert_eq!((learner.scene.clock.event, learner.scene.clock.now_us), (clock.event, clock.now_us));
    }
    assert!(learner.engine.ask(Command::Act { label: "crash n1".to_owned() }).is_err());
}

#[test]
fn only_the_students_own_right_answer_earns_the_point() {
    let step = with(with(second_call(), "graded", true.into()), "variations", json!([{}]));
    let lesson = Lesson::parse(&rpc_lesson(step)).expect("it's valid");
    let named = |name: &str| HandIn { name: name.to_owned(), ..HandIn::new("one") };
    let own = lesson.clone().with_seed(named("Ada").seed_in(&lesson));
    let BoundLesson { protocol, steps, .. } = bind(own).expect("it's valid");
    let turn = quorum_lesson_runner::turn_of(&protocol, &steps[0]).expect("it has one");
    let graded = |name: &str, answer: &TurnAnswer| {
        let mut hand_in = named(name);
        hand_in.add("t", StepWork { first_answer: Some(answer.id.clone()), right: Some(true), ..StepWork::default() });
        grade(&protocol, &lesson, &hand_in).expect("it's valid").steps.remove(0)
    };
    let wrong = turn.answers.iter().find(|answer| !answer.is_right).expect("there's a choice");
    assert_eq!(graded("Ada", turn.right()), StepGrade::Solved);
    assert!(matches!(graded("Ada", wrong), StepGrade::NotSolved(_)));
    assert!(matches!(graded("Bob", turn.right()), StepGrade::NoReplay(_)));
}

#[test]
fn a_graded_turn_looks_the_same_after_every_answer() {
    let mut learner = Learner::open("one", rpc_lesson(with(second_call(), "graded", true.into())));
    let (turn, event) = (learner.task().0.clone(), learner.scene.clock.event);
    for answer in &turn.answers {
        assert_eq!(learner.answer(answer), None);
        let (lesson, now) = (learner.scene.lesson.as_ref().expect("it's open"), learner.scene.clock.event);
        assert!(matches!(&lesson.task, TaskView::Turn { is_secret: true, chosen: Some(id), .. } if *id == answer.id));
        assert_eq!((lesson.steps[0].done, lesson.steps[0].right, now), (true, None, event));
    }
    learner.ask(Command::Demonstrate);
    assert!(learner.task().1, "a lecturer can show the answer");
}

#[test]
fn the_check_says_what_is_wrong_with_a_turn() {
    let vote = json!({"turn": {"id": "t", "start": [], "on": "deliver *>* RequestVote"}});
    for (field, value, expected) in [
        ("on", json!("restart n1"), "doesn’t happen"),
        ("answers", json!(["right", "no-log-check"]), "“no-log-check” isn’t a different reaction"),
        ("answers", json!(["nothing", "sends-first"]), "has to be “right”"),
        ("cluster", json!({"mutant": "no-log-check"}), "runs the correct protocol"),
        ("start", Value::Null, "needs a “start”"),
    ] {
        let error = check_error(with(vote.clone(), field, value));
        assert!(error.contains(expected), "{error}");
    }
}

/// `--nocapture` shows what each answer really does, next to which you can read the lesson's words for it.
#[test]
fn in_the_sites_turns_each_bug_does_harm_and_the_right_answer_does_not() {
    let mut problems = Vec::new();
    for id in curriculum().lessons().filter(|id| super::is_wanted(id)) {
        for (index, step) in (0..).zip(lesson(id).steps).filter(|(_, step)| matches!(step.ask, StepTask::Turn { .. })) {
            let mut learner = Learner::open(id, file(&format!("{id}/lesson.json")));
            learner.ask(Command::StartAt { index });
            let (turn, start) = (learner.task().0.clone(), learner.scene.clock.event);
            println!("{id}, {}: {} {:?}", step.id(), say(&turn.input.words), turn.input.fields);
            for answer in &turn.answers {
                let (harm, events) = (learner.answer(answer), learner.scene.clock.event.saturating_sub(start));
                println!("  {}: {} After {events} events: {harm:?}", answer.id, words(answer));
                if harm.is_some() != answer.variant.is_some() || events > 80 {
                    problems.push(format!("{id}, {}, {}: {harm:?} after {events} events", step.id(), answer.id));
                }
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
