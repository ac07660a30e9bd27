//! Freezes the problems that names pick, and a solved hand-in for each of the site's problem sets.

use std::{env, fs};

use quorum_compat::{Check, repository};
use quorum_lesson::{HandIn, Lesson, Move, StepWork};
use quorum_sim::link::pack;
use serde_json::{Value, json};

use crate::{freezer::Freezer, lessons::PROBLEM_SET};

const NAMES: [&str; 8] = ["Ada Lovelace", "ada lovelace", "Lovelace, Ada", "Bob", "Zoë O’Neil", "李雷", "x", "1815"];

pub fn freeze(freezer: &mut Freezer) {
    let names = NAMES.map(str::to_owned).into();
    freezer.checks.push(Check::Variations { lesson: format!("lessons/{PROBLEM_SET}"), names });
    let folders = fs::read_dir(repository("lessons")).expect("the folder exists").flatten();
    let files = folders.flat_map(|folder| fs::read_to_string(folder.path().join("lesson.json")));
    let mut sets: Vec<Lesson> = files.flat_map(|json| Lesson::parse(&json)).filter(Lesson::has_variations).collect();
    sets.sort_by(|one, other| one.id.cmp(&other.id));
    for (set, name) in sets.into_iter().zip(NAMES.iter().cycle()) {
        let mut work = HandIn { name: (*name).to_owned(), edition: set.edition(), ..HandIn::new(&set.id) };
        let seed = work.seed_in(&set);
        let set = set.with_seed(seed);
        for (index, step) in set.steps.iter().enumerate().filter(|(_, step)| step.is_replayed()) {
            work.add(step.id(), StepWork { done: true, run: Some(solve(freezer, &set, index)), ..StepWork::default() });
        }
        let hand_ins = format!("hand-ins/built-in/{}.link", set.id);
        freezer.write(&hand_ins, &format!("#/grade/{}\n", pack(&work.write())));
        freezer.checks.push(Check::Gradebook { hand_ins, lesson: None });
    }
}

/// Records a step's start and solution with the command line, which has every family.
fn solve(freezer: &Freezer, set: &Lesson, index: usize) -> Value {
    let file = env::temp_dir().join(format!("quorum-freeze-{}.json", std::process::id()));
    let (path, step) = (file.to_str().expect("the path is text"), &set.steps[index]);
    fs::write(&file, json!(set.scenario_of(index)).to_string()).expect("a temporary file");
    let (mut now, mut args) = (0, Vec::from(["record", path, "--out", path].map(str::to_owned)));
    for one in step.frame.start.iter().flatten().chain(step.script().expect("a puzzle has a solution").1) {
        match one {
            Move::Act(label) => args.push(format!("--act={now}us {label}")),
            Move::RunForMs(ms) => now += 1_000 * ms,
            Move::RunForUs(us) => now += us,
            // This only ends solutions, and the grader ignores what happens after the goal.
            Move::RunUntil(_) => now += 1_000_000,
            other => panic!("{}: the command line can't record {other:?}", set.id),
        }
    }
    args.push(format!("--until={now}us"));
    freezer.print(&args.iter().map(String::as_str).collect::<Vec<_>>());
    let recording = serde_json::from_str(&fs::read_to_string(&file).expect("it was recorded")).expect("JSON");
    fs::remove_file(&file).expect("a temporary file");
    recording
}
