//! Message brokers: Kafka's replicated log, a work queue, and a checkout whose services use that queue.
//!
//! Fields and variants only have comments if there's more to say than their names.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod checkout;
pub mod kafka;
pub mod work_queue;

quorum_common::family!("messaging": kafka::Kafka, work_queue::WorkQueue, checkout::Checkout; boards: kafka::Kafka, checkout::Checkout);
