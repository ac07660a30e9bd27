//! The medals for a puzzle or a whole lesson.

use yew::{Html, html};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Medal {
    Solved,
    /// Solved with the fewest moves that are known.
    Gold,
}

impl Medal {
    /// The medal for a solution with this many moves.
    pub fn of(moves: u32, par: Option<u32>) -> Self {
        if par.is_some_and(|par| moves <= par) { Self::Gold } else { Self::Solved }
    }
}

pub fn draw_medal(medal: Medal) -> Html {
    let (name, words) = match medal {
        Medal::Solved => ("solved", t!("medal-solved")),
        Medal::Gold => ("gold", t!("medal-gold")),
    };
    html! {
        <svg class="medal" viewBox="0 0 48 48" role="img" data-medal={name}>
            <title>{ words }</title><use href={format!("#medal-{name}")} />
        </svg>
    }
}
