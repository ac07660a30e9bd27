//! Lays out a bar chart: the axis, the grid lines with their numbers, and the bars.

use quorum_kernel::{
    Text,
    inspect::{Chart, ChartBar},
};

use crate::{Anchor, Ink, Plot, PlotRow, Shape};

/// The width of a chart. The narrowest supported page has as many pixels, so that the chart's text is as large as the
/// page's.
const WIDTH: u32 = 350;
/// The width of the longest bar. It leaves room for the bar's value.
const BAR_WIDTH: u32 = 287;
/// The height of a bar's row, which contains its name and the bar below it.
const ROW: i32 = 38;
/// Positions within a row, from its top: the baseline of the name, and the top and bottom of the bar.
const NAME: i32 = 13;
const BAR: (i32, i32) = (18, 32);
/// The margin at the left and the top.
const EDGE: i32 = 6;
/// The room for the numbers at the grid lines.
const BELOW: i32 = 20;
const GRID_LINES_MAX: u64 = 4;

/// Turns a chart into shapes and a table. `nothing` is the text to show if it has no bars.
pub fn plot(chart: Chart, nothing: Text) -> Plot {
    let nothing = chart.bars.is_empty().then_some(nothing);
    let bottom = EDGE + ROW * i32::try_from(chart.bars.len()).expect("few bars");
    let longest = chart.bars.iter().map(length).max().unwrap_or(0).max(1);
    let x = |value: u64| EDGE + (u128::from(value) * u128::from(BAR_WIDTH) / u128::from(longest)) as i32;
    let line = |from, to, ink| Shape::Line { points: vec![from, to], ink };
    let label = |at, words| Shape::Text { at, anchor: Anchor::Start, words, ink: Ink::Label };
    let number = |value: u64| Text::new("plain-number").with("n", value);

    let mut shapes = Vec::new();
    for value in round_values(longest) {
        shapes.push(line((x(value), EDGE), (x(value), bottom + 4), Ink::Grid));
        let at = (x(value), bottom + BELOW - 3);
        shapes.push(Shape::Text { at, anchor: Anchor::Middle, words: number(value), ink: Ink::Tick });
    }
    shapes.push(line((EDGE, bottom), (x(longest), bottom), Ink::Axis));
    for (row, bar) in (0..).zip(&chart.bars) {
        let [name, from, to] = [NAME, BAR.0, BAR.1].map(|y| EDGE + row * ROW + y);
        let size = (x(bar.value).abs_diff(EDGE), to.abs_diff(from));
        shapes.push(Shape::Rect { at: (EDGE, from), size, ink: Ink::Bar(bar.tone) });
        // This extends beyond the bar, so that it's visible even if the bar is exactly as long as expected.
        shapes.extend(bar.expected.map(x).map(|x| line((x, from - 3), (x, to + 3), Ink::Expected)));
        shapes.extend([label((EDGE, name), bar.label.clone()), label((x(length(bar)) + 6, to - 2), number(bar.value))]);
    }
    let table =
        chart.bars.into_iter().map(|ChartBar { label, value, expected, .. }| PlotRow { label, value, expected });
    Plot {
        width: WIDTH,
        height: (bottom + BELOW).cast_unsigned(),
        unit: chart.unit,
        shapes,
        table: table.collect(),
        nothing,
    }
}

/// How far a bar and the mark for its expected value reach to the right.
fn length(bar: &ChartBar) -> u64 {
    bar.value.max(bar.expected.unwrap_or(0))
}

/// The values that get a grid line. They're 1, 2 or 5 times a power of ten apart.
fn round_values(max: u64) -> impl Iterator<Item = u64> {
    let mut steps = (0..19).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    let step = steps.find(|step| max / step < GRID_LINES_MAX).unwrap_or(max);
    (0..=max / step).map(move |index| index * step)
}

#[cfg(test)]
mod tests;
