//! What events do to messages. A history stores it, so that views can follow a message without replaying the run.

use quorum_kernel::{LossReason, inspect::Look};

use crate::FlightName;

/// What an event did to one message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageChange {
    /// The message.
    pub name: FlightName,
    /// Its shape and color.
    pub look: Look,
    /// Its tag, such as a logical timestamp, if it has one and was just sent.
    pub tag: Option<String>,
    /// Where the message is after the event.
    pub status: MessageStatus,
}

/// Where a message is after an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageStatus {
    /// In transit: the event sent it or, if it's a copy, duplicated another message.
    Sent,
    /// At its receiver.
    Delivered,
    /// Nowhere: it was lost for this reason.
    Lost(LossReason),
}
