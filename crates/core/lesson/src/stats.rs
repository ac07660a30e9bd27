//! How much of a lesson is play: its presses, and the decisions among them.

use quorum_board::Stats;

use crate::{
    any_protocol::AnyProtocol,
    format::{Lesson, LessonFault, Move, Step, StepTask},
    games::fault_in,
};

/// Counts the presses on the shortest way through a lesson that passes the check. A game is played for that.
///
/// # Errors
/// If a game can't be set up.
pub fn stats(protocol: &AnyProtocol, lesson: &Lesson) -> Result<Stats, LessonFault> {
    let Some(game) = lesson.game() else { return Ok(stats_of_steps(lesson)) };
    game.stats(protocol.board()?).map_err(|fault| fault_in(lesson, fault))
}

/// The same for a lesson that isn't a game. This follows from its steps, and leaves out the presses that only turn a page
/// of its text.
pub fn stats_of_steps(lesson: &Lesson) -> Stats {
    let mut stats = Stats::default();
    for step in &lesson.steps {
        let (decisions, others) = presses(step);
        stats.decisions += decisions as u32;
        // Time stops at each note, and one more press leaves the step.
        stats.presses += (decisions + others + step.frame.notes.len() + 1) as u32;
    }
    stats
}

/// The decisions in a step's task, and its other presses.
fn presses(step: &Step) -> (usize, usize) {
    match &step.ask {
        StepTask::Reach { solution, .. } | StepTask::Break { solution, .. } => {
            let acts = solution.iter().filter(|one| matches!(one, Move::Act(_))).count();
            (step.par().map_or(acts, |par| par as usize), solution.len() - acts)
        }
        StepTask::Quiz { .. } | StepTask::Turn { .. } | StepTask::Write { .. } => (1, 0),
        StepTask::Predict { .. } | StepTask::Fix { .. } => (1, 1),
        StepTask::Watch { .. } | StepTask::Do { .. } | StepTask::Search { .. } | StepTask::Board(_) => (0, 1),
    }
}
