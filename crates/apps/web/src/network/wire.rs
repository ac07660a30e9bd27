//! The line on which messages go from one card to another.

use crate::stage::{Point, Rect, point};

/// The distance between a card's edge and the end of a line.
const GAP: f64 = 4.0;

/// A cubic Bézier curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Wire([Point; 4]);

impl Wire {
    /// Each direction has its own lane. Within a row, the line is an arc, and a longer one reaches farther into the network.
    pub fn between(from: &Rect, to: &Rect, network: &Rect) -> Self {
        let is_upper = |card: &Rect| card.top < network.top;
        let middle = |card: &Rect| card.left + card.width / 2.0;
        let span = middle(to) - middle(from);
        // Lines to the right use the right part of a card's edge, so that they don't all end in one point.
        let port = |card: &Rect, toward: f64, lane: f64| {
            let y = if is_upper(card) { network.top + GAP } else { network.top + network.height - GAP };
            point(middle(card) + card.width * (0.4 * toward / network.width + lane), y)
        };
        let crosses = is_upper(from) != is_upper(to);
        let is_forward = if crosses { is_upper(from) } else { span > 0.0 };
        let lane = if is_forward { -0.06 } else { 0.06 };
        let (start, end) = (port(from, span, lane), port(to, -span, if crosses { lane } else { -lane }));
        let reach =
            if crosses { 0.5 } else { 0.34 + 0.8 * span.abs() / network.width + if is_forward { 0.2 } else { 0.0 } };
        let inward =
            |card: &Rect| point(0.0, reach.min(1.1) * if is_upper(card) { network.height } else { -network.height });
        Self([start, start + inward(from), end + inward(to), end])
    }

    /// The part of the line up to this share of it (de Casteljau's algorithm).
    pub fn until(self, share: f64) -> Self {
        let [a, b, c, d] = self.0;
        let (ab, bc, cd) = (a.toward(b, share), b.toward(c, share), c.toward(d, share));
        let (abc, bcd) = (ab.toward(bc, share), bc.toward(cd, share));
        Self([a, ab, abc, abc.toward(bcd, share)])
    }

    pub fn at(self, share: f64) -> Point {
        self.until(share).0[3]
    }

    pub fn path(self) -> String {
        let [a, b, c, d] = self.0.map(|Point { x, y }| format!("{x:.1} {y:.1}"));
        format!("M{a}C{b} {c} {d}")
    }

    /// The arrowhead at its end.
    pub fn arrow(self) -> String {
        let [.., control, end] = self.0;
        let back = 8.0_f64.copysign(control.y - end.y);
        format!("M{:.1} {:.1}l6 {:.0}l6 {back:.0}", end.x - 6.0, end.y + back, -back)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_line_stays_in_the_network_and_has_its_own_lane() {
        let network = Rect { left: 0.0, top: 100.0, width: 380.0, height: 120.0 };
        let card = |(left, top)| Rect { left, top, width: 72.0, height: 100.0 };
        let cards = [(0.0, 0.0), (308.0, 0.0), (0.0, 220.0), (77.0, 220.0), (308.0, 220.0)].map(card);
        for (from, to) in cards.iter().flat_map(|from| cards.iter().map(move |to| (from, to))).filter(|(a, b)| a != b) {
            let (there, back) = (Wire::between(from, to, &network), Wire::between(to, from, &network));
            for point in (0..=20).map(|step| there.at(f64::from(step) / 20.0)) {
                assert!((100.0..=220.0).contains(&point.y) && (0.0..=380.0).contains(&point.x), "{point:?}");
            }
            assert!((there.at(0.5) - back.at(0.5)).length() > 2.0, "{from:?} to {to:?}");
        }
    }
}
