//! Places on the ring as angles, shares and words, and its nodes' colors.

use std::f64::consts::TAU;

use quorum_kernel::{
    CompactSort, NodeId,
    inspect::{Ring, RingArc},
};

/// The number of positions on the ring, 2^32.
const POSITIONS: f64 = 4_294_967_296.0;
/// How many colors the styles define.
const COLORS: u8 = 9;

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

/// A number of positions as a share of the ring, such as `12.5%`.
pub fn share(positions: u64) -> String {
    let per_mille = (positions * 1_000 + (1 << 31)) >> 32;
    t!("ring-share", percent = per_mille / 10, tenths = per_mille % 10)
}

/// A position in hexadecimal.
pub fn hex(at: u32) -> String {
    format!("{at:08x}")
}

/// The CSS class that sets a node's color, `--own`.
pub fn color(node: NodeId) -> String {
    format!("own-{}", node.number().saturating_sub(1) % COLORS)
}

/// All nodes that own ranges, store keys or have points on the ring, sorted.
pub fn nodes(ring: &Ring) -> Vec<NodeId> {
    let arcs = ring.arcs.iter().flat_map(|arc| [Some(arc.owner), arc.moving_to]).flatten();
    let holders = ring.keys.iter().flat_map(|key| key.holders.iter().copied());
    let mut nodes: Vec<NodeId> = ring.points.iter().map(|point| point.node).chain(arcs).chain(holders).collect();
    nodes.compact_sort();
    nodes.dedup();
    nodes
}

/// The SVG path of a ring segment between two angles and two radii.
pub fn wedge(from: Angle, to: Angle, inner: f64, outer: f64) -> String {
    let span = to - from;
    // SVG draws nothing for an arc that ends where it starts, so a whole ring is drawn as two halves.
    if span > TAU - 1e-6 {
        let half = from + span / 2.0;
        return wedge(from, half, inner, outer) + &wedge(half, to, inner, outer);
    }
    let long = u8::from(span > TAU / 2.0);
    let ([ax, ay], [bx, by]) = (point_at(from, outer), point_at(to, outer));
    let ([cx, cy], [dx, dy]) = (point_at(to, inner), point_at(from, inner));
    format!(
        "M{ax:.1} {ay:.1}A{outer:.1} {outer:.1} 0 {long} 1 {bx:.1} {by:.1}L{cx:.1} {cy:.1}A{inner:.1} {inner:.1} 0 {long} 0 {dx:.1} {dy:.1}Z"
    )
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
        assert_eq!(share(1 << 30), "25.0%");
        let (from, to) = span(&arc(3 << 30, 1 << 30));
        assert!((from - TAU * 0.75).abs() < 1e-9 && (to - TAU * 1.25).abs() < 1e-9);
    }

    #[test]
    fn a_whole_ring_is_drawn() {
        let whole = wedge(0.5, 0.5 + TAU, 10.0, 20.0);
        assert_eq!(whole.matches('M').count(), 2);
        assert_eq!(
            wedge(0.0, TAU / 4.0, 10.0, 20.0),
            "M0.0 -20.0A20.0 20.0 0 0 1 20.0 -0.0L10.0 -0.0A10.0 10.0 0 0 0 0.0 -10.0Z"
        );
    }
}
