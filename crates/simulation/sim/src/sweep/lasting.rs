//! One fault strikes and isn't repaired, while clients keep sending requests. All of them have to get their work done.

use quorum_kernel::{FaultModel, LastingFault, Mode, NodeId, TraceEvent, text};

use super::{
    fault_injector::{FaultInjector, RECOVERY_US, Violation},
    fault_mix::FaultDraws,
};
use crate::{AnyWorld, EnduranceInfo, LabeledAction, LinkEnds, Micros, Origin, Runnable};

/// How long messages take for a protocol that works on any network. It's several times any fixed timeout.
const ANY_LATENCY_MS: u32 = 1_500;
/// After earlier faults, the cluster gets this long to spread the news of its recovery.
const REST_US: Micros = 1_000_000;
/// The fault strikes within this time, so that requests are at any stage.
const STRIKE_US: Micros = 1_000_000;
/// The longest time between an answer and the client's next request.
const PAUSE_US: Micros = 200_000;

/// All faults that can last in a cluster, whether or not the protocol survives them.
pub(super) fn faults<P: Runnable>(world: &P::World, endurance: &EnduranceInfo<P>) -> Vec<LastingFault> {
    use LastingFault::{Cut, Dead, Deaf, Mute, NewDisk, Slow};
    let members = world.members();
    let mut faults = vec![Slow(endurance.latency_ms.unwrap_or(ANY_LATENCY_MS))];
    for id in members.peers().filter(|id| !world.starts_down(*id)) {
        faults.extend([Dead(id), Deaf(id), Mute(id), NewDisk(id)]);
    }
    for (from, to) in members.pairs() {
        if from < to && members.are_linked(from, to) {
            faults.extend([Cut { from, to, both: true }, Cut { from, to, both: false }]);
            faults.push(Cut { from: to, to: from, both: false });
        }
    }
    faults
}

/// Picks one of the faults that the protocol has to survive. Each kind is equally likely.
pub(super) fn draw_fault<P: Runnable>(
    world: &P::World,
    endurance: &EnduranceInfo<P>,
    seed: u64,
) -> Option<LastingFault> {
    let (mut faults, draws) = (faults(world, endurance), FaultDraws::lasting(seed, 0));
    faults.retain(|fault| world.limit(*fault).is_none());
    let mut kinds = Vec::from(LastingFault::KINDS);
    kinds.retain(|kind| faults.iter().any(|fault| fault.kind() == *kind));
    let kind = draws.one_of(1, &kinds)?;
    faults.retain(|fault| fault.kind() == *kind);
    draws.one_of(2, &faults).copied()
}

/// Adds a fault to a fault model. One new disk counts as a crash: a protocol that survives it keeps its guarantees,
/// although it can't survive the loss of all disks.
pub(super) fn allowing(fault_model: FaultModel, fault: LastingFault) -> FaultModel {
    match fault {
        LastingFault::Dead(_) | LastingFault::NewDisk(_) => FaultModel { crash: true, ..fault_model },
        _ => FaultModel { loss: true, ..fault_model },
    }
}

/// A client that works through the protocol's list of requests.
struct User {
    client: NodeId,
    /// How many of its requests have succeeded.
    served: usize,
    /// The same at the first request that it sent after the fault.
    served_before: Option<usize>,
    /// When it sends its next request, unless it's waiting for an answer.
    sends_at: Option<Micros>,
}

impl User {
    fn request(&self, requests: &[&'static str]) -> &'static str {
        requests[self.served % requests.len()]
    }

    fn is_done(&self, requests: &[&str]) -> bool {
        self.served_before.is_some_and(|before| self.served >= before + requests.len())
    }
}

impl<P: Runnable> FaultInjector<P> {
    /// Continues the run with a fault that lasts. Returns the first violation, and leaves the run at that point.
    pub fn outlast(&mut self, fault: LastingFault, seed: u64) -> Option<Violation> {
        let endurance = self.run.protocol().endurance.as_ref()?;
        // Growing timeouts take many round trips to catch up with a slow network.
        let patience = RECOVERY_US + if let LastingFault::Slow(ms) = fault { u64::from(ms) * 100_000 } else { 0 };
        let missing = |injector: &Self| injector.missing_property(endurance).or_else(|| injector.unanswered());
        self.serve_users(fault, endurance, seed, patience)
            .or_else(|| self.wait_until(self.run.now() + patience, missing))
            .or_else(|| self.repair(patience))
    }

    /// A property that has to become true without repairs, but isn't yet.
    fn missing_property(&self, endurance: &EnduranceInfo<P>) -> Option<Violation> {
        self.broken(|property| property.mode == Mode::Eventually && !endurance.after_repairs.contains(&property.id))
    }

    /// Runs until each client has got every request done after the fault. Those that are done keep the cluster busy.
    fn serve_users(
        &mut self,
        fault: LastingFault,
        endurance: &EnduranceInfo<P>,
        seed: u64,
        patience: Micros,
    ) -> Option<Violation> {
        let mut ordinals = 1..;
        let mut delay = |most: Micros| FaultDraws::lasting(seed, ordinals.next().unwrap_or(0)).roll(0, most);
        let start = if self.events.is_empty() { 0 } else { self.run.now() + REST_US };
        let requests = endurance.requests;
        let strikes_at = start + delay(STRIKE_US);
        let mut plan = self.actions_of(fault, strikes_at, delay(STRIKE_US));
        let clients = self.run.world().members().client_ids().filter(|client| fault.unreachable() != Some(*client));
        let user = |client| User { client, served: 0, served_before: None, sends_at: Some(start + delay(STRIKE_US)) };
        let mut users: Vec<User> = clients.map(user).collect();
        while let Some(behind) = users.iter().find(|user| !user.is_done(requests)) {
            let stuck = (behind.client, behind.request(requests));
            let (planned, due) = (plan.last().map(|(at, _)| *at), self.run.next_due());
            let times = users.iter().map(|user| user.sends_at).chain([planned, due.as_ref().map(|(at, ..)| *at)]);
            let Some(at) = times.flatten().min().filter(|at| *at < strikes_at + patience && !self.is_cut_short())
            else {
                let (client, request) = stuck;
                return self
                    .missing_property(endurance)
                    .or(Some((crate::REQUESTS_ANSWERED, text!("sweep-stuck", client, request))));
            };
            let (action, origin) = if let Some((_, action)) = plan.pop_if(|(planned, _)| *planned == at) {
                (action, Origin::Manual)
            } else if let Some(user) = users.iter_mut().find(|user| user.sends_at == Some(at)) {
                user.sends_at = None;
                user.served_before = user.served_before.or(plan.is_empty().then_some(user.served));
                let request = self.run.protocol().parse_request(user.request(requests));
                (
                    LabeledAction::Invoke { client: user.client, request: request.expect("a valid request") },
                    Origin::Manual,
                )
            } else {
                due.map(|(_, action, origin)| (action, origin)).expect("nothing else happens at that time")
            };
            if let Some(violation) = self.perform(at, action, origin) {
                return Some(violation);
            }
            if let Some((client, has_failed)) = answer(&self.trace.happened, endurance)
                && let Some(user) = users.iter_mut().find(|user| user.client == client)
            {
                user.served += usize::from(!has_failed);
                user.sends_at = Some(at + 1 + delay(PAUSE_US));
            }
        }
        None
    }

    /// The actions that cause a fault, with their times. The first one comes last.
    fn actions_of(&self, fault: LastingFault, at: Micros, downtime: Micros) -> Vec<(Micros, LabeledAction<P>)> {
        let members = self.run.world().members();
        let others = |id: NodeId| members.iter().filter(move |other| *other != id && members.are_linked(id, *other));
        let cut = |a, b, both| (at, LabeledAction::Cut(LinkEnds { a, b, both }));
        match fault {
            LastingFault::Dead(node) => vec![(at, LabeledAction::Crash { node, keep: 0 })],
            LastingFault::Deaf(id) => others(id).map(|other| cut(other, id, false)).collect(),
            LastingFault::Mute(id) => others(id).map(|other| cut(id, other, false)).collect(),
            LastingFault::NewDisk(id) => {
                vec![(at + downtime, LabeledAction::Restart(id)), (at, LabeledAction::Wipe(id))]
            }
            LastingFault::Cut { from, to, both } => vec![cut(from, to, both)],
            // It's a part of the scenario.
            LastingFault::Slow(_) => Vec::new(),
        }
    }
}

/// The client that got an answer in this step, and whether its request has failed.
fn answer<P: Runnable>(happened: &[TraceEvent<P>], endurance: &EnduranceInfo<P>) -> Option<(NodeId, bool)> {
    let gives_up =
        |event: &TraceEvent<P>| matches!(event, TraceEvent::Noted { note, .. } if (endurance.gives_up)(note));
    happened.iter().find_map(|event| {
        let TraceEvent::Replied { client, reply } = event else { return None };
        Some((*client, (endurance.is_error)(reply) || happened.iter().any(gives_up)))
    })
}
