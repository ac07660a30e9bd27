//! Points, sizes and rectangles, in whole pixels.

/// The smallest width and height of anything that can be pressed.
pub const TARGET: i32 = 40;

/// A distance from the left and from the top.
pub type Point = (i32, i32);

/// A width and a height.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names say it")]
pub struct Size {
    pub width: i32,
    pub height: i32,
}

/// A rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names say it")]
pub struct Rect {
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
}

/// The direction in which time runs. A distance in that direction is *along* the lanes, and the other one is *across*.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flow {
    /// From left to right.
    Right,
    /// From top to bottom.
    Down,
}

impl Size {
    /// A size in pixels.
    pub const fn new(width: i32, height: i32) -> Self {
        Self { width, height }
    }

    pub(crate) const fn square(side: i32) -> Self {
        Self::new(side, side)
    }

    pub(crate) fn fits(self, room: Self) -> bool {
        self.width <= room.width && self.height <= room.height
    }
}

impl Rect {
    pub(crate) fn new((x, y): Point, Size { width, height }: Size) -> Self {
        Self { x, y, width, height }
    }

    pub(crate) fn around((x, y): Point, size: Size) -> Self {
        Self::new((x - size.width / 2, y - size.height / 2), size)
    }

    pub(crate) fn size(self) -> Size {
        Size::new(self.width, self.height)
    }

    pub(crate) fn right(self) -> i32 {
        self.x + self.width
    }

    pub(crate) fn bottom(self) -> i32 {
        self.y + self.height
    }

    pub(crate) fn center(self) -> Point {
        (self.x + self.width / 2, self.y + self.height / 2)
    }

    pub(crate) fn moved(self, (x, y): Point) -> Self {
        Self { x: self.x + x, y: self.y + y, ..self }
    }

    pub(crate) fn grown(self, by: i32) -> Self {
        Self { x: self.x - by, y: self.y - by, width: self.width + 2 * by, height: self.height + 2 * by }
    }

    pub(crate) fn overlaps(self, other: Self) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }

    pub(crate) fn contains(self, other: Self) -> bool {
        self.x <= other.x && self.y <= other.y && other.right() <= self.right() && other.bottom() <= self.bottom()
    }

    /// Its point that's closest to another one.
    pub(crate) fn nearest(self, (x, y): Point) -> Point {
        (x.min(self.right()).max(self.x), y.min(self.bottom()).max(self.y))
    }
}

impl Flow {
    /// The first value if time runs to the right, and else the second one.
    pub(crate) fn pick<T>(self, right: T, down: T) -> T {
        if self == Self::Right { right } else { down }
    }

    pub(crate) fn point(self, along: i32, across: i32) -> Point {
        self.pick((along, across), (across, along))
    }

    pub(crate) fn size(self, along: i32, across: i32) -> Size {
        let (width, height) = self.point(along, across);
        Size { width, height }
    }

    pub(crate) fn rect(self, (from, to): (i32, i32), (first, last): (i32, i32)) -> Rect {
        Rect::new(self.point(from, first), self.size(to - from, last - first))
    }

    pub(crate) fn along(self, size: Size) -> i32 {
        self.pick(size.width, size.height)
    }

    pub(crate) fn across(self, size: Size) -> i32 {
        self.pick(size.height, size.width)
    }

    pub(crate) fn turned(self) -> Self {
        self.pick(Self::Down, Self::Right)
    }
}

/// The greatest number, or 0 if there is none.
pub fn most(numbers: impl IntoIterator<Item = i32>) -> i32 {
    numbers.into_iter().max().unwrap_or(0)
}
