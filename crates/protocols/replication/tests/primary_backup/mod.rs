//! Tests of primary-backup and chain replication.

mod claims;
mod golden;
mod harness;
mod mutants;
mod shown;
