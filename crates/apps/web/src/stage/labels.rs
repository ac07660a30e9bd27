//! Places the labels of messages: beside their glyphs, without covering anything readable.
//!
//! A label stays on the same side of its glyph while the glyph moves, so a place has to work now and at the next event.
//! If a label doesn't fit, it loses its second line, then it's hidden until the reader points at the message. But at
//! least one message of each kind has a label, if necessary farther away, with a line to it. A crowd is the exception.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    geometry::{Point, Rect, Segment, point},
    place::ROOMY_WIDTH,
};
use quorum_kernel::CompactCollect;

/// The distance of a label from the center of its glyph.
const GAP: f64 = 17.0;
const NAME_HEIGHT: f64 = 15.0;
const LINE_HEIGHT: f64 = 15.0;
/// The cost of changing sides, in covered square pixels. It keeps labels from jumping around.
const MOVE_COST: f64 = 400.0;
/// The weight of overlaps at the next event. They matter less, because all labels are placed again then.
const LATER_WEIGHT: f64 = 0.4;
/// The cost of covering the message's own path.
const PATH_COST: f64 = 1400.0;
/// How much farther away the only label of a kind can be. These distances are tried in order.
const EXTRA_DISTANCES: [f64; 3] = [0.0, 12.0, 26.0];
/// If none of them works, the whole stage is searched in steps of this many pixels.
const GRID_STEP: usize = 6;
/// With more obstacles than this, that search takes too long for one frame.
const GRID_OBSTACLES_MAX: usize = 150;

/// A label's place beside its glyph.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    /// From the center of the glyph to the anchor of the first line's baseline.
    pub offset: Point,
    /// The SVG `text-anchor`: `start`, `middle` or `end`.
    pub anchor: &'static str,
    /// Whether the second line fits.
    pub second_line: bool,
    /// Whether it covers something, because no place was free.
    pub covers: bool,
    side: u8,
}

/// A message whose label needs a place.
#[derive(Clone, Debug, PartialEq)]
pub struct LabelRequest<'a> {
    /// The message's ID.
    pub id: &'a str,
    /// The message's kind.
    pub kind: &'a str,
    /// The widths of its two lines.
    pub widths: [f64; 2],
    /// Where the glyph is now, and where it will be at the next event.
    pub at: [Point; 2],
    /// The path of the message.
    pub path: Segment,
    pub rule: LabelRule,
}

/// When a message has a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabelRule {
    /// Even if the label covers something.
    Always,
    /// If the label fits.
    IfItFits,
    /// Only if no other message of its kind has a label.
    IfKindUnlabeled,
}

/// The places of the labels, by message ID.
pub type Spots = BTreeMap<String, Spot>;

/// The sides in order of preference, as steps to the right and down from the glyph.
const SIDES: [(i8, i8); 8] = [(1, 0), (-1, 0), (0, -1), (0, 1), (1, -1), (1, 1), (-1, 1), (-1, -1)];

/// Places the labels one after another, each where it doesn't cover anything.
pub fn place(requests: &[LabelRequest<'_>], obstacles: &[Rect], bounds: &Rect, before: &Spots) -> Spots {
    let glyphs: Vec<(&str, [Rect; 2])> = requests
        .iter()
        .map(|request| (request.id, request.at.map(|at| Rect::around(at, 24.0, 24.0))))
        .compact_collect();
    let has_room = bounds.width >= ROOMY_WIDTH;
    let mut taken: Vec<[Rect; 2]> = Vec::new();
    let mut spots = Spots::new();
    let mut searched_kinds = BTreeSet::new();
    let mut kinds: Vec<&str> = Vec::new();
    // Another message of its kind would take the room of a label that's always shown.
    let is_promised = |kind: &str| requests.iter().any(|other| other.rule == LabelRule::Always && other.kind == kind);
    // Each kind gets one label before any kind gets a second one. A narrow stage has no room for second ones.
    let rounds = EXTRA_DISTANCES.into_iter().map(|distance| (distance, true)).chain(has_room.then_some((0.0, false)));
    for (extra_distance, first_of_kind) in rounds {
        for request in requests {
            let is_wanted = match request.rule {
                LabelRule::Always => true,
                _ if first_of_kind => !kinds.contains(&request.kind) && !is_promised(request.kind),
                rule => rule == LabelRule::IfItFits,
            };
            if !is_wanted || spots.contains_key(request.id) {
                continue;
            }
            // The area that a label would cover now (0) or at the next event (1).
            let covered = |spot: &Spot, when: usize| {
                let rect = spot.rect_at(request.at[when], request.widths);
                let fixed: f64 = obstacles.iter().map(|other| rect.overlap(other)).sum();
                let labels: f64 = taken.iter().map(|other| rect.overlap(&other[when])).sum();
                let others =
                    glyphs.iter().filter(|(id, _)| *id != request.id).map(|(_, glyph)| rect.overlap(&glyph[when]));
                fixed + labels + others.sum::<f64>() + rect.outside(bounds)
            };
            // Most places are taken, and the first obstacle in the way is enough to know that.
            let is_free = |spot: &Spot| {
                let rect = spot.rect_at(request.at[0], request.widths);
                rect.outside(bounds) < 1.0
                    && obstacles.iter().all(|other| rect.overlap(other) < 1.0)
                    && covered(spot, 0) < 1.0
            };
            let cost = |spot: &Spot| {
                let moves = before.get(request.id).is_some_and(|old| old.side != spot.side);
                let on_path = spot.rect_at(request.at[0], request.widths).crossed_by(&request.path);
                let moves = if moves { MOVE_COST } else { 0.0 };
                moves + LATER_WEIGHT * covered(spot, 1) + PATH_COST * on_path + f64::from(spot.side) * 6.0
            };
            let all =
                |lines: bool| (0..).zip(SIDES).map(move |(side, step)| Spot::new(side, step, lines, extra_distance));
            let free = |lines: bool| {
                let free = all(lines).filter(is_free);
                free.min_by(|a, b| cost(a).total_cmp(&cost(b)))
            };
            let least = || {
                let least = all(false).min_by(|a, b| covered(a, 0).total_cmp(&covered(b, 0)))?;
                Some(Spot { covers: true, ..least })
            };
            let spot = (request.rule == LabelRule::Always || has_room && first_of_kind)
                .then(|| free(true))
                .flatten()
                .or_else(|| free(false));
            let anywhere = || {
                let mut grid: Vec<Spot> = Spot::grid(request.at[0], bounds).collect();
                grid.sort_by_cached_key(|spot| spot.offset.length() as u32);
                let glyph = Rect::around(request.at[0], 24.0, 24.0);
                grid.into_iter()
                    .filter(|spot| spot.rect_at(request.at[0], request.widths).overlap(&glyph) < 1.0)
                    .find(is_free)
            };
            let is_farthest = EXTRA_DISTANCES.last() == Some(&extra_distance);
            let spot = spot.or_else(|| {
                (is_farthest && obstacles.len() <= GRID_OBSTACLES_MAX && searched_kinds.insert(request.kind))
                    .then(anywhere)
                    .flatten()
            });
            let Some(spot) = spot.or_else(|| least().filter(|_| is_farthest && request.rule == LabelRule::Always))
            else {
                continue;
            };
            taken.push(request.at.map(|at| spot.rect_at(at, request.widths)));
            kinds.push(request.kind);
            spots.insert(request.id.to_owned(), spot);
        }
    }
    spots
}

impl Spot {
    fn new(side: u8, (right, down): (i8, i8), second_line: bool, extra_distance: f64) -> Self {
        let lines = if second_line { 2.0 } else { 1.0 };
        let height = NAME_HEIGHT + (lines - 1.0) * LINE_HEIGHT;
        // The baseline of the first line. It depends on the height of the whole label.
        let y = match down {
            0 => -height / 2.0 + 11.5,
            1 => GAP + extra_distance + 8.0,
            _ => -GAP - extra_distance - height + 14.0,
        };
        // At a corner, the label can be closer, because the glyph is round.
        let reach = extra_distance + if down == 0 { GAP } else { GAP - 8.0 };
        let (x, anchor) = match right {
            1 => (reach, "start"),
            0 => (0.0, "middle"),
            _ => (-reach, "end"),
        };
        Self { offset: point(x, y), anchor, second_line, covers: false, side }
    }

    /// Places all over the stage, for the label of a glyph at `at`.
    fn grid(at: Point, stage: &Rect) -> impl Iterator<Item = Self> {
        let steps = |length: f64| (0..length as u16).step_by(GRID_STEP).map(f64::from);
        let points = steps(stage.width)
            .flat_map(move |x| steps(stage.height).map(move |y| point(stage.left + x, stage.top + y)));
        points.map(move |point| Self {
            offset: point - at,
            anchor: "middle",
            second_line: false,
            covers: false,
            side: 0,
        })
    }

    /// The label's box if its glyph is at `at`.
    pub fn rect_at(&self, at: Point, widths: [f64; 2]) -> Rect {
        let width = if self.second_line { widths[0].max(widths[1]) } else { widths[0] };
        let height = if self.second_line { NAME_HEIGHT + LINE_HEIGHT } else { NAME_HEIGHT };
        let x = at.x + self.offset.x;
        let left = match self.anchor {
            "start" => x,
            "end" => x - width,
            _ => x - width / 2.0,
        };
        Rect { left, top: at.y + self.offset.y - 11.5, width, height }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn request(id: &str, x: f64, y: f64) -> LabelRequest<'_> {
        let at = point(x, y);
        let path = Segment { start: at - point(0.0, 50.0), end: at };
        LabelRequest { id, kind: id, widths: [80.0, 110.0], at: [at, at], path, rule: LabelRule::IfItFits }
    }

    const STAGE: Rect = Rect { left: 0.0, top: 0.0, width: 600.0, height: 400.0 };

    fn rects(requests: &[LabelRequest<'_>], spots: &Spots) -> Vec<Rect> {
        requests.iter().map(|request| spots[request.id].rect_at(request.at[0], request.widths)).collect()
    }

    #[test]
    fn labels_of_neighboring_messages_do_not_cover_each_other() {
        let requests = [request("a", 300.0, 200.0), request("b", 330.0, 205.0), request("c", 300.0, 240.0)];
        let spots = place(&requests, &[], &STAGE, &Spots::new());
        let rects = rects(&requests, &spots);
        for (i, a) in rects.iter().enumerate() {
            for b in &rects[i + 1..] {
                assert_eq!(a.overlap(b), 0.0, "{rects:?}");
            }
        }
    }

    #[test]
    fn a_label_stays_on_the_stage() {
        let requests = [request("a", 590.0, 200.0), request("b", 10.0, 390.0)];
        let spots = place(&requests, &[], &STAGE, &Spots::new());
        for rect in rects(&requests, &spots) {
            assert!(rect.outside(&STAGE) < 1.0, "{rect:?}");
        }
    }

    #[test]
    fn a_crowded_label_loses_its_second_line_first() {
        let requests = [request("a", 300.0, 200.0)];
        let wall = |top: f64| Rect { left: 0.0, top, width: 600.0, height: 180.0 };
        let spots = place(&requests, &[wall(11.0), wall(209.0)], &STAGE, &Spots::new());
        assert!(!spots["a"].second_line);
    }

    #[test]
    fn an_overlap_at_the_next_event_does_not_shorten_a_label_now() {
        let mut coming = request("a", 300.0, 150.0);
        coming.path.end = point(300.0, 370.0);
        coming.at[1] = coming.path.end;
        let node = Rect { left: 100.0, top: 320.0, width: 400.0, height: 80.0 };
        let spots = place(&[coming], &[node], &STAGE, &Spots::new());
        assert!(spots["a"].second_line);
    }

    #[test]
    fn a_name_covers_nothing_unless_the_message_is_selected() {
        let wall = Rect { left: 0.0, top: 0.0, width: 600.0, height: 400.0 };
        let mut requests = [request("a", 300.0, 200.0)];
        assert!(place(&requests, &[wall], &STAGE, &Spots::new()).is_empty());
        requests[0].rule = LabelRule::Always;
        assert!(place(&requests, &[wall], &STAGE, &Spots::new())["a"].covers);
    }

    #[test]
    fn the_name_of_a_selected_message_moves_away_before_it_covers_something() {
        let requests = [LabelRequest { rule: LabelRule::Always, ..request("a", 300.0, 200.0) }];
        let around = Rect::around(point(300.0, 200.0), 260.0, 120.0);
        let spots = place(&requests, &[around], &STAGE, &Spots::new());
        assert!(rects(&requests, &spots)[0].overlap(&around) < 1.0);
    }

    #[test]
    fn a_selected_message_gets_the_only_free_place_for_its_kind() {
        let selected = LabelRequest { kind: "Vote", rule: LabelRule::Always, ..request("a", 100.0, 100.0) };
        let requests = [selected, LabelRequest { kind: "Vote", ..request("b", 400.0, 385.0) }];
        let taken = [Rect { height: 370.0, ..STAGE }, Rect { width: 410.0, ..STAGE }, Rect { left: 510.0, ..STAGE }];
        let spots = place(&requests, &taken, &STAGE, &Spots::new());
        assert_eq!(rects(&requests[..1], &spots)[0].covers(&taken), 0.0);
    }

    #[test]
    fn each_kind_is_labeled_once_even_in_a_crowd() {
        let low_priority =
            |id, kind, x| LabelRequest { kind, rule: LabelRule::IfKindUnlabeled, ..request(id, x, 200.0) };
        let requests =
            [low_priority("a", "Vote", 300.0), low_priority("b", "Vote", 330.0), low_priority("c", "Prepare", 360.0)];
        let crowd = Rect::around(point(330.0, 200.0), 260.0, 60.0);
        let spots = place(&requests, &[crowd], &STAGE, &Spots::new());
        assert_eq!(spots.len(), 2, "{spots:?}");
        assert!(spots.contains_key("c"));
    }

    #[test]
    fn a_label_keeps_its_side_unless_something_blocks_it() {
        let requests = [request("a", 300.0, 200.0)];
        let right = Rect { left: 330.0, top: 195.0, width: 8.0, height: 8.0 };
        let first = place(&requests, &[right], &STAGE, &Spots::new());
        assert_ne!(first["a"].side, place(&requests, &[], &STAGE, &Spots::new())["a"].side, "it avoids the right side");
        assert_eq!(place(&requests, &[], &STAGE, &first)["a"].side, first["a"].side, "it doesn't jump back");
        let left = Rect { left: 262.0, top: 195.0, width: 8.0, height: 8.0 };
        assert_ne!(place(&requests, &[left], &STAGE, &first)["a"].side, first["a"].side, "the left side is taken too");
    }
}
