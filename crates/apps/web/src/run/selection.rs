//! What's selected on the stage.

use quorum_kernel::NodeId;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selection {
    Node(NodeId),
    /// A message, by its ID, such as `n5>n3 Vote#18`.
    Message(String),
}
