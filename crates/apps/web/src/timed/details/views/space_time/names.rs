//! The names of the nodes, to the left of their lanes. They stay there while the diagram scrolls.

use quorum_scene::Scene;
use quorum_text::{own_name, say};
use yew::{Html, html};

use super::paper::{Paper, Side};
use crate::{
    platform::text_width,
    widgets::{role_icon, tone_class},
};

/// A longer name is cut off, so that a phone has room for the lanes.
const WIDTH_MAX: f64 = 110.0;
/// A badge of this width still fits on a phone, where the style sheet makes it smaller.
const BADGE_WIDTH: f64 = 50.0;

/// The width that the names from a lesson need. The style sheet has the width for other names.
pub fn width(scene: &Scene) -> f64 {
    let names = scene.nodes.iter().filter_map(|node| own_name(&node.id.to_string()));
    names.map(|name| text_width(&name, 14.0, true) + 4.0).fold(0.0, f64::max).min(WIDTH_MAX)
}

/// Draws the names, with each node's role and badge at the cursor.
pub fn draw(scene: &Scene, paper: &Paper<'_>) -> Html {
    let (height, compared) = (format!("{:.0}", paper.height()), paper.diagram.compared.as_ref());
    let title = |side: Side, letter: &str| {
        let y = format!("{:.1}", paper.top(side) - 8.0);
        html! { <text class="letter" x="0" {y}>{ t!("diagram-branch", letter = letter) }</text> }
    };
    let current = scene.timeline.branches.iter().find(|branch| branch.id == scene.clock.branch);
    let badge_room = width(scene).max(BADGE_WIDTH);
    html! {
        <svg class="diagram-names" aria-hidden="true" {height}>
            if let (Some(compared), Some(current)) = (compared, current) {
                { title(Side::Current, &current.letter) }
                { title(Side::Compared, &compared.letter) }
            }
            { for scene.nodes.iter().map(|node| {
                let y = paper.y(Side::Current, node.id);
                html! {
                    <g key={node.id.to_string()} class={tone_class(node.tone)} transform={format!("translate(0 {y:.1})")}>
                        // A name needs the icon's room.
                        if let Some(name) = own_name(&node.id.to_string()) { <text class="name" y="4.5">{ name }</text> } else {
                            <g class="icon" transform="translate(0 -8)"><use href={format!("#i-{}", role_icon(node))} /></g>
                            <text class="name" x="21" y="4.5">{ node.id.to_string() }</text>
                        }
                        if let Some(badge) = &node.badge { { draw_badge(&say(badge), badge_room) } }
                    </g>
                }
            }) }
            if compared.is_some() {
                { for scene.nodes.iter().map(|node| {
                    let y = format!("{:.1}", paper.y(Side::Compared, node.id) + 4.5);
                    html! { <text key={node.id.to_string()} class="name" x="21" {y}>{ node.id.to_string() }</text> }
                }) }
            }
        </svg>
    }
}

/// A badge that's wider than its `room` takes two lines. If it were cut off, “balance 100” would read “balance 10”.
fn draw_badge(badge: &str, room: f64) -> Html {
    let line = |words: &str, y: &'static str| html! { <text class="badge" x="0" {y}>{ words }</text> };
    match badge.rsplit_once(' ').filter(|_| text_width(badge, 11.0, false) > room) {
        Some((first, last)) => html! { <>{ line(first, "18") }{ line(last, "29") }</> },
        None => line(badge, "21"),
    }
}
