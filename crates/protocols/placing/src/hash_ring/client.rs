//! A client. It finds a key's owners by its own view, which can be old, and coordinates its reads and writes itself
//! (Dynamo §6.4, client-driven coordination).
//!
//! A read or write has two rounds of messages to the key's owners, and each round needs a quorum. This is the algorithm
//! of Attiya, Bar-Noy and Dolev, “Sharing memory robustly in message-passing systems”, 1995, for several writers. In
//! the first round, the client asks the owners for their values and finds the newest version. In the second round, a
//! write stores its value with a higher version. A read stores the value it found, so that no later read returns an
//! older one. It can skip this round if a quorum already has the value. Both rounds can be repeated without harm.

use std::{cmp::Ordering, collections::VecDeque};

use quorum_common::{if_used::IfUsed, session::Serial};
use quorum_kernel::{Input, NodeId};
use serde::Serialize;

use super::{
    Config, Epoch, HashRing, Item, Message, Nodes, Note, Outcome, Reply, Request, Timer, VIEW_COORDINATOR, Version,
    View,
};
use crate::Handler;

/// A client's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Client {
    pub serial: Serial,
    pub view: View,
    pub call: Option<Call>,
    /// Requests to start after the current one, oldest first.
    pub queue: VecDeque<Request>,
    /// The latest answer.
    pub last_answer: Option<Reply>,
    /// The current request's substitutes, each with its owner. A node only stands in for one, so that two
    /// acknowledgements mean two disks.
    #[serde(skip_serializing_if = "IfUsed::is_unused")]
    pub substitutes: IfUsed<Vec<(NodeId, NodeId)>>,
    /// The number of its last version. A sloppy quorum can miss that version, which mustn't be used twice.
    #[serde(skip_serializing_if = "IfUsed::is_unused")]
    pub last_number: IfUsed<u32>,
}

/// A request in progress.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Call {
    pub request: Request,
    pub phase: Phase,
}

/// How far a request has got.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Phase {
    /// First round: the client asks the owners for their values.
    Querying {
        /// The owners that have answered.
        heard: Nodes,
        /// The owners that have the newest value found so far.
        holding: Nodes,
        /// The newest value found so far.
        found: Option<Item>,
    },
    /// Second round: the client stores a value on the owners.
    Storing { item: Item, holding: Nodes },
    /// The client waits for the view coordinator to change the members.
    Changing,
}

const QUERYING: Phase = Phase::Querying { heard: Nodes::NONE, holding: Nodes::NONE, found: None };

impl Client {
    /// A client that has just booted. `boot` counts its boots, from 1. It knows the view from the start of the run.
    pub fn new(config: &Config, boot: u32) -> Self {
        let serial = Serial { boot, number: 0 };
        let (substitutes, last_number) = Default::default();
        let view = config.first_view();
        Self { serial, view, call: None, queue: VecDeque::new(), last_answer: None, substitutes, last_number }
    }

    /// How many of its requests have been answered since it booted.
    pub fn answered(&self) -> u32 {
        self.serial.number - u32::from(self.call.is_some())
    }
}

impl Handler<'_, '_, HashRing, Client> {
    /// Handles one input.
    pub fn step(&mut self, input: Input<HashRing>) {
        match input {
            Input::Request(request) if self.state.call.is_some() => {
                self.fx.rule("client");
                self.state.queue.push_back(request);
            }
            Input::Request(request) => self.begin(request),
            Input::Message { from, message } => self.message(from, message),
            Input::Timer(Timer::Retry) if self.config.bugs.skips_silent => self.skip_silent_owners(),
            Input::Timer(Timer::Retry) if self.config.bugs.never_retries => self.fx.rule("client"),
            Input::Timer(Timer::Retry) => self.retry(),
            Input::Timer(Timer::Resend | Timer::Handoff) => unreachable!("only for servers"),
            Input::Disconnected(_) => unreachable!("these channels are not FIFO"),
        }
    }

    fn message(&mut self, from: NodeId, message: Message) {
        match message {
            Message::Value { epoch, serial, item } if self.waits_for(serial, epoch) => self.value(from, item),
            Message::Stored { epoch, serial } if self.waits_for(serial, epoch) => self.stored(from),
            // An answer to an earlier request, or from an earlier view, doesn't count toward this quorum.
            Message::Value { .. } | Message::Stored { .. } => {}
            Message::Stale { view } => self.corrected(from, view),
            Message::Changed { serial, outcome } => self.changed(serial, outcome),
            _ => unreachable!("a client is sent answers only"),
        }
    }

    /// Whether an answer belongs to the current request and view. A quorum only counts answers from the same view. An
    /// answer to an earlier request can be about another key, or older than a write that has finished since.
    fn waits_for(&self, serial: Serial, epoch: Epoch) -> bool {
        (serial == self.state.serial || self.config.bugs.counts_old_answers) && epoch == self.state.view.epoch
    }

    fn begin(&mut self, request: Request) {
        self.fx.rule("client");
        if self.config.bugs.skips_silent {
            self.take_back_skipped_owners();
        }
        self.state.serial.number += 1;
        self.state.substitutes.0.clear();
        let phase = if let Request::Change(_) = request {
            Phase::Changing
        } else {
            self.fx.note(Note::Began { request: request.clone() });
            QUERYING
        };
        self.state.call = Some(Call { request, phase });
        self.send();
    }

    /// Sends the current round's message to every owner that hasn't answered yet, and to its substitutes.
    pub(super) fn send(&mut self) {
        let view = self.state.view;
        let serial = self.state.serial;
        // Without a request in progress, there's nothing to send.
        let Some(Call { request, phase }) = &self.state.call else { return };
        self.fx.rule(match phase {
            Phase::Querying { .. } => "query",
            Phase::Storing { .. } => "store",
            Phase::Changing => "client",
        });
        match (request, phase) {
            (Request::Change(change), _) => self.fx.send(VIEW_COORDINATOR, Message::Change { serial, change: *change }),
            (Request::Put { key, .. } | Request::Get { key }, Phase::Querying { heard, .. }) => {
                for owner in self.query_view(request).owners(&self.config.places, key).minus(*heard).iter() {
                    self.fx.send(owner, Message::Query { view, serial, key: key.clone() });
                }
                for (substitute, _) in self.awaited_substitutes() {
                    self.fx.send(substitute, Message::Query { view, serial, key: key.clone() });
                }
            }
            (Request::Put { key, .. } | Request::Get { key }, Phase::Storing { item, holding }) => {
                for owner in self.write_view().owners(&self.config.places, key).minus(*holding).iter() {
                    self.fx.send(owner, Message::Store { view, serial, key: key.clone(), item: item.clone() });
                }
                for (substitute, owner) in self.awaited_substitutes() {
                    let (key, item) = (key.clone(), item.clone());
                    self.fx.send(substitute, Message::StoreFor { view, serial, owner, key, item });
                }
            }
            (_, Phase::Changing) => unreachable!("only for membership changes"),
        }
        self.fx.set_timer(Timer::Retry, self.config.retry.clone());
    }

    /// The owners that haven't answered in the current round.
    pub(super) fn silent_owners(&self) -> Nodes {
        let Some(Call { request, phase }) = &self.state.call else { return Nodes::NONE };
        match (request.key(), phase) {
            (Some(key), Phase::Querying { heard: answered, .. } | Phase::Storing { holding: answered, .. }) => {
                self.state.view.owners(&self.config.places, key).minus(*answered)
            }
            _ => Nodes::NONE,
        }
    }

    /// The view whose owners have to store a value. While keys are being handed over, that includes both the current
    /// owners, which answer until the handover ends, and the next ones, which answer afterwards.
    fn write_view(&self) -> View {
        self.state.view.narrowed(self.config.cases.save)
    }

    /// The same for the first round.
    fn query_view(&self, request: &Request) -> View {
        let cases = self.config.cases;
        self.state.view.narrowed(if matches!(request, Request::Get { .. }) { cases.read } else { cases.look })
    }

    /// First round: an owner answers with its value. A substitute's answer counts for its owner, but not as that
    /// owner's copy, because the hint can be for another one.
    pub(super) fn value(&mut self, from: NodeId, item: Option<Item>) {
        self.fx.rule("query");
        let owner = self.state.owner_behind(from);
        let Some(Call { request, phase: Phase::Querying { heard, holding, found } }) = &mut self.state.call else {
            // This answer is late: a quorum has already ended the first round.
            return;
        };
        *heard = heard.with(owner);
        // A missing value is older than any other.
        let version = |item: &Option<Item>| item.as_ref().map(|item| item.version);
        match version(&item).cmp(&version(found)) {
            // This owner is behind. It counts as an answer, but not as a copy of the newest value.
            Ordering::Less => {}
            Ordering::Equal => *holding = holding.with(from),
            Ordering::Greater => {
                *holding = Nodes::NONE.with(from);
                *found = item;
            }
        }
        let heard = *heard;
        let holding = *holding;
        let found = found.clone();
        let request = request.clone();
        // Only reads and writes have rounds, and they always have a key.
        let Some(key) = request.key() else { return };
        let view = self.query_view(&request);
        let guesses = self.config.bugs.guesses_version && matches!(request, Request::Put { .. });
        if !view.is_quorum(&self.config.places, key, heard) && !guesses {
            // The owners that haven't answered could have a newer value.
            return;
        }
        match (&request, found) {
            (Request::Put { value, .. }, found) => {
                // The new version has to be the highest, or owners would acknowledge the write and keep the old value.
                let number = found.map_or(0, |item| item.version.number).max(self.state.last_number.0) + 1;
                if self.config.sloppy {
                    self.state.last_number.0 = number;
                }
                // Without the boot count, a restarted client could give the same version to another value.
                let boot = if self.config.bugs.reuses_versions { 1 } else { self.state.serial.boot };
                let version = Version { number, client: self.id, boot };
                self.store(Item { version, value: value.clone() }, Nodes::NONE);
            }
            (_, None) => self.finish(None),
            (_, Some(item)) if view.is_quorum(&self.config.places, key, holding) => self.finish(Some(item)),
            (_, Some(item)) if self.config.bugs.skips_read_repair => self.finish(Some(item)),
            // Until a quorum has the value, a later read could miss it and return an older one.
            (_, Some(item)) => self.store(item, holding),
        }
    }

    fn store(&mut self, item: Item, holding: Nodes) {
        if let Some(call) = &mut self.state.call {
            call.phase = Phase::Storing { item, holding };
        }
        self.send();
    }

    /// Second round: an owner has the value, or a newer one.
    pub(super) fn stored(&mut self, from: NodeId) {
        self.fx.rule("store");
        let (by, mut owner) = (self.write_view(), self.state.owner_behind(from));
        if self.config.bugs.counts_duplicates && !self.silent_owners().has(owner) {
            owner = self.silent_owners().iter().next().unwrap_or(owner);
        }
        // An acknowledgement that arrives after the quorum's is no longer needed.
        let Some(Call { request, phase: Phase::Storing { item, holding } }) = &mut self.state.call else { return };
        *holding = holding.with(owner);
        // The value has to be on a quorum of different nodes, because a read's quorum can miss any smaller group.
        let done = request.key().is_some_and(|key| by.is_quorum(&self.config.places, key, *holding));
        if done {
            let item = item.clone();
            self.finish(Some(item));
        }
    }

    fn finish(&mut self, item: Option<Item>) {
        // Only a read or write in progress gets here, so there's always a request with a key.
        let Some(Call { request, .. }) = self.state.call.take() else { return };
        let Some(key) = request.key().cloned() else { return };
        let wrote = matches!(request, Request::Put { .. });
        self.fx.note(Note::Finished { key, version: item.as_ref().map(|item| item.version), wrote });
        self.answer(if wrote { Reply::Done } else { Reply::Value(item.map(|item| item.value)) });
    }

    fn changed(&mut self, serial: Serial, outcome: Outcome) {
        self.fx.rule("client");
        let waits = self.state.call.as_ref().is_some_and(|call| call.phase == Phase::Changing);
        // Any other answer is a duplicate, or belongs to an earlier request.
        if waits && serial == self.state.serial {
            self.state.call = None;
            self.answer(Reply::Changed(outcome));
        }
    }

    fn answer(&mut self, reply: Reply) {
        self.state.last_answer = Some(reply.clone());
        self.fx.reply(reply);
        self.fx.cancel_timer(Timer::Retry);
        if let Some(request) = self.state.queue.pop_front() {
            self.begin(request);
        }
    }

    /// Switches to a newer view and starts the round again, because answers from different views don't add up to a
    /// quorum.
    fn corrected(&mut self, by: NodeId, view: View) {
        if view.epoch <= self.state.view.epoch {
            // The client already has this view or a newer one. Several nodes can send the same correction.
            return;
        }
        self.fx.rule("catch-up");
        self.state.view = view;
        self.fx.note(Note::Corrected { by, view });
        self.restart_round();
    }

    /// Forgets the answers in the current round, and asks again.
    pub(super) fn restart_round(&mut self) {
        self.state.substitutes.0.clear();
        match &mut self.state.call {
            Some(Call { phase: phase @ Phase::Querying { .. }, .. }) => *phase = QUERYING,
            Some(Call { phase: Phase::Storing { holding, .. }, .. }) => *holding = Nodes::NONE,
            // There's no round to repeat: only reads and writes depend on the view.
            Some(Call { phase: Phase::Changing, .. }) | None => return,
        }
        self.send();
    }
}
