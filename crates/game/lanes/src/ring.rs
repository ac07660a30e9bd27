//! A ring of keys in their owners' colors. When it's the subject, its servers are around it.

use quorum_game::{
    frame::Place,
    table::{Ring, RingServer},
};
use quorum_kernel::CompactSort;
use quorum_text::{name, say};

use crate::{
    geometry::{Flow, Point, Rect, Size},
    measure::{Font, SMALL},
    piece::{Color, Content, Piece, Stroke},
    subject::Subject,
    tokens::picture_of,
};

/// The places on a ring.
const TURN: i32 = 1 << 16;
/// The keys lie between these two percentages of the radius.
const BAND: (i32, i32) = (66, 94);

/// A ring at the start of the lanes, if there's room for it.
pub fn small(ring: &Ring, flow: Flow, room: Size) -> Option<Piece> {
    let side = flow.pick(150, 76);
    (flow.along(room) >= flow.pick(400, 160)).then_some(())?;
    let circle = Circle { center: (side / 2, side / 2), radius: side / 2 - 2 };
    let mark = |(place, thing): &(u16, String)| {
        Some(picture_of(thing, side / 5)?.class("sticker").around(circle.point((*place).into(), 76)))
    };
    let parts = [circle.keys(ring, &[], Size::square(side))].into_iter().chain(ring.marks.iter().filter_map(mark));
    let ring = Piece::group(Size::square(side), parts.collect()).class("key-ring").class("small");
    Some(ring.around(flow.point(side / 2, flow.across(room) / 2)).keyed("ring".to_owned()))
}

pub fn large(subject: &Subject<'_>, ring: &Ring, room: Size) -> Piece {
    let label = if room.width < 640 { Size::new(62, 50) } else { Size::new(120, 54) };
    let said = subject.frame.remarks.last().map(|it| t!("board-says", node = it.node, words = it.words.clone()));
    let alarm = subject.frame.table.alarm.as_ref().map(say);
    let foot = alarm.as_ref().or(said.as_ref()).map(|it| Piece::words(it, Font::hand(14), room.width - 20));
    let room = Size::new(room.width, room.height.max(300));
    let above = Size::new(room.width, room.height - 40);
    let radius = (above.width / 2 - label.width).min(above.height / 2 - label.height) - 6;
    let circle = Circle { center: (above.width / 2, above.height / 2), radius };

    // The labels are on a rectangle around the ring, so that their corners stay clear of it.
    let orbit = Size::new(2 * radius + label.width + 10, 2 * radius + label.height + 10);
    let area = |place: i32| {
        let (x, y) = Circle { center: (0, 0), radius: 1_000 }.point(place, 118);
        let point = (x.clamp(-1_000, 1_000) * orbit.width / 2_000, y.clamp(-1_000, 1_000) * orbit.height / 2_000);
        Rect::around((circle.center.0 + point.0, circle.center.1 + point.1), label)
    };
    let areas =
        Vec::from_iter(label_places(ring, |one, other| area(one).grown(2).overlaps(area(other))).into_iter().map(area));
    let fullest = ring.servers.iter().map(load).max().unwrap_or(0);
    let button = |(server, area): (&RingServer, &Rect)| {
        let offer = subject.frame.moves.iter().find(|offer| offer.place == Place::Node(server.node));
        let amount = if server.is_member { load(server).to_string() } else { t!("board-ring-spare") };
        let (own, verb) = (name(&server.node), offer.map(|offer| say(&offer.words)).unwrap_or_default());
        let font = if label.width > 100 { Font::hand(15) } else { SMALL };
        let title = Piece::packed(
            Flow::Down,
            label.width - 4,
            font.size / 3 + 1,
            [&own, &amount].map(|it| Piece::words(it, font, label.width - 4)).into(),
        );
        let content =
            Piece::column(1, [title, Piece::words(&verb, SMALL, label.width - 4)]).centered_in("ring-label", label);
        let content = content
            .class_if(server.is_member, "member")
            .class_if(server.is_member && load(server) == fullest, "fullest");
        let content = Piece { area: *area, ..content }.colored(Color::Server(server.node.number().into()));
        let piece = offer
            .iter()
            .fold(content, |it, offer| subject.as_move(it.class("move"), offer, &verb, &format!("{own} ({amount})")));
        piece.keyed(server.node.to_string())
    };

    let width = radius * 9 / 10;
    let figure = |number: usize, words: String| {
        Piece::column(
            0,
            [
                Piece::line(&number.to_string(), Font::hand((radius / 6).clamp(14, 40))),
                Piece::words(&words, SMALL, width),
            ],
        )
    };
    let needless = (ring.needless > 0)
        .then(|| Piece::words(&t!("board-ring-needless", count = ring.needless), SMALL, width).class("wrong"));
    let counts = [figure(fullest, t!("board-ring-fullest")), figure(ring.moved as usize, t!("board-ring-moved"))];
    let counts = Piece::column(2, counts.into_iter().chain(needless)).class("ring-counts").around(circle.center);
    let mut parts = vec![circle.keys(ring, &areas, above), counts];
    parts.extend(ring.servers.iter().zip(&areas).map(button));
    let kind = if alarm.is_some() { "alarm" } else { "bubble" };
    parts.extend(foot.map(|it| it.padded(kind, (8, 2)).around((room.width / 2, room.height - 20))));
    Piece::group(room, parts).class("world").class("key-ring").class_if(alarm.is_some(), "broken")
}

fn load(server: &RingServer) -> usize {
    server.kept.len() + server.gained.len()
}

struct Circle {
    center: Point,
    radius: i32,
}

impl Circle {
    /// The point at a place on the ring, and at this percentage of the radius.
    fn point(&self, place: i32, percent: i32) -> Point {
        let (sine, cosine) = (f64::from(place) * core::f64::consts::TAU / f64::from(TURN)).sin_cos();
        let distance = f64::from(self.radius * percent) / 100.0;
        (self.center.0 + (sine * distance) as i32, self.center.1 - (cosine * distance) as i32)
    }

    /// The keys and the points. A server with one point gets a line from there to its label.
    fn keys(&self, ring: &Ring, labels: &[Rect], size: Size) -> Piece {
        let at = |place: u16, percent: i32| crate::past::spell(self.point(place.into(), percent));
        // Keys are scattered across the band, so that they don't cover each other.
        let dot = |place: &u16| {
            let scatter = (u32::from(*place).wrapping_mul(0x9E37_79B9) >> 16) as i32;
            format!("M{}h0", at(*place, BAND.0 + scatter * (BAND.1 - BAND.0) / TURN))
        };
        let mut strokes = Vec::new();
        for (index, server) in ring.servers.iter().enumerate() {
            let points: String = match (&server.points[..], labels.get(index)) {
                ([only], Some(label)) => {
                    format!("M{}L{}L{}", at(*only, BAND.0 - 4), at(*only, 100), crate::past::spell(label.center()))
                }
                _ if !server.is_member => String::new(),
                (all, _) => all.iter().map(|it| format!("M{}L{}", at(*it, 96), at(*it, 100))).collect(),
            };
            let [kept, gained] =
                [&server.kept, &server.gained].map(|places| places.iter().map(dot).collect::<String>());
            for (kind, path) in
                [("kept", kept), ("gained", gained), (if server.is_member { "points" } else { "spare" }, points)]
            {
                // With a new key, the keys that have moved settle again.
                let key = format!("{kind} {} {}", server.node, if kind == "gained" { ring.moved } else { 0 });
                strokes.push(Stroke::new(key, kind, Color::Server(server.node.number().into()), path));
            }
        }
        if !labels.is_empty() && ring.servers.iter().any(|server| !server.points.is_empty()) {
            // It points the way in which a key looks for its server.
            let (radius, tip) = (self.radius * 58 / 100, at(3_600, 58));
            let path =
                format!("M{}A{radius} {radius} 0 0 1 {tip}M{}L{tip}L{}", at(61_936, 58), at(2_900, 62), at(2_600, 54));
            strokes.push(Stroke::new("clockwise".to_owned(), "points", Color::Plain, path));
        }
        Piece { content: Content::Strokes(strokes, 0), ..Piece::new("backdrop", size) }.labeled(t!("board-ring"))
    }
}

/// Where each server's label is: as close to its point as the others allow, or evenly spaced if it hasn't exactly one.
fn label_places(ring: &Ring, collide: impl Fn(i32, i32) -> bool) -> Vec<i32> {
    let count = ring.servers.len();
    let wish = |(index, server): (usize, &RingServer)| match server.points[..] {
        [only] if ring.servers.iter().all(|other| other.points.len() == 1) => only.into(),
        _ => TURN * (2 * index as i32 + 1) / (2 * count as i32),
    };
    let mut places: Vec<i32> = ring.servers.iter().enumerate().map(wish).collect();
    let mut order: Vec<usize> = (0..count).collect();
    order.compact_sort_by_key(|index| places[*index]);
    for rank in (0..count).cycle().take(60 * count).filter(|_| count > 1) {
        let (this, next) = (order[rank], order[(rank + 1) % count]);
        if collide(places[this], places[next]) {
            places[this] -= TURN / 200;
            places[next] += TURN / 200;
        }
    }
    places
}
