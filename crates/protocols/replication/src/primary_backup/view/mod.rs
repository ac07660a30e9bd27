//! How the lab shows the protocol.

pub(super) mod picture;
pub mod predicate;

use core::ops::RangeInclusive;

use quorum_common::{
    client,
    machine::{self, Answer, Command, SAMPLE_REQUESTS},
};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Mutant, NodeId, NodeRef, Rule, SearchPlan, Setting,
    Text, World,
    inspect::{self, Arrangement, Face, Field, Icon, PictureInfo, Slot, Tally, Tone},
    operation::Meaning,
    text,
};

use super::{
    Answered, Config, Disk, Predicate, PrimaryBackup, State,
    client::Client,
    config::{NAMED, REPLICATION, VIEW_SERVICE},
    disk::newest_view,
    server::Server,
    spec::{mutants, searches},
};

impl LabProtocol for PrimaryBackup {
    const ID: &'static str = "primary-backup";
    const SERVERS: RangeInclusive<u8> = 2..=6;
    const DEFAULT_SIZE: Members = Members { servers: 4, clients: 1 };
    const SETTINGS: &'static [Setting] = &[REPLICATION, VIEW_SERVICE];
    const NAMED: &'static [(&'static str, &'static [&'static str])] = NAMED;
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[
        &[("replication", 1)],
        &[("replication", 2)],
        &[("view-service", 0)],
        &[("replication", 1), ("view-service", 0)],
        &[("replication", 2), ("view-service", 0)],
        // Chains get a second turn, because their properties have two fault models.
        &[("replication", 2)],
    ];
    const MUTANTS: &'static [Mutant<Config>] = mutants::ALL;
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::WITHIN_FAULT_MODEL;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::OUTSIDE_FAULT_MODEL);
    const ENGLISH: &'static str = include_str!("../locales/en.ftl");

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::correct(choice)
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Client(client) = state { Some(client.answers()) } else { None }
    }

    fn meaning(_: NodeId, command: &Command, reply: Option<&Answered>) -> Option<Meaning> {
        Some(machine::meaning(command, reply.map(|reply| &reply.answer)))
    }
}

impl Inspect for PrimaryBackup {
    const TEXTS: &'static str = "primary-backup";
    const RULES: &'static [Rule] = &[
        Rule::new("request", &[]),
        Rule::new("replicate", &[]),
        Rule::new("copy", &[]),
        Rule::new("reject", &["accepts-old-views"]),
        Rule::new("answer", &["waits-for-one-backup", "gives-up-waiting"]),
        Rule::new("read", &["reads-locally"]),
        Rule::new("repeat", &["answers-retries-early"]),
        Rule::new("heartbeat", &[]),
        Rule::new("change-view", &["promotes-any-server"]),
        Rule::new("enter-view", &["skips-resending"]),
        Rule::new("restart", &[]),
        Rule::new("alone", &[]),
        Rule::new("client", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(picture::PICTURE);

    fn arrangement(world: &World<Self>) -> Arrangement {
        let (config, view) = (world.config(), newest_view(world));
        let (primary, others) = config.replicas().partition(|id| !config.is_chain() && view.is_primary(*id));
        Arrangement::Groups(vec![config.service().into_iter().collect(), primary, others])
    }

    fn face(config: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::Client(client) => client_face(client),
            State::Server(server) => server_face(config, id, server, disk),
            State::Service(_) => {
                let id =
                    if config.is_chain() { "primary-backup-face-head-is" } else { "primary-backup-face-primary-is" };
                let caption = text!(id, server = disk.view.servers[0]);
                Face { icon: Icon::Settled, tone: Tone::Grant, caption, badge: Self::badge_down(disk) }
            }
        }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        (disk.view.number > 0).then(|| text!("primary-backup-badge", number = disk.view.number))
    }

    fn keeps(disk: &Disk) -> Text {
        match (last_value(disk), Self::badge_down(disk)) {
            (Some(data), _) | (None, Some(data)) => text!("primary-backup-keeps", data),
            (None, None) => text!(if disk.boots == 0 { "keeps-nothing" } else { "keeps-disk" }),
        }
    }

    fn durable(config: &Config, id: NodeId, disk: &Disk) -> Vec<Field> {
        match id {
            id if id.is_client() => vec![Field::one("boots", disk.boots)],
            id if config.service() == Some(id) => inspect::fields(&disk.view),
            _ => inspect::fields(disk),
        }
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    fn is_routine(note: &Text) -> bool {
        matches!(&*note.id, "primary-backup-resends" | "primary-backup-is-backup" | "primary-backup-is-middle")
    }

    fn era(node: NodeId, note: &Text) -> Option<Text> {
        let id = match &*note.id {
            "primary-backup-is-primary" | "primary-backup-takes-over" => "primary-backup-era-primary",
            "primary-backup-is-head" | "primary-backup-is-whole-chain" => "primary-backup-era-head",
            _ => return None,
        };
        Some(Text { id: id.to_owned(), args: note.args.clone() }.with("node", node))
    }

    fn tallies(world: &World<Self>) -> Vec<Tally> {
        world.config().replicas().filter_map(|id| acknowledgements(world, id)).collect()
    }

    fn slots(state: Option<&State>, disk: &Disk) -> Vec<Slot> {
        let stable = if let Some(State::Server(server)) = state { server.stable } else { 0 };
        Slot::last_of(disk.log.last_index(), stable, |position| {
            Some(match &disk.log.get(position)?.command {
                Command::Get { .. } => "?".to_owned(),
                Command::Put { value, .. } | Command::Cas { new: value, .. } => cut(value, 2),
                Command::Append { value, .. } => format!("+{}", cut(value, 1)),
                Command::Delete { .. } => "×".to_owned(),
            })
        })
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[("value KEY", "The key's value on a server.")];

    fn fact(node: &NodeRef<'_, Self>, _: &str, key: &str) -> Vec<String> {
        node.disk.store.machine().get(key).iter().map(ToString::to_string).collect()
    }

    fn sample_requests() -> &'static [&'static str] {
        SAMPLE_REQUESTS
    }
}

fn cut(text: &str, characters: usize) -> String {
    text.chars().take(characters).collect()
}

/// “x = 1”, short enough for a caption.
fn assignment(key: &str, value: Option<&str>) -> Text {
    let short = |text: &str| if text.chars().count() > 6 { cut(text, 5) + "…" } else { text.to_owned() };
    match value {
        Some(value) => text!("primary-backup-value", key = short(key), value = short(value)),
        None => text!("primary-backup-no-value", key = short(key)),
    }
}

/// The value of the key that was used last.
fn last_value(disk: &Disk) -> Option<Text> {
    let key = disk.log.last()?.command.key();
    Some(assignment(key, disk.store.machine().get(key).map(|value| &**value)))
}

fn server_face(config: &Config, id: NodeId, server: &Server, disk: &Disk) -> Face {
    let (icon, tone, role) = match (disk.view.is_primary(id), disk.view.is_tail(config, id)) {
        _ if server.restarted => (Icon::Follower, Tone::Calm, "primary-backup-role-restarted"),
        _ if !disk.view.servers.contains(&id) => (Icon::Follower, Tone::Calm, "primary-backup-role-out"),
        _ if !disk.has_data(id) => (Icon::Follower, Tone::Ask, "primary-backup-role-joining"),
        (true, true) => (Icon::Leader, Tone::Lead, "primary-backup-role-whole-chain"),
        (true, false) if config.is_chain() => (Icon::Leader, Tone::Lead, "primary-backup-role-head"),
        (true, false) => (Icon::Leader, Tone::Lead, "primary-backup-role-primary"),
        (false, true) => (Icon::Store, Tone::Report, "primary-backup-role-tail"),
        (false, false) if config.is_chain() => (Icon::Store, Tone::Calm, "primary-backup-role-middle"),
        (false, false) => (Icon::Store, Tone::Calm, "primary-backup-role-backup"),
    };
    let role = text!(role);
    let caption = last_value(disk).map_or(role.clone(), |data| text!("primary-backup-face-server", role, data));
    Face { icon, tone, caption, badge: PrimaryBackup::badge_down(disk) }
}

fn client_face(client: &Client) -> Face {
    let face = client::face(client.waits_for.as_ref().map(|(call, server)| (call.command.to_string(), *server)));
    let Some(Answered { call, answer }) = client.last.as_ref().filter(|_| client.waits_for.is_none()) else {
        return face;
    };
    let caption = match answer {
        Answer::Value(value) => {
            text!("primary-backup-face-read", data = assignment(call.command.key(), value.as_deref()))
        }
        _ => text!("primary-backup-face-wrote", request = call.command.to_string(), answer = answer.to_string()),
    };
    Face { caption, ..face }
}

/// Which backups have acknowledged the oldest request that a primary is waiting for. With one backup, there's nothing
/// to count.
fn acknowledgements(world: &World<PrimaryBackup>, id: NodeId) -> Option<Tally> {
    let node = world.node(id);
    let Some(State::Server(server)) = node.state else { return None };
    let (oldest, backups) = (*server.waiting.values().min()?, node.disk.view.receivers(world.config(), id));
    let is_counted = |backup| server.acked.get(&backup).is_some_and(|acked| *acked >= oldest);
    let title = text!("primary-backup-tally", primary = id);
    (backups.len() > 1).then(|| Tally::new(id, title, backups.len(), backups.iter().copied(), is_counted))
}
