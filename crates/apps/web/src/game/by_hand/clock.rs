//! Continues a run from the board in the sandbox with the clock.

use quorum_board::{Reply, Request};
use quorum_kernel::Text;
use quorum_lesson::BoardRun;
use quorum_scene::Recording;

use super::state::OpenRun;
use crate::{
    files::{Captions, OnBoard},
    game::BoardProgram,
    platform::{Query, Route, pack},
};

/// The link to the whole run, at the position that's shown.
pub async fn link(open: &OpenRun) -> Result<String, Text> {
    let (run, program) = (&open.run, BoardProgram::start(&open.files.lesson.scenario.protocol).await?);
    let (mut captions, mut events) = (Captions::default(), Vec::new());
    for at in 0..=run.moves.len() {
        events.push(record(&program, open, at).await?.events);
        captions = run.captions.get(&at).into_iter().fold(captions, |all, words| all.with(events[at], words));
    }
    let (recording, event) = (record(&program, open, run.moves.len()).await?, Some(events[run.at]));
    captions.board = Some(OnBoard::new(run, events, &recording));
    let json = captions.add_to(serde_json::to_string(&recording).expect("plain data"));
    Ok(Route::shared(None, &pack(&json).await?).href() + &Query { event, ..Query::default() }.suffix())
}

async fn record(program: &BoardProgram, open: &OpenRun, at: usize) -> Result<Recording, Text> {
    let position = BoardRun { at, ..(*open.run).clone() }.position();
    match program.ask(Request::Script(Box::new(((*open.game).clone(), position)))).await? {
        Reply::Script(script) => Ok(open.run.recording(&open.files.lesson, &open.game, script)),
        _ => Err(Text::new("problem-engine")),
    }
}
