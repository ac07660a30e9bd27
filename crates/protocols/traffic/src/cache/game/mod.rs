//! The cache on the board: what its letters say, and what the nodes say about them. Queries take no moves there.

mod chats;
mod table;

use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{NodeId, Text, TraceEvent, World, text};

use super::{CACHE, Cache, DATABASE, Message, Request, Timer, Write, spec::entries};
use crate::users;

impl Playable for Cache {
    const LETTERS: &'static [&'static str] =
        &["get", "hit", "miss", "wait", "set", "read", "row", "write", "written", "busy", "delete", "deleted"];
    const NEEDED_RULES: NeededRules = &[
        ("set", &["no-leases", "reuses-tokens"]),
        ("commit", &["deletes-before-commit"]),
        ("resend", &["deletes-once", "forgets-deletions"]),
        ("match", &["trusts-reply-order", "drops-unread"]),
        ("load", &["never-says-wait", "deletes-on-error"]),
    ];
    const IGNORES_WAITING_LETTERS: bool = true;
    const PERSON_TIMES_OUT: &'static str = "cache-board-did-stop-waiting";

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Get { .. } => "get",
            Message::Hit { .. } => "hit",
            Message::Miss { .. } => "miss",
            Message::Wait { .. } => "wait",
            Message::Set { .. } => "set",
            Message::Read { .. } => "read",
            Message::Row { .. } => "row",
            Message::Write { .. } => "write",
            Message::Written { .. } => "written",
            Message::Busy { .. } => "busy",
            Message::Delete { .. } => "delete",
            Message::Deleted { .. } => "deleted",
        }
    }

    fn travels_alone(_: &Message, _: Option<&Message>) -> bool {
        true
    }

    fn request_on(request: &Request) -> Option<(NodeId, Text)> {
        let Request::Get { key } = request else { return None };
        chats::owner(key).map(|person| (person, text!("cache-board-did-open", person)))
    }

    fn due_timer(world: &World<Self>, node: NodeId) -> Option<Timer> {
        let is_due = |timer: &&Timer| match timer {
            Timer::Work | Timer::Users(users::Timer::Backoff(_)) => true,
            // A visit that was told to wait only asks again once it would get another answer.
            Timer::Poll(number) => {
                let open = users::at(world, node).and_then(|users| users.open.get(number));
                open.zip(entries(world)).is_some_and(|(open, cache)| !cache.leases.contains_key(&open.visit.key))
            }
            _ => false,
        };
        world.timers(node).find(is_due).cloned()
    }

    fn timeout(world: &World<Self>, node: NodeId) -> &'static [Timer] {
        if node.is_client() { chats::timeout(world, node) } else { const { &[Timer::Resend] } }
    }

    fn is_impatient(world: &World<Self>, node: NodeId) -> bool {
        world.timers(node).any(|timer| *timer == Timer::Resend)
    }

    fn timeout_words(world: &World<Self>, node: NodeId) -> Text {
        match users::at(world, node) {
            Some(users) if users.dials.retries > 0 => text!("cache-board-time-out"),
            Some(_) => text!("cache-board-give-up"),
            None => text!("cache-board-resend"),
        }
    }

    fn request_words(request: &Request, _: Option<NodeId>) -> Text {
        match request {
            Request::Get { key } if chats::owner(key).is_some() => text!("cache-board-open-chat"),
            Request::Get { .. } => text!("cache-board-look"),
            Request::Put { value, .. } => text!("cache-board-charge", value = &**value),
            Request::Control(_) => text!("picture-value", value = request.to_string()),
        }
    }

    fn wording(world: &World<Self>, _: NodeId, message: &Message) -> Wording {
        if let Some(wording) = chats::wording(world, message) {
            return wording;
        }
        let (words, key) = match message {
            Message::Get { key, .. } | Message::Read { key, .. } => (text!("cache-board-ask"), Some(key)),
            Message::Hit { row, .. } | Message::Row { row, .. } => {
                (text!("cache-board-answer", value = &*row.value), Some(&row.key))
            }
            Message::Miss { .. } => (text!("cache-look-miss"), None),
            Message::Wait { .. } => (text!("cache-look-wait"), None),
            Message::Set { row, .. } => (text!("cache-board-set", value = &*row.value), Some(&row.key)),
            Message::Write { key, value, .. } => (text!("cache-board-write", value = &**value), Some(key)),
            Message::Written { .. } => (text!("cache-board-written"), None),
            Message::Busy { .. } => (text!("cache-look-busy"), None),
            Message::Delete { .. } => (text!("cache-board-delete"), None),
            Message::Deleted { .. } => (text!("cache-board-deleted"), None),
        };
        let era = match message {
            Message::Miss { token, .. } | Message::Set { token, .. } => table::lease(world, *token),
            _ => None,
        };
        Wording {
            words,
            formal: text!(
                "picture-value",
                value = <Self as quorum_kernel::Protocol>::KINDS[quorum_kernel::Kinds::kind(message)]
            ),
            era,
            things: key.map(ToString::to_string).into_iter().collect(),
        }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        chats::website(world).map_or_else(|| table::draw(world, past), |website| chats::draw(world, past, website))
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let happened = event.happened.iter();
        match chats::website(event.after) {
            Some(website) => happened.filter_map(|happened| chats::remark(event, happened, website)).collect(),
            None => happened.filter_map(|happened| remark(event, happened)).collect(),
        }
    }
}

fn remark(Event { before, after, .. }: &Event<'_, Cache>, happened: &TraceEvent<Cache>) -> Option<Remark> {
    let bugs = after.config().bugs;
    Some(match happened {
        TraceEvent::Sent { message: Message::Hit { row, .. }, .. } => {
            Remark::says(CACHE, "read", text!("cache-board-says-hit", value = &*row.value))
        }
        TraceEvent::Sent { to, message: Message::Miss { token, .. }, .. } => match table::lease(after, *token) {
            Some(lease) => Remark::says(CACHE, "set", text!("cache-board-says-lease", person = *to, lease)),
            None => Remark::says(CACHE, "read", text!("cache-board-says-miss")),
        },
        TraceEvent::Sent { to, message: Message::Wait { .. }, .. } => {
            Remark::refuses(CACHE, "set", text!("cache-board-says-wait", person = *to))
        }
        TraceEvent::Sent { message: Message::Row { row, .. }, .. } => {
            Remark::says(DATABASE, "read", text!("cache-board-says-row", value = &*row.value))
        }
        TraceEvent::Delivered { message: Message::Set { token, row }, .. } => {
            let value = &*row.value;
            match table::lease(after, *token) {
                None => Remark::says(CACHE, "set", text!("cache-board-says-stored", value)),
                Some(lease) if entries(before)?.leases.get(&row.key) == Some(token) => {
                    Remark::says(CACHE, "set", text!("cache-board-says-valid", lease, value))
                }
                Some(lease) => Remark::refuses(CACHE, "set", text!("cache-board-says-invalid", lease, value)),
            }
        }
        TraceEvent::Delivered { message: Message::Delete { key, .. }, .. } => {
            let cache = entries(before)?;
            match (cache.leases.get(key), cache.rows.get(key)) {
                (Some(token), _) => {
                    Remark::says(CACHE, "set", text!("cache-board-says-canceled", lease = token.serial()))
                }
                (_, Some(row)) => Remark::says(CACHE, "commit", text!("cache-board-says-deleted", value = &*row.value)),
                (None, None) => Remark::says(CACHE, "commit", text!("cache-board-says-nothing")),
            }
        }
        TraceEvent::Delivered { message: Message::Write { value, .. }, .. } if bugs.deletes_before_commit => {
            Remark::says(DATABASE, "commit", text!("cache-board-says-later", value = &**value))
        }
        TraceEvent::Wrote { write: Write::Commit { row, needs_deletion }, .. } => {
            let value = &*row.value;
            let words = if *needs_deletion {
                text!("cache-board-says-saved", value)
            } else {
                text!("cache-board-says-saved-last", value)
            };
            Remark::says(DATABASE, "commit", words)
        }
        TraceEvent::Fired { timer: Timer::Resend, .. } => {
            Remark::says(DATABASE, "commit", text!("cache-board-says-again"))
        }
        TraceEvent::Booted(CACHE) => {
            let lease = entries(after)?.next_serial();
            Remark::says(CACHE, "restart", text!("cache-board-says-back", lease))
        }
        _ => return None,
    })
}
