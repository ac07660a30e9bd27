//! The ring of keys: which node owns which range, where nodes and keys are, and what's being handed over.
//!
//! The outer band shows each range in its owner's color. Inside it, each node has its own lane, so that owners can also
//! be told apart without color, even for tiny ranges. A key is a dot in the lane of each node that stores it. Tables
//! beside the picture contain the same information, and a sentence describes the item that the reader points at.

mod buckets;
mod descriptions;
mod hit;
mod picture;
mod places;
mod playground;
mod simple;
mod tables;

use quorum_kernel::inspect::Ring;
use web_sys::Element;
use yew::{
    Callback, Html, KeyboardEvent, NodeRef, PointerEvent, Properties, component, html, use_node_ref, use_state_eq,
};

use self::{
    descriptions::{RingItem, items},
    hit::hit,
    picture::Picture,
    places::{Drawing, nodes},
};
pub use self::{
    playground::draw as ring_playground,
    simple::{draw as simple_ring, fits as is_simple_ring},
};
use crate::{platform::use_width, t};

/// The largest size of the picture.
const SIZE_MAX: f64 = 560.0;
/// The smallest size of the picture.
const SIZE_MIN: f64 = 260.0;

/// With more points of nodes than this, they are drawn with thinner lines.
const MANY_POINTS: usize = 48;

#[derive(Properties, PartialEq)]
pub struct RingViewProps {
    pub ring: Ring,
}

/// The ring and its tables.
#[component]
pub fn RingView(props: &RingViewProps) -> Html {
    crate::platform::use_translation();
    let ring = &props.ring;
    let place = use_node_ref();
    let width = use_width(&place, SIZE_MAX);
    let pointed = use_state_eq(|| None::<RingItem>);
    let items = items(ring);
    // The selected item might no longer exist at the new cursor.
    let at = pointed.as_ref().and_then(|item| items.iter().position(|other| other == item));
    let nodes = nodes(ring);
    let drawing = Drawing::new(width.clamp(SIZE_MIN, SIZE_MAX), nodes.len());
    let on_point = {
        let pointed = pointed.clone();
        Callback::from(move |item| pointed.set(item))
    };
    let onkeydown = {
        let (items, on_point) = (items.clone(), on_point.clone());
        Callback::from(move |event: KeyboardEvent| {
            if let Some(to) = step(&event.key(), at, items.len()) {
                event.prevent_default();
                on_point.emit(to.map(|to| items[to].clone()));
            }
        })
    };
    let svg = use_node_ref();
    let onpointermove = {
        let (svg, ring, nodes, on_point) = (svg.clone(), ring.clone(), nodes.clone(), on_point.clone());
        Callback::from(move |event: PointerEvent| {
            // The last item stays selected when the pointer leaves, so that the reader can read its description.
            if let Some(item) = from_center(&svg, &event).and_then(|spot| hit(&ring, &nodes, &drawing, spot)) {
                on_point.emit(Some(item));
            }
        })
    };
    let (size, corner) = (drawing.size.to_string(), -drawing.size / 2.0);
    let picture = Picture { ring, nodes: &nodes, drawing: &drawing, pointed: at.map(|at| &items[at]) };
    let description = at.map(|at| items[at].description(ring));
    html! {
        <div class="ring-view">
            <div ref={place} class="ring-stage">
                <div class="ring-picture" role="slider" tabindex="0" aria-label={t!("ring-walk")}
                    aria-valuemin="0" aria-valuemax={items.len().to_string()} aria-valuenow={at.map_or(0, |at| at + 1).to_string()}
                    aria-valuetext={description.clone().unwrap_or_else(|| t!("ring-walk-none"))}
                    data-ring-at={at.map(|at| items[at].name(ring))} {onkeydown}>
                    <svg ref={svg} class={if ring.points.len() > MANY_POINTS { "ring dense" } else { "ring" }} aria-hidden="true" width={size.clone()} height={size.clone()}
                        viewBox={format!("{corner} {corner} {size} {size}")} onpointerdown={onpointermove.clone()} {onpointermove}>
                        { picture.draw() }
                    </svg>
                </div>
            </div>
            <div class="ring-words">
                <p class="ring-description" aria-hidden="true">{ description.unwrap_or_else(|| t!("ring-hint")) }</p>
                if ring.arcs.is_empty() { <p class="ring-description">{ t!("ring-no-places") }</p> }
                { tables::owners(ring, &nodes) }
                { tables::keys(ring) }
                { tables::arcs(ring) }
            </div>
        </div>
    }
}

/// The position of the pointer, relative to the center of the picture.
fn from_center(svg: &NodeRef, event: &PointerEvent) -> Option<[f64; 2]> {
    let all = svg.cast::<Element>()?.get_bounding_client_rect();
    let middle = [all.left() + all.width() / 2.0, all.top() + all.height() / 2.0];
    Some([f64::from(event.client_x()) - middle[0], f64::from(event.client_y()) - middle[1]])
}

/// The next selection after a key press: `Some(None)` clears it, and `None` means that the key does nothing here.
fn step(key: &str, at: Option<usize>, count: usize) -> Option<Option<usize>> {
    let last = count.checked_sub(1)?;
    match key {
        "ArrowRight" | "ArrowDown" => Some(Some(at.map_or(0, |at| (at + 1) % count))),
        "ArrowLeft" | "ArrowUp" => Some(Some(at.map_or(last, |at| (at + last) % count))),
        "Home" => Some(Some(0)),
        "End" => Some(Some(last)),
        "Escape" if at.is_some() => Some(None),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::step;

    #[test]
    fn arrow_keys_wrap_around() {
        assert_eq!(step("ArrowRight", None, 3), Some(Some(0)));
        assert_eq!(step("ArrowRight", Some(2), 3), Some(Some(0)));
        assert_eq!(step("ArrowLeft", None, 3), Some(Some(2)));
        assert_eq!(step("ArrowLeft", Some(0), 3), Some(Some(2)));
        assert_eq!(step("Escape", Some(0), 3), Some(None));
        assert_eq!(step("Escape", None, 3), None, "Escape is left for other handlers");
        assert_eq!(step("ArrowRight", None, 0), None);
        assert_eq!(step("k", Some(0), 3), None);
    }
}
