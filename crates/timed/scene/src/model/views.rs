//! The other views of a run: lanes over time, tables, key rings and charts.

use std::sync::Arc;

use quorum_kernel::{
    NodeId, Text,
    inspect::{Item, Picture, Ring, StateTable, Tone},
};
use serde::{Deserialize, Serialize};

use crate::Lazy;

use super::{Plot, SpaceTime};

/// A view that can be opened instead of the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ViewTab {
    /// The view's ID: `operations`.
    pub id: String,
    /// The title of its tab.
    pub title: Text,
    /// A short warning if the view shows a problem at the cursor.
    pub alarm: Option<Text>,
}

/// The view that is open.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenView {
    /// The view's ID.
    pub id: String,
    /// What the view shows, in one sentence.
    pub about: Text,
    /// Conclusions from what the view shows.
    pub findings: Vec<Finding>,
    /// Which weaker consistency models allow the client requests, if they aren't linearizable.
    pub models: Vec<ModelVerdict>,
    /// The content to draw.
    pub body: ViewBody,
}

/// A conclusion from what a view shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// The conclusion, in one sentence.
    pub words: Text,
    /// Whether it's a problem.
    pub faulty: bool,
}

/// Whether a consistency model allows the replies that clients got.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ModelVerdict {
    /// The model's name.
    pub model: Text,
    /// What the model demands, in one sentence.
    pub rule: Text,
    /// `None` if that's unknown.
    pub allows: Option<bool>,
    /// The verdict with its reason.
    pub reason: Text,
}

/// The content of a view.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ViewBody {
    /// The space-time diagram.
    SpaceTime(Arc<SpaceTime>),
    /// One lane per node, over time.
    Lanes(LanesView),
    /// A table with one row per node.
    Board(StateTable),
    /// A ring with the positions of keys and nodes.
    Ring(Ring),
    /// A bar chart.
    Chart(Plot),
    /// The picture of what the protocol is about.
    Picture(Lazy<PictureView>),
}

/// A protocol's picture, with the messages in it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PictureView {
    /// The nodes and what they have.
    pub picture: Picture,
    /// The [ID](crate::FlightView::id) of each message that matters, and the value that it carries.
    pub messages: Vec<(String, Option<Item>)>,
}

/// Lanes over virtual time, up to the cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LanesView {
    /// The lanes: servers first, then clients, each in the order of their names.
    pub lanes: Vec<LaneView>,
    /// Where the visible part begins, in microseconds, if older content was left out.
    pub from_us: Option<u64>,
}

/// The lane of one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LaneView {
    /// The node that the lane belongs to.
    pub node: NodeId,
    /// Periods, in the order in which they began.
    pub bars: Vec<BarView>,
    /// Moments, in the order in which they happened.
    pub points: Vec<PointView>,
    /// The periods when the node was down: start and end in microseconds. No end if it's still down.
    pub down: Vec<(u64, Option<u64>)>,
}

/// Something that lasts for a while.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BarView {
    /// When it began, in microseconds.
    pub from_us: u64,
    /// When it ended, in microseconds. `None` if it's still going on.
    pub to_us: Option<u64>,
    /// What it shows.
    pub label: Lazy<Text>,
    /// The bar's color.
    pub tone: Tone,
    /// Whether it's part of a problem.
    pub faulty: bool,
    /// A time within the bar, and a number from 1. For client requests, the time and the position that the request has
    /// in a valid order.
    pub tick: Option<(u64, u32)>,
}

/// Something that happened at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PointView {
    /// When it happened, in microseconds.
    pub at_us: u64,
    /// What happened.
    pub label: Lazy<Text>,
    /// The point's color.
    pub tone: Tone,
}
