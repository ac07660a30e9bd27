//! An experiment that runs the protocol in clusters of several sizes, for the charts that compare them.
//!
//! It uses the default settings and a perfect network: messages arrive at once, and the members' periods are evenly
//! staggered. Only the runs that count false alarms lose messages. The tests repeat it on the lab's network, with a real clock.

use std::sync::OnceLock;

use quorum_kernel::{Action, Choice, LabProtocol, NodeId, Options, Step, Timing, Trace, World, digest};

use crate::gossip::{Gossip, Health, Measurements, Timer, spec::measure::Load};

const SIZES: [u8; 4] = [3, 5, 7, 9];
/// How many crashes are measured for each size.
const CRASHES: u64 = 100;
/// How many probes are made to count false alarms.
const PROBES: u64 = 1_000;
/// During those probes, one message in this many is lost.
const LOSS_ONE_IN: u64 = 10;

/// The results for one cluster size.
#[derive(Clone, Copy, Debug)]
pub struct Outcome {
    pub servers: u8,
    /// All members' load together, without faults.
    pub load: Load,
    /// The average time to first detection, in units of [`Measurements::PERIOD`].
    pub first_detection: u64,
    /// How often a member was wrongly suspected in [`PROBES`] probes, without and with indirect probes.
    pub wrong_suspicions: [u64; 2],
}

/// The results for all sizes. They never change, so the experiment only runs once.
pub fn outcomes() -> &'static [Outcome] {
    static OUTCOMES: OnceLock<[Outcome; SIZES.len()]> = OnceLock::new();
    OUTCOMES.get_or_init(|| SIZES.map(experiment))
}

/// Runs a healthy cluster. About once per period, it makes a copy and crashes a member in that copy.
fn experiment(servers: u8) -> Outcome {
    let mut healthy = Cluster::new(servers, Options::new());
    let mut total = 0;
    for crash in 0..CRASHES {
        (0..=servers).for_each(|_| healthy.take_turn());
        let victim = u8::try_from(digest(&crash) % u64::from(servers)).expect("less than a byte") + 1;
        let mut copy = healthy.clone();
        copy.apply(&Action::Crash { node: NodeId::server(victim), keep: 0 });
        while copy.measurements.detected == 0 {
            copy.take_turn();
        }
        total += copy.measurements.crashes[0].first_detection.unwrap_or(0);
    }
    let sum = |field: fn(&Load) -> u64| healthy.measurements.load.values().map(field).sum();
    let load = Load { messages: sum(|load| load.messages), periods: sum(|load| load.periods) };
    let direct_only = Options::from([("indirect".to_owned(), 0)]);
    let wrong_suspicions = [direct_only, Options::new()].map(|options| wrong_suspicions(servers, options));
    Outcome { servers, load, first_detection: total / CRASHES, wrong_suspicions }
}

/// Runs a healthy cluster on a network that loses messages.
fn wrong_suspicions(servers: u8, options: Options) -> u64 {
    let mut cluster = Cluster { arrivals: Some(0), ..Cluster::new(servers, options) };
    (0..PROBES).for_each(|_| cluster.take_turn());
    cluster.measurements.false_alarms(Health::Suspected)
}

#[derive(Clone)]
struct Cluster {
    world: World<Gossip>,
    measurements: Measurements,
    trace: Trace<Gossip>,
    /// The number of the member whose period started last.
    turn: u8,
    /// Counts messages, to decide which ones are lost. `None` on a perfect network.
    arrivals: Option<u64>,
}

impl Cluster {
    fn new(servers: u8, options: Options) -> Self {
        let config = Gossip::configure(&Choice { servers, clients: 0, mutant: None, options, program: None })
            .expect("a valid cluster");
        let mut world = World::new(config, Timing::Asynchronous);
        world.start(&mut Trace::default());
        Self { world, measurements: Measurements::default(), trace: Trace::default(), turn: 0, arrivals: None }
    }

    /// Starts the next member's period, and plays its probe to the end.
    fn take_turn(&mut self) {
        self.turn = self.turn % self.world.members().servers + 1;
        for timer in [Timer::Period, Timer::Ack] {
            self.apply(&Action::Step(Step::Fire { node: NodeId::server(self.turn), timer }));
            while let Some(action) = self.next_arrival() {
                self.apply(&action);
            }
        }
    }

    fn next_arrival(&mut self) -> Option<Action<Gossip>> {
        let flight = self.world.in_flight().next()?;
        let (from, to, message) = (flight.from, flight.to, flight.message.clone());
        let is_down = self.world.node(to).state.is_none();
        self.arrivals = self.arrivals.map(|count| count + 1);
        let is_lost = self.arrivals.is_some_and(|count| digest(&count).is_multiple_of(LOSS_ONE_IN));
        Some(if is_down || is_lost {
            Action::Drop { from, to, message }
        } else {
            Action::Step(Step::Deliver { from, to, message })
        })
    }

    /// Applies an action if it's possible. A timer that isn't set doesn't fire.
    fn apply(&mut self, action: &Action<Gossip>) {
        if self.world.apply(action, &mut self.trace).is_ok() {
            self.measurements.observe(&self.world, &self.trace.happened);
        }
    }
}
