//! A prediction's answer is whatever its run shows. So a change to a protocol can silently contradict the lesson's text.

use std::fmt::Write;

use quorum_lesson::{Lesson, StepTask};
use quorum_scene::{Command, TaskView};
use quorum_testing::files::check_golden;
use quorum_tests::Ask;

use super::{guided_folders, lesson};

#[test]
fn no_prediction_changes_its_answer() {
    let mut answers = String::new();
    for folder in guided_folders().iter().filter(|folder| !lesson(folder).runs_programs()) {
        let Lesson { id, steps, .. } = lesson(folder);
        let (mut engine, _) = super::traces::open_folder(folder);
        for (index, step) in (0..).zip(&steps) {
            let StepTask::Predict { answers: choices, .. } = &step.ask else { continue };
            engine.ask(Command::StartAt { index }).expect("the step opens");
            engine.ask(Command::Choose { answer: choices[0].id.clone() }).expect("it's an answer");
            let mut scene = engine.ask(Command::Go).expect("the moves start");
            let answer = (0..100).find_map(|_| {
                scene = engine.ask(Command::Advance { to_us: scene.clock.now_us + 1_000_000 }).expect("time passes");
                let TaskView::Predict { verdict, .. } = &scene.lesson.as_ref()?.task else { return None };
                Some(verdict.as_ref()?.correct_answer.clone())
            });
            writeln!(answers, "{id} {} {}", step.id(), answer.expect("the moves end")).expect("a string");
        }
    }
    check_golden("tests/lessons/predictions.txt", &answers, "UPDATE_GOLDENFILES");
}
