//! Why one event depends on another.

/// An earlier event that an event depends on, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Cause {
    /// The number of the earlier event, from 1.
    pub event: u32,
    /// What the earlier event did that matters.
    pub why: Reason,
}

/// What an earlier event did that a later one depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reason {
    /// It sent the message.
    Sent,
    /// It made this copy of the message.
    Copied,
    /// It delayed the message.
    Delayed,
    /// It delivered the message ahead of this one, on a FIFO channel.
    ClearedChannel,
    /// It started the timer.
    Armed,
    /// It moved the clock that the timer uses.
    MovedClock,
    /// It started the node.
    Started,
    /// It made the latest change to the node's memory.
    Remembered,
    /// It made the latest change to the node's disk that wasn't lost.
    Wrote,
    /// It crashed the node, with or without its disk.
    Crashed,
    /// It paused the node.
    Paused,
    /// It resumed the paused node.
    Resumed,
    /// It cut the link.
    Cut,
    /// It healed the link.
    Healed,
    /// It closed the connection.
    Closed,
}
