//! The link from a run to its protocol's chapter.

use quorum_kernel::Text;
use yew::{Html, Properties, component, html};

use super::draw_icon;
use crate::platform::site;

#[derive(Properties, PartialEq)]
pub struct ChapterLinkProps {
    /// The protocol's ID.
    pub protocol: String,
}

/// It opens a new tab, so that the run stays as it is.
#[component]
pub fn ChapterLink(ChapterLinkProps { protocol }: &ChapterLinkProps) -> Html {
    let language = crate::platform::use_translation().languages.spoken;
    html! {
        <a class="chapter" href={format!("{}{protocol}/", site::chapters(&language.code))} target="_blank">
            { t!("chapter-read", protocol = Text::new(protocol)) }{ draw_icon("book") }
        </a>
    }
}
