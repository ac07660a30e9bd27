//! How much of a lesson is play: its presses, and the decisions among them.

use quorum_game::Stats;
use quorum_lesson::{Lesson, LessonFault, Move, Step, StepTask};

use crate::{
    any_protocol::AnyProtocol,
    bound::BoundStep,
    games::fault_in,
    revision,
    solve::board::{Board, Standing},
};

/// A solution that needs more presses isn't followed any further.
const PRESSES_MAX: usize = 200;

/// Counts the presses on the shortest way through a lesson that passes the check. Games and puzzles are played for that.
///
/// # Errors
/// If a game can't be set up.
pub fn stats(protocol: &AnyProtocol, lesson: &Lesson) -> Result<Stats, LessonFault> {
    if let Some(game) = lesson.game() {
        let board = protocol.board()?;
        let costs = lesson.revision.as_ref().map(|it| revision::costs(board, &game, it)).transpose()?;
        let stats = game.stats(board).map_err(|fault| fault_in(lesson, fault))?;
        return Ok(Stats { costs: costs.unwrap_or_default(), ..stats });
    }
    let of_step = |(index, step): (usize, &Step)| {
        let board =
            BoundStep::new(protocol, lesson, index).ok().and_then(|it| Board::new(protocol, it, &step.frame.dials));
        board.map_or_else(|| presses(step), play)
    };
    Ok(total(lesson.steps.iter().enumerate().map(of_step)))
}

/// The same from a lesson's steps alone, without playing them.
pub fn stats_of_steps(lesson: &Lesson) -> Stats {
    total(lesson.steps.iter().map(presses))
}

fn total(steps: impl Iterator<Item = (usize, usize)>) -> Stats {
    let mut stats = Stats::default();
    for (decisions, others) in steps {
        stats.decisions += decisions as u32;
        // One more press leaves the step.
        stats.presses += (decisions + others + 1) as u32;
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
        StepTask::Quiz { .. }
        | StepTask::Turn { .. }
        | StepTask::Write { .. }
        | StepTask::Predict { .. }
        | StepTask::Fix { .. } => (1, 0),
        StepTask::Watch { .. } | StepTask::Do { .. } | StepTask::Search { .. } | StepTask::Board(_) => (0, 1),
    }
}

/// The same for a puzzle's solution. Letting a held letter pass is a decision, and letting time run is not.
fn play(mut board: Board) -> (usize, usize) {
    let (mut solution, mut decisions, mut others) = (board.solution.clone().into_iter().peekable(), 0, 0);
    for _ in 0..PRESSES_MAX {
        let mut offers = [board.offers(), board.offers_on_other_messages()].concat().into_iter();
        let has_moves = offers.len() > 0;
        let due = solution.peek().filter(|next| next.at <= board.at());
        let standing = if let Some(offer) = due.and_then(|next| offers.find(|offer| offer.name == next.name)) {
            solution.next();
            decisions += 1;
            board.make(&offer)
        } else {
            // Without a move to make, time runs by itself.
            decisions += usize::from(has_moves && board.holds_message_now());
            others += usize::from(has_moves && !board.holds_message_now());
            board.let_run()
        };
        if standing != Standing::Open {
            break;
        }
    }
    (decisions, others)
}
