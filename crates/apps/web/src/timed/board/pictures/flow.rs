//! Requests on their way from the users through queues. Hundreds of dots and boxes share a few paths.

use quorum_kernel::inspect::{Flow, Job, Station};
use yew::{Html, classes, html};

use super::actor::Cast;
use crate::widgets::face;

/// How long a request's dot takes to cross the stream, in milliseconds.
const CROSSING_MS: f64 = 700.0;
/// The most places of a queue that are drawn.
const PLACES_MAX: usize = 100;

pub fn draw(cast: &Cast<'_>, Flow { users, served, sent, routers, stations, capacity }: &Flow, now: f64) -> Html {
    let retries = sent.iter().filter(|(_, is_retry)| *is_retry).count();
    let mood = |(at, is_served): (usize, &bool)| {
        let person = quorum_kernel::NodeId::client(at as u8 % 3 + 1);
        html! { <svg class={classes!((!is_served).then_some("upset"))} viewBox="0 0 48 48">{ face(person, !is_served) }</svg> }
    };
    let happy = served.iter().filter(|is_served| **is_served).count();
    // In this order, a face only changes if the share does.
    let moods: Vec<bool> = (0..served.len()).map(|at| at < happy).collect();
    let dots = |of_retries: bool| -> String {
        let own = sent.iter().filter(|(_, is_retry)| *is_retry == of_retries);
        // In tenths, because whole numbers are much faster to write.
        let tenths = |at: u32| (1_000.0 * (now - f64::from(at)) / CROSSING_MS) as u32;
        let places = own.map(|(at, _)| (tenths(*at), 8 + at.wrapping_mul(37) % 84));
        places.filter(|(x, _)| *x <= 1_000).map(|(x, y)| format!("M{}.{} {y}h0", x / 10, x % 10)).collect()
    };
    let is_blocked = matches!(routers[..], [(router, _)] if cast.is_cut(*users, router));
    let flow = html! {
        <div class="flow" style={format!("--length:{CROSSING_MS};--rows:{}", stations.len())}>
            <div class="crowd">
                <p class="faces" aria-hidden="true">{ for moods.iter().enumerate().map(mood) }</p>
                { cast.actor(*users, None) }
                <p class={classes!("figure-of", (2 * happy < served.len()).then_some("bad"))} data-served={happy.to_string()}>
                    if !served.is_empty() { { t!("picture-served", n = happy, of = served.len()) } }
                </p>
            </div>
            <div class={classes!("stream", is_blocked.then_some("blocked"))}>
                <div aria-hidden="true">
                    <svg class="drift" viewBox="0 0 100 100" preserveAspectRatio="none"><path class="blue" d={dots(false)} /><path class="amber" d={dots(true)} /></svg>
                </div>
                <p class="figure-of blue">{ t!("picture-new", n = sent.len() - retries) }</p>
                if is_blocked { <p class="figure-of bad">{ t!("picture-isolated") }</p> }
            </div>
            <div class="routers">{ for routers.iter().map(|(id, status)| cast.actor(*id, status.as_ref())) }</div>
            <ul class="stations">{ for stations.iter().map(|own| station(cast, own, stations.len() == 1)) }</ul>
            <p class="retries amber" data-retries={retries.to_string()} style={format!("--width:{:.0}px", 2.0 + (retries as f64).sqrt().min(14.0))}>
                if retries > 0 { <span>{ t!("picture-retries", n = retries) }</span> }
            </p>
        </div>
    };
    html! { <>{ super::capacity::draw(capacity, stations.len()) }{ flow }</> }
}

/// A server with its queue. The oldest job is next to the server.
fn station(cast: &Cast<'_>, Station { node, status, jobs, limit }: &Station, is_alone: bool) -> Html {
    let waiting = jobs.get(1..).unwrap_or_default();
    let places = (*limit as usize).clamp(1, if is_alone { PLACES_MAX } else { PLACES_MAX / 5 });
    let lines = places.div_ceil(20);
    let columns = places.div_ceil(lines);
    let boxes = |kind: Option<Job>| -> String {
        let own = (0..places).filter(|at| waiting.get(*at).copied() == kind);
        own.map(|at| format!("M{}.1 {}.1h.8v.8h-.8z", columns - 1 - at / lines, at % lines)).collect()
    };
    let wasted = waiting.iter().filter(|job| **job == Job::Wasted).count();
    let kinds =
        [(None, "free"), (Some(Job::First), "blue"), (Some(Job::Retry), "amber"), (Some(Job::Wasted), "wasted")];
    let work = kinds.iter().find(|(kind, _)| *kind == jobs.first().copied()).map(|(_, class)| *class);
    html! {
        <li key={node.to_string()} data-row={node.to_string()} data-waiting={waiting.len().to_string()} data-work={work} data-limit={limit.to_string()}>
            <div class="jobs">
                <svg viewBox={format!("0 0 {columns} {lines}")} preserveAspectRatio="none" aria-hidden="true" style={format!("--columns:{columns};--lines:{lines}")}>
                    { for kinds.iter().map(|(kind, class)| html! { <path class={*class} d={boxes(*kind)} /> }) }
                </svg>
                <p class="figure-of">
                    { t!("picture-waiting", n = waiting.len()) }{ " " }
                    if wasted > 0 { <b class="bad">{ t!("picture-wasted", n = wasted) }</b> }
                </p>
            </div>
            { cast.actor(*node, status.as_ref()) }
        </li>
    }
}
