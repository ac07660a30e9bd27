//! An earlier edition's text was true of its runs when it was released. It stays true for as long as the runs stay the same.

use std::{collections::BTreeMap, fmt::Write};

use quorum_lesson::{edition_folder, task_digest};
use quorum_lesson_runner::{begin_in, play};
use quorum_testing::files::check_golden;

use super::{curriculum, file, lesson, text_claims::bind};

/// A digest of all events in the starts and solutions of an edition's steps.
fn digest_of_runs(folder: &str) -> u64 {
    if lesson(folder).is_game() {
        let (game, board) = super::games::game(folder);
        let ways = (0..game.steps.len()).map(|index| game.shortest_way(board, index).expect(folder));
        return quorum_kernel::digest(&format!("{:?}", Vec::from_iter(ways)));
    }
    let bound = bind(lesson(folder)).unwrap_or_else(|why| panic!("{folder}: {why}"));
    let mut history = bound.protocol.start(&bound.lesson.scenario).expect("a valid scenario");
    let mut chains = Vec::new();
    for step in &bound.steps {
        // A step without a start continues the run.
        if let Some(start) = &step.start {
            begin_in(&step.scenario, &mut history).expect("a valid scenario");
            play(start, &mut history).unwrap_or_else(|why| panic!("{folder}, {}: {why}", step.id));
        }
        step.run_to_turn(&mut history).unwrap_or_else(|why| panic!("{folder}, {}: {why}", step.id));
        play(&step.task.script(), &mut history).unwrap_or_else(|why| panic!("{folder}, {}: {why}", step.id));
        chains.push(history.run().chain());
    }
    quorum_kernel::digest(&chains)
}

/// The digest of each step's task, by the step's ID.
fn tasks(folder: &str) -> BTreeMap<String, Option<u32>> {
    let json = file(&format!("{folder}/lesson.json"));
    let steps = (0..).zip(lesson(folder).steps);
    steps.map(|(index, step)| (step.id().to_owned(), task_digest(&json, index, None))).collect()
}

/// If a digest changes, play that edition and read its text again.
#[test]
fn the_runs_of_earlier_editions_stay_the_same() {
    let mut digests = String::new();
    for id in curriculum().lessons() {
        let current = tasks(id);
        for folder in (1..lesson(id).edition()).map(|edition| edition_folder(id, edition)) {
            writeln!(digests, "{folder} {:016x}", digest_of_runs(&folder)).expect("a string");
            for (step, task) in tasks(&folder) {
                let is_same = current.get(&step).is_none_or(|now| *now == task);
                assert!(is_same, "{id}: {step} has another task. Give it a new ID");
            }
        }
    }
    check_golden("tests/lessons/editions.txt", &digests, "UPDATE_GOLDENFILES");
}
