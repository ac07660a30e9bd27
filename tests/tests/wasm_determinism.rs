//! The same seed gives the same run on every machine. This checks the committed table in the browser.
#![cfg(target_arch = "wasm32")]

use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_test]
fn every_run_matches_the_committed_table() {
    let runs = |table: &str| table.lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect::<Vec<_>>();
    let committed = include_str!(concat!(env!("OUT_DIR"), "/determinism.txt"));
    assert_eq!(runs(&quorum_testing::determinism::table::<quorum_protocols::families::All>()), runs(committed));
}
