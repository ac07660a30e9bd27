//! Each buggy variant breaks its property in a run that the correct protocol survives.

use quorum_groups::causal_broadcast::CausalBroadcast;
use quorum_kernel::LabProtocol;

use crate::causal_broadcast::harness::{ANSWER_FIRST, run};

#[test]
fn every_variant_breaks_its_property() {
    let then_c3_posts = format!("{ANSWER_FIRST}; invoke c3 post Hi");
    let scripts = [
        ("shows-duplicates", "causal", "invoke c1 post A; duplicate c1>c2 Post#1; settle"),
        ("ignores-gaps", "causal", "invoke c1 post A; invoke c1 post B; deliver c1>c2 Post#2"),
        ("compares-sums", "causal", &then_c3_posts),
        ("ignores-timestamps", "fifo", &then_c3_posts),
        (
            "trusts-early-acks",
            "total",
            "invoke c1 post A; invoke c2 post B; deliver c2>c1 Post#1; deliver c2>c3 Post#1; deliver c1>c3 Ack#1
             settle",
        ),
    ];
    assert_eq!(scripts.len(), CausalBroadcast::MUTANTS.len());
    for ((id, order, script), variant) in scripts.into_iter().zip(CausalBroadcast::MUTANTS) {
        assert_eq!((id, run(id, script).violated), (variant.id, Some(variant.breaks)));
        assert_eq!(run(order, script).violated, None, "{id}");
    }
}
