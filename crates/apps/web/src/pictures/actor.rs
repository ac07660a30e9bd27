//! A node in a picture: a button with its face or icon, its name, and a few words.

use std::cell::RefCell;

use quorum_kernel::{NodeId, Text};
use quorum_scene_core::{
    NodeStatus, NodeView, Scene,
    i18n::{name, own_name, say},
};
use yew::{Html, classes, html};

use crate::{
    controls::puzzle_of,
    primitives::{draw_icon, draw_picture, event_icon, face, own_picture, role_icon, tone_class, with_node_names},
    stage::is_cut,
    t,
};

/// The nodes of a scene, and which of them a picture has drawn so far.
pub struct Cast<'a> {
    scene: &'a Scene,
    /// The nodes that the reader can choose.
    choices: &'a [NodeId],
    drawn: RefCell<Vec<NodeId>>,
}

/// The words below a node's name. A fault always comes first.
#[derive(Clone, Copy)]
pub enum Words<'a> {
    /// These, or else its caption.
    OrCaption(&'a Option<Text>),
    /// Only these, because the caption would change too fast to be read.
    Only(&'a Option<Text>),
}

/// The place where a node's messages start and end.
pub fn port(id: NodeId) -> Html {
    html! { <i class="port" data-port={id.to_string()} /> }
}

impl<'a> Cast<'a> {
    pub fn new(scene: &'a Scene, choices: &'a [NodeId]) -> Self {
        Self { scene, choices, drawn: RefCell::default() }
    }

    pub fn actor(&self, id: NodeId, words: Words<'_>) -> Html {
        let scene = self.scene;
        let Some(node) = scene.nodes.iter().find(|node| node.id == id) else { return Html::default() };
        self.drawn.borrow_mut().push(id);
        let is_person = id.is_client() && own_name(&id.to_string()).is_some();
        let (status, words) = match (node.status, words) {
            (NodeStatus::Down, _) => ("down", Some(t!("stage-down"))),
            (NodeStatus::Paused, _) => ("paused", Some(t!("stage-paused"))),
            _ if node.isolated => ("up", Some(t!("picture-isolated"))),
            (_, Words::OrCaption(None)) if is_person => ("up", node.asked.as_ref().map(|it| with_node_names(&say(it)))),
            (_, Words::OrCaption(None)) => ("up", Some(say(&node.caption))),
            (_, Words::OrCaption(own) | Words::Only(own)) => ("up", own.as_ref().map(say)),
        };
        let trace = node.trace.as_ref().filter(|_| node.status == NodeStatus::Up && !node.isolated).map(|trace| {
            html! { <small class="trace">{ draw_icon(event_icon(trace.icon)) }{ say(&trace.words) }</small> }
        });
        let lesson = scene.lesson.as_ref();
        let is_recalled = puzzle_of(scene).is_some_and(|puzzle| puzzle.recalled.is_some());
        let is_news = is_recalled || scene.caption.rests && lesson.is_none_or(|it| !it.at_start && !it.real_time);
        let class = classes!(
            "actor",
            tone_class(node.tone),
            node.isolated.then_some("isolated"),
            (is_news && scene.caption.node == Some(id)).then_some("in-caption"),
            (lesson.is_some() && self.choices.contains(&id)).then_some("has-move"),
        );
        html! {
            <button {class} data-node={id.to_string()} data-status={status} disabled={!self.choices.contains(&id)}>
                <span class="avatar">{ self.avatar(node, is_person) }</span>
                <span class="tag-line"><b>{ name(&id) }</b>{ " " }<small>{ words }</small>{ " " }{ for trace }</span>
            </button>
        }
    }

    /// Whether messages in this direction are lost.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        is_cut(&self.scene.links, from, to)
    }

    fn avatar(&self, node: &NodeView, is_person: bool) -> Html {
        let mut stakes = self.scene.lesson.iter().flat_map(|lesson| &lesson.stakes);
        let is_upset = stakes.any(|stake| stake.is_broken && stake.owner == Some(node.id));
        match own_picture(&node.id.to_string()) {
            _ if node.status != NodeStatus::Up => draw_icon(role_icon(node)),
            Some(picture) => draw_picture(&picture),
            None if is_person => {
                html! { <svg class="art" viewBox="0 0 48 48" aria-hidden="true">{ face(node.id, is_upset) }</svg> }
            }
            None => draw_icon(role_icon(node)),
        }
    }

    /// The nodes that the picture hasn't drawn. A lesson leaves them out, unless the learner can choose one.
    pub fn bystanders(&self) -> Html {
        let scene = self.scene;
        let others: Vec<_> = scene.nodes.iter().filter(|node| !self.drawn.borrow().contains(&node.id)).collect();
        let is_needed = |node: &&NodeView| scene.lesson.is_none() || self.choices.contains(&node.id);
        let draw =
            |node: &&NodeView| html! { <li>{ port(node.id) }{ self.actor(node.id, Words::OrCaption(&None)) }</li> };
        html! { if others.iter().any(is_needed) { <ul class="bystanders">{ for others.iter().map(draw) }</ul> } }
    }
}
