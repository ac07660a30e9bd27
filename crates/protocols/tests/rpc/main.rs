//! Tests for at-most-once remote procedure calls: scripts with their transcripts (`golden`), a test for each claim
//! (`claims`), the protocol's text (`texts`), and its tutorial (`tutorial`).

#[path = "../common/mod.rs"]
mod common;

mod claims;
mod golden;
mod texts;
mod tutorial;
