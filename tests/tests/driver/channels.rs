//! FIFO channels keep their order despite jitter, loss, delays and crashes.

use quorum_sim::{Link, Micros};

use super::{fixed_latency, history_with, received, run, times};
use crate::{perform_all, perform_at, run_to};

/// Whether the numbers are consecutive, except where the connection was lost.
fn in_order(received: &[Option<u32>]) -> bool {
    received.windows(2).all(|pair| match pair {
        [Some(one), Some(next)] => *next == one + 1,
        [None, Some(_)] | [_, None] => true,
        _ => false,
    })
}

#[test]
fn fifo_channels_never_reorder_messages() {
    let history = run_to(5_000_000, history_with(Link { jitter_us: 300_000, ..fixed_latency(1_000) }));
    let to_c2 = history.run().flights().filter(|flight| flight.name.to == "c2".parse().expect("a name"));
    let dues: Vec<Micros> = to_c2.map(|flight| flight.due).collect();
    assert!(dues.len() > 2 && dues.is_sorted(), "no message is due before the one ahead of it: {dues:?}");
    let ordered = received(&history, "c2", "c1");
    assert!(ordered.len() > 200 && in_order(&ordered) && !ordered.contains(&None), "{ordered:?}");
    let unordered = received(&history, "n2", "n1");
    assert!(!in_order(&unordered), "the same jitter reorders messages between servers");
}

#[test]
fn a_loss_disconnects_both_sides_so_every_gap_is_reported() {
    let history =
        run_to(20_000_000, history_with(Link { jitter_us: 50_000, loss_ppm: 30_000, ..fixed_latency(1_000) }));
    for (receiver, from) in [("c1", "c2"), ("c2", "c1")] {
        let received = received(&history, receiver, from);
        assert!(in_order(&received), "{receiver}: {received:?}");
        assert!(received.iter().flatten().count() > 300 && received.iter().filter(|one| one.is_none()).count() > 10);
    }
}

#[test]
fn messages_wait_behind_a_delayed_message() {
    let mut history = history_with(fixed_latency(15_000));
    // The first message is then due at 85 ms instead of 35 ms.
    perform_at(&mut history, &[(25_000, "delay c1>c2 Beat#1 50ms")], 84_999);
    assert_eq!(received(&history, "c2", "c1"), []);
    run(&mut history, 85_000);
    assert_eq!(received(&history, "c2", "c1"), [1, 2, 3].map(Some));
    let all: Vec<Micros> = (1..=3).flat_map(|n| times(&history, &format!("deliver c1>c2 Beat#{n}"))).collect();
    assert_eq!(all, [85_000; 3]);
}

#[test]
fn a_crash_disconnects_the_peer_and_old_messages_do_not_reach_the_restarted_node() {
    let mut history = history_with(fixed_latency(15_000));
    perform_at(&mut history, &[(45_000, "crash c1"), (50_000, "restart c1")], 110_000);
    // c1 sent 1 and 2 before it crashed, and both arrive. Then come the disconnect, and 1 and 2 from after the restart.
    assert_eq!(received(&history, "c2", "c1"), [Some(1), Some(2), None, Some(1), Some(2)]);
    assert_eq!(times(&history, "disconnect c1>c2"), [60_000], "a disconnect has the same latency as a message");
    // 2 was sent to c1 before the crash. 3 was sent at 60 ms, on the old connection, just as c2 learns that it closed.
    let after_restart = received(&history, "c1", "c2");
    assert!(after_restart.iter().flatten().all(|number| *number > 2) && in_order(&after_restart), "{after_restart:?}");
    assert!(after_restart.contains(&Some(4)));
}

#[test]
fn two_quick_crashes_cause_two_disconnects() {
    let mut history = run_to(45_000, history_with(fixed_latency(50_000)));
    perform_all(&mut history, &["crash c1", "restart c1", "fire c1 beat", "crash c1"]);
    // Stop before c2 sends again at 100 ms and gets another disconnect.
    run(&mut history, 99_000);
    assert_eq!(received(&history, "c2", "c1"), [Some(1), Some(2), None, Some(1), None]);
}
