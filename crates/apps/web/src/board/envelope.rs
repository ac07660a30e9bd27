//! A message as a letter, with its thread back to its sender and its flight. `motion.rs` places those two.

use quorum_game::table::Mood;
use quorum_kernel::NodeId;
use quorum_text::name;
use yew::{Classes, Html, classes, html};

use super::art;

/// The most arrivals that are animated at once.
const TRIPS_MAX: usize = 8;

pub struct Envelope {
    /// It identifies the letter for as long as that exists.
    pub name: String,
    pub from: NodeId,
    pub to: NodeId,
    pub words: String,
    /// The ballot or term that's stamped on it.
    pub era: Option<u32>,
    /// The number of its color, if it has no stamp and isn't a person's.
    pub color: Option<u32>,
    /// The pictures of what it carries.
    pub things: Vec<Html>,
}

impl Envelope {
    fn color(&self) -> Option<String> {
        art::era_class(self.era.or(self.from.is_client().then(|| self.from.number().into())).or(self.color))
    }

    /// What's written on it.
    pub fn content(&self) -> Html {
        html! {
            <>
                <span class="stamp">
                    if self.from.is_client() { { art::person(self.from, Mood::Calm) } }
                    if let Some(era) = self.era { <span class="era">{ era }</span> }
                </span>
                <span class="text"><small class={classes!(self.from.is_client().then_some("sr"))}>{ name(&self.from) }</small><span>{ &self.words }</span></span>
                <span class="things">{ for self.things.iter().cloned() }</span>
            </>
        }
    }

    /// `parts` are the letter itself, and then the buttons of its moves.
    pub fn draw(&self, class: Classes, parts: Html) -> Html {
        html! {
            <div key={self.name.clone()} class={classes!("envelope", self.color(), class)} data-letter={self.name.clone()}
                data-from={self.from.to_string()} data-to={self.to.to_string()}>{ parts }</div>
        }
    }
}

/// A line from each letter back to its sender.
pub fn threads<'a>(letters: impl Iterator<Item = &'a Envelope>, more: Html) -> Html {
    let thread = |letter: &Envelope| html! { <path key={letter.name.clone()} class={letter.color()} data-thread={letter.name.clone()} /> };
    html! { <svg class="threads" aria-hidden="true"><>{ for letters.map(thread) }</>{ more }</svg> }
}

/// The letters that have just arrived, flying one after the other.
pub fn trips(letters: impl Iterator<Item = Envelope>) -> Html {
    let trip = |(index, letter): (usize, Envelope)| {
        html! {
            <span key={letter.name.clone()} class={classes!("trip", letter.color())} style={format!("--nth:{}", index.min(3))}
                data-trip={letter.name.clone()} data-from={letter.from.to_string()} data-to={letter.to.to_string()}>
                { letter.things.first().cloned() }
            </span>
        }
    };
    html! { <div class="trips" aria-hidden="true">{ for letters.take(TRIPS_MAX).enumerate().map(trip) }</div> }
}
