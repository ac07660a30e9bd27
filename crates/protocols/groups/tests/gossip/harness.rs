//! Clusters for the tests: scripted ones, and timed ones on the lab's network.

use quorum_groups::gossip::{Gossip, Measurements, Note, Write};
use quorum_kernel::{Choice, Condition, Inspect, LabProtocol, NodeId, Trace, World};
use quorum_sim::{Origin, Run, Scenario};

use crate::scripted::harness::{Harness, Result, Tested};

/// The default protocol period, in microseconds.
pub const PERIOD_US: u64 = 400_000;

impl Tested for Gossip {
    fn written(write: &Write) -> String {
        format!("{write:?}")
    }

    fn noted(node: NodeId, note: &Note) -> String {
        format!("{node} notes {}", Gossip::describe_note(note))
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

/// Reads a cluster's size, settings and variant: `3 suspicion=0 keeps-timer`.
fn choice(args: &str) -> Result<Choice> {
    let mut choice = Gossip::default_choice();
    for word in args.split_whitespace() {
        match (word.parse(), word.split_once('=')) {
            (Ok(servers), _) => choice.servers = servers,
            (_, Some((setting, value))) => drop(choice.options.insert(setting.to_owned(), value.parse()?)),
            _ => choice.mutant = Some(word.to_owned()),
        }
    }
    Ok(choice)
}

pub fn cluster(args: &str) -> Result<Harness<Gossip>> {
    Ok(Harness::new(Gossip::configure(&choice(args)?)?))
}

/// A cluster after a script, with semicolons between its commands.
pub fn after(args: &str, script: &str) -> Harness<Gossip> {
    let mut lab = cluster(args).expect("a valid cluster");
    lab.run(&script.replace(';', "\n"));
    lab
}

pub fn holds(lab: &Harness<Gossip>, json: &str) -> bool {
    let condition: Condition<Gossip> = serde_json::from_str(json).unwrap_or_else(|error| panic!("{json}: {error}"));
    condition.holds(&lab.world, &lab.monitor)
}

/// A run in virtual time.
#[derive(Clone)]
pub struct Timed(pub Run<Gossip>);

impl Timed {
    pub fn new(args: &str, seed: u64, loss_percent: u32) -> Self {
        let mut scenario = Scenario::with::<Gossip>(&choice(args).expect("a valid cluster"), seed);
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
