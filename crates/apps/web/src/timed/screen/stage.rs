//! What's on the stage: the network, or the own drawing of a subject that isn't nodes and letters.

use std::cell::RefCell;

use quorum_kernel::{
    NodeId, Text,
    inspect::{Arrangement, Picture},
};
use quorum_lesson::views::{PICTURE, PLAY_MODULO, PLAY_POINTS, PLAY_RING, RING};
use quorum_scene::{Command, Scene, ViewBody};
use quorum_text::say;
use yew::{
    Callback, Html, Properties, classes, component, hook, html, use_effect_with, use_force_update, use_memo,
    use_mut_ref,
};

use super::{super::details::Detail, compared::Compared};
use crate::{
    platform::distinct,
    timed::{
        board::{Floor, FloorProps, has_own_drawing, is_broken, letter_in_hand, lineup, picture_stage, shared_stakes},
        details::views::{has_names, ring_playground, simple_ring, use_axis, view_panel},
        run::{Session, is_real_time, picture, picture_of, use_moved_keys},
        widgets::draw_trends,
    },
    widgets::Styled,
};

/// What lesson files call the nodes with their messages.
const NETWORK: &str = "cluster";

/// The views that the learner can choose between.
#[derive(Clone, PartialEq)]
pub struct Subjects {
    all: Vec<String>,
    chosen: String,
    choose: Callback<String>,
}

impl Subjects {
    pub fn has_cards(&self) -> bool {
        self.chosen == NETWORK
    }

    /// Whether it shows what happens to the servers, and not who asks for that, as a ring, a chart and a trace do.
    pub fn is_about_servers(&self, scene: &Scene) -> bool {
        !self.has_cards() && (self.chosen != PICTURE || matches!(picture(scene), Some(Picture::Spans(_))))
    }
}

/// The learner's choice lasts until `step` changes.
#[hook]
pub fn use_subjects(scene: &Scene, step: &str) -> Subjects {
    let (all, redraw) = (subjects(scene), use_force_update());
    let chosen = use_memo((step.to_owned(), all.clone()), |(_, all)| RefCell::new(first_subject(scene, all)));
    let open = chosen.borrow().clone();
    let choose = Callback::from(move |id| {
        chosen.replace(id);
        redraw.force_update();
    });
    Subjects { all, chosen: open, choose }
}

#[derive(Properties, PartialEq)]
pub struct StageProps {
    pub session: Session,
    pub floor: FloorProps,
    pub subjects: Subjects,
    /// Whether the engine's open view is the drawer's.
    pub lends_view: bool,
    /// A line below the board.
    #[prop_or_default]
    pub subtitle: Option<String>,
}

/// Give it the step as its key.
#[component]
pub fn Stage(StageProps { session, floor, subjects, lends_view, subtitle }: &StageProps) -> Html {
    crate::platform::use_translation();
    let (scene, axis, Subjects { all: subjects, chosen, choose }) = (&floor.scene, use_axis(), subjects);
    let moved_keys = use_moved_keys(scene);
    let is_playground = matches!(chosen.as_str(), PLAY_MODULO | PLAY_RING | PLAY_POINTS);
    let wanted = (*chosen != NETWORK).then(|| if is_playground { RING.to_owned() } else { (*chosen).clone() });
    let view = scene.view.as_ref().filter(|view| !lends_view && Some(&view.id) == wanted.as_ref());
    let is_outdated = !lends_view && scene.view.as_ref().map(|view| &view.id) != wanted.as_ref();
    let asking = session.clone();
    use_effect_with((is_outdated, wanted), move |(is_outdated, wanted)| {
        if *is_outdated {
            asking.ask_here(Command::View { id: wanted.clone() });
        }
    });
    let button = |id: &String| {
        let own = id.clone();
        html! { <button data-view={id.clone()} aria-pressed={(chosen == id).to_string()} onclick={choose.reform(move |_| own.clone())}>{ title(scene, id) }</button> }
    };
    let with_moves = use_nodes_with_moves(floor);
    let drawing = view.map(|view| match &view.body {
        ViewBody::Ring(ring) if is_playground => ring_playground(scene, ring, chosen),
        _ if picture_of(scene).is_some() => picture_stage(floor.clone()),
        // Without its tables, a ring doesn't wait for the other views' code.
        ViewBody::Ring(ring) if has_names(ring) => {
            let drawing = simple_ring(floor, ring, &moved_keys, &with_moves);
            view_panel(view, html! { <Styled file="ring.css">{ drawing }</Styled> })
        }
        _ => Detail::View(axis).draw(session),
    });
    let has_seats = picture_of(scene).is_some()
        || view.is_none_or(|view| matches!(&view.body, ViewBody::Ring(ring) if has_names(ring) && !is_playground));
    let is_trace = matches!(picture(scene), Some(Picture::Spans(_)));
    let trends = scene.load.as_ref().filter(|_| is_real_time(scene) && !is_trace).map(|load| draw_trends(load));
    let is_loading = (is_outdated || scene.cards.is_none()) && session.state.problem.is_none();
    html! {
        <section class={classes!("scene", "playfield", is_broken(scene).then_some("broken"))} tabindex="0" aria-label={t!("stage")} data-loading={is_loading.then_some("")} data-subject={(*chosen).clone()}>
            <div class="subjects" role="group" aria-label={t!("views")} hidden={subjects.len() < 2}>{ for subjects.iter().map(button) }</div>
            if *chosen != NETWORK {
                { shared_stakes(scene.lesson.iter().flat_map(|lesson| &lesson.stakes).collect()) }
                <div class="canvas">{ drawing }</div>
                <>if !has_seats { { lineup(floor, &with_moves, &|_| Default::default()) } }</>
                { letter_in_hand(floor) }
            } else if is_compared(scene) {
                <Compared leader={session.clone()} floor={floor.clone()} />
            } else {
                <Floor ..floor.clone() />
            }
            { trends }
            if let Some(words) = subtitle { <p class="subtitle">{ words }</p> }
        </section>
    }
}

/// The nodes that have had a move. They stay on the board without one, so that nothing jumps.
#[hook]
fn use_nodes_with_moves(floor: &FloorProps) -> Vec<NodeId> {
    let all = use_mut_ref(Vec::new);
    let mut all = all.borrow_mut();
    *all = distinct(all.iter().copied().chain(floor.moves.iter().filter_map(|own| own.node)));
    floor.scene.nodes.iter().map(|node| node.id).filter(|node| all.contains(node)).collect()
}

/// A still of a step, with the subject that it starts with.
pub fn still(floor: FloorProps) -> Html {
    let scene = &floor.scene;
    let is_picture = first_subject(scene, &subjects(scene)) == PICTURE && picture_of(scene).is_some();
    html! {
        <Styled file="timed.css"><div class="scene playfield">if is_picture { { picture_stage(floor) } } else { <Floor ..floor /> }</div></Styled>
    }
}

fn is_compared(scene: &Scene) -> bool {
    scene.lesson.as_ref().is_some_and(|lesson| !lesson.comparisons.is_empty())
}

/// The IDs of the views that the learner can choose between. Most pictures are part of the cards.
fn subjects(scene: &Scene) -> Vec<String> {
    // The sandbox has them all. Under load, the picture says more than the letters, unless those wait for the reader.
    let is_loaded = scene.load.is_some() && scene.actions.is_none();
    let mut all = Vec::from(if is_loaded { [PICTURE, NETWORK] } else { [NETWORK, PICTURE] }.map(str::to_owned));
    all.extend(scene.views.iter().map(|view| view.id.clone()).filter(|id| id == RING));
    let listed = scene.lesson.as_ref().map_or(&all[..], |lesson| &lesson.views);
    let of_view = |id: &str| match (id, picture(scene)) {
        // Nobody can read letters at that speed.
        (NETWORK, Some(Picture::Flow(_))) if is_real_time(scene) => vec![PICTURE.to_owned()],
        // Without clocks, it only has leases, which are bars on the cards.
        (PICTURE, Some(Picture::Clocks(clocks))) if clocks.rows.iter().all(|row| row.clock.is_none()) => {
            vec![NETWORK.to_owned()]
        }
        // The axis has no letters.
        (PICTURE, Some(Picture::Clocks(_))) => vec![PICTURE.to_owned(), NETWORK.to_owned()],
        (PICTURE, Some(picture)) if has_own_drawing(picture) => vec![PICTURE.to_owned()],
        (NETWORK, _) if matches!(scene.arrangement, Arrangement::Ring(_)) => vec![NETWORK.to_owned(), RING.to_owned()],
        (PICTURE, _) => vec![NETWORK.to_owned()],
        _ => vec![id.to_owned()],
    };
    distinct(listed.iter().map(String::as_str).chain(listed.is_empty().then_some(NETWORK)).flat_map(of_view))
}

/// A quiz keeps the view of the step before it, if it has that too.
fn first_subject(scene: &Scene, subjects: &[String]) -> String {
    let open = scene.view.as_ref().map(|view| &view.id).filter(|id| *id != PICTURE && subjects.contains(id));
    open.or(subjects.first()).map_or(NETWORK, String::as_str).to_owned()
}

fn title(scene: &Scene, id: &str) -> String {
    match (id, picture(scene)) {
        (NETWORK, _) => t!("screen-subject-messages"),
        (PICTURE, Some(Picture::Clocks(_))) => t!("screen-subject-time"),
        (PICTURE, _) => t!("screen-subject-requests"),
        (PLAY_MODULO, _) => t!("view-play-modulo"),
        (PLAY_RING, _) => t!("view-play-ring"),
        (PLAY_POINTS, _) => t!("view-play-points"),
        _ => say(scene.views.iter().find(|view| view.id == id).map_or(&Text::new("views"), |view| &view.title)),
    }
}
