//! How the lab configures and shows the queue, and what lessons can check.

use core::ops::RangeInclusive;

use quorum_common::view::{face, member, slots};
use quorum_kernel::{
    Arg, BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef,
    ProtocolCondition, Rule, SearchPlan, Setting, Text, World,
    inspect::{Arrangement, Face, Icon, PictureInfo, Slot, Tone},
    text,
};
use serde::Deserialize;

use super::{BROKER, Bugs, Config, Consumer, Delivery, Disk, Job, LEDGER, Message, State, WorkQueue, spec};

const GROUP: Setting = Setting { id: "group", min: 0, max: 1, default: 0 };
const PREFETCH: Setting = Setting { id: "prefetch", min: 1, max: 10, default: 1 };
const LIMIT: Setting = Setting { id: "limit", min: 1, max: 20, default: 3 };
const TIMEOUT: Setting = Setting { id: "timeout", min: 150, max: 5_000, default: 300 };

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// The ledger has at least this many entries.
    Applied(usize),
    /// The broker has exactly this many jobs that aren't done.
    Pending(usize),
    /// There are at least this many dead letters.
    DeadLetters(usize),
    /// A job that isn't done has been delivered at least this often.
    Deliveries(u32),
    /// This running consumer has a job.
    Busy(NodeId),
    /// At least this many consumers are starting again, because a job has killed them.
    Poisoned(usize),
}

impl ProtocolCondition<WorkQueue> for Predicate {
    fn holds(&self, world: &World<WorkQueue>, _: &Monitor<WorkQueue>) -> bool {
        let broker = world.node(BROKER).disk;
        let consumer = |id| if let State::Consumer(it) = member(world, id)?.state? { Some(it) } else { None };
        match *self {
            Predicate::Applied(count) => world.node(LEDGER).disk.applied.len() >= count,
            Predicate::Pending(count) => broker.pending().count() == count,
            Predicate::DeadLetters(count) => broker.dead_letters.len() >= count,
            Predicate::Deliveries(count) => broker.pending().any(|(_, entry)| entry.deliveries >= count),
            Predicate::Busy(id) => consumer(id).is_some_and(|consumer| !consumer.jobs.is_empty()),
            Predicate::Poisoned(count) => {
                world.members().iter().filter_map(consumer).filter(|it| it.is_poisoned).count() >= count
            }
        }
    }
}

impl LabProtocol for WorkQueue {
    const ID: &'static str = "work-queue";
    const SERVERS: RangeInclusive<u8> = 3..=6;
    const CLIENTS: RangeInclusive<u8> = 1..=3;
    const DEFAULT_SIZE: Members = Members { servers: 4, clients: 1 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const SETTINGS: &'static [Setting] = &[GROUP, PREFETCH, LIMIT, TIMEOUT];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] =
        &[&[("group", 1)], &[("group", 1), ("prefetch", 3)], &[("prefetch", 3), ("timeout", 150)]];
    const ENDURANCE: Option<Endurance<Self>> = Some(spec::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::WIPE);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        let of = |setting: Setting| setting.of(&choice.options);
        Ok(Config {
            members: choice.members(),
            is_group: of(GROUP)? == 1,
            prefetch: of(PREFETCH)? as usize,
            limit: of(LIMIT)?,
            timeout: of(TIMEOUT)?,
            bugs: Bugs::default(),
        })
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Producer(producer) = state { Some(producer.0.answers) } else { None }
    }
}

impl Inspect for WorkQueue {
    const TEXTS: &'static str = "work-queue";
    const RULES: &'static [Rule] = &[
        Rule::new("publish", &[]),
        Rule::new("confirm", &["confirms-before-disk"]),
        Rule::new("subscribe", &[]),
        Rule::new("deliver", &[]),
        Rule::new("work", &[]),
        Rule::new("apply", &["forgets-applied-ids", "remembers-last-id"]),
        Rule::new("acknowledge", &["acks-first"]),
        Rule::new("give-back", &[]),
        Rule::new("take-back", &[]),
        Rule::new("dead-letter", &["no-delivery-limit"]),
        Rule::new("rebalance", &[]),
        Rule::new("commit", &["accepts-old-generation"]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);

    fn arrangement(world: &World<Self>) -> Arrangement {
        Arrangement::Groups(vec![vec![BROKER], world.members().server_ids().skip(2).collect(), vec![LEDGER]])
    }

    fn uses_link(_: &Config, a: NodeId, b: NodeId) -> bool {
        let has = |id| a == id || b == id;
        if has(LEDGER) { !has(BROKER) && !a.is_client() && !b.is_client() } else { has(BROKER) }
    }

    fn face(_: &Config, _: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::Broker(_) => {
                let badge =
                    (!disk.dead_letters.is_empty()).then(|| text!("work-queue-dead", count = disk.dead_letters.len()));
                Face {
                    badge,
                    ..face(Icon::Leader, Tone::Lead, text!("work-queue-jobs", count = disk.pending().count()))
                }
            }
            State::Ledger {} => {
                face(Icon::Resource, Tone::Report, text!("work-queue-entries", count = disk.applied.len()))
            }
            State::Consumer(consumer) => consumer_face(consumer),
            State::Producer(producer) if producer.0.current().is_some() => {
                face(Icon::Client, Tone::Client, text!("work-queue-publishes"))
            }
            State::Producer(_) => face(Icon::Client, Tone::Client, text!("work-queue-idle")),
        }
    }

    /// The broker's jobs, or the ledger's entries.
    fn slots(_: Option<&State>, disk: &Disk) -> Vec<Slot> {
        let jobs = disk.applied.iter().chain(disk.pending().map(|(_, entry)| &entry.job));
        slots(&Vec::from_iter(jobs.map(|job| &job.name)), disk.applied.len())
    }

    fn tag(_: &Config, message: &Message) -> Option<String> {
        let (Message::Publish(job) | Message::Deliver(Delivery { job, .. }) | Message::Apply(job)) = message else {
            return None;
        };
        Some(job.name.chars().take(8).collect())
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("pending", "The broker's jobs that aren't done."),
        ("dead-letters", "The jobs that the broker has set aside."),
        ("applied", "The ledger's entries."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, _: &str) -> Vec<String> {
        let name_of = |job: &Job| job.name.to_string();
        match name {
            "pending" => node.disk.pending().map(|(_, entry)| name_of(&entry.job)).collect(),
            "dead-letters" => node.disk.dead_letters.iter().map(name_of).collect(),
            _ => node.disk.applied.iter().map(name_of).collect(),
        }
    }

    fn sample_requests() -> &'static [&'static str] {
        &["publish a", "publish b", "publish c", "publish-invalid", "publish poison"]
    }

    /// Poison would stop a group forever.
    fn sample_requests_in(config: &Config) -> &'static [&'static str] {
        &Self::sample_requests()[..if config.is_group { 4 } else { 5 }]
    }
}

fn consumer_face(consumer: &Consumer) -> Face {
    let face = match consumer.jobs.front() {
        _ if consumer.is_poisoned => face(Icon::Follower, Tone::Refuse, text!("work-queue-poisoned")),
        Some(Delivery { job, .. }) => face(Icon::Holder, Tone::Ask, text!("work-queue-works", job = &*job.name)),
        None => face(Icon::Follower, Tone::Calm, text!("work-queue-idle")),
    };
    let owned = consumer.partitions.as_ref().filter(|partitions| !partitions.is_empty());
    let badge = owned.map(|owned| {
        text!("work-queue-owns", partitions = owned.iter().map(|number| format!("p{number}")).collect::<Arg>())
    });
    Face { badge, ..face }
}
