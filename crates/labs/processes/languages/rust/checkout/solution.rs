//! An order service with idempotency keys, a saga and an outbox.

mod quorum;

use std::collections::BTreeMap;

use quorum::{Handlers, Node, Op, Stored};
use serde::{Deserialize, Serialize};
use serde_json::json;

const PROVIDER: &str = "n2";
const STOCK: &str = "n3";
const QUEUE: &str = "n4";
const RETRY_MS: u32 = 100;

#[derive(Serialize, Deserialize)]
enum Message {
    // To the services.
    Reserve { order: String, item: String },
    Release { order: String },
    Charge { order: String, amount: u64, key: Option<String> },
    Refund { order: String, amount: u64, key: Option<String> },
    Publish { order: String, item: String },
    Ack { order: String },
    // From the services.
    Reserved { order: String },
    SoldOut { order: String },
    Released { order: String },
    Charged { order: String },
    Declined { order: String },
    Refunded { order: String },
    Published { order: String },
    Returned { order: String },
}

/// An order's step is its outbox: it says which message still has to go out.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
enum Step {
    Reserve,
    Charge,
    Publish,
    Done,
    Refund,
    Release,
    Undone,
}

#[derive(Clone, Serialize, Deserialize)]
struct Order {
    client: String,
    id: u64,
    item: String,
    amount: u64,
    step: Step,
    outcome: Option<String>,
}

#[derive(Default, Serialize, Deserialize)]
struct Memory {}

quorum::disk! {
    struct Disk {
        orders: Stored<BTreeMap<String, Order>>,
    }
}

type Server = Node<Memory, Disk, Message>;

impl Handlers<Message> for Server {
    fn start(&mut self) {
        self.disk.orders.get().keys().for_each(|name| self.send_step(name));
    }

    fn request(&mut self, client: &str, Op { id, order: name, item, amount, .. }: Op) {
        if self.disk.orders.get().contains_key(&name) {
            return self.tell(&name);
        }
        self.save(&name, Order { client: client.into(), id, item, amount, step: Step::Reserve, outcome: None });
        self.send_step(&name);
    }

    fn message(&mut self, _from: &str, m: Message) {
        match m {
            Message::Reserved { order } => self.advance(&order, Step::Reserve, Step::Charge, None),
            Message::SoldOut { order } => self.advance(&order, Step::Reserve, Step::Done, Some("sold-out")),
            Message::Charged { order } => self.advance(&order, Step::Charge, Step::Publish, Some("confirmed")),
            Message::Declined { order } => self.advance(&order, Step::Charge, Step::Release, Some("declined")),
            Message::Published { order } => self.advance(&order, Step::Publish, Step::Done, None),
            Message::Returned { order } => {
                // Returned can overtake Published.
                self.advance(&order, Step::Publish, Step::Refund, None);
                self.advance(&order, Step::Done, Step::Refund, None);
                // The queue can only forget a return once the order has recorded it.
                self.send(QUEUE, &Message::Ack { order });
            }
            Message::Refunded { order } => self.advance(&order, Step::Refund, Step::Release, None),
            Message::Released { order } => self.advance(&order, Step::Release, Step::Undone, None),
            _ => unreachable!("the services don't send the other messages"),
        }
    }

    /// Gets the name of an order whose step has had no answer.
    fn timer(&mut self, name: &str) {
        self.send_step(name);
    }
}

impl Server {
    /// Takes an order from one step to the next. If it's at another step, the message was a late one, or a copy.
    fn advance(&mut self, name: &str, from: Step, to: Step, outcome: Option<&str>) {
        let order = self.disk.orders.get()[name].clone();
        if order.step != from {
            return;
        }
        self.save(name, Order { step: to, outcome: outcome.map(String::from).or(order.outcome), ..order });
        self.send_step(name);
        if outcome.is_some() {
            self.tell(name);
        }
    }

    fn save(&mut self, name: &str, order: Order) {
        let mut orders = self.disk.orders.get().clone();
        orders.insert(name.into(), order);
        self.disk.orders.set(orders);
    }

    fn send_step(&self, name: &str) {
        let Order { item, amount, step, .. } = self.disk.orders.get()[name].clone();
        let order = name.to_owned();
        match step {
            Step::Reserve => self.send(STOCK, &Message::Reserve { order, item }),
            Step::Charge => {
                self.send(PROVIDER, &Message::Charge { order, amount, key: Some(format!("charge-{name}")) })
            }
            Step::Publish => self.send(QUEUE, &Message::Publish { order, item }),
            Step::Refund => {
                self.send(PROVIDER, &Message::Refund { order, amount, key: Some(format!("refund-{name}")) })
            }
            Step::Release => self.send(STOCK, &Message::Release { order }),
            Step::Done | Step::Undone => return self.cancel_timer(name),
        }
        self.set_timer(name, RETRY_MS);
    }

    fn tell(&self, name: &str) {
        if let Order { client, id, outcome: Some(outcome), .. } = &self.disk.orders.get()[name] {
            self.reply(client, json!({ "id": id, "value": outcome }));
        }
    }
}

fn main() -> std::io::Result<()> {
    Server::run()
}
