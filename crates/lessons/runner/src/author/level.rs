//! Works out what follows from a change to a level on the board.

use quorum_game::{AnyBoard, Fault, Game, format::Level};
use quorum_lesson::author::Work;
use serde_json::{Value, json};

/// The level with this index after the work. `step` is its JSON.
pub(super) fn answer(board: AnyBoard, game: &Game, index: usize, mut step: Value, work: &Work) -> Result<Value, Fault> {
    let Some(level) = game.steps[index].level() else { return Ok(step) };
    let fields = &mut step["level"];
    if let Work::Repair(right) = work {
        fields["repair"] = json!(game.find_repair(board, index, right)?);
        return Ok(step);
    }
    let par = game.find_par(board, index, Level { variations: Vec::new(), ..level.clone() })?;
    // Only the author can say whether one server stops the learner.
    if par.is_none() && level.par.is_some() {
        fields["blocker"] = "no-server".into();
    }
    fields["par"] = par.into();
    for (at, variation) in level.variations.iter().enumerate() {
        fields["variations"][at]["par"] = game.find_par(board, index, level.with(variation.clone()))?.into();
    }
    Ok(step)
}
