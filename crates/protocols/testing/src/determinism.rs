//! The same seed gives the same run on every machine, and in every release. A family's `determinism.txt` has the digests.

use quorum_kernel::{Family, LabProtocol, NodeId, hex};
use quorum_sim::{History, Link, Network, ProtocolInfo, Scenario, ScriptedAction};

use crate::protocols;

/// Builds one of the table's scenarios. `PROTOCOL-calm` is a default cluster without faults. `PROTOCOL-stormy` has
/// faults, requests, a lossy network and drifting clocks.
pub fn scenario<P: LabProtocol>(name: &str, seed: u64) -> Scenario {
    scenario_of(ProtocolInfo::of::<P>(), name, seed)
}

/// The same for a protocol that's given as a value.
pub fn scenario_of(protocol: &ProtocolInfo, name: &str, seed: u64) -> Scenario {
    let mut choice = (protocol.default_choice)();
    if name.ends_with("-calm") {
        return Scenario::with_id(protocol.id, &choice, seed);
    }
    choice.clients = choice.clients.max(1);
    let mut scenario = Scenario::with_id(protocol.id, &choice, seed);
    let link = Link { latency_us: 3_000, jitter_us: 25_000, loss_ppm: 60_000, duplication_ppm: 40_000 };
    scenario.network = Network { default: link, ..Network::default() };
    let requests = (protocol.sample_requests)().iter().map(|request| format!("invoke c1 {request}"));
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
fn line(protocol: &'static ProtocolInfo, name: &str, seed: u64) -> String {
    let mut history = History::of(protocol, scenario_of(protocol, name, seed)).expect("the scenario is valid");
    history.advance(4_000_000, quorum_sim::EVENTS_MAX).expect("the run is within the event limit");
    let run = history.run();
    format!("{name} {seed} {} {} {}\n", history.index(), hex(run.world_digest()), hex(run.chain()))
}

/// Computes the table of some protocols.
pub fn table<F: Family>() -> String {
    table_of(&protocols::of::<F>())
}

fn table_of(protocols: &[&'static ProtocolInfo]) -> String {
    let mut lines = String::from("# scenario seed events world chain\n");
    for protocol in protocols {
        for kind in ["calm", "stormy"] {
            lines.extend([1, 42, u64::MAX].map(|seed| line(protocol, &format!("{}-{kind}", protocol.id), seed)));
        }
    }
    lines
}

/// Compares a family's table with the committed one. Stored runs depend on it, so it has its own switch for updates.
pub fn check<F: Family>() {
    crate::files::check_golden("determinism.txt", &table::<F>(), "UPDATE_TABLE");
}
