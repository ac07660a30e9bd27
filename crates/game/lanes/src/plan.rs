//! The places that stay the same for a whole level. They only depend on its peaks and on the room.
//!
//! Along the lanes come the past, the waiting letters, the cast, what it holds, and its buttons. They're counted from the end.

use quorum_game::{
    frame::Place,
    peaks::SeatPeak,
    table::{Cell, Row, Table},
};
use quorum_kernel::NodeId;
use quorum_text::{name, say};

use crate::{
    buttons::{GAP, Keypad, least_width_for},
    geometry::{Flow, Size, TARGET, most},
    holdings::{Holdings, Room},
    letters::Stationery,
    measure::{Font, SMALL},
    piece::Piece,
    subject::{Mode, Subject},
    tokens::{cell, era, row_title},
};

/// The height of a row's name.
pub const ROW_HEAD: i32 = 16;
/// The room for cut links, between the letters and the cast.
const CUTS: i32 = 24;
/// The room below the names that a bubble with two lines needs.
const SPEECH: i32 = 36;

/// How large things are drawn. A plan takes the first of [`DENSITIES`] that leaves the past enough room.
#[derive(Clone, Copy)]
struct Density {
    figure: i32,
    cell: i32,
    status_lines: i32,
    button_lines: i32,
    letter_lines: i32,
    is_tight: bool,
    /// What's left for the past on a phone. A wide screen wants twice as much.
    past: i32,
}

const DENSITIES: [Density; 5] = [
    Density { figure: 76, cell: 48, status_lines: 3, button_lines: 3, letter_lines: 3, is_tight: false, past: 190 },
    Density { figure: 56, cell: 38, status_lines: 3, button_lines: 2, letter_lines: 2, is_tight: false, past: 170 },
    Density { figure: 48, cell: 32, status_lines: 2, button_lines: 2, letter_lines: 2, is_tight: true, past: 130 },
    Density { figure: 40, cell: 26, status_lines: 2, button_lines: 2, letter_lines: 2, is_tight: true, past: 40 },
    Density { figure: 40, cell: 26, status_lines: 2, button_lines: 1, letter_lines: 1, is_tight: true, past: 30 },
];

/// One node's strip of the board.
#[derive(Clone, Copy)]
pub struct Lane {
    pub node: NodeId,
    /// Its two edges.
    pub edges: (i32, i32),
    pub keypad: Keypad,
    pub stationery: Stationery,
    /// How many letters have a place.
    pub places: i32,
}

pub struct Plan {
    pub flow: Flow,
    pub lanes: Vec<Lane>,
    /// Where the letters end, and cut links are drawn.
    pub cuts: i32,
    pub cast: i32,
    pub holdings: i32,
    /// Where the buttons end. The damage is staged after that.
    pub end: i32,
    /// The length of everything. It's only more than the room if nothing else helps.
    pub length: i32,
    pub figure: i32,
    /// The height of a status, if time runs down.
    pub status: i32,
    pub cell: Size,
    /// How many rows have room.
    pub rows: i32,
    pub is_tight: bool,
    /// The word for a term.
    pub unit: Option<String>,
}

impl Lane {
    pub fn middle(&self) -> i32 {
        self.edges.0.midpoint(self.edges.1)
    }

    /// The room across it, without a gap to its neighbors.
    pub fn inside(&self) -> i32 {
        self.edges.1 - self.edges.0 - GAP
    }
}

impl Plan {
    /// `stage` is the length that the damage would like to have.
    pub fn new(subject: &Subject<'_>, flow: Flow, room: Size, stage: i32) -> Self {
        let seats = cast(subject);
        let edges = flow.pick(even_edges as fn(_, _, _) -> _, fitted_edges)(subject, &seats, flow.across(room));
        let draft = Draft { subject, flow, seats: &seats, edges: &edges, length: flow.along(room), stage };
        let [roomy @ .., tightest] = DENSITIES;
        roomy.into_iter().find_map(|density| draft.plan(density, false)).unwrap_or_else(|| {
            let folded = |density| draft.plan(density, true).expect("things fold until they fit");
            let plan = folded(tightest);
            if plan.length <= draft.length { plan } else { folded(Density { status_lines: 0, ..tightest }) }
        })
    }

    pub fn lane(&self, node: NodeId) -> Option<&Lane> {
        self.lanes.iter().find(|lane| lane.node == node)
    }

    pub fn room_in(&self, lane: &Lane) -> Room {
        Room { flow: self.flow, across: lane.inside(), is_tight: self.is_tight }
    }

    /// The length of one row.
    pub fn row_length(&self) -> i32 {
        self.flow.pick(self.cell.width + 10, self.cell.height + ROW_HEAD + 3)
    }
}

/// The first person, the servers, and the other people. On a crowded board, a person who has no part in the level is left out.
pub fn cast<'a>(subject: &Subject<'a>) -> Vec<&'a SeatPeak> {
    let Table { people, columns, .. } = &subject.frame.table;
    let sends =
        |node| subject.traces.iter().flat_map(|trace| &trace.letters).any(|it| it.from == node && it.to != node);
    let takes_part = |peak: &&SeatPeak| {
        people.len() + columns.len() <= 5 || peak.buttons + peak.letters + peak.prizes.len() > 0 || sends(peak.node)
    };
    let mut seats = Vec::from_iter(people.iter().filter_map(|it| subject.peaks.of(it.node)).filter(takes_part));
    let first = seats.len().min(1);
    seats.splice(first..first, columns.iter().filter_map(|it| subject.peaks.of(it.node)));
    seats
}

/// Lanes of one height, with room for the rows' names above the first server.
fn even_edges(subject: &Subject<'_>, seats: &[&SeatPeak], room: i32) -> Vec<(i32, i32)> {
    let (count, head) = (seats.len() as i32, if subject.peaks.rows.is_empty() { 0 } else { ROW_HEAD + 2 });
    let pitch = ((room - head) / count.max(1)).clamp(TARGET + GAP, 250);
    let margin = (room - head - count * pitch).max(0) / 2;
    let first_server = seats.iter().position(|seat| !seat.node.is_client()).unwrap_or(0) as i32;
    let edge = |index: i32| margin + index * pitch + if index >= first_server { head } else { 0 };
    (0..count).map(|index| (edge(index), edge(index) + pitch)).collect()
}

/// Each lane is as wide as its longest word needs. What's left goes to the narrowest ones, and less of it to idle people.
fn fitted_edges(subject: &Subject<'_>, seats: &[&SeatPeak], room: i32) -> Vec<(i32, i32)> {
    let need = |seat: &&SeatPeak| {
        let buttons = most(Keypad::needs(subject, seat).0.iter().map(|words| least_width_for(words).min(84)));
        let letters = if subject.shows_letters() { Stationery::least_width(subject, seat) } else { 0 };
        let shelves = if Holdings::at_peak(seat, &[]).has_shelves() { 64 } else { 0 };
        most([buttons, letters, shelves, SMALL.narrowest(&name(&seat.node)), TARGET]) + GAP
    };
    let servers = most(seats.iter().filter(|it| !it.node.is_client() && !subject.peaks.rows.is_empty()).map(need));
    let needs =
        Vec::from_iter(seats.iter().map(|it| if it.node.is_client() { need(it) } else { need(it).max(servers) }));
    let is_idle = |seat: &SeatPeak| seat.node.is_client() && seat.buttons + seat.letters + seat.exhibits.len() == 0;
    let raised = |level: i32| -> Vec<i32> {
        seats
            .iter()
            .zip(&needs)
            .map(|(seat, need)| if is_idle(seat) { level * 4 / 5 } else { level }.max(*need))
            .collect()
    };
    let lowered = |level: i32| -> Vec<i32> { needs.iter().map(|need| level.min(*need)).collect() };
    let mut ways = (0..=200).rev().map(raised).chain((TARGET + GAP..120).rev().map(lowered));
    let widths = ways.find(|widths| widths.iter().sum::<i32>() <= room).unwrap_or_else(|| lowered(TARGET + GAP));
    let mut edge = (room - widths.iter().sum::<i32>()).max(0) / 2;
    let next = |width: &i32| {
        edge += width;
        (edge - width, edge)
    };
    widths.iter().map(next).collect()
}

struct Draft<'a> {
    subject: &'a Subject<'a>,
    flow: Flow,
    seats: &'a [&'a SeatPeak],
    edges: &'a [(i32, i32)],
    length: i32,
    stage: i32,
}

impl Draft<'_> {
    fn insides(&self) -> impl Iterator<Item = (&SeatPeak, i32)> {
        self.seats.iter().zip(self.edges).map(|(seat, (from, to))| (*seat, to - from - GAP))
    }

    /// `None` if the past would be too short, unless things `can_fold`.
    fn plan(&self, density: Density, can_fold: bool) -> Option<Plan> {
        let Self { subject, flow, .. } = *self;
        let unit = self.seats.iter().find_map(|seat| seat.badge.as_ref()?.words.as_ref()).map(say);
        let pitch = self.insides().map(|(_, inside)| inside).min().unwrap_or(0);
        let figure =
            flow.pick((pitch - 6).clamp(TARGET, density.figure * if pitch > 180 { 4 } else { 3 } / 2), density.figure);
        let status = self.status_height(density);
        let cast = figure + flow.pick(self.caption_width(pitch, unit.as_deref()) + 12, 18 + status);
        let has_cuts =
            subject.peaks.offers.iter().any(|it| matches!(it.place, Place::Link(..))) || !subject.frame.cuts.is_empty();
        let cuts = if has_cuts { CUTS } else { flow.pick(14, 4) };

        let stationery = |(seat, inside): (&SeatPeak, i32)| {
            Stationery::new(
                subject,
                seat,
                flow,
                inside,
                density.letter_lines >= 2 && !density.is_tight || seat.letters < 2,
            )
        };
        let stationery = Vec::from_iter(self.insides().map(stationery));
        let place = |own: &Stationery| flow.along(own.size()) + flow.pick(8, GAP);
        let lines =
            |seat: &SeatPeak| (seat.letters as i32).min(density.letter_lines) * i32::from(subject.shows_letters());
        let letters = most(self.seats.iter().zip(&stationery).map(|(seat, own)| lines(seat) * place(own)));

        // A run that's told needs more of its past. Only a win's first moments are worth folding anything.
        let for_telling = match subject.mode {
            Mode::Explaining(_) | Mode::Replaying if !can_fold => flow.pick(460, 100),
            Mode::Explaining(_) => 100,
            _ => 0,
        };
        let wish = density.past * flow.pick(2, 1) + for_telling;
        let stage = if can_fold || density.is_tight && flow == Flow::Right {
            self.stage.min(flow.pick(160, 34))
        } else {
            self.stage
        };
        let free = self.length - stage - cast - cuts;
        let cell = self.cell_size(density, pitch, unit.as_deref());
        let row = flow.pick(cell.width + 10, cell.height + ROW_HEAD + 3);
        let rows = subject.peaks.rows.len() as i32;
        let (keypads, mut tail) = self.tail(density, rows * row);
        let buttons = most(keypads.iter().map(|keypad| keypad.length));
        if tail + letters + wish > free {
            can_fold.then_some(())?;
            // What the argument depends on gives way last: one row stays longer than the past and the statuses.
            let least = tail.min(buttons + row.max(TARGET));
            let least =
                if density.status_lines == 0 { least.min(free - letters).max(buttons + GAP).min(tail) } else { least };
            tail = (free - letters - wish).max((free - letters).min(tail * 2 / 3)).clamp(least, tail);
        }
        let length = self.length.max(self.length - free + tail + if subject.has_moves() { letters } else { 0 });
        let end = length - stage;
        let cuts = end - tail - cast - cuts;
        let mut lanes = Vec::new();
        for (((seat, edges), keypad), stationery) in self.seats.iter().zip(self.edges).zip(keypads).zip(stationery) {
            let places = ((cuts - flow.pick(170, 24)) / place(&stationery)).max((cuts >= place(&stationery)).into());
            lanes.push(Lane { node: seat.node, edges: *edges, keypad, stationery, places });
        }
        let server_buttons = most(lanes.iter().filter(|it| !it.node.is_client()).map(|it| it.keypad.length));
        let rows = rows.min((tail - server_buttons) / row).max(0);
        let (is_tight, holdings) = (density.is_tight, end - tail);
        Some(Plan {
            flow,
            lanes,
            cuts,
            cast: holdings - cast,
            holdings,
            end,
            length,
            figure,
            status,
            cell,
            rows,
            is_tight,
            unit,
        })
    }

    /// Each lane's buttons, and the length of the longest lane from its rows to those.
    fn tail(&self, density: Density, rows: i32) -> (Vec<Keypad>, i32) {
        let Self { subject, flow, .. } = *self;
        let details = if subject.has_details { &subject.frame.details[..] } else { &[] };
        let held = |(seat, across): (&SeatPeak, i32)| {
            let room = Room { flow, across, is_tight: density.is_tight };
            let tables = [&subject.frame.table].into_iter().chain(subject.frame.twin.iter().map(|twin| &twin.table));
            let all =
                tables.map(|table| Holdings::of(table, seat.node, details)).chain([Holdings::at_peak(seat, details)]);
            let length = most(all.map(|holdings| flow.along(holdings.whole(room).size())));
            length + GAP * i32::from(length > 0) + if seat.node.is_client() { 0 } else { rows }
        };
        let held = Vec::from_iter(self.insides().map(held));
        let longest = most(held.iter().copied());
        // Buttons can use the room that other lanes need for their things.
        let keypad = |((seat, across), held): ((&SeatPeak, i32), &i32)| {
            Keypad::new(subject, seat, flow, across, longest - held + density.button_lines * flow.pick(140, 48))
        };
        let keypads = Vec::from_iter(self.insides().zip(&held).map(keypad));
        let tail = most(held.iter().zip(&keypads).map(|(held, keypad)| held + keypad.length));
        (keypads, tail + flow.pick(12, GAP))
    }

    fn status_height(&self, density: Density) -> i32 {
        let height = |(seat, width): (&SeatPeak, i32)| {
            most(seat.statuses.iter().map(|it| Piece::words(&say(it), SMALL, width).area.height))
        };
        let height = most(self.insides().map(height)).min(density.status_lines * SMALL.line_height()) + 2;
        match self.subject.mode {
            _ if density.status_lines == 0 => 0,
            Mode::Explaining(_) if density.is_tight => 0,
            Mode::Explaining(_) => height,
            _ => height.max(SPEECH),
        }
    }

    /// The width that names and statuses need beside the figures.
    fn caption_width(&self, height: i32, unit: Option<&str>) -> i32 {
        let badge = |seat: &SeatPeak| seat.badge.as_ref().map_or(0, |_| era(10, unit).area.width + GAP);
        let names = most(self.seats.iter().map(|seat| name_font(height).width(&name(&seat.node)) + badge(seat)));
        let statuses = Vec::from_iter(self.seats.iter().flat_map(|seat| &seat.statuses).map(say));
        let room = |width| Size::new(width, (height - name_font(height).line_height()).min(45));
        let fits = |width: &i32| statuses.iter().all(|it| Piece::words_within(it, &[SMALL], room(*width)).is_some());
        [90, 110, 130, 160].into_iter().find(fits).unwrap_or(190).max(names)
    }

    fn cell_size(&self, density: Density, pitch: i32, unit: Option<&str>) -> Size {
        let peaks = self.subject.peaks;
        let servers = self.insides().filter(|(seat, _)| !seat.node.is_client());
        let sizes = match self.flow {
            Flow::Right => [68, 84, 104, 128].map(|width| Size::new(width, (pitch - 8).clamp(30, 66))),
            Flow::Down => {
                let width = servers.map(|(_, inside)| inside).min().unwrap_or(0).min(130) - 2;
                [0, 4, 10, 16].map(|more| Size::new(width, density.cell + more))
            }
        };
        let head = |row: &Row| SMALL.width(&row_title(row)) + 4;
        let fits = |size: &Size| {
            let holds = |row| peaks.tokens.iter().all(|it| cell(&Cell::holding(Some(it.clone())), row, *size, unit).1);
            peaks.rows.first().is_none_or(holds)
                && (self.flow == Flow::Down || most(peaks.rows.iter().map(head)) <= size.width)
        };
        sizes.into_iter().find(fits).unwrap_or(sizes[3])
    }
}

/// The font of a name beside its figure, in a lane of this height.
pub fn name_font(height: i32) -> Font {
    Font::hand(if height < 60 { 14 } else { 19 })
}
