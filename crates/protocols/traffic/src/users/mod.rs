//! A client that stands for many users. At c1, they keep arriving at random times, whether or not earlier ones got an
//! answer. A client that waited for each answer would slow down with its server, and hide every overload.
//!
//! A user's *visit* has one or more *attempts*. An attempt fails if it's rejected or its timeout expires, and a late answer
//! to it is useless. The server doesn't know that, and does the work anyway.
//!
//! Three things limit retries: a random backoff that doubles, a budget, and a [circuit breaker](breaker).

pub mod breaker;
mod call;
pub mod config;
pub(crate) mod picture;
pub mod predicate;
mod score;
mod span;
pub mod view;
mod visits;

use std::collections::{BTreeMap, VecDeque};

use quorum_common::session::is_zero;
use quorum_kernel::{Effects, Inspect, LabelText, NodeId, Text, Value, World};
use serde::Serialize;

pub use call::Call;
pub use config::{Config, Dials, Knob};
pub use score::Score;
pub use span::{SpanEvent, SpanId};

/// A protocol with users.
pub trait Site: Inspect<Reply = (), Note = Note> {
    /// What a user wants, and how far that has got.
    type Visit: Value;
    const TIMER: fn(Timer) -> Self::Timer;
    /// The dials that have an effect.
    const KNOBS: &'static [Knob];

    fn users_config(config: &Self::Config) -> &Config;

    /// A client's users, or `None` for a server.
    fn users(state: &Self::State) -> Option<&Users<Self>>;

    /// The visit of a user that arrives by itself.
    fn random_visit(config: &Self::Config, number: u32) -> Self::Visit;

    /// Sends an attempt.
    fn send(config: &Self::Config, call: Call, visit: &mut Self::Visit, dials: Dials, fx: &mut Effects<'_, Self>);

    /// How many jobs wait at a server.
    fn waiting(state: &Self::State) -> u32;
}

/// A client's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(bound = "")]
pub struct Users<P: Site> {
    #[serde(flatten)]
    pub dials: Dials,
    #[serde(flatten)]
    pub score: Score,
    /// The retry budget, in tenths of a retry.
    pub tokens: u32,
    pub breaker: breaker::Breaker,
    /// The last visit that was served.
    pub last: Option<P::Visit>,
    /// The visits in progress, by number.
    #[serde(skip)]
    pub open: BTreeMap<u32, Open<P::Visit>>,
    /// How many visits have begun.
    #[serde(skip)]
    pub visits: u32,
    /// How often it has drawn the time until the next user.
    #[serde(skip)]
    draws: u32,
    #[serde(skip)]
    boot: u32,
    /// The lab's unanswered requests, each with the visit that it waits for.
    #[serde(skip)]
    asked: VecDeque<Option<u32>>,
    #[serde(skip)]
    pub answers: u32,
}

/// A visit in progress.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Open<V> {
    pub visit: V,
    /// Its latest attempt.
    pub call: Call,
    /// That attempt's timeout, or `None` once it has failed.
    timeout: Option<u32>,
    /// How long the user had waited before that attempt.
    waited: u32,
    /// Whether the attempt began after the breaker last opened.
    counts_for_breaker: bool,
}

impl<P: Site> Users<P> {
    /// Whether a user still waits for the answer to this attempt.
    pub fn awaits(&self, call: Call) -> bool {
        self.open.get(&call.number).is_some_and(|open| open.call == call && open.timeout.is_some())
    }

    /// The visit that waits for the answer to this attempt.
    pub fn visit(&mut self, call: Call) -> Option<&mut P::Visit> {
        let is_awaited = self.awaits(call);
        self.open.get_mut(&call.number).filter(|_| is_awaited).map(|open| &mut open.visit)
    }
}

/// The users at a client, if it exists and runs.
pub fn at<P: Site>(world: &World<P>, client: NodeId) -> Option<&Users<P>> {
    world.members().index(client)?;
    P::users(world.node(client).state?)
}

/// The requests that all clients take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Control {
    /// Turns a dial.
    Set { dial: Knob, value: u32 } = 0,
    /// The user that has waited longest gives up.
    Cancel = 1,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    Arrival = 0,
    /// An open breaker allows a trial.
    Breaker = 1,
    Timeout(u32) = 2,
    Backoff(u32) = 3,
}

impl Timer {
    pub fn is_one_off(self) -> bool {
        matches!(self, Timer::Timeout(_) | Timer::Backoff(_))
    }
}

/// The notes of all protocols in this family. Those for every visit aren't texts, because that's faster.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Note {
    Sent { number: u32, attempt: u32 },
    Served { number: u32, ms: u32 },
    GaveUp { number: u32 },
    Text(Text),
    Span(SpanId, SpanEvent),
}

impl Note {
    /// Whether a user has left without an answer.
    pub fn is_failure(&self) -> bool {
        matches!(self, Note::GaveUp { .. })
    }
}

/// The disk of a node that only counts its starts, so that its IDs never repeat.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    #[serde(skip_serializing_if = "is_zero")]
    pub boots: u32,
}

/// The only change to a [`Disk`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Boot;

impl<P: quorum_kernel::Protocol<Note = Note>, S> crate::Handler<'_, '_, P, S> {
    pub(crate) fn say(&mut self, text: Text) {
        self.fx.note(Note::Text(text));
    }
}
