//! Draws a node's queue in the place of its pill: a server's jobs as boxes, or a client's waiting users as people.

use std::cell::Cell;

use quorum_kernel::inspect::{Queue, QueueItem};
use yew::{Html, NodeRef, classes, html};

use super::{
    countdown::time_left,
    geometry::{Rect, point},
    painter::{Painters, set, translate},
    place::{Place, Side},
};

/// The width of an item with its gap, and the room for the number of items that don't fit.
const ITEM_WIDTH: f64 = 11.0;
const NUMBER_WIDTH: f64 = 2.0 * ITEM_WIDTH;
const PADDING: f64 = 3.0;
/// An item shrinks in this many steps.
const SHRINK_STEPS: f64 = 24.0;

/// How many items fit. A queue can be wider than its node where the caption can.
fn capacity(place: &Place) -> usize {
    let width = match place.side {
        Side::Above | Side::Below => (3.0 * place.rim).min(place.caption_width - 8.0),
        Side::Left | Side::Right => 2.0 * place.rim + 8.0,
    };
    ((width - 2.0 * PADDING) / ITEM_WIDTH).clamp(4.0, 10.0) as usize
}

/// The queue's box, below the node's center.
pub fn queue_rect(place: &Place) -> Rect {
    Rect::around(place.at + point(0.0, place.body + 9.0), capacity(place) as f64 * ITEM_WIDTH + 2.0 * PADDING, 18.0)
}

pub fn queue_mark(queue: &Queue<(u64, u64)>, are_users: bool, place: &Place, painters: &mut Painters) -> Html {
    let (width, capacity) = (queue_rect(place).width, capacity(place));
    let overflows = queue.length as usize > capacity;
    let shown = if overflows { capacity - 2 } else { capacity };
    let left = |index: usize| PADDING + index as f64 * ITEM_WIDTH;
    let shape = if are_users {
        "M1 0V-3.5a3 3 0 0 1 3-3h3a3 3 0 0 1 3 3V0zM5.5-13a2.8 2.8 0 1 1 0 5.6 2.8 2.8 0 0 1 0-5.6"
    } else {
        "M1 0V-12h9V0z"
    };
    let mut item = |(index, QueueItem { timer, is_wasted }): (usize, &QueueItem<(u64, u64)>)| {
        let fill = NodeRef::default();
        shrink(&fill, *timer, painters);
        html! {
            <g class={classes!("item", is_wasted.then_some("wasted"))} transform={translate(point(left(index), 15.0))}>
                <path d={shape} /><path ref={fill} class="remaining" d={shape} />
            </g>
        }
    };
    let items: Html = queue.items.iter().take(shown).enumerate().map(&mut item).collect();
    // A new key starts the animation again. Heavy losses would keep it at its start, so they share keys.
    let spill = (queue.lost > 0).then(|| {
        let key = if queue.lost < 8 { queue.lost } else { 8 + queue.lost / 8 };
        html! { <g {key} transform={translate(point(width, 15.0))}><path class="spill" d={shape} /></g> }
    });
    html! {
        <g class="queue" transform={translate(point(-width / 2.0, place.body))} data-queue={queue.length.to_string()} aria-hidden="true">
            <rect class="pill" width={format!("{width:.1}")} height="18" rx="4" />
            { items }
            if overflows {
                <text class="pill-words" x={format!("{:.1}", left(shown) + NUMBER_WIDTH / 2.0)} y="13">{ queue.length.min(999) }</text>
            }
            <>{ for spill }</>
        </g>
    }
}

/// Scales an item to the share of its time that's left. Without a timer, it stays whole.
fn shrink(fill: &NodeRef, timer: Option<(u64, u64)>, painters: &mut Painters) {
    let (fill, drawn) = (fill.clone(), Cell::new(None));
    painters.add(move |now| {
        let left = timer.map_or(1.0, |(set_us, due_us)| time_left(set_us, due_us, now));
        let left = (left * SHRINK_STEPS).ceil() / SHRINK_STEPS;
        if drawn.replace(Some(left)) != Some(left) {
            set(&fill, "transform", &format!("scale(1 {left:.2})"));
        }
    });
}
