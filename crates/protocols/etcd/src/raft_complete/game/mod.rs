//! The complete Raft on the board: which letters wait, and when timers can expire.
//!
//! A leader's heartbeats are taken for granted, so a follower only times out once it can't hear its leader, and a
//! person doesn't while the leader works on their request. With an election timeout of a few ticks, the board has a
//! clock, and every timer runs on it.

mod remarks;
mod table;

use quorum_common::{
    client::{CommandResult, running},
    machine::Command,
};
use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{Bounds, Kinds, NodeId, Text, Timing, TraceEvent, World, text};
use quorum_raft::complete::{self, Change, Message as Internal, Timer::*};

use super::{Config, FollowerReads, Message, RaftComplete, Request, Store, Timer};

type Cluster = World<RaftComplete>;

fn server(world: &Cluster, node: NodeId) -> Option<&complete::Server<Store>> {
    Some(&world.node(node).state?.server()?.log)
}

fn term(world: &Cluster, node: NodeId) -> u64 {
    world.node(node).disk.log.raft.term
}

fn leads(world: &Cluster, node: NodeId) -> bool {
    server(world, node).is_some_and(|server| server.raft.leads())
}

/// Whether the heartbeats of the leader that a server knows can reach it.
fn hears_leader(world: &Cluster, node: NodeId) -> bool {
    let leader = server(world, node).and_then(|server| server.raft.leader(node));
    running(world).any(|(id, ..)| {
        Some(id) == leader
            && leads(world, id)
            && term(world, id) == term(world, node)
            && (id == node || !world.is_cut(id, node))
    })
}

/// Whether a quorum follows this leader, and can be reached.
fn has_quorum(world: &Cluster, leader: NodeId) -> bool {
    let follows = |id| term(world, id) == term(world, leader) && hears_leader(world, id);
    super::view::configuration(&world.node(leader)).is_some_and(|configuration| configuration.voters.agree(follows))
}

/// Whether the only leader has added an entry of this client's, which isn't committed yet.
fn is_being_served(world: &Cluster, client: NodeId) -> bool {
    let mut leaders = running(world).filter(|(.., server)| server.leads());
    let (Some((_, disk, leader)), None) = (leaders.next(), leaders.next()) else { return false };
    let own = disk.log.raft.log.after(leader.log.raft.commit_index).filter(|entry| entry.term == disk.log.raft.term);
    own.filter_map(|entry| entry.call.as_ref()).any(|call| call.client == client)
}

impl Playable for RaftComplete {
    const LETTERS: &'static [&'static str] =
        &["ask", "vote", "poll", "opinion", "copy", "heartbeat", "confirmation", "snapshot", "request", "reply"];
    /// It runs Raft's handlers, so its sheet also has to inherit all of Raft's rules.
    const NEEDED_RULES: NeededRules = &[
        ("reader", &["follower-reads", "idle-follower-reads"]),
        ("read", &["skips-confirmation", "reads-before-commit"]),
        ("repeat", &["executes-retries"]),
        (
            "snapshot",
            &[
                "snapshot-forgets-clients",
                "snapshot-forgets-voters",
                "snapshot-forgets-last-entry",
                "snapshot-in-two-writes",
            ],
        ),
        ("install", &["installs-any-snapshot", "snapshot-ends-log"]),
        ("catch-up", &["never-sends-snapshot"]),
        ("poll", &["prevote-reply-has-own-term"]),
        ("quit", &["one-follower-is-enough"]),
        ("voters", &["uses-applied-voters"]),
        ("change", &["changes-before-commit", "overlapping-changes", "waits-for-old-entries"]),
        ("joint", &["swaps-at-once"]),
        ("heartbeat", &["no-heartbeats"]),
        ("retry", &["never-retries", "reuses-numbers", "renumbers-retries", "sends-ahead"]),
        ("late-change", &["repeats-changes"]),
        ("leave", &["leaves-early"]),
    ];
    const REMEMBERED: &'static [&'static str] = &["linearizable", "stable-leader"];
    const IGNORES_WAITING_LETTERS: bool = true;
    const HIDES_BLOCKED_LETTERS: bool = true;

    fn timing(config: &Config) -> Timing {
        let clock = Timing::Bounded(Bounds { drift: Some(0), ..Bounds::default() });
        if config.has_few_ticks() { clock } else { Timing::Asynchronous }
    }

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Request(_) => "request",
            Message::Reply(_) => "reply",
            Message::Raft(Internal::RequestVote { .. } | Internal::TimeoutNow { .. }) => "ask",
            Message::Raft(Internal::Vote(_)) => "vote",
            Message::Raft(Internal::PreVote(_)) => "poll",
            Message::Raft(Internal::PreVoteReply(_)) => "opinion",
            Message::Raft(Internal::AppendEntries(append)) if append.entries.is_empty() => "heartbeat",
            Message::Raft(Internal::AppendEntries(_)) => "copy",
            Message::Raft(Internal::AppendResponse(_)) => "confirmation",
            Message::Raft(Internal::InstallSnapshot { .. }) => "snapshot",
        }
    }

    fn travels_alone(message: &Message, cause: Option<&Message>) -> bool {
        match Self::letter(message) {
            "ask" | "snapshot" => false,
            // The search for the matching entry is one exchange.
            "copy" => cause.map(Self::letter) == Some("confirmation"),
            _ => true,
        }
    }

    fn takers(world: &Cluster, _: NodeId, request: &Request) -> Vec<NodeId> {
        let is_read = matches!(request, Request::Store(command) if command.is_read());
        let takes = |id: &NodeId| leads(world, *id) || is_read && world.config().follower_reads != FollowerReads::Never;
        running(world).map(|(id, ..)| id).filter(takes).collect()
    }

    /// Without a clock, a promise or a lease ends as soon as no heartbeat can renew it.
    fn due_timer(world: &Cluster, node: NodeId) -> Option<Timer> {
        let is_due = |timer: &&Timer| match (timer, world.ticks_left(node, timer)) {
            (_, Some(left)) => left == 0,
            (Timer::Raft(LeaderLease), None) => !hears_leader(world, node),
            (Timer::Raft(ReadLease), None) => !has_quorum(world, node),
            _ => false,
        };
        world.timers(node).find(is_due).copied()
    }

    fn timeout(world: &Cluster, node: NodeId) -> &'static [Timer] {
        match () {
            () if node.is_client() && is_being_served(world, node) => &[],
            () if node.is_client() => &[Timer::Retry],
            () if leads(world, node) => &[Timer::Raft(Quorum), Timer::Raft(Heartbeat)],
            () if hears_leader(world, node) => &[],
            () => &[Timer::Raft(Election)],
        }
    }

    fn is_impatient(world: &Cluster, node: NodeId) -> bool {
        if world.config().has_few_ticks() || !leads(world, node) {
            return !world.config().has_few_ticks();
        }
        // Heartbeats are left out if no server would learn anything from them.
        let progress = |id| {
            let committed = server(world, id).map(|server| server.raft.commit_index);
            (term(world, id), world.node(id).disk.log.raft.log.end(), committed)
        };
        running(world).any(|(id, ..)| id != node && !world.is_cut(node, id) && progress(id) != progress(node))
            || world.config().log.check_quorum && !has_quorum(world, node)
    }

    fn timeout_words(world: &Cluster, node: NodeId) -> Text {
        text!(match () {
            () if node.is_client() => "raft-complete-board-ask-again",
            () if leads(world, node) => "raft-complete-board-send-heartbeat",
            () => "raft-complete-board-time-out",
        })
    }

    fn request_words(request: &Request, server: Option<NodeId>) -> Text {
        let Some(server) = server else { return text!("raft-complete-board-no-taker") };
        match request {
            Request::Store(Command::Get { .. }) => text!("raft-complete-board-ask-server", server),
            _ => text!("raft-complete-board-request-at", request = request_words(request), server),
        }
    }

    fn wording(_: &Cluster, _: NodeId, message: &Message) -> Wording {
        let answer = |is_yes| text!(if is_yes { "raft-complete-board-yes" } else { "raft-complete-board-no" });
        let (words, term) = match message {
            Message::Request(call) => {
                let (request, number) = (request_words(&call.command), call.serial.number);
                (text!("raft-complete-board-numbered", request, number), None)
            }
            Message::Reply(reply) => (answer(matches!(reply.result, CommandResult::Done { .. })), None),
            Message::Raft(Internal::RequestVote { request, .. }) => {
                (text!("raft-complete-board-ask"), Some(request.term))
            }
            Message::Raft(Internal::PreVote(_)) => (text!("raft-complete-letter-pre-vote"), None),
            Message::Raft(Internal::Vote(vote) | Internal::PreVoteReply(vote)) => (answer(vote.granted), None),
            Message::Raft(Internal::AppendEntries(append)) if append.entries.is_empty() => {
                (text!("raft-complete-board-heartbeat"), Some(append.term))
            }
            Message::Raft(Internal::AppendEntries(append)) => {
                (text!("raft-complete-board-copy", index = append.prev_log_index + 1), Some(append.term))
            }
            Message::Raft(Internal::AppendResponse(it)) => (text!("raft-complete-board-confirmation"), Some(it.term)),
            Message::Raft(Internal::InstallSnapshot { term, snapshot }) => {
                (text!("raft-complete-board-install", index = snapshot.index), Some(*term))
            }
            Message::Raft(Internal::TimeoutNow { term }) => (text!("raft-complete-letter-timeout-now"), Some(*term)),
        };
        let formal = text!("picture-value", value = <Self as quorum_kernel::Protocol>::KINDS[message.kind()]);
        Wording { words, formal, era: term.map(|term| term as u32), things: Vec::new() }
    }

    fn table(world: &Cluster, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        event.happened.iter().filter_map(|happened| remarks::about(event, happened)).collect()
    }
}

fn request_words(request: &Request) -> Text {
    match request {
        Request::Store(Command::Get { .. }) => text!("raft-complete-board-get"),
        Request::Store(Command::Put { value, .. }) => text!("raft-complete-board-put", value = **value),
        Request::Store(Command::Append { .. }) => text!("raft-complete-board-buy"),
        Request::Change(Change::Add { server }) => text!("raft-complete-board-add", server),
        Request::Change(Change::Remove { server }) => text!("raft-complete-board-remove", server),
        Request::Change(Change::Replace { old, new }) => text!("raft-complete-board-replace", old, new),
        other => text!("picture-value", value = other.to_string()),
    }
}
