//! A value, with the same icon, name and color wherever it is.

use quorum_kernel::inspect::{Item, ItemState};
use quorum_text::{label, own_name, say};
use yew::{Html, classes, html};

use crate::{
    files::own_picture,
    widgets::{draw_icon, draw_picture, face},
};

/// The classes of the style sheet's colors, apart from gray.
const COLORS: [&str; 6] = ["blue", "amber", "plum", "teal", "pink", "olive"];

pub fn color(item: &Item) -> &'static str {
    item.color.checked_sub(1).map_or("gray", |color| COLORS[color as usize % COLORS.len()])
}

/// The lesson's picture for the value, or else the face of the person that it's from.
fn icon(item: &Item) -> Option<Html> {
    own_picture(&item.value).map(|picture| draw_picture(&picture)).or_else(|| {
        let person = item.owner.filter(|owner| owner.is_client() && own_name(&owner.to_string()).is_some())?;
        Some(html! { <svg class="art" viewBox="0 0 48 48" aria-hidden="true">{ face(person, false) }</svg> })
    })
}

/// The item as a card. Another item in the same place gets a new element, so that its arrival is animated.
pub fn card(item: &Item) -> Html {
    let (state, mark) = match item.state {
        ItemState::Open => ("open", None),
        ItemState::Final => ("final", Some(("check", t!("picture-final")))),
        ItemState::Wrong => ("wrong", Some(("bolt", t!("picture-wrong")))),
    };
    html! {
        <span key={format!("{} {}", item.value, item.color)} class={classes!("item", color(item))} data-item={item.value.clone()} data-state={state}>
            { icon(item) }
            <span class="words"><b>{ label(item) }</b>{ " " }if let Some(detail) = &item.detail { <small>{ say(detail) }</small> }</span>
            if let Some((icon, words)) = mark { <span class="state">{ draw_icon(icon) }<span class="sr">{ words }</span></span> }
        </span>
    }
}
