//! A lesson on one screen: the stage, one narrator, and the moves. Everything else is in a drawer or a menu.

mod attempt;
mod buttons;
mod drawer;
mod moves;
mod narrator;
mod player;
mod script;
mod step;
mod thoughts;

use std::rc::Rc;

use quorum_lesson_core::{SavedProgress, Term, prose::Prose};
use quorum_scene_core::{Command, Text, i18n::say};
use yew::{
    Callback, ContextProvider, Html, Properties, component, html, use_effect_with, use_force_update, use_memo,
    use_node_ref, use_state_eq,
};

use self::{attempt::use_kept_attempt, drawer::Drawer, step::StepView, thoughts::Thought};
use super::{panels::dialog, workbench::fallback_link};
use crate::{
    components::{language_chooser, theme_button, toast},
    hooks::{LessonFiles, LessonOrigin, Session, use_inspected_node, use_keys, use_theme, use_translation},
    lesson::{Definitions, Ending, ProseRenderer, notice_list, step_bar},
    playback::Frames,
    primitives::draw_icon,
    query::{Layout, Query},
    route::Route,
    site,
    state::{AppAction, Dialog},
    t,
};

/// The lessons that use this screen. All others use the workbench.
const LESSONS: [&str; 6] =
    ["paxos-one-value", "redis-lock", "raft-election", "one-liar", "unheard-order", "raft-membership"];

/// Whether a lesson is played on this screen.
pub fn has_one_screen(files: &LessonFiles, query: &Query) -> bool {
    let is_plain = query.layout == Layout::Normal && query.beat.is_none() && !files.lesson.student_copy;
    is_plain && files.origin == LessonOrigin::Site && LESSONS.contains(&files.id.as_str())
}

#[derive(Properties, PartialEq)]
pub struct LessonScreenProps {
    pub session: Session,
    pub files: LessonFiles,
    /// The text, with glossary terms marked.
    pub prose: Rc<Prose>,
    pub terms: Rc<[Term]>,
    /// The language of the text, if it isn't the page's.
    pub lang: Option<&'static str>,
    /// The progress with which the lesson was opened, and what was wrong with it.
    pub saved: Rc<(SavedProgress, Option<Text>)>,
    pub banner: Html,
    /// Messages such as that progress can't be saved.
    pub notices: Vec<String>,
    pub is_assigned: bool,
    pub on_hint: Callback<()>,
    /// Called when the learner wants to start the lesson over.
    pub on_forget: Callback<()>,
    /// How often the lesson was started over.
    pub turn: u32,
}

#[component]
pub fn LessonScreen(props: &LessonScreenProps) -> Html {
    let language = use_translation();
    let LessonScreenProps { session, files, prose, lang, turn, .. } = props;
    let (scene, (is_dark, flip_theme)) = (session.scene(), use_theme());
    let (is_styled, ended, dismissed, title) =
        (use_state_eq(|| false), use_state_eq(|| false), use_state_eq(|| 0), use_node_ref());
    let story =
        use_memo((*turn, language.languages.spoken.clone()), |_| std::cell::RefCell::new(Vec::<Thought>::new()));
    let redraw = use_force_update();
    use_keys(session);
    use_inspected_node(session);
    use_cards(session);
    use_kept_attempt(session, files, &props.saved.0);
    let setter = ended.setter();
    use_effect_with((*turn, session.step_id()), move |_| setter.set(false));
    use_effect_with((*ended, title.clone()), |(_, title)| {
        let _unfocused = title.cast::<web_sys::HtmlElement>().map(|title| title.focus());
    });
    let go_to = {
        let (session, ended) = (session.clone(), ended.clone());
        Callback::from(move |index| {
            ended.set(false);
            session.lesson_command(Command::Step { index });
        })
    };
    let on_dialog = {
        let session = session.clone();
        Callback::from(move |dialog| {
            session.play(false);
            session.state.dispatch(AppAction::Open(Some(dialog)));
        })
    };
    let is_drawer_open = session.state.shows_details();
    let on_said = {
        let story = story.clone();
        Callback::from(move |thought: Thought| {
            let is_known =
                |known: &Thought| quorum_lesson_core::prose::plain(known) == quorum_lesson_core::prose::plain(&thought);
            if !story.borrow().iter().any(is_known) {
                story.borrow_mut().push(thought);
                is_drawer_open.then(|| redraw.force_update());
            }
        })
    };
    let lesson = scene.as_ref().and_then(|scene| scene.lesson.as_ref());
    let content = match (
        scene.as_ref().filter(|scene| *is_styled && scene.cards.is_some()).zip(lesson),
        &session.state.problem,
    ) {
        (Some((scene, lesson)), _) if *ended => {
            let (renderer, on_hand_in) =
                (ProseRenderer { legend: scene.legend.clone(), on_node: None }, on_dialog.reform(|()| Dialog::HandIn));
            let ending = Ending {
                scene,
                lesson,
                source: &files.lesson,
                prose,
                go_to: &go_to,
                title: &title,
                on_hand_in: props.is_assigned.then_some(&on_hand_in),
            };
            html! { <main class="lesson" lang={*lang}>{ ending.draw(&renderer) }</main> }
        }
        (Some((scene, lesson)), _) => {
            let (next, ended) = (lesson.step + 1, ended.setter());
            let on_leave = if (next as usize) < lesson.steps.len() {
                go_to.reform(move |()| next)
            } else {
                Callback::from(move |()| ended.set(true))
            };
            html! { <StepView session={session.clone()} scene={scene.clone()} source={files.lesson.clone()} prose={prose.clone()} lang={*lang} {on_said} on_hint={props.on_hint.clone()} {on_leave} /> }
        }
        (None, Some(problem)) if scene.is_none() => {
            html! { <main class="canvas waiting"><p role="alert">{ say(&problem.text) }</p>{ fallback_link(Some(files.route())) }</main> }
        }
        (None, _) => {
            html! { <main class="canvas waiting"><p role="status" data-loading="">{ t!("engine-starting") }</p></main> }
        }
    };
    let item = |action: &'static str, words: String, press: Callback<()>| {
        html! { <button data-action={action} popovertarget="screen-menu" popovertargetaction="hide" onclick={press.reform(|_| ())}>{ words }</button> }
    };
    let open = |dialog: Dialog| on_dialog.reform(move |()| dialog);
    let is_solved = lesson.and_then(|lesson| lesson.steps.get(lesson.step as usize)?.best).is_some();
    let (toggling, dispatch, setter) = (session.clone(), session.state.dispatcher(), is_styled.setter());
    let onload = Callback::from(move |_| setter.set(true));
    let clock = scene.as_ref().map(|scene| &scene.clock);
    html! {
        <ContextProvider<Frames> context={session.frames.clone()}>
            <div class="screen" data-lesson={lesson.map(|lesson| lesson.id.clone())} data-step={session.step_id().filter(|_| !*ended)} data-done={lesson.map(|lesson| lesson.done.to_string())}
                data-playing={session.state.playing.to_string()} data-drawer={is_drawer_open.then_some("")} data-event={clock.map(|clock| clock.event.to_string())} data-us={clock.map(|clock| clock.now_us.to_string())}>
                <link rel="stylesheet" href={site::program_file("screen.css")} onerror={onload.clone()} {onload} />
                <header hidden={!*is_styled}>
                    <a href={Route::Home.href()} class="brand" aria-label={t!("back-home")}><svg class="logo" viewBox="0 0 22 22" aria-hidden="true"><use href="#logo" /></svg></a>
                    <b>{ &files.prose.title }</b>
                    { lesson.map(|lesson| step_bar(lesson, *ended, false, &go_to)) }
                    <button data-action="details" aria-expanded={is_drawer_open.to_string()} onclick={move |_| toggling.show_details(!is_drawer_open)}>{ draw_icon("book") }<span>{ t!("screen-drawer") }</span></button>
                    <button class="icon-btn" data-action="lesson-menu" popovertarget="screen-menu" aria-label={t!("task-menu")}>{ draw_icon("more") }</button>
                    <div id="screen-menu" popover="auto">
                        { item("share", t!("share"), open(Dialog::Share)) }
                        if is_solved { { item("challenge", t!("challenge"), open(Dialog::Challenge)) } }
                        { item("hand-in", t!("hand-in"), open(Dialog::HandIn)) }
                        { item("teach", t!("teach"), open(Dialog::Teach)) }
                        { item("forget", t!("start-over"), props.on_forget.clone()) }
                        <p class="top">{ language_chooser(&language) }{ theme_button(is_dark, flip_theme) }</p>
                    </div>
                    <div class="banners">{ props.banner.clone() }{ notice_list(&props.notices, &dismissed) }</div>
                </header>
                { content }
                if let Some(scene) = scene.as_ref().filter(|_| is_drawer_open) { <Drawer session={session.clone()} scene={scene.clone()} story={story.borrow().clone()} /> }
                { toast(session.state.problem.as_ref().filter(|_| scene.is_some()), &Callback::from(move |()| dispatch.dispatch(AppAction::Dismiss))) }
                <Definitions terms={props.terms.clone()} />
                { dialog(session, Some(files.clone()), None, false, on_dialog.clone()) }
            </div>
        </ContextProvider<Frames>>
    }
}

/// Asks for the cards' content whenever a run was opened without it. This screen has no manual mode, so it also ends that.
#[yew::hook]
fn use_cards(session: &Session) {
    let needs = session.scene().map(|scene| (scene.cards.is_none(), scene.actions.is_some()));
    let session = session.clone();
    use_effect_with(needs, move |needs| {
        let Some((lacks_cards, is_manual)) = *needs else { return };
        if lacks_cards {
            session.ask(Command::ShowCards);
        }
        if is_manual {
            session.set_manual(false);
        }
    });
}
