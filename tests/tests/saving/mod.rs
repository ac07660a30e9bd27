//! Saving and reopening runs, and the list of actions in manual mode.

mod in_lesson;
mod manual;
mod opened;

use proptest::prelude::*;
use quorum_protocols::raft::Raft;
use quorum_scene::{Availability, Command, Scenario, Scene};
use quorum_sim::link::{pack, unpack};
use quorum_tests::Ask;
use quorum_timed_engine::Engine;

use crate::act;

pub fn open(seed: u64) -> (Engine, Scene) {
    crate::cluster(Scenario { clients: 1, ..Scenario::of::<Raft>(seed) })
}

fn reopen(json: &str) -> (Engine, Scene) {
    crate::start(Command::OpenRecording { json: json.to_owned(), lesson: None })
}

/// Opens a run and applies random commands: listed actions, advancing time, seeking and switching branches.
fn session(seed: u64, steps: &[(u8, u16, u32)]) -> (Engine, Scene) {
    let (mut lab, mut scene) = open(seed);
    scene = lab.ask(Command::Manual { on: seed.is_multiple_of(2) }).unwrap_or(scene);
    for (what, pick, span) in steps {
        let pick = usize::from(*pick);
        let branches = u32::try_from(scene.timeline.branches.len()).expect("few");
        let command = match what {
            0..4 => {
                let listed = lab.ask(Command::Manual { on: true }).expect("a mode").actions.expect("listed");
                let available: Vec<_> =
                    listed.into_iter().filter(|action| !matches!(action.availability, Availability::No(_))).collect();
                lab.ask(Command::Manual { on: pick.is_multiple_of(2) }).expect("a mode");
                act(&available[pick % available.len()].label)
            }
            4 => Command::Seek { event: u32::from(*what) * span % (scene.clock.events + 1) },
            5 => Command::SeekTime { to_us: u64::from(*span) % (scene.clock.now_us + 1) },
            6 => Command::Branch { id: u32::try_from(pick).expect("16 bits") % branches },
            7 => Command::Back,
            _ => Command::Advance { to_us: scene.clock.now_us + u64::from(*span) },
        };
        // A crash during a step can be rejected by now. In that case, nothing changes.
        scene = lab.ask(command).or_else(|_| lab.ask(Command::Manual { on: false })).expect("a scene");
    }
    (lab, scene)
}

/// Every event on the current branch: its index, time and label, and whether it was manual.
fn branch(lab: &mut Engine) -> Vec<(u32, u64, String, bool)> {
    let end = lab.ask(Command::Seek { event: u32::MAX }).expect("the end");
    let mut events = Vec::new();
    let mut at = end.clock.events;
    while at > 0 {
        let scene = lab.ask(Command::Seek { event: at }).expect("it is there");
        let known = scene.events.into_iter().filter(|event| event.index <= at);
        let mut window: Vec<_> =
            known.map(|event| (event.index, event.time_us, event.label, event.is_manual)).collect();
        at = window.first().expect("the event at the cursor").0 - 1;
        window.append(&mut events);
        events = window;
    }
    events
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn any_saved_run_reopens_in_the_same_state_in_a_fresh_engine(
        seed in any::<u64>(),
        steps in prop::collection::vec((0_u8..12, any::<u16>(), 0_u32..400_000), 1..25),
    ) {
        let (mut lab, here) = session(seed, &steps);
        let json = lab.save();
        let payload = pack(&json);
        prop_assert_eq!(unpack(&payload), Ok(json.clone()));
        let (mut again, there) = reopen(&json);
        prop_assert_eq!(there.departure, None);
        prop_assert_eq!(&there.digest, &here.digest);
        prop_assert_eq!(there.clock.now_us, here.clock.now_us);
        prop_assert_eq!((there.clock.event, there.clock.events), (here.clock.event, here.clock.events));
        prop_assert_eq!(there.clock.clock_faults, here.clock.clock_faults);
        prop_assert_eq!((&there.nodes, &there.flights, &there.next), (&here.nodes, &here.flights, &here.next));
        prop_assert_eq!((&there.happened, &there.meters), (&here.happened, &here.meters));
        prop_assert_eq!(again.save(), json);
        prop_assert_eq!(branch(&mut again), branch(&mut lab));
    }
}

#[test]
fn the_black_box_is_updated_for_manual_actions_but_not_for_scheduled_events() {
    let (mut lab, first) = open(42);
    let initial = first.black_box.expect("a fresh run can be saved too");
    let ran = lab.ask(Command::Advance { to_us: 700_000 }).expect("time passes");
    assert_eq!(ran.black_box, None, "scheduled events don't need an update");
    let crashed = lab.ask(act("crash n1")).expect("it is up");
    let updated = crashed.black_box.expect("there was a manual action");
    assert_ne!(updated, initial);
    let (_, again) = reopen(&updated);
    assert_eq!((again.digest, again.clock.now_us), (crashed.digest, 700_000));
    assert_eq!(lab.ask(Command::Back).expect("an event back").black_box, None);
    let forked = lab.ask(act("crash n2")).expect("it is up");
    let (_, again) = reopen(&forked.black_box.expect("there was a manual action"));
    assert_eq!(again.digest, forked.digest);
    assert!(lab.ask(Command::Branch { id: 0 }).expect("a branch").black_box.is_some(), "another branch, another run");
    assert!(lab.ask(Command::Reset { seed: "1".into() }).expect("a seed").black_box.is_some());
}
