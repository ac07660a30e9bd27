//! Tests the claims that only the text of `hashing-compared` makes.

use quorum_kernel::LabProtocol;
use quorum_lesson::play;
use quorum_protocols::hash_ring::HashRing;
use quorum_sim::History;

use super::{
    StepText, check,
    modulo_vs_ring::{all, has_just, holds, member, moved, not},
};

#[test]
fn text_of_hashing_compared_matches_its_runs() {
    let jump = || {
        let keys = [has_just("n2", "dlp"), has_just("n3", "gj"), has_just("n4", "ci"), has_just("n5", "aefmo")];
        all([all(keys), has_just("n6", "bhkn")])
    };
    let table = || all([has_just("n4", "gm"), holds("n2", "f"), not(holds("n3", "f"))]);
    let steps: [StepText<HashRing>; 4] = [
        StepText::of("side-by-side", not(member("n6")), member("n6")),
        // h gets number 1, which is n3.
        StepText::of("the-last-goes", jump(), all([moved(4), has_just("n3", "ghj"), not(member("n6"))])),
        // Number 3 was n5, and is now n6. Only n stays.
        StepText::of(
            "one-in-the-middle",
            jump(),
            all([moved(12), has_just("n4", "ghj"), has_just("n5", "bcik"), has_just("n6", "aefmno")]),
        ),
        StepText::of(
            "a-table",
            table(),
            all([moved(3), holds("n3", "f"), not(holds("n2", "f")), member("n2"), member("n3"), not(member("n4"))]),
        ),
    ];
    check("hashing-compared", &steps);
}

/// The bars that the first step describes.
#[test]
fn the_charts_in_the_first_step_match_the_text() {
    let lesson = super::read_lesson::<HashRing>("hashing-compared");
    let mut history = History::<HashRing>::new(lesson.lesson.scenario.clone()).expect("a good scenario");
    play(&lesson.steps[0].task.script(), &mut history).expect("it can be played");
    let chart = |id: &str| HashRing::chart(history.run().world(), history.run().monitor(), id).bars;
    let moved: Vec<(String, u64)> =
        chart("placements").into_iter().map(|bar| (bar.label.id.replace("hash-ring-bar-", ""), bar.value)).collect();
    let expected =
        [("modulo", 789), ("ring", 171), ("rendezvous", 201), ("jump", 201), ("maglev", 256), ("bounded", 206)];
    assert_eq!(moved, expected.map(|(name, moved)| (name.to_owned(), moved)));
    assert!(chart("placements").iter().all(|bar| bar.expected == Some(200)));
    let bounded = chart("fullest").pop().expect("six bars");
    assert!(bounded.value <= bounded.expected.expect("even shares") * 11 / 10);
}
