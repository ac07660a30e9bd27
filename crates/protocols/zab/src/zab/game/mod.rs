//! Zab on the board: what happens by itself, and what the letters say. Every letter travels alone unless a level holds it
//! back, so an election takes no moves. The learner decides which servers are there for it.

pub mod election;
mod remarks;
mod table;

use quorum_common::{client::running, machine::Command};
use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{Effect, Kinds, NodeId, Protocol, Text, TraceEvent, World, text};

use super::{LeaderPhase, Message, Role, State, Sync, Timer, Txn, Write, Zab, spec::explain};
use election::Election;
use table::{amount, balance, era, server, thing};

impl Playable for Zab {
    const LETTERS: &'static [&'static str] = &[
        "vote", "follow", "epoch", "promise", "changes", "history", "start", "proposal", "ack", "commit", "ping",
        "pong", "request", "reply",
    ];
    const NEEDED_RULES: NeededRules = &[
        ("primary", &["skips-synchronization"]),
        ("history", &["no-epochs", "merges-slots", "keeps-leftovers"]),
        ("recent", &["ignores-epoch", "compares-promises", "epoch-before-history"]),
        ("epoch", &["no-promise", "epoch-has-id", "epoch-not-forced"]),
        ("compare", &["never-steps-down"]),
        ("serve", &["active-too-early", "acks-before-saving"]),
        ("commit", &["commits-alone", "commits-at-timeout"]),
        ("vote", &["id-first", "never-repeats-vote"]),
        ("promise", &["counts-repeated-promise"]),
        ("follow", &["delivers-proposals", "acks-unsaved-proposals"]),
        ("connection", &["winner-waits-forever", "follower-waits-forever"]),
    ];

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Notification(_) => "vote",
            Message::FollowerInfo { .. } => "follow",
            Message::LeaderInfo { .. } => "epoch",
            Message::AckEpoch { .. } => "promise",
            Message::Sync(_) => "changes",
            Message::NewLeader { .. } => "history",
            Message::UpToDate { .. } => "start",
            Message::Proposal(_) => "proposal",
            Message::Ack { .. } => "ack",
            Message::Commit { .. } => "commit",
            Message::Ping => "ping",
            Message::Pong => "pong",
            Message::Request(_) => "request",
            Message::Reply(_) => "reply",
        }
    }

    fn travels_alone(_: &Message, _: Option<&Message>) -> bool {
        true
    }

    fn takers(world: &World<Self>, _: NodeId, _: &Self::Request) -> Vec<NodeId> {
        running(world).map(|(id, ..)| id).filter(|id| is_primary(world, *id)).collect()
    }

    /// The store takes any command, so the board does the bank's part: a payment needs a history that covers it.
    fn makes_sense(world: &World<Self>, command: &Command) -> bool {
        let Some(price) = amount(command).filter(|amount| *amount < 0) else { return true };
        explain::primary(world)
            .is_none_or(|(_, primary)| balance(world.node(primary).disk.history.iter()).saturating_add(price) >= 0)
    }

    fn due_timer(world: &World<Self>, node: NodeId) -> Option<Timer> {
        Election { world, server, decide: Timer::Decide, quorum: world.config().quorum() }.due_timer(node)
    }

    fn step_words(effect: &Effect<Self>) -> Option<(String, Text)> {
        let (word, step) = match effect {
            Effect::Write { write: Write::AcceptedEpoch(epoch), .. } => {
                ("promise", text!("zab-board-step-promise", epoch))
            }
            Effect::Write { write: Write::CurrentEpoch(epoch), .. } => ("epoch", text!("zab-board-step-epoch", epoch)),
            Effect::Write { write: Write::History { .. } | Write::Snapshot { .. }, .. } => {
                ("history", text!("zab-board-step-history"))
            }
            Effect::Send { to, message: Message::AckEpoch { .. } | Message::Ack { .. } } => {
                ("answer", text!("zab-board-step-answer", leader = *to))
            }
            _ => return None,
        };
        Some((word.to_owned(), step))
    }

    fn timeout(world: &World<Self>, node: NodeId) -> &'static [Timer] {
        if is_primary(world, node) { &[Timer::Ping] } else { &[Timer::Retry, Timer::Patience] }
    }

    fn is_impatient(world: &World<Self>, node: NodeId) -> bool {
        match world.node(node).state {
            // Asking a primary that already has the request would only add a row.
            Some(State::Client(client)) => client.call().is_some_and(|call| {
                let has_it = |primary| world.node(primary).disk.history.iter().any(|txn| *txn.call == *call);
                let is_pending = |primary| server(world, primary).is_some_and(|it| it.machine.answer(call).is_none());
                explain::primary(world).is_some_and(|(_, primary)| !(has_it(primary) && is_pending(primary)))
            }),
            Some(State::Server(own)) => match &own.role {
                Role::Following(following) => world.is_cut(following.leader, node),
                Role::Leading(leading) => {
                    let is_open = own.delivered < world.node(node).disk.history.length();
                    leading.phase == LeaderPhase::NewEpoch || is_open && world.config().cases.majority[1] == Some(true)
                }
                Role::Looking(_) => false,
            },
            None => false,
        }
    }

    fn timeout_words(world: &World<Self>, node: NodeId) -> Text {
        match server(world, node) {
            None => text!("zab-board-ask-again"),
            Some(_) if is_primary(world, node) => text!("zab-board-wait"),
            Some(_) => text!("zab-board-time-out"),
        }
    }

    fn request_words(command: &Command, _: Option<NodeId>) -> Text {
        match amount(command) {
            Some(..0) => text!("zab-board-buy", thing = thing(command)),
            _ => text!("zab-board-send", thing = thing(command)),
        }
    }

    fn wording(world: &World<Self>, from: NodeId, message: &Message) -> Wording {
        let name = |txn: &Txn| thing(&txn.call.command);
        let (words, epoch) = match message {
            Message::Notification(it) => (text!("zab-board-letter-vote", leader = it.vote.leader), 0),
            Message::FollowerInfo { .. } => (text!("zab-board-letter-follow"), 0),
            Message::LeaderInfo { epoch: 0 } => (text!("zab-board-letter-ask"), 0),
            Message::LeaderInfo { epoch } => (text!("zab-board-letter-epoch"), *epoch),
            Message::AckEpoch { .. } => (text!("zab-board-letter-promise"), 0),
            Message::Sync(_) => (text!("zab-board-letter-changes"), 0),
            Message::NewLeader { epoch } => (text!("zab-board-letter-history"), *epoch),
            Message::UpToDate { .. } => (text!("zab-board-letter-start"), 0),
            Message::Proposal(txn) => (text!("zab-board-letter-proposal", thing = name(txn)), txn.zxid.epoch),
            Message::Ack { zxid } => (text!("zab-board-letter-ack"), zxid.epoch),
            Message::Commit { zxid } => (text!("zab-board-letter-commit"), zxid.epoch),
            Message::Ping | Message::Pong => (text!("zab-board-letter-alive"), 0),
            Message::Request(call) => (Self::request_words(&call.command, None), 0),
            Message::Reply(_) => (text!("zab-board-letter-reply"), 0),
        };
        let things = match message {
            Message::Proposal(txn) => vec![name(txn)],
            Message::Sync(Sync::Diff { txns } | Sync::Trunc { txns, .. } | Sync::Snap { txns, .. }) => {
                txns.iter().map(name).collect()
            }
            Message::NewLeader { epoch } => {
                let history = world.node(from).disk.history.iter();
                history.filter(|txn| txn.zxid.epoch < *epoch || *epoch == 0).map(name).collect()
            }
            _ => Vec::new(),
        };
        Wording { words, formal: text!("picture-value", value = Self::KINDS[message.kind()]), era: era(epoch), things }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        remarks::about(event)
    }
}

fn is_primary(world: &World<Zab>, node: NodeId) -> bool {
    server(world, node).is_some_and(|server| server.leader(node) == Some(node))
}
