//! Searches worth running, each with its faults and starting point.

use quorum_kernel::{Budget, Fault, SearchPlan};

/// n2 owns all keys, and n3 joins while a client writes. There's one replica, and each node has one point on the ring.
/// n3 will own `a`.
pub const JOIN: SearchPlan = SearchPlan {
    clients: 2,
    options: &[("replicas", 1), ("virtual-nodes", 1), ("spare", 1)],
    requests: &["c1 put a 1", "c2 join n3"],
    ..SearchPlan::NEW
};

/// The correct protocol within its fault model: a crash at any point, even in the middle of a step.
pub const WITHIN_FAULT_MODEL: SearchPlan = SearchPlan { budget: Budget::NONE.with(Fault::Crash, 1), ..JOIN };

/// Just outside the fault model: a node loses its disk, and with it an acknowledged value.
pub const OUTSIDE_FAULT_MODEL: SearchPlan = SearchPlan { budget: Budget::NONE.with(Fault::Wipe, 1), ..JOIN };

/// The key is exactly at n3's point.
pub const DROPS_BOUNDARY: SearchPlan = SearchPlan { requests: &["c1 put bnkuqmv 1", "c2 join n3"], ..JOIN };

/// Two replicas on three nodes with two points each. The next two points after `a` both belong to n3.
pub const SAME_NODE: SearchPlan = SearchPlan {
    servers: 4,
    clients: 1,
    options: &[("replicas", 2), ("virtual-nodes", 2), ("spare", 0)],
    requests: &["c1 put a 1"],
    ..JOIN
};

/// A fourth node joins. With one point each, n2 then has far more than a quarter of the ring.
pub(super) const FOURTH_JOINS: SearchPlan = SearchPlan { servers: 5, requests: &["c1 join n5"], ..JOIN };

/// A third node joins. If the points stay evenly spaced, `a` moves from n2 to n3.
pub(super) const THIRD_JOINS: SearchPlan = SearchPlan { servers: 4, requests: &["c1 put a 1", "c1 join n4"], ..JOIN };

/// The members don't change, but a client can give up on the owner.
pub(super) const SLOW_OWNER: SearchPlan = SearchPlan {
    options: &[("replicas", 1), ("virtual-nodes", 1), ("spare", 0)],
    requests: &["c1 put a 1", "c2 get a"],
    budget: Budget::NONE.with(Fault::Fire, 1),
    ..JOIN
};

/// Only looks for a lost value, although two views can accept writes before that.
pub(super) const LOST_VALUE: SearchPlan = SearchPlan { property: Some("acknowledged-kept"), ..JOIN };

/// The coordinator's timer can expire during the handover.
pub(super) const SLOW_COPY: SearchPlan = SearchPlan { budget: Budget::NONE.with(Fault::Fire, 1), ..LOST_VALUE };

/// A write overtakes the copy of an older value.
pub const TWO_WRITES: SearchPlan = SearchPlan { requests: &["c1 put a 1", "c2 join n3", "c1 put a 2"], ..JOIN };

/// `a` belongs to n3, and n2 can stand in for it.
pub(super) const SILENT_OWNER: SearchPlan = SearchPlan {
    options: &[("replicas", 1), ("virtual-nodes", 1), ("spare", 0), ("sloppy", 1)],
    requests: &["c1 put a 1"],
    budget: Budget::NONE.with(Fault::Fire, 2),
    ..JOIN
};
