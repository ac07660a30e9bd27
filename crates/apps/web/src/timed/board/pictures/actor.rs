//! The nodes in a picture.

use std::cell::RefCell;

use quorum_game::table::Mood;
use quorum_kernel::{NodeId, Text};
use quorum_scene::{NodeStatus, NodeView};
use quorum_text::say;
use yew::{Html, classes, html};

use crate::{
    board::{Fault, Seat},
    timed::{
        board::{FloorProps, PlacedMove},
        run::{Selection, is_cut, node_of},
    },
    widgets::{draw_icon, event_icon},
};

/// The nodes of a scene, and which of them a picture has drawn so far.
pub struct Cast<'a> {
    pub floor: &'a FloorProps,
    pub drawn: RefCell<Vec<NodeId>>,
}

impl Cast<'_> {
    /// A node with a few words below its name. A fault takes their place.
    pub fn actor(&self, id: NodeId, status: Option<&Text>) -> Html {
        let Some(node) = node_of(&self.floor.scene, id) else { return Html::default() };
        self.drawn.borrow_mut().push(id);
        let (fault, words) = match node.status {
            NodeStatus::Down => (Some(Fault::Down), Some(t!("stage-down"))),
            NodeStatus::Paused => (Some(Fault::Frozen), Some(t!("screen-frozen"))),
            NodeStatus::Up if node.isolated => (Some(Fault::Isolated), Some(t!("picture-isolated"))),
            NodeStatus::Up => (None, status.map(say)),
        };
        let trace = node.trace.as_ref().filter(|_| fault.is_none()).map(|trace| {
            html! { <span class="trace">{ draw_icon(event_icon(trace.icon)) }{ say(&trace.words) }</span> }
        });
        let mut stakes = self.floor.scene.lesson.iter().flat_map(|lesson| &lesson.stakes);
        let is_hurt = stakes.any(|stake| stake.is_broken && stake.owner.is_none_or(|owner| owner == id));
        let tap = html! { <button class="tap" aria-label={t!("screen-choose-node", node = id)} onclick={self.floor.on_select.reform(move |_| Selection::Node(id))} /> };
        let seat = Seat {
            mood: if is_hurt { Mood::Hurt } else { Mood::Calm },
            fault,
            class: classes!("actor"),
            line: html! { <><span>{ words }</span>{ trace }</> },
            verbs: PlacedMove::on(&self.floor.moves, Some(id)).into_iter().collect(),
            body: if self.floor.choices.contains(&id) { tap } else { Html::default() },
            ..Seat::new(id)
        };
        html! { <>{ seat.draw() }</> }
    }

    /// Whether messages in this direction are lost.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        is_cut(&self.floor.scene.links, from, to)
    }

    /// The nodes that the picture hasn't drawn. A lesson leaves them out, unless one has a move.
    pub fn bystanders(&self) -> Html {
        let FloorProps { scene, moves, choices, .. } = self.floor;
        let others = Vec::from_iter(scene.nodes.iter().filter(|node| !self.drawn.borrow().contains(&node.id)));
        let is_needed = |node: &&NodeView| {
            scene.lesson.is_none() || moves.iter().any(|own| own.node == Some(node.id)) || choices.contains(&node.id)
        };
        let draw = |node: &&NodeView| html! { <li>{ self.actor(node.id, None) }</li> };
        html! { if others.iter().any(is_needed) { <ul class="bystanders">{ for others.iter().map(draw) }</ul> } }
    }
}
