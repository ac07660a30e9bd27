//! What a node stores: its clocks, its chat and its hold-back queue.

use std::sync::Arc;

use quorum_common::vector_clock::VectorClock;
use quorum_kernel::{NodeId, SharedVec, inspect::newest};
use serde::Serialize;

use super::Post;

/// A node's disk, which survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    pub lamport: u32,
    pub vector: VectorClock,
    /// The hold-back queue, sorted by Lamport timestamp and then by author.
    pub held_back: Vec<Arc<Post>>,
    /// The posts that the node has shown, in that order.
    #[serde(serialize_with = "newest")]
    pub chat: SharedVec<Arc<Post>>,
    /// How many posts by each author it has shown. With causal order, this is the same as `vector`.
    #[serde(skip)]
    pub(super) shown: VectorClock,
    /// Its own posts, so that it can send them again.
    #[serde(skip)]
    pub(super) own: SharedVec<Arc<Post>>,
}

/// A change to a disk. A post and the clocks are written together, so a crash can't separate them.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    /// The node writes a post, and puts it into its hold-back queue.
    Post(Arc<Post>),
    /// The node puts another node's post into its hold-back queue, and sets its Lamport clock.
    Receive { post: Arc<Post>, lamport: u32 },
    /// The node moves a post from its hold-back queue to its chat.
    Show(Arc<Post>),
}

impl Disk {
    pub(super) fn apply(&mut self, write: &Write) {
        match write {
            Write::Post(post) => {
                self.lamport = post.lamport;
                self.vector.raise(post.author, post.number);
                self.own.push(post.clone());
                self.hold_back(post);
            }
            Write::Receive { post, lamport } => {
                self.lamport = *lamport;
                self.hold_back(post);
            }
            Write::Show(post) => {
                self.held_back.retain(|other| other.id() != post.id());
                // BSS §5.1, step 3: the vector clock advances when a post is shown, not when it arrives.
                self.vector.merge(&post.vector);
                self.shown.raise(post.author, post.number);
                self.chat.push(post.clone());
            }
        }
    }

    /// Lamport, "Ordering the Events Totally": timestamps decide, and a fixed order of the nodes breaks ties.
    fn hold_back(&mut self, post: &Arc<Post>) {
        let place = self.held_back.partition_point(|other| (other.lamport, other.author) < (post.lamport, post.author));
        self.held_back.insert(place, post.clone());
    }

    /// How many posts this node has written.
    pub(super) fn written(&self) -> u32 {
        u32::try_from(self.own.len()).unwrap_or(u32::MAX)
    }

    pub(super) fn holds_back(&self, author: NodeId, number: u32) -> bool {
        self.held_back.iter().any(|post| post.id() == (author, number))
    }

    /// How many posts by this author the node has, without a gap.
    pub(super) fn received(&self, author: NodeId) -> u32 {
        let extend = |count: u32, post: &Arc<Post>| count + u32::from(post.id() == (author, count + 1));
        self.held_back.iter().fold(self.shown.get(author), extend)
    }
}
