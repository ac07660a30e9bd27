//! Causes on FIFO channels and with writes that can be lost, and the order of simultaneous events in a counterfactual
//! run.

use quorum_sim::{Cause, Causes, History, Reason::*};

use super::{beat::Beat, fixed_latency, history_with, perform, run};
use crate::{
    perform_all, perform_at, run_to,
    why::{cause, find},
};

fn causes(history: &History<Beat>, label: &str) -> Vec<Cause> {
    Causes::default().direct(history, find(history, label))
}

#[test]
fn a_queued_message_depends_on_the_delivery_of_the_one_ahead() {
    let mut history = run_to(25_000, history_with(fixed_latency(15_000)));
    let delay = perform(&mut history, "delay c1>c2 Beat#1 50ms");
    run(&mut history, 90_000);
    let (sent, ahead) = (find(&history, "fire c1 beat"), find(&history, "deliver c1>c2 Beat#1"));
    let head_causes = causes(&history, "deliver c1>c2 Beat#1");
    assert!([cause(sent, Sent), cause(delay, Delayed)].iter().all(|it| head_causes.contains(it)), "{head_causes:?}");
    assert!(!head_causes.iter().any(|cause| cause.why == ClearedChannel));
    let behind = causes(&history, "deliver c1>c2 Beat#2");
    assert!(behind.contains(&cause(ahead, ClearedChannel)), "{behind:?}");
    let unordered = causes(&history, "deliver n1>n2 Beat#2");
    assert!(unordered.iter().all(|cause| cause.why != ClearedChannel), "messages on unordered channels don't wait");
}

#[test]
fn a_disconnect_depends_on_the_crash_that_caused_it() {
    let mut history = run_to(45_000, history_with(fixed_latency(15_000)));
    let crash = perform(&mut history, "crash c1");
    perform_at(&mut history, &[(50_000, "restart c1")], 110_000);
    assert!(causes(&history, "disconnect c1>c2").contains(&cause(crash, Closed)));
}

#[test]
fn a_restart_depends_only_on_the_writes_that_survived() {
    for (crash, last) in [("crash c1", 1), ("crash c1 keep 1", 2), ("crash c1 keep 2", 3)] {
        let mut history = history_with(fixed_latency(15_000));
        let actions = ["invoke c1 keep", "invoke c1 jot", "invoke c1 jot", crash, "restart c1", "invoke c1 jot"];
        perform_all(&mut history, &actions);
        let direct = |event| Causes::default().direct(&history, event);
        assert_eq!(direct(5), [cause(last, Wrote), cause(4, Crashed)], "{crash}");
        assert_eq!(direct(6), [cause(last, Wrote), cause(5, Started)], "{crash}");
    }
    let mut history = history_with(fixed_latency(15_000));
    perform_all(&mut history, &["invoke c1 keep", "wipe c1", "restart c1"]);
    assert_eq!(causes(&history, "restart c1"), [cause(2, Crashed)], "nothing survived");
}

/// Leaving out one manual action doesn't reorder the other events that happen at the same time.
#[test]
fn a_counterfactual_run_keeps_the_order_of_simultaneous_events() {
    for due_first in [true, false] {
        let mut history = history_with(fixed_latency(15_000));
        run(&mut history, if due_first { 40_000 } else { 39_000 });
        history.set_time(40_000);
        let cut = perform(&mut history, "cut n1>n2");
        perform(&mut history, "crash n3");
        run(&mut history, 100_000);
        let without = history.without(cut).expect("a manual action");
        let first = without.first.expect("the cut loses something");
        let labels = [first.with, first.without].map(|moment| moment.expect("there is an event"));
        let labels = labels.map(|moment| (moment.at, moment.label));
        let expected = ["lost n1>n2 Beat#2", "deliver n1>n2 Beat#2"].map(|label| (55_000, label.to_owned()));
        assert_eq!(labels, expected, "{due_first}");
    }
}
