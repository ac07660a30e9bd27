//! What Raft guarantees (figure 3), and what its reads guarantee. Each property is cheap enough to be checked after
//! every action.

pub mod explain;
pub mod ghost;
pub mod mutants;
pub mod searches;
mod symmetry;

use quorum_common::{
    client::running,
    linearizable,
    property::{always, notes, property},
};
use quorum_kernel::{FaultModel, Mode, NodeId, Property, Shared, Spec, Symmetry, TraceEvent, World, text};

use super::{Config, Ghost, Index, Log, Note, Raft, Reads, Term, Write};
use symmetry::SYMMETRY;

impl Spec for Raft {
    type Ghost = Ghost;

    fn is_excused(ghost: &Self::Ghost) -> bool {
        ghost.copy.is_undecided()
    }

    fn properties() -> &'static [Property<Self>] {
        PROPERTIES
    }

    /// The last two properties are about reads that bypass the log, and about leases.
    fn properties_in(config: &Config) -> &'static [Property<Self>] {
        let left_out = match config.reads {
            Reads::Log => 2,
            Reads::AnyServer | Reads::ReadIndex => 1,
            Reads::Lease => 0,
        };
        &PROPERTIES[..PROPERTIES.len() - left_out]
    }

    fn symmetry() -> Option<Symmetry<Self>> {
        Some(SYMMETRY)
    }
}

static PROPERTIES: &[Property<Raft>] = &[
    always("election-safety", fold_election_safety, explain::election_safety),
    always("leader-append-only", fold_append_only, explain::append_only),
    always("log-matching", fold_log_matching, explain::log_matching),
    always("leader-completeness", fold_completeness, explain::completeness),
    always("state-machine-safety", fold_state_machine, explain::state_machine),
    Property {
        // A leader only lasts if election timeouts are much longer than the time between heartbeats (§5.6).
        fault_model: |config| (*config.election.start() >= 2 * config.heartbeat).then_some(FaultModel::ALL_BUT_WIPE),
        ..property(
            Mode::Eventually,
            "live-leader",
            fold_leaders,
            |_, world| explain::live_leader_of(world).is_some(),
            explain::live_leader,
        )
    },
    property(
        Mode::Sometimes,
        "entry-committed",
        |ghost, world, happened| fold_committed(ghost, world, happened, |_, _, _| {}),
        |ghost, _| !ghost.entries.is_empty(),
        explain::entry_committed,
    ),
    Property {
        fault_model: |config| match config.reads {
            Reads::Log | Reads::ReadIndex => Some(FaultModel::ALL_BUT_WIPE),
            Reads::AnyServer => None,
            Reads::Lease => Some(BOUNDED_DRIFT),
        },
        ..always("linearizable", fold_linearizable, |ghost, _| ghost.copy.detail(text!("raft-answers-fit")))
    },
    Property {
        fault_model: |config| (config.reads == Reads::Lease).then_some(BOUNDED_DRIFT),
        ..always("exclusive-lease", fold_exclusive_lease, explain::exclusive_lease)
    },
];

/// Servers don't pause, and their clocks drift no more than [`super::DRIFT`] allows.
const BOUNDED_DRIFT: FaultModel = FaultModel { timing: false, ..FaultModel::ALL_BUT_WIPE };

/// "Each read must at least return the results of the latest committed write" (dissertation §6.4).
fn fold_linearizable(ghost: &mut Shared<Ghost>, _: &World<Raft>, happened: &[TraceEvent<Raft>]) {
    linearizable::fold(ghost, happened, |facts| &mut facts.copy);
}

/// A leader with a lease assumes "that no other server will become leader" (dissertation §6.4.1). If that's wrong, it
/// only takes a write and a read to get a stale answer.
fn fold_exclusive_lease(ghost: &mut Shared<Ghost>, world: &World<Raft>, _: &[TraceEvent<Raft>]) {
    for (holder, disk, _) in running(world).filter(|(.., server)| server.has_lease()) {
        if let Some((term, leader)) = explain::newest_leader(world).filter(|(term, _)| *term > disk.term) {
            ghost.break_with(text!("raft-lease-outlived", holder, leader, term));
        }
    }
}

fn fold_leaders(ghost: &mut Shared<Ghost>, _: &World<Raft>, happened: &[TraceEvent<Raft>]) {
    for (node, note) in notes(happened) {
        if let Note::BecameLeader { term, .. } = note {
            ghost.leaders.insert(*term, node);
        }
    }
}

/// "At most one leader can be elected in a given term" (§5.2).
fn fold_election_safety(ghost: &mut Shared<Ghost>, _: &World<Raft>, happened: &[TraceEvent<Raft>]) {
    for (node, note) in notes(happened) {
        let Note::BecameLeader { term, .. } = note else { continue };
        let first = *ghost.leaders.entry(*term).or_insert(node);
        if first != node {
            ghost.break_with(text!("raft-two-leaders", term, a = first, b = node));
        }
    }
}

/// "A leader never overwrites or deletes entries in its log; it only appends new entries" (§5.3).
fn fold_append_only(ghost: &mut Shared<Ghost>, _: &World<Raft>, happened: &[TraceEvent<Raft>]) {
    for event in happened {
        match event {
            TraceEvent::Noted { node, note: Note::BecameLeader { log, .. } } => {
                ghost.lengths.insert(*node, *log);
            }
            // Check this first, because even removing nothing would copy the ghost.
            TraceEvent::Noted { node, note: Note::SteppedDown { .. } } | TraceEvent::Crashed { node, .. }
                if ghost.lengths.contains_key(node) =>
            {
                ghost.lengths.remove(node);
            }
            TraceEvent::Wrote { node, write: Write::Log { keep, entries }, .. } => {
                let Some(upto) = ghost.lengths.get(node).copied() else { continue };
                ghost.lengths.insert(*node, *keep + entries.len() as Index);
                if *keep < upto {
                    ghost.break_with(text!("raft-leader-overwrote", leader = node, from = *keep + 1, upto));
                }
            }
            _ => {}
        }
    }
}

/// "If two logs contain an entry with the same index and term, then the logs are identical in all entries up through
/// the given index" (§5.3).
///
/// Logs that matched before a write still match up to the new entries. So it's enough to compare each new entry, and
/// the term before it, with the other logs.
fn fold_log_matching(ghost: &mut Shared<Ghost>, world: &World<Raft>, happened: &[TraceEvent<Raft>]) {
    for event in happened {
        let TraceEvent::Wrote { node, write: Write::Log { keep, entries }, .. } = event else { continue };
        let before = world.node(*node).disk.log.term_at(*keep);
        for other in world.servers().filter(|other| other.id != *node) {
            let mut prev = before;
            for (entry, index) in entries.iter().zip(*keep + 1..) {
                let Some(theirs) = other.disk.log.get(index) else { break };
                let same_prev = prev == other.disk.log.term_at(index - 1);
                if theirs.term == entry.term && (theirs != entry || !same_prev) {
                    ghost.break_with(text!("raft-logs-differ", a = node, b = other.id, index, term = entry.term));
                }
                prev = Some(entry.term);
            }
        }
    }
}

/// Remembers the entries that leaders commit, and the terms in which they do. Calls `on_commit` for each commit, with
/// the leader, its term and the last committed index.
fn fold_committed(
    ghost: &mut Shared<Ghost>,
    world: &World<Raft>,
    happened: &[TraceEvent<Raft>],
    mut on_commit: impl FnMut(&mut Shared<Ghost>, NodeId, (Term, Index)),
) {
    for (node, note) in notes(happened) {
        let Note::Committed { term, index } = note else { continue };
        let from = ghost.entries.last_index() + 1;
        for entry in (from..=*index).map_while(|index| world.node(node).disk.log.get(index)) {
            ghost.entries.push(entry.clone());
            ghost.committed_in.push(*term);
        }
        on_commit(ghost, node, (*term, *index));
    }
}

/// "If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for all
/// higher-numbered terms" (§5.4).
fn fold_completeness(ghost: &mut Shared<Ghost>, world: &World<Raft>, happened: &[TraceEvent<Raft>]) {
    for (node, note) in notes(happened) {
        let Note::BecameLeader { term, .. } = note else { continue };
        let log = world.node(node).disk.log.clone();
        check_completeness(ghost, *term, node, &log, 0);
        ghost.leaders.insert(*term, node);
        ghost.logs.insert(*term, log);
    }
    let before = ghost.entries.last_index();
    fold_committed(ghost, world, happened, |ghost, node, (term, index)| {
        // An old leader can find out late that it has committed entries. Newer leaders must have them too.
        let later: Vec<_> = ghost.logs.range(term + 1..).map(|(term, log)| (*term, log.clone())).collect();
        for (later, log) in later {
            let leader = ghost.leaders.get(&later).copied().unwrap_or(node);
            check_completeness(ghost, later, leader, &log, before);
        }
        // If another entry was already committed at this index, a leader in between didn't have it.
        if let (Some(ours), Some(first)) = (world.node(node).disk.log.get(index), ghost.entries.get(index))
            && ours != first
        {
            let (entry, first) = (explain::entry(ours), explain::entry(first));
            ghost.break_with(text!("raft-committed-twice", leader = node, term, index, entry, first));
        }
    });
}

/// Checks that the leader of `term` has all entries after `known` that were committed in earlier terms.
fn check_completeness(ghost: &mut Shared<Ghost>, term: Term, leader: NodeId, log: &Log, known: Index) {
    let committed = ghost.entries.after(known).zip(ghost.committed_in.after(known)).zip(known + 1..);
    let missing = committed
        .filter(|((_, committed_in), _)| **committed_in < term)
        .find(|((entry, _), index)| log.get(*index) != Some(entry));
    if let Some(((_, committed_in), index)) = missing {
        let text = text!("raft-leader-lacks", leader, term, index).with("committed-in", *committed_in);
        ghost.break_with(text);
    }
}

/// "If a server has applied a log entry at a given index to its state machine, no other server will ever apply a
/// different log entry for the same index" (§5.4.3).
fn fold_state_machine(ghost: &mut Shared<Ghost>, _: &World<Raft>, happened: &[TraceEvent<Raft>]) {
    for (node, note) in notes(happened) {
        let Note::Applied { index, entry } = note else { continue };
        match ghost.entries.get(*index) {
            None => ghost.entries.push(entry.clone()),
            Some(first) if first == entry => {}
            Some(first) => {
                let (entry, first) = (explain::entry(entry), explain::entry(first));
                ghost.break_with(text!("raft-applied-differently", node, index, entry, first));
            }
        }
    }
}
