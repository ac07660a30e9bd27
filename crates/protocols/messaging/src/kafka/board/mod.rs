//! Kafka on the board. With two partitions, the records are a restaurant's orders, and the last client is the chef who
//! reads them. With one, they're a ticket shop's.

mod kitchen;
mod play;
mod shop;
mod table;
