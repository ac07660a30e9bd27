//! The buggy variants, and the searches that find them.

use quorum_common::faults::stalling;
use quorum_kernel::{Budget, Fault, Mutant, SearchPlan};

use crate::zookeeper::{Config, cases::Recovery};

/// The ensemble is a single server, and both clients have a session.
const ONE_SERVER: SearchPlan =
    SearchPlan { servers: 2, clients: 2, start: "invoke c1 sync; settle; invoke c2 sync; settle", ..SearchPlan::NEW };

/// Two clients want the lock. A message is lost with its connection, and two timers expire.
pub const WITHIN_FAULT_MODEL: SearchPlan = SearchPlan {
    requests: &["c1 increment", "c2 increment"],
    budget: Budget::NONE.with(Fault::Drop, 1).with(Fault::Fire, 2),
    ..ONE_SERVER
};

/// The server loses its disk, and gives the lock away again.
pub const OUTSIDE_FAULT_MODEL: SearchPlan = SearchPlan {
    requests: &["c2 lock"],
    budget: Budget::NONE.with(Fault::Wipe, 1).with(Fault::Fire, 1),
    start: "invoke c1 lock; settle",
    ..ONE_SERVER
};

/// No fault is needed: c1's name sorts before the holder's.
const SORTS_WHOLE_NAME: SearchPlan = SearchPlan { requests: &["c2 lock", "c1 lock"], ..ONE_SERVER };

/// The session expires while its `create` is on the way from a follower to the leader.
const CREATES_AFTER_CLOSE: SearchPlan = SearchPlan {
    servers: 3,
    requests: &["c1 create-ephemeral /y 1"],
    budget: Budget::NONE.with(Fault::Fire, 1),
    start: "settle; invoke c1 sync; settle",
    ..SearchPlan::NEW
};

/// The answer to the `create` is lost.
const RETRIES_CREATE: SearchPlan =
    SearchPlan { requests: &["c1 lock"], budget: Budget::NONE.with(Fault::Drop, 1).with(Fault::Fire, 1), ..ONE_SERVER };

/// The answer to c1's `create` is lost, and c2 joins the queue behind it.
const CHECKS_ONLY_LAST: SearchPlan = SearchPlan { requests: &["c1 lock", "c2 lock"], ..RETRIES_CREATE };

/// c1's session expires while it works. Its write arrives between c2's read and c2's write.
const FENCES_ONLY_WRITES: SearchPlan = SearchPlan {
    budget: Budget::NONE.with(Fault::Fire, 3),
    start: "invoke c1 increment; settle; invoke c2 increment; settle",
    property: Some("no-lost-update"),
    ..ONE_SERVER
};

/// A client moves to a leader that doesn't know yet that it has been replaced. Any other server would catch up first,
/// which is why sweeps don't find this bug.
const ACCEPTS_NEWER_CLIENT: SearchPlan = SearchPlan {
    servers: 4,
    requests: &["c2 get /x"],
    budget: Budget::NONE.with(Fault::Fire, 1),
    start: "
        # c2 has a session on n2. Then n1 and n2 give up on n3, which is paused, and elect n2.
        settle; invoke c2 sync; settle
        pause n3; fire n1 patience; fire n2 patience; settle; fire n1 decide; fire n2 decide; settle
        # c2 tries n3 and n1, writes through n1, and loses its connections to n1 and n2.
        fire c2 reconnect; fire c2 silence; fire c2 reconnect; settle; invoke c2 create /x 1; settle
        fire c2 silence; fire c2 reconnect; fire c2 silence; settle; resume n3
    ",
    ..SearchPlan::NEW
};

/// c2's session expires while it waits between c1 and c3.
const TRUSTS_EVENT: SearchPlan = SearchPlan {
    clients: 3,
    requests: &["c3 lock"],
    budget: Budget::NONE.with(Fault::Fire, 1),
    start: "invoke c1 lock; settle; invoke c2 lock; settle; invoke c3 sync; settle",
    ..ONE_SERVER
};

/// c1 gives up on n1 while the leader, n2, still waits for n1 to acknowledge c1's `create`.
const LOOKS_WITHOUT_SYNC: SearchPlan = SearchPlan {
    servers: 3,
    clients: 1,
    budget: Budget::NONE.with(Fault::Fire, 2),
    start: "settle; invoke c1 sync; settle; invoke c1 lock; deliver c1>n1 Call#2; deliver n1>n2 Forward#1",
    property: Some("one-place"),
    ..SearchPlan::NEW
};

/// c1 gives up on n1 while its `create` is on the way from there to the leader.
const ACCEPTS_OLD_CONNECTION: SearchPlan =
    SearchPlan { start: "settle; invoke c1 sync; settle; invoke c1 lock; deliver c1>n1 Call#2", ..LOOKS_WITHOUT_SYNC };

/// c1 watches a znode, and reads it again after c2 has changed it. No fault is needed.
const DELAYS_EVENTS: SearchPlan = SearchPlan {
    start: "invoke c1 create /x 1; invoke c1 get-watch /x; settle; invoke c2 sync; settle",
    requests: &["c2 set /x 2", "c1 get /x"],
    ..ONE_SERVER
};

/// The cluster in which a sweep looks for requests that get no answer.
const TWO_CLIENTS: SearchPlan = SearchPlan { servers: 4, clients: 2, ..SearchPlan::NEW };

/// c1's session expires while it holds the lock, which empties the queue. Then c2 asks for the lock.
const RESTARTS_NUMBERS: SearchPlan = SearchPlan {
    requests: &["c2 lock"],
    budget: Budget::NONE.with(Fault::Fire, 1),
    start: "invoke c1 lock; settle; invoke c2 sync; settle",
    ..ONE_SERVER
};

pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("sorts-whole-name", "one-holder", SORTS_WHOLE_NAME, |config| config.bugs.sorts_whole_name = true),
    Mutant::new("creates-after-close", "no-orphans", CREATES_AFTER_CLOSE, |config| {
        config.bugs.creates_after_close = true
    }),
    Mutant::new("retries-create", "one-place", RETRIES_CREATE, |config| config.bugs.retries_create = true),
    Mutant::new("accepts-newer-client", "monotonic-reads", ACCEPTS_NEWER_CLIENT, |config| {
        config.bugs.accepts_newer_client = true
    }),
    Mutant::new("checks-only-last", "one-place", CHECKS_ONLY_LAST, |config| config.cases.lost[2] = Some(Recovery::New)),
    Mutant::new("fences-only-writes", "no-lost-update", FENCES_ONLY_WRITES, |config| {
        config.counter.ignores_reads = true
    }),
    Mutant::new("trusts-event", "one-holder", TRUSTS_EVENT, |config| config.bugs.trusts_event = true),
    Mutant::new("looks-without-sync", "one-place", LOOKS_WITHOUT_SYNC, |config| config.bugs.looks_without_sync = true),
    Mutant::new("accepts-old-connection", "one-place", ACCEPTS_OLD_CONNECTION, |config| {
        config.bugs.accepts_old_connection = true
    }),
    Mutant::new("delays-events", "events-first", DELAYS_EVENTS, |config| config.bugs.delays_events = true),
    stalling("keeps-server", TWO_CLIENTS, |config| config.bugs.keeps_server = true),
    Mutant::new("restarts-numbers", "unique-tokens", RESTARTS_NUMBERS, |config| config.bugs.restarts_numbers = true),
    stalling("ignores-silence", TWO_CLIENTS, |config| config.bugs.ignores_silence = true),
];
