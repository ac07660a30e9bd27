//! The given services' records. Each field of a service's disk is named after an order, and lists what the service has done
//! for it. So a step has one write at most, and a crash can't split it.

use serde::{Deserialize, Serialize};

use crate::message::Json;

/// What a service has done for an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Deed {
    Charged,
    Declined,
    Refunded,
    Reserved,
    SoldOut,
    Released,
    /// The queue has stored the order's event, and the customer has the parcel.
    Delivered,
    /// The queue has stored the order's event, and the parcel has come back.
    Returned,
    Acknowledged,
}

/// One deed, with the parameters of the message that asked for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    pub deed: Deed,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub item: Option<String>,
}

impl Record {
    pub fn of(deed: Deed) -> Self {
        Self { deed, key: None, amount: None, item: None }
    }

    /// The records in one field of a service's disk, oldest first.
    pub fn all_in(field: &Json) -> Vec<Self> {
        serde_json::from_str(&field.0).unwrap_or_default()
    }
}
