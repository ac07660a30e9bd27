//! Turns a run that was played on the board into a recording.

use anyhow::{Context, Result, anyhow};
use quorum_lesson::{BoardRun, Lesson};
use quorum_sim::Recording;
use quorum_text::say;

use crate::lesson_source::LessonSource;

/// The events behind all of a run's moves, wherever its cursor is.
pub fn recording(run: &BoardRun) -> Result<Recording> {
    let (id, edition) = (&run.lesson, usize::from(run.edition));
    let missing = || {
        format!("the run was played on the board of “{id}”, edition {edition}, which isn’t built in or in ./lessons")
    };
    let source = LessonSource::with_id(id).with_context(missing)?;
    let mut lesson = Lesson::parse(&source.bundle()?.json)?;
    if (1..lesson.edition()).contains(&edition) {
        lesson = Lesson::parse(&source.edition(id, edition).with_context(missing)?.bundle()?.json)?;
    }
    let board = quorum_protocols::boards().into_iter().find(|board| board.id == lesson.scenario.protocol);
    let (game, board) = lesson.game().zip(board).with_context(|| format!("“{id}” isn’t a game, so it has no board"))?;
    let end = BoardRun { at: run.moves.len(), ..run.clone() };
    let script = game.script(board, &end.position());
    let script =
        script.map_err(|fault| anyhow!("the run can’t be played. {}: {}", fault.field, say(&fault.problem)))?;
    Ok(end.recording(&lesson, &game, script))
}
