//! A route's page: its portions, day by day.

use std::ops::Range;

use quorum_lesson::{Portion, Track};
use yew::{Callback, Html, MouseEvent, Properties, classes, component, html, use_force_update, use_state};

use super::{
    catalog::use_catalog,
    map::{LessonStatus, Plan, Stop, track_title},
};
use crate::{
    files::{choose_track, chosen_track, use_storage_changes},
    lesson::dead_end,
    platform::{Query, Route, use_title, use_translation},
    widgets::{Header, draw_icon, draw_picture, when_loaded},
};

#[derive(Properties, PartialEq)]
pub struct RoutePageProps {
    /// The track's ID.
    pub id: String,
}

#[component]
pub fn RoutePage(RoutePageProps { id }: &RoutePageProps) -> Html {
    use_translation();
    use_storage_changes();
    let (catalog, redraw) = (use_catalog(), use_force_update());
    let plan = catalog.0.ready().map(|(curriculum, listed)| Plan::of(curriculum, listed, &mut Vec::new()));
    let route = plan.as_ref().and_then(|plan| plan.tracks.iter().find(|it| it.id == *id && it.days.is_some()));
    use_title(&route.map_or_else(|| t!("lessons"), track_title));
    let is_lost = use_state(|| false);
    let notice = is_lost.then(|| html! { <p class="notice-words" role="alert">{ t!("progress-not-kept") }</p> });
    let choose = Callback::from(move |(event, id): (MouseEvent, Option<String>)| {
        // The first press stays here, so that the learner can read the notice.
        if !choose_track(id.as_deref()) && !*is_lost {
            event.prevent_default();
            is_lost.set(true);
        }
        redraw.force_update();
    });
    let content = match plan.as_ref().map(|plan| (plan, route)) {
        Some((plan, Some(route))) => draw(plan, route, &choose),
        Some((_, None)) => return dead_end(t!("missing-title"), t!("missing-words")),
        None => when_loaded(&catalog.0, t!("lessons-loading"), |_| Html::default()),
    };
    html! { <div class="landing"><Header /><main class="route">{ notice }{ content }</main></div> }
}

fn draw(plan: &Plan, route: &Track, choose: &Callback<(MouseEvent, Option<String>)>) -> Html {
    let (portions, stops) = (plan.portions(route), plan.stops_of(route));
    let next = portions.iter().position(|(_, is_done)| !is_done);
    let id = route.id.clone();
    // Opening any of its lessons chooses the route.
    let onclick = choose.reform(move |event| (event, Some(id.clone())));
    let part = |(lesson, steps): &(usize, Range<usize>)| {
        let (stop, summary) = (stops[*lesson], stops[*lesson].ready()?);
        let range =
            (steps.len() < summary.steps.len()).then(|| t!("route-steps", first = steps.start + 1, last = steps.end));
        Some(html! {
            <a href={href(stop, steps)} onclick={onclick.clone()}>
                { draw_picture(summary.picture.as_deref().unwrap_or("book")) }<b>{ &summary.title }</b><small>{ range }</small>
            </a>
        })
    };
    let portion = |(index, (portion, is_done)): (usize, &(Portion, bool))| {
        html! {
            <li class={classes!(is_done.then_some("done"), (next == Some(index)).then_some("next"))}>
                <div>{ for portion.parts.iter().filter_map(part) }</div>
                if *is_done { { draw_icon("check") }<span class="sr">{ t!("lesson-finished") }</span> } else { <span>{ t!("route-minutes", count = portion.minutes) }</span> }
            </li>
        }
    };
    let day = |day: u32| {
        let own = portions.iter().enumerate().filter(|(_, (portion, _))| portion.day == day);
        html! { <section><h2>{ t!("route-day", day = day) }</h2><ol>{ for own.map(portion) }</ol></section> }
    };
    let start = next.and_then(|next| {
        let portion = &portions[next].0;
        let (lesson, steps) = portion.parts.iter().find(|(lesson, steps)| !stops[*lesson].has_done(steps))?;
        let words = t!("route-go", day = portion.day, title = stops[*lesson].title());
        Some(html! { <a class="btn primary" data-action="start-route" href={href(stops[*lesson], steps)} onclick={onclick.clone()}>{ words }</a> })
    });
    let days = portions.last().map_or(0, |(portion, _)| portion.day);
    html! {
        <>
            <h1>{ track_title(route) }</h1>
            <p class="sub">{ t!("route-about", count = portions.len(), days = days) }</p>
            <p class="go">
                { start.unwrap_or_else(|| t!("today-route-done").into()) }
                if chosen_track().as_ref() == Some(&route.id) {
                    <button class="btn" data-action="leave-route" onclick={choose.reform(|event| (event, None))}>{ t!("route-leave") }</button>
                }
            </p>
            <div class="days">{ for (1..=days).map(day) }</div>
        </>
    }
}

/// A lesson opens where the learner has stopped, unless that's outside of these steps.
fn href(stop: &Stop, steps: &Range<usize>) -> String {
    let resumes_at = if let LessonStatus::Begun { step, .. } = stop.status { step } else { 0 };
    let step = stop.ready().and_then(|it| it.steps.get(steps.start)).filter(|_| !steps.contains(&resumes_at));
    Route::Lesson(stop.id.clone()).href() + &Query { step: step.cloned(), ..Query::default() }.suffix()
}
