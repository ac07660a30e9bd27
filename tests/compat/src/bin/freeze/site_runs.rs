//! Freezes the runs that come with the release: the recordings of violations, and the solutions of the site's lessons.

use std::{fs, path::PathBuf};

use quorum_compat::{Release, SOLVED, VIOLATIONS, repository, site_lesson};
use quorum_lesson::{HandIn, Lesson, StepWork};
use quorum_lesson_runner::{BoundLesson, play};
use quorum_sim::Recording;
use serde_json::{Value, json};

use crate::{freezer::Freezer, games};

pub fn freeze(freezer: &Freezer) {
    let files =
        entries(repository("crates/protocols")).into_iter().flat_map(|family| entries(family.join("violations")));
    let recordings = files.filter_map(|file| fs::read_to_string(file).ok()?.parse::<Value>().ok());
    write_new_lines(freezer, VIOLATIONS, recordings.map(|recording| recording.to_string()));

    let lessons =
        entries(repository("lessons")).into_iter().filter_map(|folder| site_lesson(folder.file_name()?.to_str()?));
    write_new_lines(
        freezer,
        SOLVED,
        lessons.filter_map(|(lesson, _)| solved(lesson, "Student 0")).map(|work| json!(work).to_string()),
    );
}

fn entries(folder: PathBuf) -> Vec<PathBuf> {
    let mut paths: Vec<_> = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

/// Leaves out the lines that an earlier release has.
fn write_new_lines(freezer: &Freezer, file: &str, lines: impl Iterator<Item = String>) {
    let earlier: String = Release::all().iter().flat_map(|release| release.lines(file)).collect();
    freezer.write(file, &lines.filter(|line| !earlier.contains(line)).map(|line| line + "\n").collect::<String>());
}

/// A hand-in with the solution of each step that the grader replays. `None` if there's no such step.
pub fn solved(lesson: Lesson, name: &str) -> Option<HandIn> {
    let protocol = quorum_protocols::jobs().protocol(&lesson.scenario.protocol)?.clone();
    let mut work = HandIn { name: name.to_owned(), edition: lesson.edition(), ..HandIn::new(&lesson.id) };
    let seed = work.seed_in(&lesson);
    let lesson = lesson.with_seed(seed);
    if lesson.is_game() {
        games::solve(&lesson, &mut work);
        return Some(work);
    }
    let bound = BoundLesson::new(protocol.clone(), lesson.clone()).expect("the site's lessons are valid");
    for (step, _) in bound.steps.iter().zip(&lesson.steps).filter(|(_, step)| step.is_replayed()) {
        let mut history = protocol.start(&step.scenario).expect("the site's lessons are valid");
        for script in [step.start.as_ref()?, &step.task.script()] {
            play(script, &mut history).expect("the site's solutions work");
        }
        let run = Some(json!(Recording::of(&history)));
        work.add(&step.id, StepWork { done: true, run, ..StepWork::default() });
    }
    (!work.steps.is_empty()).then_some(work)
}
