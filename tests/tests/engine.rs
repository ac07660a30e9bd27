//! The engine as the page sees it: commands in, scenes out.

use quorum_lesson::SavedProgress;
use quorum_protocols::raft::Raft;
use quorum_scene::{Change, Command, Fate, LessonSource, NodeStatus, Scenario, Scene};
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_engine::Engine;

use crate::{act, saving::open};

fn setup(seed: u64) -> Scenario {
    Scenario { clients: 1, ..Scenario::of::<Raft>(seed) }
}

/// Steps forward until the condition is true.
fn until(lab: &mut Engine, condition: impl Fn(&Scene) -> bool) -> Scene {
    for _ in 0..20_000 {
        let scene = lab.ask(Command::Forward).expect("something is due");
        if condition(&scene) {
            return scene;
        }
    }
    panic!("the condition never became true")
}

fn leader(scene: &Scene) -> Option<&quorum_scene::NodeView> {
    let leads = |node: &&quorum_scene::NodeView| node.icon == Some(quorum_kernel::inspect::Icon::Leader);
    scene.nodes.iter().find(leads)
}

#[test]
fn only_the_page_gets_a_waiting_request_as_a_property() {
    let (mut lab, _) = open(42);
    let answered =
        |scene: Scene| scene.properties.iter().find(|it| it.id == quorum_sim::REQUESTS_ANSWERED).map(|it| it.holds);
    assert_eq!(answered(lab.ask(act("invoke c1 put x 1")).expect("c1 is idle")), None);
    assert_eq!(answered(lab.ask(Command::ShowCards).expect("a run is open")), Some(false));
}

#[test]
fn a_new_leader_is_elected_after_the_leader_crashes() {
    let (mut lab, first) = open(42);
    assert_eq!((first.clock.event, first.nodes.len(), first.flights.len()), (0, 6, 0));
    let elected = until(&mut lab, |scene| leader(scene).is_some());
    let old = leader(&elected).expect("elected").id;
    let crashed = lab.ask(act(&format!("crash {old}"))).expect("it is up");
    let node = crashed.nodes.iter().find(|node| node.id == old).expect("still a member");
    assert_eq!((node.status, node.icon, node.timers.len()), (NodeStatus::Down, None, 0));
    assert_eq!(crashed.meters.messages, 0, "costs count from the last action");
    let live = |scene: &Scene| scene.properties.iter().any(|property| property.id == "live-leader" && property.holds);
    assert!(!live(&crashed), "{:?}", crashed.properties);
    let again = until(&mut lab, live);
    assert_ne!(leader(&again).expect("elected").id, old);
    assert!(again.meters.messages > 0);
}

#[test]
fn the_effects_of_an_action_count_toward_its_cost() {
    let (mut lab, _) = open(42);
    let election = lab.ask(act("fire n1 election")).expect("its timer is armed");
    assert_eq!((election.meters.messages, election.meters.forced_writes), (4, 1), "a vote on disk, and four requests");
}

#[test]
fn acting_in_the_past_draws_a_branch_and_both_can_be_revisited() {
    let (mut lab, _) = open(7);
    let elected = until(&mut lab, |scene| leader(scene).is_some());
    let vote = elected.events.iter().rev().find(|event| event.label.contains("Vote#")).expect("a server voted");
    let (index, flight) = (vote.index, vote.label.strip_prefix("deliver ").expect("a delivery").to_owned());
    let before = lab.ask(Command::Seek { event: index - 1 }).expect("it is there");
    assert!(before.flights.iter().any(|other| other.id == flight && other.fate == Fate::Flying));
    let dropped = lab.ask(act(&format!("drop {flight}"))).expect("it is in transit");
    assert_eq!(dropped.timeline.branches.len(), 2);
    assert_eq!(dropped.timeline.branches[1].parent, Some((0, index - 1)));
    assert_eq!(dropped.timeline.branches[1].first_action, Some(format!("drop {flight}")));
    assert!(dropped.flights.iter().any(|gone| gone.id == flight && matches!(gone.fate, Fate::Lost { .. })));
    let back = lab.ask(Command::Branch { id: 0 }).expect("the trunk");
    assert_eq!((back.clock.branch, back.digest), (0, elected.digest));
    let there = lab.ask(Command::Branch { id: 1 }).expect("the branch");
    assert_eq!(there.digest, dropped.digest);
}

#[test]
fn a_message_that_cannot_arrive_shows_why_before_it_is_lost() {
    let (mut lab, _) = open(7);
    let sent = until(&mut lab, |scene| scene.flights.iter().any(|flight| flight.fate == Fate::Flying));
    let flight = sent.flights.iter().find(|flight| flight.fate == Fate::Flying).expect("a message is in transit");
    assert_eq!(flight.expected_loss, None);
    let expected_loss = |scene: &Scene| {
        let same = scene.flights.iter().find(|other| other.id == flight.id).expect("it is still in transit");
        same.expected_loss.as_ref().map(say)
    };
    let cut = lab.ask(act(&format!("cut {}>{}", flight.from, flight.to))).expect("not cut yet");
    assert_eq!(expected_loss(&cut), Some(format!("the link {}>{} is cut", flight.from, flight.to)));
    let down = lab.ask(act(&format!("crash {}", flight.to))).expect("it is up");
    assert_eq!(expected_loss(&down), Some(format!("{} is down", flight.to)));
}

#[test]
fn stepping_back_shows_the_same_scenes_again() {
    let (mut lab, _) = open(3);
    let scenes = Vec::from_iter((0..60).map(|_| lab.ask(Command::Forward).expect("something is due")));
    for scene in scenes.iter().rev().skip(1) {
        let back = lab.ask(Command::Back).expect("not at the start");
        assert_eq!((&back.digest, &back.nodes, &back.happened), (&scene.digest, &scene.nodes, &scene.happened));
    }
}

#[test]
fn recorded_future_events_are_not_also_listed_as_due() {
    let (mut lab, _) = open(3);
    for _ in 0..40 {
        lab.ask(Command::Forward).expect("something is due");
    }
    let back = lab.ask(Command::Seek { event: 35 }).expect("it is there");
    let ahead: Vec<_> = back.events.iter().filter(|event| event.ahead).map(|event| &event.label).collect();
    assert_eq!(ahead.len(), 5);
    assert!(back.next.iter().all(|due| !ahead.contains(&&due.label)), "{:?}", back.next);
}

#[test]
fn the_inspector_marks_what_the_step_changed() {
    let (mut lab, _) = open(42);
    let node = "n4".parse().expect("a name");
    lab.ask(Command::Inspect { node: Some(node) }).expect("a member");
    let fired = until(&mut lab, |scene| scene.events.iter().any(|e| e.at_cursor && e.label == "fire n4 election"));
    let inspector = fired.inspector.expect("n4 is inspected");
    let row = |name: &str| inspector.memory.iter().chain(&inspector.durable).find(|row| row.name == name);
    let term = row("term").expect("every server has a term");
    assert_eq!(term.change, Change::Step, "{term:?}");
    let pieces: Vec<_> = term.value.iter().map(|piece| piece.text.as_str()).collect();
    assert_eq!(pieces, ["0", "1"]);
}

#[test]
fn time_can_pass_without_an_event_and_an_action_happens_at_the_new_time() {
    let (mut lab, first) = open(42);
    let due = first.clock.next_us.expect("timers are armed");
    let waited = lab.ask(Command::Advance { to_us: due - 10 }).expect("nothing is due");
    assert_eq!((waited.clock.event, waited.clock.now_us), (0, due - 10));
    let crashed = lab.ask(act("crash n1")).expect("it is up");
    assert_eq!((crashed.clock.event, crashed.clock.event_us), (1, due - 10));
}

#[test]
fn a_rejected_action_gets_an_error_and_changes_nothing() {
    let (mut lab, first) = open(1);
    for (label, why) in [
        ("restart n1", "n1 isn’t down"),
        ("crash n9", "n9 isn’t part of this cluster"),
        ("frobnicate n1", "isn’t a valid action"),
        ("deliver n1>n2 Vote#1", "isn’t in transit"),
        ("invoke n1 put x 1", "isn’t a client"),
    ] {
        let problem = lab.ask(act(label)).expect_err(label);
        let words = say(&problem.text);
        assert!(words.contains(why), "{label}: {words}");
        assert!(!words.contains('⟦'), "{words}");
    }
    let same = lab.ask(Command::Seek { event: 0 }).expect("the start");
    assert_eq!(same.digest, first.digest);
    let link = quorum_scene::Link { latency_us: u64::MAX, ..quorum_scene::Link::default() };
    let network = quorum_scene::Network { default: link, ..quorum_scene::Network::default() };
    for wrong in [
        Scenario { network, ..setup(1) },
        Scenario { servers: 200, ..setup(1) },
        Scenario { protocol: "rumor".into(), ..setup(1) },
        Scenario { mutant: Some("none-such".into()), ..setup(1) },
    ] {
        let words = say(&lab.ask(Command::Open(Box::new(wrong))).expect_err("a bad cluster").text);
        assert!(!words.contains('⟦'), "{words}");
    }
    assert!(lab.ask(Command::Reset { seed: "-1".into() }).is_err());
}

#[test]
fn every_text_in_a_long_faulty_run_is_in_the_catalog() {
    let (mut lab, _) = open(5);
    let labels = crate::explanations::FAULTS.into_iter().chain(["crash n5", "crash n4", "crash n3"]);
    for label in labels {
        lab.ask(Command::Inspect { node: "n1".parse().ok() }).expect("a member");
        for _ in 0..80 {
            let scene = lab.ask(Command::Forward).expect("something is due");
            let properties = scene.properties.iter().flat_map(|p| [&p.title, &p.detail, &p.fault_model]);
            let nodes = scene.nodes.iter().flat_map(|node| [Some(&node.caption), node.badge.as_ref()]).flatten();
            let rest =
                scene.legend.iter().map(|item| &item.words).chain(scene.timeline.eras.iter().map(|era| &era.words));
            let more = scene.tallies.iter().map(|tally| &tally.title).chain([&scene.title, &scene.meters.since]);
            let fates = scene.flights.iter().map(|flight| &flight.fate);
            let lost = fates.filter_map(|fate| if let Fate::Lost { why, .. } = fate { Some(why) } else { None });
            let texts = scene.happened.iter().chain(properties).chain(nodes).chain(rest).chain(more).chain(lost);
            assert_eq!(texts.map(say).find(|text| text.contains('⟦')), None);
        }
        let _may_be_refused = lab.ask(act(label));
    }
}

const LESSON: &str = r#"{
  "format": 1, "id": "tiny", "minutes": 1,
  "scenario": { "protocol": "raft", "servers": 3, "seed": "4" },
  "steps": [
    { "watch": { "id": "elect", "start": [], "until": { "leader": {} } } },
    { "predict": { "id": "guess", "start": [{ "run-until": { "leader": {} } }],
      "moves": [{ "act": "crash n1" }, { "run-for-ms": 5 }, { "act": "pause n2" }, { "run-for-ms": 600 }],
      "answers": [ { "id": "one", "when": { "all": [ { "leader": {} }, { "term-at-least": 2 } ] } },
                   { "id": "none", "when": { "not": { "all": [ { "leader": {} }, { "term-at-least": 2 } ] } } } ] } },
    { "quiz": { "id": "ask", "answers": ["a", "b"], "right": "b" } }
  ] }"#;

fn lesson(done: &[&str]) -> Command {
    let done = done.iter().map(|id| (*id).to_owned()).collect();
    let saved = SavedProgress { done, ..SavedProgress::default() };
    Command::OpenLesson(LessonSource { saved, ..LessonSource::new("tiny", LESSON) })
}

#[test]
fn completed_steps_are_restored_from_saved_progress() {
    let cases: [(&[&str], _); 4] = [
        (&[], [false, false, false]),
        (&["elect", "guess"], [true, true, false]),
        // A step was added to the lesson between two completed ones.
        (&["elect", "ask"], [true, false, true]),
        (&["no such step", "ask", "guess", "elect", "elect"], [true, true, true]),
    ];
    for (done, expected) in cases {
        let lesson = quorum_tests::engine().ask(lesson(done)).expect("a good lesson").lesson.expect("a lesson is open");
        assert_eq!(lesson.steps.iter().map(|step| step.done).collect::<Vec<_>>(), expected);
    }
}

#[test]
fn a_saved_first_answer_is_not_overwritten() {
    let saved = SavedProgress { first_answers: [("ask".to_owned(), false)].into(), ..SavedProgress::default() };
    let (mut lab, scene) =
        crate::start(Command::OpenLesson(LessonSource { saved, ..LessonSource::new("tiny", LESSON) }));
    let right = |scene: Scene| scene.lesson.expect("a lesson is open").steps.iter().map(|step| step.right).collect();
    let opened: Vec<_> = right(scene);
    assert_eq!(opened, [None, None, Some(false)]);
    lab.ask(Command::Step { index: 2 }).expect("a step");
    let answered: Vec<_> = right(lab.ask(Command::Choose { answer: "b".to_owned() }).expect("the right answer"));
    assert_eq!(answered, opened);
}

#[test]
fn a_run_that_a_new_cluster_replaced_can_be_opened_again() {
    let (mut lab, _) = open(7);
    let sent = until(&mut lab, |scene| scene.flights.iter().any(|flight| flight.fate == Fate::Flying));
    lab.ask(act(&format!("drop {}", sent.flights[0].id))).expect("it is in transit");
    lab.ask(Command::Seek { event: 3 }).expect("it is there");
    let left = lab.ask(act("crash n1")).expect("it is up");
    let fresh = lab.ask(Command::Open(Box::new(setup(8)))).expect("a good setup");
    assert_eq!((fresh.clock.event, fresh.timeline.branches.len()), (0, 1));
    let back = lab.ask(Command::Reopen).expect("it was replaced");
    assert!(back.black_box.is_some(), "the page saves this run if it crashes");
    assert_eq!(Scene { black_box: None, ..back }, Scene { black_box: None, ..left });
    lab.ask(Command::Reopen).expect_err("there is no other");
    lab.ask(Command::Look).expect("the run is still open");
}

/// Both steps begin after one request, in clusters of three and of five servers.
#[test]
fn the_cost_of_a_call_comes_from_the_open_run() {
    let start = r#"[{ "run-until": { "leader": {} } }, { "act": "invoke c1 put x 1" }, { "run-until": { "answered": { "client": "c1" } } }]"#;
    let json = format!(
        r#"{{ "format": 1, "id": "tiny", "minutes": 1,
          "scenario": {{ "protocol": "raft", "servers": 3, "clients": 1, "seed": "4" }},
          "steps": [
            {{ "watch": {{ "id": "three", "start": {start}, "until": {{ "term-at-least": 9 }} }} }},
            {{ "watch": {{ "id": "five", "cluster": {{ "servers": 5 }}, "start": {start}, "until": {{ "term-at-least": 9 }} }} }}
          ] }}"#
    );
    let (mut lab, three) = crate::start(Command::OpenLesson(LessonSource::new("tiny", json)));
    let five = lab.ask(Command::Step { index: 1 }).expect("a step");
    let messages = |scene: &Scene| -> u32 {
        let call = scene.meters.call.as_ref().expect("a client was answered");
        call.messages.iter().map(|(_, count)| count).sum()
    };
    assert!(messages(&five) > messages(&three), "{:?}", five.meters.call);
}

#[test]
fn another_variant_repeats_the_moves_and_shows_on_its_rule() {
    let (mut lab, _) = open(1);
    let node = leader(&until(&mut lab, |scene| leader(scene).is_some())).expect("a leader").id;
    let mut ask = |command| lab.handle(command).map(|reply| reply.into_scene().expect("a scene"));
    ask(act(&format!("crash {node}"))).expect("it's up");
    let before = ask(Command::Rules { shown: true }).expect("Raft has rules");
    let rules = before.rules.as_ref().map(|sheet| &sheet.rules).expect("a sheet");
    let rule = rules.iter().position(|rule| rule.variants.iter().any(|id| id == "forgets-vote")).expect("its rule");

    let after = ask(Command::SetVariant(Some("forgets-vote".to_owned()))).expect("a variant");
    assert_eq!((after.mutant.as_deref(), after.clock.now_us), (Some("forgets-vote"), before.clock.now_us));
    assert!(after.nodes.iter().any(|it| it.id == node && it.status == NodeStatus::Down));
    assert!(after.rules.expect("a sheet").rules[rule].bug.is_some());
    assert!(ask(Command::SetVariant(Some("nonsense".to_owned()))).is_err());
    assert_eq!(ask(Command::SetVariant(None)).expect("the correct one").digest, before.digest);
}
