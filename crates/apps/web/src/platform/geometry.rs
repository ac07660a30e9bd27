//! Points and boxes in CSS pixels.

use core::ops::{Add, Sub};

/// A point, or the difference of two points.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// To the right.
    pub x: f64,
    /// Down.
    pub y: f64,
}

pub const fn point(x: f64, y: f64) -> Point {
    Point { x, y }
}

impl Add for Point {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        point(self.x + other.x, self.y + other.y)
    }
}

impl Sub for Point {
    type Output = Self;
    fn sub(self, other: Self) -> Self {
        point(self.x - other.x, self.y - other.y)
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Segment {
    pub start: Point,
    pub end: Point,
}

impl Segment {
    /// A point between the start (`fraction` 0) and the end (1).
    pub fn at(&self, fraction: f64) -> Point {
        let Point { x, y } = self.end - self.start;
        self.start + point(x * fraction, y * fraction)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    pub fn around(center: Point, width: f64, height: f64) -> Self {
        Self { left: center.x - width / 2.0, top: center.y - height / 2.0, width, height }
    }

    /// The area that two boxes share.
    pub fn overlap(&self, other: &Self) -> f64 {
        let (right, bottom) = (self.left + self.width, self.top + self.height);
        let (other_right, other_bottom) = (other.left + other.width, other.top + other.height);
        // Most boxes are apart, and WebAssembly compares much faster than it computes `min` and `max`.
        if right <= other.left || other_right <= self.left || bottom <= other.top || other_bottom <= self.top {
            return 0.0;
        }
        (right.min(other_right) - self.left.max(other.left)) * (bottom.min(other_bottom) - self.top.max(other.top))
    }

    /// The area of this box that lies outside another.
    pub fn outside(&self, other: &Self) -> f64 {
        (self.width * self.height - self.overlap(other)).max(0.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_overlap_is_the_shared_area() {
        let a = Rect { left: 0.0, top: 0.0, width: 10.0, height: 10.0 };
        let b = Rect { left: 5.0, top: 8.0, width: 10.0, height: 10.0 };
        assert_eq!(a.overlap(&b), 10.0);
        assert_eq!(a.outside(&b), 90.0);
        assert_eq!(a.overlap(&Rect { left: 10.0, ..b }), 0.0);
    }
}
