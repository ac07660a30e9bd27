//! What the start page suggests for today: where the learner stopped, their mistakes, a route, and the day's puzzle.

use quorum_game::{Difficulty, Order};
use quorum_lesson::Track;
use yew::{Html, html};

use super::map::{LessonStatus, Plan, track_title};
use crate::{
    files::{chosen_track, due_mistakes, review_href},
    platform::{Query, Route, browser::today},
    widgets::draw_picture,
};

/// The offers for a newcomer, next to the first puzzle.
pub fn goals(plan: &Plan) -> Html {
    html! { <nav class="goals" aria-label={t!("today")}>{ for routes(plan).map(|it| route(plan, it)) }{ daily(plan) }</nav> }
}

/// What somebody who returns sees instead of that puzzle.
pub fn welcome(plan: &Plan) -> Html {
    let stopped = plan.stopped.or(plan.next).map(|at| &plan.stops[at]).and_then(|stop| {
        let (summary, mut href) = (stop.ready()?, Route::Lesson(stop.id.clone()).href());
        let (words, about) = match stop.status {
            LessonStatus::Begun { mut step, of } => {
                // A route or a friend's link can have led past steps that aren't done.
                let open = stop.saved.as_ref().ok().and_then(|saved| saved.open.clone());
                if let Some(later) =
                    summary.steps.iter().position(|id| Some(id) == open.as_ref()).filter(|at| *at > step)
                {
                    (step, href) = (later, href + &Query { step: open, ..Query::default() }.suffix());
                }
                (t!("continue-lesson", title = stop.title()), t!("step-of", step = step + 1, of = of))
            }
            _ => (t!("start-lesson", title = stop.title()), summary.text.clone()),
        };
        Some(card("continue", href, summary.picture.as_deref(), words, about))
    });
    let has_step = |(lesson, step): &(String, String)| plan.summary(lesson).is_some_and(|it| it.steps.contains(step));
    let due = Vec::from_iter(due_mistakes().into_iter().filter(has_step));
    let mistakes = due.first().and_then(|first| {
        let about = t!("today-mistakes-about", title = plan.summary(&first.0)?.title.as_str());
        Some(card("mistakes", review_href(first), Some("bolt"), t!("today-mistakes", count = due.len()), about))
    });
    let chosen = routes(plan).find(|route| chosen_track().as_ref() == Some(&route.id));
    let routes = routes(plan).filter(|route| chosen.is_none_or(|chosen| chosen == *route));
    html! {
        <nav class="goals welcome" aria-label={t!("today")}>
            { for stopped }{ for mistakes }{ for routes.map(|it| route(plan, it)) }{ daily(plan) }
        </nav>
    }
}

fn routes(plan: &Plan) -> impl Iterator<Item = &Track> {
    plan.tracks.iter().filter(|track| track.days.is_some())
}

fn route(plan: &Plan, route: &Track) -> Html {
    let portions = plan.portions(route);
    let about = match portions.iter().find(|(_, is_done)| !is_done) {
        _ if chosen_track().as_ref() != Some(&route.id) => t!("today-route-about", count = portions.len()),
        Some((next, _)) => t!("today-route-day", day = next.day, days = portions.last().map_or(0, |(it, _)| it.day)),
        None => t!("today-route-done"),
    };
    card(&route.id, Route::Track(route.id.clone()).href(), Some("ticket"), track_title(route), about)
}

/// The date picks the game, and is the position's seed.
fn daily(plan: &Plan) -> Option<Html> {
    let games = Vec::from_iter(plan.stops.iter().filter(|stop| stop.ready().is_some_and(|it| it.has_practice)));
    let game = games[(today() as usize).checked_rem(games.len())?];
    let position = Some(Order { seed: today(), difficulty: Difficulty::Medium });
    let href = Route::Lesson(game.id.clone()).href() + &Query { practice: true, position, ..Query::default() }.suffix();
    Some(card("daily", href, Some("clock"), t!("today-puzzle"), t!("today-puzzle-about")))
}

fn card(id: &str, href: String, picture: Option<&str>, words: String, about: String) -> Html {
    html! { <a {href} data-today={id.to_owned()}>{ draw_picture(picture.unwrap_or("book")) }<b>{ words }</b><span>{ about }</span></a> }
}
