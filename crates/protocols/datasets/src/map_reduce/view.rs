//! How the lab configures and shows MapReduce, and what lessons can check.

use core::ops::RangeInclusive;

use quorum_common::{
    dice::Dice,
    view::{face, member, slots},
};
use quorum_kernel::{
    BadChoice, Choice, CompactSort, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef,
    ProtocolCondition, Rule, SearchPlan, Setting, Text, World,
    inspect::{Arrangement, Cell, Face, Icon, PictureInfo, Slot, StateRow, StateTable, Tone},
    text,
};
use serde::Deserialize;

use super::{Bugs, Client, Config, Disk, MASTER, MapReduce, Message, Request, STORE, State, Task, Worker, spec};

const MAPS: Setting = Setting { id: "maps", min: 1, max: 4, default: 3 };
const REDUCES: Setting = Setting { id: "reduces", min: 1, max: 2, default: 2 };
const BACKUPS: Setting = Setting { id: "backups", min: 0, max: 1, default: 1 };
const PIECES: Setting = Setting::switch("pieces", false);
const RANDOM_LENGTHS: Setting = Setting::switch("random-lengths", false);

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// The running master counts this task of its job as finished: `M1`, `R2`.
    Done(String),
    /// A running worker is working on this task.
    Runs { node: NodeId, task: String },
    /// A running client has waited at least this many milliseconds for its last job. It counts in steps of 250.
    WaitedMs(u32),
    /// A running client has a job's output.
    Counted {},
}

impl ProtocolCondition<MapReduce> for Predicate {
    fn holds(&self, world: &World<MapReduce>, _: &Monitor<MapReduce>) -> bool {
        let mut clients = world.nodes().filter_map(|node| client(node.state?));
        match self {
            Predicate::Done(task) => MapReduce::fact(&world.node(MASTER), "done", "").contains(task),
            Predicate::Runs { node, task } => {
                let running = member(world, *node).and_then(|node| worker(node.state?)?.running.as_ref());
                running.is_some_and(|running| running.attempt.task.to_string() == *task)
            }
            Predicate::WaitedMs(ms) => clients.any(|client| client.waited_ms >= *ms),
            Predicate::Counted {} => clients.any(|client| client.text.is_some()),
        }
    }
}

fn client(state: &State) -> Option<&Client> {
    if let State::Client(client) = state { Some(client) } else { None }
}

fn worker(state: &State) -> Option<&Worker> {
    if let State::Worker(worker) = state { Some(worker) } else { None }
}

/// The master's tasks, and whether each is finished.
fn tasks(state: Option<&State>) -> impl Iterator<Item = (Task, bool)> {
    let job = if let Some(State::Master(master)) = state { master.job.as_ref() } else { None };
    job.into_iter().flat_map(|job| &job.tasks).map(|(task, done)| (*task, done.is_some()))
}

impl LabProtocol for MapReduce {
    const ID: &'static str = "map-reduce";
    const VERSION: u32 = 2;
    const OLDEST_VERSION: u32 = 1;
    const SERVERS: RangeInclusive<u8> = 3..=7;
    const CLIENTS: RangeInclusive<u8> = 1..=3;
    const DEFAULT_SIZE: Members = Members { servers: 5, clients: 1 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const SETTINGS: &'static [Setting] = &[MAPS, REDUCES, BACKUPS, PIECES, RANDOM_LENGTHS];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] =
        &[&[("maps", 2), ("backups", 0)], &[("pieces", 1), ("random-lengths", 1)]];
    const SWEPT_REQUESTS: &'static [&'static str] = &["slow n5"];
    const ENDURANCE: Option<Endurance<Self>> = Some(spec::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::WIPE);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Ok(Config {
            members: choice.members(),
            maps: MAPS.of(&choice.options)?,
            reduces: REDUCES.of(&choice.options)?,
            has_backups: BACKUPS.of(&choice.options)? == 1,
            has_pieces: PIECES.of(&choice.options)? == 1,
            dice: (RANDOM_LENGTHS.of(&choice.options)? == 1).then(Dice::default),
            bugs: Bugs::default(),
        })
    }

    fn set_version(config: &mut Config, version: u32) {
        config.bugs.retries_same_worker |= version == 1;
        config.bugs.forgets_waiting_clients = version == 1;
    }

    fn set_seed(config: &mut Config, seed: u64) {
        config.dice = config.dice.map(|_| Dice(seed));
    }

    fn answers(state: &State) -> Option<u32> {
        client(state).map(|client| client.requests.answers)
    }
}

impl Inspect for MapReduce {
    const TEXTS: &'static str = "map-reduce";
    const RULES: &'static [Rule] = &[
        Rule::new("client", &[]),
        Rule::new("job", &[]),
        Rule::new("assign", &[]),
        Rule::new("map", &["order-dependent-split", "deals-new-words"]),
        Rule::new("fetch", &[]),
        Rule::new("reduce", &["writes-in-place"]),
        Rule::new("rename", &["output-named-by-attempt", "delete-then-rename"]),
        Rule::new("done", &["counts-completions"]),
        Rule::new("heartbeat", &["keeps-dead-maps"]),
        Rule::new("blame", &["retries-same-worker"]),
        Rule::new("backup", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);

    fn arrangement(world: &World<Self>) -> Arrangement {
        Arrangement::Groups(vec![vec![MASTER], vec![STORE], world.config().workers().collect()])
    }

    fn uses_link(config: &Config, a: NodeId, b: NodeId) -> bool {
        let is_service = |id| id == MASTER || id == STORE;
        if a.is_client() || b.is_client() {
            return is_service(a) || is_service(b);
        }
        config.has_pieces || !(is_service(a) && is_service(b))
    }

    fn face(_: &Config, _: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::Master(master) if master.job.is_none() => face(Icon::Leader, Tone::Lead, text!("map-reduce-idle")),
            State::Master(_) => {
                let left = tasks(Some(state)).filter(|(_, is_done)| !is_done).count();
                face(Icon::Leader, Tone::Lead, text!("map-reduce-left", left))
            }
            State::Store {} => face(Icon::Store, Tone::Calm, text!("map-reduce-files", count = disk.output.len())),
            State::Worker(Worker { running, is_slow, .. }) => {
                let face = match running {
                    None => face(Icon::Follower, Tone::Calm, text!("map-reduce-idle")),
                    Some(it) if it.missing.is_empty() => {
                        face(Icon::Holder, Tone::Report, text!("map-reduce-runs", task = it.attempt.task))
                    }
                    Some(it) => face(Icon::Holder, Tone::Ask, text!("map-reduce-fetches", task = it.attempt.task)),
                };
                Face { badge: is_slow.then(|| text!("map-reduce-slow")), ..face }
            }
            State::Client(client) if client.requests.current().is_some() => {
                face(Icon::Client, Tone::Client, text!("map-reduce-waits"))
            }
            State::Client(_) => face(Icon::Client, Tone::Client, text!("map-reduce-idle")),
        }
    }

    /// The master's tasks, a worker's map output, or the files of the last job that has any.
    fn slots(state: Option<&State>, disk: &Disk) -> Vec<Slot> {
        let job = disk.output.keys().next_back().map(|file| file.job);
        let files = disk.output.keys().filter(|file| Some(file.job) == job).map(|file| file.task);
        let maps = state.and_then(worker).into_iter().flat_map(|worker| worker.output.keys().copied().map(Task::Map));
        let all: Vec<(Task, bool)> = files.chain(maps).map(|task| (task, true)).chain(tasks(state)).collect();
        let slots = slots(&Vec::from_iter(all.iter().map(|(task, _)| task.to_string())), 0);
        slots.into_iter().map(|slot| Slot { settled: all[slot.position as usize - 1].1, ..slot }).collect()
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let row = |node| {
            let counts = Self::fact(&world.node(node), "counts", "");
            StateRow {
                node,
                cells: vec![Cell::plain(
                    counts.chunks(4).map(|words| text!("map-reduce-rows", rows = words.join(", "))),
                )],
            }
        };
        vec![StateTable::new(Self::TEXTS, "counts", &["words"], world.members().client_ids().map(row))]
    }

    fn tag(_: &Config, message: &Message) -> Option<String> {
        match message {
            Message::Assign { attempt, .. } | Message::Done(attempt) => Some(attempt.task.to_string()),
            Message::Rows { map, .. } => Some(Task::Map(*map).to_string()),
            _ => None,
        }
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("counts", "Each word in a running client's last output, with its count. The most frequent ones come first."),
        ("waited", "How many milliseconds it has waited for its last job, in steps of 250."),
        ("done", "The finished tasks of the running master's job."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, _: &str) -> Vec<String> {
        match (name, node.state.and_then(client)) {
            ("counts", Some(client)) => {
                let mut counts = Vec::from_iter(&client.counts);
                counts.compact_sort_by_key(|(_, count)| u32::MAX - **count);
                counts.into_iter().map(|(word, count)| format!("{word} {count}")).collect()
            }
            ("waited", Some(client)) => vec![client.waited_ms.to_string()],
            _ => tasks(node.state).filter(|(_, is_done)| *is_done).map(|(task, _)| task.to_string()).collect(),
        }
    }

    fn request_about(world: &World<Self>, id: NodeId) -> Option<(Text, Request)> {
        let is_healthy = !worker(world.node(id).state?)?.is_slow;
        is_healthy.then(|| (text!("map-reduce-slow-down"), Request::Slow { worker: id }))
    }

    fn sample_requests() -> &'static [&'static str] {
        &["count to be or not to be", "count a rose is a rose is a rose"]
    }
}
