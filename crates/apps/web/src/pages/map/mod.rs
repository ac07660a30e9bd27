//! The map of the lessons. Each unit has its lessons from left to right, with lines from a lesson to those that build
//! on it. On a narrow screen, it's a list.
//!
//! For screen readers it's always a list of links. The lines are decoration, because each card says what it builds on.

mod card;
mod layout;
mod plan;
mod ways;

use gloo::timers::callback::Timeout;
use quorum_kernel::{CompactSort, Text};
use quorum_scene_core::i18n::known;
use web_sys::Element;
use yew::{
    Callback, Html, NodeRef, Properties, component, hook, html, use_callback, use_effect, use_effect_with,
    use_node_ref, use_state_eq,
};

pub use plan::{LessonStatus, Plan, Stop};

use self::{
    card::LessonCard,
    ways::{Area, ways},
};
use crate::{
    browser::matches_media,
    hooks::{use_translation, use_width},
    t,
};

#[derive(Properties, PartialEq)]
pub struct LessonMapProps {
    pub plan: Plan,
    /// Called when a lesson's progress is deleted or restored on the map.
    pub on_change: Callback<()>,
}

#[component]
pub fn LessonMap(props: &LessonMapProps) -> Html {
    use_translation();
    let LessonMapProps { plan, on_change } = props;
    let map = use_node_ref();
    // The lesson with the pointer or the focus.
    let pointed = use_state_eq(|| None::<usize>);
    let units = use_units_drawn(plan.units.len());
    let is_complete = units >= plan.units.len();
    let areas = use_areas(&map, is_complete);
    let on_point = use_callback(pointed.setter(), |at, pointed| pointed.set(at));
    let pointed = pointed.filter(|at| *at < plan.stops.len());
    html! {
        <div class="tracks" ref={map} style={format!("--columns:{}", plan.columns())} data-loading={(!is_complete).then_some("")}>
            { lines(plan, &areas, pointed) }
            <>{ for plan.units.iter().take(units).enumerate().map(|(unit, id)| html! {
                <section key={id.clone()} class="unit" data-unit={id.clone()} aria-labelledby={format!("unit-{id}")}>
                    { heading(plan, unit, id) }
                    <ol>{ for plan.of_unit(unit).map(|(at, stop)| card(plan, at, stop, &on_point, on_change)) }</ol>
                </section>
            }) }</>
        </div>
    }
}

/// How many units are drawn so far. While the reader still has a built page's text, each unit gets a task of its own, so
/// that the page keeps responding.
#[hook]
fn use_units_drawn(all: usize) -> usize {
    let drawn = use_state_eq(|| if crate::site::shows_static_text() { 0 } else { usize::MAX });
    let setter = drawn.setter();
    use_effect_with((*drawn, all), move |&(drawn, all)| {
        let timer = (drawn < all).then(|| Timeout::new(0, move || setter.set(drawn + 1)));
        move || drop(timer)
    });
    *drawn
}

fn card(plan: &Plan, at: usize, stop: &Stop, on_point: &Callback<Option<usize>>, on_change: &Callback<()>) -> Html {
    let after: Vec<String> = stop.requires.iter().map(|before| plan.stops[*before].title().to_owned()).collect();
    let begun = plan.stops.iter().any(|stop| matches!(stop.status, LessonStatus::Begun(_) | LessonStatus::Done));
    let tag = (plan.next == Some(at)).then(|| match stop.status {
        LessonStatus::Begun(_) => t!("map-continue"),
        _ if begun => t!("map-next"),
        _ => t!("map-start"),
    });
    html! {
        <LessonCard key={stop.id.clone()} stop={stop.clone()} {after} drawn={plan.is_drawn(stop)} {tag} on_change={on_change.clone()}
            {at} on_point={on_point.clone()} />
    }
}

/// A unit's name, its description, its duration, and how much of it is done.
fn heading(plan: &Plan, unit: usize, id: &str) -> Html {
    let name = known(&Text::new(format!("unit-{id}"))).unwrap_or_else(|| id.to_owned());
    let about = known(&Text::new(format!("unit-{id}-about")));
    let stops: Vec<&Stop> = plan.of_unit(unit).map(|(_, stop)| stop).collect();
    let done = stops.iter().filter(|stop| stop.status == LessonStatus::Done).count();
    let minutes: u32 = stops.iter().filter_map(|stop| Some(stop.ready()?.minutes)).sum();
    let mark = |stop: &&Stop| {
        let class = match stop.status {
            LessonStatus::Done => "d",
            LessonStatus::Begun(_) => "n",
            LessonStatus::Unknown | LessonStatus::Open => "",
        };
        html! { <i {class} /> }
    };
    html! {
        <header>
            <h3 id={format!("unit-{id}")}>{ name }</h3>
            <p class="sum">
                <span>{ t!("unit-sum", lessons = stops.len(), minutes = minutes) }</span>
                <span class="prog" aria-hidden="true">{ for stops.iter().map(mark) }</span>
                <b>{ t!("unit-done", done = done, of = stops.len()) }</b>
            </p>
            <p class="about">{ about }</p>
        </header>
    }
}

/// The lines between lessons, once the cards have been measured. The lines of the lesson with the pointer are
/// highlighted.
fn lines(plan: &Plan, areas: &[Area], pointed: Option<usize>) -> Html {
    if areas.len() != plan.stops.len() {
        return Html::default();
    }
    let mut links = plan.links();
    let is_lit = |(from, to): &(usize, usize)| pointed.is_some_and(|at| at == *from || at == *to);
    // Highlighted lines come last, so that they're on top.
    links.compact_sort_by_key(is_lit);
    let drawn = ways(areas, &links);
    let line = |(link, d): (&(usize, usize), String)| {
        let (from, to) = link;
        let class = if is_lit(link) {
            "lit"
        } else if plan.stops[*from].status == LessonStatus::Done {
            "laid"
        } else {
            ""
        };
        let way = format!("{} {}", plan.stops[*from].id, plan.stops[*to].id);
        html! { <path key={way.clone()} {class} {d} data-way={way} /> }
    };
    html! { <svg class="ways" aria-hidden="true">{ for links.iter().zip(drawn).map(line) }</svg> }
}

/// The positions of the cards, in order. They're measured after each render and when the width changes, but only if
/// the screen is wide enough for lines. `landing.css` has the same limit.
#[hook]
fn use_areas(map: &NodeRef, is_complete: bool) -> Vec<Area> {
    let areas = use_state_eq(Vec::new);
    let has_lines = use_width(map, 0.0) > 0.0 && is_complete && matches_media("(min-width: 1001px)");
    {
        let (areas, map) = (areas.clone(), map.clone());
        use_effect(move || {
            areas.set(map.cast::<Element>().filter(|_| has_lines).map(|map| measure(&map)).unwrap_or_default())
        });
    }
    (*areas).clone()
}

fn measure(map: &Element) -> Vec<Area> {
    let whole = map.get_bounding_client_rect();
    let Ok(cards) = map.query_selector_all("[data-card]") else { return Vec::new() };
    // In right-to-left languages, the map starts at the right, and the style sheet mirrors the lines.
    let from_right = gloo::utils::document_element().get_attribute("dir").is_some_and(|dir| dir == "rtl");
    let area = |card: Element| {
        let card = card.get_bounding_client_rect();
        let (left, right) = if from_right {
            (whole.right() - card.right(), whole.right() - card.left())
        } else {
            (card.left() - whole.left(), card.right() - whole.left())
        };
        Area { left, right, top: card.top() - whole.top(), bottom: card.bottom() - whole.top() }
    };
    (0..cards.length()).filter_map(|i| Some(area(wasm_bindgen::JsCast::dyn_into(cards.item(i)?).ok()?))).collect()
}
