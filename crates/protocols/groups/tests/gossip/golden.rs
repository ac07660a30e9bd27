//! The scripts in `src/gossip/testscripts/`.

use crate::{gossip::harness::cluster, scripted::golden};

#[test]
fn scripts() {
    golden::check("gossip/testscripts", 5, cluster);
}
