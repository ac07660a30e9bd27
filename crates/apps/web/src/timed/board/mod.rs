//! A run with a clock on the board: two rows of nodes, and their letters in the sky between them.
//!
//! The style sheet places everything. The rows take the room that their nodes need, and the letters get the rest.

mod content;
mod cuts;
mod drain;
mod lineup;
mod mail;
mod pictures;
mod props;
mod rows;
mod seats;
mod stakes;

use quorum_kernel::NodeId;
use yew::{Html, classes, component, html, use_effect_with, use_node_ref};

use self::{cuts::Cuts, mail::Mail, rows::Rows, seats::Seats};
use crate::{
    board::{envelope, motion::use_motion},
    platform::{focus, use_size},
};

pub use self::{
    content::first_phrase,
    lineup::lineup,
    mail::letter_in_hand,
    pictures::{has_own_drawing, picture_stage},
    props::{FloorProps, PlacedMove, Repair},
    stakes::{is_broken, shared_stakes},
};

#[component]
pub fn Floor(props: &FloorProps) -> Html {
    crate::platform::use_translation();
    let (scene, floor, room, sky) = (&props.scene, use_node_ref(), use_node_ref(), use_node_ref());
    let (size, sky_size) = (use_size(room.clone()).unwrap_or_default(), use_size(sky.clone()).unwrap_or_default());
    use_motion(&floor);
    // A letter that's taken in hand gets a new element, so the sky has inherited its focus.
    use_effect_with(props.in_hand.clone(), |_| focus(".airspace:focus .in-hand"));
    let rows = Rows::of(scene);
    let cuts = Cuts::new(scene, &rows);
    let mail = Mail::new(props, &rows, sky_size.y);
    let seats = Seats { props, cuts: &cuts, size };
    let row = |class: &'static str, nodes: &[NodeId]| {
        html! { <div class={classes!("seats", class)} hidden={nodes.is_empty()} data-held-at="">{ seats.draw(nodes) }</div> }
    };
    let at_start = scene.lesson.as_ref().is_some_and(|lesson| lesson.at_start);
    let class = classes!(
        "floor",
        at_start.then_some("at-start"),
        props.is_aiming.then_some("aiming"),
        props.by_hand.is_some().then_some("manual")
    );
    html! {
        <div {class} ref={floor}>
            <i class="room" ref={room} />
            { envelope::threads(mail.with_threads(), html! { <>{ mail.onward_line() }{ cuts.lines() }</> }) }
            { shared_stakes(props.stakes_on(None)) }
            { row("upper", &rows.upper) }
            <div class="airspace" ref={sky} data-filled-for={sky_size.y.to_string()} role="group" aria-label={t!("screen-network")}>
                <div class="inboxes upper">{ for rows.upper.iter().map(|node| mail.inbox(*node)) }</div>
                { mail.hand() }
                <div class="inboxes lower">{ for rows.lower.iter().map(|node| mail.inbox(*node)) }</div>
                <>{ cuts.marks(&props.repairs) }</>
            </div>
            { row("lower", &rows.lower) }
            { envelope::trips(mail.arrivals()) }
        </div>
    }
}
