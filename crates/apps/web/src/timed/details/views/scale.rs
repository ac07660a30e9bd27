//! Converts between virtual time and pixels on the timeline.

/// The window of virtual time that's shown, and its width in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Scale {
    /// The start of the window, in microseconds.
    pub from_us: u64,
    /// The length of the window, in microseconds.
    pub span_us: u64,
    /// The width in pixels.
    pub width: f64,
}

/// The space at both ends for the cursor's dot and the first label.
const PAD: f64 = 8.0;
const SPAN_MIN_US: u64 = 5_000;
const SPAN_SHORT_US: u64 = 500_000;
/// Unless the reader zooms, a longer run is shown in windows of this length that follow the cursor.
const SPAN_LONG_US: u64 = 4_000_000;
const TICK_PX_MIN: f64 = 84.0;

impl Scale {
    /// The window for a run of `total_us` with the cursor at `now_us`. `chosen_us` is the length that the reader zoomed
    /// to. `before` is the previous window, which stays as long as the cursor isn't close to its edges.
    pub fn follow(chosen_us: Option<u64>, total_us: u64, now_us: u64, before: Option<Self>, width: f64) -> Self {
        let total_us = total_us.max(now_us);
        // Some space after the end, rounded so that the scale doesn't change with every event.
        let wanted = (total_us + total_us / 12).max(SPAN_SHORT_US);
        let roomy = wanted.next_multiple_of(nice_up(wanted) / 10);
        let span_us = chosen_us.unwrap_or(roomy.min(SPAN_LONG_US)).clamp(SPAN_MIN_US, roomy.max(SPAN_MIN_US));
        let fits = total_us <= span_us;
        let kept = before.filter(|before| before.span_us == span_us).map(|before| before.from_us);
        let well_within = |from: u64| now_us >= from + span_us / 20 && now_us <= from + span_us - span_us / 12;
        let from_us = match kept {
            _ if fits => 0,
            Some(from) if well_within(from) => from,
            _ => now_us.saturating_sub(span_us / 2),
        };
        Self { from_us, span_us, width }
    }

    /// The position of a moment in pixels from the left. It can be outside of the width.
    pub fn x(&self, us: f64) -> f64 {
        PAD + (us - self.from_us as f64) / self.span_us as f64 * (self.width - 2.0 * PAD)
    }

    /// The moment at a position, in microseconds. At least 0.
    pub fn us(&self, x: f64) -> u64 {
        let share = (x - PAD) / (self.width - 2.0 * PAD).max(1.0);
        (self.from_us as f64 + share * self.span_us as f64).max(0.0) as u64
    }

    /// The moments to label, far enough apart for their text.
    pub fn ticks(&self) -> Vec<u64> {
        let room = (self.width / TICK_PX_MIN).floor().max(1.0);
        let step = nice_up((self.span_us as f64 / room) as u64).max(1);
        let first = self.from_us.div_ceil(step);
        (first..).map(|n| n * step).take_while(|us| *us <= self.from_us + self.span_us).collect()
    }

    /// A tick's label in seconds, with as many digits as the distance between ticks requires.
    pub fn tick_text(&self, us: u64, step_us: u64) -> String {
        let digits = 6 - step_us.clamp(100, 1_000_000).ilog10() as usize;
        format!("{:.digits$} s", us as f64 / 1e6)
    }

    /// A window length that's `factor` times as long, in microseconds.
    pub fn zoomed(&self, factor: f64) -> u64 {
        ((self.span_us as f64 * factor) as u64).max(SPAN_MIN_US)
    }
}

/// Rounds up to the next of 1, 2, 5, 10, 20, 50, …
fn nice_up(us: u64) -> u64 {
    let mut nice = (0..).flat_map(|power| [1, 2, 5].map(|factor| factor * 10_u64.pow(power)));
    nice.find(|nice| *nice >= us).expect("the numbers keep growing")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fit(total_us: u64) -> Scale {
        Scale::follow(None, total_us, 0, None, 716.0)
    }

    #[test]
    fn a_short_run_is_shown_completely_with_some_space_after_it() {
        assert_eq!((fit(0).from_us, fit(0).span_us), (0, 500_000));
        assert_eq!(fit(1_425_000).span_us, 1_600_000);
    }

    #[test]
    fn a_long_run_is_shown_in_windows_that_follow_the_cursor() {
        let first = Scale::follow(None, 60_000_000, 30_000_000, None, 700.0);
        assert_eq!((first.from_us, first.span_us), (28_000_000, 4_000_000));
        let kept = Scale::follow(None, 60_000_000, 31_500_000, Some(first), 700.0);
        assert_eq!(kept.from_us, first.from_us);
        let moved = Scale::follow(None, 60_000_000, 31_900_000, Some(kept), 700.0);
        assert_eq!(moved.from_us, 29_900_000);
    }

    #[test]
    fn x_and_time_convert_both_ways() {
        let scale = Scale::follow(None, 60_000_000, 30_000_000, None, 700.0);
        for us in [28_000_000, 29_123_000, 31_999_000] {
            assert!(scale.us(scale.x(us as f64)).abs_diff(us) <= 1);
        }
        assert_eq!(fit(1_000_000).us(-50.0), 0);
    }

    #[test]
    fn ticks_are_round_and_never_crowd() {
        for span in [7_000, 90_000, 500_000, 2_000_000, 4_000_000] {
            let scale = Scale { from_us: 1_234_567, span_us: span, width: 700.0 };
            let ticks = scale.ticks();
            assert!(ticks.len() >= 2, "a span of {span} has ticks {ticks:?}");
            for pair in ticks.windows(2) {
                assert!(scale.x(pair[1] as f64) - scale.x(pair[0] as f64) >= TICK_PX_MIN * 0.9);
            }
        }
    }
}
