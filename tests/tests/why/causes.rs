//! Tests the causes of events in runs where they are known.

use quorum_protocols::raft::Raft;
use quorum_sim::{Causes, History, Reason::*};
use quorum_text::say;

use super::{cause, direct, find, forgotten_vote, label, raft, run};
use crate::{perform, perform_all, run_for, run_to};

#[test]
fn the_second_leader_depends_on_the_vote_the_crash_and_the_restart() {
    let history = forgotten_vote();
    let broke = history.broke_at("election-safety", history.index());
    assert_eq!(broke, Some(8), "the vote that elects the second leader");
    // n1 wins at event 4, but neither n2 nor n3 hears about it, so it isn't a cause.
    let past = Causes::default().past(&history, 8);
    assert_eq!((past.events, past.older), (vec![1, 2, 3, 5, 6, 7], false));
    assert_eq!(direct(&history, 8), [cause(2, Remembered), cause(2, Wrote), cause(7, Sent)]);
    // This variant clears its vote from the disk when it restarts.
    assert_eq!(direct(&history, 7), [cause(2, Sent), cause(6, Started), cause(6, Wrote)]);
    assert_eq!(direct(&history, 6), [cause(3, Wrote), cause(5, Crashed)], "the write that reached the disk survived");
    assert_eq!(direct(&history, 3), [cause(1, Sent)], "n3 was still in its initial state");
    assert_eq!(direct(&history, 1), []);
}

#[test]
fn causes_are_explained_newest_first() {
    let history = forgotten_vote();
    let mut causes = Causes::default();
    let past = causes.past(&history, 8);
    let explained = causes.explain(&history, &past, 100);
    assert_eq!(explained.iter().map(|explained| explained.event).collect::<Vec<_>>(), [7, 6, 5, 3, 2, 1]);
    assert_eq!(Vec::from_iter(explained.iter().filter(|it| it.direct).map(|it| it.event)), [7, 2]);
    let explanation = |event: u32| {
        let explained = explained.iter().find(|explained| explained.event == event).expect("in the past");
        explained.because.iter().map(say).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(explanation(7), "n3 sent Vote#1 to n2.");
    assert!(explanation(3).contains("n3’s disk changed") && explanation(3).contains("voted_for"), "{}", explanation(3));
    assert!(explanation(5).contains("n3 crashed"), "{}", explanation(5));
    let second = explanation(2);
    assert!(second.contains("n2 sent RequestVote#1 to n3.") && second.contains("n2’s memory changed"), "{second}");
    assert_eq!(explained[4].leads_to, [7, 8]);
    let only_two = causes.explain(&history, &past, 2);
    assert_eq!(Vec::from_iter(only_two.iter().map(|it| it.event)), [7, 2], "direct causes are never left out");
}

/// The first event from `start` on in which a timer fires, and its node.
fn first_timer(history: &History<Raft>, start: u32) -> (u32, String) {
    let node = |event| Some(label(history, event).strip_prefix("fire ")?.split(' ').next()?.to_owned());
    (start..=history.len()).find_map(|event| Some((event, node(event)?))).expect("a server starts an election")
}

#[test]
fn a_lost_message_depends_on_the_cut_or_crash_that_lost_it() {
    let mut history = raft(3, 0, None, 3);
    perform_all(&mut history, &["cut n1>n2", "fire n1 election", "crash n3"]);
    run(&mut history, 100_000);
    assert_eq!(direct(&history, find(&history, "lost n1>n2 RequestVote#1")), [cause(1, Cut), cause(2, Sent)]);
    assert_eq!(direct(&history, find(&history, "lost n1>n3 RequestVote#1")), [cause(2, Sent), cause(3, Crashed)]);
    let healed = perform(&mut history, "heal n1>n2");
    assert_eq!(direct(&history, healed), [cause(1, Cut)]);
    perform_all(&mut history, &["fire n1 election", "deliver n1>n2 RequestVote#2"]);
    assert_eq!(direct(&history, history.index()), [cause(healed, Healed), cause(healed + 1, Sent)]);
}

#[test]
fn copies_delays_pauses_and_clocks_are_causes_too() {
    let mut history = raft(3, 0, None, 3);
    perform_all(
        &mut history,
        &[
            "fire n1 election",
            "duplicate n1>n2 RequestVote#1",
            "delay n1>n2 RequestVote#1.1 5ms",
            "pause n2",
            "resume n2",
            "deliver n1>n2 RequestVote#1.1",
            "clock n3 +900ms",
        ],
    );
    run(&mut history, 1_000);
    assert_eq!(direct(&history, 2), [cause(1, Sent)]);
    assert_eq!(direct(&history, 3), [cause(2, Copied)]);
    assert_eq!(direct(&history, 5), [cause(4, Paused)]);
    assert_eq!(direct(&history, 6), [cause(2, Copied), cause(3, Delayed), cause(5, Resumed)]);
    assert_eq!(direct(&history, find(&history, "fire n3 election")), [cause(7, MovedClock)]);
}

/// The network would have lost the message even if the receiver were up.
#[test]
fn a_random_loss_depends_only_on_the_send() {
    let mut scenario = quorum_sim::Scenario::clone(raft(3, 0, None, 3).run().scenario());
    scenario.network.default.loss_ppm = 1_000_000;
    let mut history = History::<Raft>::new(scenario).expect("a good scenario");
    perform_all(&mut history, &["fire n1 election", "crash n2"]);
    run(&mut history, 100_000);
    assert_eq!(direct(&history, find(&history, "lost n1>n2 RequestVote#1")), [cause(1, Sent)]);
}

#[test]
fn a_timer_depends_on_the_last_event_that_set_it() {
    let mut history = run_to(1_000_000, raft(3, 0, None, 42));
    let ghost = history.run().monitor().ghost("election-safety").expect("Raft has it");
    let (_, leader) = ghost.latest_leader().expect("a healthy cluster elects a leader");
    let crash = perform(&mut history, &format!("crash {leader}"));
    run(&mut history, 1_800_000);
    let (fired, node) = first_timer(&history, crash);
    let armed = direct(&history, fired).into_iter().find(|cause| cause.why == Armed).expect("armed by an event");
    let is_heartbeat =
        |event: &u32| label(&history, *event).starts_with(&format!("deliver {leader}>{node} AppendEntries"));
    assert_eq!(Some(armed.event), (1..fired).rev().find(is_heartbeat), "the last heartbeat from the leader");
}

/// A heartbeat with no new information only resets the timer.
#[test]
fn an_event_that_changed_nothing_is_not_a_cause_of_later_events() {
    let history = run_to(2_000_000, raft(3, 0, None, 7));
    let answered: Vec<u32> =
        (1..=history.len()).filter(|event| label(&history, *event).contains("AppendEntries#9")).collect();
    let beat = *answered.first().expect("a steady leader sends many");
    let before = direct(&history, beat);
    let idle = |cause: &quorum_sim::Cause| label(&history, cause.event).contains("AppendEntries#8");
    assert!(!before.iter().any(idle), "{before:?}");
    assert!(before.iter().any(|cause| cause.why == Sent));
}

#[test]
fn cached_causes_match_fresh_ones_as_the_run_continues() {
    let mut history = raft(5, 1, None, 11);
    let mut cached = Causes::default();
    for to in (1..8).map(|step| step * 300_000) {
        run(&mut history, to);
        if to == 900_000 {
            perform(&mut history, "crash n1");
        }
        let (end, middle) = (history.len(), history.len() / 2);
        for event in [end, middle, end] {
            assert_eq!(cached.past(&history, event), Causes::default().past(&history, event));
        }
    }
    history.seek(history.len() / 3);
    perform(&mut history, "isolate n2");
    run(&mut history, 2_000_000);
    let end = history.len();
    assert_eq!(cached.past(&history, end), Causes::default().past(&history, end), "the cache also works after a fork");
}

#[test]
fn a_property_that_holds_has_no_violation_event() {
    let history = run_to(3_000_000, raft(3, 0, None, 5));
    assert_eq!(history.broke_at("election-safety", history.len()), None);
    assert_eq!(history.broke_at("no-such-property", history.len()), None);
    assert_eq!(history.broke_at("live-leader", 5), Some(0), "there is no leader at the start");
}

/// Some properties can become true again. For those, the most recent violation counts.
#[test]
fn a_property_that_recovers_reports_its_latest_violation() {
    let mut history = raft(3, 0, None, 5);
    let mut crashes = Vec::new();
    for _ in 0..3 {
        run_for(&mut history, 2_000_000);
        let leader = history.run().monitor().ghost("election-safety").and_then(|ghost| ghost.latest_leader());
        let (_, leader) = leader.expect("a healthy cluster elects a leader");
        crashes.push(perform(&mut history, &format!("crash {leader}")));
        perform(&mut history, &format!("restart {leader}"));
    }
    let end = history.len();
    assert_eq!(history.broke_at("live-leader", end), crashes.last().copied());
    assert_eq!(history.broke_at("live-leader", crashes[1] + 5), Some(crashes[1]));
}
