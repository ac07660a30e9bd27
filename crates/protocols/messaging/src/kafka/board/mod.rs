//! Kafka on the board. The records are a restaurant's orders, and the last client is the chef who reads them.

mod kitchen;
mod play;
mod table;
