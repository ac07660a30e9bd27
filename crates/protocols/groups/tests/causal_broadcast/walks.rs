//! Random runs, in which plain sets of posts are the reference for happened-before.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::NodeId;
use quorum_testing::random::Random;
use serde_json::json;

use crate::causal_broadcast::harness::{Harness, new_cluster};

/// The texts of the posts that happened before each post.
type Pasts = BTreeMap<String, BTreeSet<String>>;

fn walk(order: &str, seed: u64) -> (Harness, Pasts) {
    let (mut cluster, mut random, mut pasts) = (new_cluster(order), Random(seed), Pasts::new());
    let mut written: BTreeMap<NodeId, Vec<String>> = BTreeMap::new();
    for step in 0..50 {
        let flights = cluster.flights_listed();
        let flights: Vec<_> = flights.lines().collect();
        if !flights.is_empty() && random.below(5) > 0 {
            cluster.run(&format!("deliver {}", flights[random.below(flights.len())]));
            continue;
        }
        let node = [1, 2, 3].map(NodeId::client)[random.below(3)];
        let own = written.entry(node).or_default();
        let seen = cluster.world().node(node).disk.chat.iter().map(|post| post.text.to_string()).chain(own.clone());
        let past = seen.flat_map(|post| pasts[&post].iter().cloned().chain([post])).collect();
        pasts.insert(format!("p{step}"), past);
        own.push(format!("p{step}"));
        cluster.run(&format!("invoke {node} post p{step}"));
    }
    cluster.run("settle");
    (cluster, pasts)
}

/// BSS §4.3: vector timestamps represent causality exactly.
#[test]
fn vector_timestamps_and_the_properties_agree_with_the_definition() {
    for (seed, order) in (0..30).zip(["fifo", "causal", "total"].into_iter().cycle()) {
        let (cluster, pasts) = walk(order, seed);
        let chat = &cluster.world().node(NodeId::client(1)).disk.chat;
        assert_eq!((chat.len(), cluster.violated), (pasts.len(), None), "{order}, seed {seed}");
        for (a, b) in chat.iter().flat_map(|a| chat.iter().map(move |b| (a, b))) {
            let expected = pasts[&*b.text].contains(&*a.text);
            assert_eq!(a.vector.compare(&b.vector).is_some_and(|order| order.is_lt()), expected, "{a:?} {b:?}");
            assert_eq!(cluster.holds(json!({"happened-before": {"first": a.text, "second": b.text}})), expected);
        }
    }
}
