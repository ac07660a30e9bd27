//! Manual mode: which actions are listed, and what happens when you choose one.

use quorum_protocols::raft::Raft;
use quorum_scene::{Availability, Command, Scenario, Scene};
use quorum_tests::Ask;
use quorum_text::say;

use super::{act, open};

#[test]
fn in_manual_mode_the_next_event_happens_at_its_due_time() {
    let (mut lab, first) = open(42);
    assert_eq!(first.actions, None);
    let manual = lab.ask(Command::Manual { on: true }).expect("a mode");
    assert_eq!(manual.digest, first.digest);
    let actions = manual.actions.expect("manual mode lists them");
    let next = &manual.next[0];
    let due = actions.iter().find(|action| action.label == next.label).expect("the next event is listed");
    assert_eq!((&due.availability, due.due_us), (&Availability::Yes, Some(next.time_us)));
    let early = actions.iter().filter(|action| action.availability == Availability::ClockFault);
    assert_eq!(early.filter(|action| action.label.starts_with("fire")).count(), 4, "the other servers' timers");
    let fired = lab.ask(act(&next.label)).expect("it is due");
    assert_eq!((fired.clock.now_us, fired.clock.clock_faults), (next.time_us, 0));
    for action in fired.actions.expect("still manual") {
        if let Availability::No(why) = action.availability {
            assert!(!say(&why).contains('⟦'));
        }
    }
}

#[test]
fn switching_to_manual_mode_and_back_changes_nothing_but_the_list() {
    let (mut lab, _) = open(7);
    let before = lab.ask(Command::Advance { to_us: 777_777 }).expect("time passes");
    let manual = lab.ask(Command::Manual { on: true }).expect("a mode");
    assert!(manual.actions.is_some());
    let back = lab.ask(Command::Manual { on: false }).expect("a mode");
    assert_eq!(Scene { black_box: None, ..before }, back);
    assert_eq!(Scene { actions: None, actions_hidden: 0, ..manual }, back);
}

#[test]
fn a_crash_during_the_next_event_happens_at_its_due_time() {
    let (mut lab, first) = open(42);
    let next = first.next[0].clone();
    let label = format!("crash after 1 of {}", next.label);
    lab.ask(Command::Manual { on: true }).expect("a mode");
    let crashed = lab.ask(act(&label)).expect("it is possible");
    assert_eq!((crashed.clock.now_us, crashed.clock.clock_faults), (next.time_us, 0));
    let (mut lab, _) = open(42);
    let early = lab.ask(act(&label)).expect("it is possible");
    assert_eq!((early.clock.now_us, early.clock.clock_faults), (0, 1), "in auto mode it is done at the cursor");
}

#[test]
fn a_long_list_keeps_the_important_actions_and_counts_the_hidden_ones() {
    let (mut lab, _) = crate::cluster(Scenario { servers: 9, clients: 9, ..Scenario::of::<Raft>(3) });
    let scene = lab.ask(Command::Manual { on: true }).expect("a mode");
    let actions = scene.actions.expect("listed");
    assert_eq!(actions.len(), 300);
    assert!(scene.actions_hidden > 100);
    for label in ["crash n9", "cut n1|n2", "invoke c9 put x 1", "isolate n5"] {
        assert!(actions.iter().any(|action| action.label == label), "{label}");
    }
    let fires = actions.iter().filter(|action| action.label.starts_with("fire")).count();
    assert_eq!(fires, 9);
}

#[test]
fn crashes_during_an_event_have_descriptions() {
    let (mut lab, first) = open(42);
    let next = &first.next[0].label;
    let actions = lab.ask(Command::Manual { on: true }).expect("a mode").actions.expect("listed");
    let words: Vec<String> = actions.iter().filter_map(|action| action.words.as_ref().map(say)).collect();
    let of_next: Vec<&str> = words.iter().filter(|words| words.contains(next.as_str())).map(String::as_str).collect();
    let node = next.split(' ').nth(1).expect("fire NODE election");
    assert_eq!(of_next[0], format!("crash {node} at the start of “{next}”"));
    assert!(
        of_next.contains(&format!("crash {node} during “{next}”, after one write to disk").as_str()),
        "{of_next:?}"
    );
    assert!(of_next.iter().any(|words| words.contains("after sending RequestVote to n")), "{of_next:?}");
    let distinct: std::collections::BTreeSet<&String> = words.iter().collect();
    assert_eq!(distinct.len(), words.len(), "{words:#?}");
    for action in &actions {
        assert!(action.words.is_some() || !action.label.starts_with("crash after"), "{}", action.label);
    }
}
