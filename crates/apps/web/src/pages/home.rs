//! The start page.

use quorum_text::say;
use yew::{Callback, Html, component, html, use_force_update, use_mut_ref, use_state};

use super::{
    catalog::{Catalog, use_catalog},
    first_puzzle::{FirstPuzzle, waiting},
    map::{LessonMap, LessonStatus, Plan, Stop, draw_incidents, draw_paths},
    today::{goals, welcome},
};
use crate::{
    files::{export_progress, has_returned, use_storage_changes},
    platform::{
        Loaded, Route,
        site::{guide_href, page_href},
        use_title,
    },
    widgets::{FilePicker, Header, Offline, draw_icon},
};

/// The start page: the first puzzle, the games, and the map of the lessons.
#[component]
pub fn HomePage() -> Html {
    let language = crate::platform::use_translation().languages.spoken;
    let catalog = use_catalog();
    // The map shows progress, which can change in another tab, or here when the reader deletes it.
    let _drawn_again = use_storage_changes();
    let redraw = use_force_update();
    let on_change = Callback::from(move |()| redraw.force_update());
    let kept = use_mut_ref(Vec::new);
    // Winning the first puzzle mustn't rearrange the page.
    let has_returned = use_state(has_returned);
    let plan = catalog.0.ready().map(|(curriculum, listed)| Plan::of(curriculum, listed, &mut kept.borrow_mut()));
    use_title(&t!("lessons"));
    html! {
        <div class="landing">
            <Header>
                <nav class="places" aria-label={t!("map-places")}>
                    <a href={Route::by_hand().href()}>{ t!("sandbox") }</a>
                    <a href={crate::platform::site::chapters(&language.code)}>{ t!("chapters") }</a>
                    <a href={Route::Glossary(None).href()}>{ t!("glossary") }</a>
                </nav>
            </Header>
            <main>
                <section class="hero">
                    <h1>{ if *has_returned { t!("today-welcome") } else { t!("hero-title") } }</h1>
                    <>if *has_returned { { for plan.as_ref().map(welcome) } } else { <p class="lede">{ t!("hero-lede") }</p> }</>
                    { match plan.as_ref().map(|plan| plan.stops.split_at(1)) {
                        Some((_, later)) if *has_returned && later.iter().any(Stop::has_progress) => Html::default(),
                        Some(([first], _)) if first.ready().is_some() => html! { <FirstPuzzle lesson={first.id.clone()} on_change={on_change.clone()} /> },
                        None if catalog.0 == Loaded::Loading && !*has_returned => waiting(t!("engine-starting")),
                        _ => Html::default(),
                    } }
                    <>if !*has_returned {
                        <div class="after">
                            <p class="go">{ for plan.as_ref().and_then(next_link) }</p>
                            <p class="under">{ t!("hero-under") }</p>
                            <>{ for plan.as_ref().map(goals) }</>
                        </div>
                    }</>
                </section>
                // Yew pairs siblings from the end. If their number changed, it would replace the heading, which has the focus.
                <>{ for plan.as_ref().map(draw_paths) }</>
                <section class="sec" aria-labelledby="lessons-title">
                    <h2 id="lessons-title">{ t!("map-title") }</h2>
                    <p class="sub">{ t!("map-about") }</p>
                    { lessons(&catalog, plan.as_ref(), &on_change) }
                </section>
                <>{ for plan.as_ref().map(draw_incidents) }</>
                <section class="sec two">
                    <div>
                        { draw_icon("bench") }
                        <h2>{ t!("sandbox") }</h2>
                        <p>{ t!("sandbox-about") }</p>
                        { more_link(Route::by_hand().href(), t!("open-sandbox")) }
                        { more_link(page_href("systems", &language.code), t!("systems-index")) }
                    </div>
                    <div>
                        { draw_icon("teach") }
                        <h2>{ t!("instructors") }</h2>
                        <p>{ t!("instructors-about") }</p>
                        { more_link(guide_href(&language.code), t!("instructors-guide")) }
                        { more_link(page_href("syllabus", &language.code), t!("syllabus")) }
                        { more_link(Route::Editor(None).href(), t!("editor-write")) }
                        { more_link(Route::Grades(None).href(), t!("grades-title")) }
                    </div>
                </section>
            </main>
            <footer class="page-foot"><p>{ t!("foot") }</p>{ progress_buttons() }<Offline /></footer>
        </div>
    }
}

fn more_link(href: String, words: String) -> Html {
    html! { <a {href} class="more">{ words }{ draw_icon("send") }</a> }
}

/// The buttons that take a learner's progress to another browser.
fn progress_buttons() -> Html {
    let onclick = |_| crate::platform::browser::save_text("quorum-progress.json", &export_progress().write());
    html! {
        <p class="progress-file">
            <button class="btn" data-action="export-progress" {onclick}>{ draw_icon("download") }{ t!("progress-export") }</button>
            <FilePicker label={t!("progress-import")} />
        </p>
    }
}

/// The map of the lessons, or why it couldn't be loaded.
fn lessons(catalog: &Catalog, plan: Option<&Plan>, on_change: &Callback<()>) -> Html {
    match (&catalog.0, plan) {
        (Loaded::Failed(why), _) => html! { <p class="sub lost-ink" role="alert">{ say(why) }</p> },
        (_, Some(plan)) => html! { <LessonMap plan={plan.clone()} on_change={on_change.clone()} /> },
        _ => html! { <p class="sub" role="status" data-loading="">{ t!("lessons-loading") }</p> },
    }
}

/// The link to the next lesson.
fn next_link(plan: &Plan) -> Option<Html> {
    let stop = plan.next.map(|next| &plan.stops[next]).or(plan.stops.first()).filter(|stop| stop.ready().is_some())?;
    let words = match stop.status {
        LessonStatus::Begun { .. } => t!("continue-lesson", title = stop.title()),
        _ => t!("start-lesson", title = stop.title()),
    };
    // For a newcomer, the puzzle is the one thing to do.
    let class = if plan.next == Some(0) && stop.status == LessonStatus::Open { "btn" } else { "btn primary" };
    Some(html! { <a href={Route::Lesson(stop.id.clone()).href()} {class}>{ words }</a> })
}
