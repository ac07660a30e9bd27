//! Sends the same random requests to Apache ZooKeeper and to our clients and ensemble, and compares all answers and events.
//! This needs Debian's package `zookeeper`.

mod server;
mod wire;

use std::collections::BTreeSet;

use quorum_testing::{process::Process, random::Random};
use quorum_zab::zookeeper::Op;

use super::harness::{Cluster, events};
use wire::Client;

const SEQUENCES: u64 = 1_000;
const STEPS: usize = 40;

/// What a client does.
#[derive(Clone, Debug)]
enum Action {
    Call(Op),
    /// It loses its connection, and keeps its session.
    Disconnect,
    Reconnect,
}

/// An action, with its client's number.
type Step = (usize, Action);

/// A step's answer, if it has one, and all clients' events in sorted order.
type Observed = (Option<String>, Vec<String>);

/// A random sequence. It stays below its own znode, so that all sequences can share one real server.
fn sequence(seed: u64) -> Vec<Step> {
    let (mut random, base) = (Random(seed), format!("/s{seed}"));
    let call = |text: String| Action::Call(text.parse().expect("a valid call"));
    let mut steps = vec![(1, call(format!("create {base} base")))];
    let clients = 2 + random.below(2);
    let (mut has_session, mut is_away) = ([false, true, false, false], [false; 4]);
    while steps.len() < STEPS {
        let client = 1 + random.below(clients);
        let name = ["a", "a", "a", "b", "a/c", "a/c", "a/c/d", "a0000000001"][random.below(8)];
        let (path, data, version) = (format!("{base}/{name}"), steps.len(), random.below(3));
        let parent = [&path, &base][random.below(2)];
        let action = match random.below(24) {
            _ if is_away[client] && random.below(3) > 0 => continue,
            _ if is_away[client] => Action::Reconnect,
            0 | 1 if has_session[client] => Action::Disconnect,
            0..=4 => call(format!("create {path} {data}")),
            5 | 6 => call(format!("create-ephemeral {path} {data}")),
            7 => call(format!("create-sequential {path} {data}")),
            8 => call(format!("create-ephemeral-sequential {path} {data}")),
            9 | 10 => call(format!("set {path} {data}")),
            11 => call(format!("set-if {path} {data} {version}")),
            12 => call(format!("delete {path}")),
            13 => call(format!("delete-if {path} {version}")),
            14 => call(format!("get {path}")),
            15 | 16 => call(format!("get-watch {path}")),
            17 => call(format!("exists {path}")),
            18 => call(format!("exists-watch {path}")),
            19 => call(format!("children {parent}")),
            20 | 21 => call(format!("children-watch {parent}")),
            22 => Action::Call(Op::Sync),
            _ => Action::Call(Op::Close),
        };
        is_away[client] = matches!(action, Action::Disconnect);
        has_session[client] = !matches!(action, Action::Call(Op::Close));
        steps.push((client, action));
    }
    steps
}

fn ours(steps: &[Step]) -> Vec<Observed> {
    let mut cluster = Cluster::of(4, 3);
    cluster.run("settle");
    let observe = |(client, action): &Step| {
        let mut events = events(&cluster.run(&match action {
            Action::Call(op) => format!("ask c{client} {op}"),
            Action::Disconnect => format!("fire c{client} silence; settle"),
            Action::Reconnect => format!("fire c{client} reconnect; settle"),
        }));
        events.sort();
        assert_eq!(cluster.violated, None);
        (cluster.replies.pop(), events)
    };
    steps.iter().map(observe).collect()
}

fn theirs(server: &Process, steps: &[Step]) -> Vec<Observed> {
    let mut clients = [(); 3].map(|()| Client::new(server.address()));
    let observe = |(number, action): &Step| {
        let (client, mut answer) = (&mut clients[number - 1], None);
        match action {
            Action::Call(op) => answer = Some(client.call(op)),
            Action::Disconnect => client.disconnect(),
            Action::Reconnect => client.connect(),
        }
        let mut events = Vec::new();
        for (number, client) in (1..).zip(&mut clients) {
            events.extend(client.take_events().iter().map(|event| format!("c{number} {event}")));
        }
        events.sort();
        // If a client has missed a deletion with two watches, the real server tells it twice, and ours once.
        if matches!(action, Action::Reconnect) {
            events.dedup();
        }
        (answer, events)
    };
    let observed = steps.iter().map(observe).collect();
    clients.iter_mut().for_each(|client| drop(client.call(&Op::Close)));
    observed
}

/// The kinds of answer and event in a step.
fn kinds((_, action): &Step, (answer, events): &Observed) -> Vec<String> {
    let cause = match action {
        Action::Call(Op::Close) => "closing: ",
        Action::Reconnect => "missed: ",
        _ => "",
    };
    let answer = answer.as_deref().map(|answer| match answer.as_bytes() {
        [b'/', ..] => "path",
        [b'v', ..] => "version",
        [b'[', ..] => "children",
        [.., b')'] => "data",
        _ => answer,
    });
    let events = events.iter().filter_map(|event| Some(format!("{cause}{}", event.split(' ').nth(1)?)));
    answer.map(str::to_owned).into_iter().chain(events).collect()
}

#[test]
#[ignore = "needs Debian's zookeeper"]
fn apache_zookeeper_gives_the_same_answers_and_events() {
    let (server, mut seen, mut noticed) = (server::start(), BTreeSet::new(), 0);
    for seed in 0..SEQUENCES {
        let mut steps = sequence(seed);
        let (ours_observed, expected) = (ours(&steps), theirs(&server, &steps));
        for (index, (step, expected)) in steps.iter().zip(&expected).enumerate() {
            assert_eq!(&ours_observed[index], expected, "seed {seed}, after {:#?}", &steps[..=index]);
            seen.extend(kinds(step, expected));
        }
        // The comparison can fail: if only the real server gets a session's `close`, later steps can show that.
        if let Some(index) = steps.iter().position(|(_, action)| matches!(action, Action::Call(Op::Close))) {
            steps[index].1 = Action::Call(Op::Sync);
            noticed += u64::from(ours(&steps) != expected);
        }
    }
    assert!(noticed > SEQUENCES / 10, "only {noticed} altered sequences differ");
    let all = "ok, path, version, data, children, no-node, node-exists, bad-version, not-empty, no-children-for-ephemerals, \
        created, deleted, data-changed, children-changed, closing: deleted, closing: children-changed, \
        missed: created, missed: deleted, missed: data-changed, missed: children-changed";
    assert_eq!(seen, all.split(", ").map(str::to_owned).collect());
}
