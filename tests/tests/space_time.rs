//! The space-time diagram, and the log that it exports for other tools to draw.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::{NodeId, inspect::Look};
use quorum_protocols::{families::All, raft::Raft};
use quorum_scene::{
    Command, DiagramEvent, DiagramFate, DiagramMessage, DiagramOptions, DiagramPlace, Reply, Scenario, Scene,
    SpaceTime, ViewBody,
};
use quorum_sim::{FlightName, History, MessageStatus};
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_engine::Engine;

use crate::act_on as act;

/// Opens a five-server cluster with the diagram showing.
fn open() -> Engine {
    crate::cluster_with_view(Scenario { servers: 5, ..Scenario::of::<Raft>(42) }, "space-time")
}

fn advance(lab: &mut Engine, to_us: u64) -> Scene {
    lab.ask(Command::Advance { to_us }).expect("time passes")
}

fn show(lab: &mut Engine, options: DiagramOptions) -> Scene {
    lab.ask(Command::Diagram(options)).expect("any options are valid")
}

fn diagram(scene: &Scene) -> &SpaceTime {
    match scene.view.as_ref().map(|view| &view.body) {
        Some(ViewBody::SpaceTime(diagram)) => diagram,
        other => panic!("no diagram: {other:?}"),
    }
}

/// The events that have happened, without scheduled ones.
fn events(scene: &Scene) -> Vec<&DiagramEvent> {
    diagram(scene).branch.events.iter().filter(|event| event.event.is_some()).collect()
}

#[test]
fn every_event_records_the_messages_it_sent_delivered_or_lost() {
    for protocol in quorum_testing::protocols::of::<All>() {
        let (id, scenario) = (protocol.id, quorum_testing::determinism::scenario_of(protocol, "stormy", 7));
        let mut history = History::of(protocol, scenario).expect("a good scenario");
        let in_transit =
            |history: &History| -> BTreeSet<FlightName> { history.run().flights().map(|flight| flight.name).collect() };
        let mut known = in_transit(&history);
        let sent: BTreeSet<FlightName> = history.sent_at_start().iter().map(|change| change.name).collect();
        assert_eq!(sent, known, "{id}: sent at the start");
        let mut moved = 0;
        while history.at() < 2_000_000 && history.forward().expect("room for more") {
            let event = history.event(0, history.index()).expect("it just happened");
            for change in &event.messages {
                moved += 1;
                let new = match change.status {
                    MessageStatus::Sent => known.insert(change.name),
                    MessageStatus::Delivered | MessageStatus::Lost(_) => known.remove(&change.name),
                };
                assert!(new, "{id}: {} and {change:?}", protocol.label(&event.action));
            }
            assert_eq!(known, in_transit(&history), "{id}: {}", protocol.label(&event.action));
        }
        assert!(moved >= 4, "{id} sends something: {moved}");
    }
}

#[test]
fn an_election_has_its_events_in_lanes_and_its_messages_between_them() {
    let mut lab = open();
    let scene = advance(&mut lab, 400_000);
    let shown = diagram(&scene);
    assert_eq!(shown.nodes.len(), scene.nodes.len());
    let all = events(&scene);
    assert_eq!(all.len(), scene.clock.event as usize);
    assert!(all.windows(2).all(|pair| pair[0].x < pair[1].x && pair[0].time_us <= pair[1].time_us));
    for message in &shown.branch.messages {
        let at = |event: Option<u32>| all.iter().find(|other| other.event == event);
        let sender = at(Some(message.sent)).expect("an event sent it");
        assert_eq!(sender.place, DiagramPlace::Node(message.from), "{}", message.id);
        match (&message.fate, at(message.ended)) {
            (DiagramFate::Delivered, Some(end)) => {
                assert_eq!((end.label.clone(), Some(end.x)), (format!("deliver {}", message.id), message.end_x));
            }
            (DiagramFate::InTransit, None) => assert!(message.end_x.is_none_or(|x| x > sender.x)),
            other => panic!("{}: {other:?}", message.id),
        }
    }
    // Scheduled events are drawn after all the others.
    let due = shown.branch.events.iter().filter(|event| event.event.is_none());
    assert!(due.clone().count() >= 4);
    assert!(due.clone().all(|event| event.x > all[all.len() - 1].x && event.x < shown.width));
}

#[test]
fn faults_have_a_place_and_lost_messages_a_reason() {
    let mut lab = open();
    advance(&mut lab, 400_000);
    act(&mut lab, "crash n1");
    let crashed = events(&lab.ask(Command::Look).expect("a run is open")).last().map(|event| event.x);
    crate::act_all(&mut lab, &["cut n2|n3", "cut n2|n4", "cut n2|n5"]);
    let scene = advance(&mut lab, 900_000);
    let shown = diagram(&scene);
    assert_eq!(shown.branch.down, [(NodeId::server(1), crashed.expect("an event"), None)]);
    let cuts: Vec<_> =
        events(&scene).into_iter().filter(|event| matches!(event.place, DiagramPlace::Links(_))).collect();
    let [cut] = cuts[..] else { panic!("one partition is one event: {cuts:?}") };
    assert!(matches!(&cut.place, DiagramPlace::Links(links) if links.len() == 3));
    assert_eq!(say(&cut.words), "The links n2|n3, n2|n4 and n2|n5 were cut.");
    let lost = BTreeSet::from_iter(shown.branch.messages.iter().filter_map(|message| match &message.fate {
        DiagramFate::Lost { why, halfway: false } => Some(say(why)),
        _ => None,
    }));
    assert!(lost.contains("n1 is down") && lost.iter().any(|why| why.ends_with("is cut")), "{lost:?}");
}

#[test]
fn a_scene_contains_only_the_chosen_part_of_a_long_run() {
    let mut lab = open();
    let mut scene = advance(&mut lab, 20_000_000);
    while scene.clock.now_us < 20_000_000 {
        scene = advance(&mut lab, 20_000_000);
    }
    let (end, shown) = (events(&scene).len(), diagram(&scene));
    assert!((200..=300).contains(&end) && shown.part.1 == shown.width, "{end} events");
    let spans = |scene: &Scene| {
        let shown = diagram(scene);
        let passes = |x: u32| (shown.part.0..=shown.part.1).contains(&x);
        let in_view = |message: &DiagramMessage| passes(message.sent_x) || message.end_x.is_some_and(passes);
        shown.branch.messages.iter().all(in_view)
    };
    assert!(spans(&scene), "messages that cross the edge are there too, and no others");
    let back = show(&mut lab, DiagramOptions { around: Some(2_000), ..DiagramOptions::default() });
    let (from, to) = diagram(&back).part;
    assert!((from..to).contains(&2_000) && to < shown.part.0, "{from} to {to}");
    assert_eq!((back.clock.event, spans(&back)), (scene.clock.event, true));
    assert_eq!(diagram(&lab.ask(Command::Look).expect("a run is open")).part, (from, to), "it stays");
    // Once the cursor moves, the diagram follows it again.
    let moved = lab.ask(Command::Back).expect("there is an earlier event");
    assert_eq!(diagram(&moved).part.1, diagram(&moved).width);
    let far = show(&mut lab, DiagramOptions { around: Some(u32::MAX), ..DiagramOptions::default() });
    assert_eq!(diagram(&far).part.1, diagram(&far).width);
}

#[test]
fn hiding_messages_also_hides_their_events() {
    let mut lab = open();
    let scene = advance(&mut lab, 1_500_000);
    let is_vote = |message: &&DiagramMessage| message.id.contains("Vote#");
    let others = diagram(&scene).branch.messages.iter().filter(|message| !is_vote(message));
    let hidden: Vec<Look> = others.map(|message| message.look).collect();
    assert!(!hidden.is_empty());
    let fewer = show(&mut lab, DiagramOptions { hidden, ..DiagramOptions::default() });
    assert!(diagram(&fewer).branch.messages.iter().all(|message| is_vote(&message)));
    assert!(events(&fewer).len() < events(&scene).len() / 2 && diagram(&fewer).width < diagram(&scene).width);
    assert!(diagram(&fewer).options.hidden.len() <= scene.legend.len(), "each look once");
    assert_eq!(show(&mut lab, DiagramOptions::default()).view, scene.view, "the full diagram comes back");
}

#[test]
fn two_branches_are_the_same_up_to_the_first_difference() {
    let mut lab = open();
    let whole = advance(&mut lab, 900_000);
    lab.ask(Command::SeekTime { to_us: 300_000 }).expect("a time within the run");
    let fork = act(&mut lab, "crash n2").clock.event;
    advance(&mut lab, 900_000);
    let options = DiagramOptions { compared: Some(0), ..DiagramOptions::default() };
    let both = show(&mut lab, options.clone());
    let other = diagram(&both).compared.as_ref().expect("there are two");
    assert_eq!((other.letter.as_str(), other.shared), ("A", fork - 1));
    let numbers: Vec<u32> = other.branch.events.iter().filter_map(|event| event.event).collect();
    assert_eq!(numbers, (fork..=whole.clock.events).collect::<Vec<_>>(), "only what differs");
    let mine = events(&both).into_iter().find(|event| event.event == Some(fork)).expect("the crash");
    assert_eq!(other.from, mine.x.min(other.branch.events[0].x));
    // Events with the same time have the same x coordinate.
    let places: BTreeMap<u64, u32> = events(&both).iter().map(|event| (event.time_us, event.x)).collect();
    let there = |event: &DiagramEvent| Some((event.x, *places.get(&event.time_us)?));
    let common: Vec<(u32, u32)> = other.branch.events.iter().filter_map(there).collect();
    assert!(!common.is_empty() && common.iter().all(|(one, two)| one == two), "{common:?}");
    // A branch isn't compared with itself.
    let alone = lab.ask(Command::Branch { id: 0 }).expect("there is one");
    assert_eq!(diagram(&alone).compared, None);
    let none = show(&mut lab, DiagramOptions { compared: Some(99), ..options });
    assert_eq!(diagram(&none).options.compared, None);
}

/// An event in a log: its node, that node's vector clock, and its label.
type LogEntry = (String, BTreeMap<String, u32>, String);

fn log(lab: &mut Engine) -> Vec<LogEntry> {
    let Ok(Reply::Log(text)) = lab.handle(Command::Log) else { panic!("expected a log") };
    assert_eq!(text.lines().take(2).collect::<Vec<_>>(), [r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)", ""]);
    let lines: Vec<&str> = text.lines().skip(2).collect();
    let parse_entry = |pair: &[&str]| {
        let (node, clock) = pair[0].split_once(' ').expect("a node and its clock");
        (node.to_owned(), serde_json::from_str(clock).expect("JSON"), pair[1].to_owned())
    };
    lines.chunks(2).map(parse_entry).collect()
}

#[test]
fn the_vector_clocks_in_a_log_match_happened_before() {
    let mut lab = open();
    for (at, label) in
        [(400_000, "invoke c1 put x 1"), (420_000, "crash n1"), (600_000, "restart n1"), (610_000, "cut n2|n3")]
    {
        advance(&mut lab, at);
        act(&mut lab, label);
    }
    let mut scene = advance(&mut lab, 640_000);
    while scene.flights.is_empty() {
        scene = lab.ask(Command::Forward).expect("something is due");
    }
    act(&mut lab, &format!("duplicate {}", scene.flights[0].id));
    let scene = advance(&mut lab, 900_000);
    let log = log(&mut lab);
    let starts = scene.nodes.len();
    assert_eq!(log.len(), starts + events(&scene).len(), "each node starts, and the diagram has all events");

    // What happened directly before each event: its node's last event, and the event that sent its message.
    let mut direct: Vec<Vec<usize>> = vec![Vec::new(); log.len()];
    let mut last: BTreeMap<&str, usize> = BTreeMap::new();
    for (index, (node, clock, label)) in log.iter().enumerate() {
        direct[index].extend(last.insert(node, index));
        let own = log[..=index].iter().filter(|(other, ..)| other == node).count();
        assert_eq!(clock[node], own as u32, "{label}: each node counts its own events");
    }
    let messages = &diagram(&scene).branch.messages;
    let place = |event: u32| starts + event as usize - 1;
    for message in messages {
        let original = messages.iter().find(|other| Some(&other.id) == message.copy_of.as_ref()).unwrap_or(message);
        let started = || scene.nodes.iter().position(|node| node.id == message.from).expect("a node");
        let sent = if original.sent == 0 { started() } else { place(original.sent) };
        let duplicated = message.copy_of.as_ref().map(|_| message.sent);
        message.ended.into_iter().chain(duplicated).for_each(|event| direct[place(event)].push(sent));
    }
    let mut past: Vec<BTreeSet<usize>> = Vec::new();
    for causes in direct {
        let indirect: Vec<usize> = causes.iter().flat_map(|cause| past[*cause].iter().copied()).collect();
        past.push(causes.into_iter().chain(indirect).collect());
    }
    for (later, past) in past.iter().enumerate() {
        for earlier in 0..later {
            let (node, clock, _) = &log[earlier];
            let known = log[later].1.get(node).is_some_and(|known| *known >= clock[node]);
            assert_eq!(known, past.contains(&earlier), "{:?} before {:?}", log[earlier], log[later]);
        }
    }
}
