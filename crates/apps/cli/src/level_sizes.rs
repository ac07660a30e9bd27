//! Whether a game's levels fit on small screens, for `quorum lesson check`.

use quorum_game::{Opening, Press, Session, screen::Saved};
use quorum_lesson::{Bundle, Lesson, prose::Prose};
use quorum_text::{ENGLISH, say, with_names};

/// A warning for each level that doesn't fit. There are none for a lesson that can't be played.
pub fn warnings(bundle: &Bundle) -> Option<Vec<String>> {
    let (lesson, prose) = (Lesson::parse(&bundle.json).ok()?, Prose::parse(bundle.texts.get(ENGLISH)?).ok()?);
    let board = quorum_protocols::boards().into_iter().find(|board| board.id == lesson.scenario.protocol)?;
    let mut session = Session::open(board, Opening::new(lesson.game()?, Saved::default())).ok()?;
    let warning = |(index, step): (usize, &quorum_lesson::Step)| {
        step.level()?;
        session.press(Press::Open(index));
        with_names(prose.names_in(step.id()), || quorum_lanes::misfit(&session.screen()).as_ref().map(say))
    };
    Some(lesson.steps.iter().enumerate().filter_map(warning).collect())
}
