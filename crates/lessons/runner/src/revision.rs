//! Proves what a game's sheet to revise from claims, and counts its costs.

use quorum_game::{
    AnyBoard, Fault, Game,
    format::{Blocker, BoardStep},
    trace::Cost,
};
use quorum_kernel::{Arg, NodeId, Text, text};
use quorum_lesson::{LessonFault, Overlap, Revision};

/// Returns the first fault.
pub fn check(board: AnyBoard, game: &Game, revision: &Revision) -> Result<(), LessonFault> {
    for (place, id) in revision.levels() {
        level_index(game, id).ok_or_else(|| LessonFault::new(place, text!("revision-no-level", id = id.as_str())))?;
    }
    for (rule, level) in &revision.attacks {
        let can_be_won = game.steps.iter().filter_map(|it| it.level()).any(|it| it.id == *level && it.par.is_some());
        if !can_be_won || game.rules().iter().all(|own| own.id != *rule) {
            return Err(LessonFault::new(format!("revision.attacks.{rule}"), Text::new("revision-no-attack")));
        }
    }
    for (index, overlap) in revision.overlaps.iter().enumerate() {
        let fault = |problem| LessonFault::new(format!("revision.overlaps[{index}]"), problem);
        check_overlap(board, game, overlap).map_err(fault)?;
    }
    costs(board, game, revision).map(drop)
}

fn level_index(game: &Game, id: &str) -> Option<usize> {
    game.steps.iter().position(|step| step.level().is_some_and(|level| level.id == id))
}

/// The level can't be won, and a server that's in both groups is the one that stops the learner.
fn check_overlap(board: AnyBoard, game: &Game, overlap: &Overlap) -> Result<(), Text> {
    let level = level_index(game, &overlap.level).and_then(|index| Some((index, game.steps[index].level()?)));
    let (index, level) = level.filter(|(_, it)| it.par.is_none()).ok_or_else(|| Text::new("revision-winnable"))?;
    let servers = game.arena(board, index).map_err(|fault| fault.problem)?.servers();
    let mut has_blocker = false;
    for name in overlap.servers() {
        let known: Arg = servers.iter().copied().collect();
        let server = name.parse::<NodeId>().ok().filter(|id| servers.contains(id));
        let server = server.ok_or_else(|| text!("level-no-node", node = name.as_str(), known))?;
        if overlap.groups.iter().all(|group| group.contains(name)) {
            has_blocker |= level.blocker == Blocker::NoServer || game.is_blocker(board, index, server) == Ok(true);
        }
    }
    has_blocker.then_some(()).ok_or_else(|| Text::new("revision-no-overlap"))
}

/// Whether a costed run reaches its goal before its first move, apart from letters that are still on their way.
fn is_done_at_start(board: AnyBoard, costed: &Game, index: usize) -> bool {
    let mut game = costed.clone();
    if let BoardStep::Level(level) = &mut game.steps[index] {
        level.goal.iter_mut().filter(|part| part.when.is_some()).for_each(|part| part.quiet = false);
    }
    game.arena(board, index).is_ok_and(|arena| arena.attempt(&[]).is_won)
}

/// Plays each run, and returns its ID and its cost.
pub fn costs(board: AnyBoard, game: &Game, revision: &Revision) -> Result<Vec<(String, Cost)>, LessonFault> {
    let (costed, mut all) = (revision.costed_game(game), Vec::new());
    for (index, operation) in revision.costs.iter().enumerate() {
        for (at, run) in operation.runs.iter().enumerate() {
            let fault = |field: &str, why| LessonFault::new(format!("revision.costs[{index}].runs[{at}].{field}"), why);
            if let Some(id) = run.rules.iter().find(|id| game.option(id).is_none()) {
                let known: Arg = game.rules().iter().flat_map(|rule| &rule.options).map(|it| it.id.as_str()).collect();
                return Err(fault("rules", text!("level-no-option", id = id.as_str(), known)));
            }
            let arena = costed.arena(board, all.len()).map_err(|Fault { field, problem }| fault(&field, problem))?;
            if is_done_at_start(board, &costed, all.len()) {
                return Err(fault("start", Text::new("revision-already-done")));
            }
            let Some(trace) = arena.traces(&run.moves).into_iter().next() else {
                let made =
                    (0..run.moves.len()).rfind(|count| arena.frames(&run.moves[..*count]).is_some()).unwrap_or(0);
                let frame = arena.frames(&run.moves[..made]).and_then(|mut frames| frames.pop());
                let waiting = frame.map(|frame| frame.letters).unwrap_or_default();
                let letters: Arg = waiting.iter().map(|letter| letter.name.as_str()).collect();
                let problem = text!("level-no-move", label = run.moves[made].as_str(), count = waiting.len(), letters);
                return Err(fault(&format!("moves[{made}]"), problem));
            };
            if !trace.is_won {
                return Err(fault("moves", Text::new("revision-unfinished")));
            }
            all.push((run.id.clone(), trace.cost()));
        }
    }
    Ok(all)
}
