//! Each buggy variant breaks its property in a run that the correct protocol survives.

use quorum_groups::causal_broadcast::CausalBroadcast;
use quorum_kernel::LabProtocol;

use crate::causal_broadcast::{ANSWER_FIRST, run};

#[test]
fn every_variant_breaks_its_property() {
    let then_c3_posts = format!("{ANSWER_FIRST}; ask c3 post Hi");
    let scripts = [
        ("shows-duplicates", "causal", "ask c1 post A; duplicate c1>c2 Post; settle"),
        ("ignores-gaps", "causal", "ask c1 post A; ask c1 post B; deliver c1>c2 Post#2"),
        ("compares-sums", "causal", &then_c3_posts),
        ("ignores-timestamps", "fifo", &then_c3_posts),
        (
            "trusts-early-acks",
            "total",
            "ask c1 post A; ask c2 post B; deliver c2>c1 Post; deliver c2>c3 Post; deliver c1>c3 Ack; settle",
        ),
    ];
    assert_eq!(scripts.len(), CausalBroadcast::MUTANTS.len());
    for ((id, order, script), variant) in scripts.into_iter().zip(CausalBroadcast::MUTANTS) {
        assert_eq!((id, run(id, script).violated), (variant.id, Some(variant.breaks)));
        assert_eq!(run(order, script).violated, None, "{id}");
    }
}
