//! The progress and the result of a search.

use quorum_kernel::Text;
use quorum_scene::{
    Limit, PropertyView, Scene,
    search_job::{FoundViolation, SearchJob, SearchProgress, SearchResult},
};
use quorum_text::say;
use web_sys::{HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::{Html, Properties, classes, component, html, use_effect_with, use_node_ref};

use crate::{
    platform::focus_on,
    timed::{
        run::{SearchState, Session},
        widgets::action_button,
    },
    widgets::{alert, draw_icon},
};

/// The panel for the current search. Empty if there is none.
pub fn search_status(session: &Session, scene: &Scene) -> Html {
    let search = &session.search;
    let dismiss = session.callback(|session, _| session.search.dismiss());
    let (body, state) = match &*search.state {
        SearchState::None => return Html::default(),
        SearchState::Running { job, progress, spent_ms, paused } => {
            let figures = progress.as_ref().map(|progress| figures(job, progress, *spent_ms));
            (running_status(session, figures, *paused), if *paused { "paused" } else { "under-way" })
        }
        SearchState::Ended { job, progress, spent_ms, end } => (
            html! { <>{ ended(session, scene, job, progress, end) }{ figures(job, progress, *spent_ms) }</> },
            state_name(end),
        ),
        SearchState::Failed(why) => (alert(why), "failed"),
    };
    let notes = search.notes.borrow();
    let has_ended = !matches!(&*search.state, SearchState::Running { .. });
    html! {
        <SearchStatus {state} {has_ended}>
            <h2>
                <span id="search-title">{ if notes.has_goal { t!("ask-title") } else { t!("search-title") } }</span>
                if has_ended {
                    <button class="icon-btn push" aria-label={t!("search-close")} title={t!("search-close")} data-action="put-away" onclick={dismiss}>{ draw_icon("close") }</button>
                }
            </h2>
            if notes.has_goal { <div class="d" data-question="">{ for notes.question.words.iter().map(|words| html! { <p>{ words }</p> }) }</div> }
            { body }
        </SearchStatus>
    }
}

#[derive(Properties, PartialEq)]
struct SearchStatusProps {
    /// The state as a word, for tests and styles.
    state: &'static str,
    has_ended: bool,
    children: Html,
}

/// The panel. It takes the focus when a search starts, and scrolls into view when a search starts or ends.
#[component]
fn SearchStatus(props: &SearchStatusProps) -> Html {
    crate::platform::use_translation();
    let place = use_node_ref();
    use_effect_with((props.has_ended, place.clone()), |(has_ended, place)| {
        if !has_ended {
            focus_on(place);
        }
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        place.cast::<HtmlElement>().inspect(|it| it.scroll_into_view_with_scroll_into_view_options(&options));
    });
    html! {
        <section class="search" ref={place} tabindex="-1" aria-labelledby="search-title" data-search={props.state}>
            { props.children.clone() }
        </section>
    }
}

fn state_name(end: &SearchResult) -> &'static str {
    match end {
        SearchResult::Complete { .. } => "complete",
        SearchResult::Stopped(_) => "stopped",
        SearchResult::Found(_) => "found",
    }
}

/// There are no `figures` while the worker loads.
fn running_status(session: &Session, figures: Option<Html>, paused: bool) -> Html {
    let (search, is_loading) = (session.search.clone(), figures.is_none());
    let toggle = move |_| search.pause(!paused);
    let cancel = session.callback(|session, ()| session.search.dismiss());
    let words = match () {
        () if paused => t!("search-paused"),
        () if is_loading => t!("search-loading"),
        () => t!("search-running"),
    };
    html! {
        <>
            <p role="status">{ words }</p>
            if !paused { <progress aria-label={t!("search-running")} /> }
            { for figures }
            <p class="line">
                <button class="btn small" data-action="pause-search" aria-pressed={paused.to_string()} disabled={is_loading} onclick={toggle}>
                    { draw_icon(if paused { "play" } else { "pause" }) }{ if paused { t!("search-resume") } else { t!("search-pause") } }
                </button>
                { action_button("btn small quiet", "cancel-search", None, t!("search-cancel"), cancel) }
            </p>
        </>
    }
}

/// The numbers: states, speed, depth, and states still to check.
fn figures(job: &SearchJob, progress: &SearchProgress, spent_ms: u32) -> Html {
    let rate = progress.states * 1_000 / u64::from(spent_ms.max(1));
    let row = |id: &'static str, words: String, value: u64| {
        html! { <div data-figure={id}><dt>{ words }</dt><dd>{ t!("search-number", n = value) }</dd></div> }
    };
    let sweep = job.is_sweep();
    html! {
        <dl class="figures">
            { row("states", if sweep { t!("search-seeds") } else { t!("search-states") }, progress.states) }
            { row("rate", t!("search-rate"), rate) }
            if !sweep {
                { row("depth", t!("search-depth"), progress.depth.into()) }
                { row("waiting", t!("search-waiting"), progress.waiting) }
            }
        </dl>
    }
}

fn ended(session: &Session, scene: &Scene, job: &SearchJob, progress: &SearchProgress, end: &SearchResult) -> Html {
    let (class, icon, words) = match end {
        SearchResult::Found(_) if job.goal().is_some() => ("clean", "check", t!("ask-yes")),
        SearchResult::Complete { .. } if job.goal().is_some() => ("clean", "close", t!("ask-no", n = progress.states)),
        SearchResult::Stopped(_) if job.goal().is_some() => {
            ("stopped", "timer", t!("ask-unknown", n = progress.states, depth = progress.depth))
        }
        SearchResult::Found(found) => ("broken", "close", found_text(scene, found)),
        SearchResult::Complete { .. } if job.is_sweep() => {
            ("clean", "check", t!("search-no-seed", n = progress.states))
        }
        SearchResult::Complete { .. } => ("clean", "check", t!("search-complete", n = progress.states)),
        SearchResult::Stopped(limit) => {
            ("stopped", "timer", t!("search-stopped", n = progress.states, limit = Text::new(limit_id(*limit))))
        }
    };
    html! {
        <>
            <p class={classes!("end", class)} role="status">{ draw_icon(icon) }<span>{ words }</span></p>
            if let SearchResult::Found(found) = end { { found_run(session, found, job.goal().is_some()) } } else { { scope(session, scene, job) } }
        </>
    }
}

fn limit_id(limit: Limit) -> &'static str {
    match limit {
        Limit::Depth => "search-limit-depth",
        Limit::States => "search-limit-states",
        Limit::Bytes => "search-limit-bytes",
        Limit::Walks => "search-limit-walks",
    }
}

fn found_text(scene: &Scene, found: &FoundViolation) -> String {
    let title = Text::new(format!("{}-{}", scene.protocol, found.property));
    t!("search-found", property = title, detail = found.detail.clone())
}

fn found_run(session: &Session, found: &FoundViolation, is_goal: bool) -> Html {
    let show = session.callback(|session, ()| session.watch_found(Some(0)));
    let words = match (is_goal, found.shortest) {
        (true, _) => t!("ask-shortest", n = found.actions),
        (false, true) => t!("search-shortest", n = found.actions),
        (false, false) => t!("search-short", n = found.actions),
    };
    html! {
        <>
            <p>{ words }</p>
            <p class="line">{ action_button("btn primary small", "show-found", Some("play"), t!("search-show"), show) }</p>
        </>
    }
}

/// What the search has covered, and the faults that the property is supposed to tolerate.
fn scope(session: &Session, scene: &Scene, job: &SearchJob) -> Html {
    // In a lesson, the guarantee would seem to be about the buggy variant.
    let is_searched = |property: &&PropertyView| job.property.as_ref().is_none_or(|id| *id == property.id);
    let property = scene.properties.iter().find(is_searched).filter(|_| scene.lesson.is_none());
    let paragraph =
        |sentences: &Vec<Text>| html! { <p class="d">{ sentences.iter().map(say).collect::<Vec<_>>().join(" ") }</p> };
    let paragraphs: Html = session.search.notes.borrow().scope.iter().map(paragraph).collect();
    html! {
        <>
            { paragraphs }
            if let Some(property) = property { <p class="d">{ t!("promised-under", promise = property.fault_model.clone()) }</p> }
        </>
    }
}
