//! Turns the nodes of a scene into seats.

use quorum_game::table::Mood;
use quorum_kernel::{
    Arg, NodeId,
    inspect::{FieldValue, Icon, Slot},
};
use quorum_lanes::Expression;
use quorum_scene::{NodeStatus, NodeView, Scene, TaskView};
use quorum_text::name;
use web_sys::HtmlElement;
use yew::{Html, NodeRef, classes, html};

use super::{
    content::{self, Content, first_phrase},
    cuts::Cuts,
    drain::Drain,
    props::{FloorProps, PlacedMove},
    stakes::{draw_stake, is_broken},
};
use crate::{
    board::{Fault, Seat, Shelf},
    files::stake_name,
    platform::Point,
    timed::run::{field_text, node_of, task_of},
    widgets::draw_icon,
};

/// The longest value that a node shows among its variables.
const FIELD_BYTES_MAX: usize = 40;

// In pixels.
/// The room that a move's button needs in a row of them.
const BUTTON_WIDTH: f64 = 58.0;
/// The height that the board needs for each row of buttons on a node.
const HEIGHT_PER_LINE: f64 = 230.0;
/// A narrower node only has room for the start of its status.
const WIDE_SEAT: f64 = 150.0;

pub struct Seats<'a> {
    pub props: &'a FloorProps,
    pub cuts: &'a Cuts<'a>,
    /// The size of the board, or nothing until it's measured.
    pub size: Point,
}

impl Seats<'_> {
    /// Draws one row.
    pub fn draw(&self, row: &[NodeId]) -> Html {
        let width = (self.size.x / row.len() as f64).min(300.0);
        let lines = ((self.size.y / HEIGHT_PER_LINE) as usize).max(1);
        let room = lines * ((width / BUTTON_WIDTH) as usize).max(1);
        let has_menus = row.iter().any(|node| PlacedMove::on(&self.props.moves, Some(*node)).len() > room);
        let nodes = row.iter().filter_map(|id| node_of(&self.props.scene, *id));
        nodes.map(|node| self.seat(node, width >= WIDE_SEAT, has_menus).draw()).collect()
    }

    fn seat(&self, node: &NodeView, is_wide: bool, has_menu: bool) -> Seat {
        let (FloorProps { scene, is_formal, .. }, id) = (self.props, node.id);
        let Content { status, shelves, summary, slots, count, timer } = content::of_node(scene, node);
        let stakes = self.props.stakes_on(Some(id));
        // A stake usually says the same as the status, but peers have no server that shows their state.
        let is_peer = scene.nodes.iter().all(|node| node.id.is_client());
        let role = status.filter(|_| stakes.is_empty() || is_peer).unwrap_or_default();
        let (fault, status) = match self.fault(node) {
            Some((fault, words)) => (Some(fault), words),
            None => (None, if is_wide { role } else { first_phrase(&role) }),
        };
        let is_learner = matches!(task_of(scene), Some(TaskView::Turn { turn, .. }) if turn.node == id);
        let is_namesake = stakes.iter().any(|stake| stake_name(&stake.id) == name(&id));
        let class = classes!(
            self.is_in_the_news(id).then_some("in-the-news"),
            stakes.iter().any(|stake| stake.is_broken).then_some("hurt"),
            shelves.is_empty().then_some("bare"),
        );
        let body = html! {
            <>
                if !stakes.is_empty() { <ul class={classes!("own", is_namesake.then_some("namesake"))}>{ for stakes.into_iter().map(draw_stake) }</ul> }
                <>{ for shelves.iter().map(Shelf::draw) }</>
                <div class="gauges">
                    { log_end(&slots) }
                    if let Some(summary) = summary { <p class="summary">{ draw_icon("store") }<span class="sr">{ t!("screen-disk") }</span>{ summary }</p> }
                    { count.map(votes) }
                    if let Some((name, period)) = timer { <p class="timer">{ draw_icon("timer") }<small>{ name }</small><span><Drain {period} /></span></p> }
                </div>
                if *is_formal && (is_peer || !id.is_client()) { { fields(scene, id) } }
                { self.props.tap_on(id) }
            </>
        };
        let buttons = PlacedMove::on(&self.props.moves, Some(id));
        Seat {
            mood: self.mood(node),
            expression: if is_broken(scene) { Expression::Shocked } else { Expression::Calm },
            is_leader: node.icon == Some(Icon::Leader),
            fault,
            class,
            line: html! { if !status.is_empty() { <span>{ status }</span> } },
            badge: html! { if is_learner { <mark>{ t!("screen-you") }</mark> } },
            verbs: if has_menu && buttons.len() > 1 { menu(id, buttons) } else { buttons.into_iter().collect() },
            body,
            ..Seat::new(id)
        }
    }

    /// What's wrong with a node, and the words for that.
    fn fault(&self, node: &NodeView) -> Option<(Fault, String)> {
        let unheard = self.cuts.unheard(node.id);
        Some(match node.status {
            NodeStatus::Down => (Fault::Down, t!("screen-down")),
            NodeStatus::Paused => (Fault::Frozen, t!("screen-frozen")),
            // A lesson says that in its own words.
            NodeStatus::Up if node.isolated && node.icon == Some(Icon::Leader) && self.props.scene.lesson.is_none() => {
                (Fault::Isolated, t!("sandbox-cut-off-leader"))
            }
            NodeStatus::Up if node.isolated => (Fault::Isolated, t!("picture-isolated")),
            NodeStatus::Up if unheard.is_empty() => return None,
            NodeStatus::Up => (Fault::Deaf, t!("screen-deaf", nodes = unheard.into_iter().collect::<Arg>())),
        })
    }

    /// Nobody smiles on a broken board.
    fn mood(&self, node: &NodeView) -> Mood {
        let scene = &self.props.scene;
        let stakes = scene.lesson.as_ref().map_or(&[][..], |lesson| &lesson.stakes);
        let is_own = |owner: Option<NodeId>| owner.is_none_or(|owner| owner == node.id || !owner.is_client());
        if stakes.iter().any(|stake| stake.is_broken && is_own(stake.owner)) {
            Mood::Hurt
        } else if is_broken(scene) || node.caption.id == "client-waits" || node.status != NodeStatus::Up {
            Mood::Waiting
        } else {
            Mood::Calm
        }
    }

    /// Whether the letter in hand is for this node, or else the caption is about it.
    fn is_in_the_news(&self, id: NodeId) -> bool {
        let FloorProps { scene, in_hand, .. } = self.props;
        let has_begun = scene.lesson.as_ref().is_none_or(|lesson| !lesson.at_start);
        match scene.flights.iter().find(|flight| Some(&flight.id) == in_hand.as_ref()) {
            Some(flight) => flight.to == id,
            None => has_begun && scene.caption.rests && scene.caption.node == Some(id),
        }
    }
}

/// One button that opens the others, for a node that has no room for them.
fn menu(node: NodeId, buttons: Vec<Html>) -> Html {
    let (id, list) = (format!("moves-of-{node}"), NodeRef::default());
    let opened = list.clone();
    let close = move |_| drop(opened.cast::<HtmlElement>().map(|list| list.hide_popover()));
    html! {
        <>
            <button class="move" data-menu="" popovertarget={id.clone()}>{ t!("screen-move-aim", verb = t!("moves")) }<span class="sr">{ name(&node) }</span></button>
            <div {id} ref={list} class="move-menu" popover="auto" onclick={close}>{ for buttons }</div>
        </>
    }
}

/// A node's variables. Long ones, such as a log, are on its shelves.
fn fields(scene: &Scene, node: NodeId) -> Html {
    let states = scene.cards.iter().flat_map(|cards| &cards.states).filter(|state| state.node == node);
    let lines = states.flat_map(|state| state.disk.iter().chain(&state.memory)).flat_map(|field| match &field.value {
        FieldValue::Fields(parts) if field_text(field).len() > FIELD_BYTES_MAX => &parts[..],
        _ => std::slice::from_ref(field),
    });
    let lines = lines.map(|field| (&field.name, field_text(field))).filter(|(_, value)| value.len() <= FIELD_BYTES_MAX);
    html! { <p class="variables">{ for lines.map(|(name, value)| html! { <code>{ format!("{name} {value}") }</code> }) }</p> }
}

fn log_end(slots: &[Slot]) -> Html {
    let entry = |slot: &Slot| html! { <i class={slot.settled.then_some("settled")}>{ &slot.text }</i> };
    html! { if !slots.is_empty() { <p class="log-end">{ for slots.iter().map(entry) }</p> } }
}

fn votes((given, needed): (usize, usize)) -> Html {
    html! {
        <p class="vote-count" data-votes={given.to_string()}>
            <>{ for (0..given.max(needed)).map(|index| html! { <i class={(index < given).then_some("given")} /> }) }</>
            <small aria-hidden="true">{ if given > needed { given.to_string() } else { format!("{given}/{needed}") } }</small>
            <span>{ if given < needed { t!("picture-votes", given = given, needed = needed) } else { t!("screen-enough-votes", n = given) } }</span>
        </p>
    }
}
