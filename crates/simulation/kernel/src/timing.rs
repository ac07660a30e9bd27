//! Assumptions about time. They belong to the world, not to a protocol.

use serde::{Deserialize, Serialize};

use crate::{After, NodeId, Protocol};

/// What a world guarantees about time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Timing {
    /// Nothing. A timer can fire at any moment, a message can take forever, and time isn't part of the state. Timed
    /// runs use this kind too, because their driver keeps the time itself.
    #[default]
    Asynchronous,
    /// Bounds, in ticks of real time. Everything that is bounded stores how many ticks it has left, and
    /// [`Action::Tick`](crate::Action::Tick) counts them down.
    Bounded(Bounds),
}

/// Bounds of a [`Timing::Bounded`] world, in ticks. `None` leaves that part unbounded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields, default)]
pub struct Bounds {
    /// A clock gains or loses at most one tick in this many ticks. With 0, it can jump by any amount. `None` means that
    /// clocks don't drift.
    pub drift: Option<u32>,
    /// A message arrives or is lost within this many ticks.
    pub delay: Option<u32>,
    /// A pause lasts at most this many ticks.
    pub pause: Option<u32>,
}

/// The clock of a driver that keeps time outside of the world. Returns how many ticks a node's timer has left. For
/// [`Protocol::CLOCK`], it returns the node's time.
pub type Clock<'a, P> = &'a dyn Fn(NodeId, &<P as Protocol>::Timer) -> Option<u32>;

/// How long a timer still runs, in ticks of its node's clock. Only used if time is bounded.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Countdown {
    /// Ticks until it has to fire.
    pub left: u32,
    /// The timer can fire once `left` is at most this, because its minimum time has passed then.
    pub window: u32,
}

impl Countdown {
    pub fn new(after: &After) -> Self {
        Self { left: *after.end(), window: *after.end() - *after.start() }
    }

    /// Whether the timer's minimum time has passed.
    pub fn can_fire(&self) -> bool {
        self.left <= self.window
    }
}

/// The direction in which a clock drifts by one tick.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ClockSlip {
    /// The clock gains a tick.
    Gain,
    /// The clock loses a tick.
    Lose,
}
