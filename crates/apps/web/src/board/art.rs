//! The board's small things.

use yew::{Html, html};

pub use super::cast::{face, figure, gremlin, person, server, verb};

/// How many colors the style sheet has for ballots and terms.
const ERAS: u32 = 6;

/// The class that gives something the color of a ballot or term.
pub fn era_class(era: Option<u32>) -> Option<String> {
    era.filter(|era| *era > 0).map(|era| format!("era-{}", (era - 1) % ERAS + 1))
}

pub fn confetti() -> Html {
    let piece = |index: u32| html! { <i class={era_class(Some(index))} style={format!("--at:{};--lag:{}", index * 37 % 100, index * 7 % 13)} /> };
    html! { <div class="confetti" aria-hidden="true">{ for (1..=48).map(piece) }</div> }
}
