//! Where a message is drawn. It follows a straight line, but moves aside where it would come to rest on a text.

use std::{f64::consts::TAU, sync::Arc};

use quorum_scene_core::FlightView;

use super::{
    geometry::{Point, Rect, Segment, point},
    tracks::progress,
};

/// The width and height of a message.
const GLYPH_SIZE: f64 = 20.0;
/// How far a message moves aside at most.
const DETOUR_MAX: u8 = 88;
const DIRECTIONS: u8 = 16;

/// A message's way from one event to the next.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Route {
    pub line: Segment,
    /// Now and at the next event: how far along the line the message is, and its distance from that point.
    detours: [(f64, Point); 2],
}

impl Route {
    /// `stops` says how far along the line the message is now and at the next event, from 0 to 1.
    pub fn new(line: Segment, stops: [f64; 2], texts: &[Rect], stage: &Rect) -> Self {
        Self { line, detours: stops.map(|stop| (stop, detour(line.at(stop), texts, stage))) }
    }

    /// A route that follows the line and doesn't avoid any text.
    pub fn straight(line: Segment) -> Self {
        Self { line, detours: Default::default() }
    }

    /// A point between the start (`fraction` 0) and the end (1).
    pub fn at(&self, fraction: f64) -> Point {
        let [(from, first), (to, last)] = self.detours;
        let share = if to > from { ((fraction - from) / (to - from)).clamp(0.0, 1.0) } else { 0.0 };
        self.line.at(fraction) + first.toward(last, share)
    }
}

/// A message and its route.
pub type RoutedFlight = (Arc<FlightView>, Route);

pub fn position((flight, route): &RoutedFlight, now_us: f64) -> Point {
    route.at(progress(flight, now_us))
}

/// The shortest move to a place where a message doesn't cover any text.
fn detour(at: Point, texts: &[Rect], stage: &Rect) -> Point {
    let circle = |radius: u8| {
        (0..DIRECTIONS).map(move |direction| {
            let (sin, cos) = (TAU * f64::from(direction) / f64::from(DIRECTIONS)).sin_cos();
            point(cos, sin) * f64::from(radius)
        })
    };
    let is_free = |step: &Point| {
        let glyph = Rect::around(at + *step, GLYPH_SIZE, GLYPH_SIZE);
        glyph.outside(stage) < 1.0 && texts.iter().all(|text| glyph.overlap(text) == 0.0)
    };
    (0..=DETOUR_MAX).step_by(4).flat_map(circle).find(is_free).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_only_leaves_its_line_to_avoid_a_text() {
        let line = Segment { start: point(50.0, 100.0), end: point(350.0, 100.0) };
        let (text, stage) = (Rect::around(line.at(0.5), 90.0, 16.0), Rect::around(line.at(0.5), 400.0, 200.0));
        let route = Route::new(line, [0.1, 0.5], &[text], &stage);
        assert_eq!(route.at(0.1), line.at(0.1));
        assert_eq!(Rect::around(route.at(0.5), GLYPH_SIZE, GLYPH_SIZE).overlap(&text), 0.0);
        assert!((route.at(0.5) - line.at(0.5)).length() < 21.0);
    }
}
