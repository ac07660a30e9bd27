//! Clusters for the tests, how transcripts show them, and helpers for assertions.

use quorum_groups::causal_broadcast::{CausalBroadcast, Note, Write};
use quorum_kernel::{Inspect, NodeId, World};
use quorum_testing::scripted::{self, Format, transcript::plain};
use serde_json::json;

pub type Harness = scripted::Harness<CausalBroadcastFormat>;

pub struct CausalBroadcastFormat;

impl Format for CausalBroadcastFormat {
    type Protocol = CausalBroadcast;

    fn written(write: &Write) -> String {
        match write {
            Write::Post(post) => format!("post {}", post.text),
            Write::Receive { post, lamport } => format!("receive {} lamport={lamport}", post.text),
            Write::Show(post) => format!("show {}", post.text),
        }
    }

    fn noted(node: NodeId, note: &Note) -> String {
        format!("{node} {}", plain(&CausalBroadcast::describe_note(note)).trim_start_matches("causal-broadcast-"))
    }

    fn replied(number: &u32) -> String {
        format!("post {number}")
    }

    fn logs(world: &World<CausalBroadcast>) -> String {
        let lines = world.nodes().map(|node| {
            let chat: Vec<_> = node.disk.chat.iter().map(|post| &post.text).collect();
            let held_back: Vec<_> = node.disk.held_back.iter().map(|post| &post.text).collect();
            format!("{} shows {chat:?}, holds back {held_back:?}\n", node.id)
        });
        lines.collect()
    }
}

/// Three nodes with an order (`fifo`, `causal` or `total`), or with a buggy variant.
pub fn new_cluster(name: &str) -> Harness {
    let order = ["fifo", "causal", "total"].iter().position(|order| *order == name);
    Harness::with(&order.map_or(name.to_owned(), |order| format!("order={order}")))
}

/// Runs a script in a new cluster.
pub fn run(name: &str, script: &str) -> Harness {
    new_cluster(name).after(script)
}

#[track_caller]
pub fn assert_chat(cluster: &Harness, node: &str, posts: &[&str]) {
    assert!(cluster.holds(json!({"chat": {"node": node, "posts": posts}})), "{}", cluster.logs());
}

/// c2 answers c1's question, and the answer reaches c3 first.
pub const ANSWER_FIRST: &str = "invoke c1 post Q; deliver c1>c2 Post#1; invoke c2 post A; deliver c2>c3 Post#1";
