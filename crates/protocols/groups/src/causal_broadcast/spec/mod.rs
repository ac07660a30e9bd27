//! What the protocol guarantees. The properties work out what happened before what from the order in which nodes write
//! and show posts. They don't trust the timestamps.

use std::{collections::BTreeMap, sync::Arc};

use quorum_common::{
    property::{self, always, of_state},
    vector_clock::VectorClock,
};
use quorum_kernel::{FaultModel, Mode, NodeId, Property, Shared, Spec, Text, TraceEvent, World, text};
use serde::Serialize;

use super::{CausalBroadcast, Config, Post, PostId, Write, config::Order};

type Ghost = property::Ghost<Facts>;
type Events = [TraceEvent<CausalBroadcast>];

/// The property whose [`Facts::history`] conditions use.
pub const CAUSAL_ORDER: &str = "causal-order";

/// What properties remember. Each only fills in the fields that it needs.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    pub history: History,
    /// The highest number that each node has shown, by node and author.
    highest_shown: BTreeMap<(NodeId, NodeId), u32>,
    /// Where each post is in each node's chat.
    positions: BTreeMap<NodeId, BTreeMap<PostId, u32>>,
    /// The last post that two nodes have both shown.
    last_common: BTreeMap<(NodeId, NodeId), Arc<Post>>,
}

/// The happened-before relation between posts.
///
/// A *past* is a set of posts. If it includes a post, it also includes that author's earlier posts, so one number per
/// author describes it.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct History {
    /// Each post, with the posts that happened before it.
    posts: BTreeMap<PostId, (Arc<Post>, VectorClock)>,
    /// The posts that will have happened before each node's next post.
    pasts: BTreeMap<NodeId, VectorClock>,
}

impl History {
    fn record(&mut self, node: NodeId, write: &Write) {
        let past = self.pasts.entry(node).or_default();
        match write {
            Write::Post(post) => {
                self.posts.insert(post.id(), (post.clone(), past.clone()));
                past.raise(node, post.number);
            }
            Write::Show(post) => {
                past.raise(post.author, post.number);
                self.posts.get(&post.id()).into_iter().for_each(|(_, earlier)| past.merge(earlier));
            }
            Write::Receive { .. } => {}
        }
    }

    /// Each author's last post that happened before this one.
    fn predecessors(&self, post: &Post) -> impl Iterator<Item = PostId> {
        self.posts.get(&post.id()).into_iter().flat_map(|(_, past)| past.iter())
    }

    fn post(&self, id: PostId) -> Option<&Post> {
        self.posts.get(&id).map(|(post, _)| &**post)
    }

    /// A post with this text.
    pub fn find(&self, text: &str) -> Option<&Post> {
        self.posts.values().map(|(post, _)| &**post).find(|post| *post.text == *text)
    }

    pub fn happened_before(&self, first: &Post, second: &Post) -> bool {
        self.predecessors(second).any(|(author, number)| author == first.author && number >= first.number)
    }
}

impl Spec for CausalBroadcast {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        PROPERTIES
    }
}

const PROPERTIES: &[Property<CausalBroadcast>] = &[
    always("no-duplicates", fold_no_duplicates, |_, _| text!("causal-broadcast-no-duplicates-true")),
    always("fifo-order", fold_fifo_order, |_, _| text!("causal-broadcast-fifo-order-true")),
    Property {
        fault_model: |config| guaranteed_from(Order::Causal, config),
        ..always(CAUSAL_ORDER, fold_causal_order, |_, _| text!("causal-broadcast-causal-order-true"))
    },
    Property {
        fault_model: |config| guaranteed_from(Order::Total, config),
        ..always("total-order", fold_total_order, |_, _| text!("causal-broadcast-total-order-true"))
    },
    always("clock-condition", fold_clock_condition, |_, _| text!("causal-broadcast-clock-condition-true")),
    of_state(Mode::Eventually, "all-shown", |_, world| not_shown(world).is_none(), |_, world| explain_not_shown(world)),
];

fn guaranteed_from(order: Order, config: &Config) -> Option<FaultModel> {
    (config.order >= order).then_some(FaultModel::ALL_BUT_WIPE)
}

/// The writes that write or show a post, with their nodes.
fn writes(events: &Events) -> impl Iterator<Item = (NodeId, &Write)> {
    events.iter().filter_map(|event| match event {
        TraceEvent::Wrote { node, write: write @ (Write::Post(_) | Write::Show(_)), .. } => Some((*node, write)),
        _ => None,
    })
}

fn shown(events: &Events) -> impl Iterator<Item = (NodeId, &Arc<Post>)> {
    writes(events).filter_map(|(node, write)| if let Write::Show(post) = write { Some((node, post)) } else { None })
}

impl Facts {
    /// Adds a post to the end of a node's chat. Returns false if it's already in the chat.
    fn append(&mut self, node: NodeId, post: &Post) -> bool {
        let chat = self.positions.entry(node).or_default();
        let end = u32::try_from(chat.len()).unwrap_or(u32::MAX);
        *chat.entry(post.id()).or_insert(end) == end
    }

    fn position(&self, node: NodeId, post: &Post) -> Option<u32> {
        self.positions.get(&node)?.get(&post.id()).copied()
    }

    fn highest_shown(&self, node: NodeId, author: NodeId) -> u32 {
        self.highest_shown.get(&(node, author)).copied().unwrap_or(0)
    }

    fn raise_highest_shown(&mut self, node: NodeId, post: &Post) {
        let highest = self.highest_shown.entry((node, post.author)).or_default();
        *highest = post.number.max(*highest);
    }
}

fn fold_no_duplicates(ghost: &mut Shared<Ghost>, _: &World<CausalBroadcast>, events: &Events) {
    for (node, post) in shown(events) {
        if !ghost.append(node, post) {
            ghost.break_with(text!("causal-broadcast-no-duplicates-false", node, post = *post.text));
        }
    }
}

fn fold_fifo_order(ghost: &mut Shared<Ghost>, _: &World<CausalBroadcast>, events: &Events) {
    for (node, post) in shown(events) {
        let (author, number) = (post.author, ghost.highest_shown(node, post.author) + 1);
        if post.number > number {
            ghost.break_with(text!("causal-broadcast-fifo-order-false", node, post = *post.text, author, number));
        }
        ghost.raise_highest_shown(node, post);
    }
}

fn fold_causal_order(ghost: &mut Shared<Ghost>, _: &World<CausalBroadcast>, events: &Events) {
    for (node, write) in writes(events) {
        ghost.history.record(node, write);
        if let (Write::Show(post), None) = (write, &ghost.broken) {
            let is_missing = |(author, number): &PostId| *number > ghost.highest_shown(node, *author);
            let missing = ghost.history.predecessors(post).find(is_missing).and_then(|id| ghost.history.post(id));
            if let Some(earlier) = missing.map(|missing| missing.text.to_string()) {
                ghost.break_with(text!("causal-broadcast-causal-order-false", node, post = *post.text, earlier));
            }
            ghost.raise_highest_shown(node, post);
        }
    }
}

/// When a node shows a post, that post is its last. So it also has to be the last of their common posts at every other
/// node that has shown it.
fn fold_total_order(ghost: &mut Shared<Ghost>, world: &World<CausalBroadcast>, events: &Events) {
    for (node, post) in shown(events) {
        if ghost.broken.is_some() || !ghost.append(node, post) {
            continue;
        }
        for other in world.config().others(node) {
            let Some(position) = ghost.position(other, post) else { continue };
            let previous = ghost.last_common.insert((node.min(other), node.max(other)), post.clone());
            if let Some(previous) = previous.filter(|previous| ghost.position(other, previous) > Some(position)) {
                let (first, second) = (&*previous.text, &*post.text);
                ghost.break_with(text!("causal-broadcast-total-order-false", node, other, first, second));
            }
        }
    }
}

/// Lamport, "Logical Clocks": if one event happened before another, it has the smaller timestamp.
fn fold_clock_condition(ghost: &mut Shared<Ghost>, _: &World<CausalBroadcast>, events: &Events) {
    for (node, write) in writes(events) {
        ghost.history.record(node, write);
        let Write::Post(post) = write else { continue };
        let predecessors = ghost.history.predecessors(post).filter_map(|id| ghost.history.post(id));
        let latest = predecessors.max_by_key(|earlier| earlier.lamport);
        if let Some(earlier) = latest.filter(|earlier| earlier.lamport >= post.lamport).cloned() {
            ghost.break_with(text!(
                "causal-broadcast-clock-condition-false",
                first = *earlier.text,
                first_time = earlier.lamport,
                second = *post.text,
                second_time = post.lamport,
            ));
        }
    }
}

/// A node, and a post that it hasn't shown yet.
fn not_shown(world: &World<CausalBroadcast>) -> Option<(NodeId, &Post)> {
    world.nodes().find_map(|node| {
        let missing = world.nodes().find_map(|author| author.disk.own.get(node.disk.shown.get(author.id) as usize))?;
        Some((node.id, &**missing))
    })
}

fn explain_not_shown(world: &World<CausalBroadcast>) -> Text {
    match not_shown(world) {
        Some((node, post)) => text!("causal-broadcast-all-shown-false", node, post = *post.text),
        None => text!("causal-broadcast-all-shown-true"),
    }
}
