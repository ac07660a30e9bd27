//! Finds the actions with which a client's request reaches a server that the reader has chosen.

use quorum_kernel::{NodeId, Trace};
use quorum_sim::{FlightName, History, LabeledAction, Origin};

use crate::{Fate, FlightView};

/// For each client and each sample request that can reach the server, the labels of the actions that take it there.
pub fn to_server(history: &History, server: NodeId) -> Vec<Vec<String>> {
    let (world, mut all) = (history.run().world(), Vec::new());
    for client in world.members().client_ids().filter(|_| !server.is_client()) {
        for request in world.sample_requests() {
            all.extend(hand_over(history, client, request, server));
        }
    }
    all
}

/// The client stays the real one. So its letters to other servers are lost and it times out, until it tries this one.
fn hand_over(history: &History, client: NodeId, request: &str, server: NodeId) -> Option<Vec<String>> {
    let (before, protocol) = (history.run(), history.protocol());
    let (mut run, mut labels, mut first_kind) = (before.clone(), Vec::new(), None);
    let mut actions = vec![protocol.parse(&format!("invoke {client} {request}")).ok()?];
    for _ in 0..=before.world().members().servers {
        for action in actions.drain(..) {
            run.perform(history.at(), &action, Origin::Manual, &mut Trace::default()).ok()?;
            labels.push(protocol.label(&action));
            if matches!(action, LabeledAction::Deliver(_)) {
                return Some(labels);
            }
        }
        let is_new = |name: &FlightName| before.flights().all(|old| old.name != *name);
        let letters = Vec::from_iter(run.flights().map(|flight| flight.name).filter(is_new));
        // A client that sends nothing is busy with an earlier request, or has given this one up.
        let kind = *first_kind.get_or_insert(letters.first()?.kind);
        if let Some(letter) = letters.iter().find(|letter| (letter.to, letter.kind) == (server, kind)) {
            actions.push(LabeledAction::Deliver(*letter));
            continue;
        }
        let old_timers = before.timers(client);
        let timers = run.timers(client).into_iter().filter(|timer| !old_timers.contains(timer));
        let (timer, ..) = timers.min_by_key(|(.., due)| *due)?;
        actions.extend(letters.into_iter().map(LabeledAction::Drop));
        actions.push(LabeledAction::Fire { node: client, timer });
    }
    None
}

/// Leaves out the letters that such a request has lost on its way. One that the reader has only just dropped stays.
pub fn hide_detours(history: &History, flights: &mut Vec<FlightView>) {
    let last = history.event(history.branch(), history.index());
    if !last.is_some_and(|event| matches!(event.action, LabeledAction::Drop(_))) {
        flights
            .retain(|it| !(it.from.is_client() && matches!(it.fate, Fate::Lost { at_us, .. } if at_us == it.sent_us)));
    }
}
