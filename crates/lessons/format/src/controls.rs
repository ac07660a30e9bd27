//! The moves on a node, a link or a message, for steps that aren't levels. The page, the solver and the tests all list them
//! here.

use quorum_kernel::{NodeId, Status};
use quorum_sim::{LabeledAction, Run};

/// How far one move sets a node's clock back, in milliseconds.
pub const CLOCK_BACK_MS: u32 = 300;

/// A move that a learner can make.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Control {
    /// The label of its action.
    pub label: String,
    /// Whether the learner types a part of the label, in the place of its `*`.
    pub is_typed: bool,
}

impl Control {
    fn of(label: String) -> Self {
        Self { label, is_typed: false }
    }

    fn typed(label: String) -> Self {
        Self { label, is_typed: true }
    }
}

/// What decides the moves on a node.
pub struct NodeControls<'a> {
    /// The node.
    pub id: NodeId,
    /// Whether it runs.
    pub status: Status,
    /// Whether all its links are cut in both directions.
    pub is_isolated: bool,
    /// The labels that fire its timers, except for those of single requests.
    pub timers: Vec<String>,
    /// The label of a client's request about it.
    pub request: Option<String>,
    /// The requests that any client can make.
    pub samples: Vec<&'a str>,
}

impl NodeControls<'_> {
    /// A node of a run.
    pub fn of(run: &Run, id: NodeId) -> Self {
        let (protocol, world) = (run.protocol(), run.world());
        let peers = || world.members().iter().filter(|peer| *peer != id);
        let timers = run.timers(id).into_iter().filter(|(timer, ..)| !(protocol.is_one_off)(timer));
        let client = world.members().client_ids().find(|client| world.status(*client) == Status::Up);
        let invoke = |((_, request), client)| protocol.label(&LabeledAction::Invoke { client, request });
        Self {
            id,
            status: world.status(id),
            is_isolated: peers().next().is_some()
                && peers().all(|peer| world.is_cut(id, peer) && world.is_cut(peer, id)),
            timers: timers.map(|(timer, ..)| protocol.label(&LabeledAction::Fire { node: id, timer })).collect(),
            request: world.request_about(id).zip(client).map(invoke),
            samples: world.sample_requests().to_vec(),
        }
    }

    /// The moves with one verb. `allows` says which other verbs the step has.
    pub fn list(&self, verb: &str, allows: &dyn Fn(&str) -> bool) -> Vec<Control> {
        let (id, status) = (self.id, self.status);
        // Crashing a person is rarely the point.
        let can_crash = !id.is_client() || ["invoke", "fire", "pause", "isolate"].into_iter().any(allows);
        let applies = match verb {
            "invoke" => return self.requests(),
            "fire" if status == Status::Up => return self.timers.iter().cloned().map(Control::of).collect(),
            "clock" if !id.is_client() => return vec![Control::of(format!("clock {id} -{CLOCK_BACK_MS}ms"))],
            "crash" | "wipe" => status != Status::Down && can_crash,
            "restart" => status == Status::Down,
            "pause" => status == Status::Up,
            "resume" => matches!(status, Status::Paused { .. }),
            "isolate" => !self.is_isolated,
            "rejoin" => self.is_isolated,
            _ => false,
        };
        Vec::from_iter(applies.then(|| Control::of(format!("{verb} {id}"))))
    }

    fn requests(&self) -> Vec<Control> {
        let id = self.id;
        let mut requests = Vec::from_iter(self.request.clone().map(Control::of));
        if id.is_client() && self.status != Status::Down && !self.samples.is_empty() {
            requests.extend(self.samples.iter().map(|request| Control::of(format!("invoke {id} {request}"))));
            requests.push(Control::typed(format!("invoke {id} *")));
        }
        requests
    }
}

/// The moves with one verb on the link from one node to another. A link is cut in one direction or in both, and healed in
/// both. Moves on both directions are listed from the node that comes first.
pub fn on_link(verb: &str, [from, to]: [NodeId; 2], is_cut: bool, is_cut_back: bool) -> Vec<Control> {
    let (on_both, on_one) = match verb {
        "cut" => (!(is_cut && is_cut_back), !is_cut),
        "heal" => (is_cut || is_cut_back, false),
        _ => (false, false),
    };
    let both = (on_both && from < to).then(|| format!("{verb} {from}|{to}"));
    both.into_iter().chain(on_one.then(|| format!("{verb} {from}>{to}"))).map(Control::of).collect()
}

/// The moves with one verb on a message. `delay_ms` is a puzzle's one delay. In other steps, the learner chooses.
pub fn on_message(verb: &str, id: &str, delay_ms: Option<u32>) -> Vec<Control> {
    let delay = |ms: u32| Control::of(format!("delay {id} {ms}ms"));
    match (verb, delay_ms) {
        ("delay", Some(ms)) => vec![delay(ms)],
        ("delay", None) => vec![delay(50), delay(200), delay(1_000), Control::typed(format!("delay {id} *ms"))],
        _ => vec![Control::of(format!("{verb} {id}"))],
    }
}
