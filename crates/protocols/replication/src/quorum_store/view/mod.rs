//! How the lab sets up the store and shows it.

pub(super) mod picture;
pub mod predicate;

use quorum_kernel::{
    Arg, BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Mutant, NodeId, NodeRef, Rule, SearchPlan,
    Setting, Text, World,
    inspect::{Face, Icon, PictureInfo, Tally, Tone},
    operation::{KeyValueAnswer, KeyValueCall, KeyValueVerb, Meaning},
    text,
};

use super::{
    Client, Config, Disk, Predicate, QuorumStore, Reply, Request, Server, State, client::coordinator, config,
    coordinator::Operation, replica::SYNC_NOTE, spec::searches, version::Versions,
};

/// The most characters in a badge. The inspector shows the rest.
const BADGE_MAX: usize = 11;

impl LabProtocol for QuorumStore {
    const ID: &'static str = "quorum-store";
    /// Three replicas, and one server that can substitute for them.
    const DEFAULT_SIZE: Members = Members { servers: 4, clients: 2 };
    const SETTINGS: &'static [Setting] = config::SETTINGS;
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[
        &[("siblings", 0)],
        &[("sloppy", 1)],
        &[("r", 1), ("w", 3), ("read-repair", 0), ("anti-entropy", 0)],
        &[("n", 2), ("r", 2), ("w", 1), ("siblings", 0)],
        &[("n", 2), ("r", 1), ("w", 1), ("sloppy", 1)],
        &[("r", 1), ("w", 1), ("siblings", 0), ("sloppy", 1)],
    ];
    const MUTANTS: &'static [Mutant<Config>] = searches::MUTANTS;
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::WRITE_AND_TWO_READS;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::NOT_LINEARIZABLE);
    const ENGLISH: &'static str = include_str!("../locales/en.ftl");

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::new(choice)
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Client(client) = state { Some(client.answers) } else { None }
    }

    /// A failed request counts as unanswered, because a failed write can still take effect. A read that returns
    /// siblings with different values counts as the answer `1|2`, which a single copy couldn't have given.
    fn meaning(_: NodeId, request: &Request, reply: Option<&Reply>) -> Option<Meaning> {
        let verb = request.value.clone().map_or(KeyValueVerb::Get, KeyValueVerb::Put);
        let answer = reply.and_then(|reply| match reply {
            Reply::Written { .. } => Some(KeyValueAnswer::Done),
            Reply::Read { versions, .. } => Some(KeyValueAnswer::Value(versions.value())),
            Reply::Failed => None,
        });
        Some(Meaning::KeyValue(KeyValueCall { key: request.key.clone(), verb }, answer))
    }
}

impl Inspect for QuorumStore {
    const TEXTS: &'static str = "quorum-store";
    const RULES: &'static [Rule] = &[
        Rule::new("client", &[]),
        Rule::new("coordinate", &[]),
        Rule::new("merge", &["overwrites"]),
        Rule::new("store", &["skips-flush"]),
        Rule::new("write-quorum", &["counts-twice"]),
        Rule::new("answer", &[]),
        Rule::new("read-quorum", &["first-answer"]),
        Rule::new("repair", &[]),
        Rule::new("timeout", &[]),
        Rule::new("hand-off", &["drops-hint"]),
        Rule::new("sync", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(picture::PICTURE);

    fn face(config: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::Server(server) => server_face(config, id, server, disk),
            State::Client(client) => client_face(config, id, client),
        }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        badge(disk)
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    fn is_routine(note: &Text) -> bool {
        note.id == SYNC_NOTE
    }

    fn tallies(world: &World<Self>) -> Vec<Tally> {
        let mut tallies = Vec::new();
        for node in world.servers() {
            if let Some(State::Server(server)) = node.state {
                tallies.extend(waiting(server).map(|operation| quorum_tally(world, node.id, operation)));
            }
        }
        tallies
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[("value KEY", "The key's value on a server.")];

    fn fact(node: &NodeRef<'_, Self>, _: &str, key: &str) -> Vec<String> {
        node.disk.read(key).value().iter().map(ToString::to_string).collect()
    }

    fn sample_requests() -> &'static [&'static str] {
        &["put x 1", "put x 2", "get x", "get x via n3", "put y 1", "get y"]
    }
}

/// The operations that don't have a quorum yet.
pub(super) fn waiting(server: &Server) -> impl Iterator<Item = &Operation> {
    server.operations.values().filter(|operation| !operation.replied)
}

fn quorum_tally(world: &World<QuorumStore>, node: NodeId, operation: &Operation) -> Tally {
    let id = if operation.version.is_some() { "quorum-store-write-tally" } else { "quorum-store-read-tally" };
    let (title, needed) = (text!(id, request = operation.command()), operation.quorum(world.config()).into());
    Tally::new(node, title, needed, operation.asked.keys().copied(), |server| operation.answers.contains_key(&server))
}

fn server_face(config: &Config, id: NodeId, server: &Server, disk: &Disk) -> Face {
    let (tone, caption) = match waiting(server).next() {
        Some(operation) => {
            let tone = if operation.version.is_some() { Tone::Lead } else { Tone::Ask };
            (tone, text!("quorum-store-coordinates", request = operation.command()))
        }
        None if config.is_replica(id) => (Tone::Calm, text!("quorum-store-replica")),
        None if disk.hints.is_empty() => (Tone::Calm, text!("quorum-store-not-a-replica")),
        None => (Tone::Calm, text!("quorum-store-has-hints", replicas = disk.hints.keys().copied().collect::<Arg>())),
    };
    let icon = if config.is_replica(id) || !disk.hints.is_empty() { Icon::Store } else { Icon::Follower };
    let badge = badge(disk).or_else(|| config.is_replica(id).then(|| text!("quorum-store-empty")));
    Face { icon, tone, caption, badge }
}

/// A server's keys and values, if it has any: `x=1 y=2`.
fn badge(disk: &Disk) -> Option<Text> {
    let hinted = disk.hints.values().flat_map(|data| data.keys());
    let keys: std::collections::BTreeSet<_> = disk.data.keys().chain(hinted).collect();
    let pairs = keys.into_iter().filter_map(|key| Some(format!("{key}={}", disk.read(key).value()?)));
    let mut data = pairs.reduce(|all, pair| format!("{all} {pair}"))?;
    if data.chars().count() > BADGE_MAX {
        data = data.chars().take(BADGE_MAX - 1).chain(['…']).collect();
    }
    Some(text!("quorum-store-badge", data))
}

/// An idle client shows its last result.
fn client_face(config: &Config, id: NodeId, client: &Client) -> Face {
    let current = client.requests.front();
    let face =
        quorum_common::client::face(current.map(|request| (request.command(), coordinator(config, id, request))));
    let caption = match client.last_reply.as_ref().filter(|_| current.is_none()) {
        None => return face,
        Some(Reply::Written { key, version }) => text!("quorum-store-wrote", data = Versions::of(version).show(key)),
        Some(Reply::Read { key, versions }) if versions.is_empty() => text!("quorum-store-found-nothing", key = **key),
        Some(Reply::Read { key, versions }) => text!("quorum-store-found", data = versions.show(key)),
        Some(Reply::Failed) => text!("quorum-store-failed"),
    };
    Face { caption, ..face }
}

/// The value as people see it, or a word for none.
pub(super) fn value(versions: &Versions) -> Text {
    versions.value().map_or_else(|| text!("quorum-store-board-nothing"), |value| text!("picture-value", value = *value))
}
