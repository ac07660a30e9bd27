//! The bar above the sandbox by hand.

use quorum_text::say;
use wasm_bindgen_futures::spawn_local;
use yew::{Callback, Html, html};

use super::state::OpenRun;
use crate::{
    lesson::{ScreenMenu, home_link, menu_item},
    widgets::{StorageRisk, draw_icon, embedded_bar, run_tools, tool},
};

/// What's in front of the board.
#[derive(Clone, Copy, PartialEq)]
pub enum Overlay {
    Runs,
    Share,
}

pub fn bar(open: &OpenRun, is_embedded: bool, show: &Callback<Option<Overlay>>) -> Html {
    if is_embedded {
        return embedded_bar(t!("sandbox"));
    }
    let own = open.clone();
    let with_clock = Callback::from(move |()| {
        let open = own.clone();
        spawn_local(async move {
            if let Err(why) = super::clock::turn_on(&open).await {
                open.report(why);
            }
        });
    });
    html! {
        <header class="lesson-bar">
            { home_link() }
            { run_tools(open.run.name.clone(), ("runs", show.reform(|()| Some(Overlay::Runs))), false, with_clock) }
            { tool("share", "share", t!("share"), show.reform(|()| Some(Overlay::Share))) }
            <button class="rules-key" data-action="rules" popovertarget="game-rules">{ draw_icon("book") }{ t!("board-rules-short") }</button>
            <ScreenMenu>{ menu_item("start-over", t!("runs"), show.reform(|()| Some(Overlay::Runs))) }</ScreenMenu>
            <div class="banners" role="status">
                { for open.notice.iter().map(|text| html! { <p class="notice-words" data-notice="">{ say(text) }</p> }) }
                if open.keeper().has_saved() { <StorageRisk /> }
            </div>
        </header>
    }
}
