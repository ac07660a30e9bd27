//! How the lab shows ZooKeeper and searches it.

pub(super) mod picture;
pub mod predicate;

use std::ops::RangeInclusive;

use quorum_common::{client, coordination};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, Kinds, LabProtocol, Members, Mutant, NodeId, NodeRef, Rule, SearchPlan,
    Setting, Text, World,
    inspect::{self, Arrangement, Cell, Face, Field, Icon, Look, PictureInfo, Slot, StateRow, StateTable, Tone},
    text,
};

use super::{
    Client, Config, Disk, Message, Note, Path, Predicate, Queue, State, Tree, ZooKeeper,
    client::{Link, Step},
    config,
    spec::searches,
};
use crate::zab::{self, Zab, generic, view::describe};

impl LabProtocol for ZooKeeper {
    const ID: &'static str = "zookeeper";
    const SERVERS: RangeInclusive<u8> = 2..=8;
    const CLIENTS: RangeInclusive<u8> = 1..=5;
    const DEFAULT_SIZE: Members = Members { servers: 4, clients: 2 };
    const MUTANTS: &'static [Mutant<Config>] = searches::MUTANTS;
    const SETTINGS: &'static [Setting] = config::SETTINGS;
    const CASES: &'static [quorum_kernel::CaseTable] = super::cases::TABLES;
    const ENGLISH: &'static str = include_str!("../locales/en.ftl");
    /// Long work gives a session time to expire while its client has the lock. The second set has the game's rules.
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] =
        &[&[("work", 400)], &[("before-get", 2), ("refresh", 2), ("await", 0)]];
    const SWEPT_REQUESTS: &'static [&'static str] = &[
        "lock; unlock",
        "lead; resign",
        "create-sequential /s 1; create-ephemeral-sequential /e 1; children /",
        "exists-watch /x",
        "get /x; set-if /x 3 0",
        "exists /x; delete-if /x 1",
    ];
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::WITHIN_FAULT_MODEL;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::OUTSIDE_FAULT_MODEL);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::correct(choice)
    }

    fn answers(state: &State) -> Option<u32> {
        Some(state.client()?.answers)
    }
}

impl Inspect for ZooKeeper {
    const TEXTS: &'static str = "zookeeper";
    const PICTURE: Option<PictureInfo<Self>> = Some(picture::PICTURE);
    const RULES: &'static [Rule] = &[
        Rule::new("log", &[]),
        Rule::new("connect", &["accepts-newer-client", "looks-without-sync"]),
        Rule::new("read", &[]),
        Rule::new("write", &["accepts-old-connection"]),
        Rule::new("apply", &["creates-after-close"]),
        Rule::new("watch", &["delays-events"]),
        Rule::new("sync", &[]),
        Rule::new("session", &[]),
        Rule::new("client", &[]),
        Rule::new("reconnect", &["keeps-server", "ignores-silence"]),
        Rule::new("lock", &["sorts-whole-name", "trusts-event"]),
        Rule::new("look", &["retries-create", "checks-only-last"]),
        Rule::new("fence", &["fences-only-writes", "restarts-numbers"]),
    ];

    fn arrangement(world: &World<Self>) -> Arrangement {
        coordination::arrangement(world)
    }

    fn uses_link(config: &Config, a: NodeId, b: NodeId) -> bool {
        a.is_client() || b.is_client() || ![a, b].contains(&config.counter.server)
    }

    fn face(config: &Config, _: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::Server(server) => {
                let face = describe::face(&config.zab, &server.replica.log, &disk.log);
                let caption = if server.replica.leads() { text!("zookeeper-leader") } else { face.caption };
                Face { caption, badge: None, ..face }
            }
            State::Client(client) => client_face(client),
            State::Counter => disk.counter.face(),
        }
    }

    fn durable(config: &Config, id: NodeId, disk: &Disk) -> Vec<Field> {
        if id.is_client() {
            vec![Field::one("sessions", disk.sessions)]
        } else if id == config.counter.server {
            inspect::fields(&disk.counter)
        } else {
            inspect::fields(&disk.log)
        }
    }

    /// The history. A transaction is final once the server has delivered it.
    fn slots(state: Option<&State>, disk: &Disk) -> Vec<Slot> {
        let delivered = state.and_then(State::server).map_or(0, |server| server.replica.applied());
        let history = &disk.log.history;
        Slot::last_of(history.length(), delivered, |index| Some(history.zxid(index)?.to_string()))
    }

    fn legend() -> Vec<(Look, Text)> {
        let own = Message::LOOKS.len() - zab::Message::LOOKS.len();
        // Zab's messages from and to clients aren't used here.
        let between_servers = Zab::legend().into_iter().filter(|(look, _)| look.tone != Tone::Client);
        coordination::legend::<Message>(Self::TEXTS).take(own).chain(between_servers).collect()
    }

    fn describe_note(note: &Note) -> Text {
        match note {
            Note::Log(note) => describe::note(note),
            Note::Answered { op, outcome, .. } => text!("zookeeper-answered", op, outcome = outcome.to_string()),
            Note::Notified(event) => text!("zookeeper-notified", path = event.path, change = event.change),
            Note::Ended { session } => text!("zookeeper-ended", session),
            Note::Text(text) => text.clone(),
        }
    }

    fn is_routine(note: &Note) -> bool {
        matches!(note, Note::Log(generic::Note::Broadcast { .. } | generic::Note::Delivered { .. }))
    }

    fn era(node: NodeId, note: &Note) -> Option<Text> {
        let Note::Log(generic::Note::Established { epoch }) = note else { return None };
        Some(text!("zab-era", epoch, node))
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let rows = world.config().zab.members.server_ids().map(|id| row(&world.node(id)));
        vec![StateTable::new(Self::TEXTS, "znodes", &["znodes", "sessions", "watches"], rows)]
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("counter", "The counter's value, on the last server."),
        ("queue", "The clients that have a znode in `/lock` on a running server, in the order of their numbers."),
        ("value KEY", "The data of the znode with this path, on a running server."),
        ("saw KEY", "The data that a running client last read from the znode with this path."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, key: &str) -> Vec<String> {
        match (name, node.state) {
            ("counter", _) => vec![node.disk.counter.value.to_string()],
            ("queue", Some(State::Server(server))) => waiting(server.tree()).iter().map(NodeId::to_string).collect(),
            ("value", Some(State::Server(server))) => {
                predicate::data(server.tree(), key).map(str::to_owned).into_iter().collect()
            }
            ("saw", Some(State::Client(client))) => {
                predicate::read(client, key).map(str::to_owned).into_iter().collect()
            }
            _ => Vec::new(),
        }
    }

    fn sample_requests() -> &'static [&'static str] {
        &[
            "increment",
            "create /x 1",
            "set /x 2",
            "get-watch /x",
            "delete /x",
            "create-ephemeral /y 1",
            "children-watch /",
            "sync",
            "close",
        ]
    }
}

/// The owners of the znodes in `/lock`, starting with the holder.
pub(super) fn waiting(tree: &Tree) -> Vec<NodeId> {
    let lock = Queue::Lock.path();
    let mut places: Vec<_> = tree.children(&lock).map(|(path, znode)| (path.number(), znode.owner)).collect();
    places.sort_unstable();
    places.into_iter().filter_map(|(_, owner)| Some(owner?.client)).collect()
}

/// The client whose session ID a znode's name starts with.
fn creator(znode: &Path) -> &str {
    znode.name().split('.').next().unwrap_or_default()
}

pub(super) fn client_face(client: &Client) -> Face {
    let (plain, server) = (client::face(None), client.server);
    let caption = match (&client.step, client.link) {
        (Some(Step::Work(increment)), _) => return increment.face(),
        _ if client.held.contains_key(&Queue::Lock) => {
            return Face { icon: Icon::Holder, tone: Tone::Lead, caption: text!("zookeeper-client-holds"), ..plain };
        }
        _ if client.held.contains_key(&Queue::Election) => {
            return Face { icon: Icon::Leader, tone: Tone::Lead, caption: text!("zookeeper-client-leads"), ..plain };
        }
        (_, Link::Unused) => text!("zookeeper-client-unused"),
        (_, Link::Backoff | Link::Connecting(_)) => text!("zookeeper-client-connects", server),
        (None, _) if client.watches.is_empty() => text!("zookeeper-client-connected", server),
        (None, _) => text!("zookeeper-client-watching", server),
        (Some(Step::Call | Step::CatchUp(_) | Step::Refresh(_)), _) => text!("zookeeper-client-calls", server),
        (Some(Step::Create), _) => text!("zookeeper-client-creates"),
        (Some(Step::List { .. }), _) => text!("zookeeper-client-lists"),
        (Some(Step::Wait { before, .. }), _) if before.number().is_none() => text!("zookeeper-client-watches-queue"),
        (Some(Step::Watch { before, .. } | Step::Wait { before, .. }), _) => {
            text!("zookeeper-client-waits", client = creator(before))
        }
        (Some(Step::Release { .. }), _) => text!("zookeeper-client-releases"),
    };
    Face { caption, ..plain }
}

/// A server's znodes, its open sessions and its clients' watches.
fn row(node: &NodeRef<'_, ZooKeeper>) -> StateRow {
    let (mut znodes, mut sessions, mut watches) = (Vec::new(), Vec::new(), Vec::new());
    if let Some(State::Server(server)) = node.state {
        // The znodes that exist from the start have no data.
        for (path, znode) in server.tree().znodes.iter().filter(|(_, znode)| !znode.data.is_empty()) {
            let id = if znode.owner.is_some() { "zookeeper-cell-ephemeral" } else { "zookeeper-cell-znode" };
            znodes.push(text!(id, path, data = &*znode.data, version = znode.version));
        }
        sessions.extend(server.tree().sessions.keys().map(|session| text!("zookeeper-cell-session", session)));
        for (client, connection) in server.clients.iter() {
            watches.extend(
                connection.watches.iter().map(|watch| text!("zookeeper-cell-watch", client, path = watch.path)),
            );
        }
    }
    StateRow { node: node.id, cells: [znodes, sessions, watches].map(Cell::plain).into() }
}
