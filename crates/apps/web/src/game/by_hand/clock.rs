//! Continues a run from the board in the sandbox with the clock.

use quorum_game::{Reply, Request};
use quorum_kernel::Text;
use quorum_lesson::BoardRun;
use quorum_scene::Recording;

use super::state::OpenRun;
use crate::{files::Captions, game::BoardProgram, platform::Query};

/// Opens the whole run there, at the position that's shown.
pub async fn turn_on(open: &OpenRun) -> Result<(), Text> {
    let program = BoardProgram::start(&open.files.lesson.scenario.protocol).await?;
    loop {
        let (run, mut events) = (open.latest(), Vec::new());
        for at in 0..=run.moves.len() {
            events.push(record(&program, open, BoardRun { at, ..(*run).clone() }).await?.events);
        }
        let recording = record(&program, open, BoardRun { at: run.moves.len(), ..(*run).clone() }).await?;
        // The reader may have gone on in the meantime.
        if open.latest() == run {
            let query = Query { event: Some(events[run.at]), ..Query::default() };
            let json = Captions::of_board(&run, events, &recording)
                .add_to(serde_json::to_string(&recording).expect("plain data"));
            return open.keeper().hand_over(run.name.clone(), json, query).await;
        }
    }
}

async fn record(program: &BoardProgram, open: &OpenRun, run: BoardRun) -> Result<Recording, Text> {
    match program.ask(Request::Script(Box::new(((*open.game).clone(), run.position())))).await? {
        Reply::Script(script) => Ok(run.recording(&open.files.lesson, &open.game, script)),
        _ => Err(Text::new("problem-engine")),
    }
}
