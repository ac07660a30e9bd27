//! The text next to a node: its role, its timer, and its log or its keys.
//!
//! The layout suggests a side for each caption. A caption that would cover something there is wrapped differently, moves
//! around its node, or says less. In a group, it stays inside the box, and is left out if nothing fits.

use std::{cell::Cell, collections::BTreeMap};

use quorum_kernel::{
    CompactCollect, NodeId,
    inspect::{Slot, TimerPurpose},
};
use quorum_scene_core::{NodeStatus, NodeView, TimerView, i18n::say};
use yew::{Html, NodeRef, Properties, classes, component, html};

use crate::{
    primitives::{tone_class, with_node_names},
    t,
};

use super::{
    countdown::whole_ms,
    geometry::{Point, Rect, point},
    layout::Layout,
    painter::{Painters, translate, use_painters, write},
    place::{CAPTION_LINES, Place, Side},
    text::{text_width, wrap},
    tray,
};

/// The gap that keeps two captions from reading as one line.
const GAP: f64 = 6.0;
/// How often each caption can make room for the others.
const ROUNDS: usize = 4;
/// Boxes that share fewer square pixels than this only touch with their margins.
const TOUCH_MAX: f64 = 24.0;

// What a compromise costs, in covered square pixels. Covering anything is worse than all of them.
const REWRAP_COST: f64 = 0.1;
const SLIDE_COST: f64 = 0.1;
const OTHER_SIDE_COST: f64 = 0.5;
const OMIT_COST: f64 = 0.4;

/// A node's caption at its place.
#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    text: Lines,
    /// The center of the node.
    node_at: Point,
    /// The SVG `text-anchor`: `start`, `middle` or `end`.
    anchor: &'static str,
    pub rect: Rect,
}

/// A caption's text, broken into lines.
#[derive(Clone, Debug, PartialEq)]
struct Lines {
    /// The role and the most important fact.
    strong: Vec<String>,
    /// Secondary lines, such as “paused”.
    small: Vec<String>,
    /// Whether the remaining time of the node's timer is below the other lines.
    has_timer: bool,
    has_slots: bool,
    /// The size of the lines, including the log or the keys below them.
    size: Point,
    /// The size of the tray for the keys.
    tray: Point,
    /// Whether the font is smaller and lighter, for a small stage.
    compact: bool,
}

/// How much a caption says. The node's card always says everything.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Detail {
    All,
    Main,
    /// Only the part before the first comma or bracket, such as “candidate”.
    Role,
    /// The same without the log, or only a client's request. It's for a group's box, or a full stage.
    Bare,
}

/// How the nodes share the stage with the labels of messages.
#[derive(Clone, Copy, PartialEq)]
pub enum Fit {
    /// Captions say as much as they can, and labels keep away from everything.
    Roomy,
    /// Captions say as little as they can, and labels only keep away from text and messages.
    Tight,
}

/// Places the captions of all nodes that have room for one, so that they don't cover each other or the obstacles.
pub fn place_captions(nodes: &[NodeView], layout: &Layout, obstacles: &[Rect], fit: Fit) -> BTreeMap<NodeId, Caption> {
    let most = if fit == Fit::Tight { Detail::Bare } else { Detail::All };
    let has_room = |place: &&Place| place.caption_width > 0.0;
    let nodes: Vec<_> = nodes.iter().filter_map(|node| Some((node, layout.place(node.id).filter(has_room)?))).collect();
    let suggested = |&(node, place): &(&NodeView, &Place)| {
        let text = Lines::new(
            node,
            with_node_names(&say(&node.caption)),
            place,
            layout.bucket(node.id).len(),
            place.caption_width,
            most,
        );
        let rect = rect_beside(node, place, text.size, place.side, 0.0)
            .pushed_into(&layout.caption_area(node.id).unwrap_or(layout.bounds()));
        (node.id, Caption::new(text, place, place.side, rect))
    };
    let mut captions: BTreeMap<_, _> = nodes.iter().map(suggested).compact_collect();
    let mut unchanged = 0;
    for (node, place) in nodes.iter().cycle().take(ROUNDS * nodes.len()) {
        if unchanged == nodes.len() {
            break;
        }
        unchanged += 1;
        let others = captions.iter().filter(|(id, _)| **id != node.id).map(|(_, Caption { rect, .. })| Rect {
            left: rect.left - GAP,
            width: rect.width + 2.0 * GAP,
            ..*rect
        });
        // Obstacles count twice, because unlike captions, they can't move away later.
        let taken: Vec<Rect> = others.chain(obstacles.repeat(2)).collect();
        if misfit(&captions[&node.id].rect, &taken, layout, node.id) >= 1.0
            && let Some(better) =
                best_compromise(node, place, layout, &taken, most).filter(|best| *best != captions[&node.id])
        {
            captions.insert(node.id, better);
            unchanged = 1;
        }
    }
    if !layout.groups.is_empty() {
        let mut taken = obstacles.to_vec();
        captions.retain(|id, Caption { rect, .. }| {
            let fits = misfit(rect, &taken, layout, *id) < TOUCH_MAX;
            taken.extend(fits.then_some(*rect));
            fits
        });
    }
    captions
}

/// How many square pixels of a caption cover something, or are outside its area in a group.
fn misfit(rect: &Rect, taken: &[Rect], layout: &Layout, id: NodeId) -> f64 {
    rect.covers(taken) + layout.caption_area(id).map_or(0.0, |area| rect.outside(&area))
}

fn best_compromise(node: &NodeView, place: &Place, layout: &Layout, taken: &[Rect], most: Detail) -> Option<Caption> {
    let (stage, keys) = (&layout.caption_area(node.id).unwrap_or(layout.bounds()), layout.bucket(node.id).len());
    let (mut lowest, mut best) = (f64::MAX, None);
    let details = [(Detail::All, 0.0), (Detail::Main, 0.5), (Detail::Role, 2.0), (Detail::Bare, 8.0)];
    let least = if layout.groups.is_empty() { most.max(Detail::Role) } else { Detail::Bare };
    for (detail, omitted) in details.into_iter().filter(|(detail, _)| (most..=least).contains(detail)) {
        let caption = with_node_names(&say(&node.caption));
        for width in [place.caption_width, 180.0, 120.0, 90.0, 64.0] {
            let text_cost = omitted * OMIT_COST + if width == place.caption_width { 0.0 } else { REWRAP_COST };
            if text_cost >= lowest {
                continue;
            }
            let text = Lines::new(node, caption.clone(), place, keys, width, detail);
            let text_cost = text_cost + text.lines().saturating_sub(CAPTION_LINES) as f64 * OMIT_COST;
            for side in [Side::Below, Side::Above, Side::Right, Side::Left] {
                for slide in [0.0_f64, -0.3, 0.3, -0.6, 0.6, -1.0, 1.0] {
                    let moved = slide.abs() * SLIDE_COST + if side == place.side { 0.0 } else { OTHER_SIDE_COST };
                    if text_cost + moved >= lowest {
                        continue;
                    }
                    let rect = rect_beside(node, place, text.size, side, slide).pushed_into(stage);
                    let cost = text_cost + moved + misfit(&rect, taken, layout, node.id);
                    if cost < lowest {
                        (lowest, best) = (cost, Some(Caption::new(text.clone(), place, side, rect)));
                    }
                }
            }
        }
    }
    best
}

/// A box on one side of a node. `slide` moves it along that side: from -1 to 1, and 0 is the middle.
fn rect_beside(node: &NodeView, place: &Place, size: Point, side: Side, slide: f64) -> Rect {
    // Leave room for the halo, and for the ring around an isolated node.
    let beside = (place.rim * 1.25 + if node.isolated { 8.0 } else { 0.0 }).max(place.rim + 8.0) + size.x / 2.0;
    let pill = if node.badge.is_some() || node.queue.is_some() { place.body + 18.0 } else { 0.0 };
    let (right, down) = (slide * size.x / 2.0, slide * (size.y + place.rim) / 2.0);
    let center = match side {
        Side::Right => point(beside, down),
        Side::Left => point(-beside, down),
        Side::Above => point(right + place.caption_shift, -place.rim - 4.0 - size.y / 2.0),
        Side::Below => point(right, pill.max(place.rim + 2.0) + 2.0 + size.y / 2.0),
    };
    Rect::around(place.at + center, size.x, size.y)
}

impl Caption {
    fn new(text: Lines, place: &Place, side: Side, rect: Rect) -> Self {
        let anchor = match side {
            Side::Right => "start",
            Side::Left => "end",
            Side::Above | Side::Below => "middle",
        };
        Self { text, node_at: place.at, anchor, rect }
    }

    /// Where the text is aligned, from 0 for left to 1 for right.
    fn alignment(&self) -> f64 {
        match self.anchor {
            "start" => 0.0,
            "end" => 1.0,
            _ => 0.5,
        }
    }

    /// The anchor of the first line.
    fn baseline(&self) -> Point {
        point(self.rect.left + self.alignment() * self.rect.width, self.rect.top + 11.0)
    }

    /// The part below the text that's kept free for the node's keys.
    pub fn tray(&self) -> Rect {
        let Point { x: width, y: height } = self.text.tray;
        let left = self.rect.left + self.alignment() * (self.rect.width - width);
        Rect { left, top: self.rect.top + self.rect.height - height, width, height }
    }
}

const fn line_height(compact: bool) -> f64 {
    if compact { 13.0 } else { 15.0 }
}

impl Lines {
    fn new(node: &NodeView, caption: String, place: &Place, keys: usize, width: f64, detail: Detail) -> Self {
        let (strong, small) = match node.status {
            NodeStatus::Up => {
                let jump = node.clock_jump_ms.filter(|_| detail < Detail::Role);
                (caption, jump.map(|ms| t!("stage-clock-jump", ms = format!("{ms:+}"))))
            }
            NodeStatus::Paused if detail != Detail::All => (t!("stage-paused"), None),
            NodeStatus::Paused => (caption, Some(t!("stage-paused"))),
            NodeStatus::Down => (t!("stage-down"), (detail == Detail::All).then_some(caption)),
        };
        let role = strong.split([',', '(', ':', ';', '，', '（', '：', '；']).next().filter(|_| detail >= Detail::Role);
        let compact = place.caption_lines < CAPTION_LINES;
        let font_size = if compact { 11.0 } else { 12.0 };
        let strong = wrap(role.unwrap_or(&strong).trim(), width, font_size, !compact);
        let mut small = small.map(|small| wrap(&small, width, 11.0, false)).unwrap_or_default();
        if node.status == NodeStatus::Down && strong.len() + small.len() > place.caption_lines {
            small.clear();
        }
        let slots = if detail == Detail::Bare { &[] } else { &node.slots[..] };
        let has_slots = !slots.is_empty();
        let rows = strong.len() + small.len() + usize::from(has_slots);
        // The ring around the node shows the timer too.
        let has_room = detail == Detail::All && !compact && rows < CAPTION_LINES;
        let timer = node.timers.first().filter(|_| has_room && node.status == NodeStatus::Up);
        let timer = timer.map(|timer| timer_text(&timer.purpose, whole_ms(timer.due_us as f64 - timer.set_us as f64)));
        let widths = strong.iter().map(|line| text_width(line, font_size, !compact));
        let widths = widths.chain(small.iter().chain(&timer).map(|line| text_width(line, 11.0, false)));
        let has_timer = timer.is_some();
        let height = (rows + usize::from(has_timer)) as f64 * line_height(compact) + 1.0;
        let tray = tray::size(keys);
        let size = point(widths.fold(slots_width(slots).max(tray.x), f64::max), height + tray.y);
        Self { strong, small, has_timer, has_slots, size, tray, compact }
    }

    fn lines(&self) -> usize {
        self.strong.len() + self.small.len() + usize::from(self.has_timer)
    }
}

/// The width of a slot's box, without the gap to the next one.
fn slot_width(slot: &Slot) -> f64 {
    (text_width(&slot.text, 10.0, true) + 7.0).max(15.0)
}

const SLOT_GAP: f64 = 2.0;
/// The width of the dots before the first slot, if there are earlier ones.
const EARLIER_WIDTH: f64 = 12.0;

fn has_earlier(slots: &[Slot]) -> bool {
    slots.first().is_some_and(|slot| slot.position > 1)
}

fn slots_width(slots: &[Slot]) -> f64 {
    let earlier = if has_earlier(slots) { EARLIER_WIDTH } else { 0.0 };
    slots.iter().map(|slot| slot_width(slot) + SLOT_GAP).sum::<f64>() + earlier
}

/// Draws what a node has stored, as a row of boxes. `x` and `y` are the position of a line of text with this anchor.
fn slot_marks(slots: &[Slot], anchor: &str, x: f64, y: f64) -> Html {
    let width = slots_width(slots);
    let start = match anchor {
        "start" => x,
        "end" => x - width,
        _ => x - width / 2.0,
    };
    let mut left = start + if has_earlier(slots) { EARLIER_WIDTH } else { 0.0 };
    let boxes = slots.iter().map(|slot| {
        let (at, width) = (left, slot_width(slot));
        left += width + SLOT_GAP;
        html! {
            <g key={format!("{} {}", slot.position, slot.text)} class={classes!("slot", slot.settled.then_some("settled"))}
                transform={format!("translate({at:.1} {:.1})", y - 9.0)} data-slot={slot.position.to_string()}>
                <rect width={format!("{width:.1}")} height="14" rx="2" />
                <text x={format!("{:.1}", width / 2.0)} y="10.5" text-anchor="middle">{ &slot.text }</text>
            </g>
        }
    });
    html! {
        <>
            if has_earlier(slots) { <text class="small" text-anchor="start" x={format!("{start:.1}")} y={format!("{y:.1}")}>{ "…" }</text> }
            <>{ for boxes }</>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct CaptionMarkProps {
    pub node: NodeView,
    pub caption: Caption,
    /// The view time, or `None` while Play runs. Then only the node's ring shows its timer.
    pub paused_at_us: Option<f64>,
}

#[component]
pub fn CaptionMark(CaptionMarkProps { node, caption, paused_at_us }: &CaptionMarkProps) -> Html {
    crate::hooks::use_translation();
    let class = classes!("caption", tone_class(node.tone), caption.text.compact.then_some("compact"));
    // Relative to the node, so that both move together.
    let at = caption.baseline() - caption.node_at;
    let line_at = |line: usize| format!("{:.1}", at.y + line as f64 * line_height(caption.text.compact));
    let x = format!("{:.1}", at.x);
    let strong = caption.text.strong.iter().map(|line| ("caption-role", line));
    let lines = strong.chain(caption.text.small.iter().map(|line| ("small", line)));
    let mut painters = Painters::at(paused_at_us.unwrap_or_default());
    let timer = node.timers.first().filter(|_| caption.text.has_timer && paused_at_us.is_some());
    let timer = timer.map(|timer| timer_label(timer, x.clone(), line_at(caption.text.lines() - 1), &mut painters));
    use_painters(painters);
    html! {
        <g {class} transform={translate(caption.node_at)} text-anchor={caption.anchor} aria-hidden="true"
            data-caption-of={node.id.to_string()}>
            { for lines.enumerate().map(|(index, (class, line))| html! {
                <text {class} x={x.clone()} y={line_at(index)}>{ line }</text>
            }) }
            { timer.unwrap_or_default() }
            if caption.text.has_slots {
                { slot_marks(&node.slots, caption.anchor, at.x, at.y + (caption.text.lines()) as f64 * line_height(caption.text.compact)) }
            }
        </g>
    }
}

/// A timer's remaining time, such as “election in 23 ms”. A painter keeps it up to date.
fn timer_label(timer: &TimerView, x: String, y: String, painters: &mut Painters) -> Html {
    let words = NodeRef::default();
    let painted = words.clone();
    let shown = Cell::new(None);
    let (due_us, purpose) = (timer.due_us, timer.purpose.clone());
    painters.add(move |now| {
        let left_us = whole_ms(due_us as f64 - now);
        if shown.replace(Some(left_us)) != Some(left_us) {
            write(&painted, &timer_text(&purpose, left_us));
        }
    });
    let first = timer_text(&timer.purpose, whole_ms(due_us as f64 - painters.now()));
    html! { <text class="small" ref={words} {x} {y}>{ first }</text> }
}

/// Says when a timer expires.
fn timer_text(purpose: &TimerPurpose, us: u64) -> String {
    match purpose {
        TimerPurpose::AwaitsNode(node) => t!("stage-timer-for", node = *node, us = us),
        TimerPurpose::ExpiresKey => t!("stage-timer-key", us = us),
        TimerPurpose::Named(name) => t!("stage-timer", timer = name.as_str(), us = us),
    }
}
