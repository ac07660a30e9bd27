//! An attack: a search through every order of events, a long sweep, and then faults that aim.
//!
//! Each part is one of the tests, or a mix of them. So an attack has more runs than the tests, but no other kind of run.

use std::ops::Range;

use quorum_checker::{
    Limits,
    search_job::{self, RunningSearch, SearchJob, SearchProgress, SearchResult},
};
use quorum_kernel::{Budget, Choice, Contract, Fault, Method, Text, Timing, text};
use quorum_sim::{History, ProtocolInfo, Recording, Scenario};

use super::{
    aim::Dice,
    tests::{self, Test},
};
use crate::JavaScript;

/// The search stops after this many states. That takes a few seconds in a browser.
const STATES_MAX: u32 = 200_000;

pub const SWEEP: Test = Test { id: "sweep", ..tests::RANDOM_FAULTS };
pub const AIMED: Test = Test { id: "aimed", method: tests::Method::Mixed, ..SWEEP };

/// The aimed part has 100 steps for each seed of the sweep. Their numbers come after those of the tests, so that its
/// runs are new.
pub fn aimed_steps(seeds: &Range<u64>) -> Range<u64> {
    let start = seeds.start.wrapping_mul(100) % (1 << 62) + 1_000_000;
    start..start.saturating_add(seeds.end.saturating_sub(seeds.start).saturating_mul(100))
}

/// The tests that an attack repeats on their own, with new runs.
const REPEATED: [&Test; 9] = [
    &tests::LATE_READS,
    &tests::LONG_RUN,
    &tests::MINORITY,
    &tests::LATE_SNAPSHOT,
    &tests::MANY_CLIENTS,
    &tests::MANY_WAITING,
    &tests::MANY_ATTEMPTS,
    &tests::MANY_REQUESTS,
    &tests::MANY_CLIENT_IDS,
];

fn is_repeated(test: &Test) -> bool {
    REPEATED.iter().any(|repeated| repeated.id == test.id)
}

/// Those of them that fit. Each has its usual number of steps for every `usual_seeds` seeds of the sweep.
pub fn repeated(
    contract: Contract,
    servers: u8,
    seeds: &Range<u64>,
    usual_seeds: u64,
) -> Vec<(&'static Test, Range<u64>)> {
    let (start, count) = (aimed_steps(seeds).start, seeds.end.saturating_sub(seeds.start));
    let fitting = tests::fitting(contract, servers).filter(|test| is_repeated(test));
    fitting.map(|test| (test, start..start + count.saturating_mul(test.seeds).div_ceil(usual_seeds))).collect()
}

/// Chooses one of the other tests that aim at the assignment's own cluster.
pub fn any_aim(contract: Contract, servers: u8, seed: u64) -> &'static Test {
    let is_mixed_in = |test: &&Test| test.method.aims() && test.sizes.is_empty() && !is_repeated(test);
    let aims: Vec<_> = tests::fitting(contract, servers).filter(is_mixed_in).collect();
    Dice::new(!seed).pick(&aims)
}

/// Starts the search. The servers must have started without a mistake.
pub fn begin(choice: &Choice, contract: Contract, budget: Option<Budget>) -> Box<dyn RunningSearch> {
    let requests: &[&str] = match contract {
        Contract::Register if choice.servers > 1 => &["c1 write a", "c2 read"],
        Contract::Register => &["c1 write a", "c2 write b", "c2 read"],
        Contract::Kv if choice.servers > 1 => &["c1 append x a", "c1 get x"],
        Contract::Kv => &["c1 append x a", "c2 get x", "c1 get x"],
        Contract::Lock => &["c1 lock", "c2 lock", "c1 lock"],
        Contract::Consensus => &["c1 propose a", "c2 propose b"],
        Contract::Election => &["c1 find-leader"],
        Contract::MapReduce => &["c1 work", "c2 work"],
        Contract::Checkout => &["c1 order piano"],
    };
    // With several servers, crashes would keep the search from getting far enough for any reply. The sweep has them.
    let own = match (contract, choice.servers) {
        (Contract::MapReduce, _) => Budget::NONE.with(Fault::Fire, 3),
        (Contract::Checkout, _) => Budget::NONE.with(Fault::Crash, 1).with(Fault::Fire, 1),
        (_, 1) => Budget::NONE.with(Fault::Crash, 1).with(Fault::Duplicate, 1).with(Fault::Fire, 3),
        (Contract::Consensus, _) => Budget::NONE,
        (Contract::Register | Contract::Kv, _) => Budget::NONE.with(Fault::Fire, 1),
        (Contract::Lock | Contract::Election, _) => Budget::NONE.with(Fault::Fire, 2),
    };
    let start = History::of(ProtocolInfo::of::<JavaScript>(), Scenario::with::<JavaScript>(choice, 0));
    let job = SearchJob {
        start: Recording::of(&start.expect("the cluster was checked")),
        property: None,
        requests: requests.iter().map(|request| (*request).to_owned()).collect(),
        budget: budget.unwrap_or(own).with(Fault::Request, 0),
        within_steps: true,
        up_to_names: false,
        timing: Timing::Asynchronous,
        method: Method::BreadthFirst,
        limits: Limits { states: STATES_MAX, ..Limits::default() },
    };
    search_job::begin_breadth_first::<JavaScript>(&job).expect("the servers have started")
}

/// Says how far the search has come. `result` is `None` while it's running.
pub fn progress(SearchProgress { states, depth, .. }: SearchProgress, result: Option<&SearchResult>) -> Text {
    match result {
        None => text!("node-searching", states),
        Some(SearchResult::Complete { .. }) => text!("node-searched-all", states),
        Some(SearchResult::Stopped(_)) => text!("node-searched-part", states, depth = depth.saturating_sub(1)),
        Some(SearchResult::Found(found)) => text!("node-searched-shortest", events = found.actions),
    }
}
