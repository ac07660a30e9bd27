//! How the lab configures and shows Kafka, and what lessons can check.

use core::ops::RangeInclusive;

use quorum_common::{
    condition::fits,
    view::{face, member, slots},
};
use quorum_kernel::{
    Arg, BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef,
    ProtocolCondition, Rule, SearchPlan, Setting, Text, World,
    inspect::{Arrangement, Cell, Face, Icon, PictureInfo, Slot, StateRow, StateTable, Tone},
    text,
};
use serde::Deserialize;

use super::{
    CONTROLLER, Config, Disk, Kafka, Message, State,
    broker::Replica,
    config, endurance,
    log::Record,
    picture::{self, first_replica},
    searches, spec,
};

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// The controller has chosen this broker as partition 0's leader, and the broker knows it.
    Leader { node: Option<NodeId> },
    /// The controller's ISR of partition 0 has exactly these brokers.
    Isr(Vec<NodeId>),
    /// A broker's log of partition 0 has this value.
    Has { node: NodeId, value: String },
    /// A running broker's high watermark in partition 0 is at least this.
    Watermark { node: NodeId, at_least: u32 },
    /// A running client believes that this value is stored.
    Produced(String),
    /// A running client's last read has these values, in this order. Other values can be between them.
    Consumed(Vec<String>),
}

impl ProtocolCondition<Kafka> for Predicate {
    fn holds(&self, world: &World<Kafka>, _: &Monitor<Kafka>) -> bool {
        let stored = world.node(CONTROLLER).disk.partition(world.config(), 0);
        let replica = |id| first_replica(member(world, id)?.state?);
        match self {
            Predicate::Leader { node } => stored.leader.is_some_and(|leader| {
                fits(node, leader) && replica(leader).is_some_and(|replica| replica.metadata.epoch == stored.epoch)
            }),
            Predicate::Isr(brokers) => stored.isr == brokers.iter().copied().collect(),
            Predicate::Has { node, value } => {
                member(world, *node).is_some_and(|node| node.disk.log(0).iter().any(|record| *record.value == **value))
            }
            Predicate::Watermark { node, at_least } => replica(*node).is_some_and(|it| it.high_watermark >= *at_least),
            Predicate::Produced(value) => world.nodes().any(|node| Kafka::fact(&node, "produced", "").contains(value)),
            Predicate::Consumed(values) => world.nodes().any(|node| {
                let mut read = Kafka::fact(&node, "consumed", "").into_iter();
                values.iter().all(|value| read.any(|other| other == *value))
            }),
        }
    }
}

impl LabProtocol for Kafka {
    const ID: &'static str = "kafka";
    const VERSION: u32 = 2;
    const OLDEST_VERSION: u32 = 1;
    const SERVERS: RangeInclusive<u8> = 3..=6;
    const CLIENTS: RangeInclusive<u8> = 1..=3;
    const DEFAULT_SIZE: Members = Members { servers: 4, clients: 1 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = searches::MUTANTS;
    const SETTINGS: &'static [Setting] = config::SETTINGS;
    const NAMED: &'static [(&'static str, &'static [&'static str])] =
        &[("acks", &["kafka-acks-none", "kafka-acks-leader", "kafka-acks-all"])];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] =
        &[&[("min-isr", 3)], &[("partitions", 2), ("min-isr", 3)], &[("acks", 1), ("min-isr", 1)]];
    const ENDURANCE: Option<Endurance<Self>> = Some(endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::WIPE);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::chosen(choice)
    }

    fn set_version(config: &mut Config, version: u32) {
        let is_first = version == 1;
        config.bugs = config::Bugs {
            trusts_new_disk: is_first,
            any_fetch_is_progress: is_first,
            has_no_connection: is_first,
            keeps_old_log_end: is_first,
            ignores_last_eligible: is_first,
            leads_whole_epoch: is_first,
            ..config.bugs
        };
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Client(client) = state { Some(client.requests.answers) } else { None }
    }
}

impl Inspect for Kafka {
    const TEXTS: &'static str = "kafka";
    const RULES: &'static [Rule] = &[
        Rule::new("produce", &["not-idempotent", "forgets-committed", "confirms-retries-early"]),
        Rule::new("fetch", &[]),
        Rule::new("serve", &["unfenced-fetches"]),
        Rule::new("commit", &["commits-below-minimum", "shrinks-isr-alone"]),
        Rule::new("consume", &[]),
        Rule::new("isr", &["rejoins-early"]),
        Rule::new("heartbeat", &[]),
        Rule::new("fence", &[]),
        Rule::new("elect", &["unclean-election", "elects-longest-log"]),
        Rule::new(
            "truncate",
            &["truncates-to-watermark", "trusts-foreign-epoch", "truncates-to-leader", "keeps-newer-records"],
        ),
        Rule::new("flush", &[]),
        Rule::new("restart", &["last-replica-standing"]),
        Rule::new("client", &["sends-ahead"]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(picture::PICTURE);

    fn arrangement(world: &World<Self>) -> Arrangement {
        Arrangement::Groups(vec![vec![CONTROLLER], world.config().brokers().collect()])
    }

    fn uses_link(_: &Config, a: NodeId, b: NodeId) -> bool {
        !([a, b].contains(&CONTROLLER) && (a.is_client() || b.is_client()))
    }

    fn face(config: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        match (state, first_replica(state)) {
            (State::Controller(_), _) => {
                let stored = disk.partition(config, 0);
                let [isr, elr] = [&stored.isr, &stored.elr].map(|set| set.iter().copied().collect::<Arg>());
                let caption = match (stored.isr.is_empty(), stored.elr.is_empty()) {
                    (true, true) => text!("kafka-none-eligible"),
                    (true, false) => text!("kafka-only-eligible", elr),
                    (false, true) => text!("kafka-isr", isr),
                    (false, false) => text!("kafka-isr-and-elr", isr, elr),
                };
                let tone = if stored.isr.len() < config.min_isr { Tone::Refuse } else { Tone::Grant };
                Face { badge: Some(text!("kafka-epoch", epoch = stored.epoch)), ..face(Icon::Settled, tone, caption) }
            }
            (State::Client(client), _) => {
                let caption = client.requests.current().map(|request| text!("kafka-client-waits", request));
                face(Icon::Client, Tone::Client, caption.unwrap_or(text!("kafka-client-idle")))
            }
            (State::Broker(_), None) => face(Icon::Follower, Tone::Ask, text!("kafka-registering")),
            (State::Broker(_), Some(Replica { metadata, lead, .. })) => {
                let face = match lead {
                    Some(_) => face(Icon::Leader, Tone::Lead, text!("kafka-leader")),
                    None if metadata.isr.contains(&id) => face(Icon::Follower, Tone::Calm, text!("kafka-follower")),
                    None => face(Icon::Follower, Tone::Ask, text!("kafka-out-of-sync")),
                };
                Face { badge: Some(text!("kafka-epoch", epoch = metadata.epoch)), ..face }
            }
        }
    }

    /// Partition 0's log. Records below the high watermark are filled.
    fn slots(state: Option<&State>, disk: &Disk) -> Vec<Slot> {
        let high_watermark = state.and_then(first_replica).map_or(0, |replica| replica.high_watermark);
        slots(&Vec::from_iter(disk.log(0).iter().map(|record| &record.value)), high_watermark as usize)
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let partitions = world.config().partitions;
        let cell = |id: NodeId, partition: u8| {
            let log = world.node(id).disk.log(partition);
            let records =
                log[log.len().saturating_sub(8)..].iter().map(Record::to_string).collect::<Vec<_>>().join(" ");
            let replica = spec::replicas(world).find(|(node, other, _)| (node.id, *other) == (id, partition));
            let watermark = replica
                .as_ref()
                .map(|(.., it)| text!("kafka-watermark", offset = it.high_watermark, length = log.len()));
            let lines =
                [text!("kafka-records", records)].into_iter().filter(|_| !log.is_empty()).chain(watermark).collect();
            Cell { lines, tone: replica.and_then(|(.., replica)| replica.lead.as_ref()).map(|_| Tone::Lead) }
        };
        let row = |node| StateRow { node, cells: (0..partitions).map(|partition| cell(node, partition)).collect() };
        let mut table = StateTable::new(Self::TEXTS, "logs", &[], world.config().brokers().map(row));
        table.columns =
            (0..partitions).map(|partition| text!("kafka-partition", number = u32::from(partition))).collect();
        vec![table]
    }

    fn tag(_: &Config, message: &Message) -> Option<String> {
        match message {
            Message::Produce { value, .. } => Some(value.chars().take(8).collect()),
            Message::Records { records, .. } => records.last().map(|record| record.value.chars().take(8).collect()),
            _ => None,
        }
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("produced", "The values that a running client believes are stored."),
        ("consumed", "The values that it has last read."),
        ("log", "The values in a broker's log of partition 0."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, _: &str) -> Vec<String> {
        match (name, node.state) {
            ("produced", Some(State::Client(client))) => client.produced.iter().map(ToString::to_string).collect(),
            ("consumed", Some(State::Client(client))) => client.consumed.iter().map(ToString::to_string).collect(),
            ("log", _) => node.disk.log(0).iter().map(|record| record.value.to_string()).collect(),
            _ => Vec::new(),
        }
    }

    fn sample_requests() -> &'static [&'static str] {
        &["produce a", "produce b", "produce c", "consume 0"]
    }
}
