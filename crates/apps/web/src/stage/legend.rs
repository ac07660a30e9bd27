//! The legend below the stage: one item per kind of message.

use quorum_scene_core::{LegendItem, i18n::say};
use yew::{Html, Properties, component, html};

use crate::{primitives::draw_glyph, t};

#[derive(Properties, PartialEq)]
pub struct LegendProps {
    pub items: Vec<LegendItem>,
}

#[component]
pub fn Legend(LegendProps { items }: &LegendProps) -> Html {
    crate::hooks::use_translation();
    html! {
        <ul class="legend" aria-label={t!("stage-legend")}>
            { for items.iter().map(|item| html! { <li>{ draw_glyph(item.look) }{ say(&item.words) }</li> }) }
        </ul>
    }
}
