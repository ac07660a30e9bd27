//! Clocks, leases and timestamps on an axis whose middle is the true time.

use quorum_kernel::{
    CompactSort,
    inspect::{ClockRow, Clocks, Item, ItemState, Stamp},
};
use yew::{Html, classes, html};

use super::{
    actor::Cast,
    item::{card, color},
};
use crate::widgets::draw_icon;

/// The room for something that has no length, so that it doesn't cover the one before.
const MOMENT_PERCENT: f64 = 20.0;
/// The same for a timestamp's number.
const END_PERCENT: f64 = 10.0;

/// The visible times, in milliseconds.
#[derive(Clone, Copy)]
struct Axis {
    now: f64,
    before: f64,
    length: f64,
}

impl Axis {
    /// Where a time is, in percent of the axis. Times outside of it stay at its ends.
    fn place(self, at: f64) -> f64 {
        (100.0 * (at - self.now + self.before) / self.length).clamp(0.0, 100.0)
    }

    fn extent(self, from: f64, to: f64) -> String {
        format!("left:{:.2}%;width:{:.2}%", self.place(from), self.place(to) - self.place(from))
    }
}

pub fn draw(cast: &Cast<'_>, Clocks { before, after, rows, stamps }: &Clocks, now: f64) -> Html {
    let axis = Axis { now, before: f64::from(*before), length: (f64::from(*before) + f64::from(*after)).max(1.0) };
    let row = |ClockRow { node, status, clock, spans }: &ClockRow| {
        // A gap is only a line on the node's card, and has no place in time.
        let visible =
            || spans.iter().filter(|(_, to, item)| item.value != Item::GAP && axis.place(f64::from(*to)) > 0.0);
        let moments =
            Vec::from_iter(visible().filter(|(from, to, _)| from >= to).map(|(at, ..)| axis.place(f64::from(*at))));
        // Close moments go on two lines, because moving one would show it at the wrong time.
        let is_crowded = moments.windows(2).any(|pair| pair[1] - pair[0] < MOMENT_PERCENT);
        let mut lines = [("lower", 100.0), ("upper", 100.0)];
        let span = |(from, to, item): &(u32, u32, Item)| {
            if from < to {
                return html! { <span class="span" style={axis.extent(f64::from(*from), f64::from(*to))}>{ card(item) }</span> };
            }
            let (line, free_until) = lines[0];
            let left = axis.place(f64::from(*from)).min(free_until).max(0.0);
            lines = [lines[1], (line, left - MOMENT_PERCENT)];
            html! { <span class={classes!("span", "moment", is_crowded.then_some(line))} style={format!("left:{left:.2}%")}>{ card(item) }</span> }
        };
        let mut spans: Vec<Html> = visible().rev().map(span).collect();
        spans.reverse();
        html! {
            <li key={node.to_string()} class="row" data-row={node.to_string()}>
                { cast.actor(*node, status.as_ref()) }
                <p class="axis-part">
                    { for clock.map(|clock| interval(axis, clock)) }
                    <span class="drift">{ for spans }</span>
                </p>
            </li>
        }
    };
    let has_clocks = rows.iter().any(|row| row.clock.is_some());
    html! {
        <div class="rows clocks" style={format!("--rows:{};--now:{:.2}%;--length:{}", rows.len(), axis.place(now), axis.length)}>
            <p class="axis-part heads"><span>{ t!("picture-past") }</span><b>{ t!("picture-true-time") }</b><span>{ t!("picture-future") }</span></p>
            <ul>{ for rows.iter().map(row) }</ul>
            if has_clocks { { draw_stamps(axis, stamps) } }
        </div>
    }
}

/// The times that a node considers possible.
fn interval(axis: Axis, (error, uncertainty): (i32, u32)) -> Html {
    let (middle, reach) = (axis.now + f64::from(error), f64::from(uncertainty));
    let words = match error {
        0 => t!("picture-clock-right"),
        1.. => t!("picture-clock-fast", ms = error.unsigned_abs()),
        _ => t!("picture-clock-slow", ms = error.unsigned_abs()),
    };
    let misses = error.unsigned_abs() > uncertainty && uncertainty > 0;
    html! {
        <span class={classes!("interval", misses.then_some("misses"))} style={axis.extent(middle - reach, middle + reach)} data-error={error.to_string()}>
            <span>{ draw_icon("clock") }{ words }</span>
            if misses { <span class="sr">{ t!("picture-clock-misses") }</span> }
        </span>
    }
}

/// A line from each real moment to its timestamp. If two lines cross, the timestamps have the wrong order.
fn draw_stamps(axis: Axis, stamps: &[Stamp]) -> Html {
    // A moment makes room for the next one, because their order matters more than their distance.
    let real = |stamp: &Stamp| {
        let later = stamps.iter().filter(|other| other.at > stamp.at);
        let limits = later.map(|other| axis.place(f64::from(other.at)) - END_PERCENT);
        limits.fold(axis.place(f64::from(stamp.at)), f64::min).max(0.0)
    };
    let places = |stamp: &Stamp| (real(stamp), axis.place(stamp.claimed as f64));
    let line = |stamp: &Stamp| {
        let (real, claimed) = places(stamp);
        html! { <path class={color(&stamp.item)} d={format!("M{real:.2} 0L{claimed:.2} 100")} /> }
    };
    let ends = |(number, stamp): (usize, &Stamp)| {
        let (real, claimed) = places(stamp);
        // The timestamp faces away from the other one, and from the right edge.
        let side = (claimed > 100.0 - 2.0 * END_PERCENT || stamps.iter().any(|other| other.claimed > stamp.claimed))
            .then_some("earlier");
        let class = |place| classes!("end", place, color(&stamp.item), side);
        html! {
            <>
                <b class={class("real")} style={format!("left:{real:.2}%")}>{ number }</b>
                <b class={class("claimed")} style={format!("left:{claimed:.2}%")}>{ number }<small>{ t!("picture-value", value = stamp.number) }</small></b>
            </>
        }
    };
    let mut by_timestamp: Vec<_> = (1..).zip(stamps).collect();
    by_timestamp.compact_sort_by_key(|(_, stamp)| stamp.claimed);
    let listed = |(number, stamp): (usize, &Stamp)| {
        html! { <li><b class={classes!("end", color(&stamp.item))}>{ number }</b>{ card(&stamp.item) }</li> }
    };
    let is_wrong = stamps.iter().any(|stamp| stamp.item.state == ItemState::Wrong);
    html! {
        <div class={classes!("stamps", is_wrong.then_some("wrong"))}>
            <p class="titles" aria-hidden="true"><span>{ t!("picture-really") }</span><span>{ t!("picture-stamped") }</span></p>
            <div class="axis-part" aria-hidden="true">
                <div class="drift">
                    <svg viewBox="0 0 100 100" preserveAspectRatio="none">{ for stamps.iter().map(line) }</svg>
                    <>{ for (1..).zip(stamps).map(ends) }</>
                </div>
            </div>
            <ol aria-label={t!("picture-stamped")}>{ for by_timestamp.into_iter().map(listed) }</ol>
        </div>
    }
}
