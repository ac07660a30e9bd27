//! What every program does when it starts.

use yew::Renderer;

use crate::{
    pages::{App, Program},
    platform::{keep_focus, site, switching},
};

pub fn start(program: Program) {
    program.install();
    keep_focus();
    if site::shows_static_text() {
        // The reader already has the text, and may be scrolling it. Two short tasks disturb that less than a long one.
        quorum_text::set_language(None);
        gloo::timers::callback::Timeout::new(0, render).forget();
    } else {
        render();
    }
}

fn render() {
    let root = gloo::utils::document().get_element_by_id("app");
    let app = root.map_or_else(Renderer::<App>::new, Renderer::with_root).render();
    switching::stop_with(Box::new(|| app.destroy()));
}
