//! Searches worth running. Where a property depends on time, the search bounds time, and locks only last a few ticks.

use quorum_kernel::{Bounds, Budget, Fault, SearchPlan, Timing, UNLIMITED};

/// Two clients that each want the lock once.
const TWO: &[&str] = &["c1 increment", "c2 increment"];

/// One Redis server, the resource and two clients, without faults.
const ONE_REDIS: SearchPlan =
    SearchPlan { servers: 2, clients: 2, requests: TWO, within_steps: false, ..SearchPlan::NEW };

/// Timers can go off at any moment, so every clock can be wrong. Fencing still works.
pub const WITHIN_FAULT_MODEL: SearchPlan =
    SearchPlan { budget: Budget::NONE.with(Fault::Fire, 5), property: Some("exclusion"), ..ONE_REDIS };

/// Without fencing: c1 has the lock and has checked its clock. It pauses before it writes, its lock expires, and c2
/// gets the lock.
pub const OUTSIDE_FAULT_MODEL: SearchPlan = SearchPlan {
    options: &[("fencing", 0)],
    start: "invoke c1 increment; settle; fire c1 work",
    requests: &["c2 increment"],
    ..WITHIN_FAULT_MODEL
};

/// The fencing token never grows, so the resource rejects no one.
pub const FENCE_STANDS_STILL: SearchPlan = SearchPlan { options: &[], ..OUTSIDE_FAULT_MODEL };

/// A client's lock expires, and the client deletes the next client's key.
pub const DELETES_ANYONES: SearchPlan = SearchPlan { property: Some("owner-releases"), ..WITHIN_FAULT_MODEL };

/// Both clients look for the key before either has set it. This needs no fault.
pub const CHECK_THEN_SET: SearchPlan = SearchPlan { budget: Budget::NONE, property: Some("one-holder"), ..ONE_REDIS };

/// A client crashes while it has the lock.
pub const NO_EXPIRY: SearchPlan = SearchPlan {
    clients: 1,
    requests: &["c1 increment"],
    budget: Budget::NONE.with(Fault::Crash, 1),
    property: Some("lock-frees"),
    ..ONE_REDIS
};

/// A client does its work, and a message is lost.
pub const LOST_RELEASE: SearchPlan =
    SearchPlan { budget: Budget::NONE.with(Fault::Fire, 2).with(Fault::Drop, 1), ..NO_EXPIRY };

/// Keys live for four ticks, and clients use their lock for three of them. Messages take up to two ticks. So an answer
/// can arrive late, and the client only starts counting then.
pub const IGNORES_ELAPSED: SearchPlan = SearchPlan {
    options: &[("ttl", 4), ("margin", 1), ("work", 0)],
    budget: Budget::NONE.with(Fault::Fire, UNLIMITED),
    timing: Timing::Bounded(Bounds { drift: None, delay: Some(2), pause: None }),
    property: Some("one-holder"),
    ..ONE_REDIS
};

/// A client's work takes longer than its key lives, and its renewals can be lost.
pub const RENEWS_UNCONFIRMED: SearchPlan = SearchPlan {
    options: &[("ttl", 3), ("margin", 1), ("work", 4), ("renews", 2)],
    budget: Budget::NONE.with(Fault::Fire, 4).with(Fault::Drop, 2),
    timing: Timing::Bounded(Bounds { drift: None, delay: Some(0), pause: None }),
    ..IGNORES_ELAPSED
};

/// Redlock as in the document, without fencing. Pauses are short enough to fit into the margin. Two masters are enough
/// here: a third one would only add more orders of messages.
pub const REDLOCK_WITHIN_FAULT_MODEL: SearchPlan = SearchPlan {
    servers: 3,
    options: &[("ttl", 2), ("margin", 1), ("work", 0)],
    budget: Budget::NONE.with(Fault::Fire, 6).with(Fault::Pause, 1),
    timing: Timing::Bounded(Bounds { drift: None, delay: Some(0), pause: Some(1) }),
    property: Some("exclusion"),
    ..ONE_REDIS
};

/// The same, but a pause can be one tick longer.
pub const REDLOCK_OUTSIDE_FAULT_MODEL: SearchPlan = SearchPlan {
    timing: Timing::Bounded(Bounds { drift: None, delay: Some(0), pause: Some(2) }),
    ..REDLOCK_WITHIN_FAULT_MODEL
};

/// Each client gets a majority of three masters, and the one that they share crashes in between.
pub const RESTARTS_AT_ONCE: SearchPlan = SearchPlan {
    servers: 4,
    budget: Budget::NONE.with(Fault::Fire, UNLIMITED).with(Fault::Crash, 1),
    timing: Timing::Bounded(Bounds { drift: None, delay: Some(0), pause: None }),
    ..IGNORES_ELAPSED
};

/// Each client gets one of two masters. This needs no fault.
pub const COUNTS_HALF: SearchPlan = SearchPlan { servers: 3, ..CHECK_THEN_SET };

/// c1's work takes longer than its keys live, and its renewals can be lost.
pub const FIRST_YES_EXTENDS: SearchPlan = SearchPlan {
    servers: 4,
    options: &[("ttl", 2), ("margin", 0), ("work", 4), ("watchdog", 1)],
    budget: Budget::NONE.with(Fault::Fire, 2).with(Fault::Drop, 3),
    timing: Timing::Bounded(Bounds { drift: None, delay: Some(0), pause: None }),
    ..IGNORES_ELAPSED
};

/// n3 has missed c1's first lock, and n2 its second one, whose key then expires on n3.
pub const HIGHEST_COUNT: SearchPlan = SearchPlan {
    servers: 4,
    options: &[("voted-tokens", 1)],
    start: "invoke c1 increment; drop c1>n3 Set#1; settle; fire c1 work; fire c1 use; settle
            invoke c1 increment; drop c1>n2 Set#2; settle; fire c1 work; fire n3 expire lock",
    requests: &["c2 increment"],
    budget: Budget::NONE.with(Fault::Fire, 3),
    ..WITHIN_FAULT_MODEL
};

/// c1 is about to write, but its key has expired, and c2 has read the same value. A node can crash.
pub const TWO_READERS: SearchPlan = SearchPlan {
    start: "invoke c1 increment; settle; fire c1 work; fire n1 expire lock; invoke c2 increment; settle",
    requests: &[],
    budget: Budget::NONE.with(Fault::Fire, 3).with(Fault::Crash, 1),
    ..WITHIN_FAULT_MODEL
};

/// The same with voted tokens, where c2 needs a second attempt.
pub const TWO_VOTED_READERS: SearchPlan = SearchPlan {
    options: &[("voted-tokens", 1)],
    start: "invoke c1 increment; settle; fire c1 work; fire n1 expire lock
            invoke c2 increment; settle; fire c2 retry; settle",
    ..TWO_READERS
};

/// Redis crashes between the two clients' requests.
pub const LOST_KEY: SearchPlan = SearchPlan { budget: Budget::NONE.with(Fault::Crash, 1), ..CHECK_THEN_SET };

/// c1 is about to write, and the server that has voted for its token has restarted.
pub const LOST_VOTE: SearchPlan = SearchPlan {
    start: "invoke c1 increment; settle; fire c1 work; crash n1; restart n1; fire n1 rejoin",
    requests: &["c2 increment"],
    budget: Budget::NONE.with(Fault::Fire, 3),
    ..TWO_VOTED_READERS
};

/// One server misses c1's request for the lock, and another one misses its renewal.
pub const RENEWAL_WITHOUT_KEY: SearchPlan =
    SearchPlan { budget: Budget::NONE.with(Fault::Fire, 2).with(Fault::Drop, 2), ..FIRST_YES_EXTENDS };

/// Two clients ask three masters, and a message can arrive twice.
pub const DUPLICATE_YES: SearchPlan =
    SearchPlan { servers: 4, budget: Budget::NONE.with(Fault::Duplicate, 1), ..CHECK_THEN_SET };

/// The cluster in which a sweep looks for requests that get no answer.
pub const TWO_CLIENTS: SearchPlan = SearchPlan { servers: 2, clients: 2, ..SearchPlan::NEW };
