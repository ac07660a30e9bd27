//! The three searches with a protocol's types. Each only translates the outcome of a search that's compiled once.

use core::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::Arc;

use quorum_kernel::{Method, Property, Spec};

use crate::{
    Limits, Outcome, Space, StateSearch,
    any_space::{AnySearch, AnySpace, End},
    breadth_first::Levels,
    depth_first::Paths,
    random_walks::Walks,
};

/// Starts a search with the given method. Returns `None` for [`Method::Sweep`], which doesn't search states. Only
/// random walks use the seed.
pub fn state_search<P: Spec>(
    method: Method,
    space: Space<P>,
    limits: Limits,
    seed: u64,
) -> Option<Box<dyn StateSearch<P>>> {
    Some(Box::new(Search::new(method, space, limits, seed)?))
}

/// Like [`state_search`], for any protocol.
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

#[derive(Debug)]
struct Search<P: Spec> {
    space: Arc<Space<P>>,
    search: Box<dyn AnySearch>,
}

// Trait objects hide these from the compiler.
impl<P: Spec> UnwindSafe for Search<P> where Space<P>: RefUnwindSafe {}
impl<P: Spec> RefUnwindSafe for Search<P> where Space<P>: RefUnwindSafe {}

impl<P: Spec> Search<P> {
    fn new(method: Method, space: Space<P>, limits: Limits, seed: u64) -> Option<Self> {
        let space = Arc::new(space);
        Some(Self { search: any_search(method, space.clone(), limits, seed)?, space })
    }

    fn of_states(method: Method, space: Space<P>, limits: Limits, seed: u64) -> Self {
        Self::new(method, space, limits, seed).expect("the method isn't a sweep")
    }
}

/// Implements [`StateSearch`] for a type that has a [`Search`] in this field, or that is one.
macro_rules! state_search {
    ($name:ident $(. $field:tt)?) => {
        impl<P: Spec> StateSearch<P> for $name<P> {
            fn advance(&mut self, states: usize, threads: usize) -> Option<Outcome<P>> {
                Some(match self$(.$field)?.search.advance(states, threads)? {
                    End::Complete => Outcome::Complete,
                    End::Limit(limit) => Outcome::Limit(limit),
                    End::Broken(found) => Outcome::Broken(self$(.$field)?.space.replayed(&found)),
                })
            }

            fn states(&self) -> u64 {
                self$(.$field)?.search.states()
            }

            fn depth(&self) -> u32 {
                self$(.$field)?.search.depth()
            }

            fn waiting(&self) -> u64 {
                self$(.$field)?.search.waiting()
            }

            fn bytes(&self) -> usize {
                self$(.$field)?.search.bytes()
            }

            fn sometimes(&self) -> Vec<(&'static Property<P>, bool)> {
                self$(.$field)?.space.sometimes(self$(.$field)?.search.met()).collect()
            }
        }
    };
}

state_search!(Search);
state_search!(BreadthFirst.0);
state_search!(DepthFirst.0);
state_search!(RandomWalks.0);

/// A breadth-first search. It finds a shortest run that violates a property.
#[derive(Debug)]
pub struct BreadthFirst<P: Spec>(Search<P>);

impl<P: Spec> BreadthFirst<P> {
    /// Creates a search. The start counts as its first state.
    pub fn new(space: Space<P>, limits: Limits) -> Self {
        Self(Search::of_states(Method::BreadthFirst, space, limits, 0))
    }

    /// The number of states found so far.
    pub fn states(&self) -> u32 {
        u32::try_from(self.0.states()).expect("limited")
    }

    /// The number of actions that lead to the level that's being expanded.
    pub fn depth(&self) -> u32 {
        self.0.depth()
    }

    /// The number of states that still have to be expanded.
    pub fn waiting(&self) -> usize {
        usize::try_from(self.0.waiting()).expect("they're in memory")
    }

    /// The checked [`Sometimes`](quorum_kernel::Mode::Sometimes) properties, and whether each was true in some state so
    /// far.
    pub fn sometimes(&self) -> impl Iterator<Item = (&'static Property<P>, bool)> + '_ {
        self.0.space.sometimes(self.0.search.met())
    }

    /// The memory used for states, in bytes: fingerprints, the trail and the frontier.
    pub fn bytes(&self) -> usize {
        self.0.bytes()
    }

    /// Expands about `states` more states. Returns `None` if there's more to do. The outcome depends neither on the
    /// size of the slices nor on the number of threads.
    pub fn advance(&mut self, states: usize, threads: usize) -> Option<Outcome<P>> {
        self.0.advance(states, threads)
    }
}

/// A depth-first search. Every state is expanded only once, when it's first reached. If that happens at the depth
/// limit, the search misses the states behind it, even if a shorter path leads there.
#[derive(Debug)]
pub struct DepthFirst<P: Spec>(Search<P>);

impl<P: Spec> DepthFirst<P> {
    /// Creates a search. The start counts as its first state.
    pub fn new(space: Space<P>, limits: Limits) -> Self {
        Self(Search::of_states(Method::DepthFirst { depth: limits.depth }, space, limits, 0))
    }
}

/// A search by random walks.
#[derive(Debug)]
pub struct RandomWalks<P: Spec>(Search<P>);

impl<P: Spec> RandomWalks<P> {
    /// Creates a search with this many random walks, each from the start and with at most [`Limits::depth`] actions.
    /// Eventual properties are checked at the end of each walk.
    pub fn new(space: Space<P>, limits: Limits, walks: u32, seed: u64) -> Self {
        Self(Search::of_states(Method::Walk { walks, steps: limits.depth }, space, limits, seed))
    }
}
