//! The words on a board: what nodes say, a win's captions, and what's written on arrows.

use quorum_game::{table::Remark, trace::SentLetter};
use quorum_kernel::{CompactSort, NodeId};
use quorum_text::say;

use crate::{
    cast::Seat,
    events::Weight,
    geometry::{Flow, Point, Rect, Size, TARGET},
    measure::{Font, SMALL},
    moments::Moment,
    past::{Past, spell, toward},
    piece::{Action, Color, Focus, Piece, Stroke},
    space::{REACH, Space},
    subject::first_sentence,
    tokens::{era, picture_of},
};

/// How long a win stays at each of its moments, in milliseconds.
pub const MOMENT_MS: i32 = 1_100;
/// The height of the strip around a moment in which its caption counts as level with it.
const CAPTION_ROW: i32 = 84;
/// How many nodes get a bubble at once. They're the last ones that have said different things.
const SPEAKERS_MAX: usize = 3;

/// A text in boxes of several shapes, from the usual one to a long and a narrow one.
fn shapes(text: &str, kind: &'static str, past: &Past<'_>, width_max: i32) -> Vec<Piece> {
    let flow = past.plan.flow;
    let (font, small) = match past.is_close_up {
        true => flow.pick((Font::hand(19), Font::hand(15)), (Font::hand(14), Font::hand(13))),
        false => flow.pick((Font::hand(15), Font::hand(13)), (Font::hand(13), SMALL)),
    };
    let ways = [(font, 220), (font, 340), (font, 150), (small, 170), (small, 420), (small, 110)];
    let shape = |(font, width): (Font, i32)| {
        Piece::words(text, font, width.min(width_max - 18)).padded(kind, (8, flow.pick(4, 2)))
    };
    let mut shapes = Vec::from(ways.map(shape));
    shapes.dedup();
    shapes
}

/// A wedge from a note toward a point, of at most some length.
fn tail(
    key: String,
    area: Rect,
    (target, length_max): (Point, i32),
    kinds: Vec<&'static str>,
    delay: Option<i32>,
) -> Stroke {
    let root = area.grown(-7).nearest(target);
    let (dx, dy) = toward(root, target, 6);
    let reach = (target.0 - root.0).abs() + (target.1 - root.1).abs();
    let step = toward(root, target, length_max);
    let target = if reach > length_max { (root.0 + step.0, root.1 + step.1) } else { target };
    let path =
        format!("M{}L{}L{}z", spell((root.0 + dy, root.1 - dx)), spell(target), spell((root.0 - dy, root.1 + dx)));
    Stroke { kinds, delay, ..Stroke::new(key, "tail", Color::Plain, path) }
}

/// Words with their places, and the tails that point from them.
#[derive(Default)]
pub struct Notes {
    pub pieces: Vec<Piece>,
    pub tails: Vec<Stroke>,
}

impl Notes {
    /// What nodes have just said, each next to its mouth.
    pub fn add_bubbles(&mut self, past: &Past<'_>, space: &mut Space, width: i32) {
        let remarks = &past.subject.frame.remarks;
        let of = |node: NodeId| remarks.iter().filter(move |remark| remark.node == node);
        let mut speakers = Vec::<&Remark>::new();
        for remark in remarks.iter().rev().filter(|remark| past.plan.lane(remark.node).is_some()) {
            if speakers.iter().all(|other| other.node != remark.node && other.words != remark.words) {
                speakers.push(remark);
            }
        }
        // A refusal is the reason why nothing happens, so it gets the first choice.
        speakers[..].compact_sort_by_key(|it| !of(it.node).any(|remark| remark.is_refusal));
        for (node, lane) in
            speakers.iter().take(SPEAKERS_MAX).filter_map(|it| Some((it.node, past.plan.lane(it.node)?)))
        {
            let (figure, is_refusal) = (Seat::figure_area(past.plan, lane), of(node).any(|remark| remark.is_refusal));
            let all = Vec::from_iter(of(node).map(|remark| say(&remark.words))).join(" ");
            let best =
                of(node).max_by_key(|remark| remark.is_refusal).map(|remark| say(&remark.words)).unwrap_or_default();
            let mut put = |words: &String| space.put_near(shapes(words, "bubble", past, width), figure.center(), 400);
            let Some(bubble) = put(&all).or_else(|| put(&best)) else { continue };
            let said_at = past.events.iter().rposition(|event| event.step.remarks.iter().any(|it| it.node == node));
            let (key, delay) = (format!("{node} {all}"), said_at.and_then(|step| past.timeline.delay_after(step)));
            let mouth = figure.grown(-figure.width / 8).nearest(bubble.area.center());
            // The name is between the mouth and a bubble below it.
            let length = if past.plan.flow == Flow::Down && bubble.area.y > figure.y { 12 } else { 70 };
            self.tails.push(tail(
                key.clone(),
                bubble.area,
                (mouth, length),
                vec!["tail", if is_refusal { "refusal" } else { "speech" }],
                delay,
            ));
            self.pieces
                .push(bubble.class_if(is_refusal, "refusal").keyed(key).fact("data-speaker", &node).after(delay));
        }
    }

    /// Circles each of a win's moments in turn, and says what happens there. The first one comes after `delay`.
    pub fn add_moments(&mut self, past: &Past<'_>, space: &mut Space, width: i32, delay: Option<i32>) {
        let spot = |moment: &Moment| past.spot(past.timeline.stop(moment.step)?);
        let spotted = Vec::from_iter(past.moments.iter().filter_map(|moment| Some((moment, spot(moment)?))));
        let size = Size::square(past.plan.flow.pick(48, TARGET));
        spotted.iter().for_each(|(_, spot)| space.keep(Rect::around(*spot, size).grown(past.plan.flow.pick(10, 3))));
        // Only a phone's whole run lacks the room for both the captions and the words on their arrows.
        if past.is_close_up || past.plan.flow == Flow::Right {
            self.add_tags(past, space, |step| past.is_moment(step));
        }
        for (nth, (moment, spot)) in (0..).zip(spotted) {
            let (key, delay) = (format!("moment {}", moment.step), delay.map(|delay| delay + nth * MOMENT_MS));
            let blame = if moment.is_mistake { "refusal" } else { "speech" };
            let number = moment.number.to_string();
            let count = Piece::line(&number, SMALL).centered_in("count", Size::square(18)).class("sticker");
            let circle = Piece::group(size, vec![count]).class("circle").class(blame).around(spot).after(delay);
            let opens = past
                .subject
                .focus
                .filter(|_| !past.is_close_up && past.moments.len() > 1 && past.subject.traces.len() == 1);
            let action = opens.map(|_| Action::Focus(Focus::Step(moment.step)));
            let label = opens.map(|_| t!("board-moments-show", number = number));
            self.pieces.push(Piece { action, label, ..circle }.keyed(format!("{key} circle")));
            let shapes = shapes(&moment.caption, "callout", past, width);
            // Where time runs down, captions are read from the top. So each stays level with its moment, even over arrows.
            let row = (past.plan.flow == Flow::Down && !past.is_close_up)
                .then(|| Rect::around(spot, Size::new(2 * width, CAPTION_ROW)));
            let beside = row.and_then(|row| space.put_inside(row, shapes.clone(), spot, 2_000));
            let Some(caption) = beside.or_else(|| space.put_near(shapes, spot, 2_000)) else { continue };
            let rim = toward(spot, caption.area.nearest(spot), size.width / 2);
            self.tails.push(tail(
                key.clone(),
                caption.area,
                ((spot.0 + rim.0, spot.1 + rim.1), REACH),
                vec!["tail", blame],
                delay,
            ));
            self.pieces.push(caption.class(blame).keyed(key).fact("data-moment", &moment.step).after(delay));
        }
    }

    /// The words on the `wanted` steps' arrows, as far as there's room. The newest and the most important ones come first.
    pub fn add_tags(&mut self, past: &Past<'_>, space: &mut Space, wanted: impl Fn(usize) -> bool) {
        let (flow, mut stops) =
            (past.plan.flow, Vec::from_iter(past.timeline.stops.iter().filter(|it| wanted(it.step))));
        stops[..].compact_sort_by_key(|stop| (past.stands_out(stop.step), past.events[stop.step].weight));
        for stop in stops.into_iter().rev() {
            let key = format!("tag {}", stop.step);
            let is_placed = self.pieces.iter().any(|piece| piece.key.as_ref() == Some(&key));
            let Some((letter, route)) = past.arrival(stop).filter(|_| !is_placed) else { continue };
            let words = past.subject.words_on(&letter.wording);
            let round = letter.wording.era.filter(|_| past.plan.unit.is_none() || past.subject.is_formal);
            let is_pale = !past.moments.is_empty() && !past.stands_out(stop.step);
            let tag = |(width, has_cargo): (i32, bool)| {
                let cargo = letter.wording.things.first().filter(|_| has_cargo).and_then(|id| picture_of(id, 16));
                let parts = [Piece::words(first_sentence(&words), SMALL, width)].into_iter().chain(cargo);
                let tag = Piece::row(3, parts.chain(round.map(|it| era(it, None)))).padded("tag", (5, 1));
                tag.colored(past.ink(letter)).class_if(is_pale, "pale")
            };
            // Between neighbors, an arrow can be shorter than its words. Then they're just before it.
            let on_it = [50, 40, 60, 30, 70, 20, 80].map(|percent| route.at(percent));
            let (dx, dy) = flow.point(-12, 0);
            let points = || on_it.into_iter().chain(on_it.map(|(x, y)| (x + dx, y + dy)));
            let (long, short) = flow.pick((110, 64), (170, 80));
            let shapes = [(long, !is_pale), (long, false), (short, false)].into_iter();
            let mut shapes = shapes.filter(|(width, _)| SMALL.narrowest(&words) <= *width);
            let placed = shapes.find_map(|shape| space.put_at(tag(shape), points(), 59));
            let delay = stop.delay.map(|delay| delay + past.timeline.flight);
            self.pieces.extend(placed.map(|tag| tag.keyed(key).after(delay)));
        }
    }

    /// Earlier remarks stay beside their steps, and terms get their numbers, where that covers nothing.
    pub fn add_asides(&mut self, past: &Past<'_>, space: &mut Space, has_remarks: bool) {
        if let Some(last) = past.timeline.stops.iter().rfind(|stop| stop.step < past.trace.start) {
            let label = Piece::line(&t!("board-before"), Font::hand(12)).padded("second", (2, 0));
            let (flow, size) = (past.plan.flow, label.size());
            let end = last.at + flow.pick(14, 8) - flow.along(size) / 2;
            let places = (0..12).map(|nth| flow.point(end, flow.across(size) / 2 + 2 + nth * flow.pick(4, 26)));
            self.pieces.extend(space.put_at(label, places, 8).map(|it| it.keyed("before".to_owned())));
        }
        for (number, places) in past.eras() {
            let label = past.plan.unit.as_deref().map(|unit| era(number, Some(unit)).class("label"));
            self.pieces
                .extend(label.and_then(|it| space.put_at(it, places, 8)).map(|it| it.keyed(format!("era {number}"))));
        }
        let now = past.events.last().map_or(0, |event| event.step.move_number);
        for stop in past.timeline.stops.iter().rev().filter(|_| has_remarks) {
            let event = &past.events[stop.step];
            let is_old = event.step.move_number < now.max(1) && event.weight >= Weight::Remark;
            let Some((remark, spot)) =
                event.remark(None).filter(|it| is_old && Some(it.node) == event.node).zip(past.spot(stop))
            else {
                continue;
            };
            let is_on_arrow =
                |it: &SentLetter| it.cause == Some(stop.step) && say(&it.wording.words) == say(&remark.words);
            if past.trace.letters.iter().any(is_on_arrow) {
                continue;
            }
            let shape = |width| Piece::words(&say(&remark.words), Font::hand(12), width).padded("memory", (3, 1));
            let note = space.put_near(Vec::from([130, 96, 180].map(shape)), spot, 40);
            self.pieces
                .extend(note.map(|it| it.class_if(remark.is_refusal, "no").keyed(format!("memory {}", stop.step))));
        }
    }
}
