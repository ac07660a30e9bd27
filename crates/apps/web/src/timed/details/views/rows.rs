//! Places the bars of a lane. Overlapping bars go in different rows.

use quorum_scene::BarView;

use super::Scale;

/// A label with less room than this is left out.
const WORDS_MIN: f64 = 22.0;
/// The gap between a bar's label and the next bar.
const GAP: f64 = 6.0;
/// The smallest width of a bar.
const BAR_MIN: f64 = 3.0;

/// Where a bar is drawn, in pixels from the left of its lane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PlacedBar {
    /// The index of the bar in its lane.
    pub bar: usize,
    /// Its row. 0 is at the top.
    pub row: usize,
    pub left: f64,
    /// Its width at the cursor's time.
    pub width: f64,
    /// The width for its label. `None` if there's no room for one.
    pub words: Option<f64>,
}

/// Places the visible bars. Also returns the number of rows, which is at least 1.
pub fn place(bars: &[BarView], scale: &Scale, now_us: u64) -> (Vec<PlacedBar>, usize) {
    let mut placed: Vec<PlacedBar> = Vec::new();
    // When each row becomes free, in virtual time. A bar's row mustn't depend on the zoom.
    let mut taken: Vec<u64> = Vec::new();
    for (at, bar) in bars.iter().enumerate() {
        let end = bar.to_us.unwrap_or(u64::MAX);
        let row = taken.iter().position(|until| *until <= bar.from_us).unwrap_or(taken.len());
        taken.resize(taken.len().max(row + 1), 0);
        taken[row] = end;
        let (left, right) = (scale.x(bar.from_us as f64), scale.x(bar.to_us.unwrap_or(now_us) as f64));
        if right < 0.0 || left > scale.width {
            continue;
        }
        let left = left.max(0.0);
        // One pixel less, so that consecutive bars don't look like one.
        let width = (right.min(scale.width) - left - 1.0).max(BAR_MIN);
        placed.push(PlacedBar { bar: at, row, left, width, words: None });
    }
    for at in 0..placed.len() {
        let next = placed[at + 1..].iter().find(|next| next.row == placed[at].row);
        let room = next.map_or(scale.width, |next| next.left - GAP) - placed[at].left;
        placed[at].words = (room >= WORDS_MIN).then_some(room);
    }
    (placed, taken.len().max(1))
}

#[cfg(test)]
mod tests {
    use quorum_kernel::{Text, inspect::Tone};

    use super::*;

    fn bar(from_us: u64, to_us: Option<u64>) -> BarView {
        BarView { from_us, to_us, label: Text::new("x").into(), tone: Tone::Calm, faulty: false, tick: None }
    }

    fn at(from_us: u64) -> Scale {
        Scale { from_us, span_us: 1_000, width: 1_016.0 }
    }

    #[test]
    fn overlapping_bars_are_in_different_rows() {
        let bars = [bar(0, Some(500)), bar(100, Some(200)), bar(200, None), bar(500, Some(600))];
        let (placed, rows) = place(&bars, &at(0), 700);
        assert_eq!(placed.iter().map(|bar| bar.row).collect::<Vec<_>>(), [0, 1, 1, 0]);
        assert_eq!(rows, 2);
        assert_eq!((placed[2].left, placed[2].width), (208.0, 499.0), "an unfinished bar extends to the cursor");
        assert_eq!(place(&[], &at(0), 0), (Vec::new(), 1), "an empty lane still has one row");
    }

    #[test]
    fn a_label_ends_before_the_next_bar() {
        let (placed, _) = place(&[bar(0, Some(5)), bar(20, Some(25)), bar(400, Some(500))], &at(0), 700);
        assert_eq!(placed.iter().map(|bar| bar.words).collect::<Vec<_>>(), [None, Some(374.0), Some(608.0)]);
        assert_eq!(placed[0].width, 4.0);
    }

    #[test]
    fn bars_outside_the_window_still_take_up_their_row() {
        let bars = [bar(0, Some(3_000)), bar(10, Some(20)), bar(2_000, Some(2_100))];
        let (placed, rows) = place(&bars, &at(1_500), 3_000);
        assert_eq!(placed.iter().map(|bar| (bar.bar, bar.row)).collect::<Vec<_>>(), [(0, 0), (2, 1)]);
        assert_eq!((placed[0].left, placed[0].width, rows), (0.0, 1_015.0, 2));
    }
}
