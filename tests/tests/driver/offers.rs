//! Compares the actions that manual mode lists with the kernel. Available actions succeed, unavailable ones fail, and
//! every action that the kernel allows is listed.

use proptest::prelude::*;
use quorum_kernel::{Action, LabProtocol, NodeId, Step, Trace};
use quorum_protocols::raft::Raft;
use quorum_sim::{
    Availability, FlightName, History, LabeledAction, Link, LinkEnds, Micros, Offer, Origin, Run, Scenario,
};
use quorum_text::say;

use super::beat::Beat;

/// A run on a network that loses, duplicates and reorders messages.
fn faulty_run<P: LabProtocol>(seed: u64) -> History<P> {
    let mut scenario = Scenario { clients: 2, ..Scenario::of::<P>(seed) };
    scenario.network.default =
        Link { latency_us: 5_000, jitter_us: 30_000, loss_ppm: 100_000, duplication_ppm: 100_000 };
    History::new(scenario).expect("a good scenario")
}

/// When an action would happen: the next scheduled event at its due time, and anything else immediately.
fn moment<P: LabProtocol>(run: &Run<P>, at: Micros, act: &LabeledAction<P>) -> Micros {
    match (run.next_due(), act) {
        (Some((due, next, _)), act) if *act == next => due,
        (Some((due, next, _)), LabeledAction::CrashDuring { step, .. }) if **step == next => due,
        _ => at,
    }
}

/// Performs an offered action on a copy of the run, and checks that the result matches its availability.
fn check_offer<P: LabProtocol>(run: &Run<P>, at: Micros, offer: &Offer<P>) {
    let mut copy = run.clone();
    let state = |run: &Run<P>| (run.chain(), run.world_digest(), run.clock_faults(), run.now());
    let when = moment(run, at, &offer.action);
    let result = copy.perform(when, &offer.action, Origin::Manual, &mut Trace::default());
    let faults = copy.clock_faults() - run.clock_faults();
    match &offer.availability {
        Availability::Yes => assert_eq!((result, faults), (Ok(()), 0), "{}", offer.action),
        Availability::ClockFault => assert_eq!((result, faults), (Ok(()), 1), "{}", offer.action),
        Availability::No(why) => {
            assert_eq!(result.as_ref(), Err(why), "{}", offer.action);
            assert_eq!(state(&copy), state(run), "{}", offer.action);
        }
    }
}

/// Whether a labeled action corresponds to this kernel action.
fn is_same_action<P: LabProtocol>(run: &Run<P>, act: &LabeledAction<P>, action: &Action<P>) -> bool {
    let is_same_message = |name: &FlightName, from: &NodeId, to: &NodeId, message: &P::Message| {
        (name.from, name.to) == (*from, *to)
            && run.flights().any(|flight| flight.name == *name && flight.message == *message)
    };
    let is_same_link = |ends: &LinkEnds, from: &NodeId, to: &NodeId| !ends.both && (ends.a, ends.b) == (*from, *to);
    match (act, action) {
        (LabeledAction::Deliver(name), Action::Step(Step::Deliver { from, to, message }))
        | (LabeledAction::Drop(name), Action::Drop { from, to, message })
        | (LabeledAction::Duplicate(name), Action::Duplicate { from, to, message }) => {
            is_same_message(name, from, to, message)
        }
        (LabeledAction::Disconnect { from, to }, Action::Step(Step::Disconnect { from: a, to: b })) => {
            (from, to) == (a, b)
        }
        (LabeledAction::Fire { node, timer }, Action::Step(Step::Fire { node: id, timer: other })) => {
            (node, timer) == (id, other)
        }
        (LabeledAction::Restart(id), Action::Step(Step::Restart(other)))
        | (LabeledAction::Wipe(id), Action::Wipe(other))
        | (LabeledAction::Pause(id), Action::Pause(other))
        | (LabeledAction::Resume(id), Action::Resume(other)) => id == other,
        (LabeledAction::Crash { node, keep }, Action::Crash { node: other, keep: other_keep }) => {
            node == other && *keep as usize == *other_keep
        }
        (LabeledAction::Cut(ends), Action::Cut { from, to })
        | (LabeledAction::Heal(ends), Action::Heal { from, to }) => is_same_link(ends, from, to),
        _ => false,
    }
}

fn check<P: LabProtocol>(history: &History<P>) {
    let (run, at) = (history.run(), history.at());
    let offers = run.offers(at);
    let labels: std::collections::BTreeSet<_> = offers.iter().map(|offer| offer.action.to_string()).collect();
    assert_eq!(labels.len(), offers.len(), "nothing is offered twice");
    for offer in &offers {
        check_offer(run, at, offer);
        assert_eq!(offer.action.to_string().parse().as_ref(), Ok(&offer.action));
    }
    for action in run.world().enabled() {
        let among_clients = matches!(&action, Action::Cut { from, to } | Action::Heal { from, to } if from.is_client() && to.is_client());
        let offered = offers.iter().any(|offer| {
            !matches!(offer.availability, Availability::No(_)) && is_same_action(run, &offer.action, &action)
        });
        assert!(offered || among_clients, "not offered: {action:?}");
    }
    if let Some((due, next, _)) = run.next_due() {
        let offer = offers.iter().find(|offer| offer.action == next).unwrap_or_else(|| panic!("not offered: {next}"));
        assert_eq!((&offer.availability, offer.due), (&Availability::Yes, Some(due)), "the next event is available");
    }
    if let Some((due, step, _)) = run.next_due().filter(|(_, act, _)| act.is_step()) {
        let crash = |after| LabeledAction::CrashDuring { step: Box::new(step.clone()), after, keep: 0 };
        let can = |after| run.clone().perform(due, &crash(after), Origin::Manual, &mut Trace::default()).is_ok();
        for after in (0..=8).filter(|after| can(*after)) {
            assert!(offers.iter().any(|offer| offer.action == crash(after)), "not offered: {}", crash(after));
        }
    }
    let groups: Vec<_> = offers.iter().map(|offer| (offer.node.is_none(), offer.node)).collect();
    assert!(groups.is_sorted(), "nodes in order, the network last");
    for pair in offers.windows(2).filter(|pair| pair[0].node == pair[1].node) {
        assert!(pair[0].due.is_some() || pair[1].due.is_none(), "scheduled events come first");
        assert!(pair[1].due.is_none() || pair[0].due <= pair[1].due, "the soonest first");
    }
}

/// Alternates between advancing time and performing an offered action, and checks the offers at each step.
fn walk<P: LabProtocol>(seed: u64, steps: &[(u16, u64)]) {
    let mut history = faulty_run::<P>(seed);
    for (pick, span) in steps {
        let to = history.at() + span;
        history.advance(to, 40).expect("room for more");
        check(&history);
        let offers = history.run().offers(history.at());
        let available: Vec<_> =
            offers.into_iter().filter(|offer| !matches!(offer.availability, Availability::No(_))).collect();
        let offer = &available[usize::from(*pick) % available.len()];
        // A crash during the next event can be rejected: that event can have fewer effects now than when it's due.
        let _may_be_refused = history.act(offer.action.clone());
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn offers_match_the_kernel_for_raft(
        seed in any::<u64>(), steps in prop::collection::vec((any::<u16>(), 0_u64..120_000), 1..30),
    ) {
        walk::<Raft>(seed, &steps);
    }

    #[test]
    fn offers_match_the_kernel_on_fifo_channels(
        seed in any::<u64>(), steps in prop::collection::vec((any::<u16>(), 0_u64..40_000), 1..30),
    ) {
        walk::<Beat>(seed, &steps);
    }
}

#[test]
fn unavailable_actions_are_listed_with_a_reason() {
    let mut history = History::<Beat>::new(Scenario::of::<Beat>(9)).expect("a good scenario");
    history.advance(20_000, 100).expect("room for more");
    history.advance(21_000, 100).expect("room for more");
    crate::perform_all(&mut history, &["fire c1 beat", "cut n1>n2", "pause n3", "crash n1"]);
    let offers = history.run().offers(history.at());
    let why = |label: &str| {
        let offer = offers.iter().find(|offer| offer.action.to_string() == label);
        match &offer.unwrap_or_else(|| panic!("`{label}` is not listed")).availability {
            Availability::No(why) => say(&why.text()),
            availability => format!("{availability:?}"),
        }
    };
    assert_eq!(
        why("deliver c1>c2 Beat#2"),
        "the link from c1 to c2 delivers messages in order, and another message is ahead of this one"
    );
    assert_eq!(why("duplicate c1>c2 Beat#1"), "the link from c1 to c2 never delivers a message twice");
    assert_eq!(why("deliver n1>n2 Beat#1"), "the link from n1 to n2 is cut");
    assert_eq!(why("deliver n2>n3 Beat#1"), "n3 is paused");
    assert_eq!(why("fire n3 beat"), "n3 is paused");
    assert_eq!(why("deliver n2>n1 Beat#1"), "n1 is down");
    assert_eq!(why("drop n1>n2 Beat#1"), "Yes");
    assert_eq!(why("fire n2 beat"), "ClockFault");
    assert_eq!(why("heal n1>n2"), "Yes");
    let listed = |label: &str| offers.iter().any(|offer| offer.action.to_string() == label);
    assert!(listed("restart n1") && !listed("crash n1"), "only the applicable one of two opposites is listed");
    assert!(listed("crash n2") && !listed("restart n2"));
}
