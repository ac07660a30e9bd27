//! Helpers shared by all protocol tests: a scripted cluster (`lab`), scripts with saved transcripts (`golden`), and
//! random numbers for random walks (`random`).
#![allow(dead_code, reason = "each protocol's tests use only some of the helpers")]

pub mod golden;
pub mod lab;
pub mod random;
pub mod texts;
pub mod transcript;

use quorum_dispatch as _;
