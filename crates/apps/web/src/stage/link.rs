//! The links between nodes. A link is only visible when it's cut, selected or pointed at. Messages draw their own
//! trails.

use quorum_kernel::NodeId;
use quorum_scene_core::{LinkView, NodeView};
use yew::{Html, Properties, classes, component, html};

use crate::t;

use super::{
    geometry::{Point, Rect, Segment},
    text::text_width,
};

/// How far from an isolated node its cut links show their walls.
const FENCE_DISTANCE: f64 = 30.0;
/// Half the gap between the two walls of a cut link.
const WALL_OFFSET: f64 = 16.0;

/// In which directions a link is cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cut {
    No,
    /// Messages from `a` to `b` are lost.
    AToB,
    /// Messages from `b` to `a` are lost.
    BToA,
    Both,
}

/// In which directions a link is cut.
pub const fn cut_of(link: &LinkView) -> Cut {
    match (link.cut_ab, link.cut_ba) {
        (false, false) => Cut::No,
        (true, false) => Cut::AToB,
        (false, true) => Cut::BToA,
        (true, true) => Cut::Both,
    }
}

/// Whether messages in this direction are lost.
pub fn is_cut(links: &[LinkView], from: NodeId, to: NodeId) -> bool {
    links
        .iter()
        .any(|link| (from, to) == (link.a, link.b) && link.cut_ab || (to, from) == (link.a, link.b) && link.cut_ba)
}

/// A link's description for screen readers.
pub fn aria_label(link: &LinkView) -> String {
    let (a, b) = (link.a, link.b);
    match cut_of(link) {
        Cut::No => t!("stage-link", a = a, b = b),
        Cut::Both => t!("stage-link-cut", a = a, b = b),
        Cut::AToB => t!("stage-link-cut-from", from = a, to = b),
        Cut::BToA => t!("stage-link-cut-from", from = b, to = a),
    }
}

/// The mark on a cut link, with its text.
#[derive(Clone, Debug, PartialEq)]
pub struct CutMark {
    cut: Cut,
    /// Whether it's only the scissors. A client's links are close together, so more would be a tangle.
    is_plain: bool,
    middle: Point,
    words: Option<String>,
    words_at: Point,
    /// The box around walls and text. Labels avoid it.
    pub rect: Rect,
}

impl CutMark {
    /// The mark of a link, or `None` if it isn't cut. At an isolated node, the walls are close to the node and there's
    /// no text. There's also no text if `quiet`.
    pub fn new(link: &LinkView, segment: &Segment, nodes: &[NodeView], quiet: bool) -> Option<Self> {
        let cut = cut_of(link);
        if cut == Cut::No {
            return None;
        }
        let isolated = |id| nodes.iter().any(|node| node.id == id && node.isolated);
        let along = (segment.end - segment.start).unit();
        let (middle, fenced) = match (isolated(link.a), isolated(link.b)) {
            (true, false) => (segment.start + along * FENCE_DISTANCE, true),
            (false, true) => (segment.end - along * FENCE_DISTANCE, true),
            // The links of different clients cross in the middle, so their marks are closer to the server.
            _ if link.b.is_client() => (segment.at(0.25), false),
            _ if link.a.is_client() => (segment.at(0.75), false),
            _ => (segment.at(0.5), false),
        };
        let is_plain = cut == Cut::Both && !fenced && link.a.is_client() != link.b.is_client();
        let words = (!fenced && !quiet && !is_plain).then(|| match cut {
            Cut::AToB => t!("stage-cut-from", from = link.a, to = link.b),
            Cut::BToA => t!("stage-cut-from", from = link.b, to = link.a),
            _ => t!("stage-cut", a = link.a, b = link.b),
        });
        let words_at = Point { x: middle.x, y: middle.y + 26.0 };
        let width = words.as_ref().map_or(0.0, |words| text_width(words, 11.0, false)).max(38.0);
        let height = if words.is_some() { 44.0 } else { 24.0 };
        let rect = Rect { left: middle.x - width / 2.0, top: middle.y - 12.0, width, height };
        Some(Self { cut, is_plain, middle, words, words_at, rect })
    }

    /// Shortens a message's path, so that it ends in front of the mark.
    pub fn stop(&self, path: Segment) -> Segment {
        let (along, ahead) = ((path.end - path.start).unit(), self.middle - path.start);
        let length = ahead.x * along.x + ahead.y * along.y - WALL_OFFSET - 12.0;
        Segment { end: path.start + along * length.clamp(1.0, (path.end - path.start).length().max(1.0)), ..path }
    }

    /// The box around the text, if there is any.
    pub fn text_rect(&self) -> Option<Rect> {
        self.words.as_ref().map(|_| Rect { top: self.words_at.y - 11.0, height: 15.0, ..self.rect })
    }
}

/// A link at its place.
#[derive(PartialEq)]
pub struct PlacedLink {
    pub link: LinkView,
    pub segment: Segment,
    pub cut: Option<CutMark>,
    /// Whether it's selected. For its focus target, whether its card is open.
    pub is_chosen: bool,
}

#[derive(Properties, PartialEq)]
pub struct LinksProps {
    pub links: Vec<PlacedLink>,
    pub layer: Layer,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Layer {
    Lines,
    FocusTargets,
}

/// One layer of the links. Few events change a link, so this is rarely rendered again.
#[component]
pub fn Links(props: &LinksProps) -> Html {
    crate::hooks::use_translation();
    let draw = |PlacedLink { link, segment, cut, is_chosen }: &PlacedLink| match props.layer {
        Layer::Lines => link_mark(link, segment, cut.as_ref(), *is_chosen),
        Layer::FocusTargets => link_focus(link, segment, *is_chosen),
    };
    html! { <g>{ for props.links.iter().map(draw) }</g> }
}

/// Draws a link, behind everything else. It can be pointed at and clicked.
fn link_mark(link: &LinkView, segment: &Segment, cut: Option<&CutMark>, selected: bool) -> Html {
    let name = format!("{}|{}", link.a, link.b);
    let class = classes!("link", cut.is_some().then_some("cut"), selected.then_some("selected"));
    let path = line(segment);
    html! {
        <g {class} key={name.clone()} data-link-line={name}>
            <path class="link-hit" d={path.clone()} />
            <path class="link-line" d={path} />
            if let Some(mark) = cut { { walls(segment, mark) } }
        </g>
    }
}

fn line(segment: &Segment) -> String {
    let Segment { start, end } = segment;
    format!("M{:.1} {:.1}L{:.1} {:.1}", start.x, start.y, end.x, end.y)
}

/// Draws scissors, and a wall for each direction that's cut. If only one direction is cut, an arrowhead points at the
/// wall.
fn walls(segment: &Segment, mark: &CutMark) -> Html {
    let along = segment.end - segment.start;
    let degrees = along.y.atan2(along.x).to_degrees();
    let first = !mark.is_plain && matches!(mark.cut, Cut::AToB | Cut::Both);
    let second = !mark.is_plain && matches!(mark.cut, Cut::BToA | Cut::Both);
    let chevron = match mark.cut {
        Cut::AToB => Some(format!("M{:.0}-4.5l5 4.5-5 4.5", -WALL_OFFSET - 10.0)),
        Cut::BToA => Some(format!("M{:.0}-4.5l-5 4.5 5 4.5", WALL_OFFSET + 10.0)),
        _ => None,
    };
    let Point { x, y } = mark.middle;
    html! {
        <g class="cut-mark">
            <g transform={format!("translate({x:.1} {y:.1}) rotate({degrees:.1})")}>
                <rect class="cut-ground" x={(-WALL_OFFSET).to_string()} y="-4" width={(2.0 * WALL_OFFSET).to_string()} height="8" />
                if first { <path class="wall" d={format!("M{}-9v18", -WALL_OFFSET)} /> }
                if second { <path class="wall" d={format!("M{WALL_OFFSET}-9v18")} /> }
                if let Some(chevron) = chevron { <path class="wall" d={chevron} /> }
            </g>
            <svg class="scissors" x={format!("{:.1}", x - 8.0)} y={format!("{:.1}", y - 8.0)} width="16" height="16" viewBox="0 0 16 16">
                <use href="#i-cut" />
            </svg>
            if let Some(words) = &mark.words {
                <text class="small halo" text-anchor="middle" x={format!("{:.1}", mark.words_at.x)} y={format!("{:.1}", mark.words_at.y)}>
                    { words }
                </text>
            }
        </g>
    }
}

/// The element that Tab reaches for a link, after nodes and messages. It's only visible while it has the focus.
fn link_focus(link: &LinkView, segment: &Segment, open: bool) -> Html {
    let name = format!("{}|{}", link.a, link.b);
    html! {
        <path
            class="link-focus" key={name.clone()} d={line(segment)}
            tabindex="0" role="button" aria-label={aria_label(link)} aria-expanded={open.to_string()}
            data-link={name} data-cut={(cut_of(link) != Cut::No).to_string()}
        />
    }
}
