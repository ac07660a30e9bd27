//! The sandbox's three parts: the stage, the narrator and the moves.

use std::rc::Rc;

use quorum_scene::{Command, FlightView, Scenario};
use yew::{Callback, Html, classes, component, html, use_memo};

use super::{
    super::screen::{Place, Stage, Subjects, use_subjects},
    moves,
    view::{Opened, Sandbox, SandboxFrameProps},
};
use crate::{
    platform::use_query,
    timed::{
        board::{FloorProps, PlacedMove},
        run::{AppState, Dialog, Motion, SearchState, Selection, Session, is_routine},
        search::search_status,
        widgets::draw_dials,
    },
    widgets::time_slider,
};

#[component]
pub fn SandboxFrame(props: &SandboxFrameProps) -> Html {
    crate::platform::use_translation();
    let SandboxFrameProps { session, scene, clip, .. } = props;
    let opened = use_memo(Scenario { mutant: None, ..(*scene.scenario).clone() }, |_| Opened {
        event: scene.clock.event,
        presses: Rc::default(),
    });
    let subjects = use_subjects(scene, &scene.protocol);
    let sandbox = Sandbox { props, layout: use_query().layout, opened };
    let next = moves::next_letter(scene, session.state.selected.as_ref()).filter(|_| !session.state.playing);
    let is_selected = |flight: &FlightView| session.state.selected == Some(Selection::Message(flight.id.clone()));
    let in_hand = next.filter(|it| is_selected(it) || !is_routine(scene, it) && clip.is_none() && !session.is_manual());
    let (mut placed, mut below) = (Vec::new(), Vec::new());
    for (place, button) in sandbox.moves(in_hand) {
        match place {
            Place::Node(node) if subjects.has_cards() => placed.push(PlacedMove { node: Some(node), button }),
            // Other drawings have no room for buttons on every node, so the reader chooses one first.
            Place::Node(_) => {}
            Place::Letter => placed.push(PlacedMove { node: None, button }),
            Place::EachNode | Place::Nowhere => below.push(button),
        }
    }
    let has_search = !matches!(*session.search.state, SearchState::None);
    let dials = scene.load.as_ref().filter(|load| !load.dials.is_empty() && clip.is_none());
    let class = classes!(
        "step-view",
        clip.is_some().then_some("has-no-moves"),
        has_search.then_some("has-search"),
        dials.is_some().then_some("has-dials"),
    );
    let on_seek = session.callback(|session, event| session.jump(Command::Seek { event }));
    html! {
        <div class="frame">
            <div {class}>
                { sandbox.narrator() }
                { sandbox.stage(subjects, in_hand, placed) }
                <div class="ask">{ search_status(session, scene) }</div>
                <div class="move-bar" role="group" aria-label={t!("moves")}>
                    { dials.map(|load| draw_dials(load, session.callback(Session::act))) }
                    <>{ for below }</>
                    if clip.is_none() { { time_slider(scene.clock.event, scene.clock.events, &mut session.state.captions.events(), &on_seek) } }
                </div>
                <div class="way-on">{ sandbox.time_buttons() }</div>
            </div>
        </div>
    }
}

impl Sandbox<'_> {
    fn stage(&self, subjects: Subjects, in_hand: Option<&FlightView>, moves: Vec<PlacedMove>) -> Html {
        let SandboxFrameProps { session, scene, clip, lends_view, .. } = self.props;
        let (selecting, selected) = (session.clone(), session.state.selected.clone());
        let floor = FloorProps {
            is_playing: session.state.playing,
            is_fast: session.state.motion() == Motion::Fast,
            choices: scene.nodes.iter().map(|node| node.id).filter(|_| clip.is_none()).collect(),
            chosen: if let Some(Selection::Node(id)) = selected { Some(id) } else { None },
            in_hand: match &selected {
                _ if session.state.playing => None,
                Some(Selection::Message(id)) => Some(id.clone()),
                _ => in_hand.map(|flight| flight.id.clone()),
            },
            moves,
            by_hand: session.is_manual().then(|| self.act(false).reform(|label| vec![label])),
            is_formal: session.state.is_formal,
            on_select: Callback::from(move |new| {
                selecting.select(Some(new).filter(|it| Some(it) != selected.as_ref()))
            }),
            ..FloorProps::still(scene.clone())
        };
        // Another cluster needs rows of another height.
        let key = format!("{} {} {}", scene.protocol, scene.scenario.servers, scene.scenario.clients);
        // Pictures and animations only have the stage.
        let AppState { captions, dialog, .. } = &*session.state;
        let is_filmed = *dialog == Some(Dialog::Share) && !captions.is_empty();
        let subtitle = is_filmed.then(|| captions.at(scene.clock.event).unwrap_or_default().to_owned());
        html! { <Stage {key} session={session.clone()} {floor} {subjects} lends_view={*lends_view} {subtitle} /> }
    }
}
