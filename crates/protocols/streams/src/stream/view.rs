//! How the lab configures and shows the stream processor, and what lessons can check.

use core::ops::RangeInclusive;

use quorum_common::view::{face, slots};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef, ProtocolCondition,
    Rule, SearchPlan, Setting, Text, World,
    inspect::{Arrangement, Face, Icon, PictureInfo, Slot, Tone},
    text,
};
use serde::Deserialize;

use super::{COORDINATOR, COUNTER, Config, Coordinator, Disk, Message, Note, Record, SINK, State, Stream, Task, spec};

const INTERVAL: Setting = Setting { id: "interval", min: 50, max: 5_000, default: 200 };

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// The running counter has exactly this count.
    Count(u32),
    /// At least this many receipts are committed.
    Receipts(usize),
    /// This checkpoint or a later one is complete.
    Checkpoint(u32),
    /// The counter has processed an order more than once.
    ProcessedTwice {},
    /// The running counter holds something back.
    HoldsBack {},
}

impl ProtocolCondition<Stream> for Predicate {
    fn holds(&self, world: &World<Stream>, monitor: &Monitor<Stream>) -> bool {
        let counter = if let Some(State::Counter(task)) = world.node(COUNTER).state { Some(&task.own) } else { None };
        match *self {
            Predicate::Count(count) => counter.is_some_and(|counter| counter.count == count),
            Predicate::Receipts(count) => world.node(SINK).disk.output.len() >= count,
            Predicate::Checkpoint(number) => last_checkpoint(world.node(COORDINATOR).disk) >= number,
            Predicate::ProcessedTwice {} => monitor.ghost(spec::PROCESSED_TWICE).is_some_and(|ghost| ghost.1),
            Predicate::HoldsBack {} => counter.is_some_and(|counter| !counter.held_back.is_empty()),
        }
    }
}

fn last_checkpoint(disk: &Disk) -> u32 {
    disk.checkpoint.as_ref().map_or(0, |checkpoint| checkpoint.number)
}

impl LabProtocol for Stream {
    const ID: &'static str = "stream";
    const SERVERS: RangeInclusive<u8> = 3..=3;
    const CLIENTS: RangeInclusive<u8> = 1..=4;
    const DEFAULT_SIZE: Members = Members { servers: 3, clients: 2 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const SETTINGS: &'static [Setting] = &[INTERVAL];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[&[("interval", 50)]];
    const ENDURANCE: Option<Endurance<Self>> = Some(spec::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::WIPE);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Ok(Config {
            members: choice.members(),
            interval: INTERVAL.of(&choice.options)?,
            aligns: true,
            uses_transactions: true,
            has_unique_ids: true,
            commits_earlier_ones: true,
            transactions_expire: false,
        })
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Source(task) = state { Some(task.own.answers) } else { None }
    }
}

impl Inspect for Stream {
    const TEXTS: &'static str = "stream";
    const RULES: &'static [Rule] = &[
        Rule::new("order", &[]),
        Rule::new("count", &[]),
        Rule::new("write", &["no-transactions"]),
        Rule::new("trigger", &[]),
        Rule::new("barrier", &[]),
        Rule::new("align", &["skips-alignment"]),
        Rule::new("prepare", &["reuses-transaction-id"]),
        Rule::new("complete", &[]),
        Rule::new("commit", &["commits-only-notified", "transactions-expire"]),
        Rule::new("fail", &[]),
        Rule::new("restore", &[]),
        Rule::new("roll-back", &[]),
        Rule::new("start", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);

    fn arrangement(_: &World<Self>) -> Arrangement {
        Arrangement::Groups(vec![vec![COUNTER], vec![COORDINATOR], vec![SINK]])
    }

    fn uses_link(_: &Config, a: NodeId, b: NodeId) -> bool {
        [a, b].iter().any(|id| [COORDINATOR, COUNTER].contains(id))
    }

    fn face(_: &Config, _: NodeId, state: &State, disk: &Disk) -> Face {
        let leader = |tone, caption| Face { badge: Self::badge_down(disk), ..face(Icon::Leader, tone, caption) };
        match state {
            State::Coordinator(Coordinator::Running { parts: None, .. }) => {
                leader(Tone::Lead, text!("stream-is-running"))
            }
            State::Coordinator(Coordinator::Running { started, .. }) => {
                leader(Tone::Ask, text!("stream-collects", number = started))
            }
            State::Coordinator(_) => leader(Tone::Refuse, text!("stream-is-restoring")),
            State::Source(task) => {
                task_face(task, Icon::Client, Tone::Client, text!("stream-has-sent", offset = task.own.offset))
            }
            State::Counter(task) if task.own.ahead.is_empty() => {
                task_face(task, Icon::Follower, Tone::Report, text!("stream-count", count = task.own.count))
            }
            State::Counter(task) => {
                task_face(task, Icon::Locked, Tone::Ask, text!("stream-aligns", count = task.own.count))
            }
            State::Sink(task) => {
                task_face(task, Icon::Store, Tone::Report, text!("stream-receipts", count = disk.output.len()))
            }
        }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        disk.checkpoint.as_ref().map(|checkpoint| text!("stream-badge", number = checkpoint.number))
    }

    /// The sink's receipts. Those in transactions aren't filled.
    fn slots(_: Option<&State>, disk: &Disk) -> Vec<Slot> {
        let receipts = disk.output.iter().chain(disk.transactions.values().flatten());
        slots(&Vec::from_iter(receipts.map(Record::to_string)), disk.output.len())
    }

    fn tag(_: &Config, message: &Message) -> Option<String> {
        match message {
            Message::Record { record, .. } => Some(record.to_string()),
            Message::Barrier { number, .. } | Message::Complete { number } => Some(format!("#{number}")),
            _ => None,
        }
    }

    fn cut(note: &Note) -> Option<u32> {
        note.cut
    }

    fn describe_note(note: &Note) -> Text {
        note.text.clone()
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("orders", "How many orders a source has."),
        ("count", "The running counter's count."),
        ("receipts", "The sink's committed receipts."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, _: &str) -> Vec<String> {
        match (name, node.state) {
            ("orders", _) => vec![node.disk.input.to_string()],
            ("count", Some(State::Counter(task))) => vec![task.own.count.to_string()],
            ("receipts", _) => node.disk.output.iter().map(Record::to_string).collect(),
            _ => Vec::new(),
        }
    }

    fn sample_requests() -> &'static [&'static str] {
        &["order"]
    }
}

fn task_face<S>(task: &Task<S>, icon: Icon, tone: Tone, caption: Text) -> Face {
    if task.attempt.is_some() {
        face(icon, tone, caption)
    } else {
        face(icon, Tone::Refuse, text!("stream-is-stopped"))
    }
}
