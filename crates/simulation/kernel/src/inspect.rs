//! Plain data that describes what a protocol shows. Views draw it without knowing the protocol.

use serde::{Deserialize, Serialize};

use crate::{NodeId, Text};

mod arrangement;
mod chart;
mod fields;
mod lanes;
mod load;
mod picture;
mod ring;
mod spans;
mod timer;

pub use crate::look::{Glyph, Look, Tone};
pub use arrangement::{Arrangement, KeyOwner};
pub use chart::{Chart, ChartBar, ChartInfo};
pub use fields::{fields, newest};
pub use lanes::{Cell, LaneOwners, LanesInfo, StateRow, StateTable, Stroke, StrokeKind, view_about, view_title};
pub use load::{Dial, Load, Sample};
pub use picture::{
    Capacity, Cargo, ClockRow, Clocks, Count, Database, Flow, Item, ItemState, Job, Picture, PictureInfo,
    PictureSource, SHELF_MAX, Shelf, Stamp, Station, Table, Voter,
};
pub use ring::{Ring, RingArc, RingKey, RingPoint};
pub use spans::{Span, SpanRow, SpanState, Spans};
pub use timer::TimerPurpose;

/// The picture in a node's circle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Icon {
    /// Passive: it listens to others.
    Follower,
    /// A flag.
    Candidate,
    /// A crown.
    Leader,
    /// A seal: it knows the decision.
    Settled,
    /// A person's terminal.
    Client,
    /// A closed padlock: it has made a promise, and waits for the decision.
    Locked,
    /// A key: it holds something that only one node can have.
    Holder,
    /// A drum: it stores keys and values.
    Store,
    /// A page: a resource that many clients want to use.
    Resource,
}

/// What a running node shows on the stage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Face {
    /// The icon of its role.
    pub icon: Icon,
    /// The color of its role.
    pub tone: Tone,
    /// Its role and the most important fact about it: “candidate, 2 votes (needs 3)”.
    pub caption: Text,
    /// The text in the badge on its edge, if there is one: “term 3”.
    pub badge: Option<Text>,
}

/// An item that a node has stored in order, such as an entry in its log. The stage draws it as a box next to the node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Slot {
    /// Its position, counted from 1.
    pub position: u64,
    /// A few characters for the box, such as the entry's term.
    pub text: String,
    /// Whether the node knows that the item is final. The box is then filled.
    pub settled: bool,
}

/// How many slots the stage shows for each node.
const SLOTS_MAX: u64 = 6;

impl Slot {
    /// The last slots of a log with this many items, of which the first `settled` are final. `text` returns the text for a
    /// position.
    pub fn last_of(items: u64, settled: u64, text: impl Fn(u64) -> Option<String>) -> Vec<Self> {
        let slot = |position| Some(Self { position, text: text(position)?, settled: position <= settled });
        (items.saturating_sub(SLOTS_MAX) + 1..=items).filter_map(slot).collect()
    }
}

/// One named field of a state, a disk or a message, in the protocol's own names.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Field {
    /// The name, as in the code and the paper: `voted_for`.
    pub name: String,
    /// Its value.
    pub value: FieldValue,
}

/// The value of a [`Field`]. It's data, so it's shown unchanged in every language.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FieldValue {
    /// One value.
    One(String),
    /// A set or a list. Views highlight new items.
    Many(Vec<String>),
    /// Nested fields.
    Fields(Vec<Field>),
}

impl Field {
    /// A field with one value.
    pub fn one(name: &str, value: impl ToString) -> Self {
        Self { name: name.to_owned(), value: FieldValue::One(value.to_string()) }
    }

    /// A field with several values.
    pub fn many<T: ToString>(name: &str, values: impl IntoIterator<Item = T>) -> Self {
        Self {
            name: name.to_owned(),
            value: FieldValue::Many(values.into_iter().map(|value| value.to_string()).collect()),
        }
    }

    /// A field with nested fields.
    pub fn fields(name: &str, fields: Vec<Field>) -> Self {
        Self { name: name.to_owned(), value: FieldValue::Fields(fields) }
    }
}

/// A count of votes or promises that has to reach a threshold.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// The node that counts.
    pub node: NodeId,
    /// What is counted: “Votes for n3 in term 3”.
    pub title: Text,
    /// The nodes whose votes it has counted.
    pub given: Vec<NodeId>,
    /// How many nodes can vote.
    pub voters: u32,
    /// How many votes are needed.
    pub needed: u32,
}

impl Tally {
    /// The count at `node`. `is_counted` says whether it has a voter's yes.
    pub fn new(
        node: NodeId,
        title: Text,
        needed: usize,
        voters: impl IntoIterator<Item = NodeId>,
        is_counted: impl Fn(NodeId) -> bool,
    ) -> Self {
        let mut tally = Self { node, title, given: Vec::new(), voters: 0, needed: needed as u32 };
        for voter in voters {
            tally.voters += 1;
            if is_counted(voter) {
                tally.given.push(voter);
            }
        }
        tally
    }
}
