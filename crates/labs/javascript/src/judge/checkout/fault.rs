//! The faults that can strike at one event of a shop's run.

use quorum_kernel::{Effect, NodeId};
use quorum_sim::{Erased, FlightName, LabeledAction, Micros};

use crate::shop::service::{ORDER_SERVICE, Service};

/// After this long, the messages that were on their way to a crashed server are lost.
const DOWN_US: Micros = 50_000;

/// What a test tries at each event where it's possible.
#[derive(Clone, Copy)]
pub enum FaultKind {
    Drop,
    Copy,
    Hold,
    Arrive,
    Outage,
    LongOutage,
    Leave,
    Restart,
    StayDown,
    CrashInside,
}

/// What happens to the next event.
#[derive(Clone, Copy)]
pub enum Fault {
    /// Its message is lost.
    Drop,
    /// A copy of its message arrives late.
    Copy,
    /// Its message arrives late.
    Hold,
    /// The late message arrives before it.
    Arrive,
    /// This service pauses, and gets its messages much later.
    Pause(NodeId),
    /// This service crashes, and is down for a long time.
    Stop(NodeId),
    /// The same, for hundreds of retries.
    LongStop(NodeId),
    /// This customer pauses for good, so it never repeats its request.
    Leave(NodeId),
    /// The order service crashes after it, and is down for this long.
    CrashAfter(Micros),
    /// The order service crashes after this many of its effects, and restarts at once.
    CrashInside(u32),
}

impl FaultKind {
    /// The faults of this kind at an event. `effects` are those of the order service, if the event is one of its steps.
    pub fn at(self, event: &LabeledAction, effects: Option<&[Effect<Erased>]>) -> Vec<Fault> {
        let message = if let LabeledAction::Deliver(name) = event { Some(*name) } else { None };
        match (self, message, effects) {
            (Self::Drop, Some(_), _) => vec![Fault::Drop],
            (Self::Copy, Some(_), _) => vec![Fault::Copy],
            (Self::Hold, Some(_), _) => vec![Fault::Hold],
            (Self::Arrive, ..) => vec![Fault::Arrive],
            (Self::Outage, Some(FlightName { to, .. }), _) if Service::at(to).is_some() => {
                vec![Fault::Pause(to), Fault::Stop(to)]
            }
            (Self::LongOutage, Some(FlightName { to, .. }), _) if Service::at(to).is_some() => {
                vec![Fault::LongStop(to)]
            }
            (Self::Leave, Some(FlightName { from, .. }), _) if from.is_client() => vec![Fault::Leave(from)],
            (Self::Restart, _, Some(_)) => vec![Fault::CrashAfter(0)],
            (Self::StayDown, _, Some(_)) => vec![Fault::CrashAfter(DOWN_US)],
            (Self::CrashInside, _, Some(effects)) => {
                // Only writes and messages outlast a crash, so it comes just before each of them.
                let lasting = (0..).zip(effects).filter(|(_, effect)| is_lasting(effect));
                lasting.map(|(before, _)| Fault::CrashInside(before)).collect()
            }
            _ => Vec::new(),
        }
    }
}

pub fn is_lasting(effect: &Effect<Erased>) -> bool {
    matches!(effect, Effect::Write { .. } | Effect::Send { .. })
}

/// Whether an event runs one of the learner's handlers.
pub fn runs_handler(event: &LabeledAction) -> bool {
    match event {
        LabeledAction::Deliver(name) => name.to == ORDER_SERVICE,
        LabeledAction::Fire { node, .. } | LabeledAction::Restart(node) => *node == ORDER_SERVICE,
        _ => false,
    }
}
