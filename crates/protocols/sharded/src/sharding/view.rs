//! How the lab configures and shows the store, and what lessons can check.

use core::ops::RangeInclusive;

use quorum_common::{
    client, machine as store,
    view::{face, member},
};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef, ProtocolCondition,
    Rule, SearchPlan, Setting, Text, World,
    inspect::{Arrangement, Cell, Face, Icon, PictureInfo, Slot, StateRow, StateTable, TimerPurpose, Tone},
    operation::Meaning,
    text,
};
use serde::Deserialize;

use super::{
    Answer, Body, Bugs, Config, Machine, Map, Message, Placement, Request, Sharding, State, Timer,
    spec::{self, as_client, machine},
};
use crate::group::{Disk, Layout};

const HASHES: Setting = Setting::switch("hashes", false);
const CLEANUP: Setting = Setting { id: "cleanup", min: 50, max: 5_000, default: 300 };

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A server stores at least this many keys, including orphans.
    Stores { node: NodeId, at_least: usize },
    /// A server stores keys that its shard doesn't own.
    Orphans(NodeId),
    /// A server's shard serves this key, or has only paused that for a move.
    Owns { node: NodeId, key: String },
    /// A server has served at least this many requests for single keys.
    Load { node: NodeId, at_least: u32 },
    /// The directory is moving a range.
    Moving {},
    /// A client's last scan or count has found exactly this many keys.
    Found(usize),
    /// A client has asked exactly this many shards in its latest scan or count.
    ShardsAsked(u32),
    /// This client has replaced its first map.
    NewMap(NodeId),
}

impl ProtocolCondition<Sharding> for Predicate {
    fn holds(&self, world: &World<Sharding>, _: &Monitor<Sharding>) -> bool {
        let shard = |id: &NodeId| machine(&member(world, *id)?)?.shard();
        let mut clients = world.nodes().filter_map(as_client);
        match self {
            Self::Stores { node, at_least } => shard(node).is_some_and(|it| it.rows.len() >= *at_least),
            Self::Orphans(node) => shard(node).is_some_and(|it| it.rows.keys().any(|key| !it.owns(key))),
            Self::Owns { node, key } => shard(node).is_some_and(|it| it.owns(key)),
            Self::Load { node, at_least } => shard(node).is_some_and(|it| it.load >= *at_least),
            Self::Moving {} => world.servers().filter_map(|node| machine(&node)).any(Machine::is_moving),
            Self::Found(count) => clients.any(|it| it.found.as_ref().is_some_and(|keys| keys.len() == *count)),
            Self::ShardsAsked(count) => clients.any(|it| it.shards_asked == *count),
            Self::NewMap(id) => member(world, *id).and_then(as_client).is_some_and(|it| it.map.version > 1),
        }
    }
}

impl LabProtocol for Sharding {
    const ID: &'static str = "sharding";
    const SERVERS: RangeInclusive<u8> = 3..=10;
    const CLIENTS: RangeInclusive<u8> = 1..=3;
    const DEFAULT_SIZE: Members = Members { servers: 7, clients: 1 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const SETTINGS: &'static [Setting] = &[HASHES, CLEANUP];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[&[("hashes", 1)]];
    const SWEPT_REQUESTS: &'static [&'static str] = &["delete apple", "cas apple 1 4"];
    const ENDURANCE: Option<Endurance<Self>> = Some(spec::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::WIPE);

    type Predicate = Predicate;

    /// There are two shards, or three if there are 4 or 10 servers.
    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        let layout = Layout::new(choice.servers, if matches!(choice.servers, 4 | 10) { 4 } else { 3 });
        let placement = [Placement::Ranges, Placement::Hashes][HASHES.of(&choice.options)? as usize];
        Ok(Config {
            members: choice.members(),
            first_map: Map::new(placement, &Vec::from_iter(layout.groups().skip(1))),
            layout,
            cleanup_ms: CLEANUP.of(&choice.options)?,
            bugs: Bugs::default(),
        })
    }

    /// Raft's heartbeats make runs slow.
    fn sweep_percent(config: &Config) -> u64 {
        if config.members.servers > 4 { 50 } else { 100 }
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Client(client) = state { Some(client.requests.answers) } else { None }
    }

    fn meaning(_: NodeId, request: &Request, reply: Option<&Answer>) -> Option<Meaning> {
        let Request::Key(command) = request else { return None };
        let answer = if let Some(Answer::Key(answer)) = reply { Some(answer) } else { None };
        Some(store::meaning(command, answer))
    }
}

impl Inspect for Sharding {
    const TEXTS: &'static str = "sharding";
    const RULES: &'static [Rule] = &[
        Rule::new("route", &[]),
        Rule::new("refresh", &[]),
        Rule::new("serve", &[]),
        Rule::new("scan", &["counts-orphans", "scans-trust-map"]),
        Rule::new("map", &[]),
        Rule::new("move", &[]),
        Rule::new("copy", &[]),
        Rule::new("freeze", &["keeps-serving", "leaves-replies-behind"]),
        Rule::new("commit", &[]),
        Rule::new("release", &[]),
        Rule::new("clean-up", &[]),
        Rule::new("log", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);

    fn arrangement(world: &World<Self>) -> Arrangement {
        let layout = &world.config().layout;
        Arrangement::Groups(layout.groups().map(|group| layout.members(group).iter().collect()).collect())
    }

    /// Among groups with Raft, that would be too many.
    fn uses_link(config: &Config, a: NodeId, b: NodeId) -> bool {
        let (group_a, group_b) = (config.layout.address(a), config.layout.address(b));
        group_a == group_b || (group_a, group_b) == (a, b)
    }

    fn face(_: &Config, _: NodeId, state: &State, disk: &Disk<Machine>) -> Face {
        let server = match state {
            State::Server(server) => &server.member,
            State::Client(client) => {
                let waits_for =
                    client.requests.current().map(ToString::to_string).zip(client.unanswered.keys().next().copied());
                let badge = Some(text!("sharding-map", version = client.map.version));
                return Face { badge, ..client::face(waits_for) };
            }
        };
        let icon = if server.is_replicated() { Icon::Leader } else { Icon::Store };
        match server.machine(disk) {
            _ if !server.leads() => face(Icon::Follower, Tone::Calm, text!("sharding-follower")),
            Machine::Directory(directory) => {
                let caption = match &directory.moving {
                    Some(moving) => text!("sharding-moving", range = moving.plan.range),
                    None => text!("sharding-ranges", count = directory.map.ranges().count()),
                };
                let badge = Some(text!("sharding-map", version = directory.map.version));
                Face { badge, ..face(icon, Tone::Lead, caption) }
            }
            Machine::Shard(shard) => match shard.frozen() {
                Some(range) => face(Icon::Locked, Tone::Ask, text!("sharding-frozen", range)),
                None => face(icon, Tone::Report, text!("sharding-load", count = shard.load)),
            },
        }
    }

    /// A shard's keys. Orphans aren't filled.
    fn slots(state: Option<&State>, disk: &Disk<Machine>) -> Vec<Slot> {
        let copy =
            if let Some(State::Server(it)) = state { Some(it.member.machine(disk)) } else { disk.machine.as_ref() };
        let Some(shard) = copy.and_then(Machine::shard) else { return Vec::new() };
        let slot = |(position, key): (u64, &std::sync::Arc<str>)| Slot {
            position,
            text: key.chars().take(5).collect(),
            settled: shard.owns(key),
        };
        (1..).zip(shard.rows.keys()).skip(shard.rows.len().saturating_sub(6)).map(slot).collect()
    }

    fn tag(_: &Config, message: &Message) -> Option<String> {
        match message {
            Message::Own(Body::Request { command, .. }) => Some(command.key().chars().take(8).collect()),
            Message::Own(Body::Map(map)) => Some(format!("v{}", map.version)),
            _ => None,
        }
    }

    fn describe_timer(timer: &Timer) -> TimerPurpose {
        match timer {
            Timer::Raft(inner) => TimerPurpose::Named(inner.to_string()),
            own => TimerPurpose::of_label(&own.to_string()),
        }
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let row = |node: NodeRef<'_, Self>| {
            let (id, copy) = (node.id, machine(&node));
            let map = copy.and_then(Machine::directory).map(|it| &it.map).or(as_client(node).map(|it| &it.map));
            let served = copy.and_then(Machine::shard).map(|it| it.served().into_iter().map(|range| (range, it.id)));
            let ranges = map.into_iter().flat_map(Map::ranges).chain(served.into_iter().flatten());
            let lines = ranges.map(|(range, shard)| text!("sharding-range-of", range, shard));
            StateRow { node: id, cells: vec![Cell::plain(lines)] }
        };
        vec![StateTable::new(Self::TEXTS, "maps", &["ranges"], world.nodes().map(row))]
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("keys", "The keys that a shard's server stores, including orphans."),
        ("stored", "How many keys a shard's server stores, including orphans."),
        ("value KEY", "The key's value on a shard's server."),
        ("load", "How many requests for single keys a shard has served."),
        ("found", "How many keys a client's last scan or count has found."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, key: &str) -> Vec<String> {
        match (name, machine(node).and_then(Machine::shard), node.state) {
            ("keys", Some(shard), _) => shard.rows.keys().map(ToString::to_string).collect(),
            ("stored", Some(shard), _) => vec![shard.rows.len().to_string()],
            ("value", Some(shard), _) => shard.rows.get(key).iter().map(ToString::to_string).collect(),
            ("load", Some(shard), _) => vec![shard.load.to_string()],
            ("found", _, Some(State::Client(client))) => client.found.iter().map(|it| it.len().to_string()).collect(),
            _ => Vec::new(),
        }
    }

    fn sample_requests() -> &'static [&'static str] {
        &[
            "put apple 1",
            "append kiwi 2",
            "put pear 3",
            "get kiwi",
            "count",
            "scan a m",
            "split kiwi",
            "move kiwi n2",
            "move kiwi n5",
        ]
    }

    fn sample_requests_in(config: &Config) -> &'static [&'static str] {
        if config.layout.groups().any(|group| group == NodeId::server(5)) {
            return Self::sample_requests();
        }
        &[
            "put apple 1",
            "append kiwi 2",
            "put pear 3",
            "get kiwi",
            "count",
            "scan a m",
            "split kiwi",
            "move kiwi n2",
            "move kiwi n3",
        ]
    }
}
