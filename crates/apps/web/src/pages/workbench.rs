//! The sandbox's layout: the setup on the left, the stage in the middle, and the inspector on the right.

use quorum_kernel::Text;
use quorum_scene_core::{Caption, Command, Scene, ViewBody, ViolationView, i18n};
use std::rc::Rc;
use yew::{Callback, ContextProvider, Html, Properties, UseStateHandle, component, html, use_state_eq};

use super::panels::{deferred, dialog, events_pane, on_action, open_view, rules_pane, state_pane};
use crate::{
    components::{
        Actions, Crumb, Header, StoryCaption, TimelineView, Transport, departed, draw_dials, draw_trends, headline,
        replaced_toast, toast,
    },
    controls::{has_stage, picture_of},
    hooks::{Session, use_inspected_node, use_keys, use_stable},
    pictures::PictureStage,
    playback::{Frames, Turn},
    primitives::{Deferred, draw_icon},
    route::Route,
    setup::Variant,
    stage::{Cluster, is_crowded, use_moved_keys},
    stage_props::Selection,
    state::{AppAction, AppState, Motion, Pane},
    t,
    views::{Axis, use_axis, view_tabs},
};

#[derive(Properties, PartialEq)]
pub struct WorkbenchProps {
    pub session: Session,
    /// The name of the page.
    pub crumb: Crumb,
    /// The variant that's chosen in the sandbox's form, for searches.
    #[prop_or_default]
    pub variant: Option<Variant>,
    /// The content of the left pane.
    pub children: Html,
}

/// A link to the lesson or the sandbox, for when the run can't be opened.
pub fn fallback_link(lesson: Option<Route>) -> Html {
    let (route, words) = match lesson {
        None => (Route::Sandbox(None), t!("shared-sandbox")),
        Some(route) => (route, t!("shared-lesson")),
    };
    html! { <a class="btn primary" href={route.href()}>{ words }</a> }
}

/// The three panes. A narrow screen shows one at a time.
#[component]
pub fn Workbench(props: &WorkbenchProps) -> Html {
    crate::hooks::use_translation();
    let session = &props.session;
    let state = &session.state;
    let pointed = use_state_eq(|| None::<Selection>);
    let dismissed = use_state_eq(|| None::<Text>);
    let axis = use_axis();
    // The stage would forget these while another view is open.
    let moved_keys = use_moved_keys(session.scene());
    use_keys(session);
    use_inspected_node(session);
    let dispatch = state.dispatcher();
    let on_dialog = use_stable(Callback::from(move |dialog| dispatch.dispatch(AppAction::Open(Some(dialog)))));
    let pane = match state.pane {
        Pane::Lesson | Pane::Code => "lesson",
        Pane::Stage => "stage",
        Pane::Inspector => "inspector",
    };
    html! {
        <ContextProvider<Frames> context={session.frames.clone()}>
            <div class="app" data-pane={pane} data-playing={state.playing.to_string()}>
                <Header crumb={Some(props.crumb.clone())} on_dialog={on_dialog.clone()} />
                <main class="panes">
                <aside class="left" aria-label={t!("setup")}>{ props.children.clone() }</aside>
                <section class="middle" aria-label={t!("stage")}>
                    if let Some(scene) = session.scene() {
                        if let Some(departure) = scene.departure.as_ref().filter(|departure| dismissed.as_ref() != Some(departure)) {
                            { departed(departure, dismiss_departure(&dismissed, departure)) }
                        }
                        <p class="broke-line">{ for broke(&scene, state.playing).map(violation_text) }</p>
                        { stage(session, &scene, &axis, moved_keys, &pointed) }
                    } else if let Some(problem) = &state.problem {
                        <div class="canvas waiting" role="alert"><p>{ i18n::say(&problem.text) }</p>{ fallback_link(None) }</div>
                    } else {
                        <div class="canvas waiting" role="status" data-loading=""><p>{ t!("engine-starting") }</p></div>
                    }
                </section>
                <aside class="inspector" aria-label={t!("inspector")}>
                    if let Some(scene) = session.scene() {
                        { inspector_tabs(session, &scene) }
                        // The answer to a question comes before the rules.
                        if scene.rules.is_some() && scene.why.is_none() {
                            { deferred(session, &scene, rules_pane) }
                        } else {
                            { deferred(session, &scene, state_pane) }
                            { deferred(session, &scene, events_pane) }
                        }
                    }
                </aside>
                </main>
                { tab_bar(session, &[(Pane::Lesson, "bench", t!("setup")), (Pane::Stage, "cluster", t!("stage")), (Pane::Inspector, "inspect", t!("inspector"))]) }
                if let Some(scene) = session.scene() { { live_region(&scene, state) } }
                { dialog(session, None, props.variant.clone(), false, on_dialog).unwrap_or_default() }
            </div>
        </ContextProvider<Frames>>
    }
}

/// Dismisses the message that a replay differs from its recording.
fn dismiss_departure(dismissed: &UseStateHandle<Option<Text>>, words: &Text) -> Callback<()> {
    let (dismissed, words) = (dismissed.clone(), words.clone());
    Callback::from(move |()| dismissed.set(Some(words.clone())))
}

fn stage(
    session: &Session,
    scene: &Rc<Scene>,
    axis: &Axis,
    moved_keys: Vec<String>,
    pointed: &UseStateHandle<Option<Selection>>,
) -> Html {
    let state = &session.state;
    let with = |run: fn(&Session)| {
        let session = session.clone();
        Callback::from(move |()| run(&session))
    };
    let on_jump = {
        let session = session.clone();
        Callback::from(move |command| session.jump(command))
    };
    let on_select = {
        let session = session.clone();
        Callback::from(move |selected| session.select(selected))
    };
    let on_play = {
        let session = session.clone();
        Callback::from(move |playing| session.play(playing))
    };
    let on_speed = {
        let session = session.clone();
        Callback::from(move |speed| session.set_speed(speed))
    };
    let on_manual = {
        let session = session.clone();
        Callback::from(move |on| session.set_manual(on))
    };
    let on_point = {
        let pointed = pointed.clone();
        Callback::from(move |at| pointed.set(at))
    };
    let dismiss = {
        let state = state.clone();
        Callback::from(move |()| state.dispatch(AppAction::Dismiss))
    };
    let seen = {
        let state = state.clone();
        Callback::from(move |()| state.dispatch(AppAction::Replaced(false)))
    };
    let on_view = {
        let session = session.clone();
        Callback::from(move |id| session.view(id))
    };
    let on_why = {
        let session = session.clone();
        Callback::from(move |event| {
            session.ask_about(Command::Why { event });
            // On a narrow screen, the answer is in another pane.
            session.state.dispatch(AppAction::Show(Pane::Inspector));
        })
    };
    let cluster = html! {
        if picture_of(scene).is_some() {
            <PictureStage scene={scene.clone()} selected={state.selected.clone()} on_select={on_select.clone()} on_action={on_action(session)} />
        } else {
            <Cluster scene={scene.clone()} selected={state.selected.clone()} pointed={(**pointed).clone()} moved_keys={moved_keys.clone()}
                motion={state.motion()} {on_select} on_action={on_action(session)} />
        }
    };
    // At high speeds, a small cluster's messages would have arrived by the next frame.
    let turn = (state.motion() == Motion::Story || state.playing && is_crowded(scene)).then_some(Turn::Next);
    let cluster = html! { <Deferred {turn} draw={move |()| cluster.clone()} /> };
    let draw_view = {
        let (session, scene, axis) = (session.clone(), scene.clone(), axis.clone());
        move |()| {
            scene
                .view
                .iter()
                .map(|view| open_view(&session, &scene, view, &axis, &moved_keys, &Callback::noop()))
                .collect::<Html>()
        }
    };
    let timeline = html! { <TimelineView scene={scene.clone()} axis={axis.clone()} on_jump={on_jump.clone()} /> };
    let has_own_caption = scene.view.as_ref().is_some_and(|view| matches!(view.body, ViewBody::SpaceTime(_)));
    let tab = format!("tab-{}", scene.view.as_ref().map_or("cluster", |view| &view.id));
    html! {
        <>
            { view_tabs(scene, &Vec::from_iter(&scene.views), true, &on_view) }
            <div class="canvas" id="view" role="tabpanel" aria-labelledby={tab}>
                if has_stage(scene) { { cluster } } else { <Deferred turn={state.playing.then_some(Turn::Next)} draw={draw_view} /> }
                { toast(state.problem.as_ref(), &dismiss) }
                if state.replaced && state.problem.is_none() { { replaced_toast(&with(Session::reopen), &seen) } }
            </div>
            if !has_own_caption && scene.actions.is_none() {
                <StoryCaption scene={scene.clone()} playing={state.playing} {on_why} />
            }
            if let Some(load) = scene.load.as_ref().filter(|_| has_stage(scene)) {
                <div class="load">{ draw_trends(load) }{ draw_dials(load, on_action(session)) }</div>
            }
            if let Some(actions) = &scene.actions {
                <Actions actions={actions.clone()} hidden={scene.actions_hidden} clock_faults={scene.clock.clock_faults} on_action={on_action(session)} {on_point} />
            }
            <div class="transport">
                <Transport scene={scene.clone()} playing={state.playing} speed={state.speed} {on_play}
                    on_forward={with(Session::forward)} {on_jump} {on_speed} {on_manual} />
                <Deferred draw={move |()| timeline.clone()} />
            </div>
        </>
    }
}

/// The property that the last event violated. `None` while time runs, because the message would disappear too soon to
/// read it.
fn broke(scene: &Scene, playing: bool) -> Option<&ViolationView> {
    scene.broke.as_ref().filter(|_| !playing)
}

pub fn violation_text(broke: &ViolationView) -> String {
    t!("broke-here", property = broke.property.clone(), detail = broke.detail.clone())
}

/// The choice between the run's state and the protocol's rules.
fn inspector_tabs(session: &Session, scene: &Scene) -> Html {
    let tab = |shown: bool, id: &'static str, words: String| {
        let (session, is_open) = (session.clone(), scene.rules.is_some() == shown);
        html! { <button class="btn small" data-inspect={id} aria-pressed={is_open.to_string()} onclick={move |_| session.show_rules(shown)}>{ words }</button> }
    };
    html! {
        if scene.has_rules { <section class="inspector-tabs">{ tab(false, "state", t!("rules-tab-state")) }{ tab(true, "rules", t!("rules")) }</section> }
    }
}

/// The bar at the bottom of a narrow screen, which switches between the panes.
pub fn tab_bar(session: &Session, panes: &[(Pane, &'static str, String)]) -> Html {
    let tab = |(pane, icon, words): &(Pane, &'static str, String)| {
        let (state, pane) = (session.state.clone(), *pane);
        let current = (state.pane == pane).then_some("page");
        html! { <button aria-current={current} onclick={move |_| state.dispatch(AppAction::Show(pane))}>{ draw_icon(icon) }{ words }</button> }
    };
    html! { <nav class="tab-bar narrow-only" aria-label={t!("panes")}>{ for panes.iter().map(tab) }</nav> }
}

/// Tells screen readers the caption. While time runs, only the captions that Play rests for leave time to speak.
fn live_region(scene: &Scene, state: &AppState) -> Html {
    let Caption { lead, detail, rests, continues_beat, .. } = &scene.caption;
    let is_announced = !state.playing || state.motion() == Motion::Story && *rests && !continues_beat;
    let announcement = [headline(lead)].into_iter().chain(detail.iter().map(i18n::say)).collect::<Vec<_>>().join(". ");
    html! { <p class="sr" role="status" aria-live="polite" data-live="">{ if is_announced { announcement.as_str() } else { "" } }</p> }
}
