//! How the lab configures and shows Spanner, and what lessons can check.

use core::ops::RangeInclusive;

use quorum_common::{
    client,
    view::{face, member},
};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef, ProtocolCondition,
    Rule, SearchPlan, Setting, Text, World,
    inspect::{
        Arrangement, Cell, Face, Icon, LaneOwners, LanesInfo, PictureInfo, StateRow, StateTable, StrokeKind,
        TimerPurpose, Tone,
    },
    text,
};
use serde::Deserialize;

use super::{
    Body, Bugs, Client, Config, Key, Message, Note, Spanner, State, Tablet, Timer,
    spec::{self, tablet},
};
use crate::group::{Disk, Layout};

const UNCERTAINTY: Setting = Setting { id: "uncertainty", min: 0, max: 200, default: 50 };
const SKEW: Setting = Setting { id: "skew", min: 0, max: 500, default: 40 };

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A server's newest version has this value.
    Value {
        node: NodeId,
        /// The value.
        is: i64,
    },
    /// A transaction has a lock on this server.
    Locked(NodeId),
    /// This server has a prepared write.
    Prepared(NodeId),
    /// This server has logged its decision to commit, but not yet applied it.
    Committing(NodeId),
    /// This server's announcement of a commit is on its way to the other group.
    Announces(NodeId),
    /// This server leads its group.
    Leads(NodeId),
    /// A client's last `read` has returned these values.
    Saw {
        /// The value of `x`.
        x: i64,
        /// The value of `y`.
        y: i64,
    },
    /// A transaction of this client was aborted.
    Aborted(NodeId),
}

fn as_client<'a>(node: &NodeRef<'a, Spanner>) -> Option<&'a Client> {
    if let State::Client(client) = node.state? { Some(client) } else { None }
}

impl ProtocolCondition<Spanner> for Predicate {
    fn holds(&self, world: &World<Spanner>, _: &Monitor<Spanner>) -> bool {
        let on = |id: NodeId| tablet(&member(world, id)?);
        match *self {
            Self::Value { node, is } => on(node).is_some_and(|it| it.newest().value == is),
            Self::Locked(id) => on(id).is_some_and(is_locked),
            Self::Prepared(id) => on(id).is_some_and(|it| it.locks.prepared_write().is_some()),
            Self::Committing(id) => on(id).is_some_and(Tablet::is_committing),
            Self::Announces(id) => world.in_flight().any(|mail| {
                let is_commit = matches!(mail.message, Message::Own(Body::Outcome { timestamp: Some(_), .. }));
                is_commit && mail.from == id && !mail.to.is_client()
            }),
            Self::Leads(id) => {
                matches!(member(world, id).and_then(|node| node.state), Some(State::Server(it)) if it.member.leads())
            }
            Self::Saw { x, y } => world.nodes().any(|node| as_client(&node).is_some_and(|it| it.seen == Some([x, y]))),
            Self::Aborted(id) => member(world, id).and_then(|node| as_client(&node)).is_some_and(|it| it.aborts > 0),
        }
    }
}

fn is_locked(tablet: &Tablet) -> bool {
    tablet.locks.iter().any(|(_, open)| open.has_read_lock || open.has_write_lock())
}

impl LabProtocol for Spanner {
    const ID: &'static str = "spanner";
    const SERVERS: RangeInclusive<u8> = 2..=6;
    const CLIENTS: RangeInclusive<u8> = 1..=3;
    const DEFAULT_SIZE: Members = Members { servers: 6, clients: 1 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const SETTINGS: &'static [Setting] = &[UNCERTAINTY, SKEW];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[&[("uncertainty", 7), ("skew", 7)]];
    const ENDURANCE: Option<Endurance<Self>> = Some(spec::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::WRONG_CLOCKS);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Ok(Config {
            members: choice.members(),
            layout: Layout::new(choice.servers, 2),
            uncertainty: UNCERTAINTY.of(&choice.options)?,
            skew: SKEW.of(&choice.options)?,
            bugs: Bugs::default(),
        })
    }

    /// Nothing sets a clock back, and each commit waits for the fastest one. In longer runs, the jumps add up to seconds.
    fn sweep_percent(_: &Config) -> u64 {
        40
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Client(client) = state { Some(client.requests.answers) } else { None }
    }
}

impl Inspect for Spanner {
    const TEXTS: &'static str = "spanner";
    const RULES: &'static [Rule] = &[
        Rule::new("begin", &["snapshot-isolation", "no-conflict-check"]),
        Rule::new("lock", &[]),
        Rule::new("wound", &[]),
        Rule::new("commit", &[]),
        Rule::new("prepare", &["no-conflict-check"]),
        Rule::new("decide", &[]),
        Rule::new("wait", &["no-commit-wait"]),
        Rule::new("apply", &[]),
        Rule::new("give-up", &[]),
        Rule::new("read-only", &[]),
        Rule::new("safe-time", &["forgets-read-promise", "reads-past-prepare"]),
        Rule::new("retry", &[]),
        Rule::new("log", &[]),
    ];
    const LANES: Option<LanesInfo> = Some(LanesInfo { id: "transactions", who: LaneOwners::All });
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);

    fn arrangement(world: &World<Self>) -> Arrangement {
        let config = world.config();
        Arrangement::Groups(Key::ALL.map(|key| config.layout.members(config.group(key)).iter().collect()).into())
    }

    /// Among groups with Raft, that would be too many.
    fn uses_link(config: &Config, a: NodeId, b: NodeId) -> bool {
        let (group_a, group_b) = (config.layout.address(a), config.layout.address(b));
        group_a == group_b || (group_a, group_b) == (a, b)
    }

    fn face(config: &Config, _: NodeId, state: &State, disk: &Disk<Tablet>) -> Face {
        let server = match state {
            State::Server(server) => server,
            State::Client(client) => {
                let asked = client.unanswered.keys().next().map(|key| client.leaders.of(config.group(*key)));
                return client::face(client.requests.current().map(ToString::to_string).zip(asked));
            }
        };
        let tablet = server.member.machine(disk);
        let icon = if server.member.is_replicated() { Icon::Leader } else { Icon::Store };
        let face = match server.waits_for {
            Some(timestamp) => face(Icon::Locked, Tone::Lead, text!("spanner-waiting", timestamp)),
            None if !server.member.leads() => face(Icon::Follower, Tone::Calm, text!("spanner-follower")),
            None if is_locked(tablet) => face(Icon::Locked, Tone::Ask, text!("spanner-locked")),
            None => face(icon, Tone::Lead, text!("spanner-uncertain", ms = config.uncertainty)),
        };
        Face { badge: Some(text!("spanner-balance", key = tablet.key, value = tablet.newest().value)), ..face }
    }

    fn tag(_: &Config, message: &Message) -> Option<String> {
        match message {
            Message::Own(Body::ReadAt { timestamp, .. } | Body::Outcome { timestamp: Some(timestamp), .. }) => {
                Some(format!("@{timestamp}"))
            }
            Message::Own(Body::Value { version, .. }) => Some(version.value.to_string()),
            _ => None,
        }
    }

    fn describe_timer(timer: &Timer) -> TimerPurpose {
        match timer {
            Timer::Raft(inner) => TimerPurpose::Named(inner.to_string()),
            own => TimerPurpose::of_label(&own.to_string()),
        }
    }

    fn describe_note(note: &Note) -> Text {
        match note {
            Note::Begins { request, .. } => text!("spanner-begins", request),
            Note::Ends { request, timestamp: Some(timestamp) } => text!("spanner-is-done", request, timestamp),
            Note::Ends { request, timestamp: None } => text!("spanner-retries", request),
            Note::Waits { timestamp, ms } => text!("spanner-waits", timestamp, ms),
            Note::HasWaited { timestamp } => text!("spanner-has-waited", timestamp),
            Note::Other(text) => text.clone(),
        }
    }

    fn is_routine(note: &Note) -> bool {
        matches!(note, Note::Begins { .. })
    }

    fn draw(note: &Note) -> Vec<StrokeKind> {
        vec![match note {
            Note::Begins { request, .. } => StrokeKind::begin(text!("spanner-bar", request), Tone::Client),
            Note::Ends { request, timestamp: Some(timestamp) } => {
                StrokeKind::end_as(text!("spanner-bar-done", request, timestamp), Tone::Grant)
            }
            Note::Ends { request, timestamp: None } => {
                StrokeKind::end_as(text!("spanner-bar-aborted", request), Tone::Refuse)
            }
            Note::Waits { timestamp, .. } => StrokeKind::begin(text!("spanner-waiting", timestamp), Tone::Lead),
            Note::HasWaited { .. } => StrokeKind::end(),
            Note::Other(_) => return Vec::new(),
        }]
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let row = |node: NodeRef<'_, Self>| {
            let versions = tablet(&node).into_iter().flat_map(|it| it.versions.iter().rev().take(4));
            let versions = versions.map(|it| text!("spanner-version", value = it.value, timestamp = it.timestamp));
            let locks = tablet(&node).into_iter().flat_map(|it| it.locks.iter()).filter_map(|(tx, open)| {
                let id = if open.has_write_lock() { "spanner-write-lock" } else { "spanner-read-lock" };
                (open.has_write_lock() || open.has_read_lock).then(|| text!(id, client = tx.client))
            });
            StateRow { node: node.id, cells: vec![Cell::plain(versions), Cell::plain(locks)] }
        };
        vec![StateTable::new(Self::TEXTS, "versions", &["versions", "locks"], world.servers().map(row))]
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("balance", "The newest value on a server."),
        ("saw KEY", "The value of `x` or `y` in a client's last `read`."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, key: &str) -> Vec<String> {
        let value = match name {
            "balance" => tablet(node).map(|it| it.newest().value),
            _ => as_client(node).and_then(|it| Some(it.seen?[key.parse::<Key>().ok()? as usize])),
        };
        value.iter().map(ToString::to_string).collect()
    }

    fn sample_requests() -> &'static [&'static str] {
        &["transfer x 30", "transfer y 30", "read", "withdraw x 150", "withdraw y 150", "put x 200"]
    }
}
