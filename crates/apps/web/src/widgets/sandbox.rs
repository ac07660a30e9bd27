//! The bar and the Share dialog that a run has, both on a game's board and with the clock.

use quorum_kernel::Text;
use quorum_text::say;
use yew::{Callback, Html, html};

use super::{CopyField, FilePicker, Modal, draw_icon, embed_code, link_field};
use crate::platform::{Layout, Query};

/// All that an embedded run has above it.
pub fn embedded_bar(title: String) -> Html {
    let address = gloo::utils::window().location().href().unwrap_or_default();
    let exit = address.rsplit_once('?').map_or(address.as_str(), |(run, _)| run).to_owned();
    html! {
        <header class="lesson-bar">
            <b>{ title }</b><span class="push" />
            <a class="btn small" data-action="exit" href={exit} target="_blank">{ t!("embed-exit") }</a>
        </header>
    }
}

/// The left half of the bar: a button with the run's title, and the clock's switch.
pub fn run_tools(
    title: String,
    (action, on_title): (&'static str, Callback<()>),
    has_clock: bool,
    switch: Callback<()>,
) -> Html {
    html! {
        <>
            <b>{ t!("sandbox") }</b>
            <button class="cluster-name" data-action={action} onclick={on_title.reform(|_| ())}><span>{ title }</span>{ draw_icon("chevron-down") }</button>
            <button class="tool clock-switch" role="switch" aria-checked={has_clock.to_string()} data-action={if has_clock { "by-hand" } else { "with-clock" }}
                onclick={switch.reform(|_| ())}>{ draw_icon("clock") }<span>{ t!("runs-clock") }</span><i /></button>
            <span class="push" />
        </>
    }
}

pub fn tool(action: &'static str, icon: &'static str, words: String, press: Callback<()>) -> Html {
    html! { <button class="tool" data-action={action} onclick={press.reform(|_| ())}>{ draw_icon(icon) }<span>{ words }</span></button> }
}

/// The ways to share a run. `pictures` are the buttons that draw it.
pub fn share_ways(
    title: &str,
    link: Result<(String, Html), Text>,
    pictures: Option<Html>,
    download: Callback<()>,
) -> Html {
    let links = |(run, more): (String, Html)| {
        let embedded = run.clone() + &Query { layout: Layout::EmbedRun, ..Query::default() }.suffix();
        html! {
            <>
                <p>{ t!("share-link-words") }</p>
                { link_field("link", t!("share-link"), run) }
                <CopyField name="embed-run" label={t!("share-embed")} text={embed_code(&embedded, title)} />
                <p><a class="preview" href={embedded} target="_blank">{ t!("share-preview") }</a></p>
                { more }
            </>
        }
    };
    html! {
        <>
            { link.map_or_else(|why| html! { <p class="lost-ink">{ say(&why) }</p> }, links) }
            if let Some(buttons) = pictures { <h3>{ t!("share-pictures") }</h3>{ buttons } }
            <h3>{ t!("share-file") }</h3>
            <p>{ t!("share-file-words") }</p>
            <p class="line"><button class="btn" data-action="download" onclick={download.reform(|_| ())}>{ draw_icon("download") }{ t!("share-download") }</button></p>
        </>
    }
}

pub fn share_dialog(ways: Html, on_close: &Callback<()>) -> Html {
    html! {
        <Modal title={t!("share-title")} {on_close}>
            <div class="share">
                { ways }
                <h3>{ t!("open-title") }</h3>
                <p>{ t!("open-words") }</p>
                <p class="line"><FilePicker on_pick={on_close} /></p>
            </div>
        </Modal>
    }
}
