//! Lane views, in which time runs to the right, and tables of what nodes know.

use serde::{Deserialize, Serialize};

use super::Tone;
use crate::{NodeId, Text};

/// The name of a view, which has to fit in a tab: the text `{prefix}-view-{id}`.
pub fn view_title(prefix: &str, id: &str) -> Text {
    Text::new(format!("{prefix}-view-{id}"))
}

/// The sentence that says what a view shows: the text `{prefix}-view-{id}-about`.
pub fn view_about(prefix: &str, id: &str) -> Text {
    Text::new(format!("{prefix}-view-{id}-about"))
}

/// A protocol's lane view. [`view_title`] and [`view_about`] are its texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LanesInfo {
    /// Its ID, such as `leases`.
    pub id: &'static str,
    /// Which nodes have a lane.
    pub who: LaneOwners,
}

/// Which nodes have a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneOwners {
    /// The servers.
    Servers,
    /// The clients.
    Clients,
    /// All nodes, servers first.
    All,
}

impl LaneOwners {
    /// Whether this node has a lane.
    pub fn include(self, node: NodeId) -> bool {
        match self {
            LaneOwners::Servers => !node.is_client(),
            LaneOwners::Clients => node.is_client(),
            LaneOwners::All => true,
        }
    }
}

/// Something to draw in a lane, at the time of the event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stroke {
    /// The node in whose lane it's drawn.
    pub lane: NodeId,
    /// What to draw: the start or end of a bar, or a mark.
    pub kind: StrokeKind,
}

/// What a [`Stroke`] draws: the start or end of a bar, or a mark.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StrokeKind {
    /// A bar begins.
    Begin {
        /// The bar's name within its lane, such as `t7`. If a bar with this name hasn't ended yet, it ends here.
        bar: String,
        /// The text in the bar.
        label: Text,
        /// Its color.
        tone: Tone,
    },
    /// A bar ends. Nothing happens if there's no bar with this name.
    End {
        /// The bar's name.
        bar: String,
        /// Its new text, or `None` to keep the old one.
        label: Option<Text>,
        /// Its new color, or `None` to keep the old one.
        tone: Option<Tone>,
    },
    /// A point in time.
    Mark {
        /// What happened.
        label: Text,
        /// Its color.
        tone: Tone,
    },
}

impl StrokeKind {
    /// Begins the only bar of a lane. If there's already one, that one ends here.
    pub fn begin(label: Text, tone: Tone) -> Self {
        StrokeKind::Begin { bar: String::new(), label, tone }
    }

    /// Ends the only bar of a lane.
    pub fn end() -> Self {
        StrokeKind::End { bar: String::new(), label: None, tone: None }
    }

    /// Ends the only bar of a lane, and gives it a new text and color.
    pub fn end_as(label: Text, tone: Tone) -> Self {
        StrokeKind::End { bar: String::new(), label: Some(label), tone: Some(tone) }
    }

    /// Marks a point in time.
    pub fn mark(label: Text, tone: Tone) -> Self {
        StrokeKind::Mark { label, tone }
    }
}

/// A table of what nodes know, with one row per node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StateTable {
    /// Its ID, such as `acceptors`.
    pub id: String,
    /// Its name, short enough for a tab.
    pub title: Text,
    /// What it shows, in one sentence.
    pub about: Text,
    /// The titles of the columns, except the one with the nodes' names.
    pub columns: Vec<Text>,
    /// The rows, each with one cell per column.
    pub rows: Vec<StateRow>,
}

impl StateTable {
    /// Creates a table. Its texts are [`view_title`] and [`view_about`], and `{prefix}-board-{column}` for each column.
    pub fn new(prefix: &str, id: &str, columns: &[&str], rows: impl Iterator<Item = StateRow>) -> Self {
        let column = |name: &&str| Text::new(format!("{prefix}-board-{name}"));
        let (title, about) = (view_title(prefix, id), view_about(prefix, id));
        Self { id: id.to_owned(), title, about, columns: columns.iter().map(column).collect(), rows: rows.collect() }
    }
}

/// What one node knows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StateRow {
    /// The node.
    pub node: NodeId,
    /// Its cells, one per column.
    pub cells: Vec<Cell>,
}

/// One cell of a [`StateTable`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cell {
    /// Its lines of text, or nothing if the cell is empty.
    pub lines: Vec<Text>,
    /// Its color, if it's highlighted.
    pub tone: Option<Tone>,
}

impl Cell {
    /// A cell that isn't highlighted.
    pub fn plain(lines: impl IntoIterator<Item = Text>) -> Self {
        Self { lines: lines.into_iter().collect(), tone: None }
    }

    /// A cell that's highlighted in a color.
    pub fn toned(lines: impl IntoIterator<Item = Text>, tone: Tone) -> Self {
        Self { lines: lines.into_iter().collect(), tone: Some(tone) }
    }
}
