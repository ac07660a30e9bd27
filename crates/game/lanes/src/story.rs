//! A run that's over, for a sheet or a figure. Its traces are all that it takes.

use quorum_game::{frame::Frame, peaks::Peaks, trace::Trace};

use crate::{
    board::layout,
    close_up::frame_after,
    geometry::Size,
    piece::Piece,
    subject::{Mode, Subject},
};

/// A win with its moments circled, no higher than those need. `rule` is the ID of the rule that it breaks.
pub fn attack(traces: &[Trace], rule: &str, width: i32) -> Piece {
    let with_height =
        |height: i32| story(traces, Mode::Explaining(Some(rule)), Size::new(width, height * traces.len() as i32));
    let count = |figure: &Piece, kind| figure.all().iter().filter(|(_, it)| it.has(kind)).count();
    let is_told = |figure: &Piece| count(figure, "callout") >= 2 || count(figure, "ring-counts") > 0;
    [380, 440].into_iter().map(with_height).find(is_told).unwrap_or_else(|| with_height(500))
}

/// An operation with the paper's names. It's high enough for all of its letters, so that a reader can count them.
pub fn operation(trace: &Trace, width: i32) -> Piece {
    let room = Size::new(width, 320 + 40 * (trace.steps.len() - trace.start) as i32);
    story(core::slice::from_ref(trace), Mode::Looking, room)
}

fn story(traces: &[Trace], mode: Mode<'_>, room: Size) -> Piece {
    let Some(frame) = last_frame(traces) else { return Piece::default() };
    let has_eras = traces.iter().flat_map(|trace| &trace.letters).any(|letter| letter.wording.era.is_some());
    let peaks = Peaks { has_eras, ..Peaks::default() };
    layout(&Subject { is_formal: mode == Mode::Looking, ..Subject::new(&frame, traces, &peaks, mode) }, room)
}

fn last_frame(traces: &[Trace]) -> Option<Frame> {
    let (trace, others) = traces.split_first()?;
    Some(Frame { twin: last_frame(others).map(Box::new), ..frame_after(trace, trace.steps.len()) })
}
