//! The layout of every page with a run: a pane for text on the left, the stage in the middle, and the inspector on the
//! right.

use quorum_kernel::Text;
use quorum_scene_core::{Caption, Command, Scene, ViewBody, ViolationView, i18n};
use std::rc::Rc;
use yew::{Callback, ContextProvider, Html, Properties, UseStateHandle, component, html, use_state_eq};

use super::panels::{
    comparisons, deferred, dialog, events_pane, on_action, on_answer, open_view, rules_pane, state_pane,
};
use crate::{
    components::{
        Actions, Comparison, Crumb, Details, Header, LoadPanel, StoryCaption, TimelineView, Transport, column,
        departed, headline, replaced_toast, toast,
    },
    controls::{has_stage, is_game, is_turn, picture_of, puzzle_of},
    game::{FixBar, MoveBar, TurnBar, draw_stakes, rules_button},
    hooks::{LessonFiles, Session, use_inspected_node, use_keys, use_stable},
    pictures::PictureStage,
    playback::{Frames, Turn},
    primitives::{Deferred, draw_icon},
    query::{Layout, use_query},
    route::Route,
    setup::Variant,
    stage::{Bubble, Cluster, is_crowded, use_moved_keys},
    stage_props::Selection,
    state::{AppAction, AppState, Motion, Pane},
    t,
    views::{Axis, open_tabs, use_axis, view_tabs},
};

/// A puzzle with at most this many nodes is drawn larger.
const FEW_NODES: usize = 3;

#[derive(Properties, PartialEq)]
pub struct WorkbenchProps {
    pub session: Session,
    /// The open lesson, or `None` in the sandbox.
    #[prop_or_default]
    pub lesson: Option<LessonFiles>,
    /// The name of the page.
    pub crumb: Crumb,
    /// The name and the icon of the left pane.
    pub left_tab: (String, &'static str),
    /// Whether a narrow screen shows the stage and the left pane together, instead of one at a time.
    #[prop_or_default]
    pub split: bool,
    /// A fourth pane, for code.
    #[prop_or_default]
    pub workshop: Option<Html>,
    /// Notes for the stage.
    #[prop_or_default]
    pub notes: Vec<Bubble>,
    /// A puzzle's goal, and the outcome of an attempt.
    #[prop_or_default]
    pub game: (Html, Html),
    /// The variant that's chosen in the sandbox's form, for searches.
    #[prop_or_default]
    pub variant: Option<Variant>,
    /// A link to show if the run can't be opened.
    #[prop_or_default]
    pub fallback: Option<Html>,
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

/// The three panes. A narrow screen shows one at a time, or the stage with one of the others below it.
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
    let has_header = use_query().layout != Layout::Preview;
    let layout = use_query().layout.name().filter(|_| props.lesson.is_some());
    let exit =
        layout.and(props.lesson.as_ref()).map(|files| files.route().href() + &files.query(session.step_id()).suffix());
    let dispatch = state.dispatcher();
    let on_dialog = use_stable(Callback::from(move |dialog| dispatch.dispatch(AppAction::Open(Some(dialog)))));
    let pane = match state.pane {
        Pane::Lesson => "lesson",
        Pane::Code => "code",
        Pane::Stage => "stage",
        Pane::Inspector => "inspector",
    };
    let compared = session.scene().and_then(|scene| (!comparisons(&scene).is_empty()).then_some("true"));
    let game = session
        .scene()
        .filter(|scene| is_game(scene))
        .map(|scene| if scene.nodes.len() <= FEW_NODES { "few" } else { "many" });
    html! {
        <ContextProvider<Frames> context={session.frames.clone()}>
            <div class="app" data-layout={layout} data-game={game} data-compared={compared} data-details={state.shows_details().to_string()} data-pane={pane} data-split={props.split.to_string()} data-playing={state.playing.to_string()}>
                if has_header { <Header crumb={Some(props.crumb.clone())} on_dialog={on_dialog.clone()} {exit} /> } else { <p class="top">{ t!("editor-preview-about") }</p> }
                <main class="panes">
                <aside class="left" aria-label={props.left_tab.0.clone()}>{ props.children.clone() }</aside>
                { for props.workshop.clone() }
                <section class="middle" aria-label={t!("stage")}>
                    if let Some(scene) = session.scene() {
                        if let Some(departure) = scene.departure.as_ref().filter(|departure| dismissed.as_ref() != Some(departure)) {
                            { departed(departure, dismiss_departure(&dismissed, departure)) }
                        }
                        <p class="broke-line">{ for broke(&scene, state.playing).map(violation_text) }</p>
                        { props.game.0.clone() }
                        { draw_stakes(&scene) }
                        { stage(props, &scene, &axis, moved_keys, &pointed) }
                    } else if let Some(problem) = &state.problem {
                        <div class="canvas waiting" role="alert"><p>{ i18n::say(&problem.text) }</p>{ for props.fallback.clone() }</div>
                    } else {
                        <div class="canvas waiting" role="status" data-loading=""><p>{ t!("engine-starting") }</p></div>
                    }
                </section>
                <aside class="inspector" aria-label={t!("inspector")}>
                    if let Some(scene) = session.scene().filter(|_| state.shows_inspector()) {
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
                if !props.split { { tab_bar(session, &props.left_tab, props.workshop.is_some()) } }
                if let Some(scene) = session.scene() { { live_region(&scene, state) } }
                { dialog(session, props.lesson.clone(), props.variant.clone(), layout == Layout::Lecture.name(), on_dialog).unwrap_or_default() }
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
    WorkbenchProps { session, notes, game: (_, outcome), .. }: &WorkbenchProps,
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
    let on_details = {
        let session = session.clone();
        Callback::from(move |shown| session.show_details(shown))
    };
    // Compared runs need the space of the details.
    let details = (scene.lesson.is_some() && comparisons(scene).is_empty()).then(|| Details {
        beside: state.shows_details(),
        below: state.pane == Pane::Inspector,
        wanted: state.wants_details(),
    });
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
            <PictureStage scene={scene.clone()} selected={state.selected.clone()} motion={state.motion()} on_select={on_select.clone()}
                on_action={on_action(session)} on_answer={on_answer(session)} on_release={with(Session::release)} />
        } else {
            <Cluster scene={scene.clone()} selected={state.selected.clone()} pointed={(**pointed).clone()} notes={notes.clone()} moved_keys={moved_keys.clone()}
                motion={state.motion()} {on_select} on_action={on_action(session)} on_answer={on_answer(session)} on_release={with(Session::release)} />
        }
    };
    // At high speeds, a small cluster's messages would have arrived by the next frame.
    let turn = (state.motion() == Motion::Story || state.playing && is_crowded(scene)).then_some(Turn::Next);
    let cluster = html! { <Deferred {turn} draw={move |()| cluster.clone()} /> };
    let draw_view = {
        let (session, scene, axis) = (session.clone(), scene.clone(), axis.clone());
        move |()| scene.view.iter().map(|view| open_view(&session, &scene, view, &axis, &moved_keys)).collect::<Html>()
    };
    let timeline = html! { <TimelineView scene={scene.clone()} axis={axis.clone()} on_jump={on_jump.clone()} /> };
    let has_own_caption = scene.view.as_ref().is_some_and(|view| matches!(view.body, ViewBody::SpaceTime(_)));
    let has_caption = !has_own_caption && scene.lesson.as_ref().is_none_or(|lesson| !lesson.real_time);
    let tools = html! {
        if details.is_some() {
            { rules_button(session) }
            <button class="icon-btn tools" data-action="tools" aria-label={t!("moves-tools")} title={t!("moves-tools")} onclick={on_details.reform(|_| true)}>{ draw_icon("inspect") }</button>
        }
    };
    let views = open_tabs(scene, state.shows_details());
    let tab = (!views.is_empty()).then(|| format!("tab-{}", scene.view.as_ref().map_or("cluster", |view| &view.id)));
    html! {
        <>
            { view_tabs(scene, &views, &on_view) }
            <div class="canvas" id="view" role={tab.is_some().then_some("tabpanel")} aria-labelledby={tab}>
                if !has_stage(scene) { <Deferred turn={state.playing.then_some(Turn::Next)} draw={draw_view} /> } else if comparisons(scene).is_empty() || scene.view.is_some() { { cluster } } else {
                    <div class="compared">
                        { column(scene, state.playing, cluster) }
                        { for comparisons(scene).iter().enumerate().map(|(index, scenario)| html! {
                            <Comparison key={scenario.protocol.clone()} {index} leader={session.clone()} scene={scene.clone()} scenario={scenario.clone()} />
                        }) }
                    </div>
                }
                { toast(state.problem.as_ref(), &dismiss) }
                if state.replaced && state.problem.is_none() { { replaced_toast(&with(Session::reopen), &seen) } }
            </div>
            if has_caption && scene.actions.is_none() && comparisons(scene).is_empty() {
                <StoryCaption scene={scene.clone()} playing={state.playing} {on_why} />
            }
            if let Some(load) = scene.load.clone().filter(|_| has_stage(scene)) {
                <LoadPanel {load} on_action={on_action(session)} />
            }
            if let Some(actions) = &scene.actions {
                <Actions actions={actions.clone()} hidden={scene.actions_hidden} clock_faults={scene.clock.clock_faults} on_action={on_action(session)} {on_point} />
            }
            if puzzle_of(scene).is_some() {
                <MoveBar session={session.clone()} {tools}>{ outcome.clone() }</MoveBar>
            } else if is_turn(scene) {
                <TurnBar session={session.clone()} {tools} />
            } else if is_game(scene) {
                <FixBar session={session.clone()} {tools} />
            }
            <div class="transport">
                <Transport scene={scene.clone()} playing={state.playing} speed={state.speed} {on_play}
                    on_forward={with(Session::forward)} {on_jump} {on_speed} {on_manual} {details} {on_details} />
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

fn violation_text(broke: &ViolationView) -> String {
    t!("broke-here", property = broke.property.clone(), detail = broke.detail.clone())
}

/// The choice between the run's state and the protocol's rules. On a narrow screen, it also leads back to the lesson.
fn inspector_tabs(session: &Session, scene: &Scene) -> Html {
    let tab = |shown: bool, id: &'static str, words: String| {
        let (session, is_open) = (session.clone(), scene.rules.is_some() == shown);
        html! { <button class="btn small" data-inspect={id} aria-pressed={is_open.to_string()} onclick={move |_| session.show_rules(shown)}>{ words }</button> }
    };
    let back = {
        let session = session.clone();
        move |_| session.show_details(false)
    };
    html! {
        if scene.has_rules || scene.lesson.is_some() {
            <section class={yew::classes!("inspector-tabs", (!scene.has_rules).then_some("narrow-only"))}>
                if scene.lesson.is_some() {
                    <span class="narrow-only"><button class="btn small" onclick={back}>{ draw_icon("chevron-left") }{ t!("details-back") }</button></span>
                }
                if scene.has_rules { { tab(false, "state", t!("rules-tab-state")) }{ tab(true, "rules", t!("rules")) } }
            </section>
        }
    }
}

/// The bar at the bottom of a narrow screen, which switches between the panes.
fn tab_bar(session: &Session, left: &(String, &'static str), has_code: bool) -> Html {
    let tab = |pane: Pane, icon: &'static str, words: String| {
        let state = session.state.clone();
        let current = (state.pane == pane).then_some("page");
        html! {
            <button aria-current={current} onclick={move |_| state.dispatch(AppAction::Show(pane))}>{ draw_icon(icon) }{ words }</button>
        }
    };
    html! {
        <nav class="tab-bar narrow-only" aria-label={t!("panes")}>
            { tab(Pane::Lesson, left.1, left.0.clone()) }
            if has_code { { tab(Pane::Code, "client", t!("code")) } }
            { tab(Pane::Stage, "cluster", t!("stage")) }
            { tab(Pane::Inspector, "inspect", t!("inspector")) }
        </nav>
    }
}

/// Tells screen readers the caption. While time runs, only the captions that Play rests for leave time to speak.
fn live_region(scene: &Scene, state: &AppState) -> Html {
    let Caption { lead, detail, rests, continues_beat, .. } = &scene.caption;
    let is_setup = scene.lesson.as_ref().is_some_and(|lesson| lesson.at_start);
    let is_announced = !is_setup && (!state.playing || state.motion() == Motion::Story && *rests && !continues_beat);
    let announcement = [headline(lead)].into_iter().chain(detail.iter().map(i18n::say)).collect::<Vec<_>>().join(". ");
    html! { <p class="sr" role="status" aria-live="polite" data-live="">{ if is_announced { announcement.as_str() } else { "" } }</p> }
}
