//! The parts of the early drafts in the lesson `invent-ring` that the correct protocol doesn't have. Each belongs to a
//! buggy variant.

use std::sync::Arc;

use quorum_common::{SmallMap, session::Serial};
use quorum_kernel::NodeId;

use super::{
    Client, HashRing, KeyCopy, Message, Nodes, Note, Outcome, View, ViewCoordinator,
    cases::{Cases, Owners},
    disk::Write,
};
use crate::Handler;

impl Handler<'_, '_, HashRing, ViewCoordinator> {
    /// Changes the members without a handover: announces the final view once, and waits for no answer.
    pub(super) fn switch_at_once(&mut self, view: View, client: NodeId, serial: Serial) {
        self.fx.force(Write::Settled { view });
        self.fx.note(Note::Settles { view });
        for node in self.config.storage().iter() {
            self.fx.send(node, Message::Announce { view });
        }
        if self.pushes(view) {
            self.tell_clients(view);
        }
        self.answer(client, serial, Outcome::Settled);
    }

    /// Whether the clients get this view without asking. They only need to hear of a handover if they take part in it.
    pub(super) fn pushes(&self, view: View) -> bool {
        let Cases { read, save, .. } = self.config.cases;
        self.config.bugs.pushes_views && !(view.is_changing() && read.is_none() && save == Some(Owners::Old))
    }

    /// Whether the current handover ends with the timer, whichever nodes are ready.
    pub(super) fn waits_for_timer(&self) -> bool {
        self.config.bugs.switches_after_pause && self.view().is_changing()
    }

    /// Ends the handover, because the keys have had enough time to arrive.
    pub(super) fn switch_after_pause(&mut self) {
        self.fx.rule("settle");
        self.settle(self.view().settled());
    }
}

impl Handler<'_, '_, HashRing, ()> {
    /// Sends the keys that it's about to delete to their new owners. Nothing confirms that they arrive.
    pub(super) fn send_dropped_keys(&mut self, view: View, keys: &[Arc<str>]) {
        let (places, before) = (&self.config.places, self.view().members);
        let mut copies: SmallMap<NodeId, Vec<KeyCopy>> = SmallMap::new();
        for (key, item) in self.disk().items.iter().filter(|(key, _)| keys.contains(key)) {
            let had: Nodes = places.owners(before, key).into_iter().collect();
            for owner in view.owners(places, key).minus(had).iter() {
                copies.entry(owner).or_default().push((key.clone(), item.clone()));
            }
        }
        for (to, items) in copies {
            self.fx.note(Note::HandsOver { to, keys: u32::try_from(items.len()).unwrap_or(u32::MAX) });
            self.fx.send(to, Message::Copy { view, items });
        }
    }

    /// Whether it rejects a request because the key has other owners. An old owner still passes during a handover.
    pub(super) fn disowns(&self, key: &str) -> bool {
        self.config.bugs.checks_owner && !self.view().owners(&self.config.places, key).has(self.id)
    }
}

impl Handler<'_, '_, HashRing, Client> {
    /// Takes the owners that haven't answered off this client's own ring, and asks the next ones. No other node hears of
    /// that, so a server that returns still serves its old values.
    pub(super) fn skip_silent_owners(&mut self) {
        let view = self.state.view;
        let silent = self.silent_owners();
        if silent.is_empty() || view.is_changing() || view.members.all_in(silent) {
            return self.send();
        }
        self.fx.rule("query");
        self.fx.note(Note::Skips { servers: silent });
        self.state.view = View { members: view.members.minus(silent), dead: view.dead.or(silent), ..view };
        self.restart_round();
    }

    /// Gives every server that counts as dead another chance.
    pub(super) fn take_back_skipped_owners(&mut self) {
        let view = self.state.view;
        if !view.is_changing() {
            self.state.view = View { members: view.members.or(view.dead), dead: Nodes::NONE, ..view };
        }
    }
}
