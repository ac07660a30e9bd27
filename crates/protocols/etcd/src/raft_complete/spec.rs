//! The safety properties. Quotations are from figure 3 of the Raft paper.

use quorum_common::{
    SmallMap,
    linearizable::{self, SingleCopy},
    log::Log,
    property::{self, always, notes, property},
    session::{Call, Serial},
    terms::Term,
};
use quorum_kernel::{FaultModel, Mode, NodeId, Property, Shared, Spec, Text, TraceEvent, World, text};
use quorum_raft::{
    complete::{self, Configuration, Configured, Payload},
    raft::{
        Reads,
        generic::{self, Entry},
    },
};
use serde::Serialize;

use super::{
    Note, RaftComplete, Request, Store, Write, describe,
    stability::{self, Calm},
};

/// What the properties remember about a run. Each has its own copy, and uses only some of the fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    leaders: SmallMap<Term, NodeId>,
    /// The entries that were applied, each with the term in which that first happened.
    committed: Log<(Entry<Configured<Store>>, Term)>,
    pub(super) copy: SingleCopy<Request>,
    pub(super) calm: Calm,
    /// The last configuration that was applied, and the serial number of each client's last change.
    configuration: Option<Configuration>,
    changes: SmallMap<NodeId, Serial>,
}

type Ghost = property::Ghost<Facts>;
type Event = TraceEvent<RaftComplete>;

impl Spec for RaftComplete {
    type Ghost = Ghost;

    fn is_excused(ghost: &Self::Ghost) -> bool {
        ghost.copy.is_undecided()
    }

    const WHILE_FAULTS_LAST: &'static [&'static str] = &["stable-leader"];

    fn properties() -> &'static [Property<Self>] {
        PROPERTIES
    }
}

static PROPERTIES: &[Property<RaftComplete>] = &[
    always("election-safety", election_safety, |_, _| text!("raft-complete-one-leader-per-term")),
    always("log-matching", log_matching, |_, _| text!("raft-complete-logs-match")),
    always("leader-completeness", leader_completeness, committed_upto),
    always("state-machine-safety", state_machine_safety, committed_upto),
    Property {
        // A lease needs clocks that keep time, and servers that don't pause.
        fault_model: |config| {
            Some(FaultModel { timing: config.log.raft.reads != Reads::Lease, ..FaultModel::ALL_BUT_WIPE })
        },
        ..always(
            "linearizable",
            |ghost, _, happened| linearizable::fold(ghost, happened, |facts: &mut Facts| &mut facts.copy),
            |ghost, _| ghost.copy.detail(text!("raft-complete-answers-fit")),
        )
    },
    Property {
        fault_model: |config| (config.log.pre_vote && config.log.check_quorum).then_some(FaultModel::ALL_BUT_WIPE),
        ..property(
            Mode::Eventually,
            "stable-leader",
            |ghost: &mut Shared<Ghost>, _, happened| {
                let calm = ghost.calm.after(happened);
                if calm != ghost.calm {
                    ghost.calm = calm;
                }
            },
            |ghost, world| ghost.calm.stable_leader(world).is_some() || stability::connected_quorum(world).is_none(),
            |ghost, world| match (ghost.calm.stable_leader(world), stability::connected_quorum(world)) {
                (Some(leader), _) => text!("raft-complete-stable", leader),
                (None, Some(servers)) => text!("raft-complete-unstable", servers),
                (None, None) => text!("raft-complete-no-majority"),
            },
        )
    },
    always("changes-once", changes_once, |_, _| text!("raft-complete-no-change-repeated")),
];

fn committed_upto(ghost: &Ghost, _: &World<RaftComplete>) -> Text {
    text!("raft-complete-committed-upto", index = ghost.committed.last_index())
}

/// "At most one leader can be elected in a given term."
fn election_safety(ghost: &mut Shared<Ghost>, _: &World<RaftComplete>, happened: &[Event]) {
    for (node, note) in notes(happened) {
        let Note::Raft(generic::Note::BecameLeader { term, .. }) = note else { continue };
        let first = *ghost.leaders.entry(*term).or_insert(node);
        if first != node {
            ghost.break_with(text!("raft-complete-two-leaders", term, a = first, b = node));
        }
    }
}

/// "If two logs contain an entry with the same index and term, then the logs are identical in all entries up through the
/// given index." It's enough to compare each new entry, and the one before it, with the logs that still have them.
fn log_matching(ghost: &mut Shared<Ghost>, world: &World<RaftComplete>, happened: &[Event]) {
    for event in happened {
        let TraceEvent::Wrote { node, write: Write::Log(complete::Write::Raft(write)), .. } = event else { continue };
        let generic::Write::Log { keep, entries } = write else { continue };
        let own = &world.node(*node).disk.log.raft.log;
        for (other, log) in world.servers().map(|other| (other.id, &other.disk.log.raft.log)) {
            for (entry, index) in entries.iter().zip(keep + 1..) {
                let follows_other = own.get(index - 1).zip(log.get(index - 1)).is_some_and(|(a, b)| a.term != b.term);
                if log.get(index).is_some_and(|theirs| theirs.term == entry.term && (theirs != entry || follows_other))
                {
                    ghost.break_with(text!("raft-complete-logs-differ", a = node, b = other, index, term = entry.term));
                }
            }
        }
    }
}

/// Remembers the entries that are applied for the first time. The leader that commits an entry applies it at once.
fn remember_committed(ghost: &mut Shared<Ghost>, world: &World<RaftComplete>, node: NodeId, note: &Note) {
    if let Note::Raft(generic::Note::Applied { index, entry }) = note
        && *index == ghost.committed.last_index() + 1
    {
        ghost.committed.push((entry.clone(), world.node(node).disk.log.raft.term));
    }
}

/// "If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for all
/// higher-numbered terms." With Log Matching, it's enough to look for the last such entry. A snapshot counts too.
fn leader_completeness(ghost: &mut Shared<Ghost>, world: &World<RaftComplete>, happened: &[Event]) {
    for (leader, note) in notes(happened) {
        remember_committed(ghost, world, leader, note);
        let Note::Raft(generic::Note::BecameLeader { term, .. }) = note else { continue };
        let (log, committed) = (&world.node(leader).disk.log.raft.log, &ghost.committed);
        let earlier =
            |index| committed.get(index).filter(|(_, committed_in)| committed_in < term).map(|it| (index, &it.0));
        let last = (1..=committed.last_index()).rev().find_map(earlier);
        if let Some((index, _)) =
            last.filter(|(index, entry)| *index > log.compacted() && log.get(*index) != Some(entry))
        {
            ghost.break_with(text!("raft-complete-leader-lacks", leader, term, index));
        }
    }
}

/// "If a server has applied a log entry at a given index to its state machine, no other server will ever apply a different
/// log entry for the same index."
fn state_machine_safety(ghost: &mut Shared<Ghost>, world: &World<RaftComplete>, happened: &[Event]) {
    for (node, note) in notes(happened) {
        remember_committed(ghost, world, node, note);
        let Note::Raft(generic::Note::Applied { index, entry }) = note else { continue };
        if let Some((first, _)) = ghost.committed.get(*index).filter(|(first, _)| first != entry) {
            let (entry, first) = (describe::entry(entry), describe::entry(first));
            ghost.break_with(text!("raft-complete-applied-differently", node, index, entry, first));
        }
    }
}

/// A client's changes take effect once, and in its order (§6.3 of the dissertation).
fn changes_once(ghost: &mut Shared<Ghost>, world: &World<RaftComplete>, happened: &[Event]) {
    for (node, note) in notes(happened) {
        let before = ghost.committed.last_index();
        remember_committed(ghost, world, node, note);
        let Note::Raft(generic::Note::Applied { entry, .. }) = note else { continue };
        let Some(&Call { client, serial, command: Payload::Configuration(configuration) }) =
            entry.call.as_deref().filter(|_| ghost.committed.last_index() > before)
        else {
            continue;
        };
        let differs = ghost.configuration.replace(configuration) != Some(configuration);
        if ghost.changes.get(&client) < Some(&serial) {
            ghost.changes.insert(client, serial);
        } else if differs && client.is_client() {
            ghost.break_with(text!("raft-complete-change-repeated", client, entry = describe::entry(entry)));
        }
    }
}
