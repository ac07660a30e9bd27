//! Hinted handoff (Dynamo §4.6). A substitute keeps a value for an owner apart from its own keys, offers it to that
//! owner again and again, and only deletes it once the owner has confirmed it.

use std::sync::Arc;

use quorum_common::session::Serial;
use quorum_kernel::NodeId;

use super::{Config, Epoch, HashRing, Hint, Item, Message, Nodes, Timer, Version, View, Write, cases::Address};
use crate::Handler;

impl Hint {
    /// The nodes that have to get the value in a view. A handover only copies from owners, so it can have missed the
    /// value altogether. After a change, every owner therefore gets it. Dynamo's paper leaves this case open.
    pub(super) fn receivers(&self, config: &Config, view: View, key: &str) -> Nodes {
        match config.cases.address.unwrap_or(Address::All) {
            _ if view.epoch == self.epoch => self.owners,
            Address::Named => self.owners,
            Address::Nobody => Nodes::NONE,
            Address::First => config.places.owners(view.members, key).into_iter().take(1).collect(),
            Address::All => view.owners(&config.places, key).minus(view.dead),
        }
    }
}

impl Handler<'_, '_, HashRing, ()> {
    /// Hints are on disk, so their handoff continues after a crash.
    pub(super) fn boot(&mut self) {
        if let [_, Some(true), ..] = self.config.cases.deletes {
            self.fx.rule("hand-over");
            for (key, hint) in self.disk().hints.0.clone() {
                self.save_hint(key, hint.item, Nodes::NONE);
            }
        }
        self.plan_handoff();
    }

    /// Stores a client's value in place of an owner.
    pub(super) fn substitute(&mut self, client: NodeId, serial: Serial, owner: NodeId, key: Arc<str>, item: Item) {
        self.fx.rule("serve");
        let view = self.view();
        let had_hints = !self.disk().hints.0.is_empty();
        let (item, owners) = match self.disk().hints.0.get(&key) {
            Some(held) => (item.max(held.item.clone()), held.receivers(self.config, view, &key)),
            None => (item, Nodes::NONE),
        };
        self.save_hint(key, item, owners.with(owner));
        self.fx.send(client, Message::Stored { epoch: view.epoch, serial });
        if !had_hints {
            self.plan_handoff();
        }
    }

    /// Offers each hint to the owners that haven't confirmed it. Sending isn't enough to delete a hint, because the
    /// offer can be lost, and a write's quorum has counted this copy.
    pub(super) fn hand_off(&mut self) {
        self.fx.rule("hand-over");
        let view = self.view();
        for (key, hint) in self.disk().hints.0.clone() {
            let receivers = hint.receivers(self.config, view, &key);
            if receivers.has(self.id) {
                // A membership change has made the substitute an owner.
                self.keep(key.clone(), hint.item.clone());
            }
            let others = receivers.without(self.id);
            for owner in others.iter() {
                self.fx.send(owner, Message::Handoff { view, key: key.clone(), item: hint.item.clone() });
            }
            let [deletes_once_sent, ..] = self.config.cases.deletes;
            let unconfirmed = if deletes_once_sent == Some(true) { Nodes::NONE } else { others };
            self.save_hint(key, hint.item, unconfirmed);
        }
        self.plan_handoff();
    }

    /// An owner has this version on disk, or a newer one. A client can have replaced the hint since it was offered.
    pub(super) fn confirmed(&mut self, owner: NodeId, epoch: Epoch, key: Arc<str>, version: Version) {
        let view = self.view();
        // The hint is already deleted, or the key can have other owners by now.
        let Some(hint) = self.disk().hints.0.get(&key).filter(|_| epoch == view.epoch).cloned() else { return };
        self.fx.rule("hand-over");
        let [.., older, same] = self.config.cases.deletes;
        let is_done = if version >= hint.item.version { same.unwrap_or(true) } else { older.unwrap_or(false) };
        if is_done {
            let unconfirmed = hint.receivers(self.config, view, &key).without(owner);
            self.save_hint(key, hint.item, unconfirmed);
        }
    }

    /// Saves a hint for these owners, or deletes it if there are none. The write is forced, because a client counts the
    /// hint as a copy that survives a crash.
    fn save_hint(&mut self, key: Arc<str>, item: Item, owners: Nodes) {
        let hint = (!owners.is_empty()).then_some(Hint { item, owners, epoch: self.view().epoch });
        if hint.as_ref() != self.disk().hints.0.get(&key) {
            self.fx.force(Write::Hint { key, hint });
        }
        if self.disk().hints.0.is_empty() {
            self.fx.cancel_timer(Timer::Handoff);
        }
    }

    fn plan_handoff(&mut self) {
        if !self.disk().hints.0.is_empty() {
            self.fx.set_timer(Timer::Handoff, self.config.resend.clone());
        }
    }
}
