//! Cut links. Each is shown in one way only: as a wall, as a broken line, or in words on its nodes.

use quorum_kernel::{NodeId, inspect::Picture};
use quorum_scene::{LinkView, Scene};
use yew::{Html, classes, html};

use super::{props::Repair, rows::Rows};
use crate::{
    timed::run::{is_cut, is_isolated, link_label, picture},
    widgets::{draw_icon, on_single_click},
};

/// More broken lines than this would hide each other.
const LINES_MAX: usize = 3;

/// A wall between two neighbors in the lower row.
struct Wall<'a> {
    /// The share of the board's width that's to its left.
    side: f64,
    /// Whether it divides the upper row too.
    is_high: bool,
    links: Vec<&'a LinkView>,
}

pub struct Cuts<'a> {
    scene: &'a Scene,
    walls: Vec<Wall<'a>>,
    lines: Vec<&'a LinkView>,
    /// The links that are only mentioned in words.
    others: Vec<&'a LinkView>,
}

impl<'a> Cuts<'a> {
    pub fn new(scene: &'a Scene, rows: &Rows) -> Self {
        let is_broken = |from, to| is_cut(&scene.links, from, to) && !is_lie(scene, from, to);
        // An isolated node has a fence of its own.
        let is_shown = |link: &&LinkView| {
            (is_broken(link.a, link.b) || is_broken(link.b, link.a))
                && !is_isolated(scene, link.a)
                && !is_isolated(scene, link.b)
        };
        let (mut links, mut walls) = (Vec::from_iter(scene.links.iter().filter(is_shown)), Vec::new());
        for gap in 1..rows.lower.len() {
            let side = gap as f64 / rows.lower.len() as f64;
            let is_across = |link: &LinkView| (rows.side_of(link.a) < side) != (rows.side_of(link.b) < side);
            let is_low = |link: &LinkView| rows.lower.contains(&link.a) && rows.lower.contains(&link.b);
            let is_closed = |link: &LinkView| link.cut_ab && link.cut_ba;
            let low_links = || scene.links.iter().filter(|link| is_low(link) && is_across(link));
            if low_links().all(is_closed) && low_links().any(|link| links.contains(&link)) {
                let is_high = scene.links.iter().all(|link| is_low(link) || is_closed(link) == is_across(link));
                let explained = links.extract_if(.., |link| is_across(link) && (is_high || is_low(link))).collect();
                walls.push(Wall { side, is_high, links: explained });
            }
        }
        // A lesson often cuts a person's links only to say which server they use.
        let is_between_equals = |link: &&LinkView| link.a.is_client() == link.b.is_client();
        let are_few = links.iter().copied().filter(is_between_equals).count() <= LINES_MAX;
        let (lines, others) = links.into_iter().partition(|link| are_few && is_between_equals(link));
        Self { scene, walls, lines, others }
    }

    /// The nodes that this one can't hear, unless lines or walls show that. Servers don't list people.
    pub fn unheard(&self, node: NodeId) -> Vec<NodeId> {
        let own = self.others.iter().filter(|link| [link.a, link.b].contains(&node));
        let peers = own.map(|link| if link.a == node { link.b } else { link.a });
        peers.filter(|peer| is_cut(&self.scene.links, *peer, node) && (node.is_client() || !peer.is_client())).collect()
    }

    /// The broken lines. `motion.rs` gives them their shapes.
    pub fn lines(&self) -> Html {
        self.lines.iter().map(|link| html! { <path class="gap" data-gap={ends(link)} /> }).collect()
    }

    /// The walls, and the scissors on the lines.
    pub fn marks(&self, repairs: &[Repair]) -> Html {
        let scissors = |link: &&LinkView| {
            html! {
                <div class="scissors" data-cut={ends(link)} data-from={link.a.to_string()} data-to={link.b.to_string()}>
                    { mark(&[link], link_label(link), repairs) }
                    if link.cut_ab != link.cut_ba { <small aria-hidden="true">{ one_way(link) }</small> }
                </div>
            }
        };
        let wall = |Wall { side, is_high, links }: &Wall<'_>| {
            html! { <div class={classes!("brick-wall", is_high.then_some("high"))} style={format!("--side:{side:.3}")}>{ mark(links, t!("screen-wall"), repairs) }</div> }
        };
        self.lines.iter().map(scissors).chain(self.walls.iter().map(wall)).collect()
    }
}

fn ends(link: &LinkView) -> String {
    format!("{}|{}", link.a, link.b)
}

/// The direction that's cut.
fn one_way(link: &LinkView) -> String {
    let (from, to) = if link.cut_ab { (link.a, link.b) } else { (link.b, link.a) };
    t!("screen-one-way", from = from, to = to)
}

/// Says that links are cut. It's a button if a move reconnects one of them.
fn mark(links: &[&LinkView], about: String, repairs: &[Repair]) -> Html {
    let is_own = |(a, b): &(NodeId, NodeId)| links.iter().any(|link| [(*a, *b), (*b, *a)].contains(&(link.a, link.b)));
    match repairs.iter().find(|repair| repair.links.iter().any(is_own)) {
        Some(Repair { words, press, .. }) => {
            let label = t!("board-move-on", verb = words.as_str(), thing = about);
            html! { <button class="cut-mark" aria-label={label.clone()} title={label} onclick={on_single_click(press.clone())}>{ draw_icon("heal") }</button> }
        }
        None => html! { <i class="cut-mark" role="img" aria-label={about}>{ draw_icon("cut") }</i> },
    }
}

/// Whether a cut only decides which speaker a node listens to. That's how a lesson lets a two-faced server lie, and it
/// isn't a fault of the network.
pub fn is_lie(scene: &Scene, from: NodeId, to: NodeId) -> bool {
    let Some(Picture::Votes { speakers, listeners }) = picture(scene) else { return false };
    let is_cut = |from, to| is_cut(&scene.links, from, to);
    let is_listener = |node| listeners.iter().any(|listener| listener.node == node);
    let hears_another = speakers.iter().any(|other| !is_cut(other.node, to));
    let is_outvoiced = !is_listener(from) && !is_cut(to, from) && hears_another;
    let is_backstage = from.is_client() || to.is_client() || !is_listener(from) && !is_listener(to);
    is_cut(from, to) && (is_outvoiced || is_backstage)
}
