//! Finds room for words on a board that's already drawn.

use crate::{
    geometry::{Point, Rect, Size},
    piece::Piece,
};

/// How far a note can be from what it's about.
pub const REACH: i32 = 220;

/// The parts of a board that are taken.
pub struct Space {
    bounds: Rect,
    /// Nothing can cover these.
    kept: Vec<Rect>,
    /// Covering one of these is as bad as being this much farther away.
    spared: Vec<(Rect, i32)>,
}

impl Space {
    pub fn new(bounds: Rect) -> Self {
        Self { bounds, kept: Vec::new(), spared: Vec::new() }
    }

    pub fn keep(&mut self, area: Rect) {
        self.kept.push(area);
    }

    pub fn spare(&mut self, area: Rect, cost: i32) {
        self.spared.push((area, cost));
    }

    /// What it costs to put something here. `None` if it can't go there.
    fn cost(&self, area: Rect) -> Option<i32> {
        let is_free = self.bounds.contains(area) && !self.kept.iter().any(|kept| kept.overlaps(area));
        is_free.then(|| self.spared.iter().filter(|(spared, _)| spared.overlaps(area)).map(|(_, cost)| cost).sum())
    }

    /// Puts a piece around the cheapest of these points, unless that costs more than `cost_max`. Earlier ones are better.
    pub fn put_at(&mut self, piece: Piece, points: impl IntoIterator<Item = Point>, cost_max: i32) -> Option<Piece> {
        let priced =
            points.into_iter().filter_map(|point| Some((self.cost(Rect::around(point, piece.size()))?, point)));
        let (_, point) = priced.filter(|(cost, _)| *cost <= cost_max).min_by_key(|(cost, _)| *cost)?;
        Some(self.take(piece.around(point)))
    }

    /// Puts one of several shapes of a note as close to a point as possible. Earlier shapes are better.
    pub fn put_near(&mut self, shapes: Vec<Piece>, point: Point, cost_max: i32) -> Option<Piece> {
        self.put_inside(self.bounds, shapes, point, cost_max)
    }

    /// The same in a part of the board.
    pub fn put_inside(&mut self, part: Rect, shapes: Vec<Piece>, point: Point, cost_max: i32) -> Option<Piece> {
        let (mut best, mut least) = (None, cost_max + 1);
        for (index, shape) in shapes.iter().enumerate() {
            for area in self.areas_near(shape.size(), point).filter(|area| part.contains(*area)) {
                let (near, center) = (area.nearest(point), area.center());
                let off_center = ((center.0 - point.0).abs() + (center.1 - point.1).abs()) / 8;
                let distance = (near.0 - point.0).abs() + (near.1 - point.1).abs() + off_center + 6 * index as i32;
                if let Some(cost) =
                    (distance < least).then(|| self.cost(area)).flatten().filter(|cost| distance + cost < least)
                {
                    (best, least) = (Some((index, area)), distance + cost);
                }
            }
        }
        let (index, area) = best?;
        Some(self.take(Piece { area, ..shapes.into_iter().nth(index)? }))
    }

    /// A grid of places, which includes those at the edges of the board and of everything that's kept.
    fn areas_near(&self, size: Size, point: Point) -> impl Iterator<Item = Rect> + use<> {
        let starts = |middle: i32, length: i32, step: usize, span: fn(&Rect) -> (i32, i32)| {
            let (range, (first, last)) = (middle - REACH - length..middle + REACH, span(&self.bounds));
            let snug =
                self.kept.iter().map(span).flat_map(|(from, to)| [from - length, to]).chain([first, last - length]);
            let mut starts = Vec::from_iter(range.clone().step_by(step).chain(snug.filter(|it| range.contains(it))));
            starts.retain(|start| (first..=last - length).contains(start));
            quorum_kernel::CompactSort::compact_sort_by_key(&mut starts[..], |start| {
                ((start + length / 2 - middle).abs(), *start)
            });
            starts.dedup();
            starts
        };
        let xs = starts(point.0, size.width, 20, |it| (it.x, it.right()));
        let ys = starts(point.1, size.height, 12, |it| (it.y, it.bottom()));
        (0..xs.len() * ys.len()).map(move |index| Rect::new((xs[index % xs.len()], ys[index / xs.len()]), size))
    }

    fn take(&mut self, piece: Piece) -> Piece {
        self.keep(piece.area.grown(2));
        piece
    }
}
