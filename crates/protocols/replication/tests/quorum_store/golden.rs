//! The scripts in `src/quorum_store/testscripts/`.

use crate::{quorum_store::harness::cluster, scripted::golden};

#[test]
fn scripts() {
    golden::check("quorum_store/testscripts", 5, cluster);
}
