//! The map of the lessons: a short path for beginners, all lessons by unit with a filter, and the real incidents.

mod card;
mod plan;

use quorum_kernel::{CompactSort, Text};
use quorum_lesson_core::{IncidentSummary, Track};
use quorum_scene_core::i18n::known;
use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, Properties, TargetCast, component, html, use_mut_ref, use_state_eq};

pub use plan::{LessonStatus, Plan, Stop};

use self::card::{LessonCard, path_card};
use crate::{
    hooks::{choose_track, chosen_track, use_translation},
    lesson::incident_kind,
    primitives::draw_icon,
    route::Route,
    t,
};

/// The beginner's path. Empty if the site has none.
pub fn draw_path(plan: &Plan) -> Html {
    let cards: Vec<Html> =
        plan.path.iter().filter_map(|at| path_card(&plan.stops[*at], plan.next == Some(*at))).collect();
    html! {
        if !cards.is_empty() {
            <section class="sec" aria-labelledby="path-title">
                <h2 id="path-title">{ t!("map-path") }</h2>
                <p class="sub">{ t!("map-path-about") }</p>
                <ol class="path">{ for cards }</ol>
            </section>
        }
    }
}

/// The incidents that the lessons name, latest first. Empty if there are none.
pub fn draw_incidents(plan: &Plan) -> Html {
    let of_stop = |stop| {
        Stop::ready(stop).into_iter().flat_map(|summary| &summary.incidents).map(move |incident| (stop, incident))
    };
    let mut incidents: Vec<(&Stop, &IncidentSummary)> = plan.stops.iter().flat_map(of_stop).collect();
    incidents.compact_sort_by_key(|(_, incident)| core::cmp::Reverse(incident.date.clone()));
    let card = |(stop, incident): &(&Stop, &IncidentSummary)| {
        html! {
            <li class="incident">
                <p class="when">{ draw_icon("bolt") }{ incident_kind(incident.replay) }{ " · " }<time>{ &incident.date }</time></p>
                <a class="name" href={Route::Lesson(stop.id.clone()).href()}>{ &incident.name }</a>
                <p>{ stop.title() }</p>
            </li>
        }
    };
    html! {
        if !incidents.is_empty() {
            <section class="sec" aria-labelledby="incidents-title">
                <h2 id="incidents-title">{ t!("map-incidents") }</h2>
                <p class="sub">{ t!("map-incidents-about") }</p>
                <ul class="incidents">{ for incidents.iter().map(card) }</ul>
            </section>
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct LessonMapProps {
    pub plan: Plan,
    /// Called when the learner chooses a track, or deletes or restores a lesson's progress.
    pub on_change: Callback<()>,
}

/// All lessons by unit, with a search field and a button for each track.
#[component]
pub fn LessonMap(LessonMapProps { plan, on_change }: &LessonMapProps) -> Html {
    use_translation();
    let (typed, chosen) = (use_state_eq(String::new), use_state_eq(chosen_track));
    let track = plan.tracks.iter().find(|track| chosen.as_ref() == Some(&track.id));
    let words: Vec<String> = typed.split_whitespace().map(str::to_lowercase).collect();
    let is_shown = |stop: &Stop| {
        let in_track = track.is_none_or(|track| track.lessons.contains(&stop.id));
        in_track
            && (words.is_empty() || stop.mentions(&words, &unit_text(&plan.units[stop.unit], "").unwrap_or_default()))
    };
    let unit = |(unit, id): (usize, &String)| {
        let card = |(at, stop): (usize, &Stop)| {
            html! { <LessonCard key={stop.id.clone()} stop={stop.clone()} is_next={plan.next == Some(at)} after={plan.titles_before(stop)} on_change={on_change.clone()} /> }
        };
        let cards: Vec<Html> = plan.of_unit(unit).filter(|(_, stop)| is_shown(stop)).map(card).collect();
        let stops = || plan.of_unit(unit).filter(|(_, stop)| is_shown(stop));
        let done = stops().filter(|(_, stop)| matches!(stop.status, LessonStatus::Done(_))).count();
        let is_open = !words.is_empty()
            || track.is_some()
            || stops().any(|(at, stop)| plan.next == Some(at) || stop.needs_attention());
        (!cards.is_empty()).then(|| {
            html! {
                <Unit key={id.clone()} id={id.clone()} {is_open} count={t!("map-unit-count", done = done, all = cards.len())}>{ for cards }</Unit>
            }
        })
    };
    let chip = |id: Option<&String>, words: String| {
        let (setter, wanted, refresh) = (chosen.setter(), id.cloned(), on_change.clone());
        let onclick = move |_| {
            choose_track(wanted.as_deref());
            setter.set(wanted.clone());
            refresh.emit(());
        };
        let is_pressed = track.map(|track| &track.id) == id;
        html! { <button class="btn" data-track={id.map_or("all", String::as_str).to_owned()} aria-pressed={is_pressed.to_string()} {onclick}>{ words }</button> }
    };
    let track_chip = |Track { id, .. }: &Track| {
        chip(Some(id), known(&Text::new(format!("track-{id}"))).unwrap_or_else(|| id.clone()))
    };
    let setter = typed.setter();
    let oninput = move |event: InputEvent| setter.set(event.target_unchecked_into::<HtmlInputElement>().value());
    let shown = plan.stops.iter().filter(|stop| is_shown(stop)).count();
    html! {
        <>
            <div class="finder" role="search">
                <input type="search" name="lessons" aria-label={t!("map-search")} placeholder={t!("map-search")} maxlength="80" {oninput} />
                if !plan.tracks.is_empty() { { chip(None, t!("map-all")) }{ for plan.tracks.iter().map(track_chip) } }
            </div>
            <p class={if shown == 0 { "sub" } else { "sr" }} role="status" data-shown={shown.to_string()}>{ t!("map-shown", n = shown) }</p>
            <div class="tracks">{ for plan.units.iter().enumerate().filter_map(unit) }</div>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct UnitProps {
    id: String,
    /// Whether the map wants it unfolded. It never folds a unit again, because the focus could be inside.
    is_open: bool,
    count: String,
    children: Html,
}

#[component]
fn Unit(UnitProps { id, is_open, count, children }: &UnitProps) -> Html {
    use_translation();
    let was_open = use_mut_ref(|| false);
    *was_open.borrow_mut() |= is_open;
    html! {
        <details class="unit" data-unit={id.clone()} open={*was_open.borrow()}>
            <summary><h3>{ unit_text(id, "").unwrap_or_else(|| id.clone()) }</h3><span class="m">{ count }</span></summary>
            <p class="about">{ unit_text(id, "-about") }</p>
            <ol>{ children.clone() }</ol>
        </details>
    }
}

fn unit_text(id: &str, end: &str) -> Option<String> {
    known(&Text::new(format!("unit-{id}{end}")))
}
