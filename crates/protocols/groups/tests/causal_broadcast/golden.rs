//! The scripts in `src/causal_broadcast/testscripts/`.

use quorum_groups::causal_broadcast::{CausalBroadcast, Note, Write};
use quorum_kernel::{Inspect, NodeId, World};

use crate::scripted::{golden, harness::Tested, transcript::plain};

impl Tested for CausalBroadcast {
    fn written(write: &Write) -> String {
        match write {
            Write::Post(post) => format!("post {}", post.text),
            Write::Receive { post, lamport } => format!("receive {} lamport={lamport}", post.text),
            Write::Show(post) => format!("show {}", post.text),
        }
    }

    fn noted(node: NodeId, note: &Note) -> String {
        format!("{node} {}", plain(&Self::describe_note(note)).trim_start_matches("causal-broadcast-"))
    }

    fn replied(number: &u32) -> String {
        format!("post {number}")
    }

    fn logs(world: &World<Self>) -> String {
        let lines = world.nodes().map(|node| {
            let chat: Vec<_> = node.disk.chat.iter().map(|post| &post.text).collect();
            let held_back: Vec<_> = node.disk.held_back.iter().map(|post| &post.text).collect();
            format!("{} shows {chat:?}, holds back {held_back:?}\n", node.id)
        });
        lines.collect()
    }
}

#[test]
fn scripts() {
    golden::check::<CausalBroadcast>("causal_broadcast/testscripts", 5, |name| {
        Ok(crate::causal_broadcast::cluster(name.trim()))
    });
}
