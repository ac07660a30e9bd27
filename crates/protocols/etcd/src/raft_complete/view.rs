//! How the lab shows the protocol and searches it.

use std::ops::RangeInclusive;

use quorum_common::{client::running, machine};
use quorum_kernel::{
    BadChoice, CaseTable, Choice, Endurance, Inspect, LabProtocol, Members, Mutant, NodeId, NodeRef, Rule, SearchPlan,
    Setting, Text, World,
    inspect::{Cell, Face, PictureInfo, Slot, StateRow, StateTable},
    operation::Meaning,
    text,
};
use quorum_raft::{
    complete::{Change, Configuration},
    raft,
};

use super::{Answer, Config, Disk, Note, Predicate, RaftComplete, Request, State, config, describe, searches, store};

impl LabProtocol for RaftComplete {
    const ID: &'static str = "raft-complete";
    const VERSION: u32 = 2;
    const OLDEST_VERSION: u32 = 1;
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const SERVERS: RangeInclusive<u8> = 1..=7;
    const DEFAULT_SIZE: Members = Members { servers: 5, clients: 1 };
    const SETTINGS: &'static [Setting] = config::SETTINGS;
    const CASES: &'static [CaseTable] = &[raft::READ, store::SERIAL];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[
        &[("voters", 5), ("snapshot-every", 1)],
        &[("pre-vote", 0)],
        &[("check-quorum", 0)],
        &[("lease", 1), ("kept-entries", 0)],
    ];
    const MUTANTS: &'static [Mutant<Config>] = searches::VARIANTS;
    const SWEPT_REQUESTS: &'static [&'static str] = &["cas x 1 4", "delete x"];
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::WITHIN_FAULT_MODEL;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::OUTSIDE_FAULT_MODEL);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::chosen(choice)
    }

    fn set_version(config: &mut Config, version: u32) {
        config.log.bugs.repeats_changes |= version == 1;
        config.log.bugs.skips_idle_changes = version == 1;
    }

    fn has_local_reads(_: &Config) -> bool {
        true
    }

    fn answers(state: &State) -> Option<u32> {
        state.answers()
    }

    fn meaning(_: NodeId, request: &Request, reply: Option<&Answer>) -> Option<Meaning> {
        let Request::Store(command) = request else { return None };
        Some(machine::meaning(command, if let Some(Answer::Store(answer)) = reply { Some(answer) } else { None }))
    }
}

/// A running server's latest configuration.
pub fn configuration(node: &NodeRef<'_, RaftComplete>) -> Option<Configuration> {
    Some(node.state?.server()?.log.raft.configuration(&node.disk.log.raft.log))
}

impl Inspect for RaftComplete {
    const TEXTS: &'static str = "raft-complete";
    const RULES: &'static [Rule] = &[
        Rule::new("log", &["skips-confirmation", "reads-before-commit", "executes-retries", "no-heartbeats"]),
        Rule::new("request", &["follower-reads", "idle-follower-reads"]),
        Rule::new("ask", &["leaves-early"]),
        Rule::new("pre-vote", &["prevote-reply-has-own-term"]),
        Rule::new("stay", &[]),
        Rule::new("check-quorum", &["one-follower-is-enough"]),
        Rule::new(
            "change",
            &[
                "changes-before-commit",
                "overlapping-changes",
                "repeats-changes",
                "waits-for-old-entries",
                "uses-applied-voters",
            ],
        ),
        Rule::new("joint", &["swaps-at-once"]),
        Rule::new("leave", &[]),
        Rule::new("transfer", &[]),
        Rule::new(
            "snapshot",
            &[
                "snapshot-forgets-clients",
                "snapshot-forgets-voters",
                "snapshot-forgets-last-entry",
                "snapshot-in-two-writes",
            ],
        ),
        Rule::new("install", &["installs-any-snapshot", "snapshot-ends-log", "never-sends-snapshot"]),
        Rule::new("client", &["never-retries", "reuses-numbers", "renumbers-retries", "sends-ahead"]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);

    fn face(_: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::Server(server) => describe::face(id, &server.log, &disk.log),
            State::Client(client) => client.face(),
        }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        describe::badge(&disk.log)
    }

    fn slots(state: Option<&State>, disk: &Disk) -> Vec<Slot> {
        describe::slots(state.and_then(State::server).map(|server| &server.log), &disk.log)
    }

    fn describe_note(note: &Note) -> Text {
        describe::note(note)
    }

    fn is_routine(note: &Note) -> bool {
        describe::is_routine(note)
    }

    fn era(id: NodeId, note: &Note) -> Option<Text> {
        describe::era(id, note)
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let row = |node: NodeRef<'_, Self>| {
            let (known, disk) = (configuration(&node).unwrap_or_default(), &node.disk.log);
            let cells = [
                text!("raft-complete-data", data = known.voters),
                text!("raft-complete-data", data = known.learners),
                text!("raft-complete-data", data = disk.snapshot_index()),
                text!("raft-complete-data", data = disk.raft.log.last_index()),
            ];
            StateRow { node: node.id, cells: cells.map(|cell| Cell::plain([cell])).into() }
        };
        vec![StateTable::new(
            Self::TEXTS,
            "members",
            &["voters", "learners", "snapshot", "log"],
            world.servers().map(row),
        )]
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("value KEY", "The key's value in a running server's state machine."),
        ("term", "A server's term."),
        ("voters", "The voters in a running server's latest configuration."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, key: &str) -> Vec<String> {
        match name {
            "term" => vec![node.disk.log.raft.term.to_string()],
            "voters" => configuration(node).unwrap_or_default().voters.all().iter().map(|id| id.to_string()).collect(),
            _ => {
                let value = node.state.and_then(State::server).and_then(|server| server.service().machine().get(key));
                value.iter().map(ToString::to_string).collect()
            }
        }
    }

    fn request_about(world: &World<Self>, server: NodeId) -> Option<(Text, Request)> {
        let (leader, ..) = running(world).find(|(.., replica)| replica.leads() && !server.is_client())?;
        Some(if configuration(&world.node(leader))?.voters.incoming().contains(server) {
            (text!("raft-complete-remove"), Request::Change(Change::Remove { server }))
        } else {
            (text!("raft-complete-add"), Request::Change(Change::Add { server }))
        })
    }

    fn sample_requests() -> &'static [&'static str] {
        &[
            "put x 1",
            "append x 2",
            "get x",
            "add n4",
            "add-learner n5",
            "replace n2 n5",
            "remove n3",
            "remove n1",
            "add n1",
            "transfer n2",
        ]
    }
}
