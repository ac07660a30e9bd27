//! A client produces and consumes, one request at a time. It retries until it has found the leader.

use std::{collections::BTreeMap, sync::Arc};

use quorum_common::{if_used::IfUsed, requests::Requests};
use quorum_kernel::{Input, NodeId, text};
use serde::Serialize;

use super::{
    Kafka, Message, Request, Timer, Write,
    config::{Acks, RETRY_MS},
};
use crate::Handler;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Client {
    #[serde(flatten)]
    pub requests: Requests<Request>,
    /// The broker to ask about each partition, once that's no longer the first leader.
    pub leaders: BTreeMap<u8, NodeId>,
    /// The values that it believes are stored.
    pub produced: Vec<Arc<str>>,
    /// What it has last read.
    pub consumed: Vec<Arc<str>>,
    /// With `acks=0`: the number of its last record for each partition.
    #[serde(skip)]
    pub unanswered: BTreeMap<u8, u32>,
    /// In a buggy variant: how many requests after the current one already have their numbers.
    #[serde(skip)]
    ahead: IfUsed<u32>,
}

impl Handler<'_, '_, Kafka, Client> {
    pub(super) fn step(&mut self, input: Input<Kafka>) {
        self.fx.rule("client");
        if let Input::Request(request) = input {
            if self.state.requests.push(request.clone()) {
                self.begin();
            } else if self.config.bugs.sends_ahead {
                self.send_ahead(request);
            }
            return;
        }
        self.follow_leaders(&input);
        let (Some((partition, broker)), current) = (self.target(), self.sequence()) else { return };
        match input {
            Input::Timer(_) => {
                self.try_next_broker(partition, broker);
                self.fx.note(text!("kafka-retries"));
                self.send();
            }
            Input::Message { message: Message::Produced { sequence }, .. } if sequence == current => self.finish(),
            Input::Message { message: Message::Consumed { sequence, values }, .. } if sequence == current => {
                self.fx.note(text!("kafka-reads", count = values.len()));
                self.state.consumed = values;
                self.finish();
            }
            Input::Message { from, message: Message::Error { sequence, leader: Some(leader) } }
                if sequence == current && from == broker && leader != broker =>
            {
                self.state.leaders.insert(partition, leader);
                self.send();
            }
            _ => {}
        }
    }

    /// With `acks=0`, a record is done once it's sent. An error or a lost connection can only help the next one.
    fn follow_leaders(&mut self, input: &Input<Kafka>) {
        for (partition, last) in self.state.unanswered.clone() {
            match *input {
                Input::Message { message: Message::Error { sequence, leader: Some(leader) }, .. }
                    if sequence == last =>
                {
                    self.state.leaders.insert(partition, leader);
                }
                Input::Disconnected(broker) if self.leader(partition) == Some(broker) => {
                    self.try_next_broker(partition, broker);
                }
                _ => {}
            }
        }
    }

    fn leader(&self, partition: u8) -> Option<NodeId> {
        self.state.leaders.get(&partition).copied().or(self.config.first(partition).leader)
    }

    fn try_next_broker(&mut self, partition: u8, failed: NodeId) {
        let next = self.config.brokers().find(|id| *id > failed).or(self.config.brokers().next());
        self.state.leaders.extend(next.map(|next| (partition, next)));
    }

    /// The current request's partition, and the broker to ask.
    fn target(&self) -> Option<(u8, NodeId)> {
        let partition = match self.state.requests.current()? {
            Request::Produce { value } => self.config.partition_of(value),
            Request::Consume { partition } => partition % self.config.partitions,
        };
        Some((partition, self.leader(partition)?))
    }

    /// The current request's number.
    fn sequence(&self) -> u32 {
        self.disk().counter - self.state.ahead.0
    }

    fn begin(&mut self) {
        match self.state.ahead.0.checked_sub(1) {
            Some(ahead) => self.state.ahead.0 = ahead,
            None => self.fx.force(Write::Count),
        }
        self.send();
    }

    /// A buggy producer sends a record before its turn. It retries that record once the earlier requests are answered.
    fn send_ahead(&mut self, request: Request) {
        self.fx.force(Write::Count);
        self.state.ahead.0 += 1;
        if let Request::Produce { value } = request
            && let Some(broker) = self.leader(self.config.partition_of(&value))
        {
            self.fx.send(broker, Message::Produce { sequence: self.disk().counter, value });
        }
    }

    fn send(&mut self) {
        let (Some((partition, broker)), sequence) = (self.target(), self.sequence()) else { return };
        self.fx.set_timer(Timer::Retry, RETRY_MS);
        let Some(Request::Produce { value }) = self.state.requests.current().cloned() else {
            return self.fx.send(broker, Message::Consume { sequence, partition });
        };
        self.fx.send(broker, Message::Produce { sequence, value });
        if self.config.acks == Acks::None {
            if !self.config.bugs.has_no_connection {
                self.state.unanswered.insert(partition, sequence);
            }
            self.finish();
        }
    }

    fn finish(&mut self) {
        if let Some(Request::Produce { value }) = self.state.requests.current() {
            self.fx.note(text!("kafka-trusts", value = &**value));
            self.state.produced.push(value.clone());
        }
        self.fx.cancel_timer(Timer::Retry);
        if self.state.requests.answer(self.fx) {
            self.begin();
        }
    }
}
