//! Multi-Paxos on the board: which letters wait, what they say, and what the servers say about them.

mod table;

use quorum_common::{
    client::{CommandResult, running},
    machine::Command,
};
use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{Kinds, NodeId, Protocol, Text, TraceEvent, World, text};

use super::{
    Message, MultiPaxos, Timer, Write,
    slots::{self, Message as Internal},
};
use table::{Cluster, dish, leads, number};

/// The notes that a server says aloud, each with its rule on the game's sheet and its words.
const SPOKEN: [(&str, &str, &str); 10] = [
    ("multi-paxos-leads", "ask", "multi-paxos-says-leads"),
    ("multi-paxos-proposes", "slots", "multi-paxos-says-proposes"),
    ("multi-paxos-accepts", "accept", "multi-paxos-says-accepts"),
    ("multi-paxos-adopts", "adopt", "multi-paxos-says-adopts"),
    ("multi-paxos-fills-gap", "fill", "multi-paxos-says-fills-gap"),
    ("multi-paxos-leaves-gap", "fill", "multi-paxos-says-leaves-gap"),
    ("multi-paxos-steps-down", "refused", "multi-paxos-says-steps-down"),
    ("multi-paxos-renumbers", "refused", "multi-paxos-says-renumbers"),
    ("multi-paxos-waits-for-gap", "execute", "multi-paxos-says-waits"),
    ("multi-paxos-executes", "execute", "multi-paxos-says-executes"),
];

impl Playable for MultiPaxos {
    const LETTERS: &'static [&'static str] =
        &["ask", "answer", "propose", "vote", "refusal", "news", "heartbeat", "progress", "request", "reply"];
    const OWN_VALUES: &'static [&'static str] = &["no-op"];
    const NEEDED_RULES: NeededRules = &[
        ("ask", &["never-prepares", "prepares-if-unsure", "reports-one-slot"]),
        ("refused", &["renumbers", "renumbers-and-moves"]),
        ("news", &["keeps-own-vote", "keeps-promised-vote"]),
        ("execute", &["skips-gaps"]),
        ("fill", &["ignores-reports", "needs-all-reports"]),
        ("report", &["one-ballot-variable", "hides-chosen"]),
        ("catch-up", &["never-resends", "never-catches-up"]),
        ("once", &["forgets-clients"]),
        ("save-round", &["forgets-own-ballot"]),
        ("promise", &["accept-does-not-promise"]),
        ("count", &["counts-old-promises"]),
    ];
    const IGNORES_WAITING_LETTERS: bool = true;
    const HIDES_BLOCKED_LETTERS: bool = true;

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Request(_) => "request",
            Message::Reply(_) => "reply",
            Message::Slots(Internal::Prepare { .. }) => "ask",
            Message::Slots(Internal::Promise { .. }) => "answer",
            Message::Slots(Internal::Accept { .. }) => "propose",
            Message::Slots(Internal::Accepted { .. }) => "vote",
            Message::Slots(Internal::Refuse { .. }) => "refusal",
            Message::Slots(Internal::Chosen { .. }) => "news",
            Message::Slots(Internal::Heartbeat { .. }) => "heartbeat",
            Message::Slots(Internal::Progress { .. }) => "progress",
        }
    }

    fn travels_alone(message: &Message, cause: Option<&Message>) -> bool {
        match Self::letter(message) {
            "ask" | "propose" => false,
            // Otherwise, it's a reply to a server that's behind.
            "news" => cause.map(Self::letter) != Some("vote"),
            _ => true,
        }
    }

    fn takers(world: &Cluster, _: NodeId, _: &Command) -> Vec<NodeId> {
        running(world).filter(|(.., replica)| replica.leads()).map(|(id, ..)| id).collect()
    }

    fn timeout(world: &Cluster, node: NodeId) -> &'static [Timer] {
        match () {
            () if node.is_client() => &[Timer::Retry],
            () if leads(world, node) => &[Timer::Slots(slots::Timer::Heartbeat)],
            () => &[Timer::Slots(slots::Timer::Election)],
        }
    }

    /// A follower is patient while a leader's heartbeats can reach it.
    fn is_impatient(world: &Cluster, node: NodeId) -> bool {
        let is_heard = |other| other != node && leads(world, other) && !world.is_cut(other, node);
        node.is_client() || leads(world, node) || !world.members().server_ids().any(is_heard)
    }

    fn timeout_words(world: &Cluster, node: NodeId) -> Text {
        text!(match () {
            () if node.is_client() => "multi-paxos-board-ask-again",
            () if leads(world, node) => "multi-paxos-board-send-heartbeat",
            () => "multi-paxos-board-take-over",
        })
    }

    fn request_words(request: &Command, server: Option<NodeId>) -> Text {
        let value = dish(request).map_or_else(|| request.to_string(), str::to_owned);
        match server {
            Some(server) => text!("multi-paxos-board-order-at", value, server),
            None => text!("multi-paxos-board-order", value),
        }
    }

    fn wording(world: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let (words, ballot, entries) = match message {
            Message::Request(call) => (Self::request_words(&call.command, None), None, Vec::new()),
            Message::Reply(reply) => {
                let is_done = matches!(reply.result, CommandResult::Done { .. });
                (text!(if is_done { "multi-paxos-board-done" } else { "multi-paxos-board-no" }), None, Vec::new())
            }
            Message::Slots(internal) => match internal {
                Internal::Prepare { ballot, .. } => (text!("multi-paxos-board-ask"), Some(*ballot), Vec::new()),
                Internal::Promise { ballot, accepted, .. } => {
                    (text!("multi-paxos-board-answer"), Some(*ballot), accepted.values().map(|it| &it.entry).collect())
                }
                Internal::Accept { slot, proposal } => {
                    let id =
                        if proposal.entry.0.is_some() { "multi-paxos-board-propose" } else { "multi-paxos-board-noop" };
                    (text!(id, slot), Some(proposal.ballot), vec![&proposal.entry])
                }
                Internal::Accepted { slot, ballot } => {
                    (text!("multi-paxos-board-vote", slot), Some(*ballot), Vec::new())
                }
                Internal::Chosen { chosen } => {
                    let slot = chosen.keys().next().copied().unwrap_or_default();
                    (text!("multi-paxos-board-news", slot), None, chosen.values().collect())
                }
                Internal::Refuse { promised } => (text!("multi-paxos-board-no"), Some(*promised), Vec::new()),
                Internal::Heartbeat { ballot, .. } => (text!("multi-paxos-board-heartbeat"), Some(*ballot), Vec::new()),
                Internal::Progress { first_open: slot, .. } => {
                    (text!("multi-paxos-board-progress", slot), None, Vec::new())
                }
            },
        };
        let things = entries.iter().filter_map(|entry| dish(&entry.0.as_ref()?.command)).map(str::to_owned).collect();
        let formal = text!("picture-value", value = Self::KINDS[message.kind()]);
        Wording { words, formal, era: ballot.map(|ballot| number(world, ballot)), things }
    }

    fn table(world: &Cluster, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn remarks(Event { before, after, happened }: &Event<'_, Self>) -> Vec<Remark> {
        let remark = |event: &TraceEvent<Self>| match event {
            TraceEvent::Noted { node, note } => {
                let (_, rule, id) = SPOKEN.iter().find(|(id, ..)| note.id == *id)?;
                Some(Remark::says(*node, rule, Text { args: note.args.clone(), ..Text::new(*id) }))
            }
            TraceEvent::Sent { from, message: Message::Slots(Internal::Promise { ballot, .. }), .. } => {
                Some(Remark::says(*from, "promise", text!("multi-paxos-says-promises", round = number(after, *ballot))))
            }
            TraceEvent::Sent { from, message: Message::Slots(Internal::Refuse { promised }), .. } => {
                let round = number(after, *promised);
                Some(Remark::refuses(*from, "promise", text!("multi-paxos-says-refuses", round)))
            }
            TraceEvent::Wrote { node, write: Write::Log(slots::Write::Learn(slot, _)), .. } => {
                let rule = if leads(before, *node) { "quorum" } else { "news" };
                Some(Remark::says(*node, rule, text!("multi-paxos-says-learns", slot)))
            }
            _ => None,
        };
        happened.iter().filter_map(remark).collect()
    }
}
