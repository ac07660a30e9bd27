//! Who said what, and who has how many votes: the speakers above, and a column for each listener below.

use quorum_kernel::{
    Arg, Text,
    inspect::{Count, Item, Voter},
};
use quorum_scene_core::i18n::name;
use yew::{Html, classes, html};

use super::{
    actor::{Cast, Words, port},
    item::{card, color},
};
use crate::t;

pub fn draw(cast: &Cast<'_>, speakers: &[Voter], listeners: &[Voter]) -> Html {
    let speaker = |voter: &Voter| {
        html! {
            <li key={voter.node.to_string()} data-row={voter.node.to_string()}>
                { cast.actor(voter.node, Words::OrCaption(&voter.status)) }
                { place("speech", voter.bubble.as_ref(), "picture-says") }
                { for voter.count.iter().map(|count| pips(voter, count)) }
                { port(voter.node) }
            </li>
        }
    };
    let listener = |voter: &Voter| {
        html! {
            <li key={voter.node.to_string()} data-row={voter.node.to_string()}>
                { port(voter.node) }
                { cast.actor(voter.node, Words::OrCaption(&voter.status)) }
                { place("speech", voter.bubble.as_ref(), "picture-heard") }
                { for voter.count.iter().map(|count| pips(voter, count)) }
                { place("decision", voter.decision.as_ref(), "picture-decided") }
            </li>
        }
    };
    html! {
        <div class="voters">
            if !speakers.is_empty() { <ul class="speakers">{ for speakers.iter().map(speaker) }</ul> }
            <ul class="listeners">{ for listeners.iter().map(listener) }</ul>
        </div>
    }
}

/// An item, or the room for it. Unless it has a detail of its own, it says how the node has come by it.
fn place(class: &'static str, item: Option<&Item>, verb: &str) -> Html {
    let card =
        |item: &Item| card(&Item { detail: item.detail.clone().or_else(|| Some(Text::new(verb))), ..item.clone() }, "");
    html! { <p class={classes!("place", class)}>{ for item.map(card) }</p> }
}

/// One pip per vote with its voter's name, and an empty one for each that's still needed.
fn pips(voter: &Voter, Count { voters, needed }: &Count) -> Html {
    let missing = (*needed as usize).saturating_sub(voters.len());
    html! {
        <p class={classes!("pips", voter.bubble.as_ref().map(color), (missing == 0).then_some("enough"))} data-votes={voters.len().to_string()}>
            <span aria-hidden="true">
                <>{ for voters.iter().map(|id| html! { <b key={id.to_string()}>{ name(id) }</b> }) }</>
                <>{ for (0..missing).map(|_| html! { <i /> }) }</>
            </span>
            <small>{ t!("picture-votes", given = voters.len(), needed = *needed) }</small>
            if !voters.is_empty() { <span class="sr">{ t!("picture-voters", nodes = voters.iter().copied().collect::<Arg>()) }</span> }
        </p>
    }
}
