//! Spells a position's actions as a recording does, so that the run can go on with a clock.

use quorum_kernel::{Action, ClockSlip, NodeId, Step, TraceEvent};
use serde::{Deserialize, Serialize};

use super::journal::Journal;
use crate::Playable;

/// The kernel's actions behind some moves.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Script {
    /// The version of the protocol's engine.
    pub version: u32,
    /// Their labels, such as `deliver n1>n3 RequestVote#2`. A tick of the board's clock has an empty one.
    pub labels: Vec<String>,
}

impl Script {
    pub(super) fn of<P: Playable>(journal: &Journal<P>) -> Self {
        let labels = journal.actions.iter().map(|(action, before)| label(action, &journal.events[..*before]));
        Self { version: P::VERSION, labels: labels.collect() }
    }
}

fn label<P: Playable>(action: &Action<P>, earlier: &[TraceEvent<P>]) -> String {
    let on = |verb: &str, node: &NodeId| format!("{verb} {node}");
    let on_link = |verb: &str, from: &NodeId, to: &NodeId| format!("{verb} {from}>{to}");
    let on_message = |verb: &str, from: &NodeId, to: &NodeId, message: &P::Message| {
        let (kind, number) = (P::kind_name(P::kind(message)), number(earlier, *from, *to, message));
        format!("{} {kind}#{number}", on_link(verb, from, to))
    };
    let of_step = |step: &Step<P>| match step {
        Step::Deliver { from, to, message } => on_message("deliver", from, to, message),
        Step::Disconnect { from, to } => on_link("disconnect", from, to),
        Step::Fire { node, timer } => format!("fire {node} {timer}"),
        Step::Invoke { client, request } => format!("invoke {client} {request}"),
        Step::Restart(node) => on("restart", node),
    };
    match action {
        Action::Step(step) => of_step(step),
        Action::CrashDuring { step, after, .. } => format!("crash after {after} of {}", of_step(step)),
        Action::Drop { from, to, message } => on_message("drop", from, to, message),
        Action::Crash { node, .. } => on("crash", node),
        Action::Wipe(node) => on("wipe", node),
        Action::Pause(node) => on("pause", node),
        Action::Resume(node) => on("resume", node),
        Action::Cut { from, to } => on_link("cut", from, to),
        Action::Heal { from, to } => on_link("heal", from, to),
        Action::Slip(node, ClockSlip::Lose) => format!("clock {node} -1ms"),
        Action::Slip(node, ClockSlip::Gain) => format!("clock {node} +1ms"),
        // No move duplicates a message.
        Action::Tick | Action::Duplicate { .. } => String::new(),
    }
}

/// The number of the oldest such message in flight, among all of its kind that its link has carried.
fn number<P: Playable>(events: &[TraceEvent<P>], sender: NodeId, receiver: NodeId, wanted: &P::Message) -> usize {
    let (mut of_its_kind, mut equal_ones, mut gone) = (0, Vec::new(), 0);
    for event in events {
        match event {
            TraceEvent::Sent { from, to, message } if (*from, *to) == (sender, receiver) => {
                of_its_kind += usize::from(P::kind(message) == P::kind(wanted));
                equal_ones.extend((message == wanted).then_some(of_its_kind));
            }
            TraceEvent::Delivered { from, to, message, .. } | TraceEvent::Lost { from, to, message, .. } => {
                gone += usize::from((*from, *to, message) == (sender, receiver, wanted));
            }
            _ => {}
        }
    }
    equal_ones.get(gone).copied().unwrap_or(of_its_kind)
}
