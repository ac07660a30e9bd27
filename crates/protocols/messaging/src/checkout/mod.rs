//! A ticket shop made of services. Orders (n2), stock (n3) and payments (n4) each have their own database, and only talk
//! through the work queue's broker (n1). The payment service calls a provider (n5). Clients are customers.
//!
//! `lessons/chapters/checkout/en.md` explains the protocol. Start with the saga in `orders.rs`. Its steps are in `stock.rs`
//! and `payments.rs`, and `service.rs` has the outbox and the inbox that all three share. `provider.rs` has the rules for
//! idempotency keys.
//!
//! # Sources
//!
//! - Garcia-Molina and Salem, "Sagas", 1987, abstract.
//! - Morling, "Reliable Microservices Data Exchange With the Outbox Pattern", Debezium's blog, 2019.
//! - Stripe's API reference, "Idempotent requests", for API v1.
//! - Apache Seata's documentation of its saga mode, "Best Practices".
//!
//! # What it guarantees: `spec.rs`
//!
//! Under all faults except the loss of a disk, no order is charged twice or left half done, every payment ends in a delivery
//! or a refund, and no ticket is sold twice. The guarantees about money need a provider that keeps its keys.
//!
//! # What it leaves out
//!
//! Prices, replicas, several instances of a service, dead letters, webhooks, and cleaning up inboxes. A database is its
//! service's disk, so the two fail together. A counter stands in for random keys. Shipping and compensations can't fail.

mod customer;
mod database;
mod endurance;
mod envelope;
mod game;
mod orders;
mod payments;
mod picture;
mod progress;
mod provider;
mod queues;
mod service;
mod spec;
mod stock;
mod variants;
mod view;

use quorum_kernel::{Channel, Effects, Input, Kinds, LabelText, Members, NodeId, Protocol, Text};
use serde::Serialize;

pub use customer::Customer;
pub use database::{
    Answer, Call, Change, Disk, Operation, Order, Payment, PaymentState, Status, Ticket, TicketState, Write,
};
pub use envelope::{Body, Card, Envelope, OrderId};
pub use queues::Queues;
pub use service::Service;
pub use view::Predicate;

use crate::Handler;

pub const BROKER: NodeId = crate::work_queue::BROKER;
pub const ORDERS: NodeId = NodeId::server(2);
pub const STOCK: NodeId = NodeId::server(3);
pub const PAYMENTS: NodeId = NodeId::server(4);
pub const PROVIDER: NodeId = NodeId::server(5);
/// The broker has one queue for each, in this order.
const SERVICES: [NodeId; 3] = [ORDERS, STOCK, PAYMENTS];

/// A checkout made of services.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Checkout {}

#[derive(Clone, Debug)]
pub struct Config {
    members: Members,
    /// How many tickets are for sale.
    tickets: u32,
    /// How long the order service waits for a payment.
    deadline: u32,
    /// How long the payment service waits before it repeats a call.
    timeout: u32,
    /// How long the provider keeps a key. `None` is forever.
    key_life: Option<u32>,
    bug: Option<Bug>,
}

impl Config {
    /// The bug of one service. The other services are correct.
    fn bug_of(&self, service: NodeId) -> Option<Bug> {
        self.bug.filter(|bug| match bug {
            Bug::WriteThenPublish | Bug::PublishThenWrite | Bug::OutboxAfterCommit => service == ORDERS,
            Bug::ConfirmsAfterCancel | Bug::PublishesNewestFirst => service == ORDERS,
            Bug::NoReservation | Bug::AcksFirst => service == STOCK,
            _ => service == PAYMENTS,
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Bug {
    WriteThenPublish,
    PublishThenWrite,
    OutboxAfterCommit,
    NoInbox,
    InboxInMemory,
    InboxAfterCommit,
    KeyAfterCharge,
    RefundsAtOnce,
    StopsCharging,
    RefundInMemory,
    NoReservation,
    AcksFirst,
    NewKeyPerRetry,
    ConfirmsAfterCancel,
    PublishesNewestFirst,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum State {
    Broker(Queues),
    Service(Service),
    Provider {},
    Customer(Customer),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    Buy = 0,
    /// Orders a ticket with a card that the provider declines.
    BuyWithBadCard = 1,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Client)]
    Order { order: OrderId, card: Card } = 0,
    #[look(PillReply, Client)]
    Outcome { order: OrderId, status: Status } = 1,
    #[look(SquareLines, Report)]
    Publish(Envelope) = 2,
    #[look(SquareCheck, Report)]
    Confirm(Envelope) = 3,
    /// The queue is full.
    #[look(DiscBar, Refuse)]
    Rejected = 4,
    #[look(SquareEmpty, Ask)]
    Subscribe = 5,
    #[look(SquareLines, Lead)]
    Deliver { offset: u32, envelope: Envelope } = 6,
    #[look(SquareCheck, Grant)]
    Ack { offset: u32 } = 7,
    #[look(DiamondRing, Ask)]
    Charge { key: u32, order: OrderId, card: Card } = 8,
    #[look(DiamondRing, Refuse)]
    Refund { key: u32, order: OrderId } = 9,
    #[look(DiscCheck, Grant)]
    Answer { key: u32, answer: Answer } = 10,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    /// A customer asks again.
    Retry = 0,
    Reconnect = 1,
    /// A service hasn't acknowledged its delivery.
    Silence(NodeId) = 2,
    /// The payment for this customer's order with this number is late.
    Deadline(NodeId, u32) = 3,
    /// The call with this key has no answer.
    Call(u32) = 4,
    /// The provider forgets this key.
    Prune(u32) = 5,
}

impl Protocol for Checkout {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Status;
    type Note = Text;

    fn members(config: &Config) -> Members {
        config.members
    }

    /// The services keep a connection to the broker. Each call to the shop or the provider travels alone.
    fn channel(_: &Config, from: NodeId, to: NodeId) -> Channel {
        let is_connection = from == BROKER && SERVICES.contains(&to) || to == BROKER && SERVICES.contains(&from);
        if is_connection { Channel::Fifo } else { Channel::Unordered }
    }

    fn write(disk: &mut Disk, write: &Write) {
        disk.apply(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        match id {
            BROKER => State::Broker(Queues::default()),
            PROVIDER => {
                provider::boot(config, fx);
                State::Provider {}
            }
            _ if id.is_client() => State::Customer(Customer::default()),
            _ => {
                let mut state = Service::default();
                Handler { config, id, state: &mut state, fx }.boot();
                State::Service(state)
            }
        }
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Broker(state) => Handler { config, id, state, fx }.step(input),
            State::Service(state) => Handler { config, id, state, fx }.step(input),
            State::Provider {} => provider::step(config, input, fx),
            State::Customer(state) => Handler { config, id, state, fx }.step(input),
        }
    }
}
