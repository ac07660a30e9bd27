//! The details of a run, which a page shows on request: its views, rules, state and events, and its dialogs.

use std::rc::Rc;

use quorum_kernel::NodeId;
use quorum_scene_core::{Command, OpenView, Scene, ViewBody, ViolationView, i18n};
use yew::{Callback, Html, html};

use crate::{
    components::{
        Events, Explanations, Rules, Share, fault_list, help_dialog, inspector, keys_dialog, meter_row, property_list,
    },
    editor::CaptureDialog,
    hooks::{LessonFiles, Session},
    primitives::{Deferred, Styled, draw_icon},
    route::Route,
    search::{SearchDialog, search_status},
    setup::Variant,
    state::{AppAction, Dialog, Pane},
    t,
    teach::{CheckDialog, TeachDialog},
    views::{Axis, Lanes, RingView, SpaceTimeView, board, chart, consistency, is_simple_ring, simple_ring},
};

/// The open dialog.
pub fn dialog(
    session: &Session,
    lesson: Option<LessonFiles>,
    variant: Option<Variant>,
    is_lecture: bool,
    on_dialog: Callback<Dialog>,
) -> Option<Html> {
    let open = session.state.dialog?;
    let (session, dispatch) = (session.clone(), session.state.dispatcher());
    let on_close = Callback::from(move |()| dispatch.dispatch(AppAction::Open(None)));
    Some(match open {
        Dialog::Keys => keys_dialog(is_lecture, &on_close),
        Dialog::Help => help_dialog(&on_close),
        Dialog::Search | Dialog::Ask => {
            html! { <SearchDialog scene={session.scene()?} session={session.clone()} {variant} has_goal={open == Dialog::Ask} {on_close} /> }
        }
        Dialog::Share => html! { <Share {session} {lesson} {on_close} /> },
        Dialog::Teach => html! { <TeachDialog {lesson} step={session.step_id()} {on_dialog} {on_close} /> },
        Dialog::Check => html! { <CheckDialog bundle={lesson?.bundle} {on_close} /> },
        Dialog::Capture => html! { <CaptureDialog {session} {on_close} /> },
        // The lesson's page draws these.
        Dialog::HandIn | Dialog::Challenge => return None,
    })
}

/// The view that's open instead of the cluster: its description, its findings and its content.
pub fn open_view(
    session: &Session,
    scene: &Rc<Scene>,
    view: &OpenView,
    axis: &Axis,
    moved_keys: &[String],
    on_answer: &Callback<NodeId>,
) -> Html {
    html! {
        <div class="view-panel" tabindex="0" data-open-view={view.id.clone()}>
            <p class="about">{ i18n::say(&view.about) }</p>
            { for view.findings.iter().map(|finding| html! {
                <p class={if finding.faulty { "finding faulty" } else { "finding" }}>
                    { draw_icon(if finding.faulty { "drop" } else { "check" }) }<span>{ i18n::say(&finding.words) }</span>
                </p>
            }) }
            { match &view.body {
                ViewBody::SpaceTime(diagram) => html! {
                    <Styled file="diagram.css"><SpaceTimeView session={session.clone()} scene={scene.clone()} diagram={diagram.clone()} /></Styled>
                },
                ViewBody::Lanes(lanes) => html! { <Lanes scene={scene.clone()} lanes={lanes.clone()} axis={axis.clone()} motion={session.state.motion()} /> },
                ViewBody::Board(table) => board(scene, table),
                ViewBody::Ring(ring) => html! {
                    <Styled file="ring.css">
                        if !session.state.shows_details() && is_simple_ring(ring) {
                            { simple_ring(scene, ring, moved_keys, on_answer) }
                        } else {
                            <RingView ring={ring.clone()} />
                        }
                    </Styled>
                },
                ViewBody::Chart(bars) => chart(bars),
                ViewBody::Picture(_) => unreachable!("a picture takes the place of the cluster"),
            } }
            { consistency(&view.models) }
        </div>
    }
}

pub fn on_action(session: &Session) -> Callback<String> {
    let session = session.clone();
    Callback::from(move |label| session.act(label))
}

fn on_ask(session: &Session) -> Callback<Command> {
    let session = session.clone();
    Callback::from(move |command| session.ask_about(command))
}

pub fn deferred(session: &Session, scene: &Rc<Scene>, draw: fn(&Session, &Rc<Scene>) -> Html) -> Html {
    let (session, scene) = (session.clone(), scene.clone());
    html! { <Deferred draw={Callback::from(move |()| draw(&session, &scene))} /> }
}

pub fn rules_pane(session: &Session, scene: &Rc<Scene>) -> Html {
    let (paused, playing) = (session.clone(), session.state.playing);
    let on_pause = Callback::from(move |()| paused.play(false));
    html! { if let Some(sheet) = scene.rules.clone() { <Rules protocol={scene.protocol.clone()} {sheet} {playing} {on_pause} /> } }
}

/// The inspector's upper half: a node's state, the faults and the properties.
pub fn state_pane(session: &Session, scene: &Rc<Scene>) -> Html {
    let on_inspect = {
        let session = session.clone();
        Callback::from(move |node| session.inspect(node))
    };
    html! {
        <div class="inspector-state" data-explaining={scene.why.is_some().to_string()}>
            if scene.lesson.is_some() && session.search.step().is_none() { { search_status(session, scene) } }
            { inspector(scene, &on_inspect, &on_action(session)) }
            { fault_list(scene, &on_action(session)) }
            { deferred(session, scene, properties) }
            if scene.scenario.program.is_none() { { search_button(session) } }
        </div>
    }
}

fn properties(session: &Session, scene: &Rc<Scene>) -> Html {
    property_list(&scene.properties, &on_ask(session).reform(|property| Command::WhyFalse { property }))
}

/// The inspector's lower half: answers to questions, the events and their cost.
pub fn events_pane(session: &Session, scene: &Rc<Scene>) -> Html {
    let on_seek = {
        let session = session.clone();
        Callback::from(move |event| session.jump(Command::Seek { event }))
    };
    let on_jump = {
        let session = session.clone();
        Callback::from(move |command| session.jump(command))
    };
    let on_close = on_ask(session).reform(|()| Command::DismissExplanation);
    html! {
        <>
            <Explanations scene={scene.clone()} {on_jump} {on_close} />
            // A learner who only asked why doesn't need the labels of all events.
            if session.state.wants_details() {
                <Events scene={scene.clone()} motion={session.state.motion()} {on_seek} on_action={on_action(session)} on_ask={on_ask(session)} />
                { deferred(session, scene, |_, scene| meter_row(&scene.meters)) }
            }
        </>
    }
}

/// The button that opens the search for violations.
fn search_button(session: &Session) -> Html {
    let state = session.state.clone();
    let onclick = move |_| state.dispatch(AppAction::Open(Some(Dialog::Search)));
    html! {
        <section>
            <button class="btn small" data-action="search" {onclick}>{ draw_icon("search") }{ t!("search-open") }</button>
        </section>
    }
}

/// A link to the lesson or the sandbox, for when the run can't be opened.
pub fn fallback_link(lesson: Option<Route>) -> Html {
    let (route, words) = match lesson {
        None => (Route::Sandbox(None), t!("shared-sandbox")),
        Some(route) => (route, t!("shared-lesson")),
    };
    html! { <a class="btn primary" href={route.href()}>{ words }</a> }
}

pub fn violation_text(broke: &ViolationView) -> String {
    t!("broke-here", property = broke.property.clone(), detail = broke.detail.clone())
}

/// The bar at the bottom of a narrow screen, which switches between a lab's panes.
pub fn tab_bar(session: &Session, panes: &[(Pane, &'static str, String)]) -> Html {
    let tab = |(pane, icon, words): &(Pane, &'static str, String)| {
        let (state, pane) = (session.state.clone(), *pane);
        let current = (state.pane == pane).then_some("page");
        html! { <button aria-current={current} onclick={move |_| state.dispatch(AppAction::Show(pane))}>{ draw_icon(icon) }{ words }</button> }
    };
    html! { <nav class="tab-bar narrow-only" aria-label={t!("panes")}>{ for panes.iter().map(tab) }</nav> }
}
