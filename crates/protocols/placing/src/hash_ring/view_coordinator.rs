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
        if self.disk().view.is_some() {
            self.announce();
        }
    }

    /// Handles one input.
    pub fn step(&mut self, input: Input<HashRing>) {
        match input {
            Input::Message { from, message: Message::Change { serial, change } } => self.change(from, serial, change),
            Input::Message { from, message: Message::Ready { epoch } } => self.ready(from, epoch),
            Input::Timer(Timer::Resend) => self.announce(),
            Input::Message { .. } | Input::Timer(Timer::Retry) | Input::Request(_) => {
                unreachable!("only for other nodes")
            }
            Input::Disconnected(_) => unreachable!("these channels are not FIFO"),
        }
    }

    fn view(&self) -> View {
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
            Some((last, _)) if *last > serial => return,
            _ => {}
        }
        let view = self.view();
        if view.is_changing() {
            return;
        }
        match self.members_after(view.members, change) {
            Ok(next) if next != view.members => {
                let view = view.changing_to(next);
                self.fx.force(Write::Begun { view, client, serial });
                self.fx.note(Note::Begins { change });
                self.state.ready = Nodes::NONE;
                self.announce();
            }
            Ok(_) => self.answer(client, serial, Outcome::Settled),
            Err(outcome) => self.answer(client, serial, outcome),
        }
    }

    fn members_after(&self, members: Nodes, change: Change) -> Result<Nodes, Outcome> {
        let (Change::Join(node) | Change::Leave(node)) = change;
        match change {
            _ if !self.config.storage().has(node) => Err(Outcome::NoSuchNode),
            Change::Join(_) => Ok(members.with(node)),
            Change::Leave(_) if members.has(node) && members.len() <= self.config.replicas => Err(Outcome::TooFew),
            Change::Leave(_) => Ok(members.without(node)),
        }
    }

    fn answer(&mut self, client: NodeId, serial: Serial, outcome: Outcome) {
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
        self.fx.set_timer(Timer::Resend, self.config.resend.clone());
    }

    /// A node is ready in a view. Keys only change owners once all nodes that take over keys have them.
    fn ready(&mut self, from: NodeId, epoch: Epoch) {
        let view = self.view();
        if epoch != view.epoch {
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

    fn settle(&mut self, view: View) {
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
