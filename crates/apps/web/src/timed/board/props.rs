//! What the board shows of a run, and what can be pressed on it.

use std::rc::Rc;

use quorum_kernel::NodeId;
use quorum_lesson::Stake;
use quorum_scene::{Scene, StakeContent, StakeView};
use yew::{Callback, Html, Properties, html};

use crate::timed::run::Selection;

#[derive(Clone, Properties, PartialEq)]
pub struct FloorProps {
    pub scene: Rc<Scene>,
    /// The open step's stakes, as the lesson declares them.
    pub stakes: Vec<Stake>,
    pub is_playing: bool,
    /// Whether it plays too fast for anybody to read or tap a letter.
    pub is_fast: bool,
    /// The nodes that can be chosen.
    pub choices: Vec<NodeId>,
    /// Whether one of them has to be chosen next.
    pub is_aiming: bool,
    pub chosen: Option<NodeId>,
    /// The ID of the message that the moves apply to.
    pub in_hand: Option<String>,
    /// Lets that message pass, if time waits for it.
    pub on_pass: Option<Callback<()>>,
    /// The moves that are on the nodes and on that message.
    pub moves: Vec<PlacedMove>,
    pub repairs: Vec<Repair>,
    pub on_select: Callback<Selection>,
    /// Performs an action. With it, each letter can be delivered or dropped where it waits.
    pub by_hand: Option<Callback<String>>,
    /// Whether letters and nodes show the names and fields in the protocol's code.
    pub is_formal: bool,
}

/// A move's button, and the thing that it's on.
#[derive(Clone, PartialEq)]
pub struct PlacedMove {
    /// `None` if it's on the letter in hand.
    pub node: Option<NodeId>,
    pub button: Html,
}

impl PlacedMove {
    /// The buttons on a node, or on the letter in hand.
    pub fn on(moves: &[Self], node: Option<NodeId>) -> Vec<Html> {
        moves.iter().filter(|own| own.node == node).map(|own| own.button.clone()).collect()
    }
}

/// A move that reconnects links. A tap on their wall or their scissors makes it.
#[derive(Clone, PartialEq)]
pub struct Repair {
    pub links: Vec<(NodeId, NodeId)>,
    pub words: String,
    pub press: Callback<()>,
}

impl FloorProps {
    /// A board on which nothing can be chosen.
    pub fn still(scene: Rc<Scene>) -> Self {
        let (stakes, choices, chosen, in_hand, on_pass, moves, repairs, on_select, by_hand) = Default::default();
        let (is_playing, is_fast, is_aiming, is_formal) = Default::default();
        Self {
            scene,
            stakes,
            is_playing,
            is_fast,
            choices,
            is_aiming,
            chosen,
            in_hand,
            on_pass,
            moves,
            repairs,
            on_select,
            by_hand,
            is_formal,
        }
    }

    /// The button that covers a node, if that can be chosen.
    pub fn tap_on(&self, node: NodeId) -> Html {
        html! {
            if self.choices.contains(&node) {
                <button class="tap" aria-label={t!("screen-choose-node", node = node)} aria-pressed={(self.chosen == Some(node)).to_string()}
                    onclick={self.on_select.reform(move |_| Selection::Node(node))} />
            }
        }
    }

    /// The stakes of which a node is the owner or has the value. With `None`, those that concern everybody.
    pub(super) fn stakes_on(&self, node: Option<NodeId>) -> Vec<&StakeView> {
        let holder = |stake: &StakeView| {
            let fact = self.stakes.iter().find(|other| other.id == stake.id).and_then(|stake| stake.shows.as_ref());
            // A list only fits on a node that has little else.
            let fact = fact.filter(|_| !matches!(stake.content, StakeContent::List(_)));
            stake.owner.or_else(|| fact?.split(' ').next()?.parse().ok())
        };
        self.scene.lesson.iter().flat_map(|lesson| &lesson.stakes).filter(|stake| holder(stake) == node).collect()
    }
}
