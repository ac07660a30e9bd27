//! The whole board: its worlds, between the line above them and the buttons below.

use quorum_game::{
    frame::Frame,
    peaks::Peaks,
    table::{CellState, Column},
    trace::Trace,
};

use crate::{
    close_up::stops,
    geometry::{Flow, Size},
    margins,
    measure::Font,
    piece::{Focus, Piece},
    ring,
    subject::{Mode, Subject},
    world,
};

/// From this width on, time runs to the right, unless the room is higher than that.
pub const WIDE: i32 = 640;

/// Lays out a board. The result is only larger than the room if folding doesn't help.
pub fn layout(subject: &Subject<'_>, room: Size) -> Piece {
    let peaks = peaks_of(subject);
    let subject = &Subject { peaks: &peaks, ..*subject };

    let flow = if room.width >= WIDE && room.width >= room.height { Flow::Right } else { Flow::Down };
    let (head, foot) = (margins::head(subject, flow, room.width), margins::foot(subject, room.width));
    let inside = Size::new(room.width, room.height - head.area.height - foot.area.height);
    let (frame, table) = (subject.frame, &subject.frame.table);
    let worlds = match (&frame.twin, &table.ring, subject.traces) {
        (_, Some(ring), _) if table.columns.is_empty() => vec![ring::large(subject, ring, inside)],
        (Some(twin), _, [trace, other]) => {
            // Neither world has buttons of its own.
            let mode = if matches!(subject.mode, Mode::Explaining(_)) { subject.mode } else { Mode::Looking };
            vec![twins(&Subject { mode, ..*subject }, [(frame, trace), (twin, other)], flow, inside)]
        }
        (_, _, traces) => Vec::from_iter(traces.first().map(|trace| world::world(subject, trace, flow, inside))),
    };
    Piece::column(0, [head].into_iter().chain(worlds).chain([foot])).class("lanes").class(flow.pick("wide", "tall"))
}

/// The moments through which a reader can step in a win, in order. Two worlds and a ring by itself have none.
pub fn close_ups(subject: &Subject<'_>) -> Vec<Focus> {
    let peaks = peaks_of(subject);
    stops(&Subject { peaks: &peaks, ..*subject }).iter().map(|moment| Focus::Step(moment.step)).collect()
}

fn peaks_of(subject: &Subject<'_>) -> Peaks {
    // Moves can lead beyond what the level's random games have reached.
    let mut peaks = subject.peaks.clone();
    for trace in subject.traces {
        trace.steps.iter().skip(trace.start).filter_map(|step| step.table.as_ref()).for_each(|it| peaks.add_table(it));
    }
    peaks.add(subject.frame);
    if matches!(subject.mode, Mode::Explaining(_)) {
        peaks.rows.truncate(rows_used(subject.traces));
    }
    peaks
}

/// How many rows have held anything. A run that's over needs no room for more.
fn rows_used(traces: &[Trace]) -> usize {
    let tables = traces.iter().flat_map(|trace| &trace.steps).filter_map(|step| step.table.as_ref());
    let last_used = |column: &Column| column.cells.iter().rposition(|cell| cell.state != CellState::Empty);
    tables.flat_map(|table| &table.columns).filter_map(last_used).max().map_or(1, |last| last + 1)
}

/// Two worlds, one above the other so that their times line up. If they're too high for that, they're side by side.
fn twins(subject: &Subject<'_>, worlds: [(&Frame, &Trace); 2], flow: Flow, room: Size) -> Piece {
    let both = |order: Flow, half: Size| {
        let flow = if half.width >= WIDE { flow } else { Flow::Down };
        let world = |(number, (frame, trace)): (u32, (&Frame, &Trace))| {
            let title = Piece::line(&t!("board-world", number = number), Font::hand(13));
            Piece::column(0, [title, world::world(&Subject { frame, ..*subject }, trace, flow, half)])
        };
        Piece::lined_up(order, order.pick(16, 0), (1..).zip(worlds).map(world).collect()).class("twins")
    };
    let stacked = both(Flow::Down, Size::new(room.width, room.height / 2 - 16));
    if stacked.size().fits(room) || flow == Flow::Down {
        stacked
    } else {
        both(Flow::Right, Size::new(room.width / 2 - 8, room.height - 16))
    }
}
