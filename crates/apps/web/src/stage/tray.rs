//! A server's keys as a small grid below its caption, for schemes that the stage can't draw as a ring.

use super::geometry::{Point, Rect, point};

/// The distance between the centers of two keys.
const PITCH: f64 = 16.0;
const COLUMNS: usize = 4;
/// The most keys in a tray. More would crowd out the other nodes, and the views list them all.
const KEYS_MAX: usize = 12;

/// The size of a tray with this many keys.
pub fn size(keys: usize) -> Point {
    let keys = keys.min(KEYS_MAX);
    point(keys.min(COLUMNS) as f64 * PITCH, keys.div_ceil(COLUMNS) as f64 * PITCH)
}

/// The centers of the keys that fit in a tray, row by row.
pub fn points(tray: Rect) -> impl Iterator<Item = Point> {
    let center = move |index: usize| {
        let (column, row) = ((index % COLUMNS) as f64, (index / COLUMNS) as f64);
        point(tray.left + (column + 0.5) * PITCH, tray.top + (row + 0.5) * PITCH)
    };
    (0..KEYS_MAX).map(center)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tray_contains_its_keys() {
        for keys in [1, 4, 5, 12, 500] {
            let Point { x: width, y: height } = size(keys);
            let tray = Rect { left: 30.0, top: 70.0, width, height };
            assert!(points(tray).take(keys).all(|at| Rect::around(at, PITCH, PITCH).outside(&tray) < 1e-6), "{keys}");
        }
    }
}
