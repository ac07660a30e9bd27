//! What the lab measures and shows if a protocol runs under load: queues, dials, and charts over time.

use serde::{Deserialize, Serialize};

use crate::{Protocol, Text, World};

/// Describes a protocol whose requests keep arriving, whether or not they're answered.
#[derive(Debug)]
pub struct Load<P: Protocol> {
    /// Whether a timer belongs to one request. A run forgets such a timer once it's over. It has
    /// to be set for an exact time, not for a range.
    pub is_one_off: fn(&P::Timer) -> bool,
    /// What a note adds to the charts.
    pub sample: fn(&P::Note) -> Option<Sample>,
    /// How many jobs wait in a node's queue.
    pub waiting: fn(&P::State) -> u32,
    /// What people can turn right now.
    pub dials: fn(&World<P>) -> Vec<Dial>,
}

/// One measurement for the charts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sample {
    /// A user sent a request, or a retry.
    Sent,
    /// A user got a useful answer after this many milliseconds.
    Served(u32),
    /// This many jobs are now waiting in all queues together.
    Waiting(u32),
}

/// A number that people can change during a run. Each change is a client's request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dial {
    /// Its ID, such as `load`.
    pub id: String,
    /// Its name.
    pub title: Text,
    /// Its current value.
    pub value: Text,
    /// The values to choose from, in ascending order. Each has the label of the action that chooses it.
    pub stops: Vec<(Text, String)>,
    /// The index of the stop that's closest to the current value.
    pub position: u32,
}
