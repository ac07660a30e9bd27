//! Finds the leaders and candidates in a world, and explains why a property is true.

use quorum_common::client::running;
use quorum_kernel::{Arg, NodeId, Status, Text, World, text};

use crate::raft::{Candidate, Entry, Ghost, Raft, Role, Term};

/// All running leaders, with their terms.
fn leaders(world: &World<Raft>) -> impl Iterator<Item = (Term, NodeId)> {
    running(world).filter(|(_, _, server)| server.leads()).map(|(id, disk, _)| (disk.term, id))
}

/// The running leader with the newest term.
pub fn newest_leader(world: &World<Raft>) -> Option<(Term, NodeId)> {
    leaders(world).max()
}

/// The running leader that a majority of the servers can follow: they run, and aren't in a newer term.
///
/// A minority in a newer term doesn't count. An isolated server keeps starting elections that it can't win.
pub fn live_leader_of(world: &World<Raft>) -> Option<(Term, NodeId)> {
    let can_follow = |led: Term| running(world).filter(|(_, disk, _)| disk.term <= led).count();
    leaders(world).filter(|(led, _)| can_follow(*led) >= world.config().majority()).max()
}

/// All running candidates, with their terms.
pub fn candidates(world: &World<Raft>) -> impl Iterator<Item = (Term, NodeId, &Candidate)> {
    running(world).filter_map(|(id, disk, server)| match &server.role {
        Role::Candidate(candidate) => Some((disk.term, id, candidate)),
        _ => None,
    })
}

/// Describes an entry: “put x 1” from term 2.
pub fn entry(Entry { term, call }: &Entry) -> Text {
    match call {
        Some(call) => text!("raft-entry", command = call.command, term),
        None => text!("raft-entry-noop", term),
    }
}

/// The maximum number of terms in one text.
const TERMS_NAMED: Term = 3;

pub fn election_safety(ghost: &Ghost, world: &World<Raft>) -> Text {
    let newest = world.servers().map(|node| node.disk.term).max().unwrap_or(0);
    if newest == 0 {
        return text!("raft-no-election-yet");
    }
    let named = (newest.saturating_sub(TERMS_NAMED - 1).max(1)..=newest).map(|term| match ghost.leaders.get(&term) {
        Some(leader) => text!("raft-term-led", term, leader),
        None if term == newest => text!("raft-term-open", term),
        None => text!("raft-term-lost", term),
    });
    text!("raft-terms", terms = named.collect::<Arg>())
}

pub fn append_only(ghost: &Ghost, _: &World<Raft>) -> Text {
    if ghost.lengths.is_empty() {
        return text!("raft-no-leader-appends");
    }
    let leaders = ghost.lengths.iter().map(|(leader, length)| text!("raft-leader-length", leader, length));
    text!("raft-leaders-append", leaders = leaders.collect::<Arg>())
}

pub fn log_matching(_: &Ghost, world: &World<Raft>) -> Text {
    let logs: Vec<_> = world.servers().map(|node| &node.disk.log).collect();
    let shortest = logs.iter().map(|log| log.last_index()).min().unwrap_or(0);
    // Matching logs are identical up to some index, and different after it. This binary search finds that index.
    let agree = |index| logs.windows(2).all(|pair| pair[0].term_at(index) == pair[1].term_at(index));
    let (mut low, mut high) = (0, shortest);
    while low < high {
        let middle = low + (high - low).div_ceil(2);
        if agree(middle) { low = middle } else { high = middle - 1 }
    }
    let id = if low == 0 { "raft-logs-agree-nowhere" } else { "raft-logs-agree" };
    text!(id, servers = logs.len(), index = low)
}

pub fn completeness(ghost: &Ghost, world: &World<Raft>) -> Text {
    match ghost.latest_leader() {
        Some((term, leader)) if !ghost.entries.is_empty() => {
            text!("raft-leader-complete", leader, term, index = ghost.entries.last_index())
        }
        _ => entry_committed(ghost, world),
    }
}

pub fn state_machine(ghost: &Ghost, world: &World<Raft>) -> Text {
    if ghost.entries.is_empty() {
        return text!("raft-nothing-applied");
    }
    if running(world).next().is_none() {
        return text!("raft-applied-none-up");
    }
    let nodes = running(world).map(|(node, _, server)| text!("raft-applied-upto", node, index = server.last_applied));
    text!("raft-applied-same", nodes = nodes.collect::<Arg>())
}

pub fn entry_committed(ghost: &Ghost, _: &World<Raft>) -> Text {
    match ghost.entries.last_index() {
        0 => text!("raft-nothing-committed"),
        index => text!("raft-committed-upto", index),
    }
}

pub fn exclusive_lease(_: &Ghost, world: &World<Raft>) -> Text {
    match running(world).find(|(.., server)| server.has_lease()) {
        Some((holder, ..)) => text!("raft-lease-held", holder),
        None => text!("raft-no-lease"),
    }
}

pub fn live_leader(ghost: &Ghost, world: &World<Raft>) -> Text {
    if let Some((term, leader)) = live_leader_of(world) {
        return text!("raft-leads", leader, term);
    }
    let past = match ghost.latest_leader() {
        None => text!("raft-nobody-led"),
        Some((term, leader)) => {
            let node = world.node(leader);
            let still_leads = node.state.and_then(|state| state.server()).is_some_and(|server| server.leads());
            let id = match node.status {
                Status::Down => "raft-leader-down",
                Status::Paused { .. } => "raft-leader-paused",
                Status::Up if !still_leads => "raft-leader-stepped-down",
                Status::Up if running(world).any(|(_, disk, _)| disk.term > term) => "raft-leader-outdated",
                Status::Up => "raft-leader-without-majority",
            };
            text!(id, leader, term)
        }
    };
    let present = match candidates(world).map(|(term, ..)| term).max() {
        None => text!("raft-no-candidate"),
        Some(newest) => {
            let newest_candidates = candidates(world).filter(|(term, ..)| *term == newest);
            let votes = newest_candidates.map(|(_, node, candidate)| {
                text!("raft-has-votes", node, votes = candidate.votes.len(), needed = world.config().majority())
            });
            text!("raft-election-running", term = newest, candidates = votes.collect::<Arg>())
        }
    };
    text!("raft-no-live-leader", past, present)
}
