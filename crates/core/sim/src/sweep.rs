//! Sweeps run many seeds with random faults. The cluster must stay safe all the time, and must make progress once the
//! faults are over.

mod fault_injector;
mod fault_mix;
mod faults;
mod turns;

use quorum_kernel::{Choice, CompactSort, FaultModel, LabProtocol, Members, Mode, Text, shrink};

use crate::{
    AnyEvent, AnyWorld, ClockRate, Erased, Event, Link, Micros, Network, PropertyInfo, ProtocolInfo, Recording, Run,
    Runnable, Scenario, ScriptedAction,
    draw::{Purpose, below, draw},
    seam::Machine,
};
use fault_injector::{ActionSource, FaultInjector, Violation};
use fault_mix::FaultMix;

/// How long servers with fast clocks are down at first. Otherwise, a slow one would hardly ever become the leader.
const HEAD_START_US: Micros = 180_000;

/// A violation that a sweep found.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The seed that leads to the violation.
    pub seed: u64,
    /// The ID of the violated property, or `requests-answered`.
    pub property: &'static str,
    /// Why the property doesn't hold, for people.
    pub detail: Text,
    /// The shortest run with this violation that was found.
    pub recording: Recording,
}

/// Runs one seed. Returns the violation if there is one.
pub fn sweep_seed<P: LabProtocol>(choice: &Choice, seed: u64) -> Option<Finding> {
    ProtocolInfo::of::<P>().sweep_seed(choice, seed)
}

/// Runs one seed with only these faults.
pub fn sweep_seed_within<P: LabProtocol>(choice: &Choice, seed: u64, fault_model: FaultModel) -> Option<Finding> {
    finding(ProtocolInfo::of::<P>(), choice, seed, Some(fault_model))
}

/// Runs one seed, and returns the run after its faults. Use this for checks that a sweep doesn't make itself.
pub fn swept_run<P: LabProtocol>(choice: &Choice, seed: u64) -> Run<P> {
    let mut injector = injector(ProtocolInfo::typed(), choice, seed, None);
    injector.run();
    injector.run
}

impl ProtocolInfo {
    /// See [`sweep_seed`].
    pub fn sweep_seed(&'static self, choice: &Choice, seed: u64) -> Option<Finding> {
        finding(self, choice, seed, None)
    }

    /// Runs one seed, and returns the ID of the violated property. It doesn't shorten the run, which takes far longer.
    pub fn violated_in_seed(&'static self, choice: &Choice, seed: u64) -> Option<&'static str> {
        Some(injector(self, choice, seed, None).run()?.0)
    }
}

fn finding(protocol: &'static ProtocolInfo, choice: &Choice, seed: u64, faults: Option<FaultModel>) -> Option<Finding> {
    let mut injector = injector(protocol, choice, seed, faults);
    let violation = injector.run()?;
    let scenario = Scenario::clone(injector.run.scenario());
    let (events, (property, detail)) = minimize(injector, violation);
    let events: Vec<_> = events.iter().map(|event| AnyEvent::new(event, protocol.spelling.kind_name)).collect();
    Some(Finding { seed, property, detail, recording: Recording::from_events(protocol.version, scenario, &events) })
}

/// Sets up a run with a faulty network. The seed also picks the fault model, unless one is given.
fn injector<P: Runnable>(
    protocol: &'static ProtocolInfo<P>,
    choice: &Choice,
    seed: u64,
    faults: Option<FaultModel>,
) -> FaultInjector<P> {
    let machine = (protocol.machine)(choice, seed).expect("a valid choice");
    let world = machine.world();
    let fault_model = faults.unwrap_or_else(|| fault_model(&world.properties(), seed));
    let network = faulty_network(seed, fault_model, world.sweep_percent());
    let mut scenario = Scenario { network, ..Scenario::with_id(protocol.id, choice, seed) };
    add_drift(&mut scenario, world.members(), world.max_drift_ppm(), fault_model);
    FaultInjector::new(protocol, scenario, fault_model, ActionSource::Drawn { seed })
}

/// Picks the fault model for a seed: that of one of the properties that must always hold. Over many seeds, each
/// property is tested up to the limits of its own fault model.
fn fault_model(properties: &[PropertyInfo], seed: u64) -> FaultModel {
    let always = properties.iter().filter(|property| property.mode == Mode::Always);
    let mut fault_models: Vec<FaultModel> = always.filter_map(|property| property.fault_model).collect();
    fault_models.dedup();
    let pick = below(draw(seed, Purpose::Fault, u64::MAX, 50), fault_models.len().max(1) as u64);
    let picked = usize::try_from(pick).ok().and_then(|pick| fault_models.get(pick)).copied();
    picked.unwrap_or(FaultModel { wipe: true, ..FaultModel::ALL_BUT_WIPE })
}

/// `percent` scales how long the faults last.
fn faulty_network(seed: u64, fault_model: FaultModel, percent: u64) -> Network {
    let pick = |what: u64, bound: u64| below(draw(seed, Purpose::Fault, u64::MAX, what), bound);
    let ppm = |allowed: bool, what: u64, most: u64| {
        // Half of the runs don't have this kind of fault.
        if allowed && pick(what, 2) == 0 { u32::try_from(pick(what + 100, most)).expect("below a million") } else { 0 }
    };
    let link = Link {
        latency_us: 1_000 + pick(1, 15_000),
        // A late message is like one that's lost for a while, so jitter depends on the fault model's `loss`.
        jitter_us: if fault_model.loss { pick(2, 40_000) << pick(5, 3) } else { 0 },
        loss_ppm: ppm(fault_model.loss, 3, 200_000),
        duplication_ppm: ppm(fault_model.duplication, 4, 100_000),
    };
    let lasts_us = FaultMix::of(seed).lasts_us * percent / 100;
    Network { default: link, settles_at_us: Some(lasts_us), ..Network::default() }
}

/// If the protocol declares a bound on drift, makes one server's clock as slow as it allows, and all others as fast.
/// That's the worst case for a lease on the slow server.
fn add_drift(scenario: &mut Scenario, members: Members, max_drift_ppm: u32, fault_model: FaultModel) {
    let bound = i32::try_from(max_drift_ppm).expect("below a million");
    let slow = 1 + below(draw(scenario.seed, Purpose::Fault, u64::MAX, 51), scenario.servers.max(1).into());
    for server in members.server_ids().filter(|_| bound > 0) {
        let is_slow = u64::from(server.number()) == slow;
        scenario.clocks.insert(server, ClockRate { fast_ppm: if is_slow { -bound } else { bound } });
        if !is_slow && fault_model.crash {
            scenario.script.push(ScriptedAction { at_us: 0, action: format!("crash {server}") });
            scenario.script.push(ScriptedAction { at_us: HEAD_START_US, action: format!("restart {server}") });
        }
    }
    scenario.script.compact_sort_by_key(|line| line.at_us);
}

/// Removes as many actions as possible while the run still violates the same property.
fn minimize(found: FaultInjector<Erased>, violation: Violation) -> (Vec<Event>, Violation) {
    let actions = found.manual_actions();
    let mut best = (found.events, violation);
    shrink(actions, |fewer| {
        let (scenario, source) =
            (Scenario::clone(found.run.scenario()), ActionSource::Given { actions: fewer.to_vec(), next: 0 });
        let mut injector = FaultInjector::new(found.run.protocol(), scenario, found.fault_model, source);
        let violation = injector.run().filter(|violation| violation.0 == best.1.0)?;
        best = (injector.events, violation);
        Some(fewer.to_vec())
    });
    best
}
