//! How the lab configures and shows PBFT, and what lessons can check.

use core::ops::RangeInclusive;

use quorum_common::{
    client,
    machine::{self, Answer, Command},
    view::{face, member, slots},
};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef, ProtocolCondition,
    Rule, SearchPlan, Setting, Text, World,
    inspect::{Cell, Face, Icon, PictureInfo, Slot, StateRow, StateTable, Tone},
    operation::Meaning,
    text,
};
use serde::Deserialize;

use super::{Config, Disk, Message, Operation, Pbft, State, config::Bugs, spec};

const TRAITORS: Setting = Setting { id: "traitors", min: 0, max: 2, default: 1 };
const LIES: Setting = Setting::switch("lies", false);

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A server has executed at least this many operations.
    Executed { node: NodeId, at_least: u32 },
    /// A server's store has this value.
    Value { node: NodeId, key: String, value: String },
    /// This server is prepared for an operation that it hasn't executed yet.
    Prepared(NodeId),
    /// An honest replica has entered this view or a later one.
    View(u32),
    /// Two honest replicas have executed different operations with the same sequence number.
    Disagree {},
}

impl ProtocolCondition<Pbft> for Predicate {
    fn holds(&self, world: &World<Pbft>, monitor: &Monitor<Pbft>) -> bool {
        let on = |id: &NodeId, is: &dyn Fn(&Disk) -> bool| member(world, *id).is_some_and(|node| is(node.disk));
        let mut honest = world.servers().filter(|node| !world.config().is_traitor(node.id));
        match self {
            Self::Executed { node, at_least } => on(node, &|disk| disk.executed() >= *at_least),
            Self::Value { node, key, value } => on(node, &|disk| disk.store.machine().has(key, Some(value))),
            Self::Prepared(node) => on(node, &|disk| !disk.prepared.is_empty()),
            Self::View(view) => honest.any(|node| (node.disk.view, !node.disk.is_changing) >= (*view, true)),
            Self::Disagree {} => monitor.ghost("agreement").is_some_and(|ghost| ghost.broken.is_some()),
        }
    }
}

impl LabProtocol for Pbft {
    const ID: &'static str = "pbft";
    const VERSION: u32 = 2;
    const OLDEST_VERSION: u32 = 1;
    const SERVERS: RangeInclusive<u8> = 4..=9;
    const CLIENTS: RangeInclusive<u8> = 1..=3;
    const DEFAULT_SIZE: Members = Members { servers: 5, clients: 2 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const SETTINGS: &'static [Setting] = &[TRAITORS, LIES];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[&[("traitors", 0)], &[("lies", 1)]];
    const SWEPT_REQUESTS: &'static [&'static str] = &["append x 3", "cas x 1 4", "delete x"];
    const ENDURANCE: Option<Endurance<Self>> = Some(spec::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::TOO_MANY_TRAITORS);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        let members = choice.members();
        let (traitors, lies) = (TRAITORS.of(&choice.options)? as u8, LIES.of(&choice.options)? == 1);
        Ok(Config { members, traitors, lies, bugs: Bugs::default() })
    }

    fn set_version(config: &mut Config, version: u32) {
        config.bugs.any_request_stops_timer = version == 1;
        config.bugs.timeout_stops_growing = version == 1;
    }

    /// Each request takes dozens of messages.
    fn sweep_percent(_: &Config) -> u64 {
        50
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Client(client) = state { Some(client.requests.answers) } else { None }
    }

    fn meaning(_: NodeId, command: &Command, answer: Option<&Answer>) -> Option<Meaning> {
        Some(machine::meaning(command, answer))
    }
}

/// The operation's last word, which is usually its value.
fn short(operation: &Operation) -> String {
    operation.to_string().rsplit(' ').next().unwrap_or_default().chars().take(5).collect()
}

impl Inspect for Pbft {
    const TEXTS: &'static str = "pbft";
    const RULES: &'static [Rule] = &[
        Rule::new("request", &[]),
        Rule::new("pre-prepare", &[]),
        Rule::new("prepare", &[]),
        Rule::new("commit", &["quorum-2f-plus-1", "counts-repeats"]),
        Rule::new("execute", &["no-commit-phase"]),
        Rule::new("view-change", &["votes-after-complaint"]),
        Rule::new("join", &[]),
        Rule::new("new-view", &["ignores-certificates", "keeps-oldest-certificate"]),
        Rule::new("resend", &[]),
        Rule::new("catch-up", &[]),
        Rule::new("traitor", &[]),
        Rule::new("client", &["believes-one-reply"]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);

    fn uses_link(config: &Config, a: NodeId, b: NodeId) -> bool {
        config.signer(a) != config.signer(b)
    }

    fn face(config: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        if let State::Client(client) = state {
            return client::face(client.requests.current().map(|it| (it.to_string(), config.primary(client.view))));
        }
        let is_primary = config.primary(disk.view) == config.signer(id) && !disk.is_changing;
        let icon = if is_primary { Icon::Leader } else { Icon::Follower };
        let face = match disk.accepted.first_key_value() {
            _ if config.signer(id) != id => face(icon, Tone::Refuse, text!("pbft-twin", name = config.signer(id))),
            _ if config.is_traitor(id) => face(icon, Tone::Refuse, text!("pbft-traitor")),
            _ if disk.is_changing => face(Icon::Candidate, Tone::Ask, text!("pbft-changing")),
            Some((sequence, operation)) if disk.is_prepared(*sequence) => {
                face(Icon::Locked, Tone::Grant, text!("pbft-prepared", operation = short(operation)))
            }
            Some((_, operation)) => face(icon, Tone::Ask, text!("pbft-accepted", operation = short(operation))),
            None if is_primary => face(icon, Tone::Lead, text!("pbft-primary")),
            None => face(icon, Tone::Calm, text!("pbft-backup")),
        };
        Face { badge: Some(text!("pbft-in-view", view = disk.view)), ..face }
    }

    /// The executed operations are filled, and the accepted ones aren't.
    fn slots(_: Option<&State>, disk: &Disk) -> Vec<Slot> {
        slots(&Vec::from_iter(disk.log.iter().chain(disk.accepted.values()).map(short)), disk.log.len())
    }

    fn tag(_: &Config, message: &Message) -> Option<String> {
        let (Message::PrePrepare(it) | Message::Prepare(it) | Message::Commit(it)) = message else { return None };
        Some(short(&it.operation))
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let row = |node: NodeRef<'_, Self>| {
            let line = |(sequence, operation): (u32, &Operation)| text!("pbft-numbered", sequence, operation);
            let (disk, first) = (node.disk, node.disk.log.len().saturating_sub(4));
            let cells = vec![
                Cell::plain(disk.accepted.iter().map(|(sequence, it)| line((*sequence, it)))),
                Cell::plain(disk.prepared.iter().map(|(sequence, (_, it))| line((*sequence, it)))),
                Cell::plain((1..).zip(&disk.log).skip(first).map(line)),
            ];
            StateRow { node: node.id, cells }
        };
        vec![StateTable::new(Self::TEXTS, "replicas", &["accepted", "prepared", "executed"], world.servers().map(row))]
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("value KEY", "The key's value in a server's store."),
        ("answer", "The last answer that a client has believed."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, key: &str) -> Vec<String> {
        match (name, node.state) {
            ("value", _) => node.disk.store.machine().get(key).iter().map(ToString::to_string).collect(),
            (_, Some(State::Client(client))) => client.last_answer.iter().map(ToString::to_string).collect(),
            _ => Vec::new(),
        }
    }

    fn sample_requests() -> &'static [&'static str] {
        &["put x 1", "put x 2", "get x"]
    }
}
