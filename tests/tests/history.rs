//! The branching history: you can go to any past event, acting there forks, and repeating an action reuses its branch.

use proptest::prelude::*;
use quorum_protocols::raft::Raft;
use quorum_sim::{History, LabeledAction, Recording, Scenario};
use quorum_tests::act;

use crate::{perform_all, perform_at, run, run_for, run_to, why::label};

fn fresh(seed: u64) -> History<Raft> {
    History::new(Scenario::of::<Raft>(seed)).expect("a good scenario")
}

/// Identifies a position in a history: the event index, the digest of the events so far, and the world's digest.
fn position(history: &History<Raft>) -> (u32, u64, u64) {
    (history.index(), history.run().chain(), history.run().world_digest())
}

#[test]
fn going_back_and_forth_ends_in_the_same_worlds() {
    let mut history = fresh(7);
    let mut positions = vec![position(&history)];
    for _ in 0..3_000 {
        assert!(history.forward().expect("room for more"));
        positions.push(position(&history));
    }
    for index in [2_999, 3_000, 0, 1, 1_023, 1_024, 1_025, 2_047, 2_048, 2_049, 17] {
        history.seek(index);
        assert_eq!(position(&history), positions[index as usize], "event {index}");
        assert_eq!(quorum_kernel::digest(history.run_at(index).world()), positions[index as usize].2);
    }
}

#[test]
fn acting_in_the_past_forks_and_repeating_the_action_reuses_the_branch() {
    let mut history = run_to(1_000_000, fresh(42));
    let (end, half) = (history.index(), history.index() / 2);
    history.seek(half);
    history.act(act("crash n1")).expect("n1 is up");
    assert_eq!((history.branch(), history.branches().len()), (1, 2));
    run(&mut history, 1_500_000);
    let crashed = position(&history);
    history.go(0);
    assert_eq!(history.index(), end, "the trunk is unchanged");
    history.seek(half);
    history.act(act("crash n1")).expect("n1 is up there");
    assert_eq!((history.branch(), history.branches().len()), (1, 2), "the same action reuses its branch");
    run(&mut history, 1_500_000);
    assert_eq!(position(&history), crashed);
    history.seek(half);
    history.act(act("crash n2")).expect("n2 is up");
    assert_eq!((history.branch(), history.branches().len()), (2, 3), "a different action forks again");
    assert_eq!(history.branches()[2].parent, Some((0, half)), "it forks from the trunk, not from the sibling branch");
}

#[test]
fn the_same_action_at_another_time_forks() {
    let mut history = run_to(1_000_000, fresh(42));
    history.seek(0);
    history.set_time(50_000);
    history.act(act("crash n1")).expect("n1 is up");
    let early = position(&history);
    for (at, branch, branches) in [(60_000, 2, 3), (50_000, 1, 3), (60_000, 2, 3)] {
        history.go(0);
        history.seek(0);
        history.set_time(at);
        history.act(act("crash n1")).expect("n1 is up");
        assert_eq!((history.branch(), history.branches().len()), (branch, branches));
        assert_eq!(history.run().now(), at, "the action happens at the cursor's time");
        assert_eq!(position(&history) == early, at == 50_000);
    }
}

#[test]
fn an_impossible_scripted_action_is_skipped() {
    let line = |at_us, act: &str| quorum_sim::ScriptedAction { at_us, action: act.to_owned() };
    let mut scenario = Scenario::of::<Raft>(5);
    scenario.script = vec![
        line(100_000, "restart n1"),
        line(100_000, "crash n2"),
        line(110_000, "restart n1"),
        line(9_000_000, "crash n3"),
    ];
    let mut history = run_to(120_000, History::<Raft>::new(scenario.clone()).expect("a good scenario"));
    assert_eq!(history.index(), 1, "the impossible actions are skipped");
    assert_eq!(label(&history, 1), "crash n2");
    assert_eq!(history.at(), 120_000, "skipping them doesn't stop time");

    // If a manual action makes the scripted one possible, it runs.
    history.seek(1);
    history.set_time(105_000);
    history.act(act("crash n1")).expect("n1 is up");
    run(&mut history, 110_000);
    assert_eq!(label(&history, 3), "restart n1");

    // With all servers down, only the last scripted action is still due. Manual actions before it must replay.
    perform_all(&mut history, &["crash n1", "crash n3", "crash n4", "crash n5"]);
    history.set_time(5_000_000);
    assert!(!history.forward().expect("room for more"), "n3 cannot crash again, so nothing is due");
    history.act(act("restart n3")).expect("n3 is down");
    run(&mut history, 9_500_000);
    assert!((1..=history.index()).any(|index| label(&history, index) == "crash n3"));
    let replay = Recording::of(&history).replay::<Raft>().expect("a good recording");
    assert_eq!((replay.departure, position(&replay.history)), (None, position(&history)));
}

#[test]
fn a_scripted_action_comes_before_other_events_at_the_same_time() {
    let mut scenario = Scenario::of::<Raft>(5);
    let (at_us, due, _) = fresh(5).run().next_due().expect("timers are armed");
    scenario.script = vec![quorum_sim::ScriptedAction { at_us, action: "cut n1|n2".to_owned() }];
    let history = History::<Raft>::new(scenario).expect("a good scenario");
    let labels: Vec<_> = history.run().upcoming().take(2).map(|(at, act, _)| (at, act.to_string())).collect();
    assert_eq!(labels, [(at_us, "cut n1|n2".to_owned()), (at_us, due.to_string())]);
}

#[test]
fn performing_a_scheduled_event_manually_forks() {
    let mut history = run_to(1_000_000, fresh(42));
    history.seek(0);
    let event = history.event(0, 1).expect("something happened").clone();
    assert!(event.at > 0);
    history.act(event.action).expect("it can be done now too");
    assert_eq!((history.branch(), history.run().now()), (1, 0), "a manual action happens now, not when it is due");
}

#[test]
fn costs_count_from_the_same_action_after_seeking() {
    let mut history = fresh(42);
    perform_at(&mut history, &[(700_000, "crash n1")], 1_000_000);
    let (mark, end) = (history.run().mark().clone(), history.index());
    assert_eq!((mark.action.as_deref(), mark.at), (Some("crash n1"), 700_000));
    history.seek(0);
    assert_eq!(history.run().mark().action, None);
    history.seek(end);
    assert_eq!(*history.run().mark(), mark);
}

#[test]
fn forward_due_ignores_recorded_manual_actions() {
    let untouched = run_to(2_000_000, fresh(3));
    let mut history = fresh(3);
    perform_at(&mut history, &[(500_000, "crash n1")], 2_000_000);
    history.go(0);
    history.seek(0);
    while history.due_at().is_some_and(|at| at <= 2_000_000) {
        assert!(history.forward_due().expect("room for more"));
    }
    assert_eq!(position(&history), position(&untouched));
}

#[test]
fn skipping_manual_actions_twice_reuses_the_branch() {
    let mut history = run_to(200_000, fresh(3));
    let here = history.index();
    history.act(act("crash n1")).expect("n1 is up");
    run(&mut history, 400_000);
    for _ in 0..2 {
        history.go(0);
        history.seek(here);
        history.avoid_manual_action().expect("room for a branch");
        assert_eq!((history.branch(), history.branches().len(), history.len()), (1, 2, here));
    }
    run(&mut history, 400_000);
    assert!(history.run().world().servers().all(|node| node.status == quorum_kernel::Status::Up));
    history.go(0);
    history.seek(here);
    history.avoid_manual_action().expect("room for a branch");
    assert_eq!((history.branch(), history.branches().len()), (1, 2));
    assert!(history.len() > here, "the branch keeps its events");
}

#[test]
fn a_rejected_action_changes_nothing() {
    let mut history = run_to(300_000, fresh(5));
    history.seek(history.index() / 2);
    let before = (position(&history), history.branches().len(), history.at());
    for label in ["restart n1", "crash n9", "deliver n1>n2 Vote#9999", "heal n1|n2", "resume n2", "cut n1|n1"] {
        history.act(act(label)).expect_err(label);
        assert_eq!((position(&history), history.branches().len(), history.at()), before, "{label}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(40))]

    #[test]
    fn labels_parse_to_what_was_printed(seed in any::<u64>(), events in 1_u32..400) {
        let mut history = fresh(seed);
        for _ in 0..events {
            history.forward().expect("room for more");
        }
        let due: Vec<LabeledAction<Raft>> = history.run().upcoming().map(|(_, act, _)| act).collect();
        let during = due.clone().into_iter().filter(LabeledAction::is_step).map(|step| LabeledAction::CrashDuring { step: Box::new(step), after: 1, keep: 0 });
        let flights = history.run().flights().map(|flight| flight.name);
        let manual_actions = flights.flat_map(|name| [LabeledAction::Drop(name), LabeledAction::Duplicate(name), LabeledAction::Delay(name, 7)]);
        for one in due.into_iter().chain(during).chain(manual_actions) {
            prop_assert_eq!(one.to_string().parse::<LabeledAction<Raft>>(), Ok(one.clone()), "{}", one);
        }
    }

    #[test]
    fn no_text_makes_the_parser_panic(text in ".{0,60}", verb in "(deliver|drop|delay|crash|cut|invoke|clock|fire) [a-z0-9>|#. ]{0,30}") {
        let _ = text.parse::<LabeledAction<Raft>>();
        if let Ok(parsed) = verb.parse::<LabeledAction<Raft>>() {
            prop_assert_eq!(parsed.to_string().parse::<LabeledAction<Raft>>(), Ok(parsed));
        }
    }
}

#[test]
fn two_branches_share_the_events_before_their_fork() {
    let mut history = run_to(1_000_000, fresh(42));
    let end = history.index();
    for (from, at, label) in [(0, 40, "crash n1"), (1, 60, "crash n2"), (1, 20, "crash n3"), (2, 50, "crash n4")] {
        history.go(from);
        history.seek(at);
        history.act(act(label)).expect("it is up");
        run_for(&mut history, 300_000);
    }
    assert_eq!(history.shared(0, 0), end);
    for (one, other, events) in [(0, 1, 40), (1, 2, 60), (0, 2, 40), (1, 3, 20), (2, 3, 20), (2, 4, 50), (4, 1, 50)] {
        assert_eq!(history.shared(one, other), events, "{one} and {other}");
        assert_eq!(history.shared(other, one), events, "{other} and {one}");
        for index in 1..=events {
            assert_eq!(history.event(one, index), history.event(other, index));
        }
        assert_ne!(history.event(one, events + 1), history.event(other, events + 1));
    }
}

#[test]
fn every_verb_is_the_first_word_of_a_label() {
    let labels = [
        "deliver n1>n2 Vote#1",
        "drop n1>n2 Vote#1",
        "duplicate n1>n2 Vote#1",
        "delay n1>n2 Vote#1 50ms",
        "disconnect n1>n2",
        "fire n1 election",
        "invoke c1 put x 1",
        "crash n1",
        "crash n1 keep 2",
        "crash after 2 keep 1 of fire n2 election",
        "crash after 1 of restart n1",
        "wipe n1",
        "restart n1",
        "pause n1",
        "resume n1",
        "cut n1|n2",
        "heal n1>n2",
        "isolate n1",
        "rejoin n1",
        "clock n1 +5ms",
    ];
    let verb = |label: &str| label.split(' ').next().expect("a word").to_owned();
    for label in labels {
        assert_eq!(act::<Raft>(label).verb(), verb(label));
    }
    let mut verbs: Vec<_> = labels.into_iter().map(verb).collect();
    verbs.dedup();
    assert_eq!(verbs, quorum_sim::VERBS);
}

#[test]
fn a_label_has_the_same_parts_as_its_action() {
    for text in [
        "crash n1 keep 2",
        "lost n1>n2 Vote#3",
        "delay n1>n2 Vote#3.1 50ms",
        "invoke c1 put x 1",
        "crash after 1 of invoke c1 put x 1",
        "crash after 2 keep 1 of deliver n1>n2 Vote#1",
    ] {
        let action: LabeledAction<Raft> = text.parse().expect("a label");
        let label_of = |action| fresh(1).protocol().label_of(action);
        let label = label_of(&action);
        let step = if let LabeledAction::CrashDuring { step, .. } = &action { Some(label_of(step)) } else { None };
        assert_eq!((label.verb(), label.interrupted_step()), (action.verb(), step), "{text}");
        assert_eq!(label.message(), action.flight().map(|name| name.label::<Raft>()), "{text}");
    }
}
