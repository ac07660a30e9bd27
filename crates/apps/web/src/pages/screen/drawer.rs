//! The drawer: the story so far, the rules and their code, the nodes' full state, and the timeline.

use std::rc::Rc;

use quorum_lesson_core::views::SPACE_TIME;
use quorum_scene_core::Scene;
use yew::{Callback, Html, Properties, component, html, use_effect_with, use_node_ref, use_state_eq};

use super::{
    super::panels::{deferred, events_pane, open_view, rules_pane, state_pane},
    thoughts::Thought,
};
use crate::{
    components::TimelineView, controls::puzzle_of, game::draw_recap, hooks::Session, lesson::ProseRenderer,
    primitives::draw_icon, t, views::use_axis,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Tab {
    Rules,
    Story,
    State,
    Timeline,
}

#[derive(Properties, PartialEq)]
pub struct DrawerProps {
    pub session: Session,
    pub scene: Rc<Scene>,
    /// What the narrator has said, oldest first.
    pub story: Vec<Thought>,
}

#[component]
pub fn Drawer(DrawerProps { session, scene, story }: &DrawerProps) -> Html {
    crate::hooks::use_translation();
    let (chosen, axis, close_button) =
        (use_state_eq(|| if scene.has_rules { Tab::Rules } else { Tab::Story }), use_axis(), use_node_ref());
    // The answer to a question is next to the events.
    let tab = if scene.why.is_some() || scene.without.is_some() { Tab::State } else { *chosen };
    let asking = session.clone();
    let wants_diagram = tab == Tab::Timeline;
    let is_outdated = wants_diagram != scene.view.as_ref().is_some_and(|view| view.id == SPACE_TIME);
    use_effect_with((tab, is_outdated), move |(tab, is_outdated)| {
        asking.show_rules(*tab == Tab::Rules);
        if *is_outdated {
            asking.view(wants_diagram.then(|| SPACE_TIME.to_owned()));
        }
    });
    use_effect_with(close_button.clone(), |button| {
        let _unfocused = button.cast::<web_sys::HtmlElement>().map(|button| button.focus());
    });
    let tab_button = |own: Tab, id: &'static str, words: String| {
        let (chosen, session) = (chosen.clone(), session.clone());
        let onclick = move |_| {
            session.dismiss_explanation();
            chosen.set(own);
        };
        html! { <button data-tab={id} aria-pressed={(tab == own).to_string()} {onclick}>{ words }</button> }
    };
    let renderer = ProseRenderer { legend: scene.legend.clone(), on_node: None };
    let content = match tab {
        Tab::Rules => deferred(session, scene, rules_pane),
        Tab::Story => html! {
            <div class="prose story-so-far" tabindex="0">
                { puzzle_of(scene).map(|puzzle| draw_recap(session, puzzle)) }
                <>{ for story.iter().map(|thought| renderer.blocks(thought)) }</>
            </div>
        },
        Tab::State => html! { <>{ deferred(session, scene, state_pane) }{ deferred(session, scene, events_pane) }</> },
        Tab::Timeline => {
            let jumping = session.clone();
            let diagram = scene
                .view
                .as_ref()
                .filter(|view| view.id == SPACE_TIME)
                .map(|view| open_view(session, scene, view, &axis, &[]));
            html! { <><div class="canvas">{ diagram }</div><TimelineView scene={scene.clone()} axis={axis.clone()} on_jump={Callback::from(move |command| jumping.jump(command))} /></> }
        }
    };
    let closing = session.clone();
    html! {
        <aside class="drawer" aria-label={t!("screen-drawer")} data-wide={wants_diagram.then_some("")}>
            <nav aria-label={t!("screen-drawer")}>
                if scene.has_rules { { tab_button(Tab::Rules, "rules", t!("rules")) } }
                { tab_button(Tab::Story, "story", t!("screen-story")) }
                { tab_button(Tab::State, "state", t!("rules-tab-state")) }
                { tab_button(Tab::Timeline, "timeline", t!("screen-timeline")) }
                <button ref={close_button} class="icon-btn" data-action="close-drawer" aria-label={t!("details-back")} onclick={move |_| closing.show_details(false)}>{ draw_icon("close") }</button>
            </nav>
            <div class="inspector">{ content }</div>
        </aside>
    }
}
