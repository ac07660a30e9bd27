//! The contract `checkout`. It compares what the services have done with what the customers have ordered and heard.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use quorum_kernel::{NodeId, Text, TraceEvent, text};
use serde::{Deserialize, Serialize};

use super::{
    catalog::{Item, order_name},
    record::{Deed, Record},
    service::{REJECTS, Service},
};
use crate::{
    ClientName, JavaScript, Write,
    message::{Message, Purpose},
};

/// What a customer can be told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Outcome {
    Confirmed,
    Declined,
    SoldOut,
    /// The order service has given up.
    Canceled,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
struct Order {
    customer: ClientName,
    item: String,
    deeds: BTreeSet<Deed>,
    told: Option<Outcome>,
}

/// All orders so far, by their names.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Orders(BTreeMap<Arc<str>, Order>);

impl Orders {
    /// Whether [`Orders::observe`] needs this event.
    pub fn is_about(event: &TraceEvent<JavaScript>) -> bool {
        match event {
            TraceEvent::Sent { from: node, .. } | TraceEvent::Delivered { to: node, .. } => node.is_client(),
            TraceEvent::Wrote { node, .. } | TraceEvent::Noted { node, .. } => Service::at(*node).is_some(),
            _ => false,
        }
    }

    /// Takes in such an event. Returns why it breaks the contract, if it does.
    pub fn observe(&mut self, event: &TraceEvent<JavaScript>) -> Option<Text> {
        match event {
            TraceEvent::Sent { from, message, .. } => {
                let op = message.body.parse();
                let item = op["item"].as_str()?.to_owned();
                let customer = ClientName { node: *from, alias: message.alias };
                let order = Order { customer, item, deeds: BTreeSet::new(), told: None };
                self.0.entry(op["order"].as_str()?.into()).or_insert(order);
                None
            }
            TraceEvent::Delivered { to, message: Message { purpose: Purpose::Reply(id), body, alias }, .. } => {
                let customer = ClientName { node: *to, alias: *alias };
                let (name, reply) = (order_name(customer, *id), body.parse());
                let order = self.0.get_mut(&*name).filter(|order| order.told.is_none() && reply["ok"] != false)?;
                let Ok(outcome) = Outcome::deserialize(&reply["value"]) else {
                    return Some(text!("node-shop-no-such-outcome", customer, reply = *body.0));
                };
                order.told = Some(outcome);
                order.untruth(&name, outcome)
            }
            TraceEvent::Wrote { node, write: Write { field, value: Some(records) }, .. } => {
                let Some(order) = self.0.get_mut(field) else {
                    return Some(text!("node-shop-no-such-order", service = *node, order = **field));
                };
                let record = Record::all_in(records).pop()?;
                let objection = order.mismatch(field, *node, &record).or_else(|| order.objection(field, record.deed));
                order.deeds.insert(record.deed);
                objection
            }
            TraceEvent::Noted { note, .. } if note.id == REJECTS => Some(note.clone()),
            _ => None,
        }
    }

    /// What the order service still has to do, starting with what matters most. Only a customer that `waits` needs a reply.
    pub fn unfinished(&self, waits: impl Fn(NodeId) -> bool) -> impl Iterator<Item = Text> {
        self.0.iter().flat_map(move |(name, order)| order.unfinished(name, waits(order.customer.node)))
    }

    /// An order whose customer was told that it's canceled.
    pub fn canceled(&self) -> Option<&str> {
        self.0.iter().find(|(_, order)| order.told == Some(Outcome::Canceled)).map(|(name, _)| &**name)
    }
}

impl Order {
    fn has(&self, deed: Deed) -> bool {
        self.deeds.contains(&deed)
    }

    fn is_paid(&self) -> bool {
        self.has(Deed::Charged) && !self.has(Deed::Refunded)
    }

    fn is_reserved(&self) -> bool {
        self.has(Deed::Reserved) && !self.has(Deed::Released)
    }

    fn is_published(&self) -> bool {
        self.has(Deed::Delivered) || self.has(Deed::Returned)
    }

    /// Why a record doesn't have the order's item or price.
    fn mismatch(&self, order: &str, service: NodeId, record: &Record) -> Option<Text> {
        let price = Item::named(&self.item).price;
        match (&record.item, record.amount) {
            (Some(other), _) if *other != self.item => {
                Some(text!("node-shop-wrong-item", service, order, other, item = self.item))
            }
            (_, Some(amount)) if amount != price => {
                Some(text!("node-shop-wrong-amount", service, order, amount, price))
            }
            _ => None,
        }
    }

    /// Why a service shouldn't have been asked for this.
    fn objection(&self, order: &str, deed: Deed) -> Option<Text> {
        let Self { customer, item, .. } = self;
        let is_shipped = matches!(deed, Deed::Delivered | Deed::Returned);
        let is_rejected = self.told.is_some_and(|told| told != Outcome::Confirmed);
        Some(match deed {
            Deed::Charged if self.has(deed) => text!("node-shop-charged-twice", customer, order),
            Deed::Refunded if self.has(deed) => text!("node-shop-refunded-twice", customer, order),
            Deed::Refunded if !self.has(Deed::Charged) => text!("node-shop-refunded-unpaid", customer, order),
            Deed::Refunded if self.has(Deed::Delivered) => text!("node-shop-refunded-delivered", customer, order, item),
            Deed::Released if self.has(Deed::Delivered) => text!("node-shop-released-delivered", customer, order, item),
            _ if is_shipped && !self.is_paid() => text!("node-shop-shipped-unpaid", order, item),
            _ if is_shipped && !self.is_reserved() => text!("node-shop-shipped-unreserved", order, item),
            _ if is_shipped && is_rejected => text!("node-shop-shipped-rejected", customer, order, item),
            _ => return None,
        })
    }

    /// Why the customer shouldn't have been told this.
    fn untruth(&self, order: &str, outcome: Outcome) -> Option<Text> {
        let customer = self.customer;
        Some(match outcome {
            // A parcel can come back before its confirmation arrives.
            Outcome::Confirmed if self.is_published() => return None,
            Outcome::Confirmed if !self.is_paid() => text!("node-shop-confirmed-unpaid", customer, order),
            Outcome::Confirmed if !self.is_reserved() => text!("node-shop-confirmed-unreserved", customer, order),
            Outcome::Declined if !self.has(Deed::Declined) => text!("node-shop-not-declined", customer, order),
            Outcome::SoldOut if !self.has(Deed::SoldOut) => text!("node-shop-not-sold-out", customer, order),
            Outcome::Canceled if self.has(Deed::Delivered) => text!("node-shop-canceled-delivered", customer, order),
            _ => return None,
        })
    }

    fn unfinished(&self, order: &str, is_waiting: bool) -> impl Iterator<Item = Text> + use<> {
        let Self { customer, item, told, .. } = self;
        let (is_delivered, is_returned) = (self.has(Deed::Delivered), self.has(Deed::Returned));
        [
            (*told == Some(Outcome::Confirmed) && !self.is_published())
                .then(|| text!("node-shop-unpublished", customer, order)),
            (self.is_paid() && is_returned).then(|| text!("node-shop-return-unrefunded", customer, order, item)),
            (self.is_paid() && !self.is_published()).then(|| text!("node-shop-unrefunded", customer, order)),
            (is_waiting && told.is_none()).then(|| text!("node-shop-unanswered", customer, order)),
            (self.is_reserved() && !is_delivered).then(|| text!("node-shop-unreleased", order, item)),
            (is_returned && !self.has(Deed::Acknowledged)).then(|| text!("node-shop-unacknowledged", order)),
        ]
        .into_iter()
        .flatten()
    }
}
