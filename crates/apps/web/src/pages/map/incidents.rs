//! The real incidents that the lessons name.

use quorum_kernel::CompactSort;
use quorum_lesson::IncidentSummary;
use yew::{Html, html};

use super::plan::{Plan, Stop};
use crate::{platform::Route, widgets::draw_picture};

/// How many incidents have a card. The others are in a folded list.
const CARDS: usize = 6;

/// Empty if there are no incidents.
pub fn draw_incidents(plan: &Plan) -> Html {
    let of_stop = |stop| {
        Stop::ready(stop).into_iter().flat_map(|summary| &summary.incidents).map(move |incident| (stop, incident))
    };
    let mut rest: Vec<(&Stop, &IncidentSummary)> = plan.stops.iter().flat_map(of_stop).collect();
    // The cards show outages from different units. An outage has a day, and can't be replayed exactly.
    rest.compact_sort_by_key(|(_, incident)| (incident.date.len() < "2018-10-21".len(), incident.replay));
    let mut units = Vec::new();
    let is_featured = |(stop, _): &mut (&Stop, _)| {
        let is_new = units.len() < CARDS && !units.contains(&stop.unit);
        units.extend(is_new.then_some(stop.unit));
        is_new
    };
    let featured: Vec<_> = rest.extract_if(.., is_featured).collect();
    rest.compact_sort_by_key(|(_, incident)| core::cmp::Reverse(incident.date.clone()));
    let link = |stop: &Stop, incident: &IncidentSummary| {
        html! { <a class="name" href={Route::Lesson(stop.id.clone()).href()}>{ &incident.name }</a> }
    };
    let card = |(stop, incident): &(&Stop, &IncidentSummary)| {
        html! {
            <li class="incident">
                { draw_picture(stop.ready().and_then(|summary| summary.picture.as_deref()).unwrap_or("bolt")) }
                <p class="when"><time>{ incident.date.get(..4) }</time></p>
                { link(stop, incident) }
                <p>{ stop.title() }</p>
            </li>
        }
    };
    let row = |(stop, incident): &(&Stop, &IncidentSummary)| {
        html! { <li><time>{ incident.date.get(..4) }</time>{ link(stop, incident) }</li> }
    };
    html! {
        if !featured.is_empty() {
            <section class="sec" aria-labelledby="incidents-title">
                <h2 id="incidents-title">{ t!("map-incidents") }</h2>
                <p class="sub">{ t!("map-incidents-about") }</p>
                <ul class="incidents">{ for featured.iter().map(card) }</ul>
                if !rest.is_empty() {
                    <details class="more-incidents"><summary>{ t!("map-incidents-more", n = rest.len()) }</summary><ul>{ for rest.iter().map(row) }</ul></details>
                }
            </section>
        }
    }
}
