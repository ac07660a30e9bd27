//! The people and the servers as they are now, each at the end of its lane.

use core::ops::Range;

use quorum_game::table::{Cell, CellState, Column, Exhibit, Row, Table};
use quorum_kernel::NodeId;
use quorum_text::{name, say};

use crate::{
    buttons::{CARD, GAP, heading, unfolding},
    geometry::{Flow, Rect, Size},
    holdings::{Holdings, Room},
    measure::{Font, SMALL},
    piece::{Color, Content, Expression, Figure, Piece},
    plan::{Lane, Plan, ROW_HEAD, name_font},
    subject::{Mode, Subject, own_picture},
    tokens::{cell, era, picture_of, row_title},
};

/// The rows that have room: the last ones that hold anything, or else the first ones.
fn shown_rows(table: &Table, plan: &Plan) -> Range<usize> {
    let used = |column: &Column| column.cells.iter().rposition(|cell| cell.state != CellState::Empty);
    let end = table.columns.iter().filter_map(used).max().map_or(0, |last| last + 1);
    let first = end.saturating_sub(plan.rows as usize);
    first..table.rows.len().min(first + plan.rows as usize)
}

/// A band across the servers for each row, with its name. A row that's decided is gold.
pub fn bands(table: &Table, plan: &Plan) -> Vec<Piece> {
    let servers = || plan.lanes.iter().filter(|lane| !lane.node.is_client());
    let Some((first, last)) = servers().next().zip(servers().next_back()) else { return Vec::new() };
    let band = |(index, row): (i32, &Row)| {
        let start = plan.holdings + index * plan.row_length();
        let across = match plan.flow {
            Flow::Right => {
                (first.middle() - plan.cell.height / 2 - ROW_HEAD - 4, last.middle() + plan.cell.height / 2 + 4)
            }
            Flow::Down => (first.edges.0, last.edges.1),
        };
        let area = plan.flow.rect((start, start + plan.row_length() - plan.flow.pick(2, 1)), across);
        let head = row_head(row, area.width - 2).around((area.width / 2, plan.flow.pick(10, 8)));
        Piece { area, parts: vec![head], ..Piece::default() }.class("band").class_if(row.verdict.is_some(), "decided")
    };
    (0..).zip(&table.rows[shown_rows(table, plan)]).map(band).collect()
}

fn row_head(row: &Row, width: i32) -> Piece {
    let picture = || row.title.thing.as_deref().and_then(|id| picture_of(id, 14)).unwrap_or_default();
    let (title, verdict) = (row_title(row), row.verdict.as_ref().map(say));
    let number = row.number.map(|number| number.to_string()).unwrap_or_default();
    let with = |title: &str| {
        Piece::line(&verdict.as_ref().map_or_else(|| title.to_owned(), |it| format!("{title}: {it}")), SMALL)
    };
    let alone = Piece::line(verdict.as_ref().unwrap_or(&number), SMALL);
    let ways = [
        Piece::row(3, [picture(), with(&title)]),
        with(&title),
        with(&number),
        Piece::row(3, [picture(), alone.clone()]),
        alone,
    ];
    ways.into_iter().find(|way| way.area.width <= width && !way.text().starts_with(':')).unwrap_or_default()
}

/// One node, with everything that's known about it.
pub struct Seat<'a> {
    subject: &'a Subject<'a>,
    plan: &'a Plan,
    lane: &'a Lane,
    node: NodeId,
    column: Option<&'a Column>,
}

impl<'a> Seat<'a> {
    pub fn new(subject: &'a Subject<'a>, plan: &'a Plan, lane: &'a Lane) -> Self {
        let column = subject.frame.table.columns.iter().find(|column| column.node == lane.node);
        Self { subject, plan, lane, node: lane.node, column }
    }

    /// Where its figure is on the board.
    pub fn figure_area(plan: &Plan, lane: &Lane) -> Rect {
        let side = plan.figure.min(lane.inside());
        Rect::around(plan.flow.point(plan.cast + plan.figure - side + side / 2, lane.middle()), Size::square(side))
    }

    pub fn draw(&self) -> Piece {
        let Self { subject, plan, lane, node, .. } = *self;
        let (flow, frame) = (plan.flow, subject.frame);
        let centered = |along: i32, piece: Piece| {
            let across = lane.middle() - flow.across(piece.size()) / 2;
            piece.at(flow.point(along, across))
        };
        let (caption, sticker, says_all) = self.caption();
        let (mut parts, mut is_whole) = (caption, says_all);

        let (rows, mut along) = (shown_rows(&frame.table, plan), plan.holdings);
        if let Some(column) = self.column {
            for (own, row) in column.cells.iter().zip(&frame.table.rows).take(rows.end).skip(rows.start) {
                let (piece, has_room) = cell(own, row, plan.cell, plan.unit.as_deref());
                parts.push(centered(along + flow.pick(4, ROW_HEAD), piece));
                (along, is_whole) = (along + plan.row_length(), is_whole && has_room);
            }
            is_whole &= rows.start == 0;
            along = plan.holdings + plan.rows * plan.row_length();
        }
        let buttons = plan.end - flow.pick(12, GAP) - lane.keypad.length;
        let (held, has_room) = self.holdings().within(buttons - along - GAP, plan.room_in(lane));
        parts.push(centered(along + GAP, held));
        parts.push(centered(buttons, lane.keypad.draw(subject, node, flow)));
        parts.insert(0, self.figure(sticker, is_whole && has_room));

        let area = flow.rect((plan.cast, plan.end), lane.edges);
        parts.retain(|part| part.area.width > 0 && part.area.height > 0);
        parts.iter_mut().for_each(|part| part.area = part.area.moved((-area.x, -area.y)));
        let (is_down, is_frozen) = (frame.down.contains(&node), frame.frozen.contains(&node));
        let color = if is_down { Color::Plain } else { subject.color_of(&frame.table, node) };
        let seat = Piece { area, parts, ..Piece::default() }.class("seat").keyed(node.to_string()).colored(color);
        let seat = seat
            .class_if(is_down, "down")
            .class_if(is_frozen, "frozen")
            .class_if(self.has_lost_key(), "keyless")
            .class_if(subject.blocker == Some(node), "blocker");
        let seat = seat.labeled(name(&node)).fact("data-node", &node);
        let moods = frame.table.people.iter().filter(|person| person.node == node);
        moods.fold(seat, |seat, person| seat.fact("data-mood", &format!("{:?}", person.mood)))
    }

    /// Whether a person believes that they hold a lock, although no server has their key.
    fn has_lost_key(&self) -> bool {
        let table = &self.subject.frame.table;
        let holder = |it: &Exhibit| if let Exhibit::Key { holder, .. } = it { Some(*holder) } else { None };
        let holders = Vec::from_iter(table.columns.iter().flat_map(|column| &column.exhibits).filter_map(holder));
        let prize =
            table.people.iter().find(|person| person.node == self.node).and_then(|person| person.prize.as_ref());
        let believes = prize.is_some_and(|prize| prize.thing.as_deref() == Some("key"));
        believes && !holders.is_empty() && !holders.contains(&Some(self.node))
    }

    fn holdings(&self) -> Holdings<'a> {
        let frame = self.subject.frame;
        Holdings::of(&frame.table, self.node, if self.subject.has_details { &frame.details } else { &[] })
    }

    fn expression(&self) -> Expression {
        let (frame, node) = (self.subject.frame, self.node);
        let mood = frame.table.people.iter().find(|person| person.node == node).map(|person| person.mood.into());
        let remarks = || frame.remarks.iter().filter(|remark| remark.node == node);
        match mood {
            _ if frame.down.contains(&node) => Expression::Down,
            _ if frame.frozen.contains(&node) => Expression::Frozen,
            Some(expression) => expression,
            None if frame.table.alarm.is_some() => Expression::Shocked,
            None if remarks().any(|remark| remark.is_refusal) => Expression::Cross,
            None if remarks().next().is_some() || self.subject.blocker == Some(node) => Expression::Happy,
            None => Expression::Calm,
        }
    }

    /// If something has no room, the figure opens a card with everything.
    fn figure(&self, sticker: Option<Piece>, is_whole: bool) -> Piece {
        let (area, node) = (Self::figure_area(self.plan, self.lane), self.node);
        let is_leader = self.column.is_some_and(|column| column.is_leader);
        let art = Piece::art(Content::Figure(Figure { node, expression: self.expression(), is_leader }), area.width);
        let (side, small) = (area.width, area.width * 9 / 20);
        let prop = own_picture(&node.to_string()).map(|it| Piece::picture(&it, small).at((0, side - small)));
        let sticker = sticker.filter(|it| it.size().fits(area.size()));
        let sticker =
            sticker.map(|it| (side - it.area.width, side - it.area.height, it)).map(|(x, y, it)| it.at((x, y)));
        let more = (!is_whole).then(|| Piece::line("…", SMALL).padded("more", (3, 0)));
        let stickers = prop.into_iter().chain(sticker).chain(more).map(|it| it.class("sticker"));
        let figure =
            Piece { area, parts: [art].into_iter().chain(stickers).collect(), ..Piece::default() }.class("figure");
        if is_whole { figure } else { unfolding(figure, self.card()).labeled(t!("board-all-of", node = node)) }
    }

    fn status(&self) -> String {
        let (frame, node) = (self.subject.frame, self.node);
        let person = frame.table.people.iter().find(|person| person.node == node).map(|person| &person.status);
        let own = person.or(self.column.and_then(|column| column.status.as_ref())).map(say);
        let clock = frame.clocks.iter().find(|(own, _)| *own == node);
        let clock = clock.map(|(_, ticks)| t!("board-clock-offset", offset = format!("{ticks:+}").replace('-', "−")));
        let parts = match own {
            _ if frame.down.contains(&node) => [Some(t!("board-crashed")), clock],
            // A frozen person still believes the same, and the ice says the rest.
            None if frame.frozen.contains(&node) => [Some(t!("board-frozen")), clock],
            own => [own, clock],
        };
        Vec::from_iter(parts.into_iter().flatten()).join(" · ")
    }

    fn badge(&self, has_unit: bool) -> Piece {
        let Some(badge) = self.column.and_then(|column| column.badge.as_ref()) else { return Piece::default() };
        let words = badge.words.as_ref().map(say);
        match badge.era {
            Some(number) => era(number, words.as_deref().filter(|_| has_unit)),
            None => Piece::line(&words.unwrap_or_default(), SMALL).padded("era", (4, 0)),
        }
    }

    /// The name and the status in their places, a badge that has to go on the figure, and whether the status has room.
    fn caption(&self) -> (Vec<Piece>, Option<Piece>, bool) {
        let Self { plan, lane, node, .. } = *self;
        let (start, own_name) = (plan.cast + plan.figure, name(&node));
        let (width, font) =
            plan.flow.pick((plan.holdings - start - 12, name_font(lane.inside())), (lane.inside(), Font::hand(14)));
        let font = if font.width(&own_name) <= width { font } else { SMALL };
        let with_badge = |has_unit| Piece::row(GAP, [Piece::line(&own_name, font), self.badge(has_unit)]);
        let (title, sticker) = match [true, false].map(with_badge).into_iter().find(|it| it.area.width <= width) {
            Some(title) => (title, None),
            None => (Piece::words(&own_name, font, width), Some(self.badge(false))),
        };
        let height = plan.flow.pick(lane.inside(), 18 + plan.status) - title.area.height;
        let status = self.status();
        let fonts = &[Font::plain(plan.flow.pick(14, 12)), SMALL];
        let words = Piece::words_within(&status, fonts, Size::new(width, height));
        let says_all = words.is_some() || status.is_empty() || matches!(self.subject.mode, Mode::Explaining(_));
        let words = words.filter(|_| !status.is_empty()).unwrap_or_default().class("status");
        let parts = match plan.flow {
            Flow::Right => {
                let top = lane.middle() - (title.area.height + words.area.height) / 2;
                let below = top + title.area.height;
                vec![title.at((start + 6, top)), words.class("flush").at((start + 6, below))]
            }
            Flow::Down => {
                let (left, below) = (|it: &Piece| lane.middle() - it.area.width / 2, start + title.area.height);
                let corners = [(left(&title), start), (left(&words), below)];
                vec![title.at(corners[0]), words.at(corners[1])]
            }
        };
        (parts, sticker, says_all)
    }

    fn card(&self) -> Vec<Piece> {
        let rows = &self.subject.frame.table.rows;
        let row = |(own, row): (&Cell, &Row)| {
            let own = cell(own, row, Size::new(160, 44), self.plan.unit.as_deref()).0;
            Piece::row(GAP, [row_head(row, 116).centered_in("", Size::new(116, 44)), own])
        };
        let title = Piece::row(GAP, [heading(&name(&self.node)), self.badge(true)]);
        let mut parts = vec![title, Piece::words(&self.status(), Font::plain(15), CARD)];
        parts.extend(self.column.iter().flat_map(|column| column.cells.iter().zip(rows)).map(row));
        parts.push(self.holdings().whole(Room { flow: Flow::Down, across: CARD, is_tight: false }));
        parts
    }
}
