//! The view coordinator. It makes one membership change at a time, and makes sure that every storage node learns about
//! it.

use quorum_common::session::Serial;
use quorum_kernel::{Input, NodeId};
use serde::Serialize;

use super::{Change, Epoch, HashRing, Message, Nodes, Note, Outcome, Timer, View, disk::Write};
use crate::Handler;

/// The memory of the view coordinator, n1. After a crash, it announces the current view again.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct ViewCoordinator {
    /// The nodes that have said that they're ready in the current view.
    pub ready: Nodes,
}

impl Handler<'_, '_, HashRing, ViewCoordinator> {
    pub fn boot(&mut self) {
        if self.disk().view.is_some() && !self.config.bugs.switches_at_once {
            self.announce();
        }
    }

    /// Handles one input.
    pub fn step(&mut self, input: Input<HashRing>) {
        match input {
            Input::Message { from, message: Message::Change { serial, change } } => self.change(from, serial, change),
            // A buggy variant ends the handover after a fixed time, so it ignores Ready.
            Input::Message { message: Message::Ready { .. }, .. } if self.waits_for_timer() => {}
            Input::Message { from, message: Message::Ready { epoch } } => self.ready(from, epoch),
            Input::Timer(Timer::Resend) if self.waits_for_timer() => self.switch_after_pause(),
            Input::Timer(Timer::Resend) if self.config.bugs.announces_once => {}
            Input::Timer(Timer::Resend) => self.announce(),
            Input::Message { .. } | Input::Timer(Timer::Retry | Timer::Handoff) | Input::Request(_) => {
                unreachable!("only for other nodes")
            }
            Input::Disconnected(_) => unreachable!("these channels are not FIFO"),
        }
    }

    pub(super) fn view(&self) -> View {
        self.disk().view(self.config)
    }

    /// Handles a request for a change. A repeated request gets the same answer as before. During another change,
    /// there's no answer yet, and the client will ask again.
    fn change(&mut self, client: NodeId, serial: Serial, change: Change) {
        self.fx.rule("change");
        match self.disk().answered.get(&client) {
            Some((last, outcome)) if *last == serial => {
                let outcome = *outcome;
                return self.fx.send(client, Message::Changed { serial, outcome });
            }
            // This is a delayed duplicate, and the client has moved on to a later request.
            Some((last, _)) if *last > serial => return,
            // The request hasn't been answered yet.
            _ => {}
        }
        let mut view = self.view();
        // The current change may be waiting for a dead node, so a forced one can't wait for that.
        let is_forced = matches!(change, Change::ForceLeave(node) if !view.dead.has(node));
        // A second change would copy keys from new owners that may not have received them yet.
        if view.is_changing() && !is_forced {
            if self.config.bugs.overlaps_changes && self.disk().asked_by != Some((client, serial)) {
                view = view.settled();
            } else {
                // One change at a time. The client will ask again.
                return;
            }
        }
        match self.view_after(view, change) {
            Ok(Some(next)) if self.config.bugs.switches_at_once => self.switch_at_once(next.settled(), client, serial),
            Ok(Some(next)) => self.begin(next, client, serial, change),
            Ok(None) => self.answer(client, serial, Outcome::Settled),
            Err(outcome) => self.answer(client, serial, outcome),
        }
    }

    /// `None` if there's nothing to change.
    fn view_after(&self, view: View, change: Change) -> Result<Option<View>, Outcome> {
        let (Change::Join(node) | Change::Leave(node) | Change::ForceLeave(node)) = change;
        let members = view.settled().members;
        let is_member = view.members.has(node) || members.has(node);
        match change {
            _ if !self.config.storage().has(node) => Err(Outcome::NoSuchNode),
            Change::Join(_) => Ok((!is_member).then(|| view.changing_to(members.with(node)))),
            _ if !is_member => Ok(None),
            _ if view.members.has(node) && members.without(node).len() < self.config.replicas => Err(Outcome::TooFew),
            Change::Leave(_) => Ok(Some(view.changing_to(members.without(node)))),
            Change::ForceLeave(_) => Ok(Some(view.forcing_out(node))),
        }
    }

    fn begin(&mut self, view: View, client: NodeId, serial: Serial, change: Change) {
        // The client of an interrupted change asks again. If its joining node is the dead one, that must not start over.
        let joining = self.view().settled().members.minus(view.members);
        if let Some((client, serial)) = self.disk().asked_by.filter(|_| !joining.and(view.dead).is_empty()) {
            self.answer(client, serial, Outcome::Canceled);
        }
        self.fx.force(Write::Begun { view, client, serial });
        self.fx.note(Note::Begins { change });
        self.state.ready = Nodes::NONE;
        self.announce();
    }

    pub(super) fn answer(&mut self, client: NodeId, serial: Serial, outcome: Outcome) {
        self.fx.force(Write::Answered { client, serial, outcome });
        self.fx.send(client, Message::Changed { serial, outcome });
    }

    /// Announces the current view to every storage node that isn't ready yet, and sets a timer to repeat that.
    fn announce(&mut self) {
        self.fx.rule("announce");
        let view = self.view();
        assert!(view.is_changing() == view.epoch.is_multiple_of(2), "settled views have odd numbers");
        for node in self.config.storage().minus(self.state.ready).iter() {
            self.fx.send(node, Message::Announce { view });
        }
        // A dead node can't correct the clients that still ask it.
        if !view.dead.all_in(self.state.ready) || self.pushes(view) {
            self.tell_clients(view);
        }
        self.fx.set_timer(Timer::Resend, self.config.resend.clone());
    }

    pub(super) fn tell_clients(&mut self, view: View) {
        for client in self.config.members.client_ids() {
            self.fx.send(client, Message::Stale { view });
        }
    }

    /// A node is ready in a view. Keys only change owners once all nodes that take over keys have them. Otherwise, the
    /// old owners would drop keys that the new ones don't have yet.
    fn ready(&mut self, from: NodeId, epoch: Epoch) {
        let view = self.view();
        if epoch != view.epoch && !self.config.bugs.counts_old_ready {
            // Being ready in an earlier view says nothing about the keys that move in this one.
            return;
        }
        self.fx.rule("settle");
        self.state.ready = self.state.ready.with(from);
        let ready = self.state.ready;
        let all_have_their_keys = view.gainers(&self.config.places).all_in(ready) || self.config.bugs.switches_early;
        if view.is_changing() && all_have_their_keys {
            self.settle(view.settled());
        } else if self.config.storage().all_in(ready) {
            self.fx.cancel_timer(Timer::Resend);
        }
    }

    pub(super) fn settle(&mut self, view: View) {
        assert!(self.view().is_changing() && !view.is_changing(), "only a change in progress settles");
        let asked_by = self.disk().asked_by;
        self.fx.force(Write::Settled { view });
        self.fx.note(Note::Settles { view });
        self.state.ready = Nodes::NONE;
        self.announce();
        if let Some((client, serial)) = asked_by {
            self.fx.rule("settle");
            self.fx.send(client, Message::Changed { serial, outcome: Outcome::Settled });
        }
    }
}
