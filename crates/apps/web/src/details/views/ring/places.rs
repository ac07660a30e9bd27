//! The geometry of the ring's picture: an outer band, a lane for each node inside it, and angles.

use std::f64::consts::TAU;

use quorum_kernel::{
    CompactSort, NodeId,
    inspect::{Ring, RingArc},
};

/// The number of positions on the ring, 2^32.
pub const POSITIONS: f64 = 4_294_967_296.0;
/// The space outside of the band for keys and their names, in pixels.
const MARGIN: f64 = 46.0;
/// The width of the band that shows who owns what.
const BAND: f64 = 20.0;
/// The largest width of a lane, including its gap.
const LANE_MAX: f64 = 15.0;
/// The height of a node's name.
const NAME_HEIGHT: f64 = 12.0;
/// The radius of the empty center.
const CENTER_RADIUS: f64 = 34.0;

/// An angle in radians, clockwise from the top.
pub type Angle = f64;

/// The angle of a position.
pub fn angle(at: u32) -> Angle {
    f64::from(at) / POSITIONS * TAU
}

/// How many positions a range contains. If it ends where it starts, it's the whole ring.
pub fn arc_len(arc: &RingArc) -> u64 {
    match arc.to.wrapping_sub(arc.from) {
        0 => 1 << 32,
        positions => u64::from(positions),
    }
}

/// A number of positions as a share of the ring, in tenths of a percent.
pub fn per_mille(positions: u64) -> u64 {
    (positions * 1_000 + (1 << 31)) >> 32
}

/// All nodes that own ranges, store keys or have points on the ring, sorted. Each of them has a lane.
pub fn nodes(ring: &Ring) -> Vec<NodeId> {
    let arcs = ring.arcs.iter().flat_map(|arc| [Some(arc.owner), arc.moving_to]).flatten();
    let holders = ring.keys.iter().flat_map(|key| key.holders.iter().copied());
    let mut nodes: Vec<NodeId> = ring.points.iter().map(|point| point.node).chain(arcs).chain(holders).collect();
    nodes.compact_sort();
    nodes.dedup();
    nodes
}

/// The dimensions of the picture. Its center is the origin.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Drawing {
    /// The width and height of the picture.
    pub size: f64,
    /// The radius of the band's outer edge.
    pub outer: f64,
    /// The radius of the band's inner edge.
    pub inner: f64,
    lanes: usize,
    /// The distance between two lanes.
    pitch: f64,
}

impl Drawing {
    pub fn new(size: f64, lanes: usize) -> Self {
        let outer = size / 2.0 - MARGIN;
        let inner = outer - BAND;
        let pitch = ((inner - CENTER_RADIUS) / lanes.max(1) as f64).clamp(4.0, LANE_MAX);
        Self { size, outer, inner, lanes, pitch }
    }

    /// The radius of a lane's middle. The last lane is the outermost: new nodes have the highest numbers and take over
    /// the most keys, so they get the longest lane.
    pub fn lane(&self, lane: usize) -> f64 {
        self.inner - self.pitch * ((self.lanes - 1 - lane) as f64 + 0.6)
    }

    /// Whether the lanes are wide enough for their names to be above each other.
    pub fn is_roomy(&self) -> bool {
        self.pitch >= NAME_HEIGHT
    }

    /// The thickness of what's drawn in a lane.
    pub fn thickness(&self) -> f64 {
        (self.pitch * 0.6).min(8.0)
    }

    /// The SVG path of a ring segment between two angles and two radii.
    pub fn wedge(from: Angle, to: Angle, inner: f64, outer: f64) -> String {
        let span = to - from;
        // SVG draws nothing for an arc that ends where it starts, so a whole ring is drawn as two halves.
        if span > TAU - 1e-6 {
            let half = from + span / 2.0;
            return Self::wedge(from, half, inner, outer) + &Self::wedge(half, to, inner, outer);
        }
        let long = u8::from(span > TAU / 2.0);
        let ([ax, ay], [bx, by]) = (point_at(from, outer), point_at(to, outer));
        let ([cx, cy], [dx, dy]) = (point_at(to, inner), point_at(from, inner));
        format!(
            "M{ax:.1} {ay:.1}A{outer:.1} {outer:.1} 0 {long} 1 {bx:.1} {by:.1}L{cx:.1} {cy:.1}A{inner:.1} {inner:.1} 0 {long} 0 {dx:.1} {dy:.1}Z"
        )
    }
}

/// The point at an angle and a radius, relative to the center.
pub fn point_at(angle: Angle, radius: f64) -> [f64; 2] {
    [angle.sin() * radius, -angle.cos() * radius]
}

/// The angles at which a range starts and ends. The end is always larger than the start, by at most a full turn.
pub fn span(arc: &RingArc) -> (Angle, Angle) {
    let from = angle(arc.from);
    (from, from + arc_len(arc) as f64 / POSITIONS * TAU)
}

/// Which of the sorted `angles` can have a label of this height at this radius, so that no two labels overlap.
pub fn fitting_labels(angles: &[Angle], radius: f64, height: f64) -> Vec<bool> {
    let apart = height / radius.max(1.0);
    let mut last: Option<Angle> = None;
    let first = angles.first().copied().unwrap_or(0.0);
    angles
        .iter()
        .map(|angle| {
            let free =
                last.is_none_or(|last| angle - last >= apart) && (*angle == first || first + TAU - angle >= apart);
            if free {
                last = Some(*angle);
            }
            free
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn arc(from: u32, to: u32) -> RingArc {
        RingArc { from, to, owner: NodeId::server(1), moving_to: None }
    }

    #[test]
    fn a_range_can_cross_zero_or_be_the_whole_ring() {
        assert_eq!(arc_len(&arc(0, 1 << 30)), 1 << 30);
        assert_eq!(arc_len(&arc(3 << 30, 1 << 30)), 1 << 31);
        assert_eq!(arc_len(&arc(7, 7)), 1 << 32);
        assert_eq!(per_mille(1 << 30), 250);
        let (from, to) = span(&arc(3 << 30, 1 << 30));
        assert!((from - TAU * 0.75).abs() < 1e-9 && (to - TAU * 1.25).abs() < 1e-9);
    }

    #[test]
    fn nine_lanes_fit_on_a_phone() {
        let drawing = Drawing::new(340.0, 9);
        assert!(drawing.lane(0) > 20.0, "the first lane has room: {}", drawing.lane(0));
        assert!(drawing.thickness() >= 4.0, "lanes are thick enough to see: {}", drawing.thickness());
        assert!(drawing.lane(8) + drawing.thickness() / 2.0 < drawing.inner, "no lane overlaps the band");
    }

    #[test]
    fn a_whole_ring_is_drawn() {
        let whole = Drawing::wedge(0.5, 0.5 + TAU, 10.0, 20.0);
        assert_eq!(whole.matches('M').count(), 2);
        assert_eq!(
            Drawing::wedge(0.0, TAU / 4.0, 10.0, 20.0),
            "M0.0 -20.0A20.0 20.0 0 0 1 20.0 -0.0L10.0 -0.0A10.0 10.0 0 0 0 0.0 -10.0Z"
        );
    }

    #[test]
    fn labels_do_not_overlap() {
        assert_eq!(fitting_labels(&[0.0, 0.05, 0.2, 0.25, TAU - 0.05], 100.0, 12.0), [true, false, true, false, false]);
        assert_eq!(fitting_labels(&[1.0], 100.0, 12.0), [true]);
        assert_eq!(fitting_labels(&[], 100.0, 12.0), [false; 0]);
    }
}
