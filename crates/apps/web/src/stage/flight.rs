//! Messages: a trail behind the nodes, a glyph and a label in front of them.

use std::{cell::Cell, sync::Arc};

use quorum_kernel::inspect::{Field, FieldValue};
use quorum_scene_core::{Fate, FlightView, i18n::say};
use yew::{Html, NodeRef, Properties, classes, component, html, use_context};

use crate::{playback::Frames, primitives::tone_class, t};

use super::{
    countdown::whole_ms,
    geometry::Point,
    glyphs,
    labels::Spot,
    layout::START_GAP,
    painter::{Painters, set, translate, use_painters, write},
    route::Route,
    text::text_width,
    tracks::progress,
};

fn position(flight: &Arc<FlightView>, path: Route) -> impl Fn(f64) -> Point + use<> {
    let flight = flight.clone();
    move |now| path.at(progress(&flight, now))
}

/// A message's trail: solid up to the message and dotted ahead of it, or dashed red up to where it was lost.
pub fn trail(flight: &Arc<FlightView>, path: Route, painters: &mut Painters) -> Html {
    let (behind, ahead) = (NodeRef::default(), NodeRef::default());
    let painted = (behind.clone(), ahead.clone());
    painters.follow(position(flight, path), move |at| {
        let (x, y) = (format!("{:.1}", at.x), format!("{:.1}", at.y));
        set(&painted.0, "x2", &x);
        set(&painted.0, "y2", &y);
        set(&painted.1, "x1", &x);
        set(&painted.1, "y1", &y);
    });
    let lost = matches!(flight.fate, Fate::Lost { .. });
    let class = classes!("trail", tone_class(flight.look.tone), lost.then_some("lost"));
    // The trail starts at the sender's rim, but the message itself starts a bit farther away.
    let (start, end) = (path.line.start - (path.line.end - path.line.start).unit() * (START_GAP - 5.0), path.line.end);
    let at = path.at(progress(flight, painters.now()));
    let (x, y) = (format!("{:.1}", at.x), format!("{:.1}", at.y));
    html! {
        <g {class} key={flight.id.clone()}>
            <line class="behind" ref={behind} x1={format!("{:.1}", start.x)} y1={format!("{:.1}", start.y)}
                x2={x.clone()} y2={y.clone()} />
            if matches!(flight.fate, Fate::Flying) {
                <line class="ahead" ref={ahead} x1={x} y1={y} x2={format!("{:.1}", end.x)} y2={format!("{:.1}", end.y)} />
            }
        </g>
    }
}

#[derive(Properties, PartialEq)]
pub struct FlightMarkProps {
    pub flight: Arc<FlightView>,
    pub path: Route,
    /// Without a spot, the label only appears when the reader points at the glyph.
    pub spot: Option<Spot>,
    pub brief: bool,
    pub selected: bool,
    /// Whether its card is open.
    pub open: bool,
    /// The time to draw it at, if no clock is running for this drawing.
    pub still_at_us: Option<f64>,
}

/// A message's glyph and label. It's a component, so that an event doesn't draw all messages of a crowd again.
#[component]
pub fn FlightMark(props: &FlightMarkProps) -> Html {
    crate::hooks::use_translation();
    let &FlightMarkProps { ref flight, path, ref spot, brief, selected, open, still_at_us } = props;
    let spot = spot.as_ref();
    let now = use_context::<Frames>().map(|frames| frames.now()).or(still_at_us).unwrap_or_default();
    let mut painters = Painters::at(now);
    let (mark, second) = (NodeRef::default(), NodeRef::default());
    let painted = (mark.clone(), second.clone());
    let shown = Cell::new(None);
    let flying = flight.clone();
    painters.follow(position(flight, path), move |at| set(&painted.0, "transform", &translate(at)));
    let is_shown = spot.is_some_and(|spot| spot.second_line);
    painters.add(move |now| {
        let left_us = whole_ms(flying.due_us as f64 - now);
        // A hidden line is only written once per render.
        if shown.replace(Some(left_us)).is_none_or(|before| is_shown && before != left_us) {
            write(&painted.1, &second_line(&flying, left_us));
        }
    });
    use_painters(painters);
    let at = translate(path.at(progress(flight, now)));
    let words = second_line(flight, whole_ms(flight.due_us as f64 - now));
    let fate = fate_word(&flight.fate);
    let class = classes!("flight", fate, tone_class(flight.look.tone), selected.then_some("selected"));
    let label_class = classes!(
        "flight-label",
        spot.is_none().then_some("quiet"),
        spot.is_some_and(|spot| !spot.second_line).then_some("short")
    );
    let (offset, anchor) = match spot {
        Some(spot) => (spot.offset, spot.anchor),
        None => (super::geometry::point(0.0, -18.0), "middle"),
    };
    let (x, y) = (format!("{:.1}", offset.x), format!("{:.1}", offset.y));
    // A line connects a distant label to its message.
    let nearest =
        spot.map(|spot| spot.rect_at(Point::default(), label_widths(flight, now, brief)).nearest(Point::default()));
    let pointer = nearest.filter(|end| end.length() > 28.0).map(|end| {
        let start = end.unit() * 13.0;
        html! { <path class="flight-pointer" d={format!("M{:.1} {:.1}L{:.1} {:.1}", start.x, start.y, end.x, end.y)} /> }
    });
    let y2 = format!("{:.1}", offset.y + if spot.is_some() { 15.0 } else { -15.0 });
    html! {
        <g {class} ref={mark} transform={at}>
            // The label is outside the click target, so that the target's center is the glyph.
            <g
                class="flight-target" tabindex="0" role="button" aria-label={aria_label(flight)} aria-expanded={open.to_string()}
                data-message={flight.id.clone()} data-status={fate} data-kind={flight.kind.clone()}
            >
                <circle class="flight-hit" r="22" />
                <circle class="flight-ring" r="15.5" />
                <circle class="flight-ground" r="12" />
                <g class="flight-glyph">
                    { glyph(flight) }
                </g>
            </g>
            <g class={label_class} text-anchor={anchor} aria-hidden="true">
                { for pointer }
                <text class="flight-name halo" x={x.clone()} {y}>{ name_line(flight, brief) }</text>
                <text class="small halo ticking" {x} y={y2} ref={second}>{ words }</text>
            </g>
        </g>
    }
}

fn glyph(flight: &FlightView) -> Html {
    if matches!(flight.fate, Fate::Lost { .. }) {
        glyphs::lost(flight.look.glyph)
    } else {
        glyphs::shape(flight.look.glyph)
    }
}

/// The first line of a message's label: its name in the legend. If `brief`, without the explanation
/// after a colon.
fn name_line(flight: &FlightView, brief: bool) -> String {
    let title = flight.title.as_ref().map_or_else(|| flight.kind.clone(), say);
    let title = title.split([':', '：']).next().filter(|_| brief).unwrap_or(&title);
    let title = flight.tag.as_ref().map_or_else(|| title.to_owned(), |tag| format!("{title} {tag}"));
    match flight.fate {
        Fate::Lost { .. } => t!("stage-lost", name = title),
        _ => title,
    }
}

/// The second line of a message's label: when it arrives, or what happened to it.
fn second_line(flight: &FlightView, left_us: u64) -> String {
    match &flight.fate {
        Fate::Flying => match &flight.expected_loss {
            Some(why) => t!("stage-will-be-lost", why = say(why)),
            None => t!("stage-reaches", node = flight.to, us = left_us),
        },
        Fate::Held => t!("stage-held", node = flight.to),
        Fate::Delivered => t!("stage-delivered"),
        Fate::Lost { why, .. } => say(why),
    }
}

/// The approximate widths of the two lines of a message's label.
pub fn label_widths(flight: &FlightView, now_us: f64, brief: bool) -> [f64; 2] {
    let left_us = whole_ms(flight.due_us as f64 - now_us);
    [text_width(&name_line(flight, brief), 12.0, true), text_width(&second_line(flight, left_us), 11.0, false)]
}

const fn fate_word(fate: &Fate) -> &'static str {
    match fate {
        Fate::Flying => "flying",
        Fate::Held => "held",
        Fate::Delivered => "delivered",
        Fate::Lost { .. } => "lost",
    }
}

/// A message's description for screen readers: name, ends, fate and content. It has no times, because they would be
/// outdated before they're read aloud. They are in the event list.
fn aria_label(flight: &FlightView) -> String {
    let fate = match &flight.fate {
        Fate::Flying => t!("stage-flying"),
        Fate::Held => t!("stage-held", node = flight.to),
        Fate::Delivered => t!("stage-delivered"),
        Fate::Lost { why, .. } => t!("stage-lost-why", why = say(why)),
    };
    let mut label = t!("stage-message", name = flight.name.clone(), from = flight.from, to = flight.to, fate = fate);
    for field in flight.fields.iter() {
        label.push_str(&format!("; {} {}", field.name, field_text(field)));
    }
    label
}

/// A field's value on one line.
pub fn field_text(field: &Field) -> String {
    match &field.value {
        FieldValue::One(value) => value.clone(),
        FieldValue::Many(values) => format!("{{{}}}", values.join(", ")),
        FieldValue::Fields(fields) => {
            let parts: Vec<_> = fields.iter().map(|field| format!("{} {}", field.name, field_text(field))).collect();
            parts.join(", ")
        }
    }
}
