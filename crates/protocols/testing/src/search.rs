//! Searches of small clusters, for tests that pin a number of states or a verdict.

use quorum_checker::{Limits, Outcome, Space, StateSearch};
use quorum_kernel::{Budget, Choice, LabProtocol, NodeId, Property, SearchPlan, Spec, Timing, Trace, World};

use crate::scripted::choice_of;

/// The space of a search that a protocol declares, from the start of the cluster.
pub fn space<P: LabProtocol>(plan: &SearchPlan, mutant: Option<&str>) -> Space<P> {
    let choice = choice_of(plan.servers, plan.clients, mutant, plan.options);
    let space = asking(started(&choice, plan.timing), plan.budget, plan.requests).checking_all();
    if plan.within_steps { space } else { space.crashing_between_steps() }
}

/// A cluster whose nodes have just booted.
pub fn started<P: LabProtocol>(choice: &Choice, timing: Timing) -> World<P> {
    let mut world = World::new(P::configure(choice).expect("a cluster"), timing);
    world.start(&mut Trace::default());
    world
}

/// The space of a world with requests such as `c1 put x 1`. It doesn't check any properties yet.
pub fn asking<P: LabProtocol>(
    world: World<P>,
    budget: Budget,
    requests: impl IntoIterator<Item: AsRef<str>>,
) -> Space<P> {
    let requests = requests.into_iter().map(|text| {
        let (client, request) = text.as_ref().split_once(' ').expect("a client and its request");
        (client.parse::<NodeId>().expect("a client"), request.parse().ok().expect("a request"))
    });
    Space::new(world, budget).asking(requests.collect())
}

pub fn property<P: Spec>(id: &str) -> &'static Property<P> {
    P::properties().iter().find(|property| property.id == id).expect("a property")
}

/// Runs a search that has to see every state without a violation.
#[track_caller]
pub fn complete<P: LabProtocol>(space: Space<P>) -> StateSearch<P> {
    let (search, outcome) = search(space, Limits::default(), 2);
    assert!(matches!(outcome, Outcome::Complete), "{outcome:?}");
    search
}

/// Runs a search to its end, in slices of an odd size.
pub fn search<P: Spec>(space: Space<P>, limits: Limits, threads: usize) -> (StateSearch<P>, Outcome<P>) {
    let mut search = StateSearch::breadth_first(space, limits);
    loop {
        if let Some(outcome) = search.advance(777, threads) {
            return (search, outcome);
        }
    }
}
