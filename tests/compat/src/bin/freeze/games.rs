//! Freezes what the board stores: the work and progress in a game and in homework, and the sandbox's runs.

use std::{collections::BTreeMap, fs};

use quorum_compat::{Check, game_of, open_game, repository, site_lesson};
use quorum_game::{
    AnyBoard, Game, Press, Solution,
    screen::{Saved, Task},
};
use quorum_lesson::{BoardRun, HandIn, Lesson, PreparedRun, Question, SavedProgress, StepWork};
use quorum_sim::link::pack;
use serde_json::json;

use crate::{freezer::Freezer, lessons::GAME};

/// How often a student asks for the checker's next press in one step.
const PRESSES_MAX: usize = 100;
/// How many moves are added to each of the site's places to start.
const MOVES: usize = 12;

/// The presses that finish a graded level at the first try: the fewest moves, or the call with its reason.
fn best_presses(game: &Game, board: AnyBoard, index: usize) -> Vec<Press> {
    let Some(level) = game.steps[index].level() else { return Vec::new() };
    if let Solution::Moves(way) = game.arena(board, index).expect("a valid level").solve(&[]) {
        return way.into_iter().map(Press::Move).collect();
    }
    let reason = level.reasons.iter().find(|id| game.is_reason(board, index, id) == Ok(true));
    [Press::GiveUp].into_iter().chain(reason.cloned().map(Press::Choose)).collect()
}

/// Plays a game, and adds to the work and the progress like the page does. A student who doesn't solve all of it stops after
/// three steps, makes a wrong call in the second one, and has help in the third.
pub fn play(lesson: &Lesson, work: &mut HandIn, solves_all: bool) -> SavedProgress {
    let (game, board) = game_of(lesson).expect("the lesson is a game");
    let mut session = open_game(lesson, Saved::default());
    let mut progress = SavedProgress::default();
    for (index, step) in game.steps.iter().enumerate().take(if solves_all { usize::MAX } else { 3 }) {
        let (id, reasons) = (step.id(), step.level().map_or(&[][..], |level| &level.reasons));
        let mut presses = vec![Press::Open(index)];
        if !solves_all && index == 1 {
            let wrong = reasons.iter().find(|id| game.is_reason(board, index, id) == Ok(false));
            presses.extend([Press::GiveUp].into_iter().chain(wrong.cloned().map(Press::Choose)));
        }
        if solves_all || index < 2 {
            presses.extend(best_presses(&game, board, index));
        }
        for press in presses.into_iter().chain(std::iter::repeat_n(Press::Demonstrate, PRESSES_MAX)) {
            session.press(press);
            let screen = session.screen();
            let Saved { moves, answers, is_helped, .. } = &screen.saved;
            if matches!(screen.task, Task::Won { blocker: None, .. } | Task::Repair { .. }) {
                work.add(id, StepWork::of_moves(moves));
                if !is_helped && screen.first_answer != Some(false) {
                    progress.best.insert(id.to_owned(), moves.len() as u32);
                }
            }
            if !reasons.is_empty() && screen.first_answer.is_some() {
                let reason = |press: &Press| if let Press::Choose(id) = press { Some(id.clone()) } else { None };
                let first_answer = answers.iter().find_map(reason);
                work.add(id, StepWork { first_answer, right: screen.first_answer, ..StepWork::default() });
            }
            progress.first_answers.extend(screen.first_answer.map(|right| (id.to_owned(), right)));
            if screen.is_done {
                progress.done.push(id.to_owned());
                break;
            }
        }
        progress.open = Some(id.to_owned());
    }
    progress
}

/// The work that earns all points in a game.
pub fn solve(lesson: &Lesson, work: &mut HandIn) {
    let (game, board) = game_of(lesson).expect("the lesson is a game");
    for (index, step) in lesson.steps.iter().enumerate().filter(|(_, step)| step.is_graded()) {
        let presses = best_presses(&game, board, index);
        let label = |press: &Press| if let Press::Move(label) = press { Some(label.clone()) } else { None };
        let new = match presses.last() {
            Some(Press::Choose(id)) => {
                StepWork { first_answer: Some(id.clone()), right: Some(true), ..StepWork::default() }
            }
            _ => StepWork::of_moves(&presses.iter().filter_map(label).collect::<Vec<_>>()),
        };
        work.add(step.id(), new);
    }
}

pub fn freeze(freezer: &mut Freezer) {
    let (lesson, _) = site_lesson(GAME).expect("a valid lesson");
    unfinished_level(freezer, &lesson);
    let runs = fs::read_to_string(repository("lessons/runs.json")).expect("the site has runs");
    let runs: Vec<PreparedRun> = serde_json::from_str(&runs).expect("a list of runs");
    let mut kept: Vec<_> =
        runs.into_iter().map(|it| continued(it.run)).map(|run| (run.name.clone(), run.write())).collect();

    let first = lesson.steps[0].id();
    let mut own = BoardRun::of_level(&lesson, first).expect("the game starts with a level");
    let verbs = lesson.steps[0].level().expect("it's a level").verbs.clone();
    own.name = "Ada’s “锁” <b>".to_owned();
    own.captions.insert(own.at, "Who gets the lock?".to_owned());
    own.question =
        Question { goals: vec![first.to_owned()], verbs, goal: "Jam it.".to_owned(), story: "Go.".to_owned() };
    freezer.write("runs/by-hand.json", &own.write());
    freezer.write("runs/by-hand.link", &format!("#/run/{}\n", pack(&own.write())));
    freezer.checks.extend(["json", "link"].map(|end| Check::BoardRun(format!("runs/by-hand.{end}"))));

    // The page puts the captions first. It keeps a run without spaces.
    let recording = freezer.release.read("runs/raft-faults.json").parse::<serde_json::Value>().expect("JSON");
    let captions = json!([[1, "Ada writes."], [recording["events"], "结束 <b>"]]);
    let captioned = format!("{{\"captions\":{captions},{}", &recording.to_string()[1..]);
    freezer.write("runs/captions.json", &captioned);
    freezer.write("runs/captions.link", &format!("#/run/{}\n", pack(&captioned)));
    freezer.checks.extend(["json", "link"].map(|end| Check::Replay(format!("runs/captions.{end}"))));
    kept.push(("Raft with captions".to_owned(), captioned));

    let entry = |(index, (name, json)): (u64, _)| {
        let run = json!({ "name": name, "changed": 1_799_000_000 + index, "json": json });
        (format!("quorum.run.{index:08x}"), run.to_string())
    };
    freezer.storage("runs.json", &(0..).zip(kept).map(entry).collect());
}

/// A classic as it is, or else a place to start with some more moves.
fn continued(mut run: BoardRun) -> BoardRun {
    let (game, board) = game_of(&site_lesson(&run.lesson).expect("a valid lesson").0).expect("a game");
    for turn in 0..if run.captions.is_empty() { MOVES } else { 0 } {
        let frame = game.sandbox(board, &run.position()).expect("a valid run").frames.pop().expect("a frame");
        let offers: Vec<_> = frame.moves.into_iter().filter(|offer| offer.is_possible).collect();
        // Every other move delivers a letter, so that the protocol gets somewhere.
        let delivery = offers.iter().find(|offer| turn % 2 == 0 && offer.label.starts_with("deliver"));
        let Some(other) = offers.get(quorum_kernel::digest(&(&run.name, turn)) as usize % offers.len().max(1)) else {
            break;
        };
        run.play(delivery.unwrap_or(other).label.clone());
    }
    run
}

/// The browser's storage after the first move in a level.
fn unfinished_level(freezer: &mut Freezer, lesson: &Lesson) {
    let (game, board) = game_of(lesson).expect("the lesson is a game");
    let mut session = open_game(lesson, Saved::default());
    session.press(best_presses(&game, board, 0).swap_remove(0));
    let key = format!("quorum.step.{GAME}.{} lesson work {}", lesson.edition(), game.steps[0].id());
    freezer.storage("unfinished-game.json", &BTreeMap::from([(key, json!(session.screen().saved).to_string())]));
}
