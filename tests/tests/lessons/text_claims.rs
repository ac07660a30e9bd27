//! Checks what only a lesson's text says, such as which server wins an election. The claims are in `tests/claims/ID.json`.

use std::fs;

use quorum_lesson::{Cluster, Lesson};
use quorum_lesson_runner::{BoundLesson, play};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{file, folder, guided, lesson};

/// Words of a lesson, and a run that shows them to be true.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Claim {
    /// The words, as they stand in `en.md`.
    says: String,
    /// The ID of a step that has a `start`. In a `turn` step, list the moves.
    step: String,
    /// The ID of a fix that changes the step's cluster.
    fix: Option<String>,
    /// The moves after its start. If left out, its own moves, or its solution up to the win, where the page stops.
    moves: Option<Vec<Value>>,
    /// More moves after those.
    #[serde(default)]
    after: Vec<Value>,
    /// The condition that's true at the end.
    then: Value,
}

pub fn bind(lesson: Lesson) -> Result<BoundLesson, String> {
    let protocol = quorum_protocols::jobs().protocol(&lesson.scenario.protocol).cloned().expect("it's listed");
    BoundLesson::new(protocol, lesson).map_err(|fault| fault.to_string())
}

fn on_one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn cluster_of_fix(lesson: &Value, id: &str) -> Option<Cluster> {
    let mut fixes = lesson["steps"].as_array()?.iter().filter_map(|step| step["fix"]["fixes"].as_array()).flatten();
    Cluster::deserialize(&fixes.find(|fix| fix["id"] == id)?["cluster"]).ok()
}

/// `home` is the folder of the lesson.
fn check(home: &str, claim: Claim) -> Result<(), String> {
    if !on_one_line(&file(&format!("{home}/en.md"))).contains(&on_one_line(&claim.says)) {
        return Err("en.md doesn't have these words".to_owned());
    }
    let source: Value = file(&format!("{home}/lesson.json")).parse().map_err(|why| format!("{why}"))?;
    let mut steps =
        source["steps"].as_array().into_iter().flatten().filter_map(|step| step.as_object()?.values().next());
    let step =
        steps.find(|step| step["id"] == claim.step && step["start"].is_array()).ok_or("no such step has a start")?;
    let mut own = step["solution"].as_array().or(step["moves"].as_array()).cloned().unwrap_or_default();
    own.extend(step.get("until").filter(|_| step["solution"].is_null()).map(|until| json!({"run-until": until})));
    let ends_with_win = step["solution"].is_array() && claim.moves.is_none() && claim.after.is_empty();
    let moves = [claim.moves.unwrap_or(own), claim.after].concat();
    let cluster = step.get("cluster").cloned().unwrap_or(json!({}));
    let step = json!({"reach": {"id": "claim", "cluster": cluster, "start": step["start"], "solution": moves, "until": claim.then}});
    let json = json!({"format": 1, "id": source["id"], "minutes": 1, "scenario": source["scenario"], "steps": [step]});
    let bound = bind(Lesson::parse(&json.to_string()).map_err(|fault| fault.to_string())?)?;
    let step = &bound.steps[0];
    let scenario = match claim.fix {
        Some(fix) => cluster_of_fix(&source, &fix).ok_or("there's no such fix")?.of(&step.scenario),
        None => step.scenario.clone(),
    };
    let mut history = bound.protocol.start(&scenario).map_err(|why| why.to_string())?;
    play(step.start.as_deref().unwrap_or_default(), &mut history).map_err(|why| why.to_string())?;
    let start = history.index();
    play(&step.task.script(), &mut history).map_err(|why| why.to_string())?;
    if ends_with_win {
        let index = lesson(home).steps.iter().position(|step| step.id() == claim.step).expect("it was found above");
        let puzzle = bind(lesson(home))?.steps.swap_remove(index).task;
        for event in start..=history.index() {
            history.seek(event);
            if puzzle.is_solved_in(history.run()) {
                break;
            }
        }
    }
    if step.task.is_solved_in(history.run()) { Ok(()) } else { Err("the condition is false at the end".to_owned()) }
}

#[test]
fn what_a_lessons_text_says_is_true_of_its_runs() {
    let mut problems = Vec::new();
    for home in &guided() {
        let id = lesson(home).id;
        // A problem set's text is about no run in particular, and a lab's is about the learner's code.
        let needs_claims = !lesson(home).has_variations() && !lesson(home).runs_programs();
        let json = fs::read_to_string(folder().join(format!("../tests/claims/{id}.json")));
        match serde_json::from_str::<Vec<Claim>>(json.as_deref().unwrap_or("[]")) {
            Ok(claims) if claims.is_empty() && needs_claims => problems.push(format!("{id}: it has no claims")),
            Ok(claims) => problems.extend(claims.into_iter().filter_map(|claim| {
                let says = claim.says.clone();
                check(home, claim).err().map(|why| format!("{id}, “{says}”: {why}"))
            })),
            Err(why) => problems.push(format!("{id}: {why}")),
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_false_claim_is_found() {
    let claim = |says: &str, sold: u32| {
        let claim =
            json!({"says": says, "step": lesson("editions/2/what-can-go-wrong").steps[0].id(), "then": {"sold": sold}});
        check("editions/2/what-can-go-wrong", serde_json::from_value(claim).expect("it's a claim"))
    };
    assert_eq!(claim("Ada", 2), Ok(()));
    assert_eq!(claim("Ada", 3), Err("the condition is false at the end".to_owned()));
    assert_eq!(claim("Zoe", 2), Err("en.md doesn't have these words".to_owned()));
}
