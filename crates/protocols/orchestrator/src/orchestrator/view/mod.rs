//! How the lab configures and shows the orchestrator.

mod picture;
mod predicate;
mod stage;

use core::ops::RangeInclusive;

use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Mutant, NodeId, NodeRef, Rule, SearchPlan, Setting,
    Text, World,
    inspect::{Arrangement, Face, Field, PictureInfo, Slot, StateTable, TimerPurpose, fields},
    text,
};

use super::{
    Orchestrator,
    config::{Config, REPLICATED_FROM, are_connected, store_config},
    message::Message,
    objects::{PodName, Set},
    searches,
    state::{Disk, State, Timer},
};

const EVICTION: Setting = Setting { id: "eviction", min: 500, max: 60_000, default: 600 };
const STANDBY: Setting = Setting::switch("standby", false);

impl LabProtocol for Orchestrator {
    const ID: &'static str = "orchestrator";
    const VERSION: u32 = 2;
    const OLDEST_VERSION: u32 = 1;
    const SERVERS: RangeInclusive<u8> = 6..=11;
    const CLIENTS: RangeInclusive<u8> = 0..=3;
    const DEFAULT_SIZE: Members = Members { servers: REPLICATED_FROM, clients: 1 };
    const ENGLISH: &'static str = include_str!("../locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = searches::MUTANTS;
    const SETTINGS: &'static [Setting] = &[EVICTION, STANDBY];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[&[("standby", 1)]];
    const SWEPT_REQUESTS: &'static [&'static str] = &["force-delete web-0", "scale-if web 1 1"];
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::FORCED);

    type Predicate = predicate::Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        let mut config = Config {
            members: choice.members(),
            raft: store_config(choice.servers),
            eviction_ms: EVICTION.of(&choice.options)?,
            first_list_reads_store: true,
            keeps_expectations: true,
            evicts_gracefully: true,
            removes_by_uid: true,
            closes_watches: true,
            standby: None,
            checks_versions: true,
        };
        if STANDBY.of(&choice.options)? == 1 {
            config.add_standby();
        }
        Ok(config)
    }

    fn set_version(config: &mut Config, version: u32) {
        config.closes_watches &= version > 1;
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Client(client) = state { Some(client.answers) } else { None }
    }
}

impl Inspect for Orchestrator {
    const TEXTS: &'static str = "orchestrator";
    const RULES: &'static [Rule] = &[
        Rule::new("write", &[]),
        Rule::new("log", &[]),
        Rule::new("relay", &[]),
        Rule::new("list", &[]),
        Rule::new("connect", &["keeps-watches"]),
        Rule::new("watch", &["lists-from-cache"]),
        Rule::new("reconcile", &[]),
        Rule::new("expect", &["no-expectations"]),
        Rule::new("heartbeat", &[]),
        Rule::new("evict", &["force-deletes"]),
        Rule::new("run", &["deletes-by-name"]),
        Rule::new("lease", &["ignores-versions"]),
        Rule::new("client", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(picture::PICTURE);

    fn arrangement(world: &World<Self>) -> Arrangement {
        stage::arrangement(world.config())
    }

    fn uses_link(config: &Config, a: NodeId, b: NodeId) -> bool {
        are_connected(a, b) || config.stores().contains(a) && config.stores().contains(b)
    }

    fn face(_: &Config, _: NodeId, state: &State, disk: &Disk) -> Face {
        stage::face(state, disk)
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        (disk.objects.version > 0).then(|| stage::version_badge(&disk.objects))
    }

    fn keeps(disk: &Disk) -> Text {
        match (disk.containers.len(), disk.objects.version) {
            (0, 0) => text!("orchestrator-keeps-no-pods"),
            (0, _) => text!("keeps-disk"),
            _ => text!("orchestrator-keeps-running"),
        }
    }

    fn durable(config: &Config, id: NodeId, disk: &Disk) -> Vec<Field> {
        let is_used = |field: &Field| match field.name.as_str() {
            "calls" => true,
            "containers" => config.is_kubelet(id),
            "log" if !config.is_replicated() => false,
            _ => config.stores().contains(id),
        };
        fields(disk).into_iter().filter(is_used).collect()
    }

    /// A kubelet's containers. The stateful ones are filled.
    fn slots(_: Option<&State>, disk: &Disk) -> Vec<Slot> {
        let slot =
            |(position, name): (u64, &PodName)| Slot { position, text: name.to_string(), settled: name.set == Set::Db };
        (1..).zip(disk.containers.keys()).map(slot).collect()
    }

    fn tag(_: &Config, message: &Message) -> Option<String> {
        match message {
            Message::Event { version, .. } => Some(format!("v{version}")),
            Message::Items { objects, .. } | Message::Snapshot { objects, .. } => Some(format!("v{}", objects.version)),
            Message::Delete { name, .. } | Message::Create { name: Some(name), .. } => Some(name.to_string()),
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
        vec![stage::board(world)]
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("containers", "The names of the pods that a kubelet's node is running."),
        ("pods", "The names of the pods in the store."),
        ("wanted KEY", "How many pods the store wants for the set `web` or `db`."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, key: &str) -> Vec<String> {
        match name {
            "containers" => node.disk.containers.keys().map(ToString::to_string).collect(),
            "pods" => node.disk.objects.pods.keys().map(ToString::to_string).collect(),
            _ => key.parse().iter().map(|set| node.disk.objects.wanted(*set).to_string()).collect(),
        }
    }

    fn sample_requests() -> &'static [&'static str] {
        &["scale web 2", "scale db 1", "delete db-0"]
    }
}
