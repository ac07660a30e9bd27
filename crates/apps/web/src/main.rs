//! The web page of Quorum Lab.

mod app;
mod browser;
mod components;
mod controls;
mod editor;
mod engine;
mod files_worker;
mod game;
mod hooks;
mod i18n;
mod lesson;
mod network;
mod pages;
mod pictures;
mod playback;
mod primitives;
mod query;
mod route;
mod search;
mod selection;
mod setup;
mod site;
mod stage;
mod state;
mod teach;
mod typography;
mod views;
mod worker;

fn main() {
    hooks::keep_focus();
    if site::shows_static_text() {
        // The reader already has the text, and may be scrolling it. Two short tasks disturb that less than a long one.
        quorum_scene_core::i18n::set_language(None);
        gloo::timers::callback::Timeout::new(0, render).forget();
    } else {
        render();
    }
}

fn render() {
    match gloo::utils::document().get_element_by_id("app") {
        Some(root) => drop(yew::Renderer::<app::App>::with_root(root).render()),
        None => drop(yew::Renderer::<app::App>::new().render()),
    }
}
