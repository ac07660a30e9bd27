//! Draws the ring: band, lanes, nodes, keys, and arrows for ranges that are being handed over.
//!
//! There can be thousands of ranges. All ranges of a node are therefore one path, and only highlighted ones are
//! separate elements.

use quorum_kernel::{
    NodeId,
    inspect::{Ring, RingArc, RingKey},
};
use yew::{Html, html};

use super::{
    descriptions::RingItem,
    places::{Angle, Drawing, angle, fitting_labels, point_at, span},
};
use crate::widgets::tone_class;

/// The width of a node's name in the band.
const NAME_WIDTH: f64 = 20.0;
/// The height of a key's name.
const KEY_NAME_HEIGHT: f64 = 14.0;
/// How many colors the styles define.
const COLORS: u8 = 9;

/// The CSS class that sets a node's color, `--own`.
pub fn color(node: NodeId) -> String {
    format!("own-{}", node.number().saturating_sub(1) % COLORS)
}

#[derive(Clone, Copy)]
pub struct Picture<'a> {
    pub ring: &'a Ring,
    /// The nodes that have lanes, from the inside out.
    pub nodes: &'a [NodeId],
    pub drawing: &'a Drawing,
    /// The item that the reader points at.
    pub pointed: Option<&'a RingItem>,
}

impl Picture<'_> {
    /// Draws the ring, centered at (0, 0). It's hidden from screen readers, which read the tables instead.
    pub fn draw(self) -> Html {
        let angles: Vec<Angle> = self.ring.keys.iter().map(|key| angle(key.at)).collect();
        let named = fitting_labels(&angles, self.drawing.outer + 20.0, KEY_NAME_HEIGHT);
        let moving = self.ring.arcs.iter().filter(|arc| arc.moving_to.is_some());
        html! {
            <>
                { for (0..self.nodes.len()).map(|lane| html! { <circle class="ring-lane" r={format!("{:.1}", self.drawing.lane(lane))} /> }) }
                { for self.nodes.iter().map(|node| self.draw_node(*node)) }
                if self.ring.arcs.is_empty() { <circle class="ring-lane" r={format!("{:.1}", self.drawing.outer)} /> }
                { for moving.map(|arc| self.draw_moving(arc)) }
                { for self.ring.arcs.iter().filter(|arc| self.pointed == Some(&RingItem::Arc(arc.to))).map(|arc| self.draw_pointed(arc)) }
                { for self.ring.arcs.iter().filter_map(|arc| self.draw_owner(arc)) }
                { for self.ring.keys.iter().zip(named).map(|(key, named)| self.draw_key(key, named)) }
                { for self.nodes.iter().enumerate().map(|(lane, node)| self.draw_name(*node, lane)) }
            </>
        }
    }

    fn lane(self, node: NodeId) -> Option<f64> {
        self.nodes.iter().position(|other| *other == node).map(|lane| self.drawing.lane(lane))
    }

    /// A range in a node's lane, as an SVG path.
    fn strip(self, arc: &RingArc, node: NodeId) -> Option<String> {
        let (from, to) = span(arc);
        let (middle, half) = (self.lane(node)?, self.drawing.thickness() / 2.0);
        Some(Drawing::wedge(from, to, middle - half, middle + half))
    }

    fn band(self, arc: &RingArc) -> String {
        let (from, to) = span(arc);
        Drawing::wedge(from, to, self.drawing.inner, self.drawing.outer)
    }

    /// Draws everything a node owns, in the band and in its lane, and a tick for each of its points. A point is the end
    /// of a range.
    fn draw_node(self, node: NodeId) -> Html {
        let own = || self.ring.arcs.iter().filter(|arc| arc.owner == node);
        let band: String = own().map(|arc| self.band(arc)).collect();
        let strips: String = own().filter_map(|arc| self.strip(arc, node)).collect();
        let (mut ticks, mut dots) = (String::new(), String::new());
        for point in self.ring.points.iter().filter(|point| point.node == node) {
            let at = angle(point.at);
            let ([ax, ay], [bx, by]) = (point_at(at, self.drawing.inner - 1.0), point_at(at, self.drawing.outer + 4.0));
            ticks += &format!("M{ax:.1} {ay:.1}L{bx:.1} {by:.1}");
            dots += &format!("M{bx:.1} {by:.1}h0");
        }
        html! {
            <g key={format!("node {node}")} class={color(node)} data-ring-node={node.to_string()}>
                <path class="ring-band" d={band} />
                <path class="ring-strip" d={strips} />
                <path class="ring-tick" d={ticks} />
                <path class="ring-point" d={dots} />
            </g>
        }
    }

    /// Draws a range that's being handed over: hatched, with a copy in the next owner's lane and an arrow to it.
    fn draw_moving(self, arc: &RingArc) -> Html {
        let Some(to) = arc.moving_to else { return Html::default() };
        let (begin, end) = span(arc);
        let arrow =
            self.lane(arc.owner).zip(self.lane(to)).map(|(from, to)| arrow(f64::midpoint(begin, end), from, to));
        html! {
            <g key={format!("moving {}", arc.to)} data-moving={format!("{}>{to}", arc.owner)}>
                <path class="ring-hatch" d={self.band(arc) + &self.strip(arc, arc.owner).unwrap_or_default()} />
                <path class={format!("ring-next {}", color(to))} d={self.strip(arc, to)} />
                <path class="ring-arrow" d={arrow} />
            </g>
        }
    }

    fn draw_pointed(self, arc: &RingArc) -> Html {
        html! { <path key="pointed" class="ring-at" d={self.band(arc) + &self.strip(arc, arc.owner).unwrap_or_default()} /> }
    }

    /// The owner's name in the band, if there's room for it.
    fn draw_owner(self, arc: &RingArc) -> Option<Html> {
        let (from, to) = span(arc);
        let [x, y] = point_at(f64::midpoint(from, to), f64::midpoint(self.drawing.inner, self.drawing.outer));
        let class = if arc.moving_to.is_some() { "ring-owner moving" } else { "ring-owner" };
        ((to - from) * self.drawing.inner >= NAME_WIDTH).then(|| {
            html! {
                <text key={format!("owner {}", arc.to)} {class} x={format!("{x:.1}")} y={format!("{:.1}", y + 4.0)}>{ arc.owner.to_string() }</text>
            }
        })
    }

    /// Draws a key: a mark outside of the band, and a dot in the lane of each node that stores it. The dot of the node
    /// that's responsible for the key is filled.
    fn draw_key(self, key: &RingKey, named: bool) -> Html {
        let pointed = self.pointed == Some(&RingItem::Key(key.key.clone()));
        let (at, outer) = (angle(key.at), self.drawing.outer);
        let dots: Vec<f64> = key.holders.iter().filter_map(|node| self.lane(*node)).collect();
        let deepest = dots.iter().copied().fold(outer, f64::min);
        let ([ax, ay], [bx, by], [x, y]) =
            (point_at(at, outer + 8.0), point_at(at, deepest), point_at(at, outer + 12.0));
        let class = format!("ring-key {}{}", key.tone.map_or("", tone_class), if pointed { " at" } else { "" });
        let dot = |(place, radius): (usize, &f64)| {
            let [x, y] = point_at(at, *radius);
            let class = if place == 0 { "ring-dot first" } else { "ring-dot" };
            html! { <circle {class} cx={format!("{x:.1}")} cy={format!("{y:.1}")} r="3" /> }
        };
        html! {
            <g key={format!("key {}", key.key)} {class} data-key={key.key.clone()}>
                if !dots.is_empty() { <path class="ring-spoke" d={format!("M{ax:.1} {ay:.1}L{bx:.1} {by:.1}")} /> }
                { for dots.iter().enumerate().map(dot) }
                <path class="ring-mark" d={format!("M{x:.1} {:.1}l5 5-5 5-5-5Z", y - 5.0)} />
                if named || pointed { { key_name(&key.key, at, outer + 20.0) } }
            </g>
        }
    }

    /// Draws a node's name on its lane, at the top. If the lanes are narrow, the names alternate between left and
    /// right.
    fn draw_name(self, node: NodeId, lane: usize) -> Html {
        let (anchor, x) = match lane % 2 {
            _ if self.drawing.is_roomy() => ("middle", "0"),
            0 => ("end", "-3"),
            _ => ("start", "3"),
        };
        html! {
            <text key={format!("name {node}")} class="ring-name" style={format!("text-anchor:{anchor}")} {x}
                y={format!("{:.1}", 3.5 - self.drawing.lane(lane))}>{ node.to_string() }</text>
        }
    }
}

fn key_name(key: &str, at: Angle, radius: f64) -> Html {
    let [x, y] = point_at(at, radius);
    let anchor = match at.sin() {
        side if side.abs() < 0.25 => "middle",
        side if side > 0.0 => "start",
        _ => "end",
    };
    let y = format!("{:.1}", y + 4.0 - at.cos() * 4.0);
    html! { <text style={format!("text-anchor:{anchor}")} x={format!("{x:.1}")} {y}>{ key.to_owned() }</text> }
}

/// An arrow from one lane to another, as an SVG path.
fn arrow(at: Angle, from: f64, to: f64) -> String {
    let ([ax, ay], [bx, by]) = (point_at(at, from), point_at(at, to));
    let [cx, cy] = point_at(at, if to < from { to + 6.0 } else { to - 6.0 });
    let (dx, dy) = (at.cos() * 4.0, at.sin() * 4.0);
    let (left, right) = ((cx + dx, cy + dy), (cx - dx, cy - dy));
    format!(
        "M{ax:.1} {ay:.1}L{bx:.1} {by:.1}M{:.1} {:.1}L{bx:.1} {by:.1}L{:.1} {:.1}",
        left.0, left.1, right.0, right.1
    )
}
