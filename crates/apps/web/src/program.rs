//! Starts and ends the drawing of the page.

use std::cell::Cell;

use yew::{BaseComponent, Renderer};

thread_local! {
    static DESTROY: Cell<Option<Box<dyn FnOnce()>>> = const { Cell::new(None) };
}

/// Draws the root component, and keeps it up to date until [`end`].
pub fn render<Root: BaseComponent<Properties = ()>>() {
    let root = gloo::utils::document().get_element_by_id("app");
    let page = root.map_or_else(Renderer::<Root>::new, Renderer::with_root).render();
    DESTROY.set(Some(Box::new(|| page.destroy())));
}

/// Removes the page with its listeners, so that another program can draw it.
pub fn end() {
    if let Some(destroy) = DESTROY.take() {
        destroy();
    }
}
