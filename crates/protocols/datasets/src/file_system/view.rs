//! How the lab configures and shows the file system, and what lessons can check.

use std::{ops::RangeInclusive, sync::Arc};

use quorum_common::view::{face, member};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef, ProtocolCondition,
    Rule, SearchPlan, Setting, Text, World,
    inspect::{Arrangement, Cell, Face, Field, Icon, PictureInfo, Slot, StateRow, StateTable, Tone, fields},
    text,
};
use serde::Deserialize;

use super::{Bugs, Config, Disk, FileSystem, MASTER, Message, Record, Replica, State, client::Stage, spec};

const COPIES: Setting = Setting { id: "copies", min: 1, max: 5, default: 3 };
const CHUNK_SIZE: Setting = Setting { id: "chunk-size", min: 1, max: 16, default: 4 };
const CAPACITY: Setting = Setting { id: "capacity", min: 0, max: 100, default: 0 };
/// How many of a server's chunks the stage shows.
const CHUNKS_SHOWN: usize = 2;

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A copy of chunk 1 has the same record twice.
    Duplicate {},
    /// A copy of chunk 1 has a gap.
    Gap {},
    /// At least this many running servers have a current copy of chunk 1.
    Copies(usize),
    /// A server's copy of chunk 1 has this value.
    Has { node: NodeId, value: String },
    /// This running server is chunk 1's primary.
    Primary(NodeId),
}

impl ProtocolCondition<FileSystem> for Predicate {
    fn holds(&self, world: &World<FileSystem>, _: &Monitor<FileSystem>) -> bool {
        let mut copies = world.servers().map(|node| first_chunk(node.disk));
        match self {
            Predicate::Duplicate {} => copies.any(|records| unique(records).len() < records.iter().flatten().count()),
            Predicate::Gap {} => copies.any(|records| records.contains(&None)),
            Predicate::Copies(count) => {
                spec::holders(world, 1).filter(|id| world.node(*id).state.is_some()).count() >= *count
            }
            Predicate::Has { node, value } => {
                member(world, *node).is_some_and(|node| values(first_chunk(node.disk)).contains(value))
            }
            Predicate::Primary(id) => {
                matches!(member(world, *id).and_then(|node| node.state), Some(State::Chunkserver(it)) if it.is_primary(1))
            }
        }
    }
}

fn first_chunk(disk: &Disk) -> &[Option<Record>] {
    disk.chunks.get(&1).map_or(&[], |replica| &replica.records)
}

/// A gap is `_`.
fn values(records: &[Option<Record>]) -> Vec<String> {
    records.iter().map(|record| record.as_ref().map_or("_", |record| &record.value).to_owned()).collect()
}

/// §2.7.2: a reader skips gaps, and recognizes duplicates by their IDs.
fn unique(records: &[Option<Record>]) -> Vec<Option<Record>> {
    let is_first =
        |(offset, record): &(usize, &Option<Record>)| record.is_some() && !records[..*offset].contains(record);
    records.iter().enumerate().filter(is_first).map(|(_, record)| record.clone()).collect()
}

impl LabProtocol for FileSystem {
    const ID: &'static str = "file-system";
    const VERSION: u32 = 2;
    const OLDEST_VERSION: u32 = 1;
    const SERVERS: RangeInclusive<u8> = 2..=7;
    const CLIENTS: RangeInclusive<u8> = 1..=3;
    const DEFAULT_SIZE: Members = Members { servers: 5, clients: 1 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const SETTINGS: &'static [Setting] = &[COPIES, CHUNK_SIZE, CAPACITY];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[&[("copies", 2), ("chunk-size", 16)]];
    const ENDURANCE: Option<Endurance<Self>> = Some(spec::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::FAST_CLOCK);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Ok(Config {
            members: choice.members(),
            copies: (COPIES.of(&choice.options)? as usize).min(usize::from(choice.servers) - 1),
            chunk_size: CHUNK_SIZE.of(&choice.options)? as usize,
            capacity: CAPACITY.of(&choice.options)? as usize,
            bugs: Bugs::default(),
        })
    }

    fn set_version(config: &mut Config, version: u32) {
        config.bugs.never_caches = version == 1;
        config.bugs.ignores_cut_links = version == 1;
        config.bugs.heartbeat_undoes_confirmation = version == 1;
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Client(client) = state { Some(client.requests.answers) } else { None }
    }
}

impl Inspect for FileSystem {
    const TEXTS: &'static str = "file-system";
    const RULES: &'static [Rule] = &[
        Rule::new("push", &[]),
        Rule::new("raise", &[]),
        Rule::new("version", &["version-goes-back"]),
        Rule::new("lease", &[]),
        Rule::new("order", &[]),
        Rule::new("write", &["acks-before-sync"]),
        Rule::new("read", &[]),
        Rule::new("retry", &[]),
        Rule::new("heartbeat", &["ignores-versions"]),
        Rule::new("delete", &["trusts-old-reports"]),
        Rule::new("repair", &[]),
        Rule::new("restart", &["forgets-lease"]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);

    fn durable(_: &Config, _: NodeId, disk: &Disk) -> Vec<Field> {
        let mut fields = fields(disk);
        // The picture shows the last chunk, so a card shows that chunk's version.
        fields.extend(disk.chunks.values().last().map(|replica| Field::one("last_chunk_version", replica.version)));
        fields
    }

    fn arrangement(world: &World<Self>) -> Arrangement {
        Arrangement::Groups(vec![vec![MASTER], world.config().chunkservers().collect()])
    }

    fn face(_: &Config, _: NodeId, state: &State, disk: &Disk) -> Face {
        let face = match state {
            State::Master(master) if master.is_recovering => {
                face(Icon::Leader, Tone::Ask, text!("file-system-recovering"))
            }
            State::Master(_) => {
                face(Icon::Leader, Tone::Lead, text!("file-system-chunks", count = disk.versions.len()))
            }
            State::Chunkserver(server) if server.leases.values().any(Option::is_some) => {
                face(Icon::Holder, Tone::Lead, text!("file-system-primary"))
            }
            State::Chunkserver(_) => {
                face(Icon::Store, Tone::Calm, text!("file-system-chunks", count = disk.chunks.len()))
            }
            State::Client(client) => {
                let caption = match client.stage {
                    Stage::Idle => "file-system-idle",
                    Stage::Locating => "file-system-locating",
                    Stage::Pushing => "file-system-pushing",
                    Stage::Appending => "file-system-appending",
                    Stage::Reading => "file-system-reading",
                };
                face(Icon::Client, Tone::Client, Text::new(caption))
            }
        };
        Face { badge: Self::badge_down(disk), ..face }
    }

    /// The version of the node's last chunk.
    fn badge_down(disk: &Disk) -> Option<Text> {
        let own = disk.chunks.values().map(|replica| replica.version);
        let version = own.chain(disk.versions.values().map(|versions| versions.current)).next_back();
        version.filter(|version| *version > 0).map(|version| text!("file-system-version", version))
    }

    /// One box for each of a server's last chunks, with its number and the first letter of each record.
    fn slots(_: Option<&State>, disk: &Disk) -> Vec<Slot> {
        let chunks = (1..).zip(&disk.chunks).skip(disk.chunks.len().saturating_sub(CHUNKS_SHOWN));
        let slot = |(position, (chunk, replica)): (u64, (&u32, &Arc<Replica>))| {
            let letters: String =
                values(&replica.records).iter().filter_map(|value| value.chars().next()).take(6).collect();
            let text = if disk.chunks.keys().eq([&1]) { letters } else { format!("{chunk}: {letters}") };
            Slot { position, text, settled: true }
        };
        chunks.map(slot).collect()
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let row = |node| {
            let (disk, master) = (world.node(node).disk, world.node(MASTER).disk);
            let last = disk.chunks.iter().skip(disk.chunks.len().saturating_sub(6));
            let lines = last.map(|(chunk, replica)| {
                let id = if replica.version < master.current(*chunk) {
                    "file-system-stale-copy"
                } else {
                    "file-system-copy"
                };
                text!(id, chunk, version = replica.version, records = values(&replica.records).join(" "))
            });
            StateRow { node, cells: vec![Cell::plain(lines)] }
        };
        vec![StateTable::new(Self::TEXTS, "chunks", &["copies"], world.config().chunkservers().map(row))]
    }

    fn tag(_: &Config, message: &Message) -> Option<String> {
        match message {
            Message::Push { record, .. } => Some(record.value.chars().take(8).collect()),
            Message::SetVersion { handle, .. } => Some(format!("v{}", handle.version)),
            _ => None,
        }
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("records", "A chunkserver's copy of chunk 1, with `_` for a gap."),
        ("read", "What a running client has last read."),
        ("unique", "The same, without gaps and duplicates."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, _: &str) -> Vec<String> {
        match (name, node.state) {
            ("read", Some(State::Client(client))) => values(&client.records),
            ("unique", Some(State::Client(client))) => values(&unique(&client.records)),
            _ => values(first_chunk(node.disk)),
        }
    }

    fn sample_requests() -> &'static [&'static str] {
        &["append a", "append b", "append c", "read 1"]
    }
}
