//! A scripted cluster (`harness`), and scripts with saved transcripts (`golden`). Each family's tests include this module,
//! so that they can add methods to its types.
#![allow(dead_code, reason = "each protocol's tests use only some of the helpers")]

pub mod golden;
pub mod harness;
pub mod transcript;
