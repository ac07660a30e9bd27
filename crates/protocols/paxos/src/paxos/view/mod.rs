//! How the lab shows Paxos and searches it.

pub(super) mod picture;
pub mod predicate;
mod state_table;

use core::cmp::Reverse;

use quorum_kernel::{
    BadChoice, Choice, CompactSort, Endurance, Inspect, LabProtocol, Members, Mutant, NodeId, NodeRef, Rule,
    SearchPlan, Setting, Text, World,
    inspect::{Arrangement, Face, Icon, LaneOwners, LanesInfo, PictureInfo, StateTable, StrokeKind, Tally, Tone},
    text,
};

use super::{
    Ballot, Config, Disk, Message, Note, Paxos, Phase, Predicate, Proposal, Server, State, config,
    spec::{explain, mutants, searches},
};

impl LabProtocol for Paxos {
    const ID: &'static str = "paxos";
    const MUTANTS: &'static [Mutant<Config>] = mutants::MUTANTS;
    const SETTINGS: &'static [Setting] = config::SETTINGS;
    const CASES: &'static [quorum_kernel::CaseTable] = super::cases::TABLES;
    const ENGLISH: &'static str = include_str!("../locales/en.ftl");
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::TWO;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::OUTSIDE_FAULT_MODEL);
    const DEFAULT_SIZE: Members = Members { servers: 3, clients: 3 };

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::correct(choice)
    }

    fn answers(state: &State) -> Option<u32> {
        state.answers()
    }
}

/// The maximum number of ballots whose answers are counted on the stage. The highest ones are chosen.
const TALLIES_MAX: usize = 2;

impl Inspect for Paxos {
    const TEXTS: &'static str = "paxos";
    const RULES: &'static [Rule] = &[
        Rule::new("request", &[]),
        Rule::new("prepare", &["shares-ballots", "no-ballots"]),
        Rule::new(
            "promise",
            &["sends-before-write", "no-promises", "promises-once", "no-ballots", "one-ballot-variable"],
        ),
        Rule::new(
            "propose",
            &[
                "ignores-accepted",
                "counts-half",
                "adopts-lowest",
                "no-ballots",
                "adopts-only-from-majority",
                "needs-every-answer",
                "proposes-twice",
                "counts-old-promises",
            ],
        ),
        Rule::new(
            "accept",
            &[
                "prefers-larger-value",
                "sends-before-write",
                "accept-does-not-promise",
                "no-ballots",
                "keeps-first-value",
            ],
        ),
        Rule::new("refuse", &[]),
        Rule::new("choose", &["counts-half", "needs-every-answer", "counts-old-votes", "counts-duplicates"]),
        Rule::new("learn", &[]),
        Rule::new("retry", &["gives-in", "never-times-out"]),
        Rule::new("restart", &["forgets-promise", "reuses-ballots", "restores-promise"]),
        Rule::new("client", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(picture::PICTURE);
    const LANES: Option<LanesInfo> = Some(LanesInfo { id: "ballots", who: LaneOwners::Servers });

    /// One group per role, if every server has only one.
    fn arrangement(world: &World<Self>) -> Arrangement {
        let config = world.config();
        let servers = || config.members.server_ids();
        if servers().any(|id| config.proposes(id) && config.accepts(id)) {
            return Arrangement::Equals;
        }
        let proposers = servers().filter(|id| config.proposes(*id));
        let learners = servers().filter(|id| !config.proposes(*id) && !config.accepts(*id));
        Arrangement::Groups(vec![proposers.collect(), config.acceptor_ids().collect(), learners.collect()])
    }

    fn face(config: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        let server = match state {
            State::Server(server) => server,
            State::Client(client) => return client.face(),
        };
        let needed = server.phase.needed(config);
        let (icon, tone, caption) = match (&server.phase, &server.chosen, &disk.accepted) {
            (Phase::Preparing(preparing), ..) => {
                let (ballot, count) = (preparing.ballot, preparing.promises.len());
                (Icon::Candidate, Tone::Ask, text!("paxos-prepares", ballot, count, needed))
            }
            (Phase::Accepting(accepting), ..) => {
                let (Proposal { ballot, value }, count) = (&accepting.proposal, accepting.accepted.len());
                (Icon::Candidate, Tone::Lead, text!("paxos-proposes", value, ballot, count, needed))
            }
            (Phase::Asking { .. }, ..) => (Icon::Candidate, Tone::Ask, text!("paxos-asks")),
            (Phase::Offering { value, .. }, ..) => (Icon::Candidate, Tone::Lead, text!("paxos-offers", value)),
            (Phase::BackingOff, ..) => (Icon::Candidate, Tone::Calm, text!("paxos-backs-off")),
            (Phase::Idle, Some(value), _) => (Icon::Settled, Tone::Grant, text!("paxos-knows", value)),
            (Phase::Idle, None, Some(Proposal { ballot, value })) => {
                (Icon::Follower, Tone::Calm, text!("paxos-accepted", value, ballot))
            }
            (Phase::Idle, None, None) if let Some(value) = &disk.vote => {
                (Icon::Follower, Tone::Calm, text!("paxos-voted", value))
            }
            // A server that hasn't done anything yet is described by its roles.
            (Phase::Idle, None, None) => {
                let role = match (config.proposes(id), config.accepts(id)) {
                    (true, true) => "paxos-role-all",
                    (true, false) => "paxos-role-proposer",
                    (false, true) => "paxos-role-acceptor",
                    (false, false) => "paxos-role-learner",
                };
                (Icon::Follower, Tone::Calm, text!(role))
            }
        };
        Face { icon, tone, caption, badge: Self::badge_down(disk) }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        disk.promised.map(|ballot| text!("paxos-bound", ballot))
    }

    fn keeps(disk: &Disk) -> Text {
        match (&disk.accepted, disk.promised) {
            (Some(Proposal { ballot, value }), _) => text!("paxos-keeps-accepted", value, ballot),
            (None, Some(ballot)) => text!("paxos-keeps-promise", ballot),
            (None, None) if let Some(value) = &disk.vote => text!("paxos-keeps-value", value),
            (None, None) if disk.tried > 0 => text!("paxos-keeps-round", round = disk.tried),
            (None, None) => text!("paxos-keeps-nothing"),
        }
    }

    /// Marks the messages that would be about a promise, if the variant made any. Their letters then have other words.
    fn tag(config: &Config, message: &Message) -> Option<String> {
        let is_about_promise = matches!(message, Message::Prepare(_) | Message::Promise(_) | Message::Nack(_));
        (config.cases.lack_promises() && is_about_promise).then(|| "*".to_owned())
    }

    fn describe_note(note: &Note) -> Text {
        match note {
            Note::Began { ballot } => text!("paxos-note-began", ballot),
            Note::Promised { ballot } => text!("paxos-note-promised", ballot),
            Note::Proposed { proposal: Proposal { ballot, value }, adopted: None } => {
                text!("paxos-note-proposed", value, ballot)
            }
            Note::Proposed { proposal: Proposal { ballot, value }, adopted: Some(from) } => {
                text!("paxos-note-adopted", value, ballot, from)
            }
            Note::Accepted { proposal: Proposal { ballot, value } } => text!("paxos-note-accepted", value, ballot),
            Note::GaveUp { ballot, promised: Some(promised) } => text!("paxos-note-preempted", ballot, promised),
            Note::GaveUp { ballot, promised: None } => text!("paxos-note-gave-up", ballot),
            Note::Learned { value } => text!("paxos-note-learned", value),
            Note::Offered { value } => text!("paxos-note-offered", value),
            Note::Voted { value } => text!("paxos-note-voted", value),
        }
    }

    fn era(node: NodeId, note: &Note) -> Option<Text> {
        match note {
            Note::Began { ballot } => Some(text!("paxos-era-begins", ballot, node)),
            Note::Learned { value } => Some(text!("paxos-era-learned", value, node)),
            _ => None,
        }
    }

    /// A bar for each phase of a ballot, and marks for promises, accepted proposals and learned values.
    fn draw(note: &Note) -> Vec<StrokeKind> {
        match note {
            Note::Began { ballot } => vec![StrokeKind::begin(text!("paxos-lane-prepares", ballot), Tone::Ask)],
            Note::Proposed { proposal: Proposal { ballot, value }, .. } => {
                vec![StrokeKind::begin(text!("paxos-lane-proposes", value, ballot), Tone::Lead)]
            }
            Note::Offered { value } => vec![StrokeKind::begin(text!("paxos-offers", value), Tone::Lead)],
            Note::Voted { value } => vec![StrokeKind::mark(text!("paxos-voted", value), Tone::Lead)],
            Note::GaveUp { .. } => vec![StrokeKind::end()],
            Note::Promised { ballot } => vec![StrokeKind::mark(text!("paxos-lane-promises", ballot), Tone::Ask)],
            Note::Accepted { proposal: Proposal { ballot, value } } => {
                vec![StrokeKind::mark(text!("paxos-lane-accepts", value, ballot), Tone::Lead)]
            }
            Note::Learned { value } => {
                vec![StrokeKind::end(), StrokeKind::mark(text!("paxos-lane-learns", value), Tone::Grant)]
            }
        }
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        vec![state_table::acceptors(world)]
    }

    /// The answers for each competing ballot, in the order of their proposers.
    fn tallies(world: &World<Self>) -> Vec<Tally> {
        let mut ballots: Vec<_> = explain::ballots(world).collect();
        ballots.compact_sort_by_key(|(ballot, ..)| Reverse(*ballot));
        ballots.truncate(TALLIES_MAX);
        ballots.compact_sort_by_key(|(_, id, _)| *id);
        ballots.into_iter().map(|(ballot, id, server)| tally(world, ballot, id, server)).collect()
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("accepted", "The value that a server has accepted."),
        ("knows", "The value that a running server knows to be chosen."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, _: &str) -> Vec<String> {
        let value = match name {
            "accepted" => node.disk.accepted.as_ref().map(|proposal| &proposal.value).or(node.disk.vote.as_ref()),
            _ => node.state.and_then(State::server).and_then(|server| server.chosen.as_ref()),
        };
        value.iter().map(ToString::to_string).collect()
    }

    fn sample_requests() -> &'static [&'static str] {
        &["propose A", "propose B", "propose C"]
    }
}

/// Counts the promises for a ballot, or in phase 2, the acceptors that accepted its proposal.
fn tally(world: &World<Paxos>, ballot: Ballot, proposer: NodeId, server: &Server) -> Tally {
    let title = match &server.phase {
        Phase::Accepting(accepting) => text!("paxos-tally-accepted", value = accepting.proposal.value, ballot),
        _ => text!("paxos-tally-promised", ballot),
    };
    let has_answered = |acceptor| match &server.phase {
        Phase::Accepting(accepting) => accepting.accepted.contains(&acceptor),
        Phase::Preparing(preparing) => preparing.promises.contains_key(&acceptor),
        Phase::Idle | Phase::BackingOff | Phase::Asking { .. } | Phase::Offering { .. } => false,
    };
    let (needed, acceptors) = (server.phase.needed(world.config()), world.config().acceptor_ids());
    Tally::new(proposer, title, needed, acceptors, has_answered)
}
