//! What the shop sells. An order's item decides how it ends, so every run can be repeated.

use crate::client_name::ClientName;

/// The provider declines a charge of more than this.
pub const CARD_LIMIT: u64 = 1_000;

/// What the shop knows about an item.
pub struct Item {
    pub price: u64,
    /// How many the stock starts with.
    pub count: usize,
    /// Whether its parcel always comes back.
    pub is_returned: bool,
}

impl Item {
    /// An item that isn't listed, such as a ticket, is sold out.
    pub fn named(name: &str) -> Self {
        let (price, count) = match name {
            "book" => (20, usize::MAX),
            "lamp" => (40, 1),
            "piano" => (900, usize::MAX),
            "yacht" => (90_000, usize::MAX),
            "castle" => (5_000_000, 0),
            _ => (60, 0),
        };
        Self { price, count, is_returned: name == "piano" }
    }
}

/// The name of the order in a client's request with this ID.
pub fn order_name(client: ClientName, id: u32) -> String {
    format!("{client}-{id}")
}

/// Whether a text has the form of an order's name.
pub fn is_order_name(name: &str) -> bool {
    name.split_once('-').is_some_and(|(client, id)| client.parse::<ClientName>().is_ok() && id.parse::<u32>().is_ok())
}
