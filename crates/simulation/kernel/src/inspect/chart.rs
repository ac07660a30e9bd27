//! Bar charts that compare numbers with what theory expects.

use serde::{Deserialize, Serialize};

use super::Tone;
use crate::Text;

/// A chart that a protocol offers. [`view_title`](super::view_title) and [`view_about`](super::view_about) are its
/// texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChartInfo {
    /// Its ID, such as `load`.
    pub id: &'static str,
    /// The ID of the sentence that's shown if there are no bars.
    pub nothing: &'static str,
}

/// A bar chart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chart {
    /// What is counted: “keys”.
    pub unit: Text,
    /// The bars, in the order in which they're drawn.
    pub bars: Vec<ChartBar>,
}

/// One bar of a [`Chart`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChartBar {
    /// What the bar represents.
    pub label: Text,
    /// The measured number.
    pub value: u64,
    /// Its color.
    pub tone: Tone,
    /// The number that theory expects, rounded. `None` if theory doesn't say.
    pub expected: Option<u64>,
}
