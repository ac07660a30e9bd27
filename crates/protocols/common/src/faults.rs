//! Shorthands for the faults that protocols declare: the budgets of searches, buggy variants, and limits.

use quorum_kernel::{Budget, Fault, LastingFault, Method, Mutant, NodeId, SearchPlan};

/// A budget in which this many timers expire.
pub const fn fires(times: u8) -> Budget {
    Budget::NONE.with(Fault::Fire, times)
}

/// A budget in which this many nodes crash.
pub const fn crashes(times: u8) -> Budget {
    Budget::NONE.with(Fault::Crash, times)
}

/// A budget in which one node loses its disk.
pub const ONE_WIPE: Budget = Budget::NONE.with(Fault::Wipe, 1);

/// A buggy variant whose search only checks the property that it breaks.
pub const fn targeted<C>(id: &'static str, breaks: &'static str, search: SearchPlan, change: fn(&mut C)) -> Mutant<C> {
    Mutant::new(id, breaks, SearchPlan { property: Some(breaks), ..search }, change)
}

/// A buggy variant that leaves a request without an answer. Only a sweep finds that, so it replaces the plan's method.
pub const fn stalling<C>(id: &'static str, cluster: SearchPlan, change: fn(&mut C)) -> Mutant<C> {
    Mutant::new(id, "requests-answered", SearchPlan { method: Method::Sweep { seeds: 2_000 }, ..cluster }, change)
}

/// Whether a lasting fault keeps a client from a server, or loses that server's disk.
pub fn takes_out(server: NodeId, fault: LastingFault) -> bool {
    fault.unreachable() == Some(server)
        || fault == LastingFault::NewDisk(server)
        || fault.cuts(NodeId::is_client, |id| id == server)
}
