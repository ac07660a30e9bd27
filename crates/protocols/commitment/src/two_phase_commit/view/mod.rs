//! How two-phase commit is shown: nodes, notes and tallies.

mod lanes;
pub(super) mod picture;
pub mod predicate;

use core::{hash::Hash, ops::RangeInclusive};

use quorum_common::{client, session::Call};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Mutant, NodeId, NodeRef, Rule, SearchPlan, Setting,
    StableHasher, Text, TraceEvent, World,
    inspect::{Arrangement, Face, Icon, LaneOwners, LanesInfo, PictureInfo, StateTable, Stroke, Tally, Tone},
    text,
};

use super::{
    COORDINATOR, Collecting, Config, Coordinator, Disk, Note, Participant, Predicate, Request, State, TwoPhaseCommit,
    TxId,
    bank::Account,
    config,
    spec::{explain, mutants, searches},
};

impl LabProtocol for TwoPhaseCommit {
    const ID: &'static str = "two-phase-commit";
    const VERSION: u32 = 2;
    const OLDEST_VERSION: u32 = 1;
    const MUTANTS: &'static [Mutant<Config>] = mutants::MUTANTS;
    const SETTINGS: &'static [Setting] = config::SETTINGS;
    const CASES: &'static [quorum_kernel::CaseTable] = super::cases::TABLES;
    const NAMED: &'static [(&'static str, &'static [&'static str])] =
        &[("presumption", &["tpc-presumed-abort", "tpc-presumed-commit", "tpc-presumed-nothing"])];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[
        &[("presumption", 1), ("wait-die", 1)],
        &[("presumption", 2)],
        &[("three-phases", 1)],
        &[("wait-die", 1), ("retries", 2)],
    ];
    const ENGLISH: &'static str = include_str!("../locales/en.ftl");
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::WITHIN_FAULT_MODEL;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::OUTSIDE_FAULT_MODEL);
    // The smallest cluster has a coordinator and the two participants of a transfer.
    const SERVERS: RangeInclusive<u8> = 3..=9;
    const DEFAULT_SIZE: Members = Members { servers: 4, clients: 1 };

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::correct(choice)
    }

    fn set_version(config: &mut Config, version: u32) {
        config.bugs.remembers_last_outcomes = version == 1;
    }

    fn hash_request(version: u32, request: &Request, hasher: &mut StableHasher) {
        match request {
            // In version 1, every request is a transfer, and has that type.
            Request::Transfer(transfer) if version == 1 => transfer.hash(hasher),
            _ => request.hash(hasher),
        }
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Client(client) = state { Some(client.answered()) } else { None }
    }
}

impl Inspect for TwoPhaseCommit {
    const TEXTS: &'static str = "tpc";
    const RULES: &'static [Rule] = &[
        Rule::new("request", &["forgets-answer", "reuses-ids"]),
        Rule::new("prepare", &["skips-collecting-record"]),
        Rule::new("vote", &["forgets-yes", "no-locks", "counts-promises", "commits-own-half", "takes-locks"]),
        Rule::new("commit", &["commit-before-record", "one-yes-commits"]),
        Rule::new("abort", &["silence-is-yes", "never-times-out", "aborts-after-pre-commit", "retries-with-new-age"]),
        Rule::new(
            "finish",
            &[
                "rechecks-at-commit",
                "acks-before-saving",
                "obeys-late-abort",
                "forgets-early-abort",
                "ignores-pre-abort",
            ],
        ),
        Rule::new("forget", &["forgets-early"]),
        Rule::new(
            "ask",
            &[
                "aborts-in-doubt",
                "commits-in-doubt",
                "commits-if-both-voted",
                "never-asks",
                "trusts-timeouts",
                "decides-by-own-phase",
                "forgets-own-abort",
            ],
        ),
        Rule::new("presume", &["commits-without-record", "answers-before-deciding"]),
        Rule::new("help", &["helps-without-saving"]),
        Rule::new("restart", &["forgets-commits", "forgets-locks"]),
        Rule::new(
            "audit",
            &["releases-read-locks", "reads-past-locks", "reads-promises", "reads-at-once", "trusts-read-locks"],
        ),
        Rule::new("client", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(picture::PICTURE);
    const LANES: Option<LanesInfo> = Some(LanesInfo { id: "transactions", who: LaneOwners::Servers });

    fn strokes(world: &World<Self>, event: &TraceEvent<Self>) -> Vec<Stroke> {
        lanes::strokes(world, event)
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        vec![lanes::logs(world)]
    }

    fn arrangement(world: &World<Self>) -> Arrangement {
        Arrangement::Groups(vec![vec![COORDINATOR], world.members().server_ids().skip(1).collect()])
    }

    fn face(_: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::Coordinator(coordinator) => coordinator_face(coordinator),
            State::Participant(participant) => participant_face(id, participant, disk),
            State::Client(client) => client::face(client.call.map(|request| (request.to_string(), COORDINATOR))),
        }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        // Only participants have an account, and only the other nodes count their boots.
        (disk.boots == 0).then(|| text!("tpc-balance", balance = disk.balance()))
    }

    fn keeps(disk: &Disk) -> Text {
        match (disk.boots, disk.in_doubt.first(), disk.committing.first()) {
            (0, Some((tx, _)), _) => text!("tpc-keeps-doubt", balance = disk.balance(), tx),
            (0, None, _) => text!("tpc-keeps-balance", balance = disk.balance()),
            (_, _, Some((tx, _))) => text!("tpc-keeps-commit", tx),
            (boots, ..) => text!("tpc-keeps-boot-count", boots),
        }
    }

    fn describe_note(note: &Note) -> Text {
        match note {
            Note::Began { tx, call: Call { client, command, .. } } => {
                text!("tpc-note-began", tx, transfer = command, client)
            }
            Note::Audits { tx, client } => text!("tpc-note-began", tx, transfer = "audit", client),
            Note::Voted { tx, vote } => text!("tpc-note-voted", tx, vote = explain::vote(*vote)),
            Note::Decided { tx, decision } => text!("tpc-note-decided", tx, decision = explain::decision(*decision)),
            Note::Asks { tx } => text!("tpc-note-asks", tx),
            Note::Forgot { tx } => text!("tpc-note-forgot", tx),
            Note::Answered { serial, outcome } => text!("tpc-note-answered", serial, outcome),
        }
    }

    /// The votes on the two oldest transfers that the coordinator is collecting votes for.
    fn tallies(world: &World<Self>) -> Vec<Tally> {
        let Some(coordinator) = explain::coordinator(world) else { return Vec::new() };
        let transfers = coordinator.collecting.iter().filter(|(_, voting)| voting.call.command != Request::Audit);
        transfers.take(2).map(|(tx, collecting)| tally(world, *tx, collecting)).collect()
    }

    fn era(id: NodeId, note: &Note) -> Option<Text> {
        match note {
            Note::Began { tx, call } => Some(text!("tpc-era-began", tx, transfer = call.command)),
            Note::Audits { tx, .. } => Some(text!("tpc-era-began", tx, transfer = "audit")),
            Note::Decided { tx, decision } if id == COORDINATOR => {
                Some(text!("tpc-era-decided", tx, decision = explain::decision(*decision)))
            }
            _ => None,
        }
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[("balance", "The balance of a participant's account.")];

    fn fact(node: &NodeRef<'_, Self>, _: &str, _: &str) -> Vec<String> {
        Account::of(node.id).iter().map(|_| node.disk.balance().to_string()).collect()
    }

    fn sample_requests() -> &'static [&'static str] {
        &["transfer A B 30", "transfer B A 60", "transfer A B 80", "transfer B C 20", "transfer C A 50", "audit"]
    }
}

fn coordinator_face(coordinator: &Coordinator) -> Face {
    let (tone, caption) = match (coordinator.collecting.first(), coordinator.committing.first()) {
        (Some((tx, audit)), _) if audit.call.command == Request::Audit => {
            (Tone::Ask, text!("tpc-audits", tx, read = audit.read.len()))
        }
        (Some((tx, collecting)), _) => {
            (Tone::Ask, text!("tpc-collects", tx, votes = collecting.yes.len(), needed = 2_u32))
        }
        (None, Some((tx, missing))) => (Tone::Lead, text!("tpc-commits", tx, missing = missing.len())),
        (None, None) => (Tone::Lead, text!("tpc-coordinator")),
    };
    Face { icon: Icon::Leader, tone, caption, badge: None }
}

fn participant_face(id: NodeId, participant: &Participant, disk: &Disk) -> Face {
    let account = Account::of(id).map_or(String::new(), |account| account.to_string());
    let (icon, tone, caption) = match disk.in_doubt.first() {
        None => match participant.readers.first() {
            Some(tx) => (Icon::Locked, Tone::Calm, text!("tpc-read-locked", tx)),
            None => (Icon::Follower, Tone::Calm, text!("tpc-participant", account)),
        },
        Some((tx, _)) if participant.asked.contains_key(tx) => {
            (Icon::Locked, Tone::Ask, text!("tpc-in-doubt-asks", tx))
        }
        Some((tx, _)) => (Icon::Locked, Tone::Grant, text!("tpc-in-doubt-waits", tx)),
    };
    Face { icon, tone, caption, badge: Some(text!("tpc-balance", balance = disk.balance())) }
}

fn tally(world: &World<TwoPhaseCommit>, tx: TxId, collecting: &Collecting) -> Tally {
    let participants = collecting.call.command.participants(world.members());
    let is_counted = |voter| collecting.yes.contains(&voter);
    Tally::new(COORDINATOR, text!("tpc-tally", tx), participants.len(), participants, is_counted)
}
