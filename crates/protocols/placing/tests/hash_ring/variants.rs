//! What the standard tests don't show about the buggy variants. `violations/` has a run for each that breaks safety.

use quorum_testing::scripted::choice_of;

use crate::hash_ring::harness::{Harness, ONE, Queries, new_cluster};

/// c1 doesn't know that n3 has joined, writes to n2, and gets an acknowledgement.
#[test]
fn serves_stale() {
    let mut buggy = new_cluster(3, Some("serves-stale"), ONE);
    buggy.run("invoke c2 join n3\nsettle\ninvoke c1 put a 2\nsettle");
    assert_eq!((buggy.value(2, "a"), buggy.value(3, "a")), (Some("2".to_owned()), None));
    assert_eq!(buggy.replies, ["settled", "done"]);
}

/// `a` belongs to n3. While n3 is down, c2 stores the new value on n2, and c1 never hears of that.
#[test]
fn skips_silent_lets_a_server_return_with_old_data() {
    let options = &[("replicas", 1), ("virtual-nodes", 1), ("spare", 0)];
    let script = "invoke c1 put a 1; settle; crash n3; invoke c2 put a 2; settle; fire c2 retry; settle
        restart n3; invoke c1 get a; settle";
    Harness::assert_exposes_bug(&choice_of(3, 2, Some("skips-silent"), options), "linearizable", script);
    // The client that has skipped n3 asks it again too.
    let mut buggy = new_cluster(3, Some("skips-silent"), options);
    buggy.run(script);
    buggy.run("invoke c2 get a; settle");
    assert_eq!(buggy.replies, ["done", "done", "1", "1"]);
    assert_eq!((buggy.value(2, "a"), buggy.value(3, "a")), (Some("2".to_owned()), Some("1".to_owned())));
}

/// The same happens if n2 leaves and joins again, unless those changes hand the keys over.
#[test]
fn a_server_that_rejoins_without_a_handover_has_old_data() {
    let script = "invoke c1 put x 1; settle; invoke c2 leave n2; settle; invoke c2 put x 2; settle
        invoke c2 join n2; settle; invoke c1 get x; settle";
    for (mutant, read) in [(None, "2"), (Some("switches-at-once+keeps-old-keys+pushes-views"), "1")] {
        let cluster = new_cluster(5, mutant, ONE).after(script);
        assert_eq!(cluster.replies, ["done", "settled", "done", "settled", read], "{mutant:?}");
    }
}

/// Without a handover, copies arrive in the final view. They still only count as unnecessary between nodes that stay.
#[test]
fn switches_at_once_is_judged_by_the_change_that_has_just_ended() {
    let puts: String = ('a'..='p').map(|key| format!("invoke c1 put {key} 1; settle; ")).collect();
    for (mutant, is_needed) in [("switches-at-once", true), ("switches-at-once+spaces-evenly", false)] {
        let mut cluster = new_cluster(5, Some(mutant), ONE);
        cluster.run(&format!("{puts}invoke c2 join n5; settle; invoke c2 leave n3; settle"));
        let holds = |id| cluster.verdict(id).holds;
        assert_eq!((holds("keys-move"), holds("only-what-must-move")), (true, is_needed), "{mutant}");
    }
}
