//! How the lab configures and shows three-phase commit.

use core::ops::RangeInclusive;

use quorum_common::{client, view::face};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Mutant, NodeId, NodeRef, Rule, SearchPlan, Setting,
    Text, World,
    inspect::{Arrangement, Face, Icon, PictureInfo, Tone},
    text,
};

use super::{Bugs, COORDINATOR, Config, Disk, Phase, Predicate, Round, State, ThreePhaseCommit, spec};

const TIMEOUT: Setting = Setting { id: "timeout", min: 1, max: 1_000, default: 40 };

impl LabProtocol for ThreePhaseCommit {
    const ID: &'static str = "three-phase-commit";
    const SERVERS: RangeInclusive<u8> = 3..=7;
    const CLIENTS: RangeInclusive<u8> = 1..=3;
    const DEFAULT_SIZE: Members = Members { servers: 4, clients: 1 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const SETTINGS: &'static [Setting] = &[TIMEOUT];
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::LATE_MESSAGES);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        let members = choice.members();
        Ok(Config { members, timeout: TIMEOUT.of(&choice.options)?, bugs: Bugs::default() })
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Client(requests) = state { Some(requests.answers) } else { None }
    }
}

impl Inspect for ThreePhaseCommit {
    const TEXTS: &'static str = "three-pc";
    const RULES: &'static [Rule] = &[
        Rule::new("prepare", &[]),
        Rule::new("vote", &[]),
        Rule::new("pre-commit", &[]),
        Rule::new("abort", &[]),
        Rule::new("acknowledge", &[]),
        Rule::new("commit", &[]),
        Rule::new("finish", &[]),
        Rule::new("take-over", &["decides-on-timeout"]),
        Rule::new("report", &[]),
        Rule::new("terminate", &["skips-second-precommit"]),
        Rule::new("restart", &["recovers-alone"]),
        Rule::new("client", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);

    fn arrangement(world: &World<Self>) -> Arrangement {
        Arrangement::Groups(vec![vec![COORDINATOR], world.members().server_ids().skip(1).collect()])
    }

    fn uses_link(_: &Config, a: NodeId, b: NodeId) -> bool {
        !a.is_client() && !b.is_client() || a == COORDINATOR || b == COORDINATOR
    }

    fn face(_: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        let server = match state {
            State::Server(server) => server,
            State::Client(requests) => return client::face(requests.current().map(|it| (it.to_string(), COORDINATOR))),
        };
        let round = server.running.values().find_map(|running| running.collects).map(|(round, _)| round);
        let phase = disk.open.values().map(|(phase, _)| phase).next().or(disk.decided.values().next_back());
        let (icon, tone, caption) = match (round, phase) {
            (Some(Round::Votes), _) => (Icon::Leader, Tone::Ask, "three-pc-collects-votes"),
            (Some(Round::States(..)), _) => (Icon::Leader, Tone::Ask, "three-pc-collects-states"),
            (Some(Round::Acks), _) => (Icon::Leader, Tone::Lead, "three-pc-collects-acks"),
            _ if !server.restarted.is_empty() => (Icon::Locked, Tone::Calm, "three-pc-asks"),
            (_, Some(Phase::Uncertain)) => (Icon::Locked, Tone::Ask, "three-pc-uncertain"),
            (_, Some(Phase::PreCommitted)) => (Icon::Locked, Tone::Lead, "three-pc-pre-committed"),
            (_, Some(Phase::Committed)) => (Icon::Settled, Tone::Grant, "three-pc-committed"),
            (_, Some(Phase::Aborted)) => (Icon::Settled, Tone::Refuse, "three-pc-aborted"),
            (_, None) => (if id == COORDINATOR { Icon::Leader } else { Icon::Store }, Tone::Calm, "three-pc-idle"),
        };
        let badge = (id != COORDINATOR).then(|| text!("three-pc-balance", balance = disk.balance()));
        Face { badge, ..face(icon, tone, Text::new(caption)) }
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[("balance", "The balance of a participant's account.")];

    fn fact(node: &NodeRef<'_, Self>, _: &str, _: &str) -> Vec<String> {
        vec![node.disk.balance().to_string()]
    }

    fn sample_requests() -> &'static [&'static str] {
        &["transfer A B 30", "transfer B A 30", "transfer A B 500"]
    }
}
