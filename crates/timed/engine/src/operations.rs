//! Checks whether the client requests of a run are linearizable: whether a single server could have given the same
//! replies.

use std::cell::OnceCell;

use quorum_checker::{
    consistency::{Judgment, Model, judge},
    linear::{BadHistory, MachineCall, Part, Verdict, check_calls, verdict},
};
use quorum_kernel::{LabProtocol, operation::Meaning};
use quorum_sim::{ActivityLog, ClientCall};

/// The maximum number of requests to check. With more, a check would take longer than one frame.
pub const CALLS_MAX: usize = 2_000;
/// The maximum number of search steps for each key, lock or counter, and for each weaker model.
const STEPS_MAX: u64 = 100_000;

/// The code that checks requests.
#[derive(Debug)]
pub struct Checker {
    check_calls: fn(&[MachineCall], u64) -> Result<Vec<Part>, BadHistory>,
    judge: fn(&[MachineCall], u64) -> Option<Judgments>,
}

type Judgments = Vec<(Model, Judgment)>;

/// [`read_call`] for one protocol.
pub type ReadCall = fn(&ClientCall) -> Option<(Meaning, &'static Checker)>;

/// Returns what a request means, and the code that checks it. Nothing else refers to that code, so it's left out of an
/// engine whose protocols give no request a meaning.
pub fn read_call<P: LabProtocol>(call: &ClientCall) -> Option<(Meaning, &'static Checker)> {
    let reply = call.reply.as_ref().and_then(|(_, reply)| reply.downcast());
    Some((P::meaning(call.client, call.request.downcast()?, reply)?, &Checker { check_calls, judge }))
}

/// The client requests of a run up to the cursor, and the result of the check. Most events don't change either, so
/// they're kept from scene to scene.
#[derive(Debug)]
pub struct Operations {
    read_call: ReadCall,
    /// `None` until a request has a meaning.
    checker: Option<&'static Checker>,
    /// The log for which the result was computed.
    log: Option<ActivityLog>,
    /// The requests that can be checked, with their meaning.
    pub calls: Vec<(ClientCall, Meaning)>,
    /// The result for each key, lock or counter. `None` if there are too many requests.
    pub parts: Option<Vec<Part>>,
    /// What weaker consistency models say. It's only computed when the view is open.
    judgments: OnceCell<Judgments>,
}

impl Operations {
    pub fn new(read_call: ReadCall) -> Self {
        Self {
            read_call,
            checker: None,
            log: None,
            calls: Vec::new(),
            parts: Some(Vec::new()),
            judgments: OnceCell::new(),
        }
    }

    /// Checks the requests again if they have changed.
    pub fn update(&mut self, log: &ActivityLog) {
        if self.log.as_ref().is_some_and(|known| known.same_calls(log)) {
            return;
        }
        self.log = Some(log.clone());
        let with_meaning = |call: ClientCall| {
            let (meaning, checker) = (self.read_call)(&call)?;
            self.checker = Some(checker);
            Some((call, meaning))
        };
        self.calls = log.calls().into_iter().filter_map(with_meaning).collect();
        self.parts = (self.calls.len() <= CALLS_MAX).then(|| {
            let Some(checker) = self.checker else { return Vec::new() };
            let parts = (checker.check_calls)(&self.history(), STEPS_MAX);
            parts.expect("each of a client's calls begins after the one before has returned")
        });
        self.judgments.take();
    }

    /// What weaker consistency models say about the requests to a key-value store, if they aren't linearizable.
    pub fn judgments(&self) -> &[(Model, Judgment)] {
        self.judgments.get_or_init(|| {
            let is_broken = self.parts.as_ref().is_some_and(|parts| verdict(parts) == Verdict::Not);
            let checker = self.checker.filter(|_| is_broken);
            checker.and_then(|checker| (checker.judge)(&self.history(), STEPS_MAX)).unwrap_or_default()
        })
    }

    fn history(&self) -> Vec<MachineCall> {
        let machine_call = |(call, meaning): &(ClientCall, Meaning)| MachineCall {
            client: call.client.to_string(),
            call: call.positions.0,
            returned: call.positions.1,
            meaning: meaning.clone(),
        };
        self.calls.iter().map(machine_call).collect()
    }
}
