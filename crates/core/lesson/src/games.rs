//! Checks and grades lessons that are played on the board.

use quorum_board::{AnyBoard, Fault, Game};
use quorum_kernel::Text;

use crate::{
    format::{Lesson, LessonFault},
    grade::StepGrade,
    hand_in::StepWork,
};

/// Says where in the lesson a step's fault is.
pub fn fault_in(lesson: &Lesson, (index, Fault { field, problem }): (usize, Fault)) -> LessonFault {
    LessonFault::new(format!("{}.{field}", lesson.place_of(index)), problem)
}

/// The first fault of each step.
pub fn check(board: AnyBoard, lesson: &Lesson, game: &Game) -> Vec<LessonFault> {
    let indexes = || 0..lesson.steps.len();
    // Steps use each other's positions, so all limits have to hold before anything is searched.
    let misshapen: Vec<_> = indexes().filter_map(|index| lesson.check_step_shape(index).err()).collect();
    if !misshapen.is_empty() {
        return misshapen;
    }
    indexes().filter_map(|index| Some(fault_in(lesson, (index, game.check(board, index).err()?)))).collect()
}

/// Replays the moves in a level that can be won. Everything else is self-reported.
pub fn grade(board: AnyBoard, lesson: &Lesson, index: usize, work: &StepWork) -> Result<StepGrade, LessonFault> {
    let Some(game) = lesson.game().filter(|_| lesson.steps[index].is_graded()) else {
        return Ok(match work.right {
            Some(true) => StepGrade::RightAnswer,
            Some(false) => StepGrade::WrongAnswer(work.first_answer.clone()),
            None if work.done => StepGrade::Done,
            None => StepGrade::Missing,
        });
    };
    let Some(moves) = work.moves() else { return Ok(StepGrade::Missing) };
    let attempt = game.arena(board, index).map_err(|fault| fault_in(lesson, (index, fault)))?.attempt(&moves);
    Ok(match moves.get(attempt.moves.len()) {
        _ if attempt.is_won => StepGrade::Solved,
        Some(label) => {
            let why = Text::new("grade-no-move").with("number", attempt.moves.len() + 1).with("label", label.as_str());
            StepGrade::NoReplay(why.shortened())
        }
        None => StepGrade::NotSolved(Text::new("grade-not-won")),
    })
}
