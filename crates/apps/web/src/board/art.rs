//! The board's characters and small things.

use quorum_game::table::{Lease, Mood, Token};
use quorum_kernel::NodeId;
use quorum_text::{name, say};
use yew::{Html, classes, html};

use crate::{files::own_picture, widgets::draw_picture};

/// How many colors the style sheet has for ballots and terms.
const ERAS: u32 = 6;

/// The class that gives something the color of a ballot or term.
pub fn era_class(era: Option<u32>) -> Option<String> {
    era.filter(|era| *era > 0).map(|era| format!("era-{}", (era - 1) % ERAS + 1))
}

pub fn person(client: NodeId, mood: Mood) -> Html {
    let expression = match mood {
        Mood::Calm => html! { <use href="#mood-calm" /> },
        Mood::Hurt => html! { <><use href="#mood-upset" /><path class="tear" d="M33 32q3 4.5 0 5.5-3-1 0-5.5z" /></> },
        Mood::Waiting => {
            html! { <><path class="eyes" d="M19 28.5v.5m12-.5v.5" /><path class="line" d="M21 37h6" /></> }
        }
        Mood::Happy => html! {
            <><path class="line" d="M15 29.5q3-4 6 0m6 0q3-4 6 0" /><path class="grin" d="M17.5 34h13a6.5 6.5 0 0 1-13 0z" /></>
        },
    };
    let head = format!("#face-{}", (client.number() - 1) % 3 + 1);
    html! { <svg class="face" viewBox="0 0 48 48" aria-hidden="true"><use href={head} />{ expression }</svg> }
}

/// How a server looks.
#[derive(Clone, Copy, PartialEq)]
pub enum Expression {
    Calm,
    Pleased,
    Refusing,
    Shocked,
    Down,
}

pub fn server(expression: Expression, is_leader: bool) -> Html {
    let features = match expression {
        Expression::Calm => "M18 25v3m12-3v3M21 34h6",
        Expression::Pleased => "M15 27q3-5 6 0m6 0q3-5 6 0M19 32q5 5 10 0",
        Expression::Refusing => "M15 22l6 3m12-3l-6 3M18 28v.5m12-.5v.5M20 35q4-3 8 0",
        Expression::Shocked => "M18 23v4m12-4v4M24 31a2.2 2.6 0 1 0 .1 0",
        Expression::Down => "M15 23l6 6m0-6l-6 6m12-6l6 6m0-6l-6 6M21 35h6",
    };
    html! {
        <svg class="robot" viewBox="0 0 48 48" aria-hidden="true">
            <path class="ears" d="M3 25v7m42-7v7M24 13V8" />
            <circle class="lamp" cx="24" cy="6" r="3" />
            <rect class="head" x="5" y="12" width="38" height="33" rx="10" />
            <rect class="visor" x="10" y="17" width="28" height="23" rx="7" />
            <path class="features" d={features} />
            <>if is_leader { <use href="#p-crown" transform="translate(9.5 -9) scale(.6)" /> }</>
        </svg>
    }
}

pub fn gremlin(is_beaten: bool) -> Html {
    html! {
        <svg class={classes!("gremlin", is_beaten.then_some("beaten"))} viewBox="0 0 48 48" aria-hidden="true">
            <path fill="#7C4DDB" d="M13 19 1 9q-1 14 9 20zm22 0L47 9q1 14-9 20z" />
            <path fill="#FFD25A" d="m15 14 1-11 6 8zm18 0-1-11-6 8z" />
            <ellipse fill="#A57CF5" cx="24" cy="28" rx="17" ry="18" />
            if is_beaten {
                <path class="line" d="m14 21 6 6m0-6-6 6m14-6 6 6m0-6-6 6M17 37q3.5-4 7 0t7 0" />
            } else {
                <path fill="#FFF" d="m12 20 10 4q-1 5-5.5 4T12 20zm24 0-10 4q1 5 5.5 4T36 20z" />
                <path class="eyes" d="M18 25.5v.1m12-.1v.1" />
                <path fill="#2B1752" d="M13 32q11 4 22 0-2 10-11 10t-11-10z" />
                <path fill="#FFF" d="m16 33 2.5 4 2-3.2zm16 0-2.5 4-2-3.2z" />
            }
        </svg>
    }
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
