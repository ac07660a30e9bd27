//! Raft on the board: which letters wait, what they say, and what the servers say about them.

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

use super::{AppendEntries, Appended, Message, Note, Raft, Role, Server, Term, Timer};
use table::server;

impl Playable for Raft {
    const LETTERS: &'static [&'static str] = &["ask", "vote", "copy", "confirmation", "request", "reply"];
    const NEEDED_RULES: NeededRules = &[
        ("place", &["no-leader", "no-leader-replaces", "no-leader-refuses"]),
        ("elect", &["no-election", "votes-twice", "forgets-vote"]),
        ("late", &["counts-old-votes", "counts-old-confirmations"]),
        ("timer", &["times-out-once", "fixed-timeout"]),
        ("count", &["counts-half", "counts-repeated-votes"]),
        ("save", &["sends-before-write"]),
        ("stale", &["obeys-old-leader", "obeys-until-new-leader"]),
        ("previous", &["checks-index-only", "checks-length-only"]),
        ("conflict", &["deletes-later-entries"]),
        ("heartbeat", &["trusts-heartbeats", "never-resends"]),
        ("log", &["no-log-check", "longest-log", "last-term-only"]),
        ("commit", &["commits-old-term"]),
        ("confirm", &["counts-sent-entries"]),
        ("learn", &["commits-unchecked"]),
        ("no-op", &["leader-overwrites"]),
        ("apply", &["applies-uncommitted"]),
        ("read", &["skips-confirmation", "reads-before-commit", "counts-late-answers"]),
        ("lease", &["lease-ignores-drift"]),
    ];
    const IGNORES_WAITING_LETTERS: bool = true;

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::RequestVote(_) => "ask",
            Message::Vote(_) => "vote",
            Message::AppendEntries(_) => "copy",
            Message::AppendResponse(_) => "confirmation",
            Message::Request(_) => "request",
            Message::Reply(_) => "reply",
        }
    }

    fn travels_alone(message: &Message, cause: Option<&Message>) -> bool {
        match message {
            Message::RequestVote(_) => false,
            // The search for the matching entry is one exchange.
            Message::AppendEntries(_) => matches!(cause, Some(Message::AppendResponse(_))),
            _ => true,
        }
    }

    fn takers(world: &World<Self>, _: NodeId, _: &Self::Request) -> Vec<NodeId> {
        let has_no_leader = world.config().bugs.no_leader.is_some();
        running(world).filter(|(.., server)| has_no_leader || server.leads()).map(|(id, ..)| id).collect()
    }

    fn timeout(_: &World<Self>, _: NodeId) -> &'static [Timer] {
        // A server that wins at once starts its heartbeat timer, which mustn't expire in the same move.
        &[Timer::Retry, Timer::Heartbeat, Timer::Election]
    }

    fn is_impatient(world: &World<Self>, node: NodeId) -> bool {
        let Some(own) = server(world, node) else { return world.timers(node).next().is_some() };
        let own_disk = world.node(node).disk;
        let mut peers = running(world).filter(|(id, ..)| *id != node && !world.is_cut(*id, node));
        let Role::Leader(leader) = &own.role else {
            return !peers.any(|(_, disk, peer)| peer.leads() && disk.term >= own_disk.term);
        };
        // Heartbeats are left out if neither side would learn anything from them.
        let is_unconfirmed =
            |id| leader.progress().any(|(other, it)| other == id && it.match_index < own_disk.log.last_index());
        peers.any(|(id, disk, peer)| {
            disk.term != own_disk.term
                || disk.log != own_disk.log
                || peer.commit_index < own.commit_index
                || is_unconfirmed(id)
        })
    }

    fn timeout_words(world: &World<Self>, node: NodeId) -> Text {
        match server(world, node) {
            None => text!("raft-board-ask-again"),
            Some(server) if server.leads() => text!("raft-board-send-heartbeat"),
            Some(_) => text!("raft-board-time-out"),
        }
    }

    fn request_words(_: &Command, server: Option<NodeId>) -> Text {
        server.map_or(text!("raft-board-no-taker"), |server| text!("raft-board-book", server))
    }

    fn wording(world: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let (words, term) = match message {
            Message::RequestVote(request) => {
                (text!("raft-board-ask", length = request.last.index, last = request.last.term), Some(request.term))
            }
            Message::Vote(vote) => {
                (text!(if vote.granted { "raft-board-yes" } else { "raft-board-no" }), Some(vote.term))
            }
            Message::AppendEntries(append) if append.entries.is_empty() => {
                (text!("raft-board-heartbeat"), Some(append.term))
            }
            Message::AppendEntries(append) => {
                (text!("raft-board-copy", seat = append.prev_log_index + 1), Some(append.term))
            }
            Message::AppendResponse(it) => (
                text!(if it.outcome.is_success() { "raft-board-confirmation" } else { "raft-board-no" }),
                Some(it.term),
            ),
            Message::Request(_) => (text!("raft-board-request"), None),
            Message::Reply(reply) => (
                text!(if matches!(reply.result, CommandResult::Done { .. }) {
                    "raft-board-ticket"
                } else {
                    "raft-board-no"
                }),
                None,
            ),
        };
        let mut things = Vec::new();
        if let Message::AppendEntries(append) = message {
            things.extend(append.entries.iter().filter_map(|entry| Some(entry.call.as_ref()?.client.to_string())));
        }
        let era = term.filter(|_| world.config().shows_terms()).map(|term| term as u32);
        Wording { words, formal: text!("picture-value", value = Self::KINDS[message.kind()]), era, things }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn details(world: &World<Self>) -> Vec<(NodeId, Text)> {
        let mut details = Vec::from_iter(
            running(world).map(|(id, _, server)| (id, text!("raft-board-commit-index", index = server.commit_index))),
        );
        // As in the paper's figures, the newest leader's variables are at the server that they're about.
        let newest = running(world).filter(|(.., server)| server.leads()).max_by_key(|(_, disk, _)| disk.term);
        if let Some((own, _, Server { role: Role::Leader(leader), .. })) = newest {
            for (id, progress) in leader.progress().filter(|(id, _)| *id != own) {
                details.push((id, text!("raft-board-match-index", index = progress.match_index)));
                details.push((id, text!("raft-board-next-index", index = progress.next_index)));
            }
        }
        details
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let mut remarks = Vec::new();
        for happened in event.happened {
            remarks.extend(match happened {
                TraceEvent::Delivered { from, to, message } => reaction(event, *from, *to, message),
                TraceEvent::Noted { node, note } => comment(event, *node, note),
                TraceEvent::Booted(node) => restart(event, *node),
                _ => None,
            });
        }
        remarks
    }
}

/// What a server says about a message that it has got.
fn reaction(event: &Event<'_, Raft>, from: NodeId, node: NodeId, message: &Message) -> Option<Remark> {
    let answer = event.happened.iter().find_map(|happened| match happened {
        TraceEvent::Sent { to, message, .. } if *to == from => Some(message),
        _ => None,
    });
    let disk = event.after.node(node).disk;
    let outdated = |old: Term| Remark::refuses(node, "stale", text!("raft-board-outdated", old, term = disk.term));
    match (message, answer) {
        (Message::RequestVote(request), Some(Message::Vote(vote)))
            if vote.granted
                && let Some(own) = disk.log.term_at(disk.log.last_index())
                && (1..request.last.term).contains(&own) =>
        {
            let words = text!("raft-board-votes-for-newer", candidate = from, term = request.last.term, own);
            Some(Remark::says(node, "log", words))
        }
        (_, Some(Message::Vote(vote))) if vote.granted => {
            Some(Remark::says(node, "elect", text!("raft-board-votes", candidate = from)))
        }
        (Message::RequestVote(request), _) if request.term < disk.term => Some(outdated(request.term)),
        // If the reason is the log, there's a note.
        (Message::RequestVote(_), _) => {
            let candidate = disk.voted_for.filter(|candidate| *candidate != from)?;
            let id = if candidate == node { "raft-board-has-voted-self" } else { "raft-board-has-voted" };
            Some(Remark::refuses(node, "elect", text!(id, candidate, term = disk.term)))
        }
        (Message::AppendEntries(append), Some(Message::AppendResponse(response))) => Some(match response.outcome {
            Appended::OldTerm => outdated(append.term),
            Appended::Conflict { prev_log_index, .. } => mismatch(event, node, prev_log_index),
            Appended::Upto { .. } => copied(event, node, append),
        }),
        (Message::AppendResponse(response), _) if response.outcome.is_success() => uncounted(event, node),
        _ => None,
    }
}

fn mismatch(event: &Event<'_, Raft>, node: NodeId, previous: u64) -> Remark {
    let (config, log) = (event.after.config(), &event.after.node(node).disk.log);
    if config.bugs.no_leader.is_some() {
        return Remark::refuses(node, "place", text!("raft-board-taken", seat = previous + 1));
    }
    let id = if log.last_index() < previous { "raft-board-lacks" } else { "raft-board-differs" };
    // The leader goes back within the same move, so the learner doesn't have to do anything about it.
    Remark::says(node, "previous", text!(id, seat = previous))
}

fn copied(Event { before, after, .. }: &Event<'_, Raft>, node: NodeId, append: &AppendEntries) -> Remark {
    let (old, new) = (&before.node(node).disk.log, &after.node(node).disk.log);
    let committed = |world| server(world, node).map_or(0, |server| server.commit_index);
    let replaced = (1..=old.last_index()).find(|index| old.get(*index) != new.get(*index));
    let words = match replaced {
        Some(seat) => text!("raft-board-replaces", seat),
        None if old != new => text!("raft-board-copies", seat = new.last_index()),
        None if committed(before) < committed(after) => text!("raft-board-hears-commit", seat = committed(after)),
        None => text!("raft-board-follows"),
    };
    let rule = match () {
        () if after.config().bugs.no_leader.is_some() => "place",
        () if append.term < after.node(node).disk.term => "stale",
        () => "previous",
    };
    Remark::says(node, rule, words)
}

/// A leader explains why it doesn't commit an entry that a majority has (§5.4.2).
fn uncounted(Event { after, .. }: &Event<'_, Raft>, node: NodeId) -> Option<Remark> {
    let (server, disk) = (server(after, node)?, after.node(node).disk);
    let Role::Leader(leader) = &server.role else { return None };
    let seat = leader.on_majority(after.config().majority());
    let old = disk.log.term_at(seat).filter(|term| seat > server.commit_index && *term < disk.term)?;
    Some(Remark::refuses(node, "commit", text!("raft-board-too-old", seat, old)))
}

fn comment(Event { before, after, happened }: &Event<'_, Raft>, node: NodeId, note: &Note) -> Option<Remark> {
    let is_shorter = |event: &TraceEvent<Raft>| matches!(event, TraceEvent::Delivered { message: Message::RequestVote(it), .. } if it.last.index < after.node(node).disk.log.last_index());
    Some(match note {
        Note::BecameLeader { .. } if !after.config().shows_terms() => {
            Remark::says(node, "elect", text!("raft-board-takes-over"))
        }
        Note::BecameLeader { term, .. } => Remark::says(node, "elect", text!("raft-board-wins", term)),
        Note::SteppedDown { .. } if server(before, node)?.leads() => {
            Remark::says(node, "stale", text!("raft-board-steps-down"))
        }
        Note::RefusedVote { later_term: Some(term), .. } => {
            Remark::refuses(node, "log", text!("raft-board-is-newer", term))
        }
        Note::RefusedVote { .. } if happened.iter().any(is_shorter) => {
            Remark::refuses(node, "log", text!("raft-board-is-longer"))
        }
        Note::RefusedVote { .. } => Remark::refuses(node, "log", text!("raft-board-is-refused")),
        Note::Committed { index, .. }
            if let disk = after.node(node).disk
                && let Some(old) = disk.log.term_at(*index).filter(|term| *term < disk.term) =>
        {
            Remark::says(node, "commit", text!("raft-board-commits-old", seat = index, old))
        }
        Note::Committed { index, .. } => Remark::says(node, "commit", text!("raft-board-commits", seat = index)),
        _ => return None,
    })
}

fn restart(Event { before, after, .. }: &Event<'_, Raft>, node: NodeId) -> Option<Remark> {
    let has_forgotten = before.node(node).disk.voted_for.is_some() && after.node(node).disk.voted_for.is_none();
    has_forgotten.then(|| Remark::says(node, "elect", text!("raft-board-forgets")))
}
