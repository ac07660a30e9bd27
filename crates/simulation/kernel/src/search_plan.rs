//! Searches that a protocol declares: for the correct protocol, which must not find anything, and for each mutant,
//! which have to find its bug.

use serde::{Deserialize, Serialize};

use crate::{Budget, Timing};

/// How a search explores the possible runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Method {
    /// Tries all runs with one action, then with two, and so on, and visits every state once. Finds a shortest run. If
    /// it finds nothing, there's nothing to find.
    #[default]
    BreadthFirst,
    /// Follows one run to its end before it tries the next, and visits every state once. Needs less memory, but finds
    /// long runs.
    DepthFirst {
        /// The maximum number of actions in a run.
        depth: u32,
    },
    /// Seeded random walks, for clusters that are too large for a complete search. They can miss violations.
    Walk {
        /// How many walks.
        walks: u32,
        /// The maximum number of actions in each walk.
        steps: u32,
    },
    /// Timed runs with random faults, which are healed at the end. They find what other searches can't, such as a
    /// cluster that never makes progress.
    Sweep {
        /// How many seeds to try, starting at 1.
        seeds: u64,
    },
}

/// A search that a protocol declares: the cluster, what can go wrong and how often, and where it starts. The command
/// line and the page use it as the default, and all of it can be changed there.
#[derive(Clone, Copy, Debug)]
pub struct SearchPlan {
    /// How many servers.
    pub servers: u8,
    /// How many clients. If `requests` name more, it's that many.
    pub clients: u8,
    /// Options of the cluster that are not at their defaults.
    pub options: &'static [(&'static str, u32)],
    /// Client requests, in order, each at any time after the previous one: `c1 put x 1`.
    pub requests: &'static [&'static str],
    /// The faults allowed, and how often. Requests don't have to be counted here, because `requests` lists them.
    pub budget: Budget,
    /// Whether a crash can also happen between two effects of a step.
    pub within_steps: bool,
    /// What the world guarantees about time.
    pub timing: Timing,
    /// The script that leads to the start of the search. It has one action per line, or several with semicolons between
    /// them, and comments after `#`. Each action is a label, such as `deliver n1>n3 RequestVote#1`, or `settle`, which
    /// delivers all messages and the replies to them. Only possible if time isn't bounded.
    pub start: &'static str,
    /// The property to check. `None` checks all that must always hold.
    pub property: Option<&'static str>,
    /// How to search.
    pub method: Method,
}

impl SearchPlan {
    /// A search from the start of a cluster with three servers and without faults. Use it as the base of a struct
    /// update.
    pub const NEW: Self = Self {
        servers: 3,
        clients: 0,
        options: &[],
        requests: &[],
        budget: Budget::NONE,
        within_steps: true,
        timing: Timing::Asynchronous,
        start: "",
        property: None,
        method: Method::BreadthFirst,
    };
}
