//! How the lab shows Raft and searches it.

pub(super) mod picture;
pub mod predicate;
mod state_table;

use core::cmp::Reverse;

use quorum_common::machine::{self, Answer, Command};
use quorum_kernel::{
    BadChoice, Choice, CompactSort, Endurance, Inspect, LabProtocol, Members, Mutant, NodeId, NodeRef, Rule,
    SearchPlan, Setting, Text, World,
    inspect::{Face, Icon, LaneOwners, LanesInfo, PictureInfo, Slot, StateTable, StrokeKind, Tally, Tone},
    operation::Meaning,
    text,
};

use super::{
    Config, DRIFT, Disk, Follower, Note, Predicate, Raft, ReadCheck, Reads, Role, State, config,
    spec::{explain, mutants, searches},
};

impl LabProtocol for Raft {
    const ID: &'static str = "raft";
    const MUTANTS: &'static [Mutant<Config>] = mutants::MUTANTS;
    const ENGLISH: &'static str = include_str!("../locales/en.ftl");
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::FIRES_AND_CRASH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::OUTSIDE_FAULT_MODEL);
    const DEFAULT_SIZE: Members = Members { servers: 5, clients: 1 };
    const SETTINGS: &'static [Setting] = config::SETTINGS;
    const CASES: &'static [quorum_kernel::CaseTable] = super::cases::TABLES;
    const NAMED: &'static [(&'static str, &'static [&'static str])] = config::NAMED;
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[
        &[("reads", Reads::AnyServer as u32)],
        &[("reads", Reads::ReadIndex as u32)],
        &[("reads", Reads::Lease as u32)],
    ];

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::chosen(choice)
    }

    fn max_drift_ppm(config: &Config) -> u32 {
        if config.reads == Reads::Lease { 1_000_000 / DRIFT } else { 0 }
    }

    fn has_local_reads(config: &Config) -> bool {
        config.reads != Reads::Log
    }

    fn answers(state: &State) -> Option<u32> {
        state.answers()
    }

    fn meaning(_: NodeId, request: &Command, reply: Option<&Answer>) -> Option<Meaning> {
        Some(machine::meaning(request, reply))
    }
}

/// The maximum number of candidates whose votes are shown. The ones with the most votes are chosen.
const TALLIES_MAX: usize = 3;

impl Inspect for Raft {
    const TEXTS: &'static str = "raft";
    const RULES: &'static [Rule] = &[
        Rule::new("timeout", &["times-out-once", "fixed-timeout"]),
        Rule::new(
            "term",
            &["obeys-old-leader", "obeys-until-new-leader", "counts-old-votes", "counts-old-confirmations"],
        ),
        Rule::new("vote", &["no-log-check", "sends-before-write", "votes-twice", "longest-log", "last-term-only"]),
        Rule::new("win", &["counts-half", "leader-overwrites", "no-election", "counts-repeated-votes"]),
        Rule::new("request", &["no-leader", "no-leader-replaces", "no-leader-refuses"]),
        Rule::new("replicate", &[]),
        Rule::new(
            "append",
            &[
                "sends-before-write",
                "checks-index-only",
                "checks-length-only",
                "deletes-later-entries",
                "trusts-heartbeats",
                "commits-unchecked",
            ],
        ),
        Rule::new("go-back", &["never-resends"]),
        Rule::new("commit", &["commits-old-term", "counts-sent-entries"]),
        Rule::new("apply", &["applies-uncommitted"]),
        Rule::new("restart", &["forgets-vote"]),
        Rule::new("read", &["skips-confirmation", "reads-before-commit", "counts-late-answers"]),
        Rule::new("lease", &["lease-ignores-drift"]),
        Rule::new("client", &[]),
    ];
    const LANES: Option<LanesInfo> = Some(LanesInfo { id: "roles", who: LaneOwners::Servers });
    const PICTURE: Option<PictureInfo<Self>> = Some(picture::PICTURE);

    fn face(config: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        let server = match state {
            State::Server(server) => server,
            State::Client(client) => return client.face(),
        };
        let (icon, tone, caption) = match &server.role {
            _ if config.bugs.no_leader.is_some() => (Icon::Store, Tone::Calm, text!("raft-server")),
            Role::Leader(_) if !config.shows_terms() => (Icon::Leader, Tone::Lead, text!("raft-leader-without-term")),
            Role::Follower(Follower { leader }) => {
                let caption = match (leader, disk.voted_for) {
                    // Once there's a leader, it matters more than the server's vote.
                    (Some(leader), _) => text!("raft-follower-of", leader),
                    (None, Some(candidate)) if candidate != id => text!("raft-follower-voted", candidate),
                    _ => text!("raft-follower"),
                };
                (Icon::Follower, Tone::Calm, caption)
            }
            Role::Candidate(candidate) => {
                let caption = text!("raft-candidate", votes = candidate.votes.len(), needed = config.majority());
                (Icon::Candidate, Tone::Ask, caption)
            }
            Role::Leader(_) if server.has_lease() => (Icon::Leader, Tone::Lead, text!("raft-leader-with-lease")),
            Role::Leader(_) => (Icon::Leader, Tone::Lead, text!("raft-leader", term = disk.term)),
        };
        // If reads bypass the log, it matters what each server would answer.
        let caption = match server.machine.machine().first().filter(|_| config.reads != Reads::Log) {
            Some((key, value)) => text!("raft-with-value", role = caption, key, value),
            None => caption,
        };
        Face { icon, tone, caption, badge: config.shows_terms().then(|| text!("raft-term", term = disk.term)) }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        // Clients have no term. Their disk only counts how often they started.
        (disk.boots == 0).then(|| text!("raft-term", term = disk.term))
    }

    fn keeps(Disk { term, log, boots, .. }: &Disk) -> Text {
        match (boots, log.last_index()) {
            (0, 0) => text!("raft-keeps-term", term),
            (0, last) => text!("raft-keeps-log", term, last),
            (boots, _) => text!("raft-keeps-boot-count", boots),
        }
    }

    fn describe_note(note: &Note) -> Text {
        match note {
            Note::StartedElection { term } => text!("raft-note-started-election", term),
            Note::Voted { term, candidate } => text!("raft-note-voted", term, candidate),
            Note::BecameLeader { term, .. } => text!("raft-note-leads", term),
            Note::SteppedDown { term } => text!("raft-note-stepped-down", term),
            Note::Removed { from } => text!("raft-note-removed", from),
            Note::Committed { index, .. } => text!("raft-note-committed", index),
            Note::Applied { index, entry } => text!("raft-note-applied", index, entry = explain::entry(entry)),
            Note::Confirming { client } => text!("raft-note-confirming", client),
            Note::ReadWaits { client } => text!("raft-note-read-waits", client),
            Note::Read { client, answer, check } => {
                let id = match check {
                    ReadCheck::Unchecked => "raft-note-read-unchecked",
                    ReadCheck::Round => "raft-note-read-confirmed",
                    ReadCheck::Lease => "raft-note-read-leased",
                };
                text!(id, client, answer = answer.to_string())
            }
            Note::LeaseStarted => text!("raft-note-lease-started"),
            Note::LeaseExpired => text!("raft-note-lease-expired"),
            Note::Ignored { candidate } => text!("raft-note-ignored", candidate),
            Note::RefusedVote { candidate, later_term: Some(term) } => {
                text!("raft-note-refused-later", candidate, term)
            }
            Note::RefusedVote { candidate, later_term: None } => text!("raft-note-refused-longer", candidate),
        }
    }

    /// A commit is only news if it includes a client's command.
    fn is_routine(note: &Note) -> bool {
        matches!(note, Note::Committed { .. }) || matches!(note, Note::Applied { entry, .. } if entry.call.is_none())
    }

    /// The log, as in figure 7 of the paper: each box has its entry's term.
    fn slots(state: Option<&State>, disk: &Disk) -> Vec<Slot> {
        // The commit index is in memory, so a server that's down doesn't know it.
        let committed = if let Some(State::Server(server)) = state { server.commit_index } else { 0 };
        Slot::last_of(disk.log.last_index(), committed, |index| Some(disk.log.term_at(index)?.to_string()))
    }

    fn era(node: NodeId, note: &Note) -> Option<Text> {
        match note {
            Note::StartedElection { term } => Some(text!("raft-era-candidate", term, node)),
            Note::BecameLeader { term, .. } => Some(text!("raft-era-leads", term, node)),
            _ => None,
        }
    }

    /// A bar while a server is a candidate or leader, and a mark for each vote.
    fn draw(note: &Note) -> Vec<StrokeKind> {
        match note {
            Note::StartedElection { term } => vec![StrokeKind::begin(text!("raft-lane-candidate", term), Tone::Ask)],
            Note::BecameLeader { term, .. } => vec![StrokeKind::begin(text!("raft-lane-leads", term), Tone::Lead)],
            Note::SteppedDown { .. } => vec![StrokeKind::end()],
            Note::Voted { term, candidate } => {
                vec![StrokeKind::mark(text!("raft-lane-votes", term, candidate), Tone::Grant)]
            }
            _ => Vec::new(),
        }
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        vec![state_table::logs(world)]
    }

    /// The votes for the candidates in the newest term, until one of them wins.
    fn tallies(world: &World<Self>) -> Vec<Tally> {
        let newest = explain::candidates(world).map(|(term, ..)| term).max();
        if newest <= explain::newest_leader(world).map(|(led, _)| led) {
            return Vec::new();
        }
        let mut shown: Vec<_> = explain::candidates(world).filter(|(term, ..)| Some(*term) == newest).collect();
        shown.compact_sort_by_key(|(_, id, candidate)| (Reverse(candidate.votes.len()), *id));
        shown.truncate(TALLIES_MAX);
        shown.compact_sort_by_key(|(_, id, _)| *id);
        let (servers, majority) = (world.members(), world.config().majority());
        let votes = shown.into_iter().map(|(term, node, candidate)| {
            let title = text!("raft-tally", node, term);
            Tally::new(node, title, majority, servers.server_ids(), |voter| candidate.votes.contains(&voter))
        });
        votes.collect()
    }

    const FACTS: &'static [(&'static str, &'static str)] =
        &[("value KEY", "The key's value in a running server's state machine.")];

    fn fact(node: &NodeRef<'_, Self>, _: &str, key: &str) -> Vec<String> {
        let server = node.state.and_then(State::server);
        server.and_then(|server| server.machine.machine().get(key)).iter().map(ToString::to_string).collect()
    }

    fn sample_requests() -> &'static [&'static str] {
        machine::SAMPLE_REQUESTS
    }
}
