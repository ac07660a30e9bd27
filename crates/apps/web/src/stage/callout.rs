//! Finds a place for a card: next to what it's about, covering as little as possible.

use super::geometry::{Point, Rect, point};

/// On a stage narrower than this, a card is a sheet at the bottom.
pub const SHEET_BELOW: f64 = 520.0;
/// The distances between box and target to try, in pixels.
const DISTANCES: [f64; 6] = [56.0, 82.0, 110.0, 150.0, 190.0, 250.0];

/// The best place for a box of this size that's about the item at `anchor`: on the stage, close to the item but not on
/// top of it, and covering as little of `keep_clear` as possible.
pub fn place_callout(anchor: Point, size: Point, keep_clear: &[Rect], stage: &Rect) -> Rect {
    let rect_at = |right: f64, down: f64, distance: f64| {
        let off = point(right * (size.x / 2.0 + distance), down * (size.y / 2.0 + distance * 0.7));
        Rect::around(anchor + off, size.x, size.y).pushed_into(stage)
    };
    let cost = |rect: &Rect, distance: f64| {
        // Partly covered text can't be read, so the box rather moves farther away.
        let covered: f64 = keep_clear.iter().map(|other| rect.overlap(other) * 3.0).sum();
        // The box must never cover its own target. Otherwise, closer is better.
        let on_target = Rect::around(anchor, 48.0, 48.0).overlap(rect) * 1000.0;
        covered + on_target + distance * 6.0
    };
    let sides = [(-1.0, 0.0), (1.0, 0.0), (-1.0, 0.7), (1.0, 0.7), (-1.0, -0.7), (1.0, -0.7), (0.0, 1.0), (0.0, -1.0)]
        .into_iter()
        .chain([(-0.5, 1.0), (0.5, 1.0), (-0.5, -1.0), (0.5, -1.0)]);
    let places = DISTANCES
        .into_iter()
        .flat_map(|distance| sides.clone().map(move |(right, down)| (rect_at(right, down, distance), distance)));
    let best = places.min_by(|(a, near), (b, far)| cost(a, *near).total_cmp(&cost(b, *far)));
    best.map(|(rect, _)| rect).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_box_stays_on_the_stage_and_off_its_target() {
        let stage = Rect { left: 0.0, top: 0.0, width: 600.0, height: 500.0 };
        for (x, y) in [(5.0, 5.0), (300.0, 250.0), (595.0, 495.0), (300.0, 2.0)] {
            let anchor = Point { x, y };
            let rect = place_callout(anchor, point(196.0, 140.0), &[], &stage);
            assert!(rect.outside(&stage) < 1.0, "{rect:?}");
            assert!(rect.nearest(anchor) != anchor, "{rect:?} covers {anchor:?}");
        }
    }

    #[test]
    fn a_box_moves_farther_away_rather_than_cover_text() {
        let stage = Rect { left: 0.0, top: 0.0, width: 900.0, height: 500.0 };
        // Captions on all sides, so that a close box would partly cover some of them.
        let captions = [(300.0, 250.0), (480.0, 250.0), (390.0, 150.0), (390.0, 370.0)];
        let captions = captions.map(|(x, y)| Rect::around(point(x, y), 120.0, 30.0));
        let rect = place_callout(point(390.0, 250.0), point(232.0, 104.0), &captions, &stage);
        let covered: f64 = captions.iter().map(|caption| rect.overlap(caption)).sum();
        assert_eq!(covered, 0.0, "{rect:?}");
    }

    #[test]
    fn a_box_goes_where_it_covers_nothing() {
        let stage = Rect { left: 0.0, top: 0.0, width: 600.0, height: 500.0 };
        let left = Rect { left: 0.0, top: 0.0, width: 300.0, height: 500.0 };
        let rect = place_callout(point(300.0, 250.0), point(196.0, 140.0), &[left], &stage);
        assert_eq!(rect.overlap(&left), 0.0);
    }
}
