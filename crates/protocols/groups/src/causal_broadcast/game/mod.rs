//! The chat on the board: what its letters say, and how phones explain what they show. Posts wait for a move, and
//! acknowledgements travel alone.

mod table;

use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{NodeId, Text, TraceEvent, World, text};

use super::{
    CausalBroadcast, Message, Note, Post, Request, Timer,
    config::{Clock, Order},
    order::Obstacle,
    spec::CAUSAL_ORDER,
};

impl Playable for CausalBroadcast {
    const LETTERS: &'static [&'static str] = &["post", "ack"];
    const NEEDED_RULES: NeededRules = &[
        ("clock", &["ignores-timestamps"]),
        ("show", &["compares-sums"]),
        ("gap", &["ignores-gaps"]),
        ("total", &["trusts-early-acks", "own-post-wins-ties"]),
        ("resend", &["shows-duplicates"]),
    ];
    const IGNORES_WAITING_LETTERS: bool = true;
    const REMEMBERED: &'static [&'static str] = &[CAUSAL_ORDER];

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Post(_) => "post",
            Message::Ack(_) => "ack",
        }
    }

    fn travels_alone(message: &Message, _: Option<&Message>) -> bool {
        matches!(message, Message::Ack(_))
    }

    fn due_timer(world: &World<Self>, node: NodeId) -> Option<Timer> {
        world.timers(node).copied().find(|timer| *timer == Timer::Ack)
    }

    fn timeout(_: &World<Self>, _: NodeId) -> &'static [Timer] {
        &[Timer::Retry]
    }

    fn is_impatient(world: &World<Self>, node: NodeId) -> bool {
        world.timers(node).any(|timer| *timer == Timer::Retry)
    }

    fn timeout_words(_: &World<Self>, _: NodeId) -> Text {
        text!("causal-broadcast-board-resend")
    }

    fn request_words(Request::Post { text }: &Request, _: Option<NodeId>) -> Text {
        text!("causal-broadcast-board-post", post = **text)
    }

    fn wording(world: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let (words, formal) = match message {
            Message::Post(post) => {
                let words = match table::tag(world.config(), post) {
                    Some(tag) => text!("causal-broadcast-board-tagged-post", post = *post.text, tag),
                    None => text!("causal-broadcast-board-post", post = *post.text),
                };
                (words, format!("Post({})", post.text))
            }
            Message::Ack(ack) => (text!("causal-broadcast-board-ack"), format!("Ack({})", ack.received)),
        };
        Wording { words, formal: text!("picture-value", value = formal), era: None, things: Vec::new() }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let mut remarks = Vec::new();
        for happened in event.happened {
            let TraceEvent::Noted { node, note } = happened else { continue };
            remarks.extend(comment(event, *node, note));
            if let Note::Shows { post, .. } | Note::Releases { post, .. } = note
                && !table::is_about_stamps(event.after.config())
                && table::missed_cause(event.after, *node, post).is_some()
            {
                remarks.push(Remark::says(*node, "show", text!("causal-broadcast-board-says-confused")));
            }
        }
        remarks
    }
}

fn comment(event: &Event<'_, CausalBroadcast>, node: NodeId, note: &Note) -> Option<Remark> {
    let config = event.after.config();
    let rule = |post: &Post| if config.order == Order::Total && table::is_claim(post) { "claim" } else { "show" };
    let waits_for = |post: &Post, words| Some(Remark::refuses(node, rule(post), words));
    match note {
        Note::Posts { post, .. } => stamping(event.after, post),
        Note::Shows { post, .. } | Note::Releases { post, .. } if rule(post) == "claim" => {
            let words = if config.bugs.trusts_early_acks {
                text!("causal-broadcast-board-says-heard", author = post.author)
            } else {
                text!("causal-broadcast-board-says-lowest", author = post.author)
            };
            let has_won = table::first_claim(event.after, node) == Some(&**post);
            has_won.then(|| Remark::says(node, "claim", words))
        }
        Note::Shows { post, .. } => Some(showing(event, node, post)),
        Note::HoldsBack { post, obstacle, .. } => waits_for(
            post,
            match *obstacle {
                Obstacle::Missing { author, number } => text!("causal-broadcast-board-says-missing", author, number),
                Obstacle::NotFirst => text!("causal-broadcast-board-says-not-first"),
                Obstacle::Unconfirmed(other) => text!("causal-broadcast-board-says-unconfirmed", other),
            },
        ),
        Note::Releases { post, .. } => {
            Some(Remark::says(node, "show", text!("causal-broadcast-board-says-released", post = *post.text)))
        }
        Note::Retransmits { to, first, .. } if event.after.node(node).disk.held_back.contains(first) => {
            waits_for(first, text!("causal-broadcast-board-says-unconfirmed", other = to))
        }
        Note::IgnoresDuplicate { .. } | Note::Retransmits { .. } | Note::Acknowledges => None,
    }
}

/// What an author says about a new post's Lamport stamp or vector.
fn stamping(world: &World<CausalBroadcast>, post: &Post) -> Option<Remark> {
    let (node, stamp) = (post.author, post.lamport);
    if world.config().visible_clock() == Clock::Vector {
        return Some(Remark::says(node, "vector", text!("causal-broadcast-board-says-vector")));
    }
    if !table::is_about_stamps(world.config()) {
        return None;
    }
    if let Some(cause) = table::cause_with_high_stamp(world, post) {
        let words = text!("causal-broadcast-board-says-low-stamp", stamp, cause = *cause.text, other = cause.lamport);
        return Some(Remark::says(node, "clock", words));
    }
    let unseen = table::posts(world).filter(|other| other.lamport < stamp && !table::is_cause(other, post));
    let words = match unseen.max_by_key(|other| other.lamport) {
        Some(other) => text!("causal-broadcast-board-says-unseen", stamp, post = *other.text),
        None => text!("causal-broadcast-board-says-stamp", stamp),
    };
    Some(Remark::says(node, "stamp", words))
}

/// Why a phone shows a post that has just arrived, or what that does to its clock.
fn showing(Event { before, after, .. }: &Event<'_, CausalBroadcast>, node: NodeId, post: &Post) -> Remark {
    let config = after.config();
    if table::is_about_stamps(config) {
        let [old, new] = [before, after].map(|world| world.node(node).disk.lamport);
        return Remark::says(node, "clock", text!("causal-broadcast-board-says-clock", old, new));
    }
    let is_concurrent =
        table::is_claim(post) && table::first_claim(before, node).is_some_and(|first| !table::is_cause(first, post));
    let words = match config.order {
        Order::Causal if is_concurrent => text!("causal-broadcast-board-says-concurrent"),
        Order::Fifo if config.bugs.ignores_gaps => text!("causal-broadcast-board-says-at-once"),
        Order::Fifo => text!("causal-broadcast-board-says-no-gap", author = post.author, number = post.number),
        Order::Causal if config.bugs.compares_sums => text!("causal-broadcast-board-says-enough"),
        Order::Causal if !config.bugs.ignores_gaps => text!("causal-broadcast-board-says-causes"),
        Order::Causal | Order::Total => text!("causal-broadcast-board-says-released", post = *post.text),
    };
    Remark::says(node, "show", words)
}
