//! The tabs of a run's views.

use quorum_kernel::Text;
use quorum_scene::{Scene, ViewTab};
use quorum_text::say;
use yew::{Callback, Html, KeyboardEvent, NodeRef, html};

use crate::{
    platform::{find_all, focused_among},
    widgets::draw_icon,
};

/// The tabs of these views.
pub fn view_tabs(scene: &Scene, views: &[&ViewTab], on_view: &Callback<Option<String>>) -> Html {
    let open = scene.view.as_ref().map(|view| view.id.as_str());
    let list = NodeRef::default();
    let tabs = list.clone();
    let onkeydown = move |event: KeyboardEvent| step(&event, &tabs);
    let tab = |id: &str, words: String, alarm: Option<&Text>| {
        let (here, name, wanted) = (open == Some(id), id.to_owned(), id.to_owned());
        let onclick = on_view.reform(move |_| Some(wanted.clone()));
        html! {
            <button key={name.clone()} role="tab" id={format!("tab-{name}")} data-view={name} aria-selected={here.to_string()}
                aria-controls="view" tabindex={if here { "0" } else { "-1" }} {onclick}>
                { words }
                if let Some(alarm) = alarm { <span class="alarm">{ draw_icon("drop") }{ say(alarm) }</span> }
            </button>
        }
    };
    html! {
        <div class="view-tabs" role="tablist" aria-label={t!("views")} ref={list} {onkeydown}>
            { for views.iter().map(|view| tab(&view.id, say(&view.title), view.alarm.as_ref())) }
        </div>
    }
}

/// Arrow keys, Home and End move to another tab and open it.
fn step(event: &KeyboardEvent, list: &NodeRef) {
    let tabs = find_all(list.cast(), "[role=tab]");
    let Some(at) = focused_among(&tabs) else { return };
    let to = match event.key().as_str() {
        "ArrowLeft" => (at + tabs.len() - 1) % tabs.len(),
        "ArrowRight" => (at + 1) % tabs.len(),
        "Home" => 0,
        "End" => tabs.len() - 1,
        _ => return,
    };
    event.prevent_default();
    let _unfocused = tabs[to].focus();
    tabs[to].click();
}
