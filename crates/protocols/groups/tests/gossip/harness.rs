//! Clusters for the tests: scripted ones, and timed ones on the simulated network.

use quorum_groups::gossip::{Gossip, Measurements, Write};
use quorum_kernel::{NodeId, Trace, World};
use quorum_sim::{Origin, Run, Scenario};
use quorum_testing::scripted::{self, Format, choice};

/// The default protocol period, in microseconds.
pub const PERIOD_US: u64 = 400_000;

pub type Harness = scripted::Harness<GossipFormat>;

pub struct GossipFormat;

impl Format for GossipFormat {
    type Protocol = Gossip;

    fn written(write: &Write) -> String {
        format!("{write:?}")
    }

    fn replied(reply: &Vec<NodeId>) -> String {
        format!("{reply:?}")
    }

    fn logs(world: &World<Gossip>) -> String {
        let line = |id| {
            let list = world.node(id).state.and_then(|state| state.member()).into_iter().flat_map(|state| &state.list);
            format!("{id}:{}\n", list.map(|(member, belief)| format!(" {member}={belief}")).collect::<String>())
        };
        world.members().server_ids().map(line).collect()
    }
}

/// A cluster after a script. `args` has its size, settings and variant: `3 suspicion=0 keeps-timer`.
pub fn after(args: &str, script: &str) -> Harness {
    Harness::with(args).after(script)
}

/// A run in virtual time.
#[derive(Clone)]
pub struct Timed(pub Run<Gossip>);

impl Timed {
    pub fn new(args: &str, seed: u64, loss_percent: u32) -> Self {
        let mut scenario = Scenario::with::<Gossip>(&choice::<Gossip>(args), seed);
        scenario.network.default.loss_ppm = loss_percent * 10_000;
        Self(Run::new(scenario).expect("a valid scenario"))
    }

    pub fn step(&mut self) {
        let (at, action, origin) = self.0.next_due().expect("members never stop");
        self.0.perform(at, &action, origin, &mut Trace::default()).expect("it's due");
    }

    /// Runs all events before this time.
    pub fn run_to(&mut self, us: u64) {
        while self.0.next_due().is_some_and(|(at, ..)| at < us) {
            self.step();
        }
    }

    pub fn act_at(&mut self, us: u64, label: &str) {
        self.run_to(us);
        let action = label.parse().unwrap_or_else(|error| panic!("{error}"));
        self.0.perform(us, &action, Origin::Manual, &mut Trace::default()).expect("a possible action");
    }

    pub fn measured(&self) -> &Measurements {
        Measurements::of(self.0.monitor())
    }

    pub fn lists_are_correct(&self) -> bool {
        self.0.monitor().broken(self.0.world(), |property| property.id == "lists-converge").is_none()
    }
}
