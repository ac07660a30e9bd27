//! Shared helpers for tests that span several crates.

// These modules need an engine with all protocols, which isn't built for the browser.
#[cfg(not(target_arch = "wasm32"))]
mod ask;
#[cfg(not(target_arch = "wasm32"))]
pub mod hostile;
pub mod mutate;

#[cfg(not(target_arch = "wasm32"))]
pub use ask::{Ask, lab};
// This crate has already compiled runs and histories for every protocol. Linking it avoids compiling them again.
#[cfg(not(target_arch = "wasm32"))]
use quorum_dispatch as _;
use quorum_kernel::{LabProtocol, NodeId, hex};
use quorum_protocols::{Visitor, visit};
use quorum_sim::{History, LabeledAction, Link, Network, Scenario, ScriptedAction};

/// The expected digests for each scenario and seed. They have to be the same on every machine.
pub const TABLE: &str = include_str!("../determinism.txt");

/// Builds one of the table's scenarios. `PROTOCOL-calm` is a default cluster without faults. `PROTOCOL-stormy` has
/// faults, requests, a lossy network and drifting clocks.
pub fn scenario<P: LabProtocol>(name: &str, seed: u64) -> Scenario {
    let mut choice = P::default_choice();
    if name.ends_with("-calm") {
        return Scenario::with::<P>(&choice, seed);
    }
    choice.clients = choice.clients.max(1);
    let mut scenario = Scenario::with::<P>(&choice, seed);
    let link = Link { latency_us: 3_000, jitter_us: 25_000, loss_ppm: 60_000, duplication_ppm: 40_000 };
    scenario.network = Network { default: link, ..Network::default() };
    let requests = P::sample_requests().iter().map(|request| format!("invoke c1 {request}"));
    let faults = [
        "crash n1",
        "isolate n2",
        "pause n3",
        "restart n1",
        "rejoin n2",
        "resume n3",
        "clock n1 +90ms",
        "wipe n2",
        "restart n2",
    ];
    let actions = requests.chain(faults.map(str::to_owned));
    scenario.script = actions.zip(1..).map(|(action, i)| ScriptedAction { at_us: i * 211_000, action }).collect();
    let rates = [150_000, -120_000].map(|fast_ppm| quorum_sim::ClockRate { fast_ppm });
    scenario.clocks = (1..=choice.servers).map(NodeId::server).zip(rates).collect();
    scenario
}

/// Runs a scenario and returns its line of the table: name, seed, number of events and both digests.
pub fn line(name: &str, seed: u64) -> String {
    struct Line<'a>(&'a str, u64);
    impl Visitor for Line<'_> {
        type Output = String;
        fn visit<P: LabProtocol>(self) -> String {
            let mut history = History::<P>::new(scenario::<P>(self.0, self.1)).expect("the scenario is valid");
            history.advance(4_000_000, quorum_sim::EVENTS_MAX).expect("the run is within the event limit");
            let run = history.run();
            format!("{} {} {} {} {}", self.0, self.1, history.index(), hex(run.world_digest()), hex(run.chain()))
        }
    }
    let (id, _) = name.rsplit_once('-').expect("the name is PROTOCOL-calm or PROTOCOL-stormy");
    visit(id, Line(name, seed)).expect("a registered protocol")
}

/// Computes the whole table.
pub fn table() -> String {
    let mut lines = String::from(
        "# scenario seed events world trail; regenerate with UPDATE_TABLE=1 only if the change is understood\n",
    );
    for id in quorum_protocols::IDS {
        for kind in ["calm", "stormy"] {
            for seed in [1, 42, u64::MAX] {
                lines += &line(&format!("{id}-{kind}"), seed);
                lines += "\n";
            }
        }
    }
    lines
}

/// Parses an action's label.
pub fn act<P: LabProtocol>(label: &str) -> LabeledAction<P> {
    label.parse().unwrap_or_else(|error| panic!("{error}"))
}

/// Asserts that the computed table matches the committed one.
///
/// # Panics
/// At the first line that differs.
pub fn assert_table() {
    let now = table();
    for (line, committed) in now.lines().zip(TABLE.lines()) {
        assert_eq!(line, committed, "a run differs from the committed table");
    }
    assert_eq!(now.lines().count(), TABLE.lines().count(), "the table has a different number of lines");
}
