//! Captions during playback: each event has one, and playback pauses whenever there's something new to read.

use quorum_kernel::{LabProtocol, NodeId, inspect::TimerPurpose};
use quorum_protocols::{
    IDS, Visitor, orchestrator::Orchestrator, raft::Raft, redis::Redlock, sharding::Sharding, spanner::Spanner,
    three_phase_commit::ThreePhaseCommit, visit,
};
use quorum_scene::{Caption, Command, Scenario};
use quorum_tests::Ask;
use quorum_text::say;

/// Sends `requests` from the first client, runs up to `events` events, and returns the captions.
fn captions(scenario: Scenario, requests: &[&str], events: usize) -> Vec<Caption> {
    let (mut lab, _) = crate::cluster(scenario);
    let act = |request: &&str| Command::Act { label: format!("invoke c1 {request}") };
    let mut captions: Vec<_> =
        requests.iter().map(act).map(|act| lab.ask(act).expect("a sample request is valid").caption).collect();
    for _ in 0..events {
        let scene = lab.ask(Command::Forward).expect("an event");
        captions.push(scene.caption);
        if scene.clock.next_us.is_none() {
            break;
        }
    }
    captions
}

fn caption_text(caption: &Caption) -> String {
    let lead: Vec<String> = caption.lead.iter().map(say).collect();
    format!("{} / {}", lead.join(", "), caption.detail.as_ref().map(say).unwrap_or_default())
}

#[test]
fn captions_describe_an_election_vote_by_vote() {
    let captions = captions(Scenario { clients: 0, ..Scenario::of::<Raft>(42) }, &[], 40);
    let texts: Vec<String> = captions.iter().filter(|caption| caption.rests).map(caption_text).collect();
    let leader = texts.iter().position(|text| text.contains("becomes leader")).expect("a server wins");
    assert!(texts[0].contains("starts an election in term 1 / "), "{texts:#?}");
    assert_eq!(texts[..leader].iter().filter(|text| text.contains(" votes for ")).count(), 4, "{texts:#?}");
    assert!(texts[leader - 1].ends_with("in term 1: 2 of the 3 needed."), "{texts:#?}");
    assert!(texts[leader].ends_with("in term 1: 3 of 5. That’s a majority."), "{texts:#?}");
    assert!(captions[leader..].iter().any(|caption| !caption.rests), "heartbeats don't interrupt");
}

#[test]
fn a_round_of_votes_is_one_beat() {
    let captions = captions(Scenario { clients: 0, ..Scenario::of::<Raft>(42) }, &[], 40);
    let votes: Vec<_> = captions.iter().filter(|caption| caption_text(caption).contains(" votes for ")).collect();
    assert_eq!(votes.iter().map(|vote| vote.continues_beat).collect::<Vec<_>>(), [false, true, true, true]);
    let first = votes[0].node.expect("a voter");
    assert!(caption_text(votes[1]).ends_with(&format!("/ {first} did the same.")), "{}", caption_text(votes[1]));
}

#[test]
fn the_event_list_repeats_the_captions() {
    let (mut lab, _) = crate::cluster(Scenario::of::<Raft>(42));
    let leads: Vec<_> = (0..30).map(|_| lab.ask(Command::Forward).expect("an event").caption.lead).collect();
    let listed = lab.ask(Command::Seek { event: 25 }).expect("it has happened").events;
    assert_eq!(listed.into_iter().map(|event| event.headline.to_vec()).collect::<Vec<_>>(), leads);
}

/// Checks that a protocol's captions are complete, and that playback pauses for some events but not all.
struct CheckCaptions;

impl Visitor for CheckCaptions {
    type Output = ();

    fn visit<P: LabProtocol>(self) {
        let choice = P::default_choice();
        let clients = choice.clients.max(1);
        let scenario = Scenario::with::<P>(&quorum_kernel::Choice { clients, ..choice }, 1);
        let captions = captions(scenario, &P::sample_requests()[..1], 300);
        let rests = captions.iter().filter(|caption| caption.rests).count();
        // In a short run, every message can matter.
        let is_short = captions.len() < 10;
        assert!(rests >= 3 && (is_short || rests < captions.len()), "{}: {rests} of {}", P::ID, captions.len());
        for caption in &captions {
            let text = caption_text(caption);
            assert!(!text.contains(['⟦', '{']) && text.len() > 8, "{}: {text}", P::ID);
        }
    }
}

#[test]
fn every_protocol_has_captions_for_its_important_events() {
    for id in IDS {
        visit(id, CheckCaptions).expect("it's registered");
    }
}

#[test]
fn playback_does_not_pause_for_routine_notes() {
    let captions = captions(Scenario { clients: 0, ..Scenario::of::<Raft>(42) }, &[], 60);
    let commits: Vec<_> = captions.iter().filter(|caption| caption_text(caption).contains("commit")).collect();
    assert!(!commits.is_empty() && commits.iter().all(|caption| !caption.rests), "{commits:#?}");
}

#[test]
fn a_crash_in_the_middle_of_a_step_names_the_node_and_what_it_was_handling() {
    let (mut lab, _) = crate::cluster(Scenario::of::<Raft>(42));
    let mut act = |label: &str| lab.ask(Command::Act { label: label.to_owned() }).expect(label).happened.remove(0);
    act("fire n1 election");
    let message = say(&act("crash after 0 of deliver n1>n2 RequestVote#1"));
    assert_eq!(message, "n2 crashed while handling RequestVote#1, before doing anything.");
    let timer = say(&act("crash after 1 of fire n3 election"));
    assert!(timer.starts_with("n3 crashed while handling its election timer, after one step"), "{timer}");
}

#[test]
fn a_refusal_is_called_a_refusal() {
    let (mut lab, _) = crate::cluster(Scenario::of::<Raft>(42));
    let labels = ["fire n1 election", "fire n2 election", "deliver n1>n2 RequestVote#1", "deliver n2>n1 Vote#1"];
    let [.., last] = labels.map(|label| lab.ask(Command::Act { label: label.to_owned() }).expect(label).caption);
    assert_eq!(say(&last.lead[0]), "“Vote, refused” from n2 reached n1.");
}

#[test]
fn keys_that_expire_together_are_one_beat() {
    let (mut lab, _) = crate::cluster(Scenario::of::<Redlock>(1));
    let mut scene = crate::act_all(&mut lab, &["invoke c1 increment", "pause c1"]);
    let mut beats = Vec::new();
    while scene.clock.next_us.is_some() {
        scene = lab.ask(Command::Forward).expect("an event");
        beats.extend(caption_text(&scene.caption).contains("key expires").then_some(scene.caption.continues_beat));
    }
    assert_eq!(beats, [false, true, true, true, true]);
}

#[test]
fn keys_move_on_the_stage_when_their_copies_arrive() {
    let (mut lab, _) = crate::lessons::traces::open_folder("editions/1/modulo-vs-ring");
    for command in [Command::StartAt { index: 1 }, Command::Choose { answer: "most".to_owned() }] {
        lab.ask(command).expect("the step opens");
    }
    let mut scene = lab.ask(Command::Go).expect("n6 joins");
    let mut arrivals = 0;
    while scene.lesson.as_ref().is_some_and(|lesson| !lesson.settled) {
        let next = lab.ask(Command::Forward).expect("an event");
        let has_moved = next.arrangement != scene.arrangement;
        let text = caption_text(&next.caption);
        assert_eq!(has_moved, text.contains(" key from ") || text.contains(" keys from "), "{text}");
        assert!(!has_moved || next.caption.rests, "{text}");
        arrivals += usize::from(has_moved);
        scene = next;
    }
    assert!(arrivals > 4, "{arrivals}");
}

#[test]
fn a_caption_only_names_two_sides_if_exactly_the_links_between_them_are_cut() {
    let (mut lab, _) = crate::cluster(Scenario { servers: 3, ..Scenario::of::<Raft>(42) });
    let mut caption =
        |label: &str| caption_text(&lab.ask(Command::Act { label: label.to_owned() }).expect("it's possible").caption);
    for label in ["cut n1|n2", "cut n1>n3"] {
        assert!(!caption(label).contains("split"), "{label}");
    }
    assert!(caption("cut n3>n1").contains("n1 can’t reach n2 and n3"));
    assert!(!caption("cut n2|n3").contains("split"), "there are three sides");
    assert!(caption("heal n1|n3").contains("n1 and n3 can’t reach n2"));
}

#[test]
fn why_says_that_the_last_vote_made_a_majority() {
    let scenario = Scenario { clients: 0, ..Scenario::of::<Raft>(42) };
    let wins =
        captions(scenario.clone(), &[], 40).iter().position(|caption| caption_text(caption).contains("becomes leader"));
    let (mut lab, _) = crate::cluster(scenario);
    lab.ask(Command::Advance { to_us: 1_000_000 }).expect("time passes");
    let event = u32::try_from(wins.expect("a server wins") + 1).expect("it's early");
    let words = say(&lab.ask(Command::Why { event }).expect("it has happened").why.expect("an answer").words);
    assert!(words.starts_with("The trigger was Vote") && words.ends_with("3 of 5. That’s a majority."), "{words}");
}

#[test]
fn timers_say_what_they_are_for() {
    fn purpose<P: LabProtocol>(label: &str) -> TimerPurpose {
        P::describe_timer(&label.parse().ok().expect("the protocol has this timer"))
    }
    let named = |name: &str| TimerPurpose::Named(name.to_owned());
    assert_eq!(purpose::<Raft>("election"), named("election"));
    assert_eq!(purpose::<Redlock>("expire lock"), TimerPurpose::ExpiresKey);
    assert_eq!(purpose::<Redlock>("valid"), named("valid"));
    assert_eq!(purpose::<ThreePhaseCommit>("patience 12"), named("patience"));
    assert_eq!(purpose::<Orchestrator>("silence n2"), TimerPurpose::AwaitsNode(NodeId::server(2)));
    for embedded in [purpose::<Orchestrator>, purpose::<Sharding>, purpose::<Spanner>] {
        assert_eq!(embedded("raft election"), named("election"));
    }
}
