//! A node's place on the stage: its position, its size, and the room for its caption.

use super::geometry::{Point, Rect};

/// The radius of a server's disc at full size.
pub const BODY: f64 = 31.0;
/// The radius of a server's timer arc at full size.
pub const RIM: f64 = 40.0;
/// From this width on, captions fit beside the circle.
pub const ROOMY_WIDTH: f64 = 600.0;
/// How many lines a caption can have.
pub const CAPTION_LINES: usize = 3;

/// Where a caption is, as seen from its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Side {
    Right,
    Left,
    Below,
    Above,
}

/// A node's position, size and caption space.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Place {
    /// The center of the node.
    pub at: Point,
    /// The radius of the disc.
    pub body: f64,
    /// The radius of the timer arc.
    pub rim: f64,
    /// Where the caption is.
    pub side: Side,
    /// The largest width of the caption, or 0 if there's no room for one.
    pub caption_width: f64,
    /// The largest number of lines in the caption.
    pub caption_lines: usize,
    /// How far a caption above the node is shifted to the right.
    pub caption_shift: f64,
}

impl Place {
    /// The box around disc, arc and pill.
    pub fn bounds(&self) -> Rect {
        let size = 2.0 * self.rim + 6.0;
        Rect { height: size + 8.0, ..Rect::around(self.at, size, size) }
    }

    /// Boxes that cover disc and arc, but hardly any of the free corners around them.
    pub fn outline(&self) -> [Rect; 2] {
        let (long, short) = (2.0 * self.rim + 4.0, 1.2 * self.rim);
        [Rect::around(self.at, long, short), Rect::around(self.at, short, long)]
    }

    /// The box that a caption can take.
    pub fn caption_room(&self) -> Rect {
        let (width, height) = (self.caption_width, self.caption_lines as f64 * 16.0 - 2.0);
        let (left, top) = match self.side {
            Side::Right => (self.at.x + self.rim + 6.0, self.at.y - height / 2.0),
            Side::Left => (self.at.x - self.rim - 6.0 - width, self.at.y - height / 2.0),
            Side::Below => (self.at.x - width / 2.0, self.at.y + self.rim + 8.0),
            Side::Above => (self.at.x - width / 2.0, self.at.y - self.rim - 4.0 - height),
        };
        Rect { left, top, width, height }
    }
}
