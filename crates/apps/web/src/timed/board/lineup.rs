//! The nodes next to a drawing that has no seats of its own, such as a ring or a chart.

use quorum_game::table::Mood;
use quorum_kernel::NodeId;
use quorum_lanes::Expression;
use quorum_scene::NodeStatus;
use yew::{Classes, Html, html};

use super::{FloorProps, PlacedMove, stakes::is_broken};
use crate::{
    board::{Fault, Seat},
    timed::run::node_of,
};

/// A node's class, and the words below its name.
pub type Note = (Classes, String);

/// Draws these nodes with their moves.
pub fn lineup(floor: &FloorProps, nodes: &[NodeId], note: &dyn Fn(NodeId) -> Note) -> Html {
    let shown = nodes.iter().filter_map(|id| node_of(&floor.scene, *id));
    let (mood, expression) =
        if is_broken(&floor.scene) { (Mood::Hurt, Expression::Shocked) } else { (Mood::Calm, Expression::Calm) };
    let seats = shown.map(|node| {
        let (id, (class, words)) = (node.id, note(node.id));
        let (fault, words) = match node.status {
            NodeStatus::Down => (Some(Fault::Down), t!("screen-down")),
            NodeStatus::Paused => (Some(Fault::Frozen), t!("screen-frozen")),
            NodeStatus::Up => (None, words),
        };
        let (verbs, body) = (PlacedMove::on(&floor.moves, Some(id)).into_iter().collect(), floor.tap_on(id));
        let line = html! { <span>{ words }</span> };
        Seat { mood, expression, fault, class, line, verbs, body, ..Seat::new(id) }.draw()
    });
    html! { if !nodes.is_empty() { <div class="lineup">{ for seats }</div> } }
}
