//! The board's small things.

use quorum_game::table::{Lease, Mood, Token};
use quorum_kernel::NodeId;
use quorum_text::{name, say};
use yew::{Html, classes, html};

pub use super::cast::{face, figure, gremlin, person, server, verb};
use crate::{files::own_picture, widgets::draw_picture};

/// How many colors the style sheet has for ballots and terms.
const ERAS: u32 = 6;

/// The class that gives something the color of a ballot or term.
pub fn era_class(era: Option<u32>) -> Option<String> {
    era.filter(|era| *era > 0).map(|era| format!("era-{}", (era - 1) % ERAS + 1))
}

/// A value's picture, a person's face, or else the value in words.
pub fn thing(id: &str) -> Html {
    match (id.parse::<NodeId>().ok().filter(|node| node.is_client()), own_picture(id)) {
        (Some(client), _) => person(client, Mood::Calm),
        (None, Some(picture)) => draw_picture(&picture),
        (None, None) => html! { <b aria-hidden="true">{ name(id) }</b> },
    }
}

/// A picture in a circle that drains with its lease. Without a lease, the circle is plain.
pub fn dial(lease: Option<Lease>, picture: Html) -> Html {
    let style = lease.map(|Lease { left, of }| format!("--left:{left};--of:{of}"));
    html! { <span class="lease-dial" {style}>{ picture }</span> }
}

pub fn token(token: &Token) -> Html {
    html! {
        <span class={classes!("token", era_class(token.era))}>
            <>{ for token.thing.as_deref().map(|id| if token.lease.is_some() { dial(token.lease, thing(id)) } else { thing(id) }) }</>
            <>{ for token.thing.as_ref().map(|id| html! { <span class="thing-name">{ name(id) }</span> }) }</>
            <>{ for token.words.as_ref().map(|words| html! { <span class="words">{ say(words) }</span> }) }</>
            <>{ for token.era.map(|era| html! { <span class="era">{ era }</span> }) }</>
        </span>
    }
}

pub fn confetti() -> Html {
    let piece = |index: u32| html! { <i class={era_class(Some(index))} style={format!("--at:{};--lag:{}", index * 37 % 100, index * 7 % 13)} /> };
    html! { <div class="confetti" aria-hidden="true">{ for (1..=48).map(piece) }</div> }
}
