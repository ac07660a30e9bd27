//! What a lesson keeps on the stage after it has happened: each node's last fault, and each client's last request. The
//! state alone shows the damage, but rarely its cause.

use quorum_kernel::{NodeId, Text, text};
use quorum_sim::{ClientCall, History, LabeledAction, ProtocolInfo};

use crate::{NodeView, Trace, answered, events::icon, manual_action::is_manual};

/// How many events back a fault still leaves a trace.
const REACH: u32 = 5_000;

/// Adds the traces to the nodes. The open step began after the event `start`.
pub fn add(nodes: &mut [NodeView], history: &History, start: u32) {
    let protocol = history.protocol();
    for index in history.index().saturating_sub(REACH) + 1..=history.index() {
        let Some(event) = history.event(history.branch(), index).filter(|event| is_manual(event)) else { continue };
        for (id, words) in effects(protocol, &event.action, index > start) {
            let marked = nodes.iter_mut().filter(|node| node.id == id);
            marked.for_each(|node| node.trace = Some(Trace { icon: icon(&event.action), words: words.clone() }));
        }
    }
    let calls = history.run().activity_log().calls();
    for node in nodes {
        node.asked = calls.iter().rfind(|call| call.client == node.id).map(|call| asked(protocol, call));
    }
}

/// The nodes on which an action leaves a trace. Crashes, pauses and cuts show by themselves, until they're repaired.
fn effects(protocol: &ProtocolInfo, action: &LabeledAction, is_in_step: bool) -> Vec<(NodeId, Text)> {
    let trace = match action {
        LabeledAction::Drop(name) => (name.to, text!("trace-dropped", name = protocol.kind_name(name.kind))),
        LabeledAction::Delay(name, _) => (name.to, text!("trace-delayed", name = protocol.kind_name(name.kind))),
        LabeledAction::Duplicate(name) => (name.to, text!("trace-copied", name = protocol.kind_name(name.kind))),
        LabeledAction::Restart(node) => (*node, text!("trace-restarted")),
        LabeledAction::Resume(node) => (*node, text!("trace-paused")),
        LabeledAction::StepClock { node, by_ms } => (*node, text!("stage-clock-jump", ms = format!("{by_ms:+}"))),
        // Lessons use the rest to get a run to its start, and that's no part of their story.
        _ if !is_in_step => return Vec::new(),
        LabeledAction::Fire { node, .. } => (*node, text!("trace-fired")),
        LabeledAction::Rejoin(node) => (*node, text!("trace-cut-off")),
        LabeledAction::Heal(ends) => return [ends.a, ends.b].map(|node| (node, text!("trace-cut-off"))).into(),
        _ => return Vec::new(),
    };
    vec![trace]
}

fn asked(protocol: &ProtocolInfo, call: &ClientCall) -> Text {
    let request = call.request.to_string();
    let call = match (protocol.meaning)(call.client, &call.request, call.reply.as_ref().map(|(_, reply)| reply)) {
        Some(meaning) => answered(request, &meaning),
        None => text!("operations-call", call = request),
    };
    text!("trace-asked", call)
}
