//! Checks of the board: runs that were played by hand, and the moves that a game has stored.

use quorum_game::{AnyBoard, Game, Opening, Session, Solution, screen::Saved};
use quorum_kernel::Text;
use quorum_lesson::{BoardRun, Lesson};
use serde_json::{Value, json};

use crate::{editions::site_edition, facts::digest};

/// A lesson's game, and the board on which it's played.
pub fn game_of(lesson: &Lesson) -> Option<(Game, AnyBoard)> {
    let board = quorum_protocols::boards().into_iter().find(|board| board.id == lesson.scenario.protocol)?;
    Some((lesson.game()?, board))
}

/// Opens a game with the work in one step, as the page does after a reload.
pub fn open_game(lesson: &Lesson, saved: Saved) -> Session {
    let (game, board) = game_of(lesson).expect("the lesson is a game");
    let opening = Opening::new(game, saved);
    Session::open(board, opening).expect("a valid game")
}

/// Plays a run move by move in its game on today's site, and asks its question again.
pub fn run(json: &str) -> Result<Value, Text> {
    let run = BoardRun::parse(json)?;
    let lesson = site_edition(&run.lesson, run.edition.into());
    let (game, board) = lesson.and_then(|(lesson, _)| game_of(&lesson)).ok_or_else(|| Text::new("runs-no-game"))?;
    let mut positions = Vec::new();
    for at in 0..=run.moves.len() {
        let position = BoardRun { at, ..run.clone() }.position();
        let frame = game.sandbox(board, &position).map_err(|fault| fault.problem)?.frames.pop().expect("a frame");
        let letters: Value = frame.letters.iter().map(|letter| letter.name.as_str()).collect();
        let tokens = frame.table.columns.iter().flat_map(|column| &column.cells).filter_map(|cell| cell.token.as_ref());
        positions.push(json!({
            "letters": letters, "down": frame.down, "frozen": frame.frozen, "cuts": frame.cuts,
            "tokens": tokens.map(|token| json!([token.thing, token.era])).collect::<Value>(),
            "is-broken": frame.table.alarm.is_some(),
            "did-nothing": frame.last_move.is_some_and(|sentence| sentence.id == "board-did-nothing"),
        }));
    }
    let mut facts = json!({
        "name": run.name, "at": run.at, "captions": run.captions, "question": run.question, "verbs": run.verbs,
        "positions": digest(&json!(positions).to_string()), "end": positions.last(),
    });
    if !run.question.goals.is_empty() {
        facts["par"] = match game.appraise(board, &run.level(&game)).map_err(|fault| fault.problem)?.solution {
            Solution::Moves(way) => way.len().into(),
            Solution::Impossible(_) => "impossible".into(),
            Solution::Unknown => "unknown".into(),
        };
    }
    Ok(facts)
}

/// Replays the moves of a level.
pub fn attempt(lesson: &Lesson, index: usize, moves: &[String]) -> Value {
    let (game, board) = game_of(lesson).expect("the lesson is a game");
    let attempt = game.arena(board, index).expect("a valid level").attempt(moves);
    json!({ "moves": attempt.moves, "is-won": attempt.is_won, "par": lesson.steps[index].par() })
}

/// Opens the unfinished step that a tab has kept.
pub fn unfinished(lesson: &Lesson, text: &str) -> Value {
    let Ok(saved) = serde_json::from_str(text) else { return Value::Null };
    let screen = open_game(lesson, saved).screen();
    json!({ "saved": screen.saved, "is-done": screen.is_done })
}
