//! A chart as plain shapes. The engine does the layout, so the page only has to draw them.

use quorum_kernel::{Text, inspect::Tone};
use serde::{Deserialize, Serialize};

/// A chart to draw, with the same data as a table.
///
/// Lengths are in units of the drawing, in which the font size is 12. y grows downwards.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plot {
    /// The width of the drawing. The page scales it to the available space.
    pub width: u32,
    /// The height of the drawing.
    pub height: u32,
    /// The unit of the values: “keys”.
    pub unit: Text,
    /// What to draw, from back to front. Screen readers get `table` instead.
    pub shapes: Vec<Shape>,
    /// The chart's data, one row per bar, from top to bottom.
    pub table: Vec<PlotRow>,
    /// The text to show instead if the chart has no bars yet.
    pub nothing: Option<Text>,
}

/// The data of one bar.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlotRow {
    /// The name of the bar.
    pub label: Text,
    /// The measured value.
    pub value: u64,
    /// The value that theory predicts, if any.
    pub expected: Option<u64>,
}

/// One thing to draw.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Shape {
    /// A filled rectangle.
    Rect {
        /// The upper left corner, x and y.
        at: (i32, i32),
        /// The width and height.
        size: (u32, u32),
        /// The color.
        ink: Ink,
    },
    /// A line through two or more points.
    Line {
        /// The points, x and y.
        points: Vec<(i32, i32)>,
        /// The color.
        ink: Ink,
    },
    /// Some text.
    Text {
        /// The position: the x of the anchor and the y of the baseline.
        at: (i32, i32),
        /// Which part of the text is at that x.
        anchor: Anchor,
        /// The text itself.
        words: Text,
        /// The color.
        ink: Ink,
    },
}

/// Which part of a text is at its x coordinate, like `text-anchor` in SVG.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Anchor {
    /// The start of the text.
    Start,
    /// The middle of the text.
    Middle,
    /// The end of the text.
    End,
}

/// A color by its purpose. The style sheet has a light and a dark value for each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ink {
    /// The axis where the bars begin.
    Axis,
    /// The grid lines at round values.
    Grid,
    /// The names and values of the bars.
    Label,
    /// The numbers at the grid lines.
    Tick,
    /// The mark for the expected value. It's a line, so it differs from a bar by more than its color.
    Expected,
    /// A bar.
    Bar(Tone),
}
