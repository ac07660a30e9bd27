//! Servers that take turns being away, and faults that wait for the right moment.
//!
//! Bugs in leader changes need several faults in a certain order, each at a certain moment. A server goes away when it
//! has just begun something, the others continue without it, and another one goes away when it comes back. Faults at
//! random times hardly ever hit these moments.
//!
//! That's why each fault here waits for a step with certain effects. The protocol's own handler says what a step is
//! about to do, so this code doesn't depend on any protocol.

use quorum_kernel::{Effect, NodeId, Status};

use super::{
    fault_injector::FaultInjector,
    fault_mix::FaultDraws,
    faults::{actor, writes},
};
use crate::{AnyWorld, LabeledAction, Micros, Runnable};

impl<P: Runnable> FaultInjector<P> {
    /// Makes one server go away, and brings back all servers that were away. In some runs, this waits for the next
    /// server that gets a client's request, and interrupts its work.
    pub fn take_turns(&mut self, at: Micros, server: NodeId, draws: FaultDraws) {
        // Without servers, no request is passed on.
        if draws.biased_coin(18) && !server.is_client() {
            self.interrupt_request = Some(draws);
            return;
        }
        let servers = self.run.world().members().peers();
        let present: Vec<NodeId> = servers.filter(|id| !self.is_away(*id)).collect();
        let leaving = if present.contains(&server) { Some(server) } else { draws.one_of(19, &present).copied() };
        if let Some(removal) = leaving.and_then(|leaving| self.removal(leaving, draws)) {
            self.bring_back(at, draws);
            self.follow_up(at, removal);
        }
    }

    /// Whether a server is down, or cut off from all others.
    fn is_away(&self, id: NodeId) -> bool {
        let world = self.run.world();
        let cut_off = |peer: NodeId| world.is_cut(id, peer) && world.is_cut(peer, id);
        world.status(id) == Status::Down || world.members().peers().all(|peer| peer == id || cut_off(peer))
    }

    /// Brings back all servers that are away. This has to happen before the next one is cut off, because rejoining a
    /// server heals its links to all others. Only restarts can be late.
    fn bring_back(&mut self, at: Micros, draws: FaultDraws) {
        let late = draws.roll(20, 2) * draws.roll(21, 100_000);
        let away: Vec<NodeId> = self.run.world().members().peers().filter(|id| self.is_away(*id)).collect();
        for id in away {
            match self.run.world().status(id) {
                Status::Down => self.follow_up(at + late, LabeledAction::Restart(id)),
                _ => self.follow_up(at, LabeledAction::Rejoin(id)),
            }
        }
    }

    /// How a server goes away: it crashes, or it's cut off.
    fn removal(&self, server: NodeId, draws: FaultDraws) -> Option<LabeledAction<P>> {
        let (fault_model, cut_off) = (self.fault_model, draws.biased_coin(22));
        if fault_model.loss && (cut_off || !fault_model.crash) {
            return Some(LabeledAction::Isolate(server));
        }
        fault_model.crash.then_some(LabeledAction::Crash { node: server, keep: 0 })
    }

    /// If a fault has been waiting for this step, returns the action to perform instead.
    pub fn waiting_fault(&mut self, at: Micros, step: &LabeledAction<P>) -> Option<LabeledAction<P>> {
        let members = self.run.world().members();
        if let LabeledAction::Deliver(name) = step {
            if members.is_peer(name.from)
                && members.is_peer(name.to)
                && let Some(by) = self.delay_next.take()
            {
                return Some(LabeledAction::Delay(*name, by));
            }
            if self.drop_next_to.take_if(|client| *client == name.to).is_some() {
                return Some(LabeledAction::Drop(*name));
            }
        }
        if self.crash_between_writes.is_none() && self.interrupt_request.is_none()
            || !actor(step).is_some_and(|node| members.is_peer(node))
        {
            return None;
        }
        let effects = self.run.preview_effects(at, step)?;
        self.try_crash_between_writes(at, step, &effects).or_else(|| self.try_interrupt_request(at, step, &effects))
    }

    /// If this fault is waiting: a crash between two writes of a step, so that only some of them are on disk.
    fn try_crash_between_writes(
        &mut self,
        at: Micros,
        step: &LabeledAction<P>,
        effects: &[Effect<P>],
    ) -> Option<LabeledAction<P>> {
        let draws = self.crash_between_writes?;
        let writes = writes(effects);
        let (_, between) = writes.split_last()?;
        let after = *draws.one_of(23, between)?;
        self.crash_between_writes = None;
        let crash = LabeledAction::CrashDuring { step: Box::new(step.clone()), after, keep: 0 };
        self.maybe_back_soon(at, &crash, draws);
        Some(crash)
    }

    /// If this fault is waiting: the server that passes on a client's request goes away, and the servers that were away
    /// come back.
    ///
    /// It either crashes in the middle of the step or is cut off. The cut comes right after the step, before any other
    /// server gets the message, or a bit later, when some have.
    fn try_interrupt_request(
        &mut self,
        at: Micros,
        step: &LabeledAction<P>,
        effects: &[Effect<P>],
    ) -> Option<LabeledAction<P>> {
        let (draws, fault_model) = (self.interrupt_request?, self.fault_model);
        let server = step.flight().filter(|name| name.from.is_client())?.to;
        if !effects.iter().any(|effect| matches!(effect, Effect::Send { to, .. } if !to.is_client())) {
            return None;
        }
        let request_draws = self.next_draws(draws.seed);
        self.interrupt_request = request_draws.biased_coin(18).then_some(request_draws);
        if fault_model.crash && (!fault_model.loss || draws.roll(22, 3) == 0) {
            self.bring_back(at + 1, draws);
            let after = u32::try_from(draws.roll(29, effects.len() as u64 + 1)).ok()?;
            return Some(LabeledAction::CrashDuring { step: Box::new(step.clone()), after, keep: 0 });
        }
        let heard_by_some = draws.roll(24, 3) == 0;
        let goes_at = at + 1 + if heard_by_some { draws.roll(25, 20_000) } else { 0 };
        self.bring_back(goes_at, draws);
        self.follow_up(goes_at, LabeledAction::Isolate(server));
        None
    }
}
