//! The steps that the lesson editor writes pass the check, also as a part of their lesson.

use quorum_checker::search_job::SearchResult;
use quorum_kernel::Text;
use quorum_lesson::author::{Answer, Choices, Goal, Predicate, Request, Work};
use quorum_protocols::{Family, families::All};
use quorum_scene::Command;
use quorum_tests::Ask;
use quorum_text::say;
use serde_json::{Value, json};

use super::file;

fn ask(lesson: &Value, step: usize, work: Work) -> Result<Answer, Text> {
    thread_local!(static SCHEMA: Value = file("lesson.schema.json").parse().expect("JSON"));
    let protocol = All::IDS.iter().position(|id| lesson["scenario"]["protocol"] == *id).expect("a protocol");
    let predicates = SCHEMA.with(|schema| Predicate::all(schema, protocol));
    quorum_dispatch::author(&Request { lesson: lesson.clone(), step, predicates, work })
}

fn try_step(lesson: &Value, step: usize, work: Work) -> Result<Value, Text> {
    let Answer::Step(step) = ask(lesson, step, work)? else { panic!("it answers with a step") };
    Ok(step)
}

fn step(lesson: &Value, index: usize, work: Work) -> Value {
    try_step(lesson, index, work.clone()).unwrap_or_else(|why| panic!("{work:?}: {}", say(&why)))
}

fn choices(lesson: &Value, step: usize) -> Choices {
    let Ok(Answer::Choices(choices)) = ask(lesson, step, Work::Choices) else { panic!("there are choices") };
    *choices
}

pub(super) fn lesson_of(scenario: &Value, steps: &[&Value]) -> Value {
    let mut lesson = json!({ "format": 1, "id": "draft", "minutes": 5, "scenario": scenario, "steps": steps });
    for (index, step) in lesson["steps"].as_array_mut().expect("a list").iter_mut().enumerate() {
        step.as_object_mut().expect("a step").values_mut().for_each(|it| it["id"] = format!("step-{index}").into());
    }
    lesson
}

/// Plays in the sandbox. Each action happens at its time in microseconds, and the run ends at `end_us`.
fn played(scenario: &Value, actions: &[(u64, &str)], end_us: u64) -> Work {
    let (mut lab, _) = crate::start(Command::Open(serde_json::from_value(scenario.clone()).expect("a scenario")));
    for (to_us, label) in actions {
        lab.ask(Command::Advance { to_us: *to_us }).expect("time passes");
        lab.ask(Command::Act { label: (*label).to_owned() }).expect("it's possible");
    }
    lab.ask(Command::Advance { to_us: end_us }).expect("time passes");
    Work::FromRun(lab.save())
}

pub(super) fn shop() -> Value {
    let network = json!({ "default": { "latency-us": 40_000, "jitter-us": 0 } });
    json!({ "protocol": "rpc", "servers": 1, "clients": 1, "seed": "1", "mutant": "forgets-calls", "network": network })
}

/// The customer pays twice. The pause has nothing to do with that.
fn pay_twice() -> Value {
    let actions = [(0, "invoke c1 buy"), (3_000, "pause n1"), (7_000, "resume n1"), (51_234, "drop n1>c1 Reply#1")];
    step(&lesson_of(&shop(), &[]), 0, played(&shop(), &actions, 900_000))
}

pub(super) fn assert_passes(lesson: &Value) {
    assert_eq!(Vec::from_iter(quorum_dispatch::check_json(&lesson.to_string()).iter().map(say)), [""; 0], "{lesson}");
}

#[test]
fn a_run_with_needless_moves_at_odd_times_becomes_a_puzzle_with_the_shortest_solution() {
    let puzzle = pay_twice();
    let own = &puzzle["break"];
    assert_eq!((&own["property"], &own["par"]), (&json!("at-most-once"), &json!(1)), "{own}");
    assert_eq!((&own["start"][0], &own["puzzle"]["hold"]), (&json!({ "act": "invoke c1 buy" }), &json!(["Reply"])));
    let lesson = lesson_of(&shop(), &[&puzzle]);
    assert_passes(&lesson);
    assert_eq!(quorum_dispatch::solve(&lesson.to_string())[0].warnings, []);
}

#[test]
fn each_kind_of_step_can_be_made_from_a_puzzle() {
    let puzzle = pay_twice();
    let added = ["fix", "predict", "do", "watch", "turn", "hunt", "reach"]
        .map(|kind| step(&lesson_of(&shop(), &[&puzzle]), 0, Work::Add(kind.to_owned())));
    assert_passes(&lesson_of(&shop(), &Vec::from_iter([&puzzle].into_iter().chain(&added))));
    let fixes = added[0]["fix"]["fixes"].as_array().expect("fixes");
    let holding = Vec::from_iter(fixes.iter().filter(|fix| fix["holds"] == true).map(|fix| &fix["cluster"]));
    assert!(fixes.len() > 1 && holding == [&json!({ "mutant": null })], "{fixes:?}");
}

#[test]
fn a_changed_fix_is_judged_again() {
    let puzzle = pay_twice();
    let mut fix = step(&lesson_of(&shop(), &[&puzzle]), 0, Work::Add("fix".to_owned()));
    let fixes = &mut fix["fix"]["fixes"];
    (fixes[0]["cluster"], fixes[1]["cluster"]) = (json!({ "options": { "timeout": 300 } }), json!({ "mutant": null }));
    let settled = step(&lesson_of(&shop(), &[&puzzle, &fix]), 1, Work::Settle);
    assert_eq!([0, 1].map(|index| settled["fix"]["fixes"][index]["holds"] == true), [false, true]);
    assert_passes(&lesson_of(&shop(), &[&puzzle, &settled]));
}

#[test]
fn the_start_and_the_goal_can_be_changed() {
    let mut lesson = lesson_of(&shop(), &[&pay_twice()]);
    lesson["steps"][0]["break"]["views"] = json!(["space-time"]);
    let offered = choices(&lesson, 0);
    let (twice, once) = (Goal::Reach(json!({ "sold": 2 })), Goal::Reach(json!({ "sold": 1 })));
    assert!(offered.goals.contains(&twice) && !offered.goals.contains(&once), "{offered:?}");
    assert!(offered.facts.contains(&"n1 sold".to_owned()) && offered.setup == 1, "{offered:?}");
    lesson["steps"][0] = step(&lesson, 0, Work::Change { setup: None, goal: Some(twice) });
    lesson["steps"][0] = step(&lesson, 0, Work::Change { setup: Some(0), goal: None });
    let own = &lesson["steps"][0]["reach"];
    assert_eq!((&own["until"], &own["par"]), (&json!({ "sold": 2 }), &json!(2)), "{own}");
    assert_eq!((&own["id"], &own["views"]), (&json!("step-0"), &json!(["space-time"])));
    assert_passes(&lesson);
}

#[test]
fn a_new_kind_of_move_can_lower_par_and_a_missing_one_is_reported() {
    let mut lesson: Value = file("editions/2/what-can-go-wrong/lesson.json").parse().expect("JSON");
    assert_eq!(step(&lesson, 2, Work::Settle), lesson["steps"][2], "a good puzzle stays as it is");
    lesson["steps"][2]["break"]["cluster"]["mutant"] = "forgets-calls".into();
    assert_eq!(step(&lesson, 2, Work::Settle)["break"]["par"], 1);
    lesson["steps"][0]["break"]["controls"] = json!(["restart"]);
    assert_eq!(try_step(&lesson, 0, Work::Settle).map_err(|why| why.id), Err("author-no-win".to_owned()));
}

#[test]
fn a_run_that_breaks_nothing_gets_a_goal_from_the_protocol() {
    let scenario = json!({ "protocol": "raft", "servers": 3, "seed": "4" });
    let base = lesson_of(&scenario, &[]);
    let puzzle = step(&base, 0, played(&scenario, &[(412_345, "crash n1")], 1_000_000));
    assert!(puzzle["reach"]["puzzle"].is_object(), "{puzzle}");
    assert_passes(&lesson_of(&scenario, &[&puzzle]));
    assert!(step(&base, 0, played(&scenario, &[], 300_000))["do"]["until"].is_object());
    assert_eq!(try_step(&base, 0, played(&scenario, &[], 0)).map_err(|why| why.id), Err("author-no-run".to_owned()));
}

#[test]
fn a_step_from_another_cluster_keeps_its_own() {
    let other = json!({ "protocol": "rpc", "servers": 1, "clients": 2, "seed": "9", "options": { "timeout": 500 } });
    let actions = [(0, "invoke c1 buy"), (50_000, "drop n1>c1 Reply#1")];
    let puzzle = step(&lesson_of(&other, &[]), 0, played(&shop(), &actions, 900_000));
    let lesson = quorum_lesson::Lesson::parse(&lesson_of(&other, &[&puzzle]).to_string()).expect("it's valid");
    let (mut scenario, expected) = (lesson.scenario_of(0), serde_json::from_value(shop()).expect("a scenario"));
    assert_ne!(scenario.options.remove("timeout"), Some(500));
    assert_eq!(scenario, expected);
}

/// The step that's made from what a variant's own search finds.
fn from_search(protocol: &str, mutant: &str) -> Option<(Value, Result<Value, Text>)> {
    let mut job = quorum_dispatch::declared(protocol, Some(mutant), 1).expect("a variant");
    job.limits.states = 30_000;
    let mut search = quorum_dispatch::begin(&job).expect("it starts");
    let end = (0..30).find_map(|_| search.advance(1_000, 1).expect("it goes on"));
    let Some(SearchResult::Found(found)) = end else { return None };
    let (scenario, recording) = (json!(found.recording.scenario), json!(found.recording).to_string());
    let step = try_step(&lesson_of(&scenario, &[]), 0, Work::FromRun(recording));
    Some((scenario, step))
}

#[test]
#[ignore = "takes several seconds"]
fn a_run_from_a_search_becomes_a_step_to_break() {
    for (protocol, mutant) in [
        ("rpc", "forgets-in-crash"),
        ("raft", "forgets-vote"),
        ("snapshot", "records-after-marker"),
        ("kafka", "unclean-election"),
        ("orchestrator", "lists-from-cache"),
    ] {
        let (scenario, step) = from_search(protocol, mutant).expect("the search finds the bug");
        let step = step.expect("it makes a step");
        assert!(step["break"].is_object(), "{step}");
        assert_passes(&lesson_of(&scenario, &[&step]));
    }
}
