//! The given services: a payment provider, a stock and a queue. They keep everything on their disks.

use std::sync::Arc;

use quorum_kernel::{After, Effects, Input, NodeId, Text, text};
use serde::Serialize;
use serde_json::{Value, json};

use super::{
    catalog::{CARD_LIMIT, Item},
    record::{Deed, Record},
};
use crate::{
    Disk, JavaScript, Write,
    client_name::Alias,
    message::{Json, Message, Purpose, Timer},
};

/// The server that runs the learner's code.
pub const ORDER_SERVICE: NodeId = NodeId::server(1);
/// The number of servers, including the learner's.
pub const SERVERS: u8 = 4;
/// The ID of the note with which a service rejects a message.
pub const REJECTS: &str = "node-shop-rejects";
/// How long the queue waits for an acknowledgement, in milliseconds.
const REDELIVER_AFTER: After = 250..=250;

/// One of the lab's services in a shop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Service {
    /// Charges and refunds. It treats a repeated idempotency key as Stripe does: it returns the first answer, even a
    /// failure, and rejects other parameters.
    Provider,
    /// Reserves one item for each order.
    Stock,
    /// Takes orders to the warehouse, and announces returned parcels at least once.
    Queue,
}

/// A message that a service has understood.
enum Command<'a> {
    Charge(Payment<'a>),
    Refund(Payment<'a>),
    Reserve(&'a str),
    Release,
    Publish(&'a str),
    Ack,
}

struct Payment<'a> {
    amount: u64,
    key: Option<&'a str>,
}

type Fx<'a, 'b> = &'a mut Effects<'b, JavaScript>;

impl Service {
    pub(crate) const ALL: [Self; 3] = [Self::Provider, Self::Stock, Self::Queue];

    pub(crate) fn id(self) -> NodeId {
        NodeId::server(self as u8 + 2)
    }

    pub(crate) fn at(id: NodeId) -> Option<Self> {
        Self::ALL.into_iter().find(|service| service.id() == id)
    }

    /// The kinds of messages that it takes.
    fn kinds(self) -> [&'static str; 2] {
        match self {
            Self::Provider => ["Charge", "Refund"],
            Self::Stock => ["Reserve", "Release"],
            Self::Queue => ["Publish", "Ack"],
        }
    }

    pub(crate) fn start(self, fx: Fx) -> Self {
        if !unacknowledged(fx.disk()).is_empty() {
            fx.set_timer(redelivery(), REDELIVER_AFTER);
        }
        self
    }

    pub(crate) fn step(self, input: Input<JavaScript>, fx: Fx) {
        match input {
            Input::Message { message, .. } => {
                let kind = message.kind_name();
                if let Err(why) = self.handle(kind, &message.body.parse(), fx) {
                    fx.note(text!(REJECTS, service = self.id(), kind, why = why.shortened()));
                }
            }
            Input::Timer(_) => {
                for order in unacknowledged(fx.disk()) {
                    announce_return(&order, fx);
                    fx.note(text!("node-shop-redelivers", order = *order));
                }
            }
            Input::Request(_) | Input::Disconnected(_) => unreachable!("a service only gets messages and timers"),
        }
    }

    fn handle(self, kind: &str, body: &Value, fx: Fx) -> Result<(), Text> {
        let command = self.read(kind, body)?;
        let order = text_in(body, "order")?;
        match command {
            Command::Charge(payment) if payment.amount > CARD_LIMIT => pay(order, &payment, Deed::Declined, fx)?,
            Command::Charge(payment) => pay(order, &payment, Deed::Charged, fx)?,
            Command::Refund(payment) => pay(order, &payment, Deed::Refunded, fx)?,
            Command::Reserve(item) => reserve(order, item, fx),
            Command::Release => release(order, fx),
            Command::Publish(item) => publish(order, item, fx),
            Command::Ack => acknowledge(order, fx),
        }
        Ok(())
    }

    fn read<'a>(self, kind: &str, body: &'a Value) -> Result<Command<'a>, Text> {
        let payment = || {
            let amount = body["amount"].as_u64().ok_or_else(|| text!("node-shop-needs-amount"))?;
            // In Go, Python and Rust, a key that isn't set is empty.
            let has_key = !body["key"].is_null() && body["key"] != "";
            Ok::<_, Text>(Payment { amount, key: has_key.then(|| text_in(body, "key")).transpose()? })
        };
        Ok(match (self, kind) {
            (Self::Provider, "Charge") => Command::Charge(payment()?),
            (Self::Provider, "Refund") => Command::Refund(payment()?),
            (Self::Stock, "Reserve") => Command::Reserve(text_in(body, "item")?),
            (Self::Stock, "Release") => Command::Release,
            (Self::Queue, "Publish") => Command::Publish(text_in(body, "item")?),
            (Self::Queue, "Ack") => Command::Ack,
            _ => return Err(text!("node-shop-other-kind", one = self.kinds()[0], other = self.kinds()[1])),
        })
    }

    /// What it has done so far, for the stage.
    pub(crate) fn summary(self, disk: &Disk) -> Text {
        let count = |deed| disk.values().flat_map(Record::all_in).filter(|record| record.deed == deed).count();
        match self {
            Self::Provider => {
                text!("node-shop-payments", charged = count(Deed::Charged), refunded = count(Deed::Refunded))
            }
            Self::Stock => text!("node-shop-reservations", count = reserved_items(disk).count()),
            Self::Queue => text!("node-shop-events", count = disk.len()),
        }
    }
}

fn text_in<'a>(body: &'a Value, field: &str) -> Result<&'a str, Text> {
    body[field].as_str().filter(|text| !text.is_empty()).ok_or_else(|| text!("node-shop-needs-text", field))
}

fn records(disk: &Disk, order: &str) -> Vec<Record> {
    disk.get(order).map(Record::all_in).unwrap_or_default()
}

fn last_deed(disk: &Disk, order: &str) -> Option<Deed> {
    records(disk, order).pop().map(|record| record.deed)
}

fn save(order: &str, record: Record, fx: Fx) {
    let mut all = records(fx.disk(), order);
    all.push(record);
    fx.force(Write { field: order.into(), value: Some(Json(json!(all).to_string().into())) });
}

fn send(purpose: fn(Arc<str>) -> Purpose, kind: &str, order: &str, fx: Fx) {
    let body = Json(json!({ "kind": kind, "order": order }).to_string().into());
    fx.send(ORDER_SERVICE, Message { purpose: purpose(kind.into()), body, alias: Alias::default() });
}

fn answer(order: &str, deed: Deed, fx: Fx) {
    let kind = match deed {
        Deed::Charged => "Charged",
        Deed::Declined => "Declined",
        Deed::Refunded => "Refunded",
        Deed::Reserved => "Reserved",
        Deed::SoldOut => "SoldOut",
        Deed::Released => "Released",
        Deed::Delivered | Deed::Returned | Deed::Acknowledged => "Published",
    };
    send(Purpose::Response, kind, order, fx);
}

fn pay(order: &str, &Payment { amount, key }: &Payment<'_>, deed: Deed, fx: Fx) -> Result<(), Text> {
    let record = Record { key: key.map(str::to_owned), amount: Some(amount), ..Record::of(deed) };
    let first_use = |(order, field): (&Arc<str>, &Json)| {
        let first = Record::all_in(field).into_iter().find(|first| first.key == record.key)?;
        Some((order.clone(), first))
    };
    let note = match key.zip(key.and_then(|_| fx.disk().iter().find_map(first_use))) {
        Some((key, (other, first))) if *other != *order || first != record => {
            let kind = if first.deed == Deed::Refunded { "Refund" } else { "Charge" };
            return Err(text!("node-shop-key-reused", key, kind, amount = first.amount.unwrap_or(0), order = *other));
        }
        Some((key, _)) => text!("node-shop-knows-key", key).shortened(),
        None => {
            save(order, record, fx);
            match deed {
                Deed::Charged => text!("node-shop-charges", order, amount),
                Deed::Declined => text!("node-shop-declines", order, amount),
                _ => text!("node-shop-refunds", order, amount),
            }
        }
    };
    answer(order, deed, fx);
    fx.note(note);
    Ok(())
}

fn reserved_items(disk: &Disk) -> impl Iterator<Item = String> {
    disk.values().filter_map(|field| Record::all_in(field).pop().filter(|last| last.deed == Deed::Reserved)?.item)
}

fn reserve(order: &str, item: &str, fx: Fx) {
    let (deed, note) = match last_deed(fx.disk(), order) {
        Some(Deed::Released) => (Deed::Released, text!("node-shop-reserves-nothing", order)),
        Some(deed) => (deed, text!("node-shop-knows-order", order)),
        None => {
            let is_left = reserved_items(fx.disk()).filter(|other| other == item).count() < Item::named(item).count;
            let (deed, note) = match is_left {
                true => (Deed::Reserved, text!("node-shop-reserves", order, item)),
                false => (Deed::SoldOut, text!("node-shop-has-none", order, item)),
            };
            save(order, Record { item: Some(item.to_owned()), ..Record::of(deed) }, fx);
            (deed, note)
        }
    };
    answer(order, deed, fx);
    fx.note(note);
}

/// The stock also remembers a release that has overtaken its reservation.
fn release(order: &str, fx: Fx) {
    let last = last_deed(fx.disk(), order);
    if last != Some(Deed::Released) {
        save(order, Record::of(Deed::Released), fx);
    }
    answer(order, Deed::Released, fx);
    fx.note(match last {
        Some(Deed::Reserved) => text!("node-shop-releases", order),
        _ => text!("node-shop-releases-nothing", order),
    });
}

/// The warehouse ships each order once, however often its event is published.
fn publish(order: &str, item: &str, fx: Fx) {
    if let Some(deed) = last_deed(fx.disk(), order) {
        answer(order, deed, fx);
        return fx.note(text!("node-shop-knows-order", order));
    }
    let deed = if Item::named(item).is_returned { Deed::Returned } else { Deed::Delivered };
    save(order, Record { item: Some(item.to_owned()), ..Record::of(deed) }, fx);
    answer(order, deed, fx);
    if deed == Deed::Returned {
        announce_return(order, fx);
        fx.note(text!("node-shop-comes-back", order, item));
    } else {
        fx.note(text!("node-shop-delivers", order, item));
    }
}

fn announce_return(order: &str, fx: Fx) {
    send(Purpose::Message, "Returned", order, fx);
    fx.set_timer(redelivery(), REDELIVER_AFTER);
}

fn acknowledge(order: &str, fx: Fx) {
    if last_deed(fx.disk(), order) != Some(Deed::Returned) {
        return fx.note(text!("node-shop-needs-no-ack", order));
    }
    save(order, Record::of(Deed::Acknowledged), fx);
    if unacknowledged(fx.disk()).is_empty() {
        fx.cancel_timer(redelivery());
    }
    fx.note(text!("node-shop-takes-ack", order));
}

fn unacknowledged(disk: &Disk) -> Vec<Arc<str>> {
    disk.keys().filter(|order| last_deed(disk, order) == Some(Deed::Returned)).cloned().collect()
}

fn redelivery() -> Timer {
    Timer("redeliver".into())
}
