//! Shows something that has to be loaded or computed first.

use quorum_scene::{Text, i18n::say};
use yew::{Html, html};

use crate::platform::Loaded;

/// Draws the result, or says why there's none. Until then, it shows the text `waiting`.
pub fn when_loaded<T>(loaded: &Loaded<T>, waiting: String, draw: impl FnOnce(&T) -> Html) -> Html {
    match loaded {
        Loaded::Loading => message("status", None, waiting),
        Loaded::Failed(why) => alert(why),
        Loaded::Ready(result) => draw(result),
    }
}

/// Says why something has failed.
pub fn alert(why: &Text) -> Html {
    message("alert", Some("lost-ink"), say(why))
}

fn message(role: &'static str, class: Option<&'static str>, text: String) -> Html {
    html! { <p {role} {class}>{ text }</p> }
}
