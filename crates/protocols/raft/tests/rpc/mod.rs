//! Tests for at-most-once remote procedure calls: scripts with their transcripts (`golden`), a test for each claim
//! (`claims`), the protocol's text (`texts`), and its tutorial (`tutorial`).

mod claims;
mod golden;
mod searches;
mod tutorial;
