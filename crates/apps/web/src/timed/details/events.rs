//! The event list: what has happened, and what can happen next.

use quorum_scene::{CausalRole, Command, EventView, NextView, Scene};
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget, FocusEvent, MouseEvent};
use yew::{Callback, Html, Properties, UseStateHandle, component, html, use_effect_with, use_node_ref, use_state_eq};

use crate::{
    platform::{arrow_keys, field_value, set_state, use_stable},
    timed::{
        run::{Motion, RunProps, Session, allowed_actions_text, allows},
        widgets::{draw_headline, headline},
    },
    widgets::{draw_event, draw_icon},
};

/// While Play runs, the list keeps scrolling to the cursor, so only the latest events can be seen.
const ROWS_IN_STORY: usize = 30;
const ROWS_WHEN_FAST: usize = 8;

/// The event list, latest first, with a filter.
#[component]
pub fn Events(RunProps { session, scene }: &RunProps) -> Html {
    crate::platform::use_translation();
    let is_fast = session.state.motion() == Motion::Fast;
    // In manual mode, the list of actions already shows the events that are due. At high speeds, they can't be clicked.
    let due = if scene.actions.is_some() || is_fast { &[] } else { &scene.next[..] };
    let filter = use_state_eq(String::new);
    // The rows with the pointer and with the focus. They show the buttons for questions, and so does the row at the
    // cursor.
    let (pointed, focused) = (use_state_eq(|| None::<u32>), use_state_eq(|| None::<u32>));
    let list = use_node_ref();
    let at = scene.events.iter().rfind(|event| event.at_cursor).map_or(0, |event| event.index);
    let scrolled = list.clone();
    use_effect_with((at, due.len()), move |_| crate::platform::browser::keep_in_view(scrolled.get(), ".at"));
    // Most rows stay the same after an event, and are then not rendered again.
    let on_seek = use_stable(session.callback(|session, event| session.jump(Command::Seek { event })));
    let on_ask = use_stable(session.callback(Session::ask_about));
    let needle = filter.to_lowercase();
    let passes = |label: &str| needle.is_empty() || label.to_lowercase().contains(&needle);
    let next: Vec<_> = due.iter().filter(|next| passes(&next.label)).collect();
    let events = scene.events.iter().filter(|event| !(is_fast && event.ahead));
    let events: Vec<_> = events.filter(|event| passes(&event.label) || passes(&headline(&event.headline))).collect();
    let rows = match session.state.motion() {
        Motion::Paused => events.len(),
        Motion::Story => ROWS_IN_STORY,
        Motion::Fast => ROWS_WHEN_FAST,
    };
    let nothing = next.is_empty() && events.is_empty();
    // Tab enters the list at the cursor. If the filter hides that row, it enters at the nearest one.
    let at_cursor = events.iter().find(|event| event.at_cursor).map(|event| event.index);
    let soonest = next.first().filter(|_| at_cursor.is_none()).map(|next| next.label.clone());
    let latest = events.last().filter(|_| soonest.is_none()).map(|event| event.index);
    let entry = at_cursor.or(latest);
    let shows_past = events.iter().any(|event| event.causal_role.is_some());
    // One listener for all rows: there are more than a hundred, and they change with every event.
    html! {
        <section class="log" aria-labelledby="events-title">
            <h2>
                <span id="events-title">{ t!("events-title") }</span>
                { filter_field(&filter, t!("filter-events")) }
            </h2>
            <div class={if shows_past { "events asking" } else { "events" }} ref={&list} onkeydown={arrow_keys(&list, ".event")}
                onmouseover={set_state(&pointed).reform(|event: MouseEvent| row_of(event.target()))}
                onfocusin={set_state(&focused).reform(|event: FocusEvent| row_of(event.target()))}>
                if !next.is_empty() {
                    <p class="cap">{ t!("can-happen-next", shown = due.len(),
                        all = due.len() + scene.next_hidden as usize) }</p>
                }
                <>{ for next.iter().rev().map(|next| next_row(session, scene, next, soonest.as_ref() == Some(&next.label))) }</>
                <>{ for events.iter().rev().take(rows).zip(0..).map(|(event, row)| {
                    // If all rows change anyway, reusing their elements is cheaper than replacing them.
                    let key = if is_fast { row } else { event.index };
                    let is = |other: Option<u32>| other == Some(event.index);
                    html! {
                        <EventRow {key} event={(*event).clone()} entry={is(entry)} pointed={is(*pointed)} focused={is(*focused)}
                            on_seek={on_seek.clone()} on_ask={on_ask.clone()} />
                    }
                }) }</>
                if nothing { <p class="cap">{ if needle.is_empty() { t!("no-events") } else { t!("no-match") } }</p> }
            </div>
        </section>
    }
}

pub fn seconds(us: u64) -> String {
    format!("{}.{:03}", us / 1_000_000, us % 1_000_000 / 1000)
}

/// The `tabindex` of a row. Tab stops at one row only, and the arrow keys move between the rows.
pub fn tab_index(entry: bool) -> &'static str {
    if entry { "0" } else { "-1" }
}

/// The field that filters a list.
pub fn filter_field(filter: &UseStateHandle<String>, label: String) -> Html {
    let oninput = set_state(filter).reform(field_value);
    html! {
        <label class="filter">
            { draw_icon("search") }
            <input type="search" data-filter="" placeholder={t!("filter")} aria-label={label} value={(**filter).clone()} {oninput} />
        </label>
    }
}

/// The mark of an event that the reader has caused.
pub fn by_hand() -> Html {
    html! { <span class="hand" title={t!("by-hand")}>{ draw_icon("hand") }<span class="sr">{ t!("by-hand") }</span></span> }
}

fn next_row(session: &Session, scene: &Scene, next: &NextView, entry: bool) -> Html {
    // Why the lesson's step doesn't allow it.
    let barred = scene.allowed_verbs().filter(|allowed| !allows(Some(allowed), &next.label)).map(allowed_actions_text);
    let label = next.label.clone();
    let action = session.callback(Session::act).reform(move |_| label.clone());
    html! {
        <button key={next.label.clone()} class="event next" tabindex={tab_index(entry)} data-next={next.label.clone()}
            aria-disabled={barred.is_some().then_some("true")} title={barred.clone().unwrap_or_else(|| t!("happen-now"))} onclick={action}>
            <time>{ seconds(next.time_us) }</time>
            { draw_event(next.icon, next.look) }
            <span class="label">{ &next.label }</span>
            if barred.is_none() { <span class="go">{ t!("now") }</span> }
        </button>
    }
}

#[derive(Properties, PartialEq)]
struct EventRowProps {
    event: EventView,
    /// Whether Tab enters the list here.
    entry: bool,
    pointed: bool,
    focused: bool,
    on_seek: Callback<u32>,
    on_ask: Callback<Command>,
}

/// The row of an event. It shows the buttons for questions if it has the pointer, the focus or the cursor.
#[component]
fn EventRow(props: &EventRowProps) -> Html {
    crate::platform::use_translation();
    let &EventRowProps { ref event, entry, pointed, focused, ref on_seek, ref on_ask } = props;
    let index = event.index;
    let (causal_role, role_words) = match event.causal_role {
        Some(CausalRole::Effect) => (" effect", Some(t!("cause-role-effect"))),
        Some(CausalRole::Direct) => (" related direct", Some(t!("cause-role-direct"))),
        Some(CausalRole::Past) => (" related", Some(t!("cause-role-past"))),
        None => ("", None),
    };
    let class = match (event.at_cursor, event.ahead) {
        (true, _) => "event at",
        (false, true) => "event ahead",
        (false, false) => "event",
    };
    html! {
        <div class={format!("event-row{causal_role}")} data-row={index.to_string()}>
            <button {class} tabindex={tab_index(entry)}
                data-event={index.to_string()} aria-current={event.at_cursor.then_some("step")} onclick={on_seek.reform(move |_| index)}>
                <time>{ seconds(event.time_us) }</time>
                { draw_event(event.icon, event.look) }
                <span class="event-text">{ draw_headline(&event.headline) }<span class="label">{ &event.label }</span></span>
                { event.is_manual.then(by_hand) }
                if let Some(words) = role_words { <span class="sr">{ words }</span> }
            </button>
            if pointed || focused || event.at_cursor { { question_buttons(event, focused, on_ask) } }
        </div>
    }
}

/// The index of the event whose row contains this element.
fn row_of(target: Option<EventTarget>) -> Option<u32> {
    let row = target?.dyn_into::<Element>().ok()?.closest("[data-row]").ok().flatten()?;
    row.get_attribute("data-row")?.parse().ok()
}

/// The buttons for questions about an event. Tab only stops at them if their row has the focus.
fn question_buttons(event: &EventView, in_focus: bool, on_ask: &Callback<Command>) -> Html {
    let index = event.index;
    let ask = |name: &'static str, words: String, description: String, command: Command| {
        html! {
            <button key={name} class="ask-btn" tabindex={tab_index(in_focus)} data-ask={name} aria-label={description.clone()} title={description}
                onclick={on_ask.reform(move |_| command.clone())}>{ words }</button>
        }
    };
    html! {
        <span class="asks">
            if event.fault {
                { ask("without", t!("ask-without-short"), t!("ask-without", label = event.label.as_str()),
                    Command::Without { event: index }) }
            }
            { ask("why", t!("ask-why"), t!("ask-why-of", label = event.label.as_str()), Command::Why { event: index }) }
        </span>
    }
}
