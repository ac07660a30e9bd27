//! The stage as one component: places everything in a scene, draws it, and handles pointer and keyboard.

use std::{cell::Cell, rc::Rc};

use quorum_kernel::Text;
use quorum_scene_core::{
    Fate, LinkView, NodeView, Scene,
    i18n::{name, say},
};
use yew::{
    Callback, Html, KeyboardEvent, MouseEvent, NodeRef, Properties, UseStateHandle, component, hook, html, use_context,
    use_memo, use_mut_ref, use_node_ref, use_state_eq,
};

use crate::{
    playback::{Frames, Turn},
    primitives::Deferred,
    stage_props::Selection,
    state::Motion,
    t,
};

use super::{
    callout::SHEET_BELOW,
    caption::CaptionMark,
    card::{Card, CardPlace, Subject},
    crossing::wall_to_cross,
    drag::{pointer_position, use_drag},
    flight::{FlightMark, trail},
    focus::{self, KeyAction},
    geometry::{Point, Rect},
    groups::GroupBox,
    key_ring::{key_marks, ring_mark},
    last_tallies::use_last_tallies,
    legend::Legend,
    link::{Layer, Links, PlacedLink},
    node::{NodeMark, node_accents, pill_words},
    painter::{Painters, set, use_painters},
    picture::{Picture, is_crowded},
    reach::{self, reach_mark},
    route::RoutedFlight,
    size::use_size,
    swarm::{self, swarm_canvas},
    tally,
    wall::wall_marks,
};

/// With more clients than this, only their cut links are drawn.
const CLIENT_LINKS_MAX: usize = 3;

#[derive(Clone, Properties, PartialEq)]
pub struct ClusterProps {
    /// The state at the cursor.
    pub scene: Rc<Scene>,
    pub selected: Option<Selection>,
    #[prop_or_default]
    pub motion: Motion,
    /// The keys to highlight on a ring.
    #[prop_or_default]
    pub moved_keys: Vec<String>,
    /// What the reader points at in another pane.
    #[prop_or_default]
    pub pointed: Option<Selection>,
    /// Called with the new selection.
    pub on_select: Callback<Option<Selection>>,
    /// Performs the action with this label.
    pub on_action: Callback<String>,
}

/// An open card, and where it is.
#[derive(Clone, Debug, PartialEq)]
struct OpenCard {
    selection: Selection,
    at: CardPlace,
}

/// The cluster view.
#[component]
pub fn Cluster(props: &ClusterProps) -> Html {
    crate::hooks::use_translation();
    let ClusterProps { selected, .. } = props;
    let scene = &use_last_tallies(&props.scene);
    let (canvas, drawing) = (use_node_ref(), use_node_ref());
    let size = use_size(canvas.clone());
    let picture = use_picture(scene.clone(), size, selected.clone(), props.motion);
    let tabbing = focus::use_tabbing();
    let focused = focus::use_kept_focus(canvas.clone(), drawing.clone());
    let open_card = use_state_eq(|| None::<OpenCard>);
    let open = use_open(props, open_card.clone(), picture.clone());
    let close = {
        let (open_card, on_select, canvas) = (open_card.clone(), props.on_select.clone(), canvas.clone());
        Callback::from(move |refocus: bool| {
            let Some(card) = &*open_card else { return };
            if refocus {
                focus::focus(&canvas, &card.selection);
                focused.replace(Some(card.selection.clone()));
            }
            // A node stays selected because the inspector shows it.
            if !matches!(card.selection, Selection::Node(_)) {
                on_select.emit(None);
            }
            open_card.set(None);
        })
    };
    let frames = use_context::<Frames>();
    let onclick = {
        let (open, close, on_select) = (open.clone(), close.clone(), props.on_select.clone());
        let (picture, drawing, frames) = (picture.clone(), drawing.clone(), frames.clone());
        let in_swarm = move |event: &MouseEvent| {
            let picture = picture.as_ref()?;
            let at = pointer_position(event, &drawing.cast()?, picture);
            Some(Selection::Message(swarm::hit(picture, at, frames.as_ref()?.now())?.id.clone()))
        };
        // Most links are invisible, so a message in the swarm comes before them.
        let clicked = move |event: &MouseEvent| match focus::selection_of(event) {
            link @ (None | Some(Selection::Link(..))) => in_swarm(event).or(link),
            other => other,
        };
        Callback::from(move |event: MouseEvent| match clicked(&event) {
            Some(selection) => open.emit(selection),
            None => {
                close.emit(false);
                on_select.emit(None);
            }
        })
    };
    let onkeydown = on_key(props, canvas.clone(), open, tabbing);
    let drag = use_drag(scene.clone(), picture.clone(), drawing.clone(), props.on_action.clone());
    let card = (*open_card).clone().filter(|card| selected.as_ref() == Some(&card.selection));
    let subject = card.as_ref().and_then(|card| Subject::find(scene, &card.selection));
    let on_action = {
        let (on_action, close) = (props.on_action.clone(), close.clone());
        Callback::from(move |action: String| {
            on_action.emit(action);
            close.emit(true);
        })
    };
    let still_at_us = frames.is_none().then_some(scene.clock.now_us as f64);
    let mut painters = Painters::at(frames.map_or(scene.clock.now_us as f64, |frames| frames.now()));
    // Pointing at something highlights it like a selection, for as long as it lasts.
    let highlighted = props.pointed.as_ref().or(selected.as_ref());
    let drawn = picture.as_ref().map(|picture| {
        html! {
            <>
                { draw_background(picture, &props.moved_keys) }
                { draw(scene, picture, highlighted, card.as_ref(), still_at_us, &mut painters) }
                { wall_marks(&picture.layout, &scene.links, &props.on_action) }
            </>
        }
    });
    // At high speeds, the canvas also stays while it's empty, because it would come and go all the time.
    let has_swarm = |picture: &&Rc<Picture>| !picture.swarm.is_empty() || picture.motion == Motion::Fast;
    let swarm = picture.as_ref().filter(has_swarm).map(|picture| swarm_canvas(picture, &mut painters));
    use_painters(painters);
    html! {
        <div class="cluster">
            <div class="canvas" ref={canvas}>
                { swarm.unwrap_or_default() }
                if let Some(picture) = &picture {
                    <svg
                        ref={drawing} class="drawing" viewBox={format!("0 0 {} {}", picture.layout.size.x, picture.layout.size.y)}
                        role="group" tabindex="-1" aria-label={aria_label(scene)} {onclick} {onkeydown}
                        onpointerdown={drag.clone()} onpointermove={drag.clone()} onpointerup={drag.clone()} onpointercancel={drag}
                    >
                        { drawn }
                    </svg>
                }
            </div>
            // Outside the canvas, because a sheet can cover the legend.
            if let (Some(card), Some(subject)) = (card, subject) {
                <Card key={format!("{:?}", card.selection)} {subject} at={card.at} {on_action} on_close={close} />
            }
            <Legend items={scene.legend.clone()} />
        </div>
    }
}

/// Opens an item's card, next to where the item is now.
#[hook]
fn use_open(
    props: &ClusterProps,
    open_card: UseStateHandle<Option<OpenCard>>,
    picture: Option<Rc<Picture>>,
) -> Callback<Selection> {
    let frames = use_context::<Frames>();
    let ClusterProps { scene, on_select, .. } = props.clone();
    Callback::from(move |selection: Selection| {
        let now = frames.as_ref().map_or(scene.clock.now_us as f64, Frames::now);
        let at = picture.as_ref().and_then(|picture| place_card(&scene, picture, &selection, now));
        let at = at.unwrap_or(CardPlace::Bottom);
        open_card.set(Some(OpenCard { selection: selection.clone(), at }));
        on_select.emit(Some(selection));
    })
}

fn on_key(
    props: &ClusterProps,
    canvas: NodeRef,
    open: Callback<Selection>,
    tabbing: Rc<Cell<bool>>,
) -> Callback<KeyboardEvent> {
    let ClusterProps { scene, on_action, on_select, .. } = props.clone();
    Callback::from(move |event: KeyboardEvent| {
        let Some(selection) = focus::selection_of(&event) else { return };
        match focus::key_action(&event, &scene, &selection, tabbing.get()) {
            KeyAction::Open => open.emit(selection),
            KeyAction::Deselect => on_select.emit(None),
            KeyAction::Focus(other) => focus::focus(&canvas, &other),
            KeyAction::Perform(labels) => labels.into_iter().for_each(|label| on_action.emit(label)),
            KeyAction::Ignore => return,
        }
        event.prevent_default();
    })
}

/// Lays out the scene once the size of the stage is known. Uses the previous layout to keep things in place.
#[hook]
fn use_picture(
    scene: Rc<Scene>,
    size: Option<Point>,
    selected: Option<Selection>,
    motion: Motion,
) -> Option<Rc<Picture>> {
    let before = use_mut_ref(|| None::<Rc<Picture>>);
    // The layout depends on the length of the text, and so on the language.
    let language = crate::hooks::use_translation().languages.spoken;
    let picture = use_memo((scene, size, selected, motion, language), move |(scene, size, selected, ..)| {
        let mut before = before.borrow_mut();
        let picture = size.map(|size| Rc::new(Picture::new(scene, size, selected.as_ref(), motion, before.as_deref())));
        (*before).clone_from(&picture);
        picture
    });
    (*picture).clone()
}

/// What's drawn behind the nodes: boxes of groups and titles, or keys and their ring.
fn draw_background(picture: &Picture, moved_keys: &[String]) -> Html {
    let title = |(words, at): &(Text, Point)| {
        html! { <text class="row-title" x={format!("{:.1}", at.x)} y={format!("{:.1}", at.y)}>{ say(words) }</text> }
    };
    let group = |GroupBox { rect, .. }: &GroupBox| {
        let [x, y, width, height] = [rect.left, rect.top, rect.width, rect.height].map(|value| format!("{value:.1}"));
        html! { <rect class="group-box" {x} {y} {width} {height} rx="10" /> }
    };
    html! { <>{ for picture.layout.groups.iter().map(group) }{ for picture.layout.titles.iter().map(title) }{ ring_mark(picture) }{ key_marks(picture, moved_keys) }</> }
}

/// Draws the scene, and adds painters for everything that moves.
fn draw(
    scene: &Rc<Scene>,
    picture: &Rc<Picture>,
    selected: Option<&Selection>,
    card: Option<&OpenCard>,
    still_at_us: Option<f64>,
    painters: &mut Painters,
) -> Html {
    // A reply starts where its request ended. Messages that can still be acted on are drawn on top.
    let (active, finished): (Vec<_>, Vec<_>) =
        picture.flights.iter().cloned().partition(|(flight, _)| matches!(flight.fate, Fate::Flying | Fate::Held));
    let flights = [finished, active].concat();
    let has_trail = |(flight, _): &&RoutedFlight| !is_crowded(scene) || picture.spots.contains_key(&flight.id);
    let trails: Html = flights.iter().filter(has_trail).map(|(flight, path)| trail(flight, *path, painters)).collect();
    let paused_at_us = (picture.motion == Motion::Paused).then_some(painters.now());
    // A moving crowd leaves no time for the text, so that follows a few frames later.
    let turn = (picture.motion != Motion::Paused && is_crowded(scene)).then_some(Turn::Idle);
    let texts = {
        let (scene, picture) = (scene.clone(), picture.clone());
        move |()| texts(&scene, &picture, paused_at_us)
    };
    let tether = card.and_then(|card| {
        let (CardPlace::Beside(rect), Selection::Message(_)) = (card.at, &card.selection) else { return None };
        Some(tether(picture, &card.selection, rect, painters))
    });
    let marks = messages(&flights, picture, selected, card, still_at_us);
    // A crowd doesn't avoid any text, so it passes behind it.
    let (behind, in_front) = if is_crowded(scene) { (marks, Html::default()) } else { (Html::default(), marks) };
    // In painting order from back to front. This is also the order of the Tab key: nodes, messages, links.
    html! {
        <>
            <g>{ links(scene, picture, selected) }</g>
            <g>{ trails }</g>
            <g>{ behind }</g>
            <Deferred {turn} draw={texts} />
            <g>{ nodes(scene, picture, selected, card) }</g>
            <g>{ for tether }</g>
            <g>{ in_front }</g>
            { link_focus_targets(scene, picture, card) }
        </>
    }
}

/// The nodes' captions and the vote counts.
fn texts(scene: &Scene, picture: &Picture, paused_at_us: Option<f64>) -> Html {
    let mut placed = picture.node_texts(scene);
    let captions = scene.nodes.iter().filter_map(|node| {
        let caption = placed.captions.remove(&node.id)?;
        Some(html! { <CaptionMark key={node.id.to_string()} node={node.clone()} {caption} {paused_at_us} /> })
    });
    html! { <><g>{ for captions }</g>{ tally::tally_marks(&scene.tallies, &picture.layout, &placed.tallies) }</> }
}

fn links(scene: &Scene, picture: &Picture, selected: Option<&Selection>) -> Html {
    let in_reach = |link: &&LinkView| is_drawn(scene, link) && !picture.layout.partition.separates(link);
    let areas = reach::areas(scene, &picture.layout);
    let links = scene.links.iter().filter(in_reach);
    html! { <><g>{ for areas.iter().map(reach_mark) }</g><Links links={place_links(links, picture, selected)} layer={Layer::Lines} /></> }
}

fn link_focus_targets(scene: &Scene, picture: &Picture, card: Option<&OpenCard>) -> Html {
    let links = scene.links.iter().filter(|link| is_drawn(scene, link));
    html! { <Links links={place_links(links, picture, card.map(|card| &card.selection))} layer={Layer::FocusTargets} /> }
}

fn place_links<'a>(
    links: impl Iterator<Item = &'a LinkView>,
    picture: &Picture,
    chosen: Option<&Selection>,
) -> Vec<PlacedLink> {
    let place = |link: &LinkView| {
        let (segment, cut) = (picture.layout.link(link.a, link.b)?, picture.cuts.get(&(link.a, link.b)).cloned());
        Some(PlacedLink {
            link: link.clone(),
            segment,
            cut,
            is_chosen: chosen == Some(&Selection::Link(link.a, link.b)),
        })
    };
    links.filter_map(place).collect()
}

fn nodes(scene: &Scene, picture: &Picture, selected: Option<&Selection>, card: Option<&OpenCard>) -> Html {
    let stage = picture.layout.bounds();
    let mark = |node: &NodeView| {
        let place = picture.layout.place(node.id)?;
        let selection = Selection::Node(node.id);
        let in_past = scene.why.as_ref().map(|why| why.nodes.contains(&node.id));
        let in_caption = scene.caption.rests && scene.caption.node == Some(node.id);
        let mut accents = node_accents(selected == Some(&selection), in_caption, in_past);
        accents.push(wall_to_cross(scene, picture, node.id).map(|_| "movable"));
        let badge = pill_words(node, &picture.layout);
        let fenced = node.isolated && picture.layout.walls.is_empty();
        Some(
            html! { <NodeMark key={node.id.to_string()} node={node.clone()} place={*place} {stage} {badge} {accents} {fenced} is_open={is_open(card, &selection)} /> },
        )
    };
    scene.nodes.iter().filter_map(mark).collect()
}

fn messages(
    flights: &[RoutedFlight],
    picture: &Picture,
    selected: Option<&Selection>,
    card: Option<&OpenCard>,
    still_at_us: Option<f64>,
) -> Html {
    let mark = |(flight, path): &RoutedFlight| {
        let selection = Selection::Message(flight.id.clone());
        html! {
            <FlightMark key={flight.id.clone()} flight={flight.clone()} path={*path} spot={picture.spots.get(&flight.id).copied()}
                brief={picture.layout.is_narrow()} selected={selected == Some(&selection)} open={is_open(card, &selection)} {still_at_us} />
        }
    };
    flights.iter().map(mark).collect()
}

fn is_open(card: Option<&OpenCard>, selection: &Selection) -> bool {
    card.is_some_and(|card| card.selection == *selection)
}

/// Whether a link is drawn. With many clients, their idle links would hide the servers.
fn is_drawn(scene: &Scene, link: &LinkView) -> bool {
    let client = link.a.is_client() || link.b.is_client();
    let clients = || scene.nodes.iter().filter(|node| node.id.is_client()).count();
    let are_peers = link.a.is_client() && link.b.is_client();
    !client || are_peers || link.cut_ab || link.cut_ba || clients() <= CLIENT_LINKS_MAX
}

fn aria_label(scene: &Scene) -> String {
    let nodes: Vec<_> = scene.nodes.iter().map(|node| format!("{} {}", name(&node.id), say(&node.caption))).collect();
    t!("stage-cluster", nodes = nodes.join("; "))
}

fn place_card(scene: &Scene, picture: &Picture, selection: &Selection, now_us: f64) -> Option<CardPlace> {
    let anchor = picture.anchor(selection, now_us)?;
    if picture.layout.size.x < SHEET_BELOW {
        return Some(if anchor.y > picture.layout.size.y / 2.0 { CardPlace::Top } else { CardPlace::Bottom });
    }
    let subject = Subject::find(scene, selection)?;
    Some(CardPlace::Beside(subject.card_rect(anchor, &picture.keep_clear(scene, now_us), &picture.layout.bounds())))
}

/// The line from a message to its card.
fn tether(picture: &Rc<Picture>, target: &Selection, card: Rect, painters: &mut Painters) -> Html {
    /// The distance at which the line ends before the message.
    const GAP: f64 = 16.0;
    let line = NodeRef::default();
    let (painted, picture, target) = (line.clone(), picture.clone(), target.clone());
    painters.add(move |now| {
        let Some(anchor) = picture.anchor(&target, now) else { return };
        let start = card.nearest(anchor);
        let end = anchor - (anchor - start).unit() * GAP;
        for (name, value) in [("x1", start.x), ("y1", start.y), ("x2", end.x), ("y2", end.y)] {
            set(&painted, name, &format!("{value:.1}"));
        }
    });
    html! { <line class="tether" ref={line} /> }
}
