//! The real incident that a lesson is about.

use quorum_lesson::{Incident, prose::Block};
use yew::{Html, html};

use super::ProseRenderer;
use crate::widgets::draw_icon;

/// An incident's date, name, damage and source.
pub fn draw_incident(incident: &Incident, text: &[Block], renderer: &ProseRenderer) -> Html {
    let (name, damage) = text.split_at_checked(1).unwrap_or_default();
    let kind = if incident.replay { t!("incident-replay") } else { t!("incident-based") };
    html! {
        <div class="incident" data-incident={incident.date.clone()}>
            <p class="when">{ draw_icon("bolt") }{ kind }{ " · " }<time>{ &incident.date }</time></p>
            <p class="name">{ renderer.line(name) }</p>
            { renderer.blocks(damage) }
            <p><a href={incident.source.clone()} rel="noopener noreferrer" target="_blank">{ t!("incident-source") }</a></p>
        </div>
    }
}
