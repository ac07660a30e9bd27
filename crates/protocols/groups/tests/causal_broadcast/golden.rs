//! The scripts in `src/causal_broadcast/testscripts/`.

use quorum_testing::scripted::golden;

use crate::causal_broadcast::harness::CausalBroadcastFormat;

#[test]
fn scripts() {
    golden::check::<CausalBroadcastFormat>("causal_broadcast/testscripts", 5, "");
}
