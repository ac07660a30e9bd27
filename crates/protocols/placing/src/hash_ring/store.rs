//! A storage node. It stores keys, hands them over when they get new owners, and rejects requests from clients with an
//! older view. Everything it knows is on disk.

use std::sync::Arc;

use quorum_common::session::Serial;
use quorum_kernel::{Input, NodeId};

use super::{HashRing, Item, KeyCopy, Message, Note, Timer, VIEW_COORDINATOR, View, disk::Write, places};
use crate::Handler;

impl Handler<'_, '_, HashRing, ()> {
    /// Handles one input.
    pub fn step(&mut self, input: Input<HashRing>) {
        match input {
            Input::Message { from, message } => self.message(from, message),
            Input::Timer(Timer::Handoff) => self.hand_off(),
            Input::Timer(_) | Input::Request(_) => unreachable!("only for other nodes"),
            Input::Disconnected(_) => unreachable!("these channels are not FIFO"),
        }
    }

    fn message(&mut self, from: NodeId, message: Message) {
        match message {
            Message::Query { view, serial, key } => self.query(from, view, serial, &key),
            Message::Store { view, serial, key, item } => self.store(from, view, serial, key, item),
            Message::Announce { view } => self.announce(view),
            Message::Pull { view } => self.pull(from, view),
            Message::Copy { view, items } => self.copy(from, view, items),
            Message::StoreFor { view, serial, owner, key, item } => {
                if self.serves(from, view, &key) {
                    self.substitute(from, serial, owner, key, item);
                }
            }
            Message::Handoff { view, key, item } => self.handoff(from, view, key, item),
            Message::Taken { epoch, key, version } => self.confirmed(from, epoch, key, version),
            // An owner has rejected a handoff. The next one uses this view.
            Message::Stale { view } => drop(self.learn(view)),
            _ => unreachable!("only for other nodes"),
        }
    }

    pub(super) fn view(&self) -> View {
        self.disk().view(self.config)
    }

    // Clients' requests.

    /// Whether to serve a request from a client with this view. If the client's view is older, it gets the newer one
    /// instead. If it's newer, this node switches to it. (In Dynamo §4.8.1, views spread by gossip.)
    fn serves(&mut self, client: NodeId, theirs: View, key: &str) -> bool {
        self.learn(theirs);
        let ours = self.view();
        // A write from an older view could arrive after the handover, and the key's new owner would never get it.
        let serves = self.config.serves(theirs.epoch, ours.epoch) && !self.disowns(key);
        if !serves {
            self.fx.rule("reject");
            self.fx.note(Note::Rejected { client, epoch: theirs.epoch });
            self.fx.send(client, Message::Stale { view: ours });
        }
        serves
    }

    fn query(&mut self, client: NodeId, view: View, serial: Serial, key: &str) {
        if self.serves(client, view, key) {
            self.fx.rule("serve");
            let item = self.disk().copies(key).max().cloned();
            self.fx.send(client, Message::Value { epoch: view.epoch, serial, item });
        }
    }

    fn store(&mut self, client: NodeId, view: View, serial: Serial, key: Arc<str>, item: Item) {
        if self.serves(client, view, &key) {
            self.fx.rule("serve");
            self.keep(key, item);
            self.fx.send(client, Message::Stored { epoch: view.epoch, serial });
        }
    }

    /// An owner treats a substitute's value like a client's (Dynamo §4.6).
    fn handoff(&mut self, substitute: NodeId, view: View, key: Arc<str>, item: Item) {
        if self.serves(substitute, view, &key) {
            self.fx.rule("serve");
            let version = item.version;
            self.keep(key.clone(), item);
            self.fx.send(substitute, Message::Taken { epoch: view.epoch, key, version });
        }
    }

    /// An older or repeated value isn't saved. It can still be acknowledged, because the node has one that's at least
    /// as new.
    pub(super) fn keep(&mut self, key: Arc<str>, item: Item) {
        if self.is_newer(&key, &item) {
            // The write is forced, because the client counts the acknowledgement as a copy that survives a crash.
            let write = Write::Item { key, item };
            if self.config.bugs.acks_before_saving { self.fx.write(write) } else { self.fx.force(write) }
        }
    }

    /// Whether a value replaces the one that this node has.
    fn is_newer(&self, key: &str, item: &Item) -> bool {
        let Some(held) = self.disk().items.get(key) else { return true };
        let (new, old) = (item.version, held.version);
        let has_later_writer = (new.client, new.boot) > (old.client, old.boot);
        self.config.cases.replaces(new.number.cmp(&old.number), has_later_writer).unwrap_or(new > old)
    }

    // Views.

    /// Switches to a view if it's newer, and returns whether it was. From then on, the node serves no request from an
    /// older view. The handover depends on that: the copies that it sends now contain everything that it ever
    /// acknowledged in the older view.
    fn learn(&mut self, view: View) -> bool {
        let is_newer = view.epoch > self.view().epoch;
        if is_newer {
            self.adopt(view);
        }
        is_newer
    }

    fn adopt(&mut self, view: View) {
        self.fx.rule("adopt");
        assert!(view.epoch > self.view().epoch, "a node only moves to newer views");
        let bugs = self.config.bugs;
        let not_ours = |key: &&Arc<str>| !view.owners(&self.config.places, key).has(self.id) && !bugs.keeps_old_keys;
        let drops: Vec<Arc<str>> = self.disk().items.keys().filter(not_ours).cloned().collect();
        if bugs.sends_dropped_keys {
            self.send_dropped_keys(view, &drops);
        }
        let dropped = u32::try_from(drops.len()).unwrap_or(u32::MAX);
        // The view is forced, or a crash could make the node serve the old view again after its handover.
        let write = Write::View { view, drops };
        if bugs.forgets_views {
            self.fx.write(write);
        } else {
            self.fx.force(write);
        }
        self.fx.note(Note::Adopted { view, drops: dropped });
        for receiver in view.receivers(&self.config.places, self.id).iter() {
            self.hand_over(view, receiver);
        }
        self.report();
    }

    /// The coordinator announces a view. If the node already uses this view, the coordinator hasn't heard that it's
    /// ready. Either that message was lost, or the node is still waiting for keys.
    fn announce(&mut self, view: View) {
        if self.learn(view) {
            // Adopting the view has already sent the copies, and Ready if the node has its keys.
            return;
        }
        if view.epoch != self.view().epoch {
            // This is a delayed announcement of an older view.
            return;
        }
        if self.is_ready() {
            self.report();
        } else if !self.config.bugs.never_asks_for_copies {
            self.fx.rule("take-over");
            let silent = view.sources(&self.config.places, self.id).minus(self.disk().heard);
            for source in silent.iter() {
                self.fx.send(source, Message::Pull { view });
            }
        }
    }

    /// Whether it has all keys that it takes over. One previous owner's copy isn't always enough, because a write only
    /// has to reach a majority of them.
    fn is_ready(&self) -> bool {
        let heard = self.disk().heard;
        self.view().has_all(&self.config.places, self.id, heard)
            || (self.config.bugs.trusts_one_copy && !heard.is_empty())
    }

    fn report(&mut self) {
        if self.is_ready() && !self.config.bugs.switches_at_once {
            let epoch = self.view().epoch;
            self.fx.rule("take-over");
            self.fx.send(VIEW_COORDINATOR, Message::Ready { epoch });
        }
    }

    // Handing keys over.

    fn pull(&mut self, gainer: NodeId, view: View) {
        // If the node only switches to this view now, it has just sent copies to all new owners. A Pull from an older
        // view needs no answer, because that handover has ended or was replaced.
        if !self.learn(view) && view.epoch == self.view().epoch {
            self.hand_over(view, gainer);
        }
    }

    /// Sends a node the keys that it takes over, and no others. A key that's left out can be lost, because this node
    /// can drop it once the change has settled.
    fn hand_over(&mut self, view: View, gainer: NodeId) {
        self.fx.rule("hand-over");
        assert!(view.epoch == self.view().epoch, "a node stops serving the old view before it hands keys over");
        let items: Vec<KeyCopy> = self
            .disk()
            .items
            .iter()
            .filter(|(key, _)| view.gains(&self.config.places, gainer, key) && !self.forgets(view, key))
            .map(|(key, item)| (key.clone(), item.clone()))
            .collect();
        self.fx.note(Note::HandsOver { to: gainer, keys: u32::try_from(items.len()).unwrap_or(u32::MAX) });
        self.fx.send(gainer, Message::Copy { view, items });
    }

    /// Whether a buggy variant forgets to hand over a key, because it's exactly at the end of its range.
    fn forgets(&self, view: View, key: &str) -> bool {
        let ends = view.next.map_or(&[][..], |next| self.config.places.points(next));
        self.config.bugs.drops_boundary && ends.iter().any(|point| point.at == places::place(key))
    }

    /// Stores the received values that are newer than the node's own. Clients may have written newer ones in the
    /// meantime.
    fn copy(&mut self, from: NodeId, view: View, items: Vec<KeyCopy>) {
        self.learn(view);
        if view.epoch != self.view().epoch || self.disk().heard.has(from) {
            // The copy is from an earlier handover, or it's a duplicate.
            return;
        }
        let wins = |(key, item): &KeyCopy| self.config.bugs.copy_overwrites || self.is_newer(key, item);
        let newer: Vec<KeyCopy> = items.into_iter().filter(wins).collect();
        let was_ready = self.is_ready();
        self.fx.rule("take-over");
        self.fx.note(Note::TakesOver { from, keys: u32::try_from(newer.len()).unwrap_or(u32::MAX) });
        self.fx.force(Write::Copied { from, items: newer });
        if !was_ready && self.is_ready() {
            self.fx.note(Note::HasAll { epoch: view.epoch });
            self.report();
        }
    }
}
