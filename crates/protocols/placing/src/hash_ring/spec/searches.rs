//! Searches worth running, each with its faults and starting point.

use quorum_kernel::{Budget, Fault, Method, SearchPlan};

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

/// Three nodes own every key, and a write has only reached n2. Another client reads twice.
pub(super) const HALF_WRITTEN: SearchPlan = SearchPlan {
    servers: 4,
    options: &[("virtual-nodes", 1), ("spare", 0)],
    start:
        "invoke c1 put a 1; deliver c1>n2 Query#1; deliver c1>n3 Query#1; deliver n2>c1 Value#1; deliver n3>c1 Value#1
            drop c1>n4 Query#1; drop c1>n3 Store#1; drop c1>n4 Store#1; settle",
    requests: &["c2 get a", "c2 get a"],
    property: Some("linearizable"),
    ..JOIN
};

/// n4 has missed a write, and another one follows.
pub(super) const OWNER_IS_BEHIND: SearchPlan =
    SearchPlan { start: "crash n4; invoke c2 put a 1; settle; restart n4", requests: &["c1 put a 2"], ..HALF_WRITTEN };

/// A client has repeated a read, so its only owner answers twice. Then the value changes.
pub(super) const LATE_ANSWER: SearchPlan = SearchPlan {
    start: "invoke c1 get a; fire c1 retry; deliver c1>n2 Query#1; deliver n2>c1 Value#1",
    requests: &["c2 put a 1", "c1 get a"],
    property: Some("linearizable"),
    ..JOIN
};

/// A node can crash at any point of a join.
pub(super) const CRASH_AND_LOST_VALUE: SearchPlan = SearchPlan { budget: WITHIN_FAULT_MODEL.budget, ..LOST_VALUE };

/// One of a key's three owners has missed a write, and n5 is about to replace another one.
pub(super) const EMPTY_COPY: SearchPlan = SearchPlan {
    servers: 5,
    options: &[("virtual-nodes", 1), ("spare", 1)],
    start: "crash n3; invoke c1 put a 1; settle; restart n3",
    requests: &["c2 join n5"],
    method: Method::DepthFirst { depth: 12 },
    ..LOST_VALUE
};

/// n3 joins and leaves again, so a node's report can arrive in a later handover.
pub(super) const LATE_READY: SearchPlan =
    SearchPlan { start: "invoke c1 put a 1; settle", requests: &["c2 join n3", "c2 leave n3"], ..LOST_VALUE };

/// The substitute can crash too.
pub(super) const SUBSTITUTE_RESTARTS: SearchPlan =
    SearchPlan { budget: Budget::NONE.with(Fault::Fire, 1).with(Fault::Crash, 1), ..SILENT_OWNER };

/// n3 has confirmed n2's hint, and has crashed. Its answer is still on its way when the next write needs n2.
pub(super) const LATE_CONFIRMATION: SearchPlan = SearchPlan {
    start: "crash n3; invoke c1 put a 1; settle; fire c1 retry; settle
            restart n3; fire n2 handoff; deliver n2>n3 Handoff#1; crash n3",
    requests: &["c1 put a 2"],
    budget: Budget::NONE.with(Fault::Fire, 1),
    ..SILENT_OWNER
};

/// Three nodes own every key, and a message can arrive twice.
pub(super) const DUPLICATE_ANSWER: SearchPlan = SearchPlan {
    servers: 4,
    clients: 1,
    options: &[("virtual-nodes", 1), ("spare", 0)],
    requests: &["c1 put a 1"],
    budget: Budget::NONE.with(Fault::Duplicate, 1),
    ..LOST_VALUE
};

/// n2 is told to leave while n3 is still joining.
pub(super) const TWO_CHANGES: SearchPlan = SearchPlan { requests: &["c2 join n3", "c1 leave n2"], ..LATE_READY };

/// n3 joins, and one message is lost.
pub(super) const LOSS_IN_JOIN: SearchPlan = SearchPlan {
    clients: 1,
    start: "invoke c1 put a 1; settle",
    requests: &["c1 join n3"],
    budget: Budget::NONE.with(Fault::Drop, 1),
    property: Some("changes-end"),
    ..JOIN
};

/// The cluster in which a sweep looks for requests that get no answer.
pub(super) const TWO_CLIENTS: SearchPlan = SearchPlan { servers: 6, clients: 2, ..SearchPlan::NEW };

/// c1 crashes when its write has only reached n2. After its restart, it writes another value.
pub(super) const WRITER_RESTARTS: SearchPlan = SearchPlan {
    clients: 1,
    requests: &["c1 put a 2"],
    start:
        "invoke c1 put a 1; deliver c1>n2 Query#1; deliver c1>n3 Query#1; deliver n2>c1 Value#1; deliver n3>c1 Value#1
            drop c1>n4 Query#1; drop c1>n3 Store#1; drop c1>n4 Store#1; settle; crash c1; restart c1",
    property: Some("unique-versions"),
    ..HALF_WRITTEN
};
