//! Gives the levels of a game their variations.

use anyhow::{Context, Result, anyhow, ensure};
use quorum_game::Stats;
use quorum_lesson::Lesson;
use quorum_lesson_runner::{
    homework::{self, Wanted},
    published::Published,
};
use quorum_text::say;
use serde_json::Value;

use crate::progress::during;

/// How many positions a level gets at most.
const POSITIONS: usize = 24;
/// The most positions in one search.
const STATES_MAX: usize = 2_500;

/// The game's steps. Each level with a generator has new positions, of which the first is its own.
pub fn steps(json: &Value, tries: u64) -> Result<Vec<Value>> {
    let lesson = Lesson::parse(&json.to_string()).map_err(|fault| anyhow!(say(&fault.text())))?;
    let (game, protocol) = (lesson.game().context("only a game can have levels")?, &lesson.scenario.protocol);
    let board = quorum_protocols::boards().into_iter().find(|board| board.id == protocol);
    let board = board.with_context(|| format!("{protocol} has no board"))?;
    let (count, states_max, random_games) = (POSITIONS, STATES_MAX, Stats::RANDOM_GAMES);
    let wanted =
        Wanted { count, tries, states_max, random_games, seed: 0, are_new: false, published: &Published::default() };
    let mut steps = json["steps"].as_array().cloned().unwrap_or_default();
    for (index, step) in lesson.steps.iter().enumerate() {
        let Some(level) = step.level().filter(|level| level.generator.is_some()) else { continue };
        let positions =
            during(&format!("Generating {}", level.id), || homework::positions(&game, board, index, wanted));
        println!("level {}: {} positions", level.id, positions.len());
        let advice = "Try more --runs, or more bugs in its generator";
        ensure!(!positions.is_empty(), "no position was found for {}. {advice}", level.id);
        homework::set_positions(&mut steps[index]["level"], &positions);
    }
    Ok(steps)
}
