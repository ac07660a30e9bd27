//! The button that opens the protocol's rules during a puzzle, and after its win.

use yew::{Html, html};

use crate::{hooks::Session, primitives::draw_icon, t};

/// Empty if the protocol has no rule sheet.
pub fn rules_button(session: &Session) -> Html {
    let (has_rules, session) = (session.scene().is_some_and(|scene| scene.has_rules), session.clone());
    html! {
        if has_rules {
            <button class="btn quiet tools" data-action="rules" onclick={move |_| session.show_rules(true)}>{ draw_icon("book") }{ t!("rules") }</button>
        }
    }
}
