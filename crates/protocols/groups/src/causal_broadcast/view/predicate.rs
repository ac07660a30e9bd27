//! What lessons can check. They name a post by its text, so each post in a lesson needs a different one.

use quorum_common::{condition::fits, vector_clock::VectorClock};
use quorum_kernel::{Monitor, NodeId, ProtocolCondition, World};
use serde::Deserialize;

use crate::causal_broadcast::{CausalBroadcast, spec::CAUSAL_ORDER};

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A node has shown exactly these posts, in this order.
    Chat {
        /// The node's ID, such as `c1`.
        node: NodeId,
        /// The posts' texts.
        posts: Vec<String>,
    },
    /// A node has a post in its hold-back queue.
    HoldsBack {
        /// The node's ID, such as `c1`.
        node: NodeId,
        /// The post's text (any post if left out).
        post: Option<String>,
    },
    /// A node's clocks have these values.
    Clock {
        /// The node's ID, such as `c1`.
        node: NodeId,
        /// Its Lamport clock.
        lamport: Option<u32>,
        /// Its vector clock, with one number per node.
        vector: Option<Vec<u32>>,
    },
    /// A post has been written, and has these timestamps.
    Posted {
        /// The post's text.
        post: String,
        /// Its Lamport timestamp.
        lamport: Option<u32>,
        /// Its vector timestamp, with one number per node.
        vector: Option<Vec<u32>>,
    },
    /// One post happened before another.
    HappenedBefore {
        /// The earlier post's text.
        first: String,
        /// The later post's text.
        second: String,
    },
    /// Two posts have been written, and neither happened before the other.
    Concurrent {
        /// One post's text.
        first: String,
        /// The other post's text.
        second: String,
    },
}

impl ProtocolCondition<CausalBroadcast> for Predicate {
    fn holds(&self, world: &World<CausalBroadcast>, monitor: &Monitor<CausalBroadcast>) -> bool {
        let Some(history) = monitor.ghost(CAUSAL_ORDER).map(|ghost| &ghost.history) else { return false };
        let disk = |id: &NodeId| world.nodes().find(|node| node.id == *id).map(|node| node.disk);
        let list = |vector: &VectorClock| world.members().iter().map(|node| vector.get(node)).collect::<Vec<_>>();
        let both = |first: &str, second: &str| history.find(first).zip(history.find(second));
        match self {
            Predicate::Chat { node, posts } => disk(node)
                .is_some_and(|disk| disk.chat.iter().map(|post| &*post.text).eq(posts.iter().map(String::as_str))),
            Predicate::HoldsBack { node, post } => {
                disk(node).is_some_and(|disk| disk.held_back.iter().any(|held| fits(post, &*held.text)))
            }
            Predicate::Clock { node, lamport, vector } => {
                disk(node).is_some_and(|disk| fits(lamport, disk.lamport) && fits(vector, list(&disk.vector)))
            }
            Predicate::Posted { post, lamport, vector } => {
                history.find(post).is_some_and(|post| fits(lamport, post.lamport) && fits(vector, list(&post.vector)))
            }
            Predicate::HappenedBefore { first, second } => {
                both(first, second).is_some_and(|(a, b)| history.happened_before(a, b))
            }
            Predicate::Concurrent { first, second } => both(first, second)
                .is_some_and(|(a, b)| a != b && !history.happened_before(a, b) && !history.happened_before(b, a)),
        }
    }
}
