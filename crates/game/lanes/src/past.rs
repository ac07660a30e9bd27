//! The past as a sequence diagram: the lanes, an arrow for each letter, and a mark for each step.

use quorum_game::{
    Press,
    frame::{Place, Verb},
    table::Table,
    trace::{SentLetter, Trace},
};
use quorum_kernel::NodeId;

use crate::{
    events::{Change, Event, Weight},
    geometry::{Point, Rect, Size, TARGET},
    measure::SMALL,
    moments::Moment,
    piece::{Action, Color, Content, Piece, Stroke},
    plan::{Lane, Plan},
    subject::{Mode, Subject},
    timeline::{Stop, Timeline},
    tokens::{era_color, picture_of},
};

pub struct Past<'a> {
    pub subject: &'a Subject<'a>,
    pub plan: &'a Plan,
    pub trace: &'a Trace,
    pub events: &'a [Event<'a>],
    /// The moments that are circled.
    pub moments: &'a [Moment],
    /// Whether only one of a win's moments is.
    pub is_close_up: bool,
    pub timeline: &'a Timeline,
    /// Where the lanes begin.
    pub edge: i32,
}

/// A letter's way. It waits beside its sender's lane, and then crosses the others where nothing else happens.
pub struct Route {
    start: Point,
    /// Where it has left the lane.
    aside: [Point; 3],
    /// The curve that crosses.
    crossing: [Point; 4],
}

impl Route {
    /// A point of the crossing, at this percentage of it.
    pub fn at(&self, percent: i32) -> Point {
        let (t, u) = (i64::from(percent), i64::from(100 - percent));
        let weights = [u * u * u, 3 * u * u * t, 3 * u * t * t, t * t * t];
        let mix = |part: fn(Point) -> i32| {
            weights.iter().zip(self.crossing).map(|(w, it)| w * i64::from(part(it))).sum::<i64>()
        };
        ((mix(|it| it.0) / 1_000_000) as i32, (mix(|it| it.1) / 1_000_000) as i32)
    }

    fn path(&self) -> String {
        let ([a, b, c], [d, e, f, g]) = (self.aside.map(spell), self.crossing.map(spell));
        format!("M{}C{a} {b} {c}L{d}C{e} {f} {g}", spell(self.start))
    }

    /// The part that passes other lanes. A gap around it shows that it doesn't meet them.
    fn middle(&self) -> String {
        format!("M{}", [22, 34, 46, 58, 70, 82].map(|percent| spell(self.at(percent))).join("L"))
    }

    fn head(&self) -> String {
        let tip = self.crossing[3];
        let (dx, dy) = toward(tip, self.crossing[2], 9);
        let barb = |side: i32| spell((tip.0 + dx + side * dy * 3 / 5, tip.1 + dy - side * dx * 3 / 5));
        format!("M{}L{}L{}", barb(1), spell(tip), barb(-1))
    }
}

pub fn spell((x, y): Point) -> String {
    format!("{x} {y}")
}

/// A step of this length from one point toward another.
pub fn toward(from: Point, to: Point, length: i32) -> Point {
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let distance = (dx * dx + dy * dy).isqrt().max(1);
    (dx * length / distance, dy * length / distance)
}

/// How a lane looks for a while.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Look {
    color: Color,
    kind: &'static str,
}

impl Past<'_> {
    fn middle(&self, node: NodeId) -> i32 {
        self.plan.lane(node).map_or(0, Lane::middle)
    }

    fn mark_size(&self) -> i32 {
        self.plan.flow.pick(30, 22)
    }

    /// The stretches of a lane, each from where it begins.
    fn stretches(&self, node: NodeId) -> Vec<(i32, Look)> {
        let look = |table: &Table, fault: Option<&'static str>| {
            let is_leader = table.columns.iter().any(|column| column.node == node && column.is_leader);
            let kind = if is_leader {
                "leads"
            } else if node.is_client() {
                "thin"
            } else {
                "follows"
            };
            Look { color: self.subject.color_of(table, node), kind: fault.unwrap_or(kind) }
        };
        let (mut stretches, mut fault) = (vec![(self.edge, look(&self.trace.first, None))], None);
        for (index, event) in self.events.iter().enumerate() {
            fault = match event.step.verb {
                _ if event.node != Some(node) => fault,
                Verb::Crash | Verb::Interrupt => Some("down"),
                Verb::Freeze => Some("frozen"),
                Verb::Restart | Verb::Thaw => None,
                _ => fault,
            };
            let time = self.timeline.time_of(Some(index));
            let time = if time == self.timeline.start { self.edge } else { time };
            stretches.pop_if(|(since, _)| *since == time);
            if stretches.last().is_none_or(|(_, last)| *last != look(event.after, fault)) {
                stretches.push((time, look(event.after, fault)));
            }
        }
        stretches
    }

    pub fn lanes(&self) -> Vec<Stroke> {
        let (flow, end) = (self.plan.flow, self.plan.cast + self.plan.figure / 2);
        let mut strokes = Vec::new();
        for lane in &self.plan.lanes {
            let stretches = self.stretches(lane.node);
            let ends = stretches.iter().skip(1).map(|(since, _)| *since).chain([end]);
            for ((index, (since, look)), until) in stretches.iter().enumerate().zip(ends) {
                let path = format!(
                    "M{}L{}",
                    spell(flow.point(*since, lane.middle())),
                    spell(flow.point(until, lane.middle()))
                );
                let stroke = Stroke::new(format!("{} {index}", lane.node), "lane", look.color, path);
                strokes.push(Stroke { kinds: vec!["lane", look.kind], ..stroke });
            }
        }
        strokes
    }

    /// For each term that a lane has had, the places at which its number could stand.
    pub fn eras(&self) -> Vec<(u32, Vec<Point>)> {
        let mut eras = Vec::<(u32, Vec<Point>)>::new();
        for lane in &self.plan.lanes {
            let stretches = self.stretches(lane.node);
            let ends = stretches.iter().skip(1).map(|(since, _)| *since).chain([self.plan.cuts]);
            for ((since, look), until) in stretches.iter().zip(ends) {
                let Color::Era(era) = look.color else { continue };
                let places = (since + 44..until - 24).step_by(16).map(|time| self.plan.flow.point(time, lane.middle()));
                match eras.iter_mut().find(|(own, _)| *own == era) {
                    Some((_, known)) => known.extend(places),
                    None => eras.push((era, places.collect())),
                }
            }
        }
        eras
    }

    /// The way of the letter with this serial number. It crosses after `free`, and stops `short` of the `end` of a lane.
    pub fn route(&self, serial: usize, free: i32, end: (i32, i32), short: i32) -> Route {
        let (letter, point) = (&self.trace.letters[serial], |(along, across)| self.plan.flow.point(along, across));
        let (sent, lane) = (self.timeline.time_of(letter.cause), self.middle(letter.from));
        let start = (sent, lane);
        let (aside, turn) = if sent < free {
            let beside = lane + (end.1 - lane).signum() * (self.plan.flow.pick(20, 14) + serial as i32 % 3 * 4);
            let (left, turn) = ((sent + 24).min(free), (free + 14).min(end.0 - 8));
            ([(sent + 4, lane.midpoint(beside)), (sent + 8, beside), (left, beside)], (turn, beside))
        } else {
            ([start; 3], start)
        };
        let part = |along: i32, across: i32| {
            (turn.0 + (end.0 - turn.0) * along / 100, turn.1 + (end.1 - turn.1) * across / 100)
        };
        let (first, second) = if sent < free { (part(40, 0), part(72, 55)) } else { (part(38, 30), part(72, 64)) };
        let back = toward(end, second, short);
        Route {
            start: point(start),
            aside: aside.map(point),
            crossing: [turn, first, second, (end.0 + back.0, end.1 + back.1)].map(point),
        }
    }

    /// Where a stop is marked, along and across. A lost letter ends between two lanes.
    fn place(&self, stop: &Stop) -> Option<(i32, i32)> {
        let event = &self.events[stop.step];
        let across = match (event.letter, &event.step.place) {
            (Some(letter), _) if event.step.verb == Verb::Drop => {
                let lane = self.plan.lane(letter.to)?;
                if self.middle(letter.from) < lane.middle() { lane.edges.0 } else { lane.edges.1 }
            }
            (_, Place::Link(one, other)) => self.middle(*one).midpoint(self.middle(*other)),
            _ => self.middle(event.node?),
        };
        Some((stop.at, across))
    }

    pub fn spot(&self, stop: &Stop) -> Option<Point> {
        self.place(stop).map(|(along, across)| self.plan.flow.point(along, across))
    }

    /// The letter that arrives at a stop or is lost there, with its way.
    pub fn arrival(&self, stop: &Stop) -> Option<(&SentLetter, Route)> {
        let event = &self.events[stop.step];
        Some((event.letter?, self.route(event.step.letter?, stop.from, self.place(stop)?, self.mark_size() / 2 + 1)))
    }

    pub fn ink(&self, letter: &SentLetter) -> Color {
        let table = letter.cause.and_then(|cause| self.events.get(cause)).map_or(&self.trace.first, |it| it.after);
        self.subject.ink(table, letter.from, &letter.wording)
    }

    /// A dotted line from where a waiting letter was sent to where it lies.
    pub fn thread(&self, serial: usize, free: i32, end: (i32, i32)) -> [Stroke; 2] {
        let (letter, route) = (&self.trace.letters[serial], self.route(serial, free, end, 0));
        let delay =
            letter.cause.and_then(|cause| self.timeline.delay_after(cause).filter(|_| cause >= self.subject.seen));
        let thread = Stroke::new(format!("thread {serial}"), "thread", self.ink(letter), route.path());
        [Stroke { delay, ..thread }, Stroke { delay, ..self.origin(serial, &route) }]
    }

    fn origin(&self, serial: usize, route: &Route) -> Stroke {
        Stroke::new(
            format!("origin {serial}"),
            "origin",
            self.ink(&self.trace.letters[serial]),
            format!("M{}h0", spell(route.start)),
        )
    }

    pub fn is_moment(&self, step: usize) -> bool {
        self.moments.iter().any(|moment| moment.step == step)
    }

    /// The other steps are pale. In a win, only the letters that lead to its moments and away from them stand out.
    pub fn stands_out(&self, step: usize) -> bool {
        let event = &self.events[step];
        if self.moments.is_empty() {
            return step >= self.trace.start && event.weight >= Weight::Remark;
        }
        self.is_moment(step) || event.letter.and_then(|letter| letter.cause).is_some_and(|cause| self.is_moment(cause))
    }

    pub fn lines(&self, stop: &Stop) -> Vec<Stroke> {
        let (event, flow) = (&self.events[stop.step], self.plan.flow);
        let across = |kind, (first, last): (i32, i32)| {
            let path = format!("M{}L{}", spell(flow.point(stop.at, first)), spell(flow.point(stop.at, last)));
            vec![Stroke { delay: stop.delay, ..Stroke::new(format!("step {}", stop.step), kind, Color::Plain, path) }]
        };
        let Some(((letter, route), serial)) = self.arrival(stop).zip(event.step.letter) else {
            return match event.step.place {
                Place::Link(one, other) => across(event.step.verb.word(), (self.middle(one), self.middle(other))),
                Place::Network => across("tick", self.breadth()),
                _ => Vec::new(),
            };
        };
        let stroke = |kind, path, delay| {
            let kinds = vec![kind, if self.stands_out(stop.step) { "bold" } else { "pale" }];
            Stroke { kinds, delay, ..Stroke::new(format!("{kind} {serial}"), kind, self.ink(letter), path) }
        };
        let cargo = stop.delay.map(|_| {
            let thing = letter.wording.things.first().and_then(|id| picture_of(id, 22));
            thing.unwrap_or_default().centered_in("flying", Size::new(40, 28)).colored(self.ink(letter))
        });
        let arrow = Stroke { cargo, ..stroke("arrow", route.path(), stop.delay) };
        let head = (event.step.verb != Verb::Drop).then(|| stroke("tip", route.head(), self.arrives(stop)));
        let origin = Stroke { delay: stop.delay, ..self.origin(serial, &route) };
        [stroke("bridge", route.middle(), stop.delay), arrow, origin].into_iter().chain(head).collect()
    }

    fn breadth(&self) -> (i32, i32) {
        let lanes = &self.plan.lanes;
        (lanes.first().map_or(0, |it| it.edges.0), lanes.last().map_or(0, |it| it.edges.1))
    }

    fn arrives(&self, stop: &Stop) -> Option<i32> {
        stop.delay.map(|delay| delay + if self.events[stop.step].letter.is_some() { self.timeline.flight } else { 0 })
    }

    pub fn mark(&self, stop: &Stop) -> Option<Piece> {
        let (event, side) = (&self.events[stop.step], self.mark_size());
        let thing = |id: &Option<String>, side| picture_of(id.as_deref()?, side);
        let mark = match (event.step.verb, event.change) {
            (Verb::Wait, _) => {
                let is_tick = |it: &&Event<'_>| it.step.verb == Verb::Wait;
                let seconds = self.events[..=stop.step].iter().skip(self.trace.start).filter(is_tick).count();
                let words = Piece::line(&t!("board-second", count = seconds), SMALL).padded("second", (2, 0));
                let across = self.breadth().0 + self.plan.flow.across(words.size()) / 2;
                return Some(words.around(self.plan.flow.point(stop.at, across)).keyed(format!("mark {}", stop.step)));
            }
            (Verb::Deliver | Verb::Timeout, Some(Change::Crown)) => Piece::picture("crown", side),
            (Verb::Deliver | Verb::Timeout, Some(Change::Prize(token))) if let Some(it) = thing(&token.thing, side) => {
                it
            }
            (Verb::Deliver, Some(Change::Cell(token, _))) if let Some(it) = thing(&token.thing, side - 6) => {
                it.centered_in("boxed", Size::square(side)).colored(era_color(token.era))
            }
            (Verb::Deliver, _) if event.weight < Weight::Remark => Piece::new("dot", Size::square(9)),
            (Verb::Deliver, _) => Piece::new("dot", Size::square(side / 2 + 2))
                .class_if(event.remark(None).is_some_and(|it| it.is_refusal), "no"),
            (verb, _) => Piece::art(Content::Verb(verb), side),
        };
        let mark = Piece { label: None, ..mark }.class("mark").keyed(format!("mark {}", stop.step));
        Some(mark.around(self.spot(stop)?).after(self.arrives(stop)))
    }

    /// For each earlier move, its stretch of the past as a button that goes back there.
    pub fn ways_back(&self) -> Vec<Piece> {
        let press = match self.subject.mode {
            Mode::Playing => Press::Rewind,
            Mode::Replaying => Press::Seek,
            _ => return Vec::new(),
        };
        let number = |stop: &Stop| self.events[stop.step].step.move_number;
        let now = self.events.last().map_or(0, |event| event.step.move_number);
        let button = |stops: &[Stop]| {
            let (number, from, to) = (number(&stops[0]), stops[0].from + 12, stops[stops.len() - 1].at + 12);
            let area: Rect = self.plan.flow.rect((from, to), self.breadth());
            let label = if number == 0 { t!("board-back-to-start") } else { t!("board-back-to", number = number) };
            let button = Piece { area, ..Piece::default() }
                .class("way-back")
                .keyed(format!("back {number}"))
                .fact("data-back", &number);
            (number < now && to - from >= TARGET).then(|| button.labeled(label).does(Action::Press(press(number), 1)))
        };
        self.timeline.stops.chunk_by(|one, next| number(one) == number(next)).filter_map(button).collect()
    }
}
