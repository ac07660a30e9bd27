//! Tests the driver with a predictable protocol: which messages a fault loses, the order of events, clock rates, and
//! how often the network loses and duplicates messages.

mod beat;
mod causes;
mod channels;
mod offers;

use std::collections::BTreeSet;

use beat::Beat;
use quorum_kernel::Status;
use quorum_protocols::raft::Raft;
use quorum_sim::{ClockRate, FlightName, History, LabeledAction, Link, Micros, Scenario, TICK_US};
use quorum_tests::act;

use crate::{perform, perform_all, perform_at, run, run_to};

/// A run in which every link has the same settings.
fn history_with(link: Link) -> History<Beat> {
    let mut scenario = Scenario::of::<Beat>(9);
    scenario.network.default = link;
    History::new(scenario).expect("a good scenario")
}

fn fixed_latency(latency_us: Micros) -> Link {
    Link { latency_us, jitter_us: 0, loss_ppm: 0, duplication_ppm: 0 }
}

/// The events on the current branch, with their times.
fn events(history: &History<Beat>) -> Vec<(Micros, String)> {
    let event = |index| history.event(history.branch(), index).expect("within the branch");
    (1..=history.index()).map(event).map(|event| (event.at, event.action.to_string())).collect()
}

/// The times of the events with this label.
fn times(history: &History<Beat>, label: &str) -> Vec<Micros> {
    events(history).into_iter().filter(|(_, other)| other == label).map(|(at, _)| at).collect()
}

/// The numbers that a node has received from another since it booted. `None` is a lost connection.
fn received(history: &History<Beat>, receiver: &str, from: &str) -> Vec<Option<u32>> {
    let id = |name: &str| name.parse().expect("a name");
    let (_, received) = history.run().world().node(id(receiver)).state.expect("it is up");
    received.iter().filter(|(peer, _)| *peer == id(from)).map(|(_, number)| *number).collect()
}

#[test]
fn simultaneous_events_happen_in_a_fixed_order() {
    let history = run_to(40_000, history_with(fixed_latency(20_000)));
    let at_40: Vec<_> = events(&history).into_iter().filter(|(at, _)| *at == 40_000).map(|(_, label)| label).collect();
    let links = ["n1>n2", "n1>n3", "n2>n1", "n2>n3", "n3>n1", "n3>n2", "c1>c2", "c2>c1"];
    let arrivals = links.map(|link| format!("deliver {link} Beat#1"));
    let timers = ["n1", "n2", "n3", "c1", "c2"].map(|node| format!("fire {node} beat"));
    assert_eq!(at_40, [&arrivals[..], &timers[..]].concat());
}

#[test]
fn dropping_a_message_does_not_change_other_random_draws() {
    let faulty = Link { latency_us: 1_000, jitter_us: 90_000, loss_ppm: 100_000, duplication_ppm: 100_000 };
    let (mut original, mut with_drop) = (history_with(faulty), history_with(faulty));
    run(&mut original, 2_000_000);
    run(&mut with_drop, 500_000);
    let flights = with_drop.run().flights().map(|flight| flight.name);
    let name = flights.filter(|name| !name.to.is_client() && name.copy == 0).last().expect("some are in transit");
    with_drop.act(LabeledAction::Drop(name)).expect("it is in transit");
    run(&mut with_drop, 2_000_000);
    // Only the events for this message and its copies differ.
    let about = |(_, label): &(Micros, String)| {
        label.parse::<LabeledAction<Beat>>().ok().and_then(|act| act.flight()).is_some_and(|other| {
            (other.from, other.to, other.kind, other.ordinal) == (name.from, name.to, name.kind, name.ordinal)
        })
    };
    let others = |history| events(history).into_iter().filter(|event| !about(event)).collect::<Vec<_>>();
    assert_eq!(others(&with_drop), others(&original));
    assert_ne!(events(&with_drop), events(&original));
}

#[test]
fn every_link_and_every_copy_has_its_own_random_draws() {
    let mut history = run_to(20_000, history_with(Link { jitter_us: 900_000, ..fixed_latency(1_000) }));
    perform_all(&mut history, &["duplicate n1>n2 Beat#1", "duplicate n1>n2 Beat#1"]);
    let servers = history.run().flights().filter(|flight| !flight.name.to.is_client());
    let (names, dues): (BTreeSet<FlightName>, BTreeSet<Micros>) =
        servers.map(|flight| (flight.name, flight.due)).unzip();
    assert_eq!((names.len(), dues.len()), (8, 8), "6 messages and 2 copies, each with its own name and time");
    for name in names {
        history.act(LabeledAction::Deliver(name)).expect("each name is unique");
    }
    assert_eq!(received(&history, "n2", "n1"), [Some(1); 3]);
    assert_eq!(history.run().flights().filter(|flight| !flight.name.to.is_client()).count(), 0);
}

#[test]
fn a_cut_only_loses_messages_that_are_due_on_that_link() {
    let mut history = history_with(fixed_latency(15_000));
    let actions = [(30_000, "cut n1>n2"), (36_000, "heal n1>n2"), (50_000, "cut n1>n2"), (52_000, "heal n1>n2")];
    perform_at(&mut history, &actions, 100_000);
    // The first message was due at 35 ms, during the first cut. The second cut ended before the next was due at 55 ms.
    assert_eq!(received(&history, "n2", "n1"), [Some(2), Some(3), Some(4)]);
    assert_eq!(received(&history, "n1", "n2"), [1, 2, 3, 4].map(Some));
    assert_eq!(received(&history, "n3", "n1"), [1, 2, 3, 4].map(Some));
    assert_eq!(times(&history, "lost n1>n2 Beat#1"), [35_000]);
    assert_eq!(history.run().costs().lost, 1);
}

#[test]
fn a_crash_loses_incoming_messages_and_timers_but_not_sent_messages() {
    let mut history = run_to(22_000, history_with(fixed_latency(15_000)));
    perform(&mut history, "crash n1");
    assert!(history.run().timers("n1".parse().expect("a name")).is_empty());
    perform_at(&mut history, &[(52_000, "restart n1")], 100_000);
    // n1 sent at 20 ms. After its restart, it counted from 1 again and sent at 72 and 92 ms.
    assert_eq!(received(&history, "n2", "n1"), [1, 1].map(Some));
    // The message due at 35 ms was lost. The one due at 55 ms was sent while n1 was down, but arrived later.
    assert_eq!(received(&history, "n1", "n2"), [2, 3, 4].map(Some));
    assert_eq!(times(&history, "fire n1 beat"), [20_000, 72_000, 92_000]);
    assert_eq!(history.run().costs().lost, 2, "from n2 and from n3");
}

#[test]
fn a_paused_node_does_nothing_and_catches_up_when_it_resumes() {
    let mut history = history_with(fixed_latency(15_000));
    perform_at(&mut history, &[(30_000, "pause n1")], 90_000);
    assert_eq!(received(&history, "n1", "n2"), []);
    assert_eq!(times(&history, "fire n1 beat"), [20_000]);
    perform(&mut history, "resume n1");
    run(&mut history, 90_000);
    assert_eq!(received(&history, "n1", "n2"), [1, 2, 3].map(Some));
    assert_eq!(times(&history, "fire n1 beat"), [20_000, 90_000], "its clock kept running, so the timer is overdue");
    assert_eq!((history.run().costs().lost, history.run().clock_faults()), (0, 0));
    assert_eq!(history.run().world().node("n1".parse().expect("a name")).status, Status::Up);
}

#[test]
fn a_clock_runs_at_its_rate_and_can_jump() {
    let mut scenario = Scenario::of::<Beat>(9);
    let rates = [("n1", 1_000_000), ("n2", -500_000)];
    scenario.clocks = rates.map(|(node, fast_ppm)| (node.parse().expect("a name"), ClockRate { fast_ppm })).into();
    let mut history = run_to(45_000, History::<Beat>::new(scenario).expect("a good scenario"));
    assert_eq!(times(&history, "fire n1 beat"), [10_000, 20_000, 30_000, 40_000], "twice as fast");
    assert_eq!(times(&history, "fire n2 beat"), [40_000], "half as fast");
    perform_all(&mut history, &["clock n3 +10ms", "clock c1 -10ms"]);
    run(&mut history, 75_000);
    assert_eq!(times(&history, "fire n3 beat"), [20_000, 40_000, 50_000, 70_000], "10 ms ahead once");
    assert_eq!(times(&history, "fire c1 beat"), [20_000, 40_000, 70_000], "10 ms behind once");
    assert_eq!(history.run().clock_faults(), 0, "drift and jumps aren't clock faults");
    perform(&mut history, "fire n3 beat");
    assert_eq!(history.run().clock_faults(), 1, "firing a timer early is a clock fault");
}

#[test]
fn firing_a_timer_is_only_a_clock_fault_before_its_shortest_timeout() {
    let history = History::<Raft>::new(Scenario::of::<Raft>(9)).expect("a good scenario");
    let (n1, fire) = ("n1".parse().expect("a name"), act("fire n1 election"));
    let (_, set, due) = history.run().timers(n1)[0];
    let range = history.run().world().config().election.clone();
    let shortest = set + u64::from(*range.start()) * TICK_US;
    assert!(shortest < due, "the driver drew a later moment");
    assert!(history.run().clock_fault(shortest - 1, &fire), "no timeout is this short");
    assert!(!history.run().clock_fault(shortest, &fire), "this timeout is possible");
}

#[test]
fn a_delayed_message_arrives_once_after_the_delay() {
    let mut history = run_to(25_000, history_with(fixed_latency(15_000)));
    let flight = history.run().flights().find(|flight| flight.name.to == "n2".parse().expect("a name"));
    let name = flight.expect("in transit").name;
    history.act(LabeledAction::Delay(name, 30_000)).expect("in transit");
    run(&mut history, 100_000);
    assert_eq!(times(&history, &LabeledAction::<Beat>::Deliver(name).to_string()), [65_000]);
    assert_eq!(history.run().costs().lost, 0);
}

/// How often messages between servers are lost and duplicated, in parts per million.
fn rates(history: &History<Beat>) -> (usize, usize) {
    let (mut sent, mut lost, mut duplicated) = (0, 0, 0);
    for (_, label) in events(history) {
        match label.parse::<LabeledAction<Beat>>().expect("a label") {
            LabeledAction::Fire { node, .. } if !node.is_client() => sent += 2,
            LabeledAction::Lose(name) if name.copy == 0 && !name.to.is_client() => lost += 1,
            LabeledAction::Duplicate(name) => {
                assert_eq!((name.copy, name.to.is_client()), (0, false), "copies and FIFO messages aren't duplicated");
                duplicated += 1;
            }
            _ => {}
        }
    }
    (lost * 1_000_000 / sent, duplicated * 1_000_000 / sent)
}

#[test]
fn the_network_loses_and_duplicates_at_its_rates_until_it_settles() {
    let mut scenario = Scenario::of::<Beat>(9);
    scenario.network.default =
        Link { latency_us: 1_000, jitter_us: 5_000, loss_ppm: 200_000, duplication_ppm: 100_000 };
    scenario.network.settles_at_us = Some(60_000_000);
    let mut history = run_to(60_000_000, History::<Beat>::new(scenario).expect("a good scenario"));
    let (lost, duplicated) = rates(&history);
    assert!((190_000..210_000).contains(&lost), "{lost}");
    // Lost messages aren't duplicated, so expect 10% of the remaining 80%.
    assert!((72_000..88_000).contains(&duplicated), "{duplicated}");
    // From now on, every message arrives exactly once, after the base latency.
    run(&mut history, 60_010_000);
    let count = |history: &History<Beat>| received(history, "n2", "n1").len();
    let (lost, so_far, index) = (history.run().costs().lost, count(&history), history.index());
    run(&mut history, 61_010_000);
    assert_eq!((history.run().costs().lost, count(&history)), (lost, so_far + 50));
    let later = events(&history).split_off(index as usize);
    let on_time = |(at, label): &(Micros, String)| !label.starts_with("deliver") || at % 20_000 == 1_000;
    assert!(later.iter().all(on_time), "there is no more jitter");
    assert!(!later.iter().any(|(_, label)| label.starts_with("duplicate")));
}

#[test]
fn a_spare_server_changes_no_other_messages_delay_or_fate() {
    let events_with = |spares| {
        let mut scenario = Scenario::of::<Beat>(9);
        scenario.network.default =
            Link { latency_us: 1_000, jitter_us: 30_000, loss_ppm: 100_000, duplication_ppm: 100_000 };
        scenario.options.insert("spares".to_owned(), spares);
        let history = run_to(300_000, History::<Beat>::new(scenario).expect("a good scenario"));
        events(&history).into_iter().partition::<Vec<_>, _>(|(_, label)| label.contains("n4"))
    };
    let ((none, before), (spares, after)) = (events_with(0), events_with(1));
    assert!(none.is_empty() && spares.len() > 50 && before.len() > 100);
    assert_eq!(before, after);
}
