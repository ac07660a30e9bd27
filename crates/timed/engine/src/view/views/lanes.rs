//! Lanes with what a protocol draws in them.

use litemap::LiteMap;
use quorum_kernel::inspect::{LaneOwners, StrokeKind};
use quorum_sim::{Micros, Run};

use crate::{BarView, LaneView, LanesView, PointView};

/// The maximum number of strokes in a scene: the latest ones.
const STROKES_MAX: usize = 600;
/// The maximum number of crashes and restarts that are shown: the latest ones.
const OUTAGES_MAX: usize = 600;

/// An empty lane for each of these nodes, with the periods when it was down.
pub fn empty(run: &Run, who: LaneOwners) -> Vec<LaneView> {
    let owners = run.world().members().iter().filter(|node| who.include(*node));
    let mut lanes: Vec<LaneView> =
        owners.map(|node| LaneView { node, bars: Vec::new(), points: Vec::new(), down: Vec::new() }).collect();
    let outages = run.activity_log().outages();
    for outage in outages.iter_from(outages.len().saturating_sub(OUTAGES_MAX)) {
        let Some(lane) = lanes.iter_mut().find(|lane| lane.node == outage.node) else { continue };
        match (outage.down, lane.down.last_mut()) {
            (true, _) => lane.down.push((outage.at, None)),
            (false, Some((_, to @ None))) => *to = Some(outage.at),
            // The crash is older than the first event that is shown.
            (false, _) => lane.down.push((0, Some(outage.at))),
        }
    }
    lanes
}

/// Draws the protocol's view with lanes.
pub fn draw(run: &Run, who: LaneOwners) -> LanesView {
    let strokes = run.activity_log().strokes();
    let first = strokes.len().saturating_sub(STROKES_MAX);
    let mut lanes = empty(run, who);
    // The index of each bar that hasn't ended, by lane and name.
    let mut open: LiteMap<(usize, &str), usize> = LiteMap::new_vec();
    for (at, stroke) in strokes.iter_from(first) {
        let Some(place) = lanes.iter().position(|lane| lane.node == stroke.lane) else { continue };
        let lane = &mut lanes[place];
        match &stroke.kind {
            StrokeKind::Begin { bar, label, tone } => {
                if let Some(before) = open.insert((place, bar), lane.bars.len()) {
                    lane.bars[before].to_us = Some(*at);
                }
                lane.bars.push(bar_of(*at, label.clone(), *tone));
            }
            StrokeKind::End { bar, label, tone } => {
                let Some(ended) = open.remove(&(place, bar.as_str())) else { continue };
                let ended = &mut lane.bars[ended];
                ended.to_us = Some(*at);
                if let Some(label) = label {
                    ended.label = label.clone().into();
                }
                ended.tone = tone.unwrap_or(ended.tone);
            }
            StrokeKind::Mark { label, tone } => {
                lane.points.push(PointView { at_us: *at, label: label.clone().into(), tone: *tone });
            }
        }
    }
    let from_us = (first > 0).then(|| strokes.get(first).map(|(at, _)| *at)).flatten();
    LanesView { lanes, from_us }
}

fn bar_of(from_us: Micros, label: quorum_kernel::Text, tone: quorum_kernel::inspect::Tone) -> BarView {
    BarView { from_us, to_us: None, label: label.into(), tone, faulty: false, tick: None }
}
