//! The store on the board: what its letters say, when its timers expire, and what the servers say about them.

mod conflicts;
mod table;

use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{NodeId, Status, Text, TraceEvent, World, text};

use super::{Message, QuorumStore, Reply, Request, Timer, Write, message::Call, version::Versions, view::value};
use table::number;

/// A coordinator's timers. A board has room for three people.
const TIMEOUTS: &[Timer] =
    &[Timer::Timeout(NodeId::client(1)), Timer::Timeout(NodeId::client(2)), Timer::Timeout(NodeId::client(3))];

impl Playable for QuorumStore {
    const LETTERS: &'static [&'static str] =
        &["request", "reply", "write", "ack", "read", "value", "repair", "handoff", "sync"];
    const NEEDED_RULES: NeededRules = &[
        ("store", &["skips-flush", "overwrites"]),
        ("write", &["counts-twice"]),
        ("read", &["first-answer"]),
        ("hint", &["drops-hint"]),
    ];
    const IGNORES_WAITING_LETTERS: bool = true;
    const PERSON_TIMES_OUT: &'static str = "quorum-store-board-did-give-up";

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Request { .. } => "request",
            Message::Reply { .. } => "reply",
            Message::Write { .. } => "write",
            Message::Ack { .. } | Message::HandoffAck { .. } => "ack",
            Message::Read { .. } => "read",
            Message::Value { .. } => "value",
            Message::Repair { .. } => "repair",
            Message::Handoff { .. } => "handoff",
            Message::Sync { .. } => "sync",
        }
    }

    fn travels_alone(message: &Message, _: Option<&Message>) -> bool {
        !matches!(message, Message::Write { .. } | Message::Read { .. })
    }

    fn makes_sense(world: &World<Self>, request: &Request) -> bool {
        request.via.is_none_or(|via| world.servers().any(|server| server.id == via && server.status != Status::Down))
    }

    fn timeout(world: &World<Self>, node: NodeId) -> &'static [Timer] {
        if node.is_client() {
            &[Timer::GiveUp]
        } else if Self::is_impatient(world, node) {
            TIMEOUTS
        } else {
            &[Timer::Handoff, Timer::Sync]
        }
    }

    fn is_impatient(world: &World<Self>, node: NodeId) -> bool {
        world.timers(node).any(|timer| matches!(timer, Timer::GiveUp | Timer::Timeout(_)))
    }

    fn timeout_words(world: &World<Self>, node: NodeId) -> Text {
        text!(if Self::is_impatient(world, node) { "quorum-store-board-give-up" } else { "quorum-store-board-sync" })
    }

    fn request_words(request: &Request, _: Option<NodeId>) -> Text {
        match (request.value.as_deref(), request.via) {
            (Some(value), None) => text!("quorum-store-board-set", value),
            (Some(value), Some(server)) => text!("quorum-store-board-set-at", value, server),
            (None, None) => text!("quorum-store-board-look"),
            (None, Some(server)) => text!("quorum-store-board-ask", server),
        }
    }

    fn wording(world: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let has_numbers = !conflicts::is_subject(world.config());
        let carrying = |id: &str, versions: &Versions| {
            (text!(id, value = value(versions)), number(versions).filter(|_| has_numbers))
        };
        let (words, era) = match message {
            Message::Write { version, .. } if version.timestamp.is_some() => {
                (text!("quorum-store-board-stamped", value = *version.value, stamp = version.number()), None)
            }
            Message::Request { version: Some(version), .. } | Message::Write { version, .. } => {
                carrying("quorum-store-board-store", &Versions::of(version))
            }
            Message::Repair { versions, .. } | Message::Handoff { versions, .. } => {
                carrying("quorum-store-board-store", versions)
            }
            Message::Request { .. } | Message::Read { .. } => (text!("quorum-store-board-your-copy"), None),
            Message::Value { versions, .. } | Message::Reply { result: Reply::Read { versions, .. }, .. } => {
                carrying("quorum-store-board-it-is", versions)
            }
            Message::Reply { result: Reply::Failed, .. } => (text!("quorum-store-board-error"), None),
            Message::Reply { .. } => (text!("quorum-store-board-done"), None),
            Message::Ack { .. } | Message::HandoffAck { .. } => (text!("quorum-store-letter-ack"), None),
            Message::Sync { .. } => (text!("quorum-store-letter-sync"), None),
        };
        Wording { formal: words.clone(), words, era, things: Vec::new() }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let is_about_conflicts = conflicts::is_subject(event.after.config());
        let remark = |happened: &TraceEvent<Self>| match happened {
            TraceEvent::Wrote { node, write: Write::Store { versions, .. }, .. } if !is_about_conflicts => {
                let words =
                    text!("quorum-store-board-says-stored", value = value(versions), number = number(versions)?);
                Some(Remark::says(*node, "store", words))
            }
            TraceEvent::Sent { from, message: Message::Value { versions, .. }, .. } => {
                Some(Remark::says(*from, "read", text!("quorum-store-board-says-mine", value = value(versions))))
            }
            TraceEvent::Sent { from, message: Message::Reply { call, result }, .. } => {
                reply(event, *from, *call, result)
            }
            _ if is_about_conflicts => conflicts::remark(event, happened),
            _ => None,
        };
        event.happened.iter().filter_map(remark).collect()
    }
}

/// Why a coordinator replies as it does.
fn reply(Event { before, .. }: &Event<'_, QuorumStore>, node: NodeId, call: Call, result: &Reply) -> Option<Remark> {
    let config = before.config();
    Some(match result {
        Reply::Written { .. } if config.w == 1 => Remark::says(node, "write", text!("quorum-store-board-says-at-once")),
        Reply::Written { .. } => Remark::says(node, "write", text!("quorum-store-board-says-saved", quorum = config.w)),
        Reply::Read { versions, .. } => {
            let (rule, id) = match config.r {
                1 => ("read", "quorum-store-board-says-alone"),
                _ if config.bugs.first_answer => ("compare", "quorum-store-board-says-first"),
                _ => ("compare", "quorum-store-board-says-newest"),
            };
            Remark::says(node, rule, text!(id, value = value(versions), quorum = config.r))
        }
        Reply::Failed => {
            let operation = table::server(before, node)?.operations.get(&call.client)?;
            let (count, quorum) = (operation.answers.len(), operation.quorum(config));
            let rule = if operation.version.is_some() { "write" } else { "read" };
            Remark::refuses(node, rule, text!("quorum-store-board-says-too-few", count, quorum))
        }
    })
}
