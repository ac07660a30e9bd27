//! Draws a node: disc, role icon, timer arc, pill and caption.

use std::cell::Cell;

use quorum_kernel::inspect::{Queue, Tone};
use quorum_scene_core::{NodeStatus, NodeView, TimerView, i18n::say};
use yew::{Classes, Html, NodeRef, Properties, classes, component, html};

use crate::{
    primitives::{role_icon, tone_class},
    t,
};

use super::{
    countdown::time_left,
    geometry::{Rect, point},
    layout::Layout,
    painter::{Painters, set, translate, use_painters},
    place::Place,
    queue::queue_mark,
    text::text_width,
};

/// If less than this share of its time is left, a calm node's timer arc becomes a warning: it's about to expire.
const WARNING_SHARE: f64 = 0.15;
/// A timer arc shrinks in this many steps. Each is about half a pixel.
const ARC_STEPS: f64 = 500.0;

/// The CSS classes that highlight or dim a node. `in_caption` means that the event's caption is about it. `in_past` says
/// whether it's part of the causal past that's shown, and is `None` if none is shown.
pub fn node_accents(selected: bool, in_caption: bool, in_past: Option<bool>) -> Classes {
    classes!(selected.then_some("selected"), in_caption.then_some("in-caption"), past_class(in_past))
}

#[derive(Properties, PartialEq)]
pub struct NodeMarkProps {
    pub node: NodeView,
    pub place: Place,
    pub stage: Rect,
    /// The text in its pill, from [`pill_words`].
    pub badge: Option<String>,
    pub accents: Classes,
    /// Whether it has a ring around it, because it's isolated.
    pub fenced: bool,
    /// Whether its card is open.
    pub is_open: bool,
}

/// A node. It's a component, because an event leaves most nodes as they are.
#[component]
pub fn NodeMark(props: &NodeMarkProps) -> Html {
    crate::hooks::use_translation();
    let &NodeMarkProps { ref node, ref place, ref stage, ref accents, fenced, is_open, .. } = props;
    let mut painters = Painters::default();
    let timer = node.timers.first().filter(|_| node.status != NodeStatus::Down);
    let arc = timer.map(|timer| timer_arc(timer, place.rim, node.tone == Tone::Calm, &mut painters));
    let queue = node.queue.as_ref().map(|queue| queue_mark(queue, node.id.is_client(), place, &mut painters));
    use_painters(painters);
    let status = match node.status {
        NodeStatus::Up => "up",
        NodeStatus::Paused => "paused",
        NodeStatus::Down => "down",
    };
    let class = classes!("node", status, tone_class(node.tone), accents.clone());
    let (icon, name_y) = match place.body {
        body if body > 22.0 => (18.0, 15.0),
        body if body > 16.0 => (13.0, 12.0),
        _ => (0.0, 4.0),
    };
    html! {
        <g
            {class} transform={translate(place.at)}
            tabindex="0" role="button" aria-label={aria_label(node)} aria-expanded={is_open.to_string()}
            data-node={node.id.to_string()} data-status={status} data-role={role_word(node)}
        >
            <circle class="node-halo" r={format!("{:.1}", place.rim + 4.0)} />
            if fenced { <circle class="node-fence" r={format!("{:.1}", place.rim + 11.0)} /> }
            { arc.unwrap_or_default() }
            <circle class="node-body" r={format!("{:.1}", place.body)} />
            if node.status == NodeStatus::Down { <circle class="node-hatch" r={format!("{:.1}", place.body)} /> }
            if icon > 0.0 {
                <svg
                    class="node-icon" x={(-icon / 2.0).to_string()} y={format!("{:.1}", -place.body * 0.72)}
                    width={icon.to_string()} height={icon.to_string()} viewBox="0 0 16 16"
                ><use href={format!("#i-{}", role_icon(node))} /></svg>
            }
            <text class={if place.body > 22.0 { "node-name" } else { "node-name small" }} y={format!("{name_y:.1}")}>
                { node.id.to_string() }
            </text>
            // Accessibility checks compare the visible text with the label. The space keeps them from joining the two
            // words.
            { " " }
            if let Some(badge) = &props.badge { { pill(badge, place, stage) } }
            { for queue }
        </g>
    }
}

/// The box around a node's icon and name.
pub fn name_rect(place: &Place) -> Rect {
    Rect::around(place.at, 1.6 * place.body.max(12.0), 1.6 * place.body)
}

/// While a causal past is shown, nodes outside of it are dimmed.
fn past_class(in_past: Option<bool>) -> Option<&'static str> {
    in_past.map(|in_past| if in_past { "related" } else { "aside" })
}

/// The text in a node's pill. If it's wider than the distance to the next node in the row, only its last number is left.
pub fn pill_words(node: &NodeView, layout: &Layout) -> Option<String> {
    let (words, at) = (say(node.badge.as_ref()?), layout.place(node.id)?.at);
    let mut row = layout.places().filter(|(id, other)| **id != node.id && (other.at.y - at.y).abs() < 1.0);
    let is_tight = row.any(|(_, other)| (other.at.x - at.x).abs() < text_width(&words, 11.0, false));
    let number = words.rsplit(' ').find(|word| is_tight && word.contains(|c: char| c.is_ascii_digit()));
    Some(number.unwrap_or(&words).to_owned())
}

/// The box of the pill below a node's center. It's moved sideways if it would leave the stage.
pub fn pill_rect(words: &str, place: &Place, stage: &Rect) -> Rect {
    let rect = Rect::around(place.at + point(0.0, place.body + 9.0), text_width(words, 11.0, false) + 14.0, 18.0);
    Rect { top: rect.top, ..rect.pushed_into(stage) }
}

fn pill(words: &str, place: &Place, stage: &Rect) -> Html {
    let Rect { left, width, .. } = pill_rect(words, place, stage);
    let aside = left + width / 2.0 - place.at.x;
    html! {
        <g transform={format!("translate({aside:.1} {:.1})", place.body + 9.0)}>
            <rect class="pill" x={format!("{:.1}", -width / 2.0)} y="-9" width={format!("{width:.1}")} height="18" rx="9" />
            <text class="pill-words" y="4">{ words.to_owned() }</text>
        </g>
    }
}

/// A node's description for screen readers: first the text in the node, then the text beside it.
fn aria_label(node: &NodeView) -> String {
    let caption = match node.status {
        NodeStatus::Down => format!("{}, {}", t!("stage-down"), say(&node.caption)),
        NodeStatus::Up | NodeStatus::Paused => say(&node.caption),
    };
    let mut label = match &node.badge {
        Some(badge) => t!("stage-node", node = node.id, badge = say(badge), caption = caption),
        None => t!("stage-node-title", node = node.id, caption = caption),
    };
    if let Some(Queue { length, lost, .. }) = node.queue {
        let queue = if node.id.is_client() {
            t!("queue-users", length = length, lost = lost)
        } else {
            t!("queue-jobs", length = length, lost = lost)
        };
        label = format!("{label}, {queue}");
    }
    if node.status == NodeStatus::Paused {
        label = format!("{label}, {}", t!("stage-paused"));
    }
    if node.isolated {
        label = format!("{label}, {}", t!("stage-isolated"));
    }
    label
}

/// The role as a word, for tests and styles.
fn role_word(node: &NodeView) -> Option<String> {
    node.icon.map(|icon| format!("{icon:?}").to_lowercase())
}

/// The remaining time of a timer, as an arc that starts at the top.
fn timer_arc(timer: &TimerView, radius: f64, warns: bool, painters: &mut Painters) -> Html {
    let arc = NodeRef::default();
    let painted = arc.clone();
    let (set_us, due_us) = (timer.set_us, timer.due_us);
    let drawn = Cell::new(None::<f64>);
    painters.add(move |now| {
        let left = (time_left(set_us, due_us, now) * ARC_STEPS).ceil() / ARC_STEPS;
        let before = drawn.replace(Some(left));
        if before != Some(left) {
            set(&painted, "stroke-dasharray", &format!("{left:.3} 2"));
        }
        let look = |left: f64| (warns && left < WARNING_SHARE, left > 0.0);
        if before.map(look) != Some(look(left)) {
            let (is_soon, is_running) = look(left);
            set(&painted, "class", if is_soon { "arc soon" } else { "arc" });
            // With no time left, the arc is hidden: its round ends would still draw a dot.
            set(&painted, "visibility", if is_running { "visible" } else { "hidden" });
        }
    });
    let radius = format!("{radius:.1}");
    html! {
        <>
            <circle class="arc-track" r={radius.clone()} />
            <circle ref={arc} r={radius} fill="none" pathLength="1" transform="rotate(-90)" />
        </>
    }
}
