//! One lane per node over virtual time, with bars, points, and the periods when the node was down.

use std::rc::Rc;

use quorum_kernel::CompactSort;
use quorum_scene::{BarView, LaneView, LanesView, PointView, Scene};
use quorum_text::say;
use yew::{Html, NodeRef, Properties, classes, component, html, use_node_ref};

use super::{
    Axis, Scale, draw_axis,
    lines::Lines,
    rows::{PlacedBar, place},
};
use crate::{
    platform::{Segment, point, use_width},
    timed::run::{Motion, Painters, use_painters},
    widgets::tone_class,
};

/// The height of a row: label, bar, and the number of a tick.
const ROW: f64 = 38.0;
/// The middle of bars and points in their row.
const MIDDLE: f64 = 22.0;
/// At high speeds, a bar with less room than this for its label is only sketched.
const SKETCH_BELOW: f64 = 100.0;

#[derive(Properties, PartialEq)]
pub struct LanesProps {
    /// The state at the cursor.
    pub scene: Rc<Scene>,
    /// The contents of the lanes.
    pub lanes: LanesView,
    /// The axis, shared with the timeline.
    pub axis: Axis,
    /// While Play runs, the lanes have no descriptions. There can be hundreds, and they'd change before they're read.
    pub motion: Motion,
}

#[component]
pub fn Lanes(props: &LanesProps) -> Html {
    crate::platform::use_translation();
    let &LanesProps { ref scene, ref lanes, ref axis, motion } = props;
    let track = use_node_ref();
    let width = use_width(&track, 560.0);
    let scale = axis.scale(scene, width);
    let mut painters = Painters::default();
    let x = move |now_us| scale.x(now_us).clamp(-20.0, scale.width);
    let cursor = painters.attribute("style", move |now_us| format!("transform:translateX({:.1}px)", x(now_us)));
    let now_us = scene.clock.now_us;
    let drawn: Vec<Html> =
        lanes.lanes.iter().map(|lane| draw_lane(lane, &scale, now_us, motion, &mut painters)).collect();
    use_painters(painters);
    html! {
        <div class="lane-view">
            if let Some(us) = lanes.from_us.filter(|us| *us > scale.from_us) { <p class="cap">{ t!("view-earlier", us = us) }</p> }
            <div class="lane-rows">
                { for drawn }
                // Lies over all lanes, and is as wide as their tracks.
                <div ref={track} class="lane-over" aria-hidden="true"><i ref={cursor} class="lane-cursor" /></div>
            </div>
            <div class="lane-axis" aria-hidden="true"><svg width={width.to_string()} height="18">{ draw_axis(&scale) }</svg></div>
        </div>
    }
}

fn draw_lane(lane: &LaneView, scale: &Scale, now_us: u64, motion: Motion, painters: &mut Painters) -> Html {
    let (placed, rows) = place(&lane.bars, scale, now_us);
    let (is_fast, is_described) = (motion == Motion::Fast, motion == Motion::Paused);
    let (sketched, placed): (Vec<_>, Vec<_>) = placed.into_iter().partition(|placed| {
        let bar = &lane.bars[placed.bar];
        is_fast && bar.to_us.is_some() && !bar.faulty && placed.words.is_none_or(|room| room < SKETCH_BELOW)
    });
    let points = lane.points.iter().map(|point| (point, scale.x(point.at_us as f64)));
    let points = points.filter(|(_, x)| (0.0..=scale.width).contains(x));
    let node = lane.node.to_string();
    html! {
        <section key={node.clone()} class="lane-row" data-lane={node.clone()} aria-label={t!("lane-of", node = lane.node)}>
            <b aria-hidden="true">{ quorum_text::name(&node) }</b>
            <div class="lane-track" style={format!("height:{}px", rows as f64 * ROW)} aria-hidden="true">
                <>{ for lane.down.iter().filter_map(|down| draw_down(*down, scale, now_us)) }</>
                <>{ for placed.iter().map(|placed| draw_bar(&lane.bars[placed.bar], placed, scale, is_described, painters)) }</>
                if is_fast { { sketch(&lane.bars, &sketched, points) } } else {
                    { for points.map(|(point, x)| draw_point(point, x, is_described)) }
                }
            </div>
            if is_described { { screen_reader_list(lane) } }
        </section>
    }
}

/// Draws bars and points as plain lines and dots, without labels.
fn sketch<'a>(bars: &[BarView], placed: &[PlacedBar], points: impl Iterator<Item = (&'a PointView, f64)>) -> Html {
    let line = |left: f64, row: usize, width: f64| {
        let y = row as f64 * ROW + MIDDLE;
        Segment { start: point(left, y), end: point(left + width, y) }
    };
    let mut lines = Lines::default();
    for &PlacedBar { bar, left, row, width, .. } in placed {
        lines.add(&[tone_class(bars[bar].tone), "bars"], line(left, row, width));
    }
    for (point, x) in points {
        lines.add(&[tone_class(point.tone), "dots"], line(x, 0, 0.0));
    }
    html! { <svg class="lane-sketch">{ lines.draw() }</svg> }
}

fn draw_down((from, to): (u64, Option<u64>), scale: &Scale, now_us: u64) -> Option<Html> {
    let (left, right) = (scale.x(from as f64).max(0.0), scale.x(to.unwrap_or(now_us) as f64).min(scale.width));
    let style = format!("left:{left:.1}px;width:{:.1}px", right - left);
    (right >= left).then(|| html! { <i class="lane-down" {style} title={down_text((from, to))} /> })
}

fn draw_bar(bar: &BarView, placed: &PlacedBar, scale: &Scale, is_described: bool, painters: &mut Painters) -> Html {
    let class =
        classes!("bar", bar.faulty.then_some("faulty"), bar.to_us.is_none().then_some("open"), tone_class(bar.tone));
    let PlacedBar { left, width, row, words, .. } = *placed;
    let place = move |width: f64| format!("left:{left:.1}px;width:{width:.1}px");
    // A bar without an end grows with time.
    let (axis, least) = (*scale, left + 3.0);
    let grown = move |now_us| place(axis.x(now_us).clamp(least, axis.width.max(least)) - left);
    let body = if bar.to_us.is_none() { painters.attribute("style", grown) } else { NodeRef::default() };
    let tick = bar.tick.map(|(us, number)| (scale.x(us as f64), number));
    let tick = tick.filter(|(x, _)| (0.0..=scale.width).contains(x));
    html! {
        <div {class}
            style={format!("top:{:.1}px", row as f64 * ROW)} title={is_described.then(|| bar_text(bar))}>
            if let Some(room) = words {
                <span style={format!("left:{left:.1}px;max-width:{room:.1}px")}>{ if bar.faulty { "✕ " } else { "" } }{ say(&bar.label) }</span>
            }
            <i ref={body} style={place(width)} />
            if let Some((x, number)) = tick { <u style={format!("left:{x:.1}px")}>{ number }</u> }
        </div>
    }
}

fn draw_point(point: &PointView, x: f64, is_described: bool) -> Html {
    let class = format!("point {}", tone_class(point.tone));
    html! { <i {class} style={format!("left:{x:.1}px")} title={is_described.then(|| point_text(point))} /> }
}

/// The lane for screen readers: a list of sentences, sorted by time.
fn screen_reader_list(lane: &LaneView) -> Html {
    let bars = lane.bars.iter().map(|bar| (bar.from_us, bar_text(bar)));
    let points = lane.points.iter().map(|point| (point.at_us, point_text(point)));
    let down = lane.down.iter().map(|down| (down.0, down_text(*down)));
    let mut all: Vec<(u64, String)> = bars.chain(points).chain(down).collect();
    all.compact_sort_by_key(|(at, _)| *at);
    if all.is_empty() {
        return html! { <p class="sr">{ t!("lane-empty") }</p> };
    }
    html! { <ol class="sr">{ for all.into_iter().map(|(_, words)| html! { <li>{ words }</li> }) }</ol> }
}

fn bar_text(bar: &BarView) -> String {
    let label = (*bar.label).clone();
    let mut words = match bar.to_us {
        Some(to) => t!("bar-description", label = label, from = bar.from_us, to = to),
        None => t!("bar-description-open", label = label, from = bar.from_us),
    };
    if let Some((us, number)) = bar.tick {
        words = format!("{words}; {}", t!("bar-tick", n = number, us = us));
    }
    if bar.faulty { format!("{words}; {}", t!("bar-faulty")) } else { words }
}

fn point_text(point: &PointView) -> String {
    t!("point-description", label = (*point.label).clone(), us = point.at_us)
}

fn down_text((from, to): (u64, Option<u64>)) -> String {
    match to {
        Some(to) => t!("down-description", from = from, to = to),
        None => t!("down-description-open", from = from),
    }
}
