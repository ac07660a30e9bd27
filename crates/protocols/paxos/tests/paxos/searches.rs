//! Searches of small Paxos clusters.

use quorum_checker::{Limits, Outcome, Space};
use quorum_kernel::{Budget, Fault, Timing, Trace, World};
use quorum_paxos::paxos::{Config, Paxos};
use quorum_testing::search::{asking, complete, property, search};

/// The space of a Paxos cluster whose servers have every role, with one client for each value to propose.
fn space(servers: u8, values: &[&str], budget: Budget) -> Space<Paxos> {
    let clients = u8::try_from(values.len()).expect("a few values");
    let mut world = World::new(Config::new(servers, clients), Timing::Asynchronous);
    world.start(&mut Trace::default());
    asking(world, budget, (1..).zip(values).map(|(client, value)| format!("c{client} propose {value}")))
}

const CRASH: Budget = Budget::NONE.with(Fault::Crash, 1);

#[test]
fn once_faults_are_healed_every_client_gets_an_answer() {
    let decided = property("decided");
    for (servers, values) in [(3, &["A"][..]), (2, &["A", "B"])] {
        complete(space(servers, values, CRASH).checking(decided));
        // Two actions aren't enough for both phases, so the clients are still waiting.
        let too_short = space(servers, values, CRASH).checking(decided).within(2);
        let (_, outcome) = search(too_short, Limits::default(), 2);
        assert!(matches!(&outcome, Outcome::Broken(broken) if broken.property.id == "decided"), "{outcome:?}");
    }
}

#[test]
fn some_runs_learn_a_value_and_some_adopt_one() {
    let (learned, adopted) = (property("value-learnt"), property("value-adopted"));
    for (values, met) in [(&["A", "B"][..], [true, true]), (&["A"], [true, false]), (&[], [false, false])] {
        let space = space(2, values, Budget::NONE).checking(learned).checking(adopted);
        let (search, outcome) = search(space, Limits::default(), 1);
        assert!(matches!(outcome, Outcome::Complete), "{outcome:?}");
        assert_eq!(search.sometimes().map(|(_, met)| met).collect::<Vec<_>>(), met, "{values:?}");
    }
}
