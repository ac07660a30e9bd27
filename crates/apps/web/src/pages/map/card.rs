//! A lesson's card on the map: its title, its duration, the learner's progress, and a button to delete the progress.

use quorum_kernel::{Arg, Text};
use quorum_lesson_core::{SavedProgress, Summary};
use quorum_scene_core::i18n::{ENGLISH, say};
use web_sys::HtmlElement;
use yew::{
    Callback, Html, NodeRef, Properties, UseStateHandle, classes, component, html, use_effect_with, use_node_ref,
    use_state_eq,
};

use super::{LessonStatus, Stop};
use crate::{
    components::draw_icon,
    hooks::{DeletedProgress, Loaded, forget_progress, restore_progress, use_translation},
    route::Route,
    t,
};

#[derive(Properties, PartialEq)]
pub struct LessonCardProps {
    pub stop: Stop,
    /// The titles of the lessons that it builds on.
    pub after: Vec<String>,
    /// Whether lines on the map already show them all.
    pub drawn: bool,
    /// The label of the lesson to do next, such as “Start here”.
    pub tag: Option<String>,
    /// Called when the lesson's progress is deleted or restored.
    pub on_change: Callback<()>,
    /// The lesson's position in the plan.
    pub at: usize,
    /// Called with that position when the card gets the pointer or the focus, and with `None` when it loses them.
    pub on_point: Callback<Option<usize>>,
}

#[component]
pub fn LessonCard(props: &LessonCardProps) -> Html {
    use_translation();
    let stop = &props.stop;
    // The deleted progress, so that it can be restored. `turns` counts how often it was deleted and restored.
    let forgotten = use_state_eq(|| None::<DeletedProgress>);
    let button_ref = use_node_ref();
    let turns = use_state_eq(|| 0_u32);
    use_focus_on_turn(*turns, button_ref.clone());
    let style = format!("--column:{};--row:{}", stop.spot.column + 1, stop.spot.row + 1);
    let summary = match &stop.summary {
        Loaded::Ready(summary) => summary,
        Loaded::Loading => {
            return html! {
                <li class="track waiting" {style} data-card={stop.id.clone()}>
                    <h4>{ &stop.id }</h4>
                    <p class="sr" role="status">{ t!("lesson-loading") }</p>
                </li>
            };
        }
        Loaded::Failed(why) => return broken(&stop.id, style, &say(why)),
    };
    let foot = foot(props, &summary.title, &forgotten, &turns, &button_ref);
    let class = match stop.status {
        LessonStatus::Done => "done",
        LessonStatus::Begun(_) => "begun",
        LessonStatus::Open | LessonStatus::Unknown => "",
    };
    let point = |here: bool| {
        let at = here.then_some(props.at);
        props.on_point.reform(move |()| at)
    };
    html! {
        <li class={classes!("track", class, props.tag.as_ref().map(|_| "next"))} {style} data-card={stop.id.clone()}
            lang={summary.in_english.then_some(ENGLISH)}
            onmouseenter={point(true).reform(|_| ())} onmouseleave={point(false).reform(|_| ())}
            onfocusin={point(true).reform(|_| ())} onfocusout={point(false).reform(|_| ())}>
            if let Some(tag) = &props.tag { <span class="tag">{ tag }</span> }
            { about(stop, summary, props) }
            if let Err(why) = &stop.saved {
                <p class="note" role="note">{ t!("progress-damaged", why = say(why)) }</p>
            }
            { foot }
        </li>
    }
}

/// The button that deletes the progress, or restores it while the page is open.
fn foot(
    props: &LessonCardProps,
    title: &str,
    forgotten: &UseStateHandle<Option<DeletedProgress>>,
    turns: &UseStateHandle<u32>,
    button_ref: &NodeRef,
) -> Html {
    let id = props.stop.id.clone();
    let turn = {
        let (turns, on_change) = (turns.clone(), props.on_change.clone());
        move || {
            turns.set(*turns + 1);
            on_change.emit(());
        }
    };
    let forget = {
        let (forgotten, id, turn) = (forgotten.clone(), id.clone(), turn.clone());
        Callback::from(move |()| {
            forgotten.set(Some(forget_progress(&id)));
            turn();
        })
    };
    let undo = {
        let forgotten = forgotten.clone();
        Callback::from(move |()| {
            let restored = forgotten.as_ref().is_some_and(|deleted| restore_progress(deleted).is_ok());
            if restored {
                forgotten.set(None);
                turn();
            }
        })
    };
    let nothing_done = props.stop.saved.as_ref().is_ok_and(SavedProgress::is_empty);
    let undoable = forgotten.is_some() && nothing_done;
    html! {
        <div class="card-foot">
            <span role="status">if undoable { { t!("forgotten") } }</span>
            if undoable {
                { button(button_ref, "undo", t!("undo"), t!("undo-of", title = title), &undo) }
            } else if props.stop.saved.as_ref().is_ok_and(|saved| !saved.is_empty()) {
                { button(button_ref, "forget", t!("forget"), t!("forget-of", title = title), &forget) }
            }
        </div>
    }
}

fn about(stop: &Stop, summary: &Summary, props: &LessonCardProps) -> Html {
    let after = &props.after;
    let steps = summary.step_ids();
    let status = match stop.status {
        LessonStatus::Begun(step) => t!("continue-at", step = step + 1, of = steps.len()),
        LessonStatus::Done => t!("lesson-finished"),
        LessonStatus::Open | LessonStatus::Unknown => t!("not-started"),
    };
    let mark = |(place, step): (usize, &&str)| {
        let class = match stop.status {
            LessonStatus::Begun(open) if open == place => "n",
            _ if stop.saved.as_ref().is_ok_and(|saved| saved.has(step)) => "d",
            _ => "",
        };
        html! { <i {class} /> }
    };
    let id = |part: &str| format!("{part}-of-{}", stop.id);
    let builds_on: Vec<Arg> =
        after.iter().map(|title| Arg::from(Text::new("in-quotes").with("words", title.as_str()))).collect();
    html! {
        <>
            <h4>
                <a href={Route::Lesson(stop.id.clone()).href()} aria-describedby={["q", "after", "m"].map(id).join(" ")}>{ &summary.title }</a>
            </h4>
            <p class="q" id={id("q")}>{ &summary.text }</p>
            <p class={classes!("after", props.drawn.then_some("drawn"))} id={id("after")}>if !after.is_empty() { { t!("lesson-after", lessons = builds_on) } }</p>
            if matches!(stop.status, LessonStatus::Begun(_)) {
                <div class="prog" aria-hidden="true">{ for steps.iter().enumerate().map(mark) }</div>
            }
            <p class="m" id={id("m")}>
                <span>{ t!("minutes", n = summary.minutes) }</span>
                <b>if stop.status == LessonStatus::Done { { draw_icon("check") } }{ status }</b>
            </p>
        </>
    }
}

/// The card of a lesson that can't be opened, with the reason.
fn broken(id: &str, style: String, why: &str) -> Html {
    html! {
        <li class="track broken" {style} data-card={id.to_owned()}>
            <h4>{ draw_icon("drop") }{ t!("lesson-lost") }</h4>
            <p class="why" role="alert">{ why }</p>
            <p class="m"><code>{ id }</code></p>
        </li>
    }
}

fn button(place: &NodeRef, action: &'static str, words: String, spoken: String, then: &Callback<()>) -> Html {
    html! {
        <button ref={place} class="btn quiet small" data-action={action} aria-label={spoken} onclick={then.reform(|_| ())}>
            { words }
        </button>
    }
}

/// Moves the focus to the new button, because the one that was pressed is gone.
#[yew::hook]
fn use_focus_on_turn(turns: u32, button: NodeRef) {
    use_effect_with(turns, move |turns| {
        if let Some(button) = button.cast::<HtmlElement>().filter(|_| *turns > 0) {
            let _unfocused = button.focus();
        }
    });
}
