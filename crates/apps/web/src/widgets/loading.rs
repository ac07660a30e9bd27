//! Shows something that has to be loaded or computed first.

use quorum_kernel::Text;
use quorum_text::say;
use yew::{Html, html};

use crate::platform::Loaded;

/// Draws the result, or says why there's none. Until then, it shows the text `waiting`.
pub fn when_loaded<T>(loaded: &Loaded<T>, waiting: String, draw: impl FnOnce(&T) -> Html) -> Html {
    match loaded {
        Loaded::Loading => html! { <p role="status">{ waiting }</p> },
        Loaded::Failed(why) => alert(why),
        Loaded::Ready(result) => draw(result),
    }
}

/// Says why something has failed.
pub fn alert(why: &Text) -> Html {
    html! { <p role="alert" class="lost-ink">{ say(why) }</p> }
}
