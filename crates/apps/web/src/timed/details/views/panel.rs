//! What's around every view.

use quorum_scene::OpenView;
use quorum_text::say;
use yew::{Html, html};

use crate::widgets::{consistency, draw_icon};

/// A view's description and findings, with its drawing.
pub fn view_panel(view: &OpenView, drawing: Html) -> Html {
    html! {
        <div class="view-panel" tabindex="0" data-open-view={view.id.clone()}>
            <p class="about">{ say(&view.about) }</p>
            { for view.findings.iter().map(|finding| html! {
                <p class={if finding.faulty { "finding faulty" } else { "finding" }}>
                    { draw_icon(if finding.faulty { "drop" } else { "check" }) }<span>{ say(&finding.words) }</span>
                </p>
            }) }
            { drawing }
            { consistency(&view.models) }
        </div>
    }
}
