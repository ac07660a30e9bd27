//! A shop's order service. To see what it does, call `self.log(…)` instead of `println!`.

mod quorum;

use std::collections::BTreeMap;

use quorum::{Handlers, Node, Op};
use serde::{Deserialize, Serialize};
use serde_json::json;

const PROVIDER: &str = "n2";
const STOCK: &str = "n3";
const QUEUE: &str = "n4";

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

#[derive(Clone, Serialize, Deserialize)]
struct Order {
    client: String,
    id: u64,
    item: String,
    amount: u64,
}

/// A crash resets the memory to its default.
#[derive(Default, Serialize, Deserialize)]
struct Memory {
    orders: BTreeMap<String, Order>,
}

quorum::disk! {
    /// The disk survives a crash. Declare a field as `count: quorum::Stored<u64>`, read it with
    /// `self.disk.count.get()`, and write it with `self.disk.count.set(1)`. A field can also hold a map, or a struct
    /// that derives the same traits as `Memory`.
    struct Disk {}
}

type Server = Node<Memory, Disk, Message>;

impl Handlers<Message> for Server {
    /// Called when the server starts, and again after every crash.
    fn start(&mut self) {}

    /// `op` looks like this: `Op { id: 1, kind: Kind::Order, order: "c1-1", item: "book", amount: 20, .. }`
    fn request(&mut self, client: &str, op: Op) {
        let order = Order { client: client.into(), id: op.id, item: op.item.clone(), amount: op.amount };
        self.memory.orders.insert(op.order.clone(), order);
        self.send(STOCK, &Message::Reserve { order: op.order, item: op.item });
    }

    fn message(&mut self, _from: &str, m: Message) {
        // TODO: This only works if every message arrives exactly once.
        match m {
            Message::Reserved { order } => {
                let amount = self.memory.orders[&order].amount;
                self.send(PROVIDER, &Message::Charge { order, amount, key: None });
            }
            Message::Charged { order } => {
                let Order { client, id, item, .. } = self.memory.orders[&order].clone();
                self.send(QUEUE, &Message::Publish { order, item });
                self.reply(&client, json!({ "id": id, "value": "confirmed" }));
            }
            _ => {}
        }
    }

    /// Gets the name from `self.set_timer(name, ms)`.
    fn timer(&mut self, _name: &str) {}
}

fn main() -> std::io::Result<()> {
    Server::run()
}
