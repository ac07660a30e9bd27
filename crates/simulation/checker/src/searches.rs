//! Starts a search by its method. The searches are compiled once, and [`StateSearch`] adds a protocol's types.

use std::sync::Arc;

use quorum_kernel::{Method, Property, Spec};

use crate::{
    Limits, Outcome, Space,
    any_space::{AnySearch, AnySpace, End},
    breadth_first::Levels,
    depth_first::Paths,
    random_walks::Walks,
};

/// Like [`StateSearch::new`], for any protocol.
pub(crate) fn any_search(
    method: Method,
    space: Arc<dyn AnySpace>,
    limits: Limits,
    seed: u64,
) -> Option<Box<dyn AnySearch>> {
    let up_to = |depth: u32| Limits { depth: limits.depth.min(depth), ..limits };
    Some(match method {
        Method::BreadthFirst => Box::new(Levels::new(space, limits)),
        Method::DepthFirst { depth } => Box::new(Paths::new(space, up_to(depth))),
        Method::Walk { walks, steps } => Box::new(Walks::new(space, up_to(steps), walks, seed)),
        Method::Sweep { .. } => return None,
    })
}

/// A search through the states of a [`Space`].
#[derive(Debug)]
pub struct StateSearch<P: Spec> {
    space: Arc<Space<P>>,
    search: Box<dyn AnySearch>,
}

impl<P: Spec> StateSearch<P> {
    /// Starts a search with the given method. Returns `None` for [`Method::Sweep`], which doesn't search states. Only
    /// random walks use the seed.
    pub fn new(method: Method, space: Space<P>, limits: Limits, seed: u64) -> Option<Self> {
        let space = Arc::new(space);
        Some(Self { search: any_search(method, space.clone(), limits, seed)?, space })
    }

    /// Starts a search that finds a shortest run that violates a property.
    pub fn breadth_first(space: Space<P>, limits: Limits) -> Self {
        let space = Arc::new(space);
        Self { search: Box::new(Levels::new(space.clone(), limits)), space }
    }

    /// Searches about `states` more states. Returns `None` if there's more to do. Don't call it again once it has
    /// returned an outcome. The outcome is the same with any number of threads and slices of any size.
    pub fn advance(&mut self, states: usize, threads: usize) -> Option<Outcome<P>> {
        Some(match self.search.advance(states, threads)? {
            End::Complete => Outcome::Complete,
            End::Limit(limit) => Outcome::Limit(limit),
            End::Broken(found) => Outcome::Broken(self.space.replayed(&found)),
        })
    }

    /// The number of states so far, including the start. Random walks count a state each time they reach it.
    pub fn states(&self) -> u32 {
        u32::try_from(self.search.states()).unwrap_or(u32::MAX)
    }

    /// The length of the longest run so far, in actions.
    pub fn depth(&self) -> u32 {
        self.search.depth()
    }

    /// The number of states that still have to be expanded, or of random walks that haven't started.
    pub fn waiting(&self) -> u64 {
        self.search.waiting()
    }

    /// The memory used for states, in bytes, as far as the search can measure it.
    pub fn bytes(&self) -> usize {
        self.search.bytes()
    }

    /// The checked `Sometimes` properties, and whether each was true in some state so far.
    pub fn sometimes(&self) -> impl Iterator<Item = (&'static Property<P>, bool)> + '_ {
        self.space.sometimes(self.search.met())
    }
}
