//! Tests “Why?” and “Did it matter?” with the commands that the page sends.

use quorum_protocols::raft::Raft;
use quorum_scene::{CausalRole, Command, Scenario, Scene};
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_engine::Engine;

use crate::act;

/// Two leaders in one term, with the variant that forgets its vote. Event 8 violates election safety.
fn two_leaders() -> (Engine, Scene) {
    let scenario =
        Scenario { servers: 3, clients: 0, mutant: Some("forgets-vote".to_owned()), ..Scenario::of::<Raft>(1) };
    let (mut lab, _) = crate::cluster(scenario);
    let scene = crate::act_all(&mut lab, &[&crate::why::FORGOTTEN_VOTE[..], &["pause n1"]].concat());
    (lab, scene)
}

fn causal_roles(scene: &Scene) -> Vec<Option<CausalRole>> {
    scene.events.iter().map(|event| event.causal_role).collect()
}

#[test]
fn why_false_jumps_to_the_violation_and_lists_its_causes() {
    let (mut lab, scene) = two_leaders();
    assert!(scene.properties.iter().any(|property| property.id == "election-safety" && !property.holds));
    assert_eq!((scene.clock.event, &scene.why), (9, &None));
    let explained = lab.ask(Command::WhyFalse { property: "election-safety".to_owned() }).expect("it is false");
    assert_eq!(explained.clock.event, 8, "the vote that elects the second leader");
    let why = explained.why.as_ref().expect("an answer");
    assert_eq!(why.rows.iter().map(|row| row.event).collect::<Vec<_>>(), [1, 2, 3, 5, 6, 7]);
    assert_eq!((why.event, why.hidden, why.older), (8, 0, false));
    assert_eq!(why.marks.iter().map(|mark| mark.event).collect::<Vec<_>>(), [1, 2, 3, 5, 6, 7, 8]);
    let summary = say(&why.words);
    assert!(summary.contains("“Election safety” became false at event 8") && summary.contains("6 events"), "{summary}");
    let (effect, direct, past) = (Some(CausalRole::Effect), Some(CausalRole::Direct), Some(CausalRole::Past));
    assert_eq!(causal_roles(&explained), [past, direct, past, None, past, past, direct, effect, None]);
    // The explanation stays while the cursor moves, until it's dismissed.
    let moved = lab.ask(Command::Seek { event: 5 }).expect("it is there");
    assert_eq!(moved.why, explained.why);
    let dismissed = lab.ask(Command::DismissExplanation).expect("it can be dismissed");
    assert!(dismissed.why.is_none() && causal_roles(&dismissed).iter().all(Option::is_none));
    assert_eq!(dismissed.clock, moved.clock);
}

#[test]
fn explaining_an_event_does_not_move_the_cursor() {
    let (mut lab, scene) = two_leaders();
    let explained = lab.ask(Command::Why { event: 3 }).expect("it is there");
    assert_eq!(explained.clock, scene.clock);
    let why = explained.why.expect("an answer");
    assert_eq!((why.event, &why.headline), (3, &*scene.events[2].headline));
    assert_eq!(why.rows.iter().map(|row| (row.event, row.direct)).collect::<Vec<_>>(), [(1, true)]);
    let first = lab.ask(Command::Why { event: 1 }).expect("it is there").why.expect("an answer");
    assert!(first.rows.is_empty() && first.question > why.question);
    assert_eq!(say(&first.words), "No earlier event led to this.");
}

#[test]
fn causes_are_only_shown_on_branches_that_contain_the_event() {
    let (mut lab, _) = two_leaders();
    lab.ask(Command::Why { event: 7 }).expect("it is there");
    lab.ask(Command::Seek { event: 4 }).expect("it is there");
    let forked = lab.ask(act("crash n2")).expect("n2 is up");
    assert_eq!((forked.clock.branch, forked.why), (1, None), "event 7 on this branch is a different event");
    let back = lab.ask(Command::Branch { id: 0 }).expect("the trunk");
    assert_eq!(back.why.map(|why| why.event), Some(7));
}

#[test]
fn leaving_out_a_fault_creates_a_branch_that_can_be_opened() {
    let (mut lab, scene) = two_leaders();
    let faults: Vec<&str> = scene.events.iter().filter(|event| event.fault).map(|event| event.label.as_str()).collect();
    assert_eq!(faults, ["crash n3", "pause n1"], "recoveries and protocol events aren't faults");
    let explained = lab.ask(Command::Without { event: 5 }).expect("a manual fault");
    assert_eq!((&explained.clock, &explained.digest), (&scene.clock, &scene.digest));
    assert_eq!(explained.happened, scene.happened);
    let without = explained.without.clone().expect("an answer");
    assert!(!without.same);
    assert_eq!((without.label.as_str(), without.passed_over.as_slice()), ("crash n3", &["restart n3".to_owned()][..]));
    let property = &without.properties[0];
    assert_eq!((say(&property.title).as_str(), property.with, property.without), ("Election safety", false, true));
    assert_eq!(say(&without.words), "“crash n3” mattered: without it, the run ends differently.");
    let branch = &explained.timeline.branches[without.branch as usize];
    assert_eq!((branch.without.as_deref(), branch.letter.as_str()), (Some("crash n3"), without.letter.as_str()));
    let there = lab.ask(Command::Branch { id: without.branch }).expect("it can be visited");
    assert!(there.properties.iter().all(|property| property.id != "election-safety" || property.holds));
    assert_eq!(there.without, Some(without), "the answer stays visible");
    assert_eq!(lab.ask(Command::DismissExplanation).expect("it can be dismissed").without, None);
}

#[test]
fn there_is_one_answer_at_a_time() {
    let (mut lab, _) = two_leaders();
    lab.ask(Command::Why { event: 7 }).expect("it is there");
    let scene = lab.ask(Command::Without { event: 5 }).expect("a manual action");
    assert!(scene.why.is_none() && scene.without.is_some() && causal_roles(&scene).iter().all(Option::is_none));
    let scene = lab.ask(Command::Why { event: 7 }).expect("it is there");
    assert!(scene.why.is_some() && scene.without.is_none());
}

#[test]
fn a_fault_with_no_effect_is_reported_as_not_mattering() {
    let (mut lab, _) = two_leaders();
    lab.ask(act("cut n1>n2")).expect("not cut yet");
    lab.ask(act("heal n1>n2")).expect("cut");
    let without = lab.ask(Command::Without { event: 10 }).expect("a manual action").without.expect("an answer");
    assert!(without.same && without.first.is_none());
    assert_eq!(without.passed_over, ["heal n1>n2"]);
    assert_eq!(say(&without.words), "“cut n1>n2” didn’t matter: without it, everything happens exactly the same way.");
}

#[test]
fn an_invalid_question_gets_an_error_and_changes_nothing() {
    let (mut lab, scene) = two_leaders();
    for (question, why) in [
        (Command::Why { event: 0 }, "no event 0"),
        (Command::Why { event: 99 }, "ends at event 9"),
        (Command::Without { event: 99 }, "no event 99"),
        (Command::WhyFalse { property: "log-matching".to_owned() }, "hasn’t been false so far"),
        (Command::WhyFalse { property: "live-leader".to_owned() }, "false from the start"),
        (Command::WhyFalse { property: "honesty".to_owned() }, "no property called “honesty”"),
    ] {
        let words = say(&lab.ask(question).expect_err(why).text);
        assert!(words.contains(why) && !words.contains('⟦'), "{words}");
    }
    lab.ask(Command::Advance { to_us: 400_000 }).expect("time passes");
    let problem = lab.ask(Command::Without { event: 10 }).expect_err("it isn't a manual action");
    assert!(say(&problem.text).contains("isn’t a manual action"), "{}", say(&problem.text));
    let same = lab.ask(Command::Seek { event: 9 }).expect("it is there");
    assert_eq!((same.digest, same.why, same.without), (scene.digest, None, None));
}

#[test]
fn a_reset_clears_the_explanations() {
    let (mut lab, _) = two_leaders();
    lab.ask(Command::Why { event: 3 }).expect("it is there");
    let fresh = lab.ask(Command::Reset { seed: "1".to_owned() }).expect("a seed");
    assert_eq!((fresh.why, fresh.without), (None, None));
}

/// Two requests, and faults of many kinds with their repairs.
pub const FAULTS: [&str; 15] = [
    "invoke c1 put x 1",
    "crash n1",
    "isolate n2",
    "pause n3",
    "restart n1",
    "rejoin n2",
    "resume n3",
    "wipe n4",
    "restart n4",
    "cut n1>n5",
    "clock n1 +20ms",
    "heal n1>n5",
    "crash n5",
    "invoke c1 get x",
    "restart n5",
];

/// In a long run with many faults, every reason has a text, and the scene stays small.
#[test]
fn every_reason_has_a_text_and_the_list_is_bounded() {
    let (mut lab, _) = crate::cluster(Scenario { clients: 1, ..Scenario::of::<Raft>(5) });
    let mut reasons = std::collections::BTreeSet::new();
    for label in FAULTS {
        let mut scene = lab.ask(act(label)).expect(label);
        let flight = scene.flights.first().map(|flight| flight.id.clone());
        if let Some(id) = flight {
            let _may_have_landed = lab.ask(act(&format!("duplicate {id}")));
            let _may_have_landed = lab.ask(act(&format!("delay {id} 5ms")));
        }
        for _ in 0..60 {
            scene = lab.ask(Command::Forward).expect("something is due");
            let why = lab.ask(Command::Why { event: scene.clock.event }).expect("it is there").why.expect("an answer");
            assert!(why.rows.len() <= 60 && why.marks.len() <= 460, "{} rows", why.rows.len());
            reasons.extend(why.rows.iter().flat_map(|row| &row.because).map(|text| text.id.clone()));
            let texts = why.rows.iter().take(8).flat_map(|row| &row.because).chain([&why.words]);
            assert_eq!(texts.map(say).find(|text| text.contains('⟦')), None);
            assert!(why.rows.iter().all(|row| !row.because.is_empty()), "{:?}", why.rows);
        }
    }
    assert!(reasons.len() >= 12, "{reasons:?}");
}

#[test]
fn showing_a_recording_stops_at_the_violation_and_clears_the_explanations() {
    let (mut lab, scene) = two_leaders();
    let json = lab.save();
    lab.ask(Command::Without { event: 5 }).expect("a manual fault");
    let property = Some("election-safety".to_owned());
    let shown = lab.ask(Command::Show { json: json.clone(), property }).expect("a good recording");
    assert_eq!((&shown.why, &shown.without, shown.timeline.branches.len()), (&None, &None, 1));
    assert_eq!((shown.clock.event, shown.clock.events), (8, 9), "n1 is paused after that");
    let broke = shown.broke.expect("the cursor is where it breaks");
    assert_eq!(say(&broke.detail), "n1 and n2 both won the election in term 1");
    assert_eq!(lab.ask(Command::Forward).expect("one more event").broke, None);
    // A question about the new run gets a new number, so it isn't confused with the old one.
    let why = lab.ask(Command::Why { event: 3 }).expect("it is there").why.expect("an answer");
    assert_eq!((why.event, why.question), (3, 2));
    let whole = lab.ask(Command::Show { json, property: None }).expect("a good recording");
    assert_eq!((whole.clock.event, whole.digest), (9, scene.digest));
}
