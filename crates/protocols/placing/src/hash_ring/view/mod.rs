//! How consistent hashing is shown: nodes, notes and tallies.

pub(super) mod cards;
mod charts;
mod compared;
mod lanes;
pub mod predicate;
mod ring;
pub(super) mod sample;

use core::ops::RangeInclusive;

use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef, Rule, SearchPlan,
    Setting, Text, TraceEvent, World,
    inspect::{
        Arrangement, Chart, ChartInfo, Face, Field, Icon, LaneOwners, LanesInfo, Ring, StateTable, Stroke, Tally, Tone,
    },
    operation::Meaning,
    text,
};

use super::{
    Call, Change, Client, Config, Disk, HashRing, Item, Message, Note, Phase, Predicate, Reply, Request, State,
    VIEW_COORDINATOR, ViewCoordinator, config, request,
    spec::{explain, mutants, searches},
};

/// The longest list of keys in a message's label, in bytes.
const TAG_MAX: usize = 11;

impl LabProtocol for HashRing {
    const ID: &'static str = "hash-ring";
    const MUTANTS: &'static [Mutant<Config>] = mutants::MUTANTS;
    const SETTINGS: &'static [Setting] = config::SETTINGS;
    const CASES: &'static [quorum_kernel::CaseTable] = super::cases::TABLES;
    const NAMED: &'static [(&'static str, &'static [&'static str])] = config::NAMED;
    const ENGLISH: &'static str = include_str!("../locales/en.ftl");
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[&[("sloppy", 1)]];
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::WITHIN_FAULT_MODEL;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::OUTSIDE_FAULT_MODEL);
    // The smallest cluster has the coordinator, a member, and a server that can join.
    const SERVERS: RangeInclusive<u8> = 3..=10;
    const DEFAULT_SIZE: Members = Members { servers: 6, clients: 2 };

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::correct(choice)
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Client(client) = state { Some(client.answered()) } else { None }
    }

    fn meaning(_: NodeId, request: &Request, reply: Option<&Reply>) -> Option<Meaning> {
        request::meaning(request, reply)
    }

    fn chart(world: &World<Self>, _: &Monitor<Self>, id: &str) -> Chart {
        match id {
            "moved" => charts::moved(world),
            "placements" => compared::moved(world),
            "fullest" => compared::fullest(world),
            _ => charts::load(world),
        }
    }
}

impl Inspect for HashRing {
    const TEXTS: &'static str = "hash-ring";
    const RULES: &'static [Rule] = &[
        Rule::new("client", &["never-retries"]),
        Rule::new(
            "query",
            &["same-node", "same-point", "spaces-evenly", "skips-silent", "guesses-version", "counts-old-answers"],
        ),
        Rule::new(
            "store",
            &[
                "writes-to-old",
                "copies-again",
                "counts-silent",
                "skips-read-repair",
                "counts-duplicates",
                "reuses-versions",
            ],
        ),
        Rule::new("serve", &["acks-before-saving"]),
        Rule::new("reject", &["serves-stale", "pushes-views", "keeps-old-keys", "checks-owner"]),
        Rule::new("catch-up", &[]),
        Rule::new("change", &["switches-at-once", "overlaps-changes"]),
        Rule::new("announce", &["announces-once"]),
        Rule::new("adopt", &["forgets-views"]),
        Rule::new("hand-over", &["drops-boundary", "drops-hint", "forgets-hints", "drops-newer-hint"]),
        Rule::new("take-over", &["copy-overwrites", "trusts-one-copy", "never-asks-for-copies"]),
        Rule::new("settle", &["switches-early", "switches-after-pause", "counts-old-ready"]),
    ];
    const LANES: Option<LanesInfo> = Some(LanesInfo { id: "views", who: LaneOwners::Servers });
    const RING: bool = true;
    const CHARTS: &'static [ChartInfo] = &[
        ChartInfo { id: "load", nothing: "hash-ring-chart-no-nodes" },
        ChartInfo { id: "moved", nothing: "hash-ring-chart-moved-nothing" },
        ChartInfo { id: "placements", nothing: "hash-ring-chart-no-nodes" },
        ChartInfo { id: "fullest", nothing: "hash-ring-chart-no-nodes" },
    ];

    fn strokes(_: &World<Self>, event: &TraceEvent<Self>) -> Vec<Stroke> {
        lanes::strokes(event)
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        vec![lanes::holdings(world)]
    }

    fn ring(world: &World<Self>) -> Option<Ring> {
        Some(ring::ring(world))
    }

    fn arrangement(world: &World<Self>) -> Arrangement {
        let mut arrangement = ring::arrangement(world);
        if let Arrangement::Ring(owners) | Arrangement::Buckets(owners) = &mut arrangement {
            cards::only_stored_keys(world, owners);
        }
        arrangement
    }

    fn memory(config: &Config, _: NodeId, state: &State) -> Vec<Field> {
        cards::memory(config, state)
    }

    fn fields(message: &Message) -> Vec<Field> {
        cards::message(message)
    }

    fn face(config: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::ViewCoordinator(coordinator) => coordinator_face(config, coordinator, disk),
            State::Store => store_face(config, id, disk),
            State::Client(client) => {
                let caption = match &client.call {
                    None => text!("client-idle"),
                    Some(call) => text!("hash-ring-client-asks", request = call.request),
                };
                Face { icon: Icon::Client, tone: Tone::Client, caption, badge: Some(badge(client.view.epoch)) }
            }
        }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        disk.view.map(|view| badge(view.epoch))
    }

    fn keeps(disk: &Disk) -> Text {
        // Only clients count their boots.
        if disk.boots > 0 { text!("keeps-disk") } else { text!("hash-ring-keeps-keys", keys = disk.items.len()) }
    }

    /// The keys in a copy, if there's room for them.
    fn tag(_: &Config, message: &Message) -> Option<String> {
        let Message::Copy { items, .. } = message else { return None };
        let keys = items.iter().map(|(key, _)| &**key).collect::<Vec<_>>().join(" ");
        (1..=TAG_MAX).contains(&keys.len()).then_some(keys)
    }

    fn describe_note(note: &Note) -> Text {
        match note {
            Note::Began { request } => text!("hash-ring-note-began", request),
            Note::Finished { key, version: None, .. } => text!("hash-ring-note-read-nothing", key),
            Note::Finished { key, wrote: true, .. } => text!("hash-ring-note-wrote", key),
            Note::Finished { key, version: Some(version), wrote: false } => text!("hash-ring-note-read", version, key),
            Note::Corrected { by: VIEW_COORDINATOR, view } if view.is_changing() => {
                text!("hash-ring-note-told-handover")
            }
            Note::Corrected { by: VIEW_COORDINATOR, view } => {
                text!("hash-ring-note-told-members", members = explain::list(view.members))
            }
            Note::Corrected { by, view } => text!("hash-ring-note-corrected", by, view = explain::view(*view)),
            Note::Adopted { view, drops } => text!("hash-ring-note-adopted", view = explain::view(*view), drops),
            Note::Rejected { client, epoch } => text!("hash-ring-note-rejected", client, epoch),
            Note::HandsOver { to, keys } => text!("hash-ring-note-hands-over", to, keys),
            Note::TakesOver { from, keys } => text!("hash-ring-note-takes-over", from, keys),
            Note::HasAll { .. } => text!("hash-ring-note-has-all"),
            Note::Begins { change: Change::Join(server) } => text!("hash-ring-note-joins", server),
            Note::Begins { change: Change::Leave(server) } => text!("hash-ring-note-leaves", server),
            Note::Begins { change: Change::ForceLeave(server) } => text!("hash-ring-note-forced-out", server),
            Note::Settles { view } => text!("hash-ring-note-settles", members = explain::list(view.members)),
            Note::Skips { servers } => text!("hash-ring-note-skips", servers = explain::list(*servers)),
            Note::Substitutes { substitute, owner } => text!("hash-ring-note-substitutes", substitute, owner),
        }
    }

    /// A membership change is told by its start, the keys that arrive, and its end.
    fn is_routine(note: &Note) -> bool {
        matches!(
            note,
            Note::Began { .. }
                | Note::Corrected { by: VIEW_COORDINATOR, .. }
                | Note::Adopted { .. }
                | Note::HandsOver { .. }
                | Note::TakesOver { keys: 0, .. }
                | Note::HasAll { .. }
        )
    }

    fn tallies(world: &World<Self>) -> Vec<Tally> {
        // With a single copy, there's no majority to count.
        if world.config().replicas == 1 {
            return Vec::new();
        }
        let calls = world.nodes().filter_map(|node| match node.state {
            Some(State::Client(client)) => client.call.as_ref().and_then(|call| tally(world, node.id, client, call)),
            _ => None,
        });
        calls.take(2).collect()
    }

    fn era(_: NodeId, note: &Note) -> Option<Text> {
        match note {
            Note::Begins { change } => Some(text!("hash-ring-era-begins", change)),
            Note::Settles { view } => Some(text!("hash-ring-era-settles", epoch = view.epoch)),
            _ => None,
        }
    }

    fn request_about(world: &World<Self>, node: NodeId) -> Option<(Text, Request)> {
        let (config, members) = (world.config(), explain::newest(world).settled().members);
        // With fewer than three replicas, an ordinary removal needs the node itself.
        let is_needed =
            config.replicas < 3 && world.members().index(node).is_some() && world.node(node).state.is_none();
        let (id, change) = match members.has(node) {
            true if members.len() > config.replicas && is_needed => ("hash-ring-force-out", Change::ForceLeave(node)),
            true if members.len() > config.replicas => ("hash-ring-remove", Change::Leave(node)),
            false if config.storage().has(node) => ("hash-ring-add", Change::Join(node)),
            _ => return None,
        };
        Some((text!(id, node), Request::Change(change)))
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("value KEY", "The key's value on a server."),
        ("versioned KEY", "The same, with its version's number: `pizza v1`."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, key: &str) -> Vec<String> {
        let words = |item: &Item| if name == "versioned" { cards::label(item) } else { item.value.to_string() };
        node.disk.items.get(key).map(words).into_iter().collect()
    }

    fn sample_requests() -> &'static [&'static str] {
        // n6 will own q, and `gngektv` is exactly at n6's first virtual node.
        &[
            "put q 1",
            "get q",
            "join n6",
            "leave n2",
            "put x 2",
            "get x",
            "put q 3",
            "join n2",
            "leave n3",
            "join n3",
            "put gngektv 4",
            "get gngektv",
            "put y 2",
        ]
    }
}

fn badge(epoch: u32) -> Text {
    text!("hash-ring-badge", epoch)
}

fn coordinator_face(config: &Config, coordinator: &ViewCoordinator, disk: &Disk) -> Face {
    let view = disk.view(config);
    let (tone, caption) = if view.is_changing() {
        let gainers = view.gainers(&config.places);
        let ready = gainers.and(coordinator.ready).len();
        (Tone::Ask, text!("hash-ring-coordinator-changing", ready, needed = gainers.len()))
    } else {
        (Tone::Lead, text!("hash-ring-coordinator"))
    };
    Face { icon: Icon::Leader, tone, caption, badge: Some(badge(view.epoch)) }
}

fn store_face(config: &Config, id: NodeId, disk: &Disk) -> Face {
    let view = disk.view(config);
    let (tone, caption) = if !view.has_all(&config.places, id, disk.heard) {
        let needed = view.sources_needed(&config.places, view.sources(&config.places, id));
        (Tone::Ask, text!("hash-ring-takes-over", heard = disk.heard.len(), needed))
    } else if view.gainers(&config.places).has(id) {
        // Until the change ends, it also stores the keys that it has handed over.
        (Tone::Grant, text!("hash-ring-has-all"))
    } else if view.settled().members.has(id) {
        (Tone::Grant, holdings(config, disk))
    } else if view.members.has(id) {
        (Tone::Ask, text!("hash-ring-leaves"))
    } else {
        (Tone::Calm, text!("hash-ring-no-member"))
    };
    Face { icon: Icon::Store, tone, caption, badge: Some(badge(view.epoch)) }
}

/// How many keys a node stores. Replicas can differ, so one that has a single key shows its value instead.
fn holdings(config: &Config, disk: &Disk) -> Text {
    match disk.items.first_key_value() {
        Some((key, item)) if disk.items.len() == 1 && config.replicas > 1 => {
            text!("hash-ring-holds-one", key, label = cards::label(item))
        }
        _ => text!("hash-ring-holds", keys = disk.items.len()),
    }
}

/// The owners' answers in a client's current round, according to the client's view.
fn tally(world: &World<HashRing>, client: NodeId, memory: &Client, call: &Call) -> Option<Tally> {
    let key = call.request.key()?;
    let (id, given) = match &call.phase {
        Phase::Querying { heard, .. } => ("hash-ring-tally-query", *heard),
        Phase::Storing { holding, .. } => ("hash-ring-tally-store", *holding),
        Phase::Changing => return None,
    };
    let config = world.config();
    let owners = config.places.owners(memory.view.members, key);
    let needed = super::membership::majority(owners.len());
    let title = text!(id, client, request = call.request);
    let voters = memory.view.owners(&config.places, key);
    Some(Tally::new(client, title, needed, voters.iter(), |owner| given.has(owner)))
}
