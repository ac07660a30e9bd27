//! Answers to questions about the run: why something happened, or whether a fault mattered.

use quorum_scene::{CausalPastView, CauseView, Command, CounterfactualView, MomentView};
use quorum_text::say;
use web_sys::HtmlElement;
use yew::{Callback, Html, NodeRef, classes, component, html, use_effect_with, use_mut_ref, use_node_ref};

use super::events::{by_hand, seconds, tab_index};
use crate::{
    platform::arrow_keys,
    timed::{
        run::{RunProps, Session},
        widgets::draw_headline,
    },
    widgets::{draw_event, draw_icon},
};

/// The current answer, if there is one. A new answer gets the focus, because it can be far from the button that asked
/// for it.
#[component]
pub fn Explanations(RunProps { session, scene }: &RunProps) -> Html {
    crate::platform::use_translation();
    let on_jump = &session.callback(Session::jump);
    let (title, list) = (use_node_ref(), use_node_ref());
    let seen = use_mut_ref(|| 0_u32);
    let question =
        scene.why.as_ref().map(|why| why.question).or(scene.without.as_ref().map(|without| without.question));
    use_effect_with((question, title.clone()), move |(question, title)| {
        if question.is_some_and(|question| seen.replace(question) != question)
            && let Some(title) = title.cast::<HtmlElement>()
        {
            title.scroll_into_view_with_bool(true);
            let _unfocused = title.focus();
        }
    });
    let heading = |words: String| {
        let onclick = session.callback(|session, _| session.ask_about(Command::DismissExplanation));
        html! {
            <h2>
                <span id="asked-title" ref={title.clone()} tabindex="-1" aria-describedby="asked-words">{ words }</span>
                <button class="icon-btn" data-asked-close="" aria-label={t!("asked-close")} title={t!("asked-close")} {onclick}>{ draw_icon("close") }</button>
            </h2>
        }
    };
    match (&scene.why, &scene.without) {
        (Some(why), _) => why_panel(why, scene.clock.event, &list, heading(t!("why-title")), on_jump),
        (None, Some(without)) => without_panel(without, scene.clock.branch, heading(t!("without-title")), on_jump),
        (None, None) => Html::default(),
    }
}

fn why_panel(why: &CausalPastView, cursor: u32, list: &NodeRef, heading: Html, on_jump: &Callback<Command>) -> Html {
    let (direct, indirect): (Vec<_>, Vec<_>) = why.rows.iter().partition(|row| row.direct);
    let follows_indirect = indirect.iter().any(|row| row.event == cursor);
    let rows = |rows: &[&CauseView]| -> Html {
        // Tab enters a list at the cursor if that event is in it, or else at the top.
        let entry = rows.iter().position(|row| row.event == cursor).unwrap_or(0);
        rows.iter().enumerate().map(|(at, row)| cause(row, at == entry, cursor, on_jump)).collect()
    };
    html! {
        <section class="asked" aria-labelledby="asked-title" data-why={why.event.to_string()}>
            { heading }
            <button class={if cursor == why.event { "event cause at" } else { "event cause" }} data-effect="" onclick={seek(why.event, on_jump)}>
                <time>{ seconds(why.time_us) }</time>
                <span class="effect-dot" aria-hidden="true" />
                { draw_headline(&why.headline) }
            </button>
            <p id="asked-words">{ say(&why.words) }</p>
            if !why.rows.is_empty() { { stepper(why, cursor, on_jump) } }
            <div class="events causes" ref={list} onkeydown={arrow_keys(list, ".event")}>
                if !direct.is_empty() { <h3>{ t!("why-direct") }</h3> }
                { rows(&direct) }
                if !indirect.is_empty() {
                    <details open={follows_indirect}>
                        <summary>{ t!("why-indirect", n = indirect.len() + why.hidden as usize) }</summary>
                        if why.hidden > 0 { <p class="cap">{ t!("why-hidden", n = why.hidden) }</p> }
                        { rows(&indirect) }
                    </details>
                }
                if why.older { <p class="cap">{ t!("why-older") }</p> }
            </div>
        </section>
    }
}

/// Buttons that move the cursor from cause to cause, up to the event in question.
fn stepper(why: &CausalPastView, cursor: u32, on_jump: &Callback<Command>) -> Html {
    let events = || why.rows.iter().map(|row| row.event).chain([why.event]);
    let button = |name: &'static str, words: String, target: Option<u32>| {
        html! {
            <button class="btn small" data-follow={name} aria-disabled={target.is_none().then_some("true")}
                onclick={target.map(|event| seek(event, on_jump))}>{ words }</button>
        }
    };
    let next = events().find(|event| *event > cursor);
    html! {
        <p class="line">
            { button("back", t!("why-back"), events().rfind(|event| *event < cursor)) }
            { button("next", if next.is_some() { t!("why-next") } else { t!("why-follow") }, next.or(events().next())) }
        </p>
    }
}

fn cause(row: &CauseView, entry: bool, cursor: u32, on_jump: &Callback<Command>) -> Html {
    let class = classes!("event", "cause", row.direct.then_some("direct"), (row.event == cursor).then_some("at"));
    let because: Vec<String> = row.because.iter().map(say).collect();
    html! {
        <button key={row.event} {class} tabindex={tab_index(entry)} data-cause={row.event.to_string()}
            aria-current={(row.event == cursor).then_some("step")} onclick={seek(row.event, on_jump)}>
            <time>{ seconds(row.time_us) }</time>
            { draw_event(row.icon, row.look) }
            { draw_headline(&row.headline) }
            { row.is_manual.then(by_hand) }
            <small>{ because.join(" ") }</small>
        </button>
    }
}

fn seek<E>(event: u32, on_jump: &Callback<Command>) -> Callback<E> {
    on_jump.reform(move |_| Command::Seek { event })
}

fn without_panel(without: &CounterfactualView, branch: u32, heading: Html, on_jump: &Callback<Command>) -> Html {
    let is_current = without.branch == branch;
    let id = without.branch;
    let visit = on_jump.reform(move |_| Command::Branch { id });
    let nodes: Vec<String> = without.nodes.iter().map(ToString::to_string).collect();
    let mut passed_over = without.passed_over.join("; ");
    if without.passed_over_hidden > 0 {
        passed_over += &format!("; {}", t!("without-passed-more", n = without.passed_over_hidden));
    }
    html! {
        <section class="asked" aria-labelledby="asked-title" data-without={without.event.to_string()} data-same={without.same.to_string()}>
            { heading }
            <p id="asked-words" data-outcome="">{ say(&without.words) }</p>
            { comparison(without) }
            if !nodes.is_empty() { <p class="cap">{ t!("without-nodes", nodes = nodes.join(&t!("list-between"))) }</p> }
            if !without.passed_over.is_empty() { <p class="cap" data-passed-over="">{ t!("without-passed", acts = passed_over) }</p> }
            <p class="cap">{ if without.cut_short { t!("without-until-short", us = without.until_us) } else { t!("without-until", us = without.until_us) } }</p>
            <button class="btn small" data-visit="" disabled={is_current} onclick={visit}>
                { if is_current { t!("without-here", letter = without.letter.as_str()) } else { t!("without-visit", letter = without.letter.as_str()) } }
            </button>
        </section>
    }
}

/// Compares the run with the one without the fault.
fn comparison(without: &CounterfactualView) -> Html {
    let first = |moment: Option<&MomentView>| match (&without.first, moment) {
        (None, _) => html! { t!("without-none") },
        (Some(_), None) => html! { t!("without-nothing") },
        (Some(_), Some(moment)) => {
            html! { <><time>{ seconds(moment.time_us) }</time>{ " " }<code>{ &moment.label }</code></> }
        }
    };
    let (with, without_it) = without.first.as_ref().map_or((None, None), |it| (it.with.as_ref(), it.without.as_ref()));
    let row = |name: &'static str, words: String, here: Html, there: Html| {
        html! { <tr data-compare={name}><th scope="row">{ words }</th><td>{ here }</td><td>{ there }</td></tr> }
    };
    let count = |n: u32| html! { n };
    let holds = |holds: bool| {
        html! {
            <span class={if holds { "" } else { "lost-ink" }}>{ if holds { t!("property-holds") } else { t!("property-false") } }</span>
        }
    };
    html! {
        <table>
            <thead><tr><td /><th scope="col">{ t!("without-with") }</th><th scope="col">{ t!("without-without") }</th></tr></thead>
            <tbody>
                { row("first", t!("without-first"), first(with), first(without_it)) }
                { row("messages", t!("without-messages"), count(without.with.messages), count(without.without.messages)) }
                { row("lost", t!("without-lost"), count(without.with.lost), count(without.without.lost)) }
                { row("answered", t!("without-answered"), count(without.with.answered), count(without.without.answered)) }
                { for without.properties.iter().map(|one| row("property", say(&one.title), holds(one.with), holds(one.without))) }
            </tbody>
        </table>
    }
}
