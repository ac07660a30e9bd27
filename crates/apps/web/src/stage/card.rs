//! The card of a node, a message or a link: a description and the available actions.

use gloo::events::EventListener;
use quorum_kernel::{NodeId, inspect::Field};
use quorum_scene_core::{
    Fate, FlightView, LinkView, NodeView, Scene,
    i18n::{name, say},
};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, Node};
use yew::{
    Callback, Html, KeyboardEvent, NodeRef, Properties, SubmitEvent, classes, component, html, use_effect_with,
    use_node_ref,
};

use crate::{
    primitives::{draw_icon, tone_class},
    stage_props::Selection,
    t,
};

use super::{
    actions::{self, StageAction},
    callout::place_callout,
    crossing::crossing,
    flight::field_text,
    geometry::{Point, Rect},
    link,
    text::text_width,
};

/// The width of a card in pixels.
const WIDTH: f64 = 196.0;
/// How much of that width isn't available to the title, because of the padding and the close button.
const TITLE_INSET: f64 = 46.0;

/// What a card is about.
#[derive(Clone, Debug, PartialEq)]
pub enum Subject {
    Message(FlightView),
    Node {
        node: NodeView,
        /// Sample requests, if it's a client.
        samples: Vec<String>,
        /// The actions that move it to the other side of a partition, if it can go there.
        crossing: Option<Vec<String>>,
    },
    Link(LinkView),
}

impl Subject {
    /// Looks up the selected item. `None` if it's no longer there.
    pub fn find(scene: &Scene, selection: &Selection) -> Option<Self> {
        match selection {
            Selection::Message(id) => scene
                .flights
                .iter()
                .find(|flight| flight.id == *id)
                .map(|flight| Self::Message(FlightView::clone(flight))),
            Selection::Node(id) => {
                let node = scene.nodes.iter().find(|node| node.id == *id)?;
                let samples = if id.is_client() { scene.sample_requests.clone() } else { Vec::new() };
                Some(Self::Node { node: node.clone(), samples, crossing: crossing(scene, *id) })
            }
            Selection::Link(a, b) => {
                scene.links.iter().find(|link| (link.a, link.b) == (*a, *b)).cloned().map(Self::Link)
            }
        }
    }

    /// The actions that the card offers.
    pub fn actions(&self) -> Vec<StageAction> {
        match self {
            Self::Message(flight) => actions::of_message(flight),
            Self::Node { node, crossing, .. } => {
                let mut actions = actions::of_node(node);
                actions.extend(crossing.clone().map(actions::cross));
                actions
            }
            Self::Link(link) => actions::of_link(link),
        }
    }

    /// The approximate size of the card. It's needed before the card is rendered.
    fn size(&self) -> Point {
        let rows = self.actions().len() as f64 * 28.0;
        let more = match self {
            Self::Message(flight) => (flight.fields.len() + usize::from(title_wraps(flight))) as f64 * 18.0 + 62.0,
            Self::Node { samples, .. } => {
                if samples.is_empty() {
                    20.0
                } else {
                    104.0
                }
            }
            Self::Link(_) => 20.0,
        };
        Point { x: WIDTH, y: rows + more + 44.0 }
    }

    /// Where the card goes: next to `anchor`, on the stage, covering as little of `keep_clear` as possible.
    pub fn card_rect(&self, anchor: Point, keep_clear: &[Rect], stage: &Rect) -> Rect {
        place_callout(anchor, self.size(), keep_clear, stage)
    }
}

/// Where a card is. On a narrow stage, it's a sheet at the edge that's further from its subject.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum CardPlace {
    Beside(Rect),
    Top,
    Bottom,
}

#[derive(Properties, PartialEq)]
pub struct CardProps {
    pub subject: Subject,
    pub at: CardPlace,
    /// Performs the action with this label.
    pub on_action: Callback<String>,
    /// Closes the card. `true` if the focus should return to the card's subject.
    pub on_close: Callback<bool>,
}

#[component]
pub fn Card(props: &CardProps) -> Html {
    crate::hooks::use_translation();
    let CardProps { subject, at, on_action, on_close } = props;
    let card = use_node_ref();
    use_focus_inside(card.clone());
    use_close_outside(card.clone(), on_close.clone());
    let actions = subject.actions();
    let onkeydown = {
        let (actions, on_action, on_close, card) = (actions.clone(), on_action.clone(), on_close.clone(), card.clone());
        Callback::from(move |event: KeyboardEvent| on_key(&event, &actions, &card, &on_action, &on_close))
    };
    let (class, style) = match at {
        CardPlace::Beside(Rect { left, top, width, .. }) => {
            ("card", Some(format!("left:{left:.0}px;top:{top:.0}px;width:{width:.0}px")))
        }
        CardPlace::Top => ("card sheet high", None),
        CardPlace::Bottom => ("card sheet", None),
    };
    let close = on_close.reform(|_| true);
    html! {
        <div
            ref={card} {class} {style} role="group" tabindex="-1"
            aria-label={title(subject)} {onkeydown} data-card=""
        >
            { head(subject) }
            if !actions.is_empty() { <div class="card-actions">{ for actions.into_iter().map(|action| button(action, on_action)) }</div> }
            if let Subject::Message(flight) = subject {
                if flight.fate == Fate::Flying { { delay_form(&flight.id, on_action) } }
            }
            if let Subject::Node { node, samples, .. } = subject {
                if !samples.is_empty() {
                    { request_form(node.id, samples, on_action) }
                }
            }
            <button class="card-close" aria-label={t!("card-close")} onclick={close}>{ draw_icon("close") }</button>
        </div>
    }
}

fn button(action: StageAction, on_action: &Callback<String>) -> Html {
    let on_action = on_action.clone();
    let onclick = move |_| action.labels.iter().for_each(|label| on_action.emit(label.clone()));
    html! {
        <button class={action.is_fault.then_some("destructive")} {onclick} data-shortcut={action.key.to_string()} aria-keyshortcuts={action.key.to_string()}>
            { draw_icon(action.icon) }<span>{ action.words }</span><kbd>{ action.key.to_ascii_uppercase().to_string() }</kbd>
        </button>
    }
}

/// Whether the message's name and its two ends don't fit on one line.
fn title_wraps(flight: &FlightView) -> bool {
    let ends = t!("card-way", from = flight.from, to = flight.to);
    let title = text_width(&flight.name, 12.0, true) + 8.0 + text_width(&ends, 12.0, false);
    title > WIDTH - TITLE_INSET
}

fn title(subject: &Subject) -> String {
    match subject {
        Subject::Message(flight) => t!("card-message", name = flight.name.clone(), from = flight.from, to = flight.to),
        Subject::Node { node, .. } => t!("stage-node-title", node = node.id, caption = say(&node.caption)),
        Subject::Link(link) => link::aria_label(link),
    }
}

fn head(subject: &Subject) -> Html {
    match subject {
        Subject::Message(flight) => html! {
            <>
                <p class="card-title">
                    <b class={classes!("tone-ink", tone_class(flight.look.tone))}>{ &flight.name }</b>
                    <span>{ t!("card-way", from = flight.from, to = flight.to) }</span>
                </p>
                if !flight.fields.is_empty() { <dl>{ for flight.fields.iter().map(field) }</dl> }
                if let Some(note) = fate_note(flight) { <p class="card-note">{ note }</p> }
            </>
        },
        Subject::Node { node, .. } => html! {
            <p class="card-title"><b>{ name(&node.id) }</b><span>{ say(&node.caption) }</span></p>
        },
        Subject::Link(link) => html! {
            <>
                <p class="card-title"><b>{ t!("card-link", a = link.a, b = link.b) }</b></p>
                <p class="card-note">{ link::aria_label(link) }</p>
            </>
        },
    }
}

fn field(field: &Field) -> Html {
    html! { <><dt>{ &field.name }</dt><dd>{ field_text(field) }</dd></> }
}

fn fate_note(flight: &FlightView) -> Option<String> {
    match &flight.fate {
        Fate::Flying => None,
        Fate::Held => Some(t!("stage-held", node = flight.to)),
        Fate::Delivered => Some(t!("card-delivered")),
        Fate::Lost { why, .. } => Some(t!("stage-lost-why", why = say(why))),
    }
}

/// Letters perform the card's actions, the up and down arrows move between its buttons, and Escape closes it.
fn on_key(
    event: &KeyboardEvent,
    actions: &[StageAction],
    card: &NodeRef,
    on_action: &Callback<String>,
    on_close: &Callback<bool>,
) {
    let typing = event.target().is_some_and(|target| target.dyn_ref::<HtmlInputElement>().is_some());
    let step = match event.key().as_str() {
        "Escape" => {
            on_close.emit(true);
            event.prevent_default();
            return;
        }
        "ArrowDown" => 1,
        "ArrowUp" => -1,
        key => {
            let modified = event.ctrl_key() || event.alt_key() || event.meta_key();
            if let Some(labels) = actions::labels_of_key(actions, key).filter(|_| !typing && !modified) {
                labels.into_iter().for_each(|label| on_action.emit(label));
                event.prevent_default();
            }
            return;
        }
    };
    if !typing {
        move_focus(card, step);
        event.prevent_default();
    }
}

fn move_focus(card: &NodeRef, step: i32) {
    let Some(buttons) = card.cast::<Element>().and_then(|card| card.query_selector_all("button, input").ok()) else {
        return;
    };
    let focused = gloo::utils::document().active_element();
    let all: Vec<HtmlElement> = (0..buttons.length()).filter_map(|i| buttons.get(i)?.dyn_into().ok()).collect();
    let now = all.iter().position(|button| focused.as_ref().is_some_and(|focused| **button == *focused));
    let count = i32::try_from(all.len()).unwrap_or(i32::MAX);
    if count > 0 {
        let now = now.and_then(|now| i32::try_from(now).ok()).unwrap_or(-step.min(0) - 1);
        let next = (now + step).rem_euclid(count);
        // If the element can't be focused, the focus stays where it is.
        let _ = all[next as usize].focus();
    }
}

/// Focuses the card when it opens, so that its keys work at once.
#[yew::hook]
fn use_focus_inside(card: NodeRef) {
    use_effect_with(card, |card| {
        let first = card.cast::<Element>().and_then(|card| card.query_selector(".card-actions button").ok().flatten());
        if let Some(target) = first.and_then(|first| first.dyn_into().ok()).or_else(|| card.cast::<HtmlElement>()) {
            let _ = target.focus();
        }
    });
}

/// Closes the card when the reader presses the pointer outside of it.
#[yew::hook]
fn use_close_outside(card: NodeRef, on_close: Callback<bool>) {
    use_effect_with((card, on_close), |(card, on_close)| {
        let (card, on_close) = (card.clone(), on_close.clone());
        let listener = EventListener::new(&gloo::utils::window(), "pointerdown", move |event| {
            let target = event.target().and_then(|target| target.dyn_into::<Node>().ok());
            let inside = card.get().is_some_and(|card| card.contains(target.as_ref()));
            // Pressing another selectable item opens that item's card instead.
            let element = target.and_then(|target| target.dyn_into::<Element>().ok());
            let selects = element
                .and_then(|element| element.closest("[data-node],[data-message],.link").ok().flatten())
                .is_some();
            if !inside && !selects {
                on_close.emit(false);
            }
        });
        move || drop(listener)
    });
}

/// The suggested delay in the form and the longest one it accepts.
const DELAY_MS: u32 = 200;
const DELAY_MS_MAX: u32 = 60_000;

/// A form that delays a message by any number of milliseconds.
fn delay_form(message: &str, on_action: &Callback<String>) -> Html {
    let input = NodeRef::default();
    let onsubmit = {
        let (input, message, on_action) = (input.clone(), message.to_owned(), on_action.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let typed = input.cast::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default();
            // The browser has already reported an invalid number.
            if let Some(ms) = typed.parse::<u32>().ok().filter(|ms| (1..=DELAY_MS_MAX).contains(ms)) {
                on_action.emit(format!("delay {message} {ms}ms"));
            }
        })
    };
    html! {
        <form class="card-request card-delay" {onsubmit}>
            <label>
                <input ref={input} type="number" min="1" max={DELAY_MS_MAX.to_string()} required=true aria-label={t!("card-delay")}
                    value={DELAY_MS.to_string()} />
                <span aria-hidden="true">{ t!("card-delay-unit") }</span>
            </label>
            <button class="btn small">{ t!("card-delay-do") }</button>
        </form>
    }
}

/// How many sample requests get a button. Sweeps use all of them, including odd ones.
const SAMPLES_MAX: usize = 6;

/// A form that sends a client's request: typed, or one of the samples.
fn request_form(client: NodeId, samples: &[String], on_action: &Callback<String>) -> Html {
    let input = NodeRef::default();
    let ask = on_action.reform(move |request: String| format!("invoke {client} {request}"));
    let onsubmit = {
        let (input, ask) = (input.clone(), ask.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let typed = input.cast::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default();
            if !typed.trim().is_empty() {
                ask.emit(typed.trim().to_owned());
            }
        })
    };
    html! {
        <form class="card-request" {onsubmit}>
            <label>
                <span>{ t!("card-request") }</span>
                <input ref={input} type="text" autocomplete="off" spellcheck="false" maxlength="80" placeholder={samples[0].clone()} />
            </label>
            <div class="samples">
                { for samples.iter().take(SAMPLES_MAX).map(|sample| {
                    let (ask, request) = (ask.clone(), sample.clone());
                    html! { <button type="button" onclick={move |_| ask.emit(request.clone())}><code>{ sample }</code></button> }
                }) }
            </div>
        </form>
    }
}
