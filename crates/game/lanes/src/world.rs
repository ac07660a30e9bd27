//! Puts one world together: its past, its waiting letters, its cast, and the words on top of those.

use quorum_game::{
    frame::{Letter, Place, Verb},
    table::Exhibit,
    trace::Trace,
};

use crate::{
    buttons::GAP,
    cast::{Seat, bands},
    close_up::CloseUp,
    damage,
    events::Event,
    geometry::{Flow, Rect, Size, most},
    measure::Font,
    moments::{MOMENTS_MAX, Moment, moments},
    notes::{MOMENT_MS, Notes},
    past::{Past, spell},
    piece::{Color, Content, Piece, Stroke},
    places::places,
    plan::{Lane, Plan},
    ring,
    space::Space,
    subject::{Mode, Subject},
    timeline::{Telling, Timeline},
};

/// How many waiting letters can all have a thread. With more, only the newest ones do.
const THREADS_MAX: usize = 4;

/// A world in this room, or in the least that it needs.
pub fn world(subject: &Subject<'_>, trace: &Trace, flow: Flow, room: Size) -> Piece {
    let plan = Plan::new(subject, flow, room, if has_stage(subject) { flow.pick(210, 54) } else { 0 });
    match CloseUp::of(subject, trace) {
        Some(CloseUp { moment, frame, seen }) => {
            draw(&Subject { frame: &frame, seen, ..*subject }, trace, &plan, room, Some(moment))
        }
        None => draw(subject, trace, &plan, room, None),
    }
}

fn has_stage(subject: &Subject<'_>) -> bool {
    subject.frame.table.alarm.is_some() && !subject.has_moves()
}

fn draw(subject: &Subject<'_>, trace: &Trace, plan: &Plan, room: Size, close_up: Option<Moment>) -> Piece {
    let (table, flow, is_close_up) = (&subject.frame.table, plan.flow, close_up.is_some());
    let across = flow.across(room).max(plan.lanes.last().map_or(0, |lane| lane.edges.1));
    let size = flow.size(plan.length, across);
    let mut space = Space::new(Rect::new((0, 0), size));

    let (letters, waiting) = letters(subject, trace, plan);
    let present = letters.iter().map(|it| flow.pick(it.area.x, it.area.y)).min().unwrap_or(plan.cuts);
    let ring = table.ring.as_ref().and_then(|it| ring::small(it, flow, flow.size(present, across)));
    let edge = ring.as_ref().map_or(0, |ring| flow.along(ring.size()) + GAP);
    let events = Event::all(trace, subject.frame.steps, &Vec::from_iter(plan.lanes.iter().map(|lane| lane.node)));
    let span = (edge + flow.pick(24, 6), present - flow.pick(if waiting.is_empty() { 40 } else { 64 }, 20));
    let moments = match subject.mode {
        _ if let Some(moment) = close_up => vec![moment],
        Mode::Explaining(rule) => {
            moments(trace, &events, rule, (((span.1 - span.0) / flow.pick(110, 48)).max(0) as usize).min(MOMENTS_MAX))
        }
        _ => Vec::new(),
    };
    let telling = if is_close_up { Telling::CloseUp(moments[0].step) } else { Telling::Run(&moments) };
    let timeline = Timeline::new(&events, telling, flow, span, subject.seen);
    let past =
        Past { subject, plan, trace, events: &events, moments: &moments, is_close_up, timeline: &timeline, edge };

    let mut lines = past.lanes();
    lines.extend(threads(&past, &waiting, span.1));
    lines.extend(timeline.stops.iter().flat_map(|stop| past.lines(stop)));
    let (cut_lines, scissors) = cuts(&past);
    lines.extend(cut_lines);
    let mut marks = Vec::from_iter(timeline.stops.iter().filter_map(|stop| past.mark(stop)));
    let sent = |piece: Piece| {
        let letter = subject.frame.letters.iter().find(|letter| piece.key.as_ref() == Some(&letter.name));
        let cause =
            letter.and_then(|letter| trace.letters.get(letter.serial)?.cause).filter(|cause| *cause >= subject.seen);
        piece.after(cause.and_then(|cause| timeline.delay_after(cause)))
    };
    let mut things = Vec::from_iter(ring.into_iter().chain(scissors).chain(letters.into_iter().map(sent)));
    let bands = bands(table, plan);
    // What a node gets appears once the letter that brings it has arrived.
    let arrival = |lane: &Lane| {
        let changed = events.iter().rposition(|event| event.node == Some(lane.node) && event.change.is_some())?;
        timeline.delay_after(changed).filter(|_| changed >= subject.seen)
    };
    things.extend(plan.lanes.iter().map(|lane| Seat::new(subject, plan, lane).draw().after(arrival(lane))));

    let arrived = (subject.seen < events.len()).then(|| timeline.delay_after(events.len()).unwrap_or(0));
    if has_stage(subject) {
        let stage = flow.rect((plan.end, plan.length), (0, across));
        let delay = arrived.map(|delay| delay + moments.len() as i32 * MOMENT_MS);
        things.push(
            damage::stage(table, flow, stage.size()).at((stage.x, stage.y)).keyed("damage".to_owned()).after(delay),
        );
    }
    take_room(&mut space, &past, &marks, things.iter().chain(&bands));
    let notes = notes(&past, &mut space, size, arrived);
    uncover(&notes.pieces, &mut marks, &mut things);

    let strokes = |key: &str, strokes| {
        Piece { content: Content::Strokes(strokes, timeline.flight), ..Piece::new("backdrop", size) }
            .keyed(key.to_owned())
    };
    let has_coins = table.columns.iter().flat_map(|it| &it.exhibits).any(|it| matches!(it, Exhibit::Coins { .. }));
    let mut parts = vec![floor(plan, across).class_if(has_coins, "bank")];
    parts.extend(
        backstory(&past, across)
            .into_iter()
            .chain(bands.into_iter().map(|it| it.class("backdrop")))
            .chain(past.ways_back()),
    );
    parts.push(strokes("lines", lines));
    parts.extend(marks.into_iter().chain(things));
    parts.push(strokes("tails", notes.tails));
    parts.extend(notes.pieces);
    Piece::group(size, parts).class("world").class_if(table.alarm.is_some(), "broken")
}

/// A waiting letter's serial number, and the point where its thread ends.
type ThreadEnd = (usize, (i32, i32));

/// The waiting letters in their places, and the thread's end of each one that's drawn itself.
fn letters(subject: &Subject<'_>, trace: &Trace, plan: &Plan) -> (Vec<Piece>, Vec<ThreadEnd>) {
    let (mut pieces, mut ends) = (Vec::new(), Vec::new());
    for lane in plan.lanes.iter().filter(|lane| subject.shows_letters() && lane.places > 0) {
        let own = Vec::from_iter(subject.frame.letters.iter().filter(|letter| letter.to == lane.node));
        let places = places(trace, subject.frame.steps, lane.node, lane.places as usize);
        let place_of = |letter: &Letter| places.iter().position(|it| *it == Some(letter.serial));
        let is_useful = |letter: &&Letter| subject.offers_on(letter).iter().any(|offer| offer.is_possible);
        let is_stuck = subject.frame.down.contains(&lane.node) && own.len() > 1 && !own.iter().any(is_useful);
        let overflows = own.iter().any(|letter| place_of(letter).is_none());
        let pile = if is_stuck { 0 } else { places.len() - usize::from(overflows) };
        let (single, piled): (Vec<&Letter>, Vec<_>) =
            own.iter().partition(|it| place_of(it).is_some_and(|at| at < pile));

        let (size, unit) = (lane.stationery.size(), plan.unit.as_deref());
        let start =
            |place: usize| plan.cuts - (place as i32 + 1) * (plan.flow.along(size) + plan.flow.pick(8, GAP)) + GAP;
        let corner = |place: usize| plan.flow.point(start(place), lane.middle() - plan.flow.across(size) / 2);
        for (letter, place) in single.into_iter().filter_map(|letter| Some((letter, place_of(letter)?))) {
            pieces.push(lane.stationery.draw(subject, letter, unit).at(corner(place)));
            ends.push((letter.serial, (start(place), lane.middle())));
        }
        pieces.extend((!piled.is_empty()).then(|| lane.stationery.pile(subject, &piled, unit).at(corner(pile))));
    }
    (pieces, ends)
}

fn threads(past: &Past<'_>, waiting: &[(usize, (i32, i32))], free: i32) -> Vec<Stroke> {
    let now = past.events.last().map_or(0, |event| event.step.move_number);
    let has_thread = |(serial, _): &&(usize, (i32, i32))| {
        let letter = &past.trace.letters[*serial];
        let is_new = now > 0 && letter.cause.is_some_and(|cause| past.events[cause].step.move_number == now);
        past.plan.lane(letter.from).is_some() && (is_new || waiting.len() <= THREADS_MAX) && free > past.edge
    };
    waiting.iter().filter(has_thread).flat_map(|(serial, end)| past.thread(*serial, free, *end)).collect()
}

/// A broken line between the two lanes of each cut link, with scissors where it passes between lanes. One that has only just
/// been cut already has that in the past.
fn cuts(past: &Past<'_>) -> (Vec<Stroke>, Vec<Piece>) {
    let (plan, mut lines, mut scissors) = (past.plan, Vec::new(), Vec::<Piece>::new());
    let newest = past.timeline.stops.last().map(|stop| &past.events[stop.step].step.place);
    let older = past.subject.frame.cuts.iter().filter(|(a, b)| newest != Some(&Place::Link(*a, *b)));
    let mut cuts = Vec::from_iter(older.filter_map(|(a, b)| plan.lane(*a).zip(plan.lane(*b))));
    quorum_kernel::CompactSort::compact_sort_by_key(&mut cuts[..], |(a, b)| b.middle() - a.middle());
    for (index, (one, other)) in (0..).zip(&cuts) {
        let along = plan.cuts + 4 + 16 * (2 * index + 1) / (2 * cuts.len() as i32);
        let [from, to] = [one, other].map(|lane| spell(plan.flow.point(along, lane.middle())));
        lines.push(Stroke::new(
            format!("cut {} {}", one.node, other.node),
            "cut",
            Color::Plain,
            format!("M{from}L{to}"),
        ));
        let is_between = |lane: &&Lane| (one.middle()..other.middle()).contains(&lane.middle());
        let mark = |lane: &Lane| {
            Piece::art(Content::Verb(Verb::Cut), 22).around(plan.flow.point(plan.cuts + 12, lane.edges.1))
        };
        let free = plan
            .lanes
            .iter()
            .filter(is_between)
            .map(mark)
            .find(|it| scissors.iter().all(|other| other.area != it.area));
        scissors
            .extend(free.map(|it| it.class("scissors").labeled(t!("board-did-cut", from = one.node, to = other.node))));
    }
    (lines, scissors)
}

fn take_room<'a>(space: &mut Space, past: &Past<'_>, marks: &[Piece], things: impl Iterator<Item = &'a Piece>) {
    for thing in things {
        if !thing.has("seat") && !thing.has("band") {
            space.keep(thing.area.grown(2));
            continue;
        }
        for part in &thing.parts {
            let area = part.area.moved((thing.area.x, thing.area.y));
            if part.has("status") {
                space.spare(area, past.plan.flow.pick(70, 6))
            } else {
                space.keep(area.grown(if part.has("figure") { 4 } else { 0 }))
            }
        }
    }
    // Between two figures, a bubble could belong to either.
    if past.plan.flow == Flow::Right {
        space.spare(Rect::new((past.plan.cast, 0), Size::new(past.plan.figure, past.plan.length)), 80);
    }
    marks.iter().for_each(|mark| space.spare(mark.area, 90));
    for (_, route) in past.timeline.stops.iter().filter_map(|stop| past.arrival(stop)) {
        (1..10).for_each(|tenth| space.spare(Rect::around(route.at(tenth * 10), Size::square(4)), 9));
    }
    let lane = |lane: &Lane| past.plan.flow.rect((past.edge, past.plan.cast), (lane.middle() - 3, lane.middle() + 3));
    past.plan.lanes.iter().for_each(|it| space.spare(lane(it), past.plan.flow.pick(8, 2)));
}

fn notes(past: &Past<'_>, space: &mut Space, size: Size, arrived: Option<i32>) -> Notes {
    let (mut notes, subject, flow) = (Notes::default(), past.subject, past.plan.flow);
    if subject.has_moves() {
        let stamp = damage::stamp(&subject.frame.table, Size::new(size.width.min(300), 44));
        notes.pieces.extend(Some(stamp).filter(|it| it.area.width > 0).and_then(|it| {
            space.put_near(vec![it.keyed("alarm".to_owned())], flow.point(20, flow.across(size) / 2), 2_000)
        }));
    }
    match subject.mode {
        Mode::Explaining(_) => notes.add_moments(past, space, size.width, arrived),
        _ => notes.add_bubbles(past, space, size.width),
    }
    notes.add_tags(past, space, |_| true);
    let has_begun = past.events.last().is_some_and(|event| event.step.move_number > 0);
    let first = subject.frame.letters.iter().find(|it| subject.offers_on(it).iter().any(|it| it.verb == Verb::Deliver));
    if let Some(lane) =
        first.filter(|_| subject.mode == Mode::Playing && !has_begun).and_then(|it| past.plan.lane(it.to))
    {
        let shapes =
            [200, 110].map(|width| Piece::words(&t!("board-tap-mark"), Font::hand(14), width).padded("legend", (6, 2)));
        let letter = flow.point(past.plan.cuts - flow.along(lane.stationery.size()) / 2, lane.middle());
        notes.pieces.extend(space.put_near(shapes.into(), letter, 170).map(|it| it.keyed("legend".to_owned())));
    }
    notes.add_asides(past, space, flow == Flow::Right && past.moments.is_empty());
    notes
}

/// Leaves out the marks and the statuses that a note is in front of.
fn uncover(notes: &[Piece], marks: &mut Vec<Piece>, things: &mut [Piece]) {
    let is_covered = |area: Rect| notes.iter().any(|note| !note.has("circle") && note.area.overlaps(area));
    marks.retain(|mark| !is_covered(mark.area));
    for seat in things.iter_mut().filter(|thing| thing.has("seat")) {
        let corner = (seat.area.x, seat.area.y);
        let covered = seat.parts.iter_mut().filter(|part| part.has("status") && is_covered(part.area.moved(corner)));
        covered.for_each(|status| status.kinds.push("unseen"));
    }
}

/// The place where the cast stands.
fn floor(plan: &Plan, across: i32) -> Piece {
    let start = plan.cast + plan.flow.pick(-8, most([plan.figure * 3 / 4, plan.figure - 14]));
    Piece { area: plan.flow.rect((start, plan.length), (0, across)), ..Piece::default() }
        .class("place")
        .class("backdrop")
        .keyed("place".to_owned())
}

/// Shades what has happened before the level's start, or has folded away.
fn backstory(past: &Past<'_>, across: i32) -> Option<Piece> {
    let timeline = past.timeline;
    let last = timeline
        .stops
        .iter()
        .rfind(|stop| stop.step < past.trace.start)
        .map(|stop| stop.at + past.plan.flow.pick(20, 12));
    let end = last
        .or(timeline.is_folded.then_some(timeline.start))
        .filter(|end| *end > past.edge + 16 && *end <= past.plan.cuts)?;
    let area = past.plan.flow.rect((past.edge.max(timeline.start - 60), end), (0, across));
    Some(Piece { area, ..Piece::default() }.class("earlier").class("backdrop").keyed("earlier".to_owned()))
}
