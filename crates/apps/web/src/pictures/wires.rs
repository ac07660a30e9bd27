//! What's drawn between a picture's nodes: messages, cut links, and whom each listener believes.

use quorum_kernel::{
    NodeId,
    inspect::{Item, Picture, Voter},
};
use quorum_scene_core::{Fate, FlightView, LinkView, Scene, i18n::name};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::{Callback, Html, NodeRef, classes, hook, html, use_effect, use_state_eq};

use super::item::{color, icon, label};
use crate::{
    hooks::use_after_layout,
    primitives::{draw_glyph, draw_icon, draw_picture, own_picture},
    stage::{Painters, Point, Rect, is_cut, link_label, point, set, use_size},
    t,
};

/// The most messages that are drawn.
const MESSAGES_MAX: usize = 24;
/// The farthest that a wire bends away from the line between its ends, in pixels.
const BEND_MAX: f64 = 64.0;

/// Where the style sheet has put each node's port.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ports {
    pub bounds: Rect,
    places: Vec<(NodeId, Point)>,
}

/// Measures the ports after each layout. Nodes keep their places, so that rarely causes another render.
#[hook]
pub fn use_ports(root: &NodeRef) -> Ports {
    let ports = use_state_eq(Ports::default);
    let _renders_after_resize = use_size(root.clone());
    let (setter, measured) = (ports.setter(), root.clone());
    let measure = use_after_layout(root, Callback::from(move |()| setter.set(measure(&measured).unwrap_or_default())));
    use_effect(move || measure.emit(()));
    (*ports).clone()
}

fn measure(root: &NodeRef) -> Option<Ports> {
    let root = root.cast::<Element>()?;
    let (outer, width) = (root.get_bounding_client_rect(), f64::from(root.client_width()));
    // The lecture view is zoomed.
    let scale = width / outer.width();
    let all = |selector| {
        let found = root.query_selector_all(selector).into_iter();
        found.flat_map(|found| {
            (0..found.length()).filter_map(move |index| found.item(index)?.dyn_into::<Element>().ok())
        })
    };
    let rect = |element: &Element| {
        let own = element.get_bounding_client_rect();
        let [left, top, width, height] =
            [own.left() - outer.left(), own.top() - outer.top(), own.width(), own.height()]
                .map(|length| (length * scale).round());
        Rect { left, top, width, height }
    };
    let place = |port: Element| {
        let Rect { left, top, .. } = rect(&port);
        Some((port.get_attribute("data-port")?.parse().ok()?, point(left, top)))
    };
    let bounds = Rect { left: 0.0, top: 0.0, width, height: root.client_height().into() };
    Some(Ports { bounds, places: all("[data-port]").filter_map(place).collect() })
}

/// A quadratic curve between two ports.
#[derive(Clone, Copy)]
struct Wire([Point; 3]);

impl Wire {
    /// Between rows, it bends to the left, and between columns upward, so that it doesn't cross the nodes in between.
    fn between(from: Point, to: Point, picture: &Picture) -> Self {
        let (middle, span) = (from.toward(to, 0.5), to - from);
        let bend = |room: f64| 2.0 * (10.0 + span.length() / 6.0).min(BEND_MAX).min(room);
        let control = match () {
            () if span.x.abs() < 2.0 && !matches!(picture, Picture::Votes { .. }) => {
                middle - point(bend(from.x - 16.0), 0.0)
            }
            () if span.y.abs() < 2.0 => middle - point(0.0, bend(24.0)),
            // Two wires that cross then have their middles apart, where messages wait.
            () => middle + point(0.35 * span.x, 0.0),
        };
        Self([from, control, to])
    }

    fn at(self, share: f64) -> Point {
        let [from, control, to] = self.0;
        from.toward(control, share).toward(control.toward(to, share), share)
    }

    fn path(self) -> String {
        let [from, control, to] = self.0;
        format!("M{} {}Q{:.1} {:.1} {} {}", from.x, from.y, control.x, control.y, to.x, to.y)
    }
}

fn position(at: Point) -> String {
    format!("transform:translate({:.1}px,{:.1}px)", at.x, at.y)
}

pub struct Wires<'a> {
    pub scene: &'a Scene,
    pub picture: &'a Picture,
    pub ports: &'a Ports,
}

impl Wires<'_> {
    fn port(&self, id: NodeId) -> Option<Point> {
        self.ports.places.iter().find(|(own, _)| *own == id).map(|(_, at)| *at)
    }

    fn wire(&self, from: NodeId, to: NodeId) -> Option<Wire> {
        Some(Wire::between(self.port(from)?, self.port(to)?, self.picture))
    }

    /// A message's wire. Nodes that aren't in the picture are above it.
    fn wire_of(&self, flight: &FlightView) -> Option<Wire> {
        let (from, to) = (self.port(flight.from), self.port(flight.to));
        let outside = point(from.or(to)?.x, 14.0);
        Some(Wire::between(from.unwrap_or(outside), to.unwrap_or(outside), self.picture))
    }

    /// How far along its wire a message is at each time. It doesn't get past a cut.
    fn progress(&self, flight: &FlightView) -> impl Fn(f64) -> f64 + 'static {
        let stop = if let Fate::Lost { at_us, .. } = flight.fate { at_us as f64 } else { f64::INFINITY };
        let (sent, due) = (flight.sent_us as f64, flight.due_us as f64);
        let farthest = if is_cut(&self.scene.links, flight.from, flight.to) { 0.42 } else { 1.0 };
        move |now| ((now.min(stop) - sent) / (due - sent).max(1.0)).clamp(0.0, farthest)
    }

    /// The lines, which belong behind the picture, and the buttons on them, which belong in front of it.
    pub fn draw(&self, messages: &[(String, Option<Item>)], painters: &mut Painters) -> (Html, Html) {
        let (mut lines, mut marks) = (self.beliefs(), Vec::new());
        for link in self.scene.links.iter().filter(|link| self.shows_cut(link)) {
            let Some(wire) = self.wire(link.a, link.b) else { continue };
            let ends = format!("{}|{}", link.a, link.b);
            lines.push(html! { <path class="cut" d={wire.path()} /> });
            marks.push(html! {
                <button key={ends.clone()} class="on-wire cut" data-link={ends} aria-label={link_label(link)} style={position(wire.at(0.5))}>{ draw_icon("cut") }</button>
            });
        }
        let shown = self.scene.flights.iter().filter_map(|flight| {
            let cargo = messages.iter().find(|(id, _)| *id == flight.id).map(|(_, item)| item.as_ref());
            // A message that has arrived or is lost would hide the nodes, so only its wire tells of it.
            let is_moving = matches!(flight.fate, Fate::Flying | Fate::Held);
            // A flow has too many messages, and draws its requests itself.
            let cargo = cargo
                .filter(|_| !matches!(self.picture, Picture::Flow(_)) && !self.is_outvoiced(flight.from, flight.to));
            let is_shown = cargo.is_some() && (is_moving || flight.fate == Fate::Delivered);
            is_shown.then_some((flight, self.wire_of(flight)?, cargo.flatten(), is_moving))
        });
        for (flight, wire, item, is_moving) in shown.take(MESSAGES_MAX) {
            let has_both_ends = self.port(flight.from).and(self.port(flight.to)).is_some();
            if !is_moving && has_both_ends {
                lines.push(html! { <path class={classes!("delivery", item.map(color))} d={wire.path()} /> });
            }
            if is_moving {
                marks.push(message(flight, item, (wire, self.progress(flight)), painters));
            }
        }
        (
            html! { <svg class="wires" aria-hidden="true">{ for lines }</svg> },
            html! { <div class="wires">{ for marks }</div> },
        )
    }

    /// A line from each speaker to the listeners that have heard what it says, or that can't hear anybody else.
    fn beliefs(&self) -> Vec<Html> {
        let Picture::Votes { speakers, listeners } = self.picture else { return Vec::new() };
        let line = |listener: &Voter| {
            let is_source = |speaker: &&Voter| match &listener.bubble {
                Some(heard) => speaker.bubble.as_ref().is_some_and(|said| said.value == heard.value),
                None => {
                    speakers.len() > 1
                        && speakers
                            .iter()
                            .all(|other| (other.node == speaker.node) != self.is_outvoiced(other.node, listener.node))
                }
            };
            let speaker = speakers.iter().find(is_source)?;
            let class =
                classes!("belief", color(speaker.bubble.as_ref()?), listener.bubble.is_none().then_some("coming"));
            Some(html! { <path {class} d={self.wire(speaker.node, listener.node)?.path()} /> })
        };
        listeners.iter().filter_map(line).collect()
    }

    /// Whether a listener can't hear this speaker, although the other direction works, and it can hear another one.
    fn is_outvoiced(&self, speaker: NodeId, listener: NodeId) -> bool {
        let Picture::Votes { speakers, listeners } = self.picture else { return false };
        let is_cut = |from, to| is_cut(&self.scene.links, from, to);
        speakers.iter().any(|it| it.node == speaker)
            && listeners.iter().any(|it| it.node == listener)
            && is_cut(speaker, listener)
            && !is_cut(listener, speaker)
            && speakers.iter().any(|other| !is_cut(other.node, listener))
    }

    /// An isolated node says so itself, and a listener shows whom it hears instead.
    fn shows_cut(&self, link: &LinkView) -> bool {
        let is_end = |id: NodeId| [link.a, link.b].contains(&id);
        (link.cut_ab || link.cut_ba)
            && !(self.is_outvoiced(link.a, link.b) || self.is_outvoiced(link.b, link.a))
            && !self.scene.nodes.iter().any(|node| node.isolated && is_end(node.id))
    }
}

fn message(
    flight: &FlightView,
    item: Option<&Item>,
    (wire, progress): (Wire, impl Fn(f64) -> f64 + 'static),
    painters: &mut Painters,
) -> Html {
    let (mark, style) = (NodeRef::default(), position(wire.at(progress(painters.now()))));
    let painted = mark.clone();
    painters.follow(move |now| wire.at(progress(now)), move |at| set(&painted, "style", &position(at)));
    let what = item.map_or_else(|| name(&flight.kind), |item| format!("{} ({})", name(&flight.kind), label(item)));
    let words = t!("card-message", name = what, from = flight.from, to = flight.to);
    html! {
        <button key={flight.id.clone()} ref={mark} class={classes!("on-wire", item.map(color))} {style}
            data-message={flight.id.clone()} aria-label={words.clone()} title={words}>
            { item.and_then(icon).or_else(|| own_picture(&flight.kind).map(|own| draw_picture(&own))).unwrap_or_else(|| draw_glyph(flight.look)) }
        </button>
    }
}
