//! Sweeps run many seeds with random faults. The cluster must stay safe all the time, and must make progress once the
//! faults are repaired. Some seeds have a second run, in which it must make progress although one fault lasts.

mod coverage;
mod fault_injector;
mod fault_mix;
mod faults;
mod lasting;
mod turns;

use quorum_kernel::{Choice, CompactSort, FaultModel, LabProtocol, LastingFault, Members, Mode, Text, shrink};

use crate::{
    AnyWorld, ClockRate, Erased, Event, Link, Micros, Network, PropertyInfo, ProtocolInfo, Recording, Run, Runnable,
    Scenario, ScriptedAction,
    draw::{Purpose, below, draw},
    seam::Machine,
};
use coverage::RunCoverage;
pub use coverage::{Coverage, PropertyCoverage};
use fault_injector::{ActionSource, FaultInjector, Violation};
use fault_mix::{FaultDraws, FaultMix};

/// How long servers with fast clocks are down at first. Otherwise, a slow one would hardly ever become the leader.
const HEAD_START_US: Micros = 180_000;

const NO_FAULTS: FaultModel = FaultModel { loss: false, duplication: false, crash: false, wipe: false, timing: false };
/// One seed in this many has a second run, with a fault that lasts.
const LASTING_EVERY: u64 = 4;

/// A violation that a sweep found.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The seed that leads to the violation.
    pub seed: u64,
    /// The ID of the violated property, or [`REQUESTS_ANSWERED`](crate::REQUESTS_ANSWERED).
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

/// Runs one seed with only these faults, which are all repaired in the end.
pub fn sweep_seed_within<P: LabProtocol>(choice: &Choice, seed: u64, fault_model: FaultModel) -> Option<Finding> {
    Trial::passing(ProtocolInfo::of::<P>(), choice, seed, Some(fault_model)).finding()
}

/// Runs one seed, and returns the run after its faults. Use this for checks that a sweep doesn't make itself.
pub fn swept_run<P: LabProtocol>(choice: &Choice, seed: u64) -> Run<P> {
    let mut trial = Trial::passing(ProtocolInfo::typed(), choice, seed, None);
    trial.injector.run();
    trial.injector.run
}

impl ProtocolInfo {
    /// See [`sweep_seed`].
    pub fn sweep_seed(&'static self, choice: &Choice, seed: u64) -> Option<Finding> {
        self.trials(choice, seed).find_map(Trial::finding)
    }

    /// Runs one seed, and returns the ID of the violated property. It doesn't shorten the run, which takes far longer.
    /// With `only`, it ignores all other properties. It adds what the seed has checked to `coverage`.
    pub fn violated_in_seed(
        &'static self,
        choice: &Choice,
        seed: u64,
        only: Option<&str>,
        coverage: &mut Coverage,
    ) -> Option<&'static str> {
        self.trials(choice, seed).find_map(|mut trial| {
            only.into_iter().for_each(|id| trial.injector.focus_on(id));
            trial.injector.coverage = Some(RunCoverage::default());
            let violated = trial.run().map(|(property, _)| property);
            coverage.add(Coverage { lasting_runs: trial.lasting.is_some().into(), ..trial.injector.take_coverage() });
            violated.filter(|property| only.is_none_or(|id| id == *property))
        })
    }

    /// All faults that can last in a cluster, each with the ID of the limit that covers it, if there is one.
    pub fn lasting_faults(&self, choice: &Choice) -> Vec<(LastingFault, Option<&'static str>)> {
        let machine = (self.machine)(choice, 0, self.version).expect("a valid choice");
        let faults = self.endurance.iter().flat_map(|endurance| lasting::faults(machine.world(), endurance));
        faults.map(|fault| (fault, machine.world().limit(fault))).collect()
    }

    /// Runs one seed with a fault that lasts, even if a limit covers it. Returns the ID of the violated property, even if
    /// the fault is outside that property's fault model.
    pub fn violated_by(&'static self, fault: LastingFault, choice: &Choice, seed: u64) -> Option<&'static str> {
        let (scenario, fault_model) = scenario_before(self, choice, seed, fault);
        Some(Trial::lasting(self, scenario, fault_model, fault).run()?.0)
    }

    /// The runs of a seed.
    fn trials(&'static self, choice: &Choice, seed: u64) -> impl Iterator<Item = Trial<Erased>> {
        let second = move || {
            let endurance =
                self.endurance.as_ref().filter(|_| FaultDraws::lasting(seed, 0).roll(3, LASTING_EVERY) == 0)?;
            let fault = lasting::draw_fault((self.machine)(choice, seed, self.version).ok()?.world(), endurance, seed)?;
            let (scenario, fault_model) = scenario_before(self, choice, seed, fault);
            Some(Trial::lasting(self, scenario, lasting::allowing(fault_model, fault), fault))
        };
        core::iter::once(Trial::passing(self, choice, seed, None)).chain(core::iter::once_with(second).flatten())
    }
}

/// One run of a sweep: faults that are repaired, and maybe one that lasts after them.
struct Trial<P: Runnable> {
    injector: FaultInjector<P>,
    lasting: Option<LastingFault>,
}

impl<P: Runnable> Trial<P> {
    /// Sets up a run with a faulty network. The seed also picks the fault model, unless one is given.
    fn passing(protocol: &'static ProtocolInfo<P>, choice: &Choice, seed: u64, faults: Option<FaultModel>) -> Self {
        let (scenario, fault_model) = faulty_scenario(protocol, choice, seed, faults);
        Self {
            injector: FaultInjector::new(protocol, scenario, fault_model, ActionSource::Drawn { seed }),
            lasting: None,
        }
    }

    fn lasting(
        protocol: &'static ProtocolInfo<P>,
        scenario: Scenario,
        fault_model: FaultModel,
        fault: LastingFault,
    ) -> Self {
        let source = ActionSource::Drawn { seed: scenario.seed };
        let mut injector = FaultInjector::new(protocol, scenario, fault_model, source);
        // Other requests could change what the cluster survives, for example by removing a member.
        injector.requests = protocol.endurance.iter().flat_map(|endurance| endurance.requests).copied().collect();
        Self { injector, lasting: Some(fault) }
    }

    fn run(&mut self) -> Option<Violation> {
        let scenario = self.injector.run.scenario();
        let (seed, has_passing_faults) = (scenario.seed, scenario.network.settles_at_us.is_some());
        let earlier = if has_passing_faults { self.injector.run() } else { None };
        earlier.or_else(|| self.injector.outlast(self.lasting?, seed))
    }
}

impl Trial<Erased> {
    fn finding(mut self) -> Option<Finding> {
        let violation = self.run()?;
        let (protocol, scenario) = (self.injector.run.protocol(), Scenario::clone(self.injector.run.scenario()));
        let (events, (property, detail)) = self.minimize(violation);
        let seed = scenario.seed;
        let recording =
            Recording::empty(protocol.version, scenario).with_marked_events(protocol, &Vec::from_iter(&events));
        Some(Finding { seed, property, detail, recording })
    }

    /// Removes as many of the passing faults as possible while the run still violates the same property.
    fn minimize(self, violation: Violation) -> (Vec<Event>, Violation) {
        let Self { injector: found, lasting } = self;
        let actions = found.manual_actions();
        let mut best = (found.events, violation);
        shrink(actions, |fewer| {
            let (scenario, source) =
                (Scenario::clone(found.run.scenario()), ActionSource::Given { actions: fewer.to_vec(), next: 0 });
            let injector = FaultInjector::new(found.run.protocol(), scenario, found.fault_model, source);
            let mut trial = Self { injector, lasting };
            let violation = trial.run().filter(|violation| violation.0 == best.1.0)?;
            best = (trial.injector.events, violation);
            Some(fewer.to_vec())
        });
        best
    }
}

/// The scenario in which a lasting fault strikes, and the model of its other faults. Half of these runs start with a few
/// of those, so that servers have already restarted or changed their roles.
fn scenario_before(protocol: &ProtocolInfo, choice: &Choice, seed: u64, fault: LastingFault) -> (Scenario, FaultModel) {
    let (mut scenario, mut fault_model) = (Scenario::with_id(protocol.id, choice, seed), NO_FAULTS);
    if let LastingFault::Slow(ms) = fault {
        let half_us = u64::from(ms) * 500;
        scenario.network.default = Link { latency_us: half_us, jitter_us: half_us, ..Link::default() };
    } else if FaultDraws::lasting(seed, 0).roll(4, 2) == 0 {
        (scenario, fault_model) = faulty_scenario(protocol, choice, seed, None);
        scenario.network.settles_at_us = scenario.network.settles_at_us.map(|at| at / 4);
    }
    (scenario, fault_model)
}

/// A scenario with a faulty network and drifting clocks, and its fault model.
fn faulty_scenario<P: Runnable>(
    protocol: &ProtocolInfo<P>,
    choice: &Choice,
    seed: u64,
    faults: Option<FaultModel>,
) -> (Scenario, FaultModel) {
    let machine = (protocol.machine)(choice, seed, protocol.version).expect("a valid choice");
    let world = machine.world();
    let fault_model = faults.unwrap_or_else(|| fault_model(&world.properties(), seed));
    let network = faulty_network(seed, fault_model, world.sweep_percent());
    let mut scenario = Scenario { network, ..Scenario::with_id(protocol.id, choice, seed) };
    add_drift(&mut scenario, world.members(), world.max_drift_ppm(), fault_model);
    (scenario, fault_model)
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
