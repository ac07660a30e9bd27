//! Measures the same cluster with recording on. That includes everything that the page does for an event except
//! drawing: virtual time, keyed random numbers, properties and the history.

use quorum_kernel::{Choice, LabProtocol};
use quorum_raft::raft::Raft;
use quorum_sim::{History, LabeledAction, Link, Micros, Network, Scenario, ScriptedAction};
use serde::{Deserialize, Serialize};

use crate::{
    clock,
    workload::{Counts, SERVERS},
};

/// The number of events in a measured history.
pub const EVENTS: u32 = 100_000;
/// The number of clients.
const CLIENTS: u8 = 9;
/// The time between two requests from the same client.
const REQUEST_INTERVAL_US: Micros = 25_000;
/// How long the clients keep sending requests. A script's length is limited.
const LOAD_US: Micros = 27_000_000;

/// The memory use and seek times of a history with [`EVENTS`] events.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct HistoryStats {
    /// The memory that the history uses.
    pub bytes: u64,
    /// The median seek time, in milliseconds.
    pub seek_median_ms: f64,
    /// The longest seek time, in milliseconds.
    pub seek_worst_ms: f64,
}

/// A cluster under steady load from all its clients.
pub fn scenario() -> Scenario {
    let choice = Choice { servers: SERVERS, clients: CLIENTS, ..Raft::default_choice() };
    let mut scenario = Scenario::with::<Raft>(&choice, 42);
    scenario.network =
        Network { default: Link { latency_us: 1_000, jitter_us: 1_000, ..Link::default() }, ..Network::default() };
    let requests = (0..LOAD_US / REQUEST_INTERVAL_US).flat_map(|turn| {
        (1..=CLIENTS).map(move |client| {
            let action = format!("invoke c{client} put k{client} 12345678");
            let at_us = 500_000 + turn * REQUEST_INTERVAL_US + u64::from(client) * REQUEST_INTERVAL_US / 9;
            ScriptedAction { at_us, action }
        })
    });
    scenario.script = requests.collect();
    scenario
}

/// Records a history with this many events, and counts the work that it took.
pub fn record(events: u32) -> (History<Raft>, Counts) {
    let mut history = History::<Raft>::new(scenario()).expect("the scenario is valid");
    let mut counts = Counts::default();
    let start = clock::now();
    while history.index() < events {
        assert!(history.forward().expect("there is room for more"), "heartbeats never end");
    }
    counts.seconds = clock::now() - start;
    let own = &history.branches()[0].events;
    counts.messages = own.iter().filter(|event| matches!(event.action, LabeledAction::Deliver(_))).count() as u64;
    counts.entries = history.run().monitor().ghost("entry-committed").map_or(0, |ghost| ghost.entries.last_index());
    (history, counts)
}

/// Seeks to 200 positions, near and far. Returns the median and the longest time, in milliseconds.
pub fn seeks(history: &mut History<Raft>) -> (f64, f64) {
    let len = u64::from(history.len());
    // A large stride visits all parts of the history out of order.
    let places = (1..=200_u64).map(|i| u32::try_from(i * 7_919 * 31 % len).expect("a history is bounded"));
    let seek = |place| {
        let start = clock::now();
        history.seek(place);
        (clock::now() - start) * 1_000.0
    };
    let mut times: Vec<f64> = places.map(seek).collect();
    times.sort_by(f64::total_cmp);
    (times[times.len() / 2], times[times.len() - 1])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_recorded_cluster_commits_entries_without_violations() {
        let (mut history, counts) = record(20_000);
        assert!(counts.entries > 1_000, "too few entries were committed: {counts:?}");
        let run = history.run();
        assert_eq!(run.monitor().violation(run.world()).map(|(property, _)| property.id), None);
        let (median, worst) = seeks(&mut history);
        assert!(0.0 < median && median <= worst, "{median} {worst}");
    }
}
