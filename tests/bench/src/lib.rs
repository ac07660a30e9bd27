//! Benchmarks for speed and size. `cargo xtask bench` builds and runs them, and prints the results.
//!
//! Timings on a shared machine are noisy, so nothing here passes or fails. Each result is shown next to its target, and
//! the kernel's throughput is compared with a well-known library that does the same work in the same run. The results
//! don't predict performance on other machines.

pub mod clock;
mod cluster;
#[cfg(feature = "raft-rs")]
mod peer;
pub mod rates;
pub mod recorded;
pub mod workload;

#[cfg(not(target_arch = "wasm32"))]
pub mod jobs;
#[cfg(not(target_arch = "wasm32"))]
pub mod languages;
#[cfg(not(target_arch = "wasm32"))]
pub mod linear;
#[cfg(not(target_arch = "wasm32"))]
pub mod native;
#[cfg(not(target_arch = "wasm32"))]
pub mod searched;
#[cfg(not(target_arch = "wasm32"))]
mod stateright_model;
#[cfg(not(target_arch = "wasm32"))]
pub mod table;
#[cfg(not(target_arch = "wasm32"))]
pub mod web;
