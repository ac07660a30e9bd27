//! Property tests for causes and counterfactual runs.

use std::collections::BTreeSet;

use proptest::prelude::*;
use quorum_protocols::raft::Raft;
use quorum_sim::{Causes, History, LabeledAction, Origin};
use quorum_tests::act;

use super::{label, raft};
use crate::{run_for, run_to};

/// Manual actions: the kind of action, two node numbers, and how long to wait first.
type Steps = Vec<(u8, u8, u8, u64)>;

fn steps() -> impl Strategy<Value = Steps> {
    prop::collection::vec((0_u8..16, 1_u8..=3, 1_u8..=3, 0_u64..150_000), 1..20)
}

/// A run with these manual actions. Impossible actions are skipped.
fn faulty_run(seed: u64, steps: &Steps) -> History<Raft> {
    let mut history = run_to(350_000, raft(3, 1, None, seed));
    for (what, a, b, span) in steps {
        run_for(&mut history, *span);
        let flights: Vec<_> = history.run().flights().map(|flight| flight.name).collect();
        let flight = flights.get(usize::from(a * b) % flights.len().max(1)).copied();
        let one = match what {
            0 => act(&format!("crash n{a}")),
            1 | 2 => act(&format!("restart n{a}")),
            3 => act(&format!("cut n{a}>n{b}")),
            4 => act(&format!("heal n{a}>n{b}")),
            5 => act(&format!("isolate n{a}")),
            6 => act(&format!("rejoin n{a}")),
            7 => act(&format!("pause n{a}")),
            8 => act(&format!("resume n{a}")),
            9 => act("invoke c1 put x 1"),
            10 => act(&format!("clock n{a} +{b}0ms")),
            11 => act(&format!("wipe n{a}")),
            other => {
                let Some(name) = flight else { continue };
                match other {
                    12 => LabeledAction::Drop(name),
                    // Copies are numbered, so a run without the first one would have another name for the second.
                    13 if flights.iter().any(|name| name.copy > 0) => continue,
                    13 => LabeledAction::Duplicate(name),
                    14 => LabeledAction::Delay(name, 20_000 * u64::from(*b)),
                    _ => LabeledAction::Deliver(name),
                }
            }
        };
        let _refused = history.act(one);
    }
    run_for(&mut history, 400_000);
    history
}

/// Whether the action can only add events, and never prevents any.
fn only_adds(act: &LabeledAction<Raft>) -> bool {
    ["restart", "resume", "heal", "rejoin", "invoke", "duplicate"].contains(&act.verb())
}

fn manual_events(history: &History<Raft>) -> Vec<u32> {
    (1..=history.len()).filter(|at| history.event(0, *at).is_some_and(|event| event.origin == Origin::Manual)).collect()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn causes_precede_their_effects_and_a_past_is_their_transitive_closure(seed in any::<u64>(), steps in steps()) {
        let history = faulty_run(seed, &steps);
        let mut causes = Causes::default();
        let direct: Vec<Vec<u32>> = (1..=history.len())
            .map(|event| causes.direct(&history, event).iter().map(|cause| cause.event).collect())
            .collect();
        for (at, found) in direct.iter().enumerate() {
            prop_assert!(found.iter().all(|cause| (1..=at).contains(&(*cause as usize))), "{} {found:?}", at + 1);
        }
        for effect in (1..=history.len()).rev().step_by(7) {
            let past = causes.past(&history, effect);
            let (mut reached, mut open) = (BTreeSet::new(), vec![effect]);
            while let Some(event) = open.pop() {
                for cause in &direct[event as usize - 1] {
                    if reached.insert(*cause) {
                        open.push(*cause);
                    }
                }
            }
            prop_assert_eq!(&past.events, &reached.into_iter().collect::<Vec<_>>());
            prop_assert!(past.direct.iter().all(|event| past.events.contains(event)) && !past.older);
        }
    }

    /// If no event depends on an action, the run without it is the same until the first event that the action
    /// prevented.
    #[test]
    fn an_action_that_causes_nothing_can_only_prevent_events(seed in any::<u64>(), steps in steps()) {
        let mut history = faulty_run(seed, &steps);
        let mut causes = Causes::default();
        let needed: BTreeSet<u32> = (1..=history.len())
            .flat_map(|event| causes.direct(&history, event))
            .map(|cause| cause.event)
            .collect();
        for event in manual_events(&history).into_iter().filter(|event| !needed.contains(event)) {
            let what = history.event(0, event).expect("within the run").action.clone();
            let without = history.without(event).expect("there is room");
            match &without.first {
                None => prop_assert!(without.passed_over.is_empty(), "{what} is needed by {:?}", without.passed_over),
                Some(first) => {
                    prop_assert!(!only_adds(&what), "without {}: {:?}", what, first);
                    let held_back = first.without.as_ref().map(|moment| moment.at);
                    let next = first.with.as_ref().map_or(u64::MAX, |moment| moment.at);
                    prop_assert!(held_back.is_some_and(|at| at <= next), "without {}: {:?}", what, first);
                }
            }
        }
    }

    /// Asking again finds the same branch, adds no new one, and doesn't move the cursor.
    #[test]
    fn asking_twice_gives_the_same_result_and_adds_no_branch(seed in any::<u64>(), steps in steps()) {
        let mut history = faulty_run(seed, &steps);
        let middle = history.len() * 2 / 3;
        for cursor in [history.len(), middle] {
            history.seek(cursor);
            let here = (history.branch(), history.index(), history.at(), history.run().chain());
            for event in manual_events(&history) {
                let first = history.without(event).expect("there is room");
                let branches = history.branches().len();
                let again = history.without(event).expect("there is room");
                prop_assert_eq!(&first, &again, "{}", label(&history, event));
                prop_assert_eq!(history.branches().len(), branches);
                prop_assert_eq!((history.branch(), history.index(), history.at(), history.run().chain()), here);
            }
        }
    }
}
