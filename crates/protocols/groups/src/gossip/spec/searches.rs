//! Searches worth running. Members never stop pinging, so the number of expiring timers limits each search.

use quorum_common::faults::fires;
use quorum_kernel::{Bounds, Fault, SearchPlan, Timing};

const fn plan(servers: u8, timers: u8, property: &'static str) -> SearchPlan {
    SearchPlan { servers, budget: fires(timers), within_steps: false, property: Some(property), ..SearchPlan::NEW }
}

/// Timers expire at any moment, and a member crashes. With such a short period, the cluster doesn't promise to avoid
/// false alarms, so this checks all other safety properties.
pub const WITHIN_FAULT_MODEL: SearchPlan = SearchPlan {
    options: &[("period", 3)],
    budget: fires(3).with(Fault::Crash, 1),
    within_steps: false,
    ..SearchPlan::NEW
};

/// A member that's slow enough is declared dead.
pub const OUTSIDE_FAULT_MODEL: SearchPlan = plan(3, 3, "no-false-alarm");

/// A member restarts twice, and its messages arrive out of order.
pub const LATE_NEWS: SearchPlan =
    SearchPlan { budget: fires(2).with(Fault::Crash, 2), ..plan(2, 0, "newer-news-wins") };

/// An ack arrives when its sender is already suspected.
pub const LATE_ACK: SearchPlan = plan(3, 2, "own-incarnation");

/// A suspect refutes the suspicion in time.
pub const REFUTATION: SearchPlan = plan(2, 3, "time-to-answer");

/// Messages and timers are on time. A member crashes before it answers a ping, and is back before the period ends.
pub const QUICK_RESTART: SearchPlan = SearchPlan {
    options: &[("period", 3), ("suspicion", 0), ("indirect", 0)],
    budget: fires(4).with(Fault::Crash, 1),
    within_steps: true,
    timing: Timing::Bounded(Bounds { drift: None, delay: Some(1), pause: None }),
    ..plan(2, 0, "no-false-alarm")
};

/// Two members lose their pings, and declare each other dead.
pub const BOTH_DEAD: SearchPlan =
    SearchPlan { options: &[("suspicion", 0)], budget: fires(4).with(Fault::Drop, 2), ..plan(2, 0, "lists-converge") };
