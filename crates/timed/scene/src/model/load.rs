//! Dials and charts over time, for protocols under load.

use quorum_kernel::{
    Text,
    inspect::{Dial, Tone},
};
use serde::{Deserialize, Serialize};

/// What a run under load shows below the stage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoadView {
    /// The dials that the open step offers, or all of them in the sandbox.
    pub dials: Vec<Dial>,
    /// The charts. A lesson only has them in steps that run in real time.
    pub trends: Vec<Trend>,
}

/// A chart of the last few seconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trend {
    /// What it measures, with the unit.
    pub title: Text,
    /// The value at its upper edge.
    pub top: u32,
    /// Its lines. All have the same number of points.
    pub lines: Vec<TrendLine>,
}

/// One line of a [`Trend`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrendLine {
    /// Its name.
    pub name: Text,
    /// Its color.
    pub tone: Tone,
    /// Its values at equal intervals, oldest first. `None` where nothing was measured.
    pub points: Vec<Option<u32>>,
}
