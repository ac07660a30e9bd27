//! The web page of Quorum Lab. Its two programs are in `bin`, and nothing else is meant to use this library.
#![doc(hidden)]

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
mod program;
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

/// Starts the page without the instructors' tools. It loads the other program when one of them is opened.
pub fn start_player() {
    // If this program takes over from the player, that one goes on doing this.
    if !site::has_taken_over() {
        hooks::keep_focus();
    }
    if site::shows_static_text() {
        // The reader already has the text, and may be scrolling it. Two short tasks disturb that less than a long one.
        quorum_scene_core::i18n::set_language(None);
        gloo::timers::callback::Timeout::new(0, program::render::<app::App>).forget();
    } else {
        program::render::<app::App>();
    }
}

/// Starts the whole page.
pub fn start_with_tools() {
    pages::include_tools();
    start_player();
}
