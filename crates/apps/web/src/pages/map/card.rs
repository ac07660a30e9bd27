//! A lesson on the map: its picture, its title, the learner's progress and medal, and a button to delete the progress.

use quorum_kernel::{Arg, Text};
use quorum_lesson::Summary;
use quorum_text::{ENGLISH, say};
use yew::{
    Callback, Html, NodeRef, Properties, UseStateHandle, classes, component, html, use_effect_with, use_node_ref,
    use_state,
};

use super::plan::{LessonStatus, Stop};
use crate::{
    files::{DeletedProgress, forget_progress, restore_progress},
    platform::{Route, focus_on, use_translation},
    widgets::{draw_icon, draw_medal, draw_picture},
};

/// A large card, on the beginner's path or among the games. A game's card counts the finished levels.
pub fn path_card(stop: &Stop, is_next: bool, is_game: bool) -> Option<Html> {
    let summary = stop.ready()?;
    let (done, all) = (stop.saved.as_ref().map_or(0, |saved| saved.count(&summary.step_ids())), summary.steps.len());
    let has_levels = is_game && !stop.status.is_from_earlier_edition(done, all);
    let repeats_levels = has_levels && matches!(stop.status, LessonStatus::Begun { .. });
    Some(html! {
        <li class={classes!(is_next.then_some("next"))} data-path={stop.id.clone()} lang={summary.in_english.then_some(ENGLISH)}>
            { picture(summary) }
            <h3><a href={Route::Lesson(stop.id.clone()).href()}>{ &summary.title }</a></h3>
            <p class="q">{ &summary.text }</p>
            if has_levels { <p class="meter" style={format!("--done:{done};--all:{all}")}>{ t!("map-levels", done = done, all = all) }</p> }
            if !repeats_levels { { status(stop, summary) } }
        </li>
    })
}

#[derive(Properties, PartialEq)]
pub struct LessonCardProps {
    pub stop: Stop,
    /// The titles of the unfinished lessons that it builds on.
    pub after: Vec<String>,
    /// Whether it's the lesson to do next.
    pub is_next: bool,
    /// Called when the lesson's progress is deleted or restored.
    pub on_change: Callback<()>,
}

#[derive(Default)]
struct Undo {
    /// The deleted progress, so that it can be restored.
    deleted: Option<DeletedProgress>,
    /// How often it was deleted and restored.
    presses: u32,
}

/// A lesson's row in its unit.
#[component]
pub fn LessonCard(props: &LessonCardProps) -> Html {
    use_translation();
    let stop = &props.stop;
    let (undo, button_ref) = (use_state(Undo::default), use_node_ref());
    let button = button_ref.clone();
    // The new button gets the focus, because the one that was pressed is gone.
    use_effect_with(undo.presses, move |presses| {
        if *presses > 0 {
            focus_on(&button);
        }
    });
    let summary = match &stop.summary {
        Ok(summary) => summary,
        Err(why) => return broken(&stop.id, &say(why)),
    };
    let quoted = |title: &String| Arg::from(Text::new("in-quotes").with("words", title.as_str()));
    let after = (!props.after.is_empty())
        .then(|| t!("lesson-after", lessons = props.after.iter().map(quoted).collect::<Arg>()));
    html! {
        <li class={classes!("track", props.is_next.then_some("next"))} data-card={stop.id.clone()} lang={summary.in_english.then_some(ENGLISH)}>
            { picture(summary) }
            <h4><a href={Route::Lesson(stop.id.clone()).href()} title={summary.text.clone()}>{ &summary.title }</a></h4>
            { status(stop, summary) }
            { foot(props, &summary.title, &undo, &button_ref) }
            if let Some(after) = after.filter(|_| stop.status == LessonStatus::Open) { <p class="builds-on">{ after }</p> }
            if let Err(why) = &stop.saved { <p class="note" role="note">{ t!("progress-damaged", why = say(why)) }</p> }
        </li>
    }
}

fn picture(summary: &Summary) -> Html {
    draw_picture(summary.picture.as_deref().unwrap_or("book"))
}

fn status(stop: &Stop, summary: &Summary) -> Html {
    html! {
        <p class="m">{ match stop.status {
            LessonStatus::Begun { step, of } => html! { <b>{ t!("step-of", step = step + 1, of = of) }</b> },
            LessonStatus::Done(medal) => html! { <>{ draw_medal(medal) }<span class="sr">{ t!("lesson-finished") }</span></> },
            LessonStatus::Open | LessonStatus::Unknown => html! { t!("map-minutes", n = summary.minutes, game = u32::from(summary.is_game)) },
        } }</p>
    }
}

/// The button that deletes the progress, or restores it while the page is open.
fn foot(props: &LessonCardProps, title: &str, undo: &UseStateHandle<Undo>, button_ref: &NodeRef) -> Html {
    let has_progress = props.stop.has_progress();
    let undoable = undo.deleted.is_some() && !has_progress;
    let (names, undo, on_change) = (props.stop.stored_names(), undo.clone(), props.on_change.clone());
    let onclick = move |_| {
        let deleted = match undo.deleted.as_ref().filter(|_| undoable).map(restore_progress) {
            Some(Ok(())) => None,
            Some(Err(_)) => return,
            None => Some(names.iter().flat_map(|name| forget_progress(name)).collect()),
        };
        undo.set(Undo { deleted, presses: undo.presses + 1 });
        on_change.emit(());
    };
    let button = (undoable || has_progress).then(|| {
        let (action, words, label) = if undoable {
            ("undo", t!("undo").into(), t!("undo-of", title = title))
        } else {
            ("forget", draw_icon("undo"), t!("forget-of", title = title))
        };
        html! { <button ref={button_ref} class="btn quiet small" data-action={action} aria-label={label.clone()} title={label} {onclick}>{ words }</button> }
    });
    html! { <div class="card-foot"><span role="status">if undoable { { t!("forgotten") } }</span>{ button }</div> }
}

/// The row of a lesson that can't be opened, with the reason.
fn broken(id: &str, why: &str) -> Html {
    html! {
        <li class="track broken" data-card={id.to_owned()}>
            <h4>{ t!("lesson-lost") }</h4>
            <p class="m"><code>{ id }</code></p>
            <p class="note why" role="alert">{ why }</p>
        </li>
    }
}
