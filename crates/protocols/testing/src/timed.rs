//! A cluster in which time passes.

use quorum_kernel::{Condition, LabProtocol, NodeId, Trace, TraceEvent};
use quorum_sim::{LabeledAction, Link, Micros, Origin, Run, Scenario};

use crate::scripted::choice;

/// A run that tests drive with actions and waits.
pub struct Cluster<P: LabProtocol> {
    /// The run.
    pub run: Run<P>,
    trace: Trace<P>,
    now: Micros,
    /// Everything that has happened. It's only kept once this is `Some`.
    pub happened: Option<Vec<TraceEvent<P>>>,
}

/// A scenario with these arguments, in which every message takes this long.
pub fn scenario<P: LabProtocol>(args: &str, seed: u64, latency_us: Micros) -> Scenario {
    let mut scenario = Scenario::with::<P>(&choice::<P>(args), seed);
    scenario.network.default = Link { latency_us, jitter_us: 0, loss_ppm: 0, duplication_ppm: 0 };
    scenario
}

impl<P: LabProtocol> Cluster<P> {
    /// A cluster in which a message takes 1 ms, and which keeps what happens.
    pub fn with(args: &str) -> Self {
        Self::recording(scenario::<P>(args, 1, 1_000))
    }

    /// A cluster for this scenario.
    pub fn of(scenario: Scenario) -> Self {
        Self { run: Run::new(scenario).expect("a valid scenario"), trace: Trace::default(), now: 0, happened: None }
    }

    /// The same, but it keeps what happens.
    pub fn recording(scenario: Scenario) -> Self {
        Self { happened: Some(Vec::new()), ..Self::of(scenario) }
    }

    /// A cluster for a scenario in `tests/runs`, which `quorum run` can play too.
    pub fn from_file(name: &str) -> Self {
        let json = std::fs::read_to_string(crate::files::path("tests/runs").join(name)).expect("the file exists");
        Self::recording(serde_json::from_str(&json).expect("a scenario"))
    }

    /// This cluster after it has [played](Self::play) a script.
    #[must_use]
    pub fn after(mut self, script: &str) -> Self {
        self.play(script);
        self
    }

    /// Runs actions and waits, such as `pause n2; 500; resume n2`. A wait is in milliseconds.
    pub fn play(&mut self, script: &str) -> &mut Self {
        for part in script.split(';').map(str::trim) {
            match part.parse::<Micros>() {
                Ok(ms) => self.wait(ms),
                Err(_) => self.perform(self.now, &part.parse().expect("a label"), Origin::Manual),
            }
        }
        self
    }

    /// Lets the run continue until a lesson's condition is true. Returns how many milliseconds that took.
    pub fn until(&mut self, condition: &str) -> u64 {
        for ms in 0..10_000 {
            if self.holds(condition) {
                return ms;
            }
            self.wait(1);
        }
        panic!("{condition} doesn't become true")
    }

    fn wait(&mut self, ms: Micros) {
        self.now += ms * 1_000;
        while let Some((at, action, origin)) = self.run.next_due().filter(|(at, ..)| *at <= self.now) {
            self.perform(at, &action, origin);
        }
    }

    fn perform(&mut self, at: Micros, action: &LabeledAction<P>, origin: Origin) {
        self.run.perform(at, action, origin, &mut self.trace).unwrap_or_else(|why| panic!("{action}: {why}"));
        self.happened.iter_mut().for_each(|happened| happened.extend_from_slice(&self.trace.happened));
    }

    /// The messages that were sent, with their senders and receivers.
    pub fn sent(&self) -> impl Iterator<Item = (NodeId, NodeId, &P::Message)> {
        self.happened.iter().flatten().filter_map(|event| match event {
            TraceEvent::Sent { from, to, message } => Some((*from, *to, message)),
            _ => None,
        })
    }

    /// What `pick` finds in the messages that were sent, in order.
    pub fn find_in_sent<T>(&self, pick: impl Fn(&P::Message) -> Option<T>) -> Vec<T> {
        self.sent().filter_map(|(.., message)| pick(message)).collect()
    }

    /// The receivers of the messages of one kind, in order.
    pub fn receivers(&self, kind: &str) -> Vec<NodeId> {
        self.sent().filter(|(.., message)| P::kind_name(P::kind(message)) == kind).map(|(_, to, _)| to).collect()
    }

    /// Whether a lesson's condition is true.
    pub fn holds(&self, condition: &str) -> bool {
        let condition: Condition<P> = serde_json::from_str(condition).expect("a condition");
        condition.holds(self.run.world(), self.run.monitor())
    }

    /// The ID of the first safety property that's false.
    pub fn broken(&self) -> Option<&'static str> {
        self.run.monitor().violation(self.run.world()).map(|(property, _)| property.id)
    }

    /// A node's fact, such as `value pizza`.
    pub fn fact(&self, node: &str, fact: &str) -> Vec<String> {
        let (name, key) = fact.split_once(' ').unwrap_or((fact, ""));
        P::fact(&self.run.world().node(node.parse().expect("a node")), name, key)
    }
}
