//! The web page of Quorum Lab. Its program is in `bin`, and nothing else is meant to use this library.
#![doc(hidden)]

/// Returns a message in the reader's language: `t!("tab-title", title = name)`.
macro_rules! t {
    ($id:literal $(, $name:ident = $value:expr)* $(,)?) => {
        quorum_text::say(&quorum_kernel::Text::new($id)$(.with(stringify!($name), $value))*)
    };
}

mod board;
mod files;
mod game;
mod lesson;
mod pages;
mod platform;
mod teach;
mod timed;
mod widgets;

/// Starts the page.
pub fn start() {
    platform::keep_focus();
    if platform::site::shows_static_text() {
        // The reader already has the text, and may be scrolling it. Two short tasks disturb that less than a long one.
        quorum_text::set_language(None);
        gloo::timers::callback::Timeout::new(0, render).forget();
    } else {
        render();
    }
}

fn render() {
    let root = gloo::utils::document().get_element_by_id("app");
    root.map_or_else(yew::Renderer::<pages::App>::new, yew::Renderer::with_root).render();
}
