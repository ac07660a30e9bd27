//! Types that the stage shares with the panes around it.

use quorum_kernel::NodeId;

/// What is selected on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selection {
    /// A node.
    Node(NodeId),
    /// A message, by its ID, such as `n5>n3 Vote#18`.
    Message(String),
    /// A link, with the lower node ID first.
    Link(NodeId, NodeId),
}
