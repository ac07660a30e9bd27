//! Honest runs earn points, and no other file does.

use quorum_dispatch::{check_json, check_texts, grade};
use quorum_gradebook::{Gradebook, GradedFile};
use quorum_lesson::{Attempt, Bundle, Glossary, HandIn, Lesson, StepGrade, StepWork, student_copy};
use quorum_scene::{Command, LessonSource, Reply};
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_engine::Engine;
use serde_json::{Value, json};

use super::{
    curriculum, file, guided_folders, learner::HALVES as SOLUTION, lesson, one_step_lesson, two_leaders, with,
};

fn attempt(lab: &mut Engine) -> Option<Attempt> {
    let Ok(Reply::Attempt(attempt)) = lab.handle(Command::Attempt) else { panic!("a run is open") };
    attempt
}

/// Ada's hand-in for a lesson with this step. She acts, and then lets two seconds pass.
pub fn play(step: &Value, actions: &[&str]) -> Value {
    let mut hand_in = HandIn { name: "Ada".to_owned(), ..HandIn::new("one") };
    let json = one_step_lesson(step.clone());
    let seed = Some(hand_in.seed_in(&Lesson::parse(&json).expect("it's valid")));
    let source = LessonSource { seed, ..LessonSource::new("one", student_copy(&json)) };
    let (mut lab, _) = crate::start(Command::OpenLesson(source));
    for label in actions {
        lab.ask(Command::Act { label: (*label).to_owned() }).expect(label);
    }
    lab.ask(Command::Advance { to_us: 2_000_000 }).expect("time passes");
    hand_in.add("b", (&attempt(&mut lab).expect("she tried")).into());
    json!(hand_in)
}

#[track_caller]
fn assert_grade(step: &Value, hand_in: &Value, expected: &str) {
    let result = match grade(&one_step_lesson(step.clone()), &hand_in.to_string()).map(|grade| grade.steps[0].clone()) {
        Ok(StepGrade::NotSolved(why)) => format!("NotSolved: {}", say(&why)),
        Ok(StepGrade::NoReplay(why)) => format!("NoReplay: {}", say(&why)),
        Ok(other) => format!("{other:?}"),
        Err(why) => say(&why),
    };
    assert!(result.starts_with(expected), "{result}");
}

#[test]
fn a_run_has_to_follow_the_rules_of_the_instructors_step() {
    let (step, solved) = (two_leaders(), play(&two_leaders(), &SOLUTION));
    assert_grade(&step, &solved, "Solved");
    let mut wrong = play(&step, &SOLUTION[..0]);
    assert_eq!([&solved, &wrong].map(|hand_in| hand_in["steps"]["b"]["done"] == true), [true, false]);
    wrong["steps"]["b"]["done"] = true.into();
    assert_grade(&step, &wrong, "NotSolved: The run ends at event");
    for (field, value, expected) in [
        ("budget", json!({"cuts": 3}), "NotSolved: “cut n2|n4” (event 4) goes over the budget."),
        ("controls", json!(["crash"]), "NotSolved: This step doesn’t allow “cut n1|n3” (event 1)."),
        ("start", json!([{"act": "crash n1"}]), "NotSolved: The run doesn’t begin"),
        ("cluster", json!({"servers": 4, "seed": "7"}), "NoReplay: The run has the wrong cluster"),
    ] {
        assert_grade(&with(step.clone(), field, value), &solved, expected);
    }
}

#[test]
fn a_changed_file_earns_nothing_and_says_why() {
    let solved = play(&two_leaders(), &SOLUTION);
    for (place, value, expected) in [
        ("/steps/b/run/acts/3/act", json!("cut n1|n2"), "NoReplay: The replay differs"),
        ("/steps/b/run/events", json!(400_000), "NoReplay: The run has more than"),
        ("/steps/b/run", json!("trust me"), "NoReplay"),
        ("/steps/b/run", Value::Null, "Missing"),
        ("/lesson", json!("two"), "This submission is for another lesson"),
        ("/lesson", json!("../one"), "This file has an invalid ID"),
        ("/hand-in", json!(4), "This submission uses format 4"),
        ("/name", json!(7), "This file isn’t a valid submission (line 1"),
        ("/name", json!("a".repeat(1 << 20)), "This file is larger"),
    ] {
        let mut changed = solved.clone();
        *changed.pointer_mut(place).expect(place) = value;
        assert_grade(&two_leaders(), &changed, expected);
    }
}

#[test]
fn a_student_cannot_hold_back_timers() {
    let step = json!({"reach": {"id": "b", "start": [], "until": {"down-at-least": 1}, "solution": []}});
    let mut hand_in = play(&step, &["crash n1"]);
    let run = &mut hand_in["steps"]["b"]["run"];
    (run["automatic"], run["marks"], run["acts"][0]["at-us"]) = (false.into(), json!([]), 5_000_000.into());
    assert_grade(&step, &hand_in, "NoReplay");
}

#[test]
fn a_run_only_counts_with_the_students_own_seed() {
    let step = json!({"reach": {"id": "b", "any-seed": true, "start": [], "until": {"leader": {}}, "solution": []}});
    let mut hand_in = play(&step, &["crash n1"]);
    assert_grade(&step, &hand_in, "Solved");
    hand_in["name"] = "Bob".into();
    assert_grade(&step, &hand_in, "NoReplay: The run has the wrong cluster or seed");
}

#[test]
fn the_check_finds_a_step_that_depends_on_its_seed() {
    let problems = |id: &str| {
        let json = file("starter/my-lesson/lesson.json").replace(id, &format!("{id} \"any-seed\": true,"));
        check_json(&json).iter().map(say).collect::<Vec<_>>().join("\n")
    };
    assert_eq!(problems("\"bring-it-back\","), "");
    assert!(problems("\"leader-crashes\",").contains(": with seed "));
}

#[test]
fn the_check_reports_every_kind_of_problem_at_once() {
    let json = file("starter/my-lesson/lesson.json")
        .replace("no-leader\": {}", "king\": {}")
        .replace("\"restart\"]", "\"reboot\"]");
    assert_eq!(check_json(&json).len(), 2);
    let mut bundle = Bundle::new(json);
    let extra = "[[n9]] {{Ping}} [a](#/glossary/nothing) [b](#/glossary/quorum) [c](javascript:x)";
    bundle.add_text("en.md", &(file("starter/my-lesson/en.md") + extra));
    let problems = check_texts(&bundle, &Glossary::parse(&file("glossary/en.json")).expect("it's valid"));
    assert_eq!(problems.len(), 4, "{problems:#?}");
}

#[test]
fn a_step_can_only_hide_what_the_cards_show() {
    let json = file("starter/my-lesson/lesson.json");
    let mut lesson: Value = serde_json::from_str(&json).expect("it's JSON");
    let step = lesson["steps"][0].as_object_mut().and_then(|step| step.values_mut().next()).expect("it has a step");
    step["hides"] = json!(["term", "election", "details", "trem"]);
    let mut bundle = Bundle::new(lesson.to_string());
    bundle.add_text("en.md", &file("starter/my-lesson/en.md"));
    let problems = check_texts(&bundle, &Glossary::parse(&file("glossary/en.json")).expect("it's valid"));
    assert!(matches!(&problems[..], [only] if only.contains("hides “trem”")), "{problems:#?}");
}

/// The steps are played in order, so each one starts among the branches of those before it.
#[test]
fn every_solution_on_the_site_earns_its_point() {
    for folder in guided_folders().iter().filter(|folder| !lesson(folder).runs_programs()) {
        let (json, lesson) = (file(&format!("{folder}/lesson.json")), lesson(folder));
        let id = &lesson.id;
        let (mut lab, mut hand_in) = (quorum_tests::engine(), HandIn::new(id));
        hand_in.edition = lesson.edition();
        let seed = lesson.has_student_seeds().then(|| hand_in.seed_in(&lesson));
        lab.ask(Command::OpenLesson(LessonSource { seed, ..LessonSource::new(id, &json) })).expect("it opens");
        for (index, step) in (0..).zip(&lesson.steps) {
            lab.ask(Command::Step { index }).and_then(|_| lab.ask(Command::Solve)).expect("it can be solved");
            assert_eq!(attempt(&mut lab), None, "a run that was only shown can't be handed in");
            let run = lab.save();
            if step.is_replayed() {
                hand_in.add(step.id(), StepWork { run: run.parse().ok(), ..StepWork::default() });
            }
        }
        let grade = grade(&json, &hand_in.write()).expect("it's valid");
        assert_eq!(grade.count(&StepGrade::Solved), hand_in.steps.len(), "{id}: {grade:?}");
    }
}

#[test]
fn an_earlier_attempt_does_not_change_how_a_step_starts() {
    let step = with(two_leaders(), "start", json!([{"run-for-ms": 5}, {"act": "crash n1"}]));
    let mut json: Value = one_step_lesson(two_leaders()).parse().expect("JSON");
    json["steps"] = json!([two_leaders(), with(step, "id", "c".into())]);
    let (mut lab, _) = crate::start(Command::OpenLesson(LessonSource::new("one", json.to_string())));
    lab.ask(Command::Act { label: "crash n2".to_owned() }).expect("n2 is up");
    assert_eq!(lab.ask(Command::Step { index: 1 }).expect("it starts").clock.event_us, 5_000);
}

#[test]
fn later_work_replaces_neither_a_first_answer_nor_a_solution() {
    let work =
        |run: u8, done, right| StepWork { done, right: Some(right), run: Some(run.into()), ..StepWork::default() };
    let mut hand_in = HandIn::new("one");
    for new in [work(1, false, false), work(2, true, true), work(3, false, true)] {
        hand_in.add("b", new);
    }
    assert_eq!(hand_in.steps["b"], work(2, true, false));
}

#[test]
fn a_copy_for_students_has_the_text_but_no_solutions() {
    for id in curriculum().lessons() {
        let mut bundle = Bundle::new(file(&format!("{id}/lesson.json")));
        bundle.add_text("en.md", file(&format!("{id}/en.md")).trim_end());
        ["key.md", "ta-notes.md"].iter().for_each(|file| bundle.add_text(file, "secret"));
        assert_eq!(bundle.texts.len(), 1);
        let copy = Bundle::new(student_copy(&bundle.single_file()));
        assert_eq!(copy.texts, bundle.texts);
        for step in Lesson::parse(&copy.json).expect("it's a lesson").steps {
            assert!(!matches!(step.script(), Some(("solution", [_, ..]))), "{id}");
            assert!(!matches!(step.ask, quorum_lesson::StepTask::Break { search: Some(_), .. }), "{id}");
        }
    }
}

#[test]
fn a_name_cannot_become_a_formula_or_another_row() {
    let (json, mut hand_in) = (one_step_lesson(two_leaders()), play(&two_leaders(), &SOLUTION));
    hand_in["name"] = " =SUM(\"a\"),\n9".into();
    let files = [GradedFile { file: "a.json".to_owned(), grade: grade(&json, &hand_in.to_string()) }];
    let csv = Gradebook { lesson: &Lesson::parse(&json).expect("a lesson"), files: &files }.csv();
    assert_eq!(csv.lines().skip(1).collect::<Vec<_>>(), [r#""'=SUM(""a""),9","a.json","1","0","","","solved""#]);
}

/// The fuzzer starts from this file. If it no longer replayed, the fuzzer wouldn't get far.
#[test]
fn the_sample_hand_in_is_solved() {
    let sample = file("../tests/fuzz/seeds/hand-ins/solved.json");
    let grade = grade(&file("starter/my-lesson/lesson.json"), &sample).expect("it's valid");
    assert_eq!(grade.steps, [StepGrade::RightAnswer, StepGrade::Solved]);
}

#[test]
fn a_step_is_open_again_if_its_task_has_changed() {
    let task = |json: &str| StepWork { task: quorum_lesson::task_digest(json, 0, None), ..StepWork::default() };
    let (json, mut hand_in) = (one_step_lesson(two_leaders()), HandIn::new("one"));
    hand_in.add("b", StepWork { done: true, ..task(&json) });
    hand_in.add("b", task(&student_copy(&json)));
    assert!(hand_in.steps["b"].done);
    hand_in.add("b", task(&one_step_lesson(with(two_leaders(), "budget", json!({"cuts": 3})))));
    assert!(!hand_in.steps["b"].done);
}

#[test]
fn a_crash_cannot_hide_a_forbidden_request() {
    let until = json!({"down": {"node": "c1"}});
    let step = json!({"reach": {"id": "b", "cluster": {"clients": 1}, "start": [], "until": until, "solution": []}});
    let hand_in = play(&step, &["crash after 1 of invoke c1 put x 1"]);
    assert_grade(&step, &hand_in, "Solved");
    assert_grade(&with(step, "controls", json!(["crash"])), &hand_in, "NotSolved: This step doesn’t allow");
}
