//! Finds what the mouse points at on the ring.

use std::f64::consts::TAU;

use quorum_kernel::{
    NodeId,
    inspect::{Ring, RingKey},
};

use super::{
    descriptions::RingItem,
    places::{Drawing, POSITIONS, angle, arc_len, point_at},
};

/// How close to a key's mark the pointer has to be, in pixels. For its dots, it's half of that.
const HIT_RADIUS: f64 = 10.0;

/// The item at a point, relative to the center of the ring: a key close to its mark or one of its dots, otherwise the
/// range at this angle.
pub fn hit(ring: &Ring, nodes: &[NodeId], drawing: &Drawing, [x, y]: [f64; 2]) -> Option<RingItem> {
    let radius = x.hypot(y);
    let far = |key: &RingKey| {
        let lanes = key.holders.iter().filter_map(|node| nodes.iter().position(|other| other == node));
        let marks =
            lanes.map(|lane| (drawing.lane(lane), HIT_RADIUS / 2.0)).chain([(drawing.outer + 14.0, HIT_RADIUS)]);
        let far = marks.map(|(radius, near)| {
            let [kx, ky] = point_at(angle(key.at), radius);
            (kx - x).hypot(ky - y) / near
        });
        far.fold(f64::INFINITY, f64::min)
    };
    let key = ring.keys.iter().map(|key| (far(key), key)).min_by(|a, b| a.0.total_cmp(&b.0));
    if let Some((_, key)) = key.filter(|(far, _)| *far <= 1.0) {
        return Some(RingItem::Key(key.key.clone()));
    }
    if radius > drawing.outer + 6.0 || radius < 8.0 {
        return None;
    }
    let at = x.atan2(-y).rem_euclid(TAU) / TAU * POSITIONS;
    // `at` is below 2^32, so this only removes the fraction.
    let at = at as u32;
    ring.arcs
        .iter()
        .find(|arc| u64::from(at.wrapping_sub(arc.from).wrapping_sub(1)) < arc_len(arc))
        .map(|arc| RingItem::Arc(arc.to))
}

#[cfg(test)]
mod tests {
    use quorum_kernel::{Text, inspect::RingArc};

    use super::*;

    #[test]
    fn the_mouse_hits_keys_before_ranges() {
        let [n1, n2] = [1, 2].map(NodeId::server);
        let key = RingKey { at: 1 << 30, key: "x".to_owned(), holders: vec![n2], tone: None, note: None };
        let arc = |from, to, owner| RingArc { from, to, owner, moving_to: None };
        let ring = Ring {
            title: Text::new("ring"),
            about: Text::new("ring"),
            points: Vec::new(),
            arcs: vec![arc(7 << 29, 1 << 29, n1), arc(1 << 29, 7 << 29, n2)],
            keys: vec![key],
        };
        let drawing = Drawing::new(400.0, 2);
        let at = |angle: f64, radius: f64| hit(&ring, &[n1, n2], &drawing, point_at(angle, radius));
        let [over_twelve, rest] = [1 << 29, 7 << 29].map(|to| Some(RingItem::Arc(to)));
        let x = Some(RingItem::Key("x".to_owned()));
        assert_eq!(at(0.1, drawing.inner + 5.0), over_twelve);
        assert_eq!(at(TAU - 0.1, 60.0), over_twelve);
        assert_eq!(at(TAU / 2.0, drawing.outer - 1.0), rest);
        assert_eq!(at(TAU / 4.0, drawing.outer + 14.0), x, "its mark");
        assert_eq!(at(TAU / 4.0, drawing.lane(1)), x, "its dot at n2");
        assert_eq!(at(TAU / 4.0, drawing.lane(0)), rest, "n1 does not hold it");
        assert_eq!(at(TAU / 2.0, drawing.outer + 30.0), None);
        assert_eq!(at(0.0, 0.0), None);
    }
}
