//! Checks lessons that are played on the board.

use quorum_game::{AnyBoard, Fault, Game};
use quorum_lesson::{Lesson, LessonFault};
use quorum_sim::ProtocolInfo;

use crate::{revision, tables};

/// Says where in the lesson a step's fault is.
pub fn fault_in(lesson: &Lesson, (index, Fault { field, problem }): (usize, Fault)) -> LessonFault {
    LessonFault::new(format!("{}.{field}", lesson.place_of(index)), problem)
}

/// The first fault of each step.
pub fn check(protocol: &'static ProtocolInfo, board: AnyBoard, lesson: &Lesson, game: &Game) -> Vec<LessonFault> {
    let indexes = || 0..lesson.steps.len();
    // Steps use each other's positions, so all limits have to hold before anything is searched.
    let misshapen: Vec<_> = indexes().filter_map(|index| lesson.check_step_shape(index).err()).collect();
    if !misshapen.is_empty() {
        return misshapen;
    }
    let check = |index| game.check(board, index).and_then(|()| tables::check(protocol, board, game, index));
    let faults = indexes().filter_map(|index| Some(fault_in(lesson, (index, check(index).err()?))));
    faults.chain(lesson.revision.iter().filter_map(|revision| revision::check(board, game, revision).err())).collect()
}
