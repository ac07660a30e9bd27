//! Messages that are too many or too fast to read. They have no elements, and are painted on a canvas behind the drawing.

use std::{collections::BTreeMap, rc::Rc};

use quorum_kernel::inspect::Look;
use quorum_scene_core::{Fate, FlightView};
use yew::{Html, NodeRef, html};

use crate::{
    browser::{clear_canvas, stamp_glyph},
    primitives::{glyph_id, tone_class},
};

use super::{geometry::Point, painter::Painters, picture::Picture, route::position};

/// How far from a message a click still hits it, in pixels.
const HIT_RADIUS: f64 = 16.0;

/// The messages and their positions. The picture can be a few frames old, so some of them have already arrived.
fn visible(picture: &Picture, now_us: f64) -> impl Iterator<Item = (&FlightView, Point)> {
    let has_arrived = move |flight: &FlightView| flight.fate == Fate::Flying && now_us > flight.due_us as f64;
    let flights = picture.swarm.iter().filter(move |(flight, _)| !has_arrived(flight));
    flights.map(move |routed| (&*routed.0, position(routed, now_us)))
}

pub fn swarm_canvas(picture: &Rc<Picture>, painters: &mut Painters) -> Html {
    let canvas = NodeRef::default();
    let (painted, count, picture) = (canvas.clone(), picture.swarm.len(), picture.clone());
    painters.add(move |now| {
        let Some(canvas) = painted.get() else { return };
        // Calls to JavaScript are slow, so there's only one per look.
        let mut groups: BTreeMap<(bool, Look), Vec<f64>> = BTreeMap::new();
        for (flight, at) in visible(&picture, now) {
            groups.entry((matches!(flight.fate, Fate::Lost { .. }), flight.look)).or_default().extend([at.x, at.y]);
        }
        clear_canvas(&canvas, picture.layout.size.x, picture.layout.size.y);
        // Lost messages go behind the others.
        for ((is_lost, look), coordinates) in groups.iter().rev() {
            stamp_glyph(&canvas, glyph_id(look.glyph), tone_class(look.tone), *is_lost, coordinates);
        }
    });
    html! { <canvas class="swarm" ref={canvas} aria-hidden="true" data-count={count.to_string()} /> }
}

/// The message that a click at this point hits.
pub fn hit(picture: &Picture, click: Point, now_us: f64) -> Option<&FlightView> {
    let distances = visible(picture, now_us).map(|(flight, at)| ((at - click).length(), flight));
    let (distance, nearest) = distances.min_by(|a, b| a.0.total_cmp(&b.0))?;
    (distance <= HIT_RADIUS).then_some(nearest)
}
