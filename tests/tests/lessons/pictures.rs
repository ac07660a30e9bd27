//! What the protocols' pictures show at a lesson's win, and that they can be drawn in any run.

use quorum_kernel::{
    LabProtocol, Text,
    inspect::{Item, ItemState, Job, Picture, Shelf, SpanState, Voter},
};
use quorum_protocols::{IDS, Visitor, visit};
use quorum_scene::{Command, PuzzleOutcome, Scenario, Scene, ViewBody};
use quorum_tests::Ask;
use quorum_text::{known, say};
use quorum_timed_engine::Engine;
use serde_json::Value;

use super::{curriculum, lesson, traces};

/// Plays a puzzle's solution and its aftermath.
pub fn win(id: &str, step: &str) -> (Engine, Scene) {
    let (mut engine, _) = traces::open(id, step);
    let mut scene = engine.ask(Command::Demonstrate).expect("it has a solution");
    for _ in 0..100 {
        if scene.lesson.iter().flat_map(|lesson| &lesson.puzzle).any(|it| !it.recap.is_empty()) {
            return (engine, scene);
        }
        scene = engine.ask(Command::Advance { to_us: scene.clock.now_us + 500_000 }).expect("time passes");
    }
    panic!("{id}, {step}: the solution gets no recap");
}

fn picture(scene: &Scene) -> &Picture {
    let Some(ViewBody::Picture(view)) = scene.view.as_ref().map(|view| &view.body) else { panic!("no picture") };
    &view.picture
}

/// A final item has a `!`, and a wrong one a `?`.
fn item(item: &Item) -> String {
    let mark = match item.state {
        ItemState::Open => "",
        ItemState::Final => "!",
        ItemState::Wrong => "?",
    };
    let details: String = item.detail.iter().map(|detail| format!(" ({})", say(detail))).collect();
    format!("{}{details}{mark}", say(&item.words))
}

/// One line per node.
fn lines(picture: &Picture) -> Vec<String> {
    let shelf = |shelf: &Shelf| {
        let lost = shelf.lost.iter().map(|lost| format!("lost {}", lost.value));
        let gone = shelf.gone.iter().map(|gone| format!("had {}", gone.value));
        format!("{}: {}", shelf.node, Vec::from_iter(shelf.items.iter().map(item).chain(lost).chain(gone)).join(", "))
    };
    let voter = |voter: &Voter| {
        let count = voter.count.iter().map(|count| format!("{} of {}", count.voters.len(), count.needed));
        let parts = voter.bubble.iter().map(item).chain(count).chain(voter.decision.iter().map(item));
        format!("{}: {}", voter.node, Vec::from_iter(parts).join(", "))
    };
    match picture {
        Picture::Logs { logs: shelves, .. } | Picture::Shelves(shelves) => shelves.iter().map(shelf).collect(),
        Picture::Votes { speakers, listeners } => speakers.iter().chain(listeners).map(voter).collect(),
        Picture::Clocks(clocks) => {
            let rows = clocks.rows.iter().map(|row| {
                let clock = row.clock.iter().map(|(error, uncertainty)| format!("{error:+} ± {uncertainty}"));
                let spans = row.spans.iter().map(|(.., own)| item(own));
                format!("{}: {}", row.node, Vec::from_iter(clock.chain(spans)).join(", "))
            });
            rows.chain(clocks.stamps.iter().map(|it| format!("{} as {}: {}", it.at, it.claimed, item(&it.item))))
                .collect()
        }
        Picture::Flow(flow) => flow.stations.iter().map(|it| format!("{}: {} jobs", it.node, it.jobs.len())).collect(),
        Picture::Databases(all) => all
            .iter()
            .flat_map(|own| own.tables.iter().map(|table| (own.node, table)))
            .map(|(node, table)| {
                let lost = table.lost.iter().map(|lost| format!("lost {}", say(&lost.words)));
                let rows = Vec::from_iter(table.items.iter().map(item).chain(lost));
                format!("{node} {}: {}", say(&table.title), rows.join(", "))
            })
            .collect(),
        Picture::Spans(trace) => trace.rows.iter().map(|it| format!("{}: {} spans", it.node, it.spans.len())).collect(),
    }
}

#[track_caller]
fn assert_shows(id: &str, step: &str, expected: &[&str]) {
    let scene = win(id, step).0.ask(Command::View { id: Some("picture".to_owned()) }).expect("a run is open");
    let shown = lines(picture(&scene));
    assert!(expected.iter().all(|line| shown.iter().any(|own| own == line)), "{id}, {step}: {shown:#?}");
}

#[test]
fn logs_show_the_entry_that_was_lost_and_the_ones_that_conflict() {
    let overwritten = "n2: put x 0 (term 2)!, put y 1 (term 3)!, lost put x 1";
    assert_shows("raft-figure-8", "four-copies", &["n1: put x 0 (term 2), put x 1 (term 2)", overwritten]);
    assert_shows("kafka-campaign", "epochs", &["n3: b (epoch 2)?", "n4: a (epoch 1)?"]);
    assert_shows("zab-recovery", "erase-it", &["n3: lost put site up"]);
    assert_shows("appended-twice", "twice", &["n2: a, a (duplicate)?", "n3: a", "n4: "]);
    assert_shows("raft-membership", "fourth-server", &["n1: no-op (term 1)!, 4 voters (n1 n2 n3 n4)"]);
    assert_shows("multi-paxos-gaps", "make-a-gap", &["n2: open, append orders +pie (accepted)"]);
    assert_shows("chain-replication", "break-the-middle", &["n2: ", "n3: put seat Ada!"]);
}

#[test]
fn votes_show_who_believed_what() {
    let [ada, bob] =
        ["n2: cas seat free Ada, 2 of 2, cas seat free Ada?", "n3: cas seat free Bob, 2 of 2, cas seat free Bob?"];
    assert_shows("one-liar", "three-servers", &["n1: cas seat free Ada", "n4: cas seat free Bob", ada, bob]);
    assert_shows("one-liar", "four-servers", &["n4: cas seat free Ada, 2 of 3"]);
    assert_shows("paxos-why-adopt", "selfish", &["n1: pizza (learned)?", "n2: sushi (learned)?"]);
    assert_shows("invent-paxos", "two-dinners", &["n3: pizza", "n4: sushi, was pizza (replaced)", "n5: sushi"]);
    assert_shows("invent-paxos", "forgotten", &["n4: sushi (accepted in 1.n2), was pizza, 1.n1 (replaced)"]);
    let decisions = ["n2: Yes (voted), Commit (decided)?", "n3: Yes (voted), Abort (decided)?"];
    assert_shows("two-phase-commit", "half-a-transfer", &decisions);
    assert_shows(
        "three-phase-commit",
        "only-silent",
        &["n2: pre-committed (earlier), committed (decided)?", "n3: uncertain (earlier), aborted (decided)?"],
    );
}

#[test]
fn a_bank_shows_where_it_keeps_its_yes_and_redis_shows_its_last_token() {
    let id = "invent-two-phase-commit";
    assert_shows(id, "forgotten", &["n2: Yes (only in memory), Locked, and waiting (undecided)"]);
    assert_shows(id, "broken-promise", &["n3: Yes (voted, then forgot)"]);
    let scene = win("invent-lock", "same-number").0.ask(Command::View { id: Some("picture".to_owned()) });
    let Picture::Clocks(clocks) = picture(scene.as_ref().expect("a run is open")) else { panic!("no leases") };
    assert!(clocks.rows.iter().filter_map(|row| row.status.as_ref()).any(|status| say(status) == "last token: 1"));
}

#[test]
fn a_proposer_shows_the_value_that_it_has_adopted() {
    let (id, step) = ("paxos-why-adopt", "pizza-by-accident");
    assert_shows(id, step, &["n2: pizza (instead of sushi), 0 of 2", "n3: pizza (accepted in 1.n2)"]);
    assert_shows(id, "sushi-after-all", &["n3: pizza (accepted in 1.n1)", "n4: sushi (accepted in 1.n2)"]);
    let scene = win(id, step).1;
    let Picture::Votes { speakers, .. } = picture(&scene) else { panic!("no votes") };
    assert_eq!(speakers[1].status.as_ref().map(say).as_deref(), Some("adopted 1.n1’s pizza"));
}

#[test]
fn a_history_shows_what_was_delivered_even_after_a_crash() {
    let expected = ["n1: put site up (1.1)!", "n5: put site up (1.1 saved)"];
    assert_shows("zab-broadcast", "jump-the-gun", &expected);
    let scene = win("zab-broadcast", "saved-everywhere").1;
    let Picture::Logs { logs, .. } = picture(&scene) else { panic!("no logs") };
    assert_eq!(logs[2].status.as_ref().map(say).as_deref(), Some("stepped down"));
}

#[test]
fn clocks_show_timestamps_in_the_wrong_order_and_two_holders() {
    let stamps = ["10 as 100: put x 130 (confirmed)!", "20 as 30: read (saw 100 and 100)?"];
    let clocks = ["n1: +40 ± 50, Saved at 1,100", "c2: -40 ± 50"];
    assert_shows("commit-wait", "old-balance", &[clocks, stamps].concat());
    assert_shows("commit-wait", "wrong-clock", &["c2: -140 ± 50"]);
    assert_shows("redlock-and-the-pause", "weakest-link", &["c1: “my lock”?", "c2: “my lock”?", "n1: c1’s key"]);
}

#[test]
fn shelves_show_what_is_outdated_lost_or_there_twice() {
    assert_shows("kubernetes-pod-twice", "back-in-time", &["n3: db-0 (outdated: for n5)", "n6: db-0 (running)?"]);
    assert_shows("quorums", "old-price", &["n1: price = 9", "n2: price = 1 (outdated)"]);
    assert_shows("linearizable-quorums", "flicker", &["n1: price = 9 (version 2)", "n3: price = 1 (outdated)"]);
    assert_shows("stale-cache", "old-price", &["n1: pizza = 10 (outdated)", "n2: pizza = 12 (before: pizza = 10)"]);
    assert_shows("physical-clocks", "turn-back", &["c2: sign = open (timestamp 150)"]);
    assert_shows("acknowledge-when", "before", &["n1: lost rent", "n2: "]);
    assert_shows("zookeeper-lock", "take-a-number", &["c2: number 1 (“I’m first”)!"]);
    assert_shows("etcd-lock", "two-holders", &["n1: number 3, lost ticket 2", "c1: number 2 (“I’m first”)?"]);
    assert_shows("etcd-inconsistency", "skip-a-change", &["n1: price = 12"]);
    assert_shows("chubby-caches", "forgotten-reader", &["c1: price = 5 (outdated)"]);
    assert_shows("wrong-answer", "lose-a-word", &["n2: reduce 1 (be not)!, reduce 2 (be not)!"]);
    assert_shows("exactly-once", "second-email", &["n3: order 1 (receipt)!, order 1 (receipt)?"]);
    assert_shows(
        "four-or-six",
        "count-six",
        &["n2: apple = 1, date = 1, had key fig, had key kiwi", "n3: fig = 1, kiwi = 1"],
    );
    assert_shows("four-or-six", "count-twice", &["c1: Twice: fig and kiwi?"]);
    assert_shows("four-or-six", "old-map", &["c1: Map: fig…m on n2 (outdated)", "c2: Map: fig…m on n3"]);
    assert_shows("eventual-consistency", "repair-it", &["n3: price = 9 (before: price = 1)"]);
    assert_shows("zookeeper-watches", "closing-time", &["n3: lost key /open"]);
    assert_shows("slow-worker", "lose-work", &["n1: map 3 (output lost)?, reduce 1, reduce 2"]);
}

#[test]
fn shelves_mark_the_quorums_of_a_write_and_a_read() {
    assert_shows("quorums", "missed-copy", &["n1: 25, Write", "n2: 10 (outdated), Read", "n3: 25, Write"]);
    let [n3, n4, n5] = ["n3: 10 (outdated), Read", "n4: 10 (outdated), Read", "n5: 10 (outdated), Read"];
    assert_shows("quorums", "five-servers", &["n1: 25, Write", "n2: 25, Write", n3, n4, n5]);
}

#[test]
fn a_primary_shows_its_writes_but_not_the_reads_in_its_log() {
    let (mut engine, start) = traces::open("split-brain", "a-real-crash");
    engine.ask(Command::Demonstrate).expect("it has moves");
    engine.ask(Command::Advance { to_us: start.clock.now_us + 2_000_000 }).expect("time passes");
    let scene = engine.ask(Command::View { id: Some("picture".to_owned()) }).expect("a run is open");
    assert_eq!(lines(picture(&scene)), ["n1: put price 10", "n2: put price 10!"]);
}

#[test]
fn databases_show_what_was_lost_and_which_rows_are_wrong() {
    assert_shows("unheard-order", "lose-it", &["n2 Orders: Order (stuck)?", "n2 Memory: lost Reserve", "n3 Tickets: "]);
    assert_shows("unheard-order", "twice", &["n5 Statement: Charge (Key 1), Charge (Key 2)?"]);
    assert_shows("unheard-order", "long-weekend", &["n5 Keys: Key 1, lost Key 1"]);
    let statement = "n5 Statement: Refund (failed), Charge (Key 1)?";
    assert_shows("refund-first", "overtake", &["n4 Payments: Key 1 (not paid)", statement]);
}

#[test]
fn a_voter_only_names_a_later_term_that_was_the_reason_for_its_vote() {
    let statuses = |scene: &Scene| -> Vec<String> {
        let Picture::Logs { logs, .. } = picture(scene) else { panic!("no logs") };
        logs.iter().flat_map(|log| &log.status).map(say).collect()
    };
    assert!(statuses(&win("editions/3/raft-replication", "perfect-timing").1).contains(&"voted for n2".to_owned()));
    let (mut engine, scene) = win("raft-figure-8", "four-copies");
    let recap = traces::puzzle(scene).recap;
    let elected = engine.ask(Command::Recall { event: Some(recap[3].event) }).expect("it's in the recap");
    assert!(statuses(&elected).contains(&"voted n5: term 3 beats 2".to_owned()), "{:?}", statuses(&elected));
}

#[test]
fn a_storm_has_retries_and_a_full_queue_of_wasted_jobs() {
    let (_, scene) = win("retry-storm", "rush-hour");
    let Picture::Flow(flow) = picture(&scene) else { panic!("no flow") };
    assert_eq!(flow.served, [false; 20]);
    assert!(flow.sent.iter().filter(|(_, is_retry)| *is_retry).count() > 100);
    assert!(flow.stations[0].jobs.iter().filter(|job| **job == Job::Wasted).count() > 80);
}

#[test]
fn a_trace_shows_multiplied_calls_and_the_waits_in_a_queue() {
    let rows = |id, step| match picture(&win(id, step).1) {
        Picture::Spans(trace) => trace.rows.clone(),
        _ => panic!("no trace"),
    };
    let calls = Vec::from_iter(rows("twenty-seven-calls", "one-click").iter().map(|row| row.spans.len()));
    assert_eq!(calls, [1, 1, 3, 9, 27]);
    let late = &rows("twenty-seven-calls", "long-gone")[4].spans[0];
    assert_eq!((late.start, late.state), (1_260, SpanState::Wasted));
    let tree = rows("slow-service", "rush");
    let places = Vec::from_iter(tree.iter().map(|row| (row.node.number(), row.depth)));
    assert_eq!(places, [(1, 0), (1, 1), (2, 2), (4, 3), (5, 3), (3, 2), (6, 3)]);
    assert_eq!(tree[1].spans[0].dequeued - tree[1].spans[0].start, 4 * 260, "four users are ahead in the shop");
}

#[test]
fn a_chart_shows_the_work_above_the_ready_servers() {
    let (_, scene) = win("scaling-too-late", "the-sale");
    let Picture::Flow(flow) = picture(&scene) else { panic!("no flow") };
    let short = flow.capacity.iter().filter(|round| round.load > 100 * round.ready);
    let mut servers = Vec::from_iter(short.map(|round| (round.ready, round.booting)));
    servers.dedup();
    assert_eq!(servers, [(1, 0), (1, 1), (2, 0), (2, 2)]);
}

#[test]
fn every_win_has_a_short_recap_with_a_move_in_it() {
    let mut bad = Vec::new();
    for id in curriculum().lessons() {
        let lesson = lesson(id);
        let puzzles = lesson.steps.iter().filter(|step| step.frame.puzzle.is_some() && !lesson.has_student_seeds());
        for step in puzzles {
            let (_, scene) = win(id, step.id());
            let (lengths, puzzle) = (scene.clock.event.min(3) as usize..=5, traces::puzzle(scene));
            let (place, recap) = (format!("{id}, {}", step.id()), puzzle.recap);
            assert_eq!(puzzle.outcome, PuzzleOutcome::Won, "{place}");
            assert!(recap.iter().flat_map(|event| &event.headline).all(|text| known(text).is_some()), "{place}");
            if !lengths.contains(&recap.len()) || !recap.iter().any(|event| event.is_move) {
                bad.push(format!("{place}: {} events", recap.len()));
            }
        }
    }
    assert!(bad.is_empty(), "{bad:#?}");
}

#[test]
fn a_recap_has_the_damage_that_follows_the_win() {
    let puzzle = traces::puzzle(win("raft-figure-8", "four-copies").1);
    let told: Vec<String> = puzzle.recap.iter().flat_map(|event| &event.headline).map(say).collect();
    assert_eq!(told[3..], ["n5 becomes leader of term 6", "n2 deletes its entries from index 2 onward"]);
}

/// The default scenario of the correct protocol and of each variant, if it has a picture.
struct Scenarios;

impl Visitor for Scenarios {
    type Output = Vec<Scenario>;

    fn visit<P: LabProtocol>(self) -> Vec<Scenario> {
        let mutants = [None].into_iter().chain(P::MUTANTS.iter().map(|mutant| Some(mutant.id.to_owned())));
        let scenarios = (1..).zip(mutants).map(|(seed, mutant)| Scenario { mutant, ..Scenario::of::<P>(seed) });
        scenarios.filter(|_| P::PICTURE.is_some()).collect()
    }
}

fn assert_known(json: &Value) {
    match (json, serde_json::from_value::<Text>(json.clone())) {
        (Value::Object(_), Ok(text)) => assert!(known(&text).is_some(), "the catalog lacks {text}"),
        (Value::Object(fields), _) => fields.values().for_each(assert_known),
        (Value::Array(items), _) => items.iter().for_each(assert_known),
        _ => {}
    }
}

#[test]
#[ignore = "it takes 20 seconds"]
fn pictures_survive_faults_and_keep_their_nodes_in_place() {
    let nodes = |scene: &Scene| -> Vec<String> {
        let named = lines(picture(scene)).into_iter().filter(|line| line.starts_with(['n', 'c']));
        named.map(|line| line[..2].to_owned()).collect()
    };
    for scenario in IDS.iter().flat_map(|id| visit(id, Scenarios)).flatten() {
        let (mut engine, mut dice) = (quorum_tests::engine(), scenario.seed);
        let mut pick = |count: usize| {
            dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (dice >> 33) as usize % count
        };
        engine.ask(Command::Open(Box::new(scenario))).expect("a good setup");
        let first = engine.ask(Command::View { id: Some("picture".to_owned()) }).expect("a run is open");
        assert_known(&serde_json::json!(first.view.as_ref().map(|view| &view.about)));
        let mut now_us = 0;
        for _ in 0..60 {
            let (node, request) =
                (first.nodes[pick(first.nodes.len())].id, &first.sample_requests[pick(first.sample_requests.len())]);
            let verb = ["crash", "restart", "restart", "restart", "wipe", "isolate", "rejoin", "rejoin"].get(pick(24));
            let label = verb.map_or_else(|| format!("invoke {node} {request}"), |verb| format!("{verb} {node}"));
            let _often_impossible = engine.ask(Command::Act { label });
            now_us += 1_000 * pick(80) as u64;
            let scene = engine.ask(Command::Advance { to_us: now_us }).expect("time passes");
            assert_eq!(nodes(&scene), nodes(&first), "{}", scene.protocol);
            assert_known(&serde_json::json!(picture(&scene)));
        }
    }
}
