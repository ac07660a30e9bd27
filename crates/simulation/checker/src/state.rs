//! One state of a search.

use quorum_kernel::{Budget, Shared, Spec, World};

/// A state of the search: the world, what the checked properties remember, and what can still go wrong.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State<P: Spec> {
    /// The nodes and links.
    pub world: World<P>,
    /// What each checked property remembers, in the order in which the properties were added.
    pub ghosts: Vec<Shared<P::Ghost>>,
    /// How often each fault can still happen.
    pub left: Budget,
}
