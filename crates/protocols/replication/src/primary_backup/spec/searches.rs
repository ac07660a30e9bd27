//! Searches worth running. Timers can expire at any moment, so the service can remove a server that's still running.

use quorum_common::faults::fires;
use quorum_kernel::{Budget, Fault, SearchPlan};

/// A primary, a backup and the service. One client writes and another reads, while two timers expire.
const WRITE_AND_READ: SearchPlan = SearchPlan {
    clients: 2,
    requests: &["c1 put x 1", "c2 get x"],
    budget: fires(2),
    within_steps: false,
    ..SearchPlan::NEW
};

const ONE_WRITE: SearchPlan =
    SearchPlan { clients: 1, requests: &["c1 put x 1"], property: Some("no-lost-writes"), ..WRITE_AND_READ };

pub const WITHIN_FAULT_MODEL: SearchPlan = WRITE_AND_READ;

/// The service removes the tail of a chain by mistake, and the tail answers a read with an old value.
pub const OUTSIDE_FAULT_MODEL: SearchPlan =
    SearchPlan { options: &[("replication", 2)], budget: fires(1), property: Some("linearizable"), ..WRITE_AND_READ };

/// The service replaces the primary, and one client finds the new one.
pub const READS_LOCALLY: SearchPlan = SearchPlan { property: Some("linearizable"), ..WRITE_AND_READ };

/// n2 has taken over, but n1 doesn't know, and sends a write to its old backups.
pub const ACCEPTS_OLD_VIEWS: SearchPlan = SearchPlan {
    servers: 4,
    start: "fire n4 silence n1; settle",
    budget: Budget::NONE,
    property: Some("update-propagation"),
    ..ONE_WRITE
};

/// Only the second of two backups has the write, and the first one takes over.
pub const WAITS_FOR_ONE_BACKUP: SearchPlan = SearchPlan { servers: 4, budget: fires(1), ..ONE_WRITE };

/// n1 is the only server in its view when it gets the write. Then it's silent, and n2 comes back.
pub const PROMOTES_ANY_SERVER: SearchPlan = SearchPlan { start: "fire n3 silence n2; settle", ..ONE_WRITE };

/// A write reaches the head of a chain twice, and then the head is removed.
pub const ANSWERS_RETRIES_EARLY: SearchPlan =
    SearchPlan { options: &[("replication", 2)], budget: fires(1).with(Fault::Duplicate, 1), ..ONE_WRITE };

/// A write is on its way to the middle of a chain when the service removes that server.
pub const SKIPS_RESENDING: SearchPlan = SearchPlan {
    servers: 4,
    options: &[("replication", 2)],
    budget: fires(1),
    property: Some("servers-catch-up"),
    ..ONE_WRITE
};

/// The primary stops waiting for a slow update, and then the backup takes over.
pub const GIVES_UP_WAITING: SearchPlan = ONE_WRITE;
