//! The dials and charts of a protocol under load.

use quorum_kernel::{
    CompactSort, SharedVec, Text,
    inspect::{Sample, Tone},
};
use quorum_sim::Micros;

use crate::{LoadView, Trend, TrendLine, open_run::OpenRun};

/// The time between two points of a chart.
const STEP_US: Micros = 250_000;
/// The number of points. They span ten seconds.
const POINTS: u64 = 41;
/// Rates and percentiles are those of the second before a point.
const WINDOW_US: Micros = 1_000_000;

pub fn view(open_run: &OpenRun) -> Option<LoadView> {
    let (run, player) = (open_run.history.run(), open_run.player.as_ref());
    let frame = player.map(|player| &player.lesson().lesson.steps[player.step()].frame);
    let can_turn =
        player.and_then(|player| player.puzzle(&open_run.history)).is_none_or(|it| it.can_afford(["invoke"]));
    let mut dials = run.world().dials();
    dials.retain(|dial| frame.is_none_or(|frame| frame.dials.contains(&dial.id)));
    if !can_turn {
        dials.iter_mut().for_each(|dial| dial.stops.clear());
    }
    let has_trends = frame.is_none_or(|frame| frame.real_time);
    let trends = if has_trends { trends(run.activity_log().samples(), open_run.history.at()) } else { Vec::new() };
    (has_trends || !dials.is_empty()).then_some(LoadView { dials, trends })
}

/// The charts up to the last whole step before `now`.
fn trends(samples: &SharedVec<(Micros, Sample)>, now: Micros) -> Vec<Trend> {
    let times = (0..POINTS).rev().map(|back| (now / STEP_US).checked_sub(back).map(|step| step * STEP_US));
    let start = now.saturating_sub(POINTS * STEP_US + WINDOW_US);
    let skipped = samples.len() - samples.iter().rev().take_while(|(at, _)| *at >= start).count();
    let recent: Vec<(Micros, Sample)> = samples.iter_from(skipped).copied().collect();
    let waiting = |(_, sample): &(Micros, Sample)| if let Sample::Waiting(jobs) = sample { Some(*jobs) } else { None };
    let mut queued = samples.iter().rev().skip(recent.len()).find_map(waiting).unwrap_or(0);
    let mut columns: [Vec<Option<u32>>; 5] = Default::default();
    let mut seen = 0;
    for time in times {
        let values = time.map_or([None; 5], |time| {
            let end = recent.partition_point(|(at, _)| *at <= time);
            queued = recent[seen..end].iter().rev().find_map(waiting).unwrap_or(queued);
            seen = end;
            measure(queued, &recent[recent.partition_point(|(at, _)| *at + WINDOW_US <= time)..end])
        });
        columns.iter_mut().zip(values).for_each(|(column, value)| column.push(value));
    }
    let [queued, sent, served, median, slowest] = columns;
    let line = |name: &str, tone, points| TrendLine { name: Text::new(name), tone, points };
    vec![
        trend("trend-queues", vec![line("trend-waiting", Tone::Ask, queued)]),
        trend("trend-rates", vec![line("trend-sent", Tone::Calm, sent), line("trend-served", Tone::Grant, served)]),
        trend("trend-latency", vec![line("trend-p99", Tone::Calm, slowest), line("trend-p50", Tone::Lead, median)]),
    ]
}

/// One point of each line.
fn measure(queued: u32, window: &[(Micros, Sample)]) -> [Option<u32>; 5] {
    let sent = window.iter().filter(|(_, sample)| *sample == Sample::Sent).count();
    let served = window.iter().filter_map(|(_, sample)| if let Sample::Served(ms) = sample { Some(*ms) } else { None });
    let mut served: Vec<u32> = served.collect();
    served.compact_sort();
    // The nearest rank: the smallest value that this share of all values doesn't exceed.
    let percentile = |percent: usize| served.get((served.len() * percent).div_ceil(100).checked_sub(1)?).copied();
    [Some(queued), u32::try_from(sent).ok(), u32::try_from(served.len()).ok(), percentile(50), percentile(99)]
}

/// A chart whose upper edge is a round number, so that its scale rarely changes.
fn trend(title: &str, lines: Vec<TrendLine>) -> Trend {
    let highest = lines.iter().flat_map(|line| line.points.iter().flatten()).copied().max().unwrap_or(0);
    let mut round = (1..9).flat_map(|zeros| [1, 2, 5].map(|first| first * 10_u32.pow(zeros)));
    Trend { title: Text::new(title), top: round.find(|top| *top >= highest).unwrap_or(highest), lines }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The last point of each line.
    fn latest(samples: &SharedVec<(Micros, Sample)>, now: Micros) -> Vec<Option<u32>> {
        trends(samples, now).iter().flat_map(|trend| &trend.lines).map(|line| line.points[40]).collect()
    }

    #[test]
    fn a_point_measures_the_second_before_it() {
        let mut samples: SharedVec<_> = [(0, Sample::Sent), (0, Sample::Waiting(7))].into_iter().collect();
        (1..=200).for_each(|ms| samples.push((1_000_000 + Micros::from(ms), Sample::Served(ms))));
        assert_eq!(latest(&samples, 999_999), [Some(7), Some(1), Some(0), None, None]);
        assert_eq!(latest(&samples, 1_250_000), [Some(7), Some(0), Some(200), Some(198), Some(100)]);
        assert_eq!(latest(&samples, 60_000_000), [Some(7), Some(0), Some(0), None, None]);
    }

    #[test]
    fn a_chart_is_empty_before_the_start_and_has_a_round_scale() {
        let chart = &trends(&[(300_000, Sample::Waiting(21))].into_iter().collect(), 500_000)[0];
        assert_eq!((chart.top, &chart.lines[0].points[37..]), (50, &[None, Some(0), Some(0), Some(21)][..]));
    }
}
