//! The same seed gives the same run on every machine. This checks the committed table natively, and
//! `wasm_determinism.rs` checks it in the browser.

use quorum_tests::{TABLE, assert_table, table};

#[test]
fn every_run_matches_the_committed_table() {
    if std::env::var_os("UPDATE_TABLE").is_some() {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/determinism.txt");
        std::fs::write(path, table()).expect("the table can be written");
        return;
    }
    assert_table();
}

#[test]
fn the_table_has_a_run_with_and_without_faults_for_every_protocol() {
    for id in quorum_protocols::IDS {
        for kind in ["calm", "stormy"] {
            assert!(TABLE.lines().any(|line| line.starts_with(&format!("{id}-{kind} "))), "{id}-{kind}");
        }
    }
}
