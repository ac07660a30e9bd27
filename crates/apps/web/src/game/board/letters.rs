//! The letters that wait in front of their receivers.

use quorum_game::frame::{Letter, Offer, Place, Verb};
use quorum_kernel::NodeId;
use quorum_text::say;
use yew::{Html, classes, html};

use super::moves::Moves;
use crate::{
    board::{art, envelope::Envelope},
    widgets::draw_icon,
};

/// The letters for one receiver.
pub fn inbox(node: NodeId, moves: &Moves<'_>, is_formal: bool) -> Html {
    let letters: Vec<_> = moves.frame.letters.iter().filter(|letter| letter.to == node).collect();
    let is_useful = |letter: &&Letter| moves.at(&Place::Letter(letter.name.clone())).any(|offer| offer.is_possible);
    if moves.frame.down.contains(&node) && !letters.is_empty() && !letters.iter().any(is_useful) {
        return html! { <div class="inbox"><p class="pile">{ t!("board-pile", count = letters.len()) }</p></div> };
    }
    let place = |(at, letter): (usize, Option<&Letter>)| {
        letter.map_or_else(|| html! { <div key={at} class="empty-place" /> }, |it| waiting(it, moves, is_formal))
    };
    html! { <div class="inbox">{ for moves.places.arrange(node, &letters).into_iter().enumerate().map(place) }</div> }
}

pub fn envelope(Letter { name, from, to, wording }: &Letter, is_formal: bool) -> Envelope {
    Envelope {
        name: name.clone(),
        from: *from,
        to: *to,
        words: say(if is_formal { &wording.formal } else { &wording.words }),
        era: wording.era,
        color: None,
        things: wording.things.iter().map(|id| art::thing(id)).collect(),
    }
}

fn waiting(letter: &Letter, moves: &Moves<'_>, is_formal: bool) -> Html {
    let (Letter { name: id, from, to, .. }, envelope) = (letter, envelope(letter, is_formal));
    let spoken = envelope.era.map_or_else(|| envelope.words.clone(), |era| format!("{} ({era})", envelope.words));
    let (thing, content) = (t!("board-letter", words = spoken, from = *from, to = *to), envelope.content());
    let place = Place::Letter(id.clone());
    let others = moves.at(&place).filter(|offer| offer.verb != Verb::Deliver && offer.after.is_none());
    let crash_points: Vec<_> = moves.at(&place).filter(|offer| offer.after.is_some()).collect();
    let parts = html! {
        <>
            if let Some(offer) = moves.at(&place).find(|offer| offer.verb == Verb::Deliver) {
                { moves.button(offer, &thing, Some(html! { <>{ content }<span class="tap-mark">{ draw_icon("hand") }</span><span class="sr">{ t!("board-deliver-to", node = *to) }</span></> })) }
            } else {
                <div class="sealed" role="img" aria-label={thing.clone()}>{ content }</div>
            }
            <>{ for others.map(|offer| moves.button(offer, &thing, None)) }</>
            <>if !crash_points.is_empty() { { steps(letter, &thing, &crash_points, moves) } }</>
        </>
    };
    envelope.draw(classes!(), parts)
}

/// A button that opens the steps with which the receiver handles a letter. It can crash after each of them.
fn steps(letter: &Letter, thing: &str, crash_points: &[&Offer], moves: &Moves<'_>) -> Html {
    let id = format!("steps-{}", letter.name.replace(' ', "-"));
    let is_hinted = crash_points.iter().any(|offer| moves.hinted == Some(&offer.label));
    let description = t!("board-move-on", verb = t!("board-crash-during"), thing = thing);
    let step = |offer: &&Offer| {
        let words = offer.after.as_ref().map(say).unwrap_or_default();
        html! { <li><p>{ words.clone() }</p>{ moves.button(offer, &words, None) }</li> }
    };
    html! {
        <>
            <button class={classes!("move", is_hinted.then_some("hinted"))} data-verb="interrupt" popovertarget={id.clone()}
                aria-label={description.clone()} title={description} disabled={crash_points.iter().all(|offer| !offer.is_possible)}>
                { draw_icon("bolt") }{ t!("board-verb-crash") }
                if let Some(left) = crash_points.iter().find_map(|offer| offer.left).filter(|_| !moves.is_shared(Verb::Interrupt)) { <small data-left={left.to_string()} /> }
            </button>
            <div {id} class="crash-points" popover="auto">
                <h2>{ t!("board-steps", node = letter.to) }</h2>
                <ol>{ for crash_points.iter().map(step) }</ol>
            </div>
        </>
    }
}
