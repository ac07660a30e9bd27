//! How the lab shows the chat: clocks in badges, posts in slots, and a table of all chats.

mod lab;
pub mod predicate;

use std::sync::Arc;

use quorum_kernel::{
    Inspect, NodeId, NodeRef, Rule, Text, World,
    inspect::{self, Cell, Face, Field, Icon, Slot, StateRow, StateTable, Tone},
    text,
};

use super::{CausalBroadcast, Config, Disk, Message, Note, Post, State, config::Order, note::Timestamp};

/// Posts are wider than log entries, so fewer of them fit next to a node on a phone.
const SLOTS: usize = 4;
const SLOT_CHARS: usize = 6;
/// How many posts a cell of the table lists.
const BOARD_POSTS: usize = 8;

impl Inspect for CausalBroadcast {
    const TEXTS: &'static str = "causal-broadcast";
    const RULES: &'static [Rule] = &[
        Rule::new("post", &[]),
        Rule::new("receive", &["ignores-timestamps"]),
        Rule::new("duplicate", &["shows-duplicates"]),
        Rule::new("fifo", &["ignores-gaps"]),
        Rule::new("causal", &["compares-sums"]),
        Rule::new("total", &["trusts-early-acks", "own-post-wins-ties"]),
        Rule::new("show", &[]),
        Rule::new("ack", &[]),
        Rule::new("retry", &[]),
        Rule::new("restart", &[]),
    ];

    fn face(config: &Config, _: NodeId, _: &State, disk: &Disk) -> Face {
        let (tone, caption) = match &disk.held_back[..] {
            [] => (Tone::Client, text!("causal-broadcast-face-shown", posts = disk.chat.len())),
            [post] => (Tone::Ask, text!("causal-broadcast-face-holds-one", post = abbreviated(post))),
            posts => (Tone::Ask, text!("causal-broadcast-face-holds-several", posts = posts.len())),
        };
        let badge = Timestamp::visible(config, disk.lamport, &disk.vector).map(|time| match time {
            Timestamp::Lamport(time) => text!("causal-broadcast-badge-lamport", time),
            time @ Timestamp::Vector { .. } => text!("causal-broadcast-badge-vector", time),
        });
        Face { icon: Icon::Client, tone, caption, badge }
    }

    fn keeps(disk: &Disk) -> Text {
        text!("causal-broadcast-keeps", posts = disk.chat.len() + disk.held_back.len())
    }

    /// All nodes are clients, and they use their whole disk.
    fn durable(_: &Config, _: NodeId, disk: &Disk) -> Vec<Field> {
        inspect::fields(disk)
    }

    fn tag(config: &Config, message: &Message) -> Option<String> {
        match message {
            Message::Post(post) => Timestamp::visible(config, post.lamport, &post.vector).map(|time| time.to_string()),
            Message::Ack(ack) => (config.order == Order::Total).then(|| ack.lamport.to_string()),
        }
    }

    fn logical_time(_: &Config, note: &Note) -> Option<String> {
        note.time().map(Timestamp::to_string)
    }

    fn describe_note(note: &Note) -> Text {
        note.describe()
    }

    fn is_routine(note: &Note) -> bool {
        *note == Note::Acknowledges
    }

    /// The end of the chat in filled boxes, then the start of the hold-back queue in empty ones.
    fn slots(_: Option<&State>, disk: &Disk) -> Vec<Slot> {
        let shown = disk.chat.len();
        let held_back = disk.held_back.len().min(SLOTS - shown.min(SLOTS / 2));
        let skipped = (shown + held_back).saturating_sub(SLOTS);
        let posts = disk.chat.iter_from(skipped).chain(&disk.held_back[..held_back]);
        let slot = |(position, post): (u64, &Arc<Post>)| Slot {
            position,
            text: abbreviated(post),
            settled: position <= shown as u64,
        };
        (skipped as u64 + 1..).zip(posts).map(slot).collect()
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let line = |post: &Arc<Post>| match Timestamp::visible(world.config(), post.lamport, &post.vector) {
            Some(time) => text!("causal-broadcast-line-at", author = post.author, post = *post.text, time),
            None => text!("causal-broadcast-line", author = post.author, post = *post.text),
        };
        let rows = world.nodes().map(|node| {
            let Disk { chat, held_back, .. } = node.disk;
            let shown = Cell::plain(chat.iter_from(chat.len().saturating_sub(BOARD_POSTS)).map(line));
            let lines = held_back.iter().take(BOARD_POSTS).map(line).collect();
            let waiting = Cell { lines, tone: (!held_back.is_empty()).then_some(Tone::Ask) };
            StateRow { node: node.id, cells: vec![shown, waiting] }
        });
        vec![StateTable::new(Self::TEXTS, "chats", &["shown", "held-back"], rows)]
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[("chat", "The posts that a node has shown, in order.")];

    fn fact(node: &NodeRef<'_, Self>, _: &str, _: &str) -> Vec<String> {
        node.disk.chat.iter().map(|post| post.text.to_string()).collect()
    }

    fn sample_requests() -> &'static [&'static str] {
        &["post Lunch?", "post Yes!", "post Hi"]
    }
}

fn abbreviated(post: &Post) -> String {
    if post.text.chars().count() <= SLOT_CHARS {
        return post.text.to_string();
    }
    post.text.chars().take(SLOT_CHARS - 1).chain(['…']).collect()
}
