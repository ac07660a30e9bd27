//! The drawer: the story so far or the sandbox's form, the rules and their code, the nodes' full state, and the timeline.

use std::rc::Rc;

use quorum_lesson::{
    prose::Block,
    views::{PICTURE, SPACE_TIME},
};
use quorum_scene::{Command, Scene};
use yew::{Html, Properties, component, html, use_effect_with, use_node_ref};

use super::super::details::Detail;
use crate::{
    lesson::ProseRenderer,
    platform::{focus, focus_on},
    timed::{
        board::has_own_drawing,
        details::views::use_axis,
        lesson::draw_recap,
        run::{AppAction, Session, Tab, has_answer, picture, puzzle_of},
    },
    widgets::{Styled, draw_icon},
};

/// The tab to show. The answer to a question is next to the events, and the timeline marks its causes.
pub fn open_tab(scene: &Scene, has_card: bool, chosen: Option<Tab>) -> Tab {
    match chosen {
        Some(Tab::Timeline) => Tab::Timeline,
        _ if has_answer(scene) => Tab::State,
        Some(Tab::Moves) if scene.actions.is_none() => Tab::State,
        Some(tab) => tab,
        None if has_card => Tab::Protocol,
        None if scene.has_rules => Tab::Rules,
        None if scene.scenario.program.is_some() || scene.lesson.is_none() => Tab::State,
        None => Tab::Story,
    }
}

#[derive(Properties, PartialEq)]
pub struct DrawerProps {
    pub session: Session,
    pub scene: Rc<Scene>,
    pub tab: Tab,
    /// The learner's protocol, if the lesson has one.
    #[prop_or_default]
    pub card: Option<Html>,
    /// What the narrator has said, oldest first.
    #[prop_or_default]
    pub story: Vec<Vec<Block>>,
    /// The sandbox's form. It takes the story's place.
    #[prop_or_default]
    pub setup: Option<Html>,
}

#[component]
pub fn Drawer(DrawerProps { session, scene, tab, card, story, setup }: &DrawerProps) -> Html {
    crate::platform::use_translation();
    let (tab, axis, close_button, asking) = (*tab, use_axis(), use_node_ref(), session.clone());
    let lists_picture = picture(scene).is_some_and(has_own_drawing);
    let has_view = scene.view.as_ref().is_some_and(|view| view.id != PICTURE || lists_picture);
    use_effect_with((tab, has_view), move |(tab, has_view)| {
        asking.show_rules(*tab == Tab::Rules);
        if *tab == Tab::Timeline && !has_view {
            asking.ask_here(Command::View { id: Some(SPACE_TIME.to_owned()) });
        }
    });
    use_effect_with(close_button.clone(), focus_on);
    let tab_button = |own: Tab, id: &'static str, words: String| {
        let session = session.clone();
        let onclick = move |_| {
            if !matches!(own, Tab::State | Tab::Timeline) {
                session.dismiss_explanation();
            }
            session.state.dispatch(AppAction::Tab(own));
        };
        html! { <button data-tab={id} aria-pressed={(tab == own).to_string()} {onclick}>{ words }</button> }
    };
    let renderer = ProseRenderer { legend: scene.legend.clone() };
    let content = match tab {
        Tab::Protocol => card.clone().unwrap_or_default(),
        Tab::Setup => Html::default(),
        Tab::Rules => Detail::Rules.draw(session),
        Tab::Story => html! {
            <div class="prose story-so-far" tabindex="0">
                { puzzle_of(scene).map(|puzzle| draw_recap(session, puzzle)) }
                <>{ for story.iter().map(|thought| renderer.blocks(thought)) }</>
            </div>
        },
        Tab::State => Detail::State.draw(session),
        Tab::Moves => Detail::Moves.draw(session),
        Tab::Timeline => Detail::Timeline { axis, lists_picture, has_transport: setup.is_some() }.draw(session),
    };
    let close = session.callback(|session, _| {
        focus("[data-action=details]");
        session.show_details(false);
    });
    html! {
        <section class="drawer" aria-label={t!("screen-drawer")} data-wide={(tab == Tab::Timeline).then_some("")}>
            <nav aria-label={t!("screen-drawer")}>
                if setup.is_some() { { tab_button(Tab::Setup, "setup", t!("setup")) } }
                // The real protocol's rules would give the next one away.
                if card.is_some() { { tab_button(Tab::Protocol, "protocol", t!("protocol-yours")) } } else if scene.has_rules { { tab_button(Tab::Rules, "rules", t!("rules")) } }
                if setup.is_none() { { tab_button(Tab::Story, "story", t!("screen-story")) } }
                if setup.is_some() && session.is_manual() { { tab_button(Tab::Moves, "moves", t!("runs-verbs")) } }
                { tab_button(Tab::State, "state", t!("rules-tab-state")) }
                { tab_button(Tab::Timeline, "timeline", t!("screen-timeline")) }
                <button ref={close_button} class="icon-btn" data-action="close-drawer" aria-label={if setup.is_some() { t!("close") } else { t!("details-back") }} onclick={close}>{ draw_icon("close") }</button>
            </nav>
            <Styled file="drawer.css">
                <div class="inspector" hidden={tab == Tab::Setup}>{ content }</div>
                // The form keeps its edits while another tab is open.
                if let Some(setup) = setup.clone() { <div class="inspector" hidden={tab != Tab::Setup}>{ setup }</div> }
            </Styled>
        </section>
    }
}
