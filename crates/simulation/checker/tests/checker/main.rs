//! Tests of the checker: liveness and histories. Searches of real protocols are in their families' tests.
#![cfg(not(target_arch = "wasm32"))]

mod consistency;
mod eventually;
mod linear;

use quorum_checker::{Limits, Outcome, Space, StateSearch};
use quorum_kernel::Spec;

/// Runs a search to its end, in slices of an odd size.
fn search<P: Spec>(space: Space<P>, limits: Limits, threads: usize) -> (StateSearch<P>, Outcome<P>) {
    let mut search = StateSearch::breadth_first(space, limits);
    loop {
        if let Some(outcome) = search.advance(777, threads) {
            return (search, outcome);
        }
    }
}
