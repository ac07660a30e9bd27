//! What the page needs to draw nodes as cards.

use quorum_kernel::{NodeId, inspect::Field};
use serde::{Deserialize, Serialize};

use super::PictureView;

/// The state of all nodes. The protocol's text says which fields are worth showing, and in which words.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CardsView {
    /// The start of the IDs of the protocol's texts.
    pub texts: String,
    /// The protocol's picture, if it has one.
    pub picture: Option<PictureView>,
    /// One entry per node.
    pub states: Vec<NodeState>,
    /// What the cards leave out in the open step.
    pub hides: Vec<String>,
    /// The kinds of messages that aren't routine in the open step.
    pub letters: Vec<String>,
    /// Outside of lessons: the requests that can be handed to the inspected server. Each has the labels of its actions.
    pub handovers: Vec<Vec<String>>,
}

/// What a node holds.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NodeState {
    /// The node's ID.
    pub node: NodeId,
    /// The fields on its disk.
    pub disk: Vec<Field>,
    /// Empty while the node is down.
    pub memory: Vec<Field>,
}
