//! Finishes every lesson through the engine, with only the controls that the page offers at each moment.
//!
//! The lesson check plays a solution as a script, which can do more than a learner. It can't reject such solutions,
//! because it has accepted them in a release. The lessons on the site have to pass both.

mod controls;
mod learner;
mod mistakes;
mod ways;

use std::collections::BTreeSet;

use quorum_lesson::{Lesson, Step};
use quorum_scene::{Command, LessonSource};
use quorum_tests::plan::plans;

use super::{curriculum, file, guided_folders, lesson, source};
use learner::Learner;

/// Walks through the steps that `is_wanted` accepts, and returns what went wrong in each. `seed` is the student's.
fn walk(json: &str, seed: Option<u64>, mut is_wanted: impl FnMut(&Step) -> bool) -> Vec<String> {
    let lesson = Lesson::parse(json).unwrap_or_else(|fault| panic!("{fault}"));
    let lesson = seed.into_iter().fold(lesson, Lesson::with_seed);
    let mut learner = Learner::open(LessonSource { seed, ..LessonSource::new(&lesson.id, json) });
    let mut failures = Vec::new();
    for (index, (step, plan)) in (0..).zip(lesson.steps.iter().zip(plans(&lesson))) {
        if is_wanted(step) {
            let opened = if index > 0 { learner.ask(Command::Step { index }) } else { Ok(()) };
            let why = opened.and_then(|()| learner.finish(&step.ask, &plan)).err();
            failures.extend(why.map(|why| format!("{}, step {}: {why}", lesson.id, step.id())));
        }
    }
    failures
}

#[test]
fn a_learner_can_finish_every_lesson() {
    let mut failures = Vec::new();
    for folder in guided_folders() {
        let lesson = lesson(&folder);
        // The lesson check runs the labs' solutions.
        if !lesson.runs_programs() && !lesson.has_variations() {
            failures.extend(walk(&source(&folder), lesson.has_student_seeds().then_some(0), |_| true));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn a_learner_can_finish_the_problem_sets_of_some_students() {
    walk_problem_sets(5);
}

#[test]
#[ignore = "it takes a quarter of a minute"]
fn a_learner_can_finish_the_problem_sets_of_many_students() {
    walk_problem_sets(200);
}

fn walk_problem_sets(students: u64) {
    let mut failures = Vec::new();
    for set in super::problems::problem_sets().into_iter().filter(|set| super::is_wanted(&set.id)) {
        let (json, mut seen) = (source(&set.id), BTreeSet::new());
        let name = |step: &Step| format!("{} {:?} {:?}", step.id(), step.frame.start, step.ask);
        for seed in 0..students {
            if set.clone().with_seed(seed).steps.iter().any(|step| !seen.contains(&name(step))) {
                failures.extend(walk(&json, Some(seed), |step| seen.insert(name(step))));
            }
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}
