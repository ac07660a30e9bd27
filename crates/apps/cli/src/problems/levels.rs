//! Gives the levels of a game their variations.

use anyhow::{Context, Result, anyhow};
use quorum_lesson::Lesson;
use quorum_scene::i18n::say;
use serde_json::{Value, json};

use crate::progress::during;

/// How many positions a level gets at most.
const POSITIONS: usize = 24;

/// The game's steps. Each level with a generator has new positions, of which the first is its own.
pub fn steps(json: &Value, tries: u64) -> Result<Vec<Value>> {
    let lesson = Lesson::parse(&json.to_string()).map_err(|fault| anyhow!(say(&fault.text())))?;
    let (game, protocol) = (lesson.game().context("only a game can have levels")?, &lesson.scenario.protocol);
    let board = quorum_protocols::boards().into_iter().find(|board| board.id == protocol);
    let board = board.with_context(|| format!("{protocol} has no board"))?;
    let mut steps = json["steps"].as_array().cloned().unwrap_or_default();
    for (index, step) in lesson.steps.iter().enumerate() {
        let Some(level) = step.level().filter(|level| level.generator.is_some()) else { continue };
        let positions = during(&format!("Generating {}", level.id), || game.homework(board, index, POSITIONS, tries));
        println!("level {}: {} positions", level.id, positions.len());
        let (own, others) = positions.split_first().with_context(|| {
            format!("no position was found for {}. Try more --runs, or more bugs in its generator", level.id)
        })?;
        let fields = &mut steps[index]["level"];
        json!(own).as_object().into_iter().flatten().for_each(|(name, value)| fields[name] = value.clone());
        fields["variations"] = json!(others);
    }
    Ok(steps)
}
