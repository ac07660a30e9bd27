//! A lesson on one screen: the stage, one narrator, and the moves. Everything else is in a drawer or a menu.

mod aiming;
mod attempt;
mod buttons;
mod chrome;
mod compared;
mod drawer;
mod header;
mod lecture;
mod moves;
mod narrator;
mod player;
mod reading;
mod script;
mod stage;
mod step;
mod trial;

use std::{cell::RefCell, rc::Rc};

use quorum_kernel::Text;
use quorum_lesson::{
    SavedProgress, Term,
    prose::{Block, Prose},
};
use quorum_scene::Command;
use yew::{
    Callback, Html, Properties, component, hook, html, use_effect_with, use_force_update, use_memo, use_node_ref,
    use_state_eq,
};

pub use self::{
    aiming::draw_way,
    chrome::{bar_between_scenes, details_button, screen_root, waiting_stage},
    drawer::{Drawer, open_tab},
    moves::{Place, Way, on_message, on_node},
    script::sentences,
    stage::{Stage, Subjects, still, use_subjects},
    step::StepView,
};
use self::{attempt::use_kept_attempt, header::LessonHeader};
use super::panels::dialog;
use crate::{
    files::LessonFiles,
    lesson::{Definitions, NextEngine, ProseRenderer},
    platform::{Layout, focus_on, set_state, use_query, use_translation},
    timed::{
        lesson::{Ending, ProtocolCard, has_card},
        run::{AppAction, Dialog, Session, Tab, chooses_events, use_command, use_inspected_node, use_keys},
    },
    widgets::toast,
};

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
    /// The student's own seed.
    pub seed: Option<u64>,
    /// Whether the run came in a link or a file.
    pub is_shared: bool,
    pub banner: Html,
    /// Messages such as that progress can't be saved.
    pub notices: Vec<String>,
    pub is_assigned: bool,
    /// Whether *Hand in* is outside of the menu.
    pub has_hand_in: bool,
    /// The editor of a `write` step.
    pub workshop: Option<Html>,
    pub on_hint: Callback<()>,
    /// Called when the learner wants to start the lesson over.
    pub on_forget: Callback<()>,
    /// How often the lesson was started over.
    pub turn: u32,
}

#[component]
pub fn LessonScreen(props: &LessonScreenProps) -> Html {
    let (language, layout) = (use_translation(), use_query().layout);
    let LessonScreenProps { session, files, prose, lang, turn, .. } = props;
    let (scene, is_drawer_open) = (session.scene(), session.state.shows_details());
    let (ended, title) = (use_state_eq(|| false), use_node_ref());
    let (story, on_said) = use_story((*turn, language.languages.spoken.code.clone()), is_drawer_open);
    use_keys(session);
    use_inspected_node(session);
    use_cards(session);
    use_automatic_mode(session);
    use_kept_attempt(props, !props.is_shared && !layout.is_for_show());
    let setter = ended.setter();
    use_effect_with((*turn, session.step_id()), move |_| setter.set(false));
    use_effect_with((*ended, title.clone()), |(_, title)| focus_on(title));
    let (stepping, setter) = (session.clone(), ended.setter());
    let go_to = Callback::from(move |index| {
        setter.set(false);
        stepping.lesson_command(Command::Step { index });
    });
    let lesson = scene.as_ref().and_then(|scene| scene.lesson.as_ref());
    let tab =
        scene.as_ref().filter(|_| is_drawer_open).map(|scene| open_tab(scene, has_card(prose), session.state.tab));
    let card = scene.clone().filter(|_| has_card(prose)).map(|scene| {
        let (session, setter) = (session.clone(), ended.setter());
        let on_replay = Callback::from(move |step| {
            setter.set(false);
            session.show_details(false);
            session.lesson_command(Command::ReplayAttack { step });
        });
        html! { <ProtocolCard {scene} lesson={files.lesson.clone()} prose={prose.clone()} has_ended={*ended} go_to={go_to.clone()} {on_replay} /> }
    });
    let is_lecture = layout == Layout::Lecture;
    let open = scene.as_ref().zip(lesson);
    let ending = open.filter(|_| *ended).map(|(scene, lesson)| {
        let on_hand_in = session.opening(Some(Dialog::HandIn));
        let on_hand_in = props.has_hand_in.then_some(&on_hand_in);
        let ending = Ending {
            scene,
            lesson,
            source: &files.lesson,
            prose,
            is_assigned: props.is_assigned,
            go_to: &go_to,
            title: &title,
            on_hand_in,
            on_back: is_lecture.then(|| set_state(&ended).reform(|()| false)),
            card: card.clone(),
        };
        html! { <div class="lesson" lang={*lang}>{ ending.draw(&ProseRenderer { legend: scene.legend.clone() }) }</div> }
    });
    let content = match open {
        Some(_) if *ended && !is_lecture => Html::default(),
        Some((scene, lesson)) => {
            let next = lesson.step + 1;
            let is_last = next as usize >= lesson.steps.len();
            let on_leave = if is_last { set_state(&ended).reform(|()| true) } else { go_to.reform(move |()| next) };
            html! {
                <StepView session={session.clone()} scene={scene.clone()} source={files.lesson.clone()} prose={prose.clone()} lang={*lang} {on_said}
                    on_hint={props.on_hint.clone()} {on_leave} workshop={props.workshop.clone()} lends_view={tab == Some(Tab::Timeline)} has_ended={*ended} />
            }
        }
        None => waiting_stage(session, Some(files.route())),
    };
    let header = html! {
        <LessonHeader session={session.clone()} files={files.clone()} has_ended={*ended} is_assigned={props.is_assigned} has_hand_in={props.has_hand_in} banner={props.banner.clone()}
            notices={props.notices.clone()} go_to={go_to.clone()} on_forget={props.on_forget.clone()} />
    };
    // The editor has a main part of its own.
    let main = if layout == Layout::Preview { "div" } else { "main" };
    let screen = html! {
        <>
            { bar_between_scenes(session, header) }
            <@{main} class="below-bar">
                <>{ content }</>
                <>{ for ending }</>
                if let Some((scene, tab)) = scene.clone().zip(tab) {
                    <Drawer session={session.clone()} {scene} {tab} {card} story={story.borrow().clone()} />
                }
            </@>
            { toast(session.state.problem.as_ref().filter(|_| scene.is_some()).map(|it| &it.text), &session.dispatching(AppAction::Dismiss)) }
            // Somebody who only looks at the first step shouldn't pay for another engine.
            <>if layout == Layout::Normal && lesson.is_some_and(|lesson| lesson.step > 0) { <NextEngine id={files.id.clone()} /> }</>
            <Definitions terms={props.terms.clone()} />
            <>{ dialog(session, Some(files.clone()), None, is_lecture) }</>
        </>
    };
    screen_root(session, layout, None, *ended, screen)
}

type Story = Vec<Vec<Block>>;

/// What the narrator has said since `since` last changed, and the callback that adds to it.
#[hook]
fn use_story(since: (u32, String), is_shown: bool) -> (Rc<RefCell<Story>>, Callback<Vec<Block>>) {
    use quorum_lesson::prose::plain;
    let (story, redraw) = (use_memo(since, |_| RefCell::new(Story::new())), use_force_update());
    let told = story.clone();
    let on_said = Callback::from(move |thought: Vec<Block>| {
        if told.borrow().iter().all(|known| plain(known) != plain(&thought)) {
            told.borrow_mut().push(thought);
            is_shown.then(|| redraw.force_update());
        }
    });
    (story, on_said)
}

/// Asks for the cards' content whenever a run was opened without it.
#[hook]
pub fn use_cards(session: &Session) {
    use_command(session, session.scene().filter(|scene| scene.cards.is_none()).map(|_| Command::ShowCards));
}

/// Ends manual mode in steps that have no use for it, because the screen has no switch for that.
#[hook]
fn use_automatic_mode(session: &Session) {
    let is_unwanted = session.is_manual() && session.scene().is_some_and(|scene| !chooses_events(&scene));
    let session = session.clone();
    use_effect_with(is_unwanted, move |is_unwanted| {
        if *is_unwanted {
            session.set_manual(false);
        }
    });
}
