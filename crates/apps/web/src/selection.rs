//! What's selected on the stage.

use quorum_kernel::NodeId;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selection {
    Node(NodeId),
    /// A message, by its ID, such as `n5>n3 Vote#18`.
    Message(String),
}

/// The item of a drawing that an event is about.
pub fn selection_of(event: &Event) -> Option<Selection> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let named = |name: &str| target.closest(&format!("[{name}]")).ok()??.get_attribute(name);
    named("data-message").map(Selection::Message).or_else(|| named("data-node")?.parse().ok().map(Selection::Node))
}
