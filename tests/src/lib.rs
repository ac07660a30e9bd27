//! Shared helpers for tests that span several crates.

// These modules need an engine with all protocols, which isn't built for the browser.
#[cfg(not(target_arch = "wasm32"))]
mod ask;
#[cfg(not(target_arch = "wasm32"))]
pub mod hostile;
pub mod mutate;
#[cfg(not(target_arch = "wasm32"))]
pub mod plan;

#[cfg(not(target_arch = "wasm32"))]
pub use ask::{Ask, engine};
use quorum_kernel::LabProtocol;
use quorum_sim::LabeledAction;

/// Parses an action's label.
pub fn act<P: LabProtocol>(label: &str) -> LabeledAction<P> {
    label.parse().unwrap_or_else(|error| panic!("{error}"))
}
