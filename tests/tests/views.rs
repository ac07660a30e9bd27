//! The views next to the cluster, as the page receives them.

use quorum_kernel::{NodeId, inspect::Tone};
use quorum_protocols::{hash_ring::HashRing, raft::Raft};
use quorum_scene::{BarView, Command, Ink, LaneView, LanesView, OpenView, Scenario, Scene, Shape, ViewBody};
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_engine::Engine;

use crate::act_on as act;

/// Opens a cluster with five servers and `clients` clients, and selects a view.
fn open(clients: u8, view: &str) -> Engine {
    crate::cluster_with_view(Scenario { clients, ..Scenario::of::<Raft>(42) }, view)
}

fn advance(lab: &mut Engine, ms: u64) -> Scene {
    let now = lab.ask(Command::Inspect { node: None }).expect("a run is open").clock.now_us;
    lab.ask(Command::Advance { to_us: now + 1_000 * ms }).expect("time passes")
}

fn view(scene: &Scene) -> &OpenView {
    scene.view.as_ref().expect("a view is open")
}

fn lanes(scene: &Scene) -> &LanesView {
    match &view(scene).body {
        ViewBody::Lanes(lanes) => lanes,
        other => panic!("no lanes: {other:?}"),
    }
}

fn lane<'a>(scene: &'a Scene, node: &str) -> &'a LaneView {
    let node: NodeId = node.parse().expect("a name");
    lanes(scene).lanes.iter().find(|lane| lane.node == node).expect("it has a lane")
}

fn labels(bars: &[BarView]) -> Vec<String> {
    bars.iter().map(|bar| say(&bar.label)).collect()
}

fn findings(scene: &Scene) -> Vec<String> {
    view(scene).findings.iter().map(|finding| say(&finding.words)).collect()
}

#[test]
fn the_available_views_depend_on_the_protocol_and_the_clients() {
    let tabs = |scene: &Scene| scene.views.iter().map(|tab| say(&tab.title)).collect::<Vec<_>>();
    let mut lab = open(1, "no such view");
    let scene = advance(&mut lab, 1);
    assert_eq!(tabs(&scene), ["Picture", "Space-time", "Operations", "Terms", "Logs"]);
    assert_eq!(scene.view, None, "an unknown view doesn't open");
    let scene = advance(&mut open(0, "operations"), 1);
    assert_eq!(tabs(&scene), ["Picture", "Space-time", "Terms", "Logs"]);
    assert_eq!(scene.view, None);
}

#[test]
fn calls_are_bars_with_a_tick_at_their_linearization_point() {
    let mut lab = open(2, "operations");
    advance(&mut lab, 700);
    assert_eq!(findings(&advance(&mut lab, 1)), ["No client has sent a request yet."]);
    act(&mut lab, "invoke c1 put x 1");
    let pending = act(&mut lab, "invoke c1 get x");
    // The client sends one request at a time, so its second call hasn't started.
    assert_eq!(labels(&lane(&pending, "c1").bars), ["put x 1"]);
    assert_eq!((lane(&pending, "c1").bars[0].to_us, lane(&pending, "c1").bars[0].tick), (None, None));
    act(&mut lab, "invoke c2 append x 2");
    let done = advance(&mut lab, 400);
    let (one, two) = (&lane(&done, "c1").bars, &lane(&done, "c2").bars);
    assert_eq!(labels(two), ["append x 2"]);
    assert_eq!(labels(one)[0], "put x 1");
    assert!(["get x → 1", "get x → 12"].contains(&labels(one)[1].as_str()), "{:?}", labels(one));
    assert_eq!(one[0].to_us, Some(one[1].from_us), "the next call starts when the previous one returns");
    let all: Vec<&BarView> = one.iter().chain(two).collect();
    for bar in &all {
        let (tick, end) = (bar.tick.expect("it has a linearization point").0, bar.to_us.expect("it was answered"));
        assert!(!bar.faulty && bar.from_us <= tick && tick <= end, "{bar:?}");
    }
    let mut places: Vec<(u64, u32)> = all.iter().filter_map(|bar| bar.tick).collect();
    places.sort_by_key(|(_, place)| *place);
    assert!(places.is_sorted() && places.iter().map(|(_, place)| *place).eq(1..=3), "{places:?}");
    let words =
        "These 3 requests are linearizable: one machine could have handled them one at a time, with the same replies.";
    assert_eq!(findings(&done), [words]);
    // Requests after the cursor aren't shown.
    let back = lab.ask(Command::SeekTime { to_us: one[0].from_us - 1 }).expect("a time within the run");
    assert_eq!((labels(&lane(&back, "c1").bars).len(), findings(&back).len()), (0, 1));
}

/// Wipes every server's disk, so c1's acknowledged write is lost. Then c2 reads.
fn lose_write(lab: &mut Engine) -> Scene {
    advance(lab, 700);
    act(lab, "invoke c1 put x 1");
    advance(lab, 300);
    for n in 1..=5 {
        act(lab, &format!("wipe n{n}"));
        act(lab, &format!("restart n{n}"));
    }
    act(lab, "invoke c2 get x");
    advance(lab, 1_500)
}

#[test]
fn a_non_linearizable_reply_is_named_and_highlighted() {
    let mut lab = open(2, "operations");
    let scene = lose_write(&mut lab);
    assert_eq!(labels(&lane(&scene, "c2").bars), ["get x → nothing"]);
    assert!(lane(&scene, "c2").bars[0].faulty && !lane(&scene, "c1").bars[0].faulty);
    let ticks = ["c1", "c2"].map(|client| lane(&scene, client).bars[0].tick.map(|(_, number)| number));
    assert_eq!(ticks, [Some(1), None], "the longest valid order contains only the put");
    let expected = "Not linearizable: no order of the requests on “x” could produce the result “c2: get x → nothing”.";
    assert_eq!(findings(&scene), [expected]);
    assert!(view(&scene).findings[0].faulty);
    let alarm = |scene: &Scene| scene.views[2].alarm.as_ref().map(say);
    assert_eq!(alarm(&scene).as_deref(), Some("not linearizable"));
    // The tab shows a warning no matter which view is open.
    let elsewhere = lab.ask(Command::View { id: None }).expect("the cluster");
    assert!(elsewhere.view.is_none() && alarm(&elsewhere).is_some());
    // The warning doesn't appear until the reply arrives.
    let answered = lane(&scene, "c2").bars[0].to_us.expect("answered");
    let before = lab.ask(Command::SeekTime { to_us: answered - 1 }).expect("a time within the run");
    assert_eq!(alarm(&before), None);
}

#[test]
fn a_crashed_client_leaves_its_call_open_and_drops_queued_requests() {
    let mut lab = open(1, "operations");
    advance(&mut lab, 700);
    act(&mut lab, "invoke c1 put x 1");
    act(&mut lab, "invoke c1 put x 2");
    // Run until the write is applied and the reply is in transit.
    let answered =
        |scene: &Scene| scene.flights.iter().flat_map(|it| it.fields.iter()).any(|field| field.name == "answer");
    while !answered(&lab.ask(Command::Forward).expect("something is due")) {}
    let crashed = act(&mut lab, "crash c1");
    let at = crashed.clock.now_us;
    assert_eq!(lane(&crashed, "c1").down, [(at, None)]);
    advance(&mut lab, 500);
    act(&mut lab, "restart c1");
    act(&mut lab, "invoke c1 get x");
    let scene = advance(&mut lab, 500);
    let bars = &lane(&scene, "c1").bars;
    assert_eq!(labels(bars), ["put x 1", "get x → 1"], "the queued request never started");
    assert_eq!(bars[0].to_us, None);
    assert!(bars[0].tick.is_some(), "the get saw the put, although the put was never acknowledged");
    let down = &lane(&scene, "c1").down;
    assert_eq!((down.len(), down[0].0, down[0].1), (1, at, Some(at + 500_000)));
}

#[test]
fn a_scene_shows_a_bounded_part_of_a_long_run() {
    let mut lab = open(3, "operations");
    advance(&mut lab, 700);
    for n in 0..100 {
        for client in 1..=3 {
            act(&mut lab, &format!("invoke c{client} append x {n}"));
        }
        advance(&mut lab, 100);
    }
    let scene = advance(&mut lab, 1_000);
    let shown: usize = lanes(&scene).lanes.iter().map(|lane| lane.bars.len()).sum();
    assert_eq!(shown, 200);
    let from = lanes(&scene).from_us.expect("there are more");
    assert!(lanes(&scene).lanes.iter().flat_map(|lane| &lane.bars).all(|bar| bar.from_us >= from));
    let words = "These 300 requests are linearizable: one machine could have handled them one at a time, with the same replies.";
    assert_eq!(findings(&scene), [words], "all of them are checked");
}

#[test]
fn a_protocol_draws_its_own_lanes() {
    let mut lab = open(1, "roles");
    let elected = advance(&mut lab, 700);
    let servers: Vec<NodeId> = lanes(&elected).lanes.iter().map(|lane| lane.node).collect();
    assert_eq!(servers, (1..=5).map(NodeId::server).collect::<Vec<_>>());
    let leads = |lane: &&LaneView| lane.bars.iter().any(|bar| bar.tone == Tone::Lead && bar.to_us.is_none());
    let leader = lanes(&elected).lanes.iter().find(leads).expect("there is a leader").node;
    let before = &lane(&elected, &leader.to_string()).bars;
    let candidate = &before[before.len() - 2];
    assert_eq!((candidate.tone, candidate.to_us), (Tone::Ask, Some(before[before.len() - 1].from_us)));
    let votes: usize = lanes(&elected).lanes.iter().map(|lane| lane.points.len()).sum();
    assert!(votes >= 2, "the candidate needs two more votes for a majority of five: {votes}");
    let crashed = act(&mut lab, &format!("crash {leader}"));
    let now = crashed.clock.now_us;
    let lane = lane(&crashed, &leader.to_string());
    assert_eq!(lane.bars.last().and_then(|bar| bar.to_us), Some(now), "a crashed server is no longer the leader");
    assert_eq!(lane.down, [(now, None)]);
}

#[test]
fn a_board_shows_what_each_node_knows() {
    let mut lab = open(1, "logs");
    advance(&mut lab, 700);
    act(&mut lab, "invoke c1 put x 1");
    let scene = advance(&mut lab, 400);
    let ViewBody::Board(board) = &view(&scene).body else { panic!("a table") };
    assert_eq!(board.rows.len(), 5);
    for row in &board.rows {
        assert_eq!(row.cells.len(), board.columns.len());
        let committed: Vec<String> = row.cells[2].lines.iter().map(say).collect();
        assert_eq!(committed, ["1 t1 no-op", "2 t1 put x 1"], "{}", row.node);
    }
    assert!(say(&view(&scene).about).starts_with("Each server’s log on disk"));
}

/// Opens a default-size hash ring with a few keys, and selects a view.
fn ring(view: &str) -> Engine {
    let mut lab = crate::cluster_with_view(Scenario::of::<HashRing>(42), view);
    crate::act_all(&mut lab, &["invoke c1 put q 1", "invoke c1 put x 1", "invoke c1 put y 1"]);
    advance(&mut lab, 400);
    lab
}

#[test]
fn the_hash_ring_has_a_ring_view_with_its_keys() {
    let mut lab = ring("ring");
    let scene = advance(&mut lab, 1);
    let tabs: Vec<String> = scene.views.iter().map(|tab| say(&tab.title)).collect();
    let charts = ["Load", "Moved keys", "Moved keys by scheme", "Load by scheme"];
    assert_eq!(tabs, [&["Space-time", "Operations", "Ring", "Membership", "Stored keys"][..], &charts].concat());
    let ViewBody::Ring(circle) = &view(&scene).body else { panic!("a circle") };
    assert_eq!((circle.points.len(), circle.arcs.len(), circle.keys.len()), (16, 16, 3));
    assert!(say(&view(&scene).about).starts_with("Start at a key and go clockwise"));
    let places: Vec<u32> = circle.keys.iter().map(|key| key.at).collect();
    assert!(places.is_sorted() && circle.keys.iter().all(|key| key.holders.len() == 3), "{:?}", circle.keys);
    // While n6 joins, the moving ranges are marked, including in the JSON that the page gets.
    act(&mut lab, "invoke c2 join n6");
    let moving = (0..200).map(|_| lab.ask(Command::Forward).expect("something is due")).find_map(|scene| {
        let ViewBody::Ring(circle) = &view(&scene).body else { panic!("a circle") };
        circle.arcs.iter().any(|arc| arc.moving_to == Some(NodeId::server(6))).then(|| scene.clone())
    });
    let json = serde_json::to_value(moving.expect("n6 gets some ranges").view).expect("plain data");
    let arcs = json["body"]["ring"]["arcs"].as_array().expect("ranges");
    assert!(arcs.iter().any(|arc| arc["moving_to"] == "n6" && arc["owner"] != "n6"));
}

#[test]
fn a_chart_shows_measured_and_expected_values() {
    let mut lab = ring("load");
    let scene = advance(&mut lab, 1);
    let ViewBody::Chart(chart) = &view(&scene).body else { panic!("bars") };
    let bars: Vec<(String, u64)> = chart.table.iter().map(|bar| (say(&bar.label), bar.value)).collect();
    assert_eq!(bars.iter().map(|(label, _)| label.as_str()).collect::<Vec<_>>(), ["n2", "n3", "n4", "n5", "n6"]);
    assert_eq!((bars.iter().map(|(_, keys)| keys).sum::<u64>(), say(&chart.unit)), (9, "keys".to_owned()));
    // The drawing matches the table: one bar per row, with its label and value.
    let rectangles = chart.shapes.iter().filter(|shape| matches!(shape, Shape::Rect { ink: Ink::Bar(_), .. })).count();
    let words = chart.shapes.iter().filter_map(|shape| match shape {
        Shape::Text { words, ink: Ink::Label, .. } => Some(say(words)),
        _ => None,
    });
    let expected = bars.iter().flat_map(|(label, keys)| [label.clone(), keys.to_string()]);
    assert_eq!((rectangles, words.collect::<Vec<_>>()), (5, expected.collect()));
    act(&mut lab, "invoke c2 join n6");
    advance(&mut lab, 600);
    let scene = lab.ask(Command::View { id: Some("moved".to_owned()) }).expect("it has this view");
    let ViewBody::Chart(chart) = &view(&scene).body else { panic!("bars") };
    let bars: Vec<_> = chart.table.iter().map(|bar| (say(&bar.label), bar.expected)).collect();
    assert_eq!(bars, [("n6 joins".to_owned(), Some(2))], "nine copies on five nodes");
}

#[test]
fn weaker_models_judge_replies_that_are_not_linearizable() {
    let mut lab = open(2, "operations");
    assert!(view(&advance(&mut lab, 1)).models.is_empty());
    let scene = lose_write(&mut lab);
    let rows: Vec<String> =
        view(&scene).models.iter().map(|row| format!("{}: {}", say(&row.model), say(&row.reason))).collect();
    assert_eq!(rows[0], "Sequential consistency: Yes, in this order: “c2: get x → nothing”, “c1: put x 1”");
    assert_eq!(rows[2], "Read your writes: Yes");
    act(&mut lab, "invoke c1 get x");
    let scene = advance(&mut lab, 1_500);
    let allows: Vec<_> = view(&scene).models.iter().map(|row| row.allows).collect();
    assert_eq!(allows, [false, false, false, true, true, true].map(Some));
    assert_eq!(say(&view(&scene).models[2].reason), "No, because of “c1: get x → nothing”");
}

#[test]
fn a_queued_read_comes_after_the_write_before_it() {
    use quorum_protocols::quorum_store::QuorumStore;
    let options = [("r", 1), ("w", 1), ("anti-entropy", 0)].map(|(id, value)| (id.to_owned(), value)).into();
    let mut lab = crate::cluster_with_view(Scenario { options, ..Scenario::of::<QuorumStore>(1) }, "operations");
    // The read starts in the same microsecond in which the write returns.
    crate::act_all(&mut lab, &["cut n1|n3", "invoke c1 put x 1", "invoke c1 get x via n3"]);
    let scene = advance(&mut lab, 200);
    assert!(findings(&scene)[0].starts_with("Not linearizable"), "{:?}", findings(&scene));
}
