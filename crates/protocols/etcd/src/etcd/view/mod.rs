//! How the lab shows etcd, and what people can choose.

mod picture;
pub mod predicate;
mod state_table;

use std::ops::RangeInclusive;

use quorum_common::{
    client,
    coordination::{self, counter},
};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Mutant, NodeId, NodeRef, Rule, SearchPlan, Setting,
    Text, World,
    inspect::{Arrangement, Face, Icon, Look, PictureInfo, Slot, StateTable, Tone},
    text,
};
use quorum_raft::{complete as raft, raft::generic};

use super::{
    Etcd,
    config::{Config, TTL},
    database::Database,
    message::{Api, Note},
    request::{Reply, Request},
    searches,
    state::{Client, Disk, LOCK, Phase, Purpose, State},
};
use crate::raft_complete::describe;

impl LabProtocol for Etcd {
    const ID: &'static str = "etcd";
    const VERSION: u32 = 2;
    const OLDEST_VERSION: u32 = 1;
    const SERVERS: RangeInclusive<u8> = 2..=6;
    const CLIENTS: RangeInclusive<u8> = 1..=4;
    const DEFAULT_SIZE: Members = Members { servers: 4, clients: 2 };
    const ENGLISH: &'static str = include_str!("../locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = searches::MUTANTS;
    const SETTINGS: &'static [Setting] = &[counter::PRESENT, counter::FENCING, TTL, counter::WORK];
    /// Short leases and long work make leases expire while clients wait and work.
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[&[("ttl", 300), ("work", 500)]];
    const SWEPT_REQUESTS: &'static [&'static str] = &[
        "get-local x; get-at x 3; compact-at 2",
        "put-leased x 3",
        "revoke",
        "increment",
        "connect n2",
        "lock; put-locked x 4; unlock",
    ];
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::CORRECT;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::WIPED);

    type Predicate = predicate::Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::chosen(choice)
    }

    fn set_version(config: &mut Config, version: u32) {
        config.bugs.stale_lessor |= version == 1;
        config.bugs.forwards_writes_again = version == 1;
        config.bugs.drops_late_writes = version == 1;
    }

    /// Clients have to reach servers that are cut off, because that's where reads and watches fall behind.
    fn has_local_reads(_: &Config) -> bool {
        true
    }

    fn answers(state: &State) -> Option<u32> {
        state.client().map(|client| client.answers)
    }
}

impl Inspect for Etcd {
    const TEXTS: &'static str = "etcd";
    const RULES: &'static [Rule] = &[
        Rule::new("log", &["index-before-apply", "flushes-together"]),
        Rule::new("call", &[]),
        Rule::new("forward", &[]),
        Rule::new("apply", &[]),
        Rule::new("read", &[]),
        Rule::new("watch", &["watch-rewinds"]),
        Rule::new("compact", &["compaction-drops-delete"]),
        Rule::new("move", &[]),
        Rule::new("keep-alive", &[]),
        Rule::new("lease", &["stale-lessor"]),
        Rule::new("queue", &[]),
        Rule::new("hold", &["lock-skips-recheck", "trusts-own-lease"]),
        Rule::new("fence", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(picture::PICTURE);

    fn arrangement(world: &World<Self>) -> Arrangement {
        coordination::arrangement(world)
    }

    fn uses_link(config: &Config, a: NodeId, b: NodeId) -> bool {
        a.is_client() != b.is_client() || config.runs_etcd(a) && config.runs_etcd(b)
    }

    fn face(_: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::Server(server) => {
                let (face, revision) =
                    (describe::face(id, &server.replica.log, &disk.log), server.replica.service().store.revision);
                Face { badge: Some(text!("etcd-revision", revision)), ..face }
            }
            State::Client(client) => client_face(client),
            State::Counter => disk.counter.face(),
        }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        disk.log
            .snapshot
            .as_ref()
            .map(|snapshot| text!("etcd-revision", revision = snapshot.machine.service.store.revision))
    }

    fn legend() -> Vec<(Look, Text)> {
        coordination::legend::<Api>("etcd")
            .chain(describe::legend::<Database>())
            .chain(coordination::legend::<counter::Message>("etcd"))
            .collect()
    }

    fn describe_note(note: &Note) -> Text {
        match note {
            Note::Raft(note) => describe::note(note),
            Note::Text(text) => text.clone(),
            Note::Changed(events) => {
                text!("etcd-applies", changes = events.iter().map(ToString::to_string).collect::<Vec<_>>().join(", "))
            }
            Note::Calls { server, command } => text!("etcd-calls", server = *server, command = *command),
            Note::Answered(answer) => text!("etcd-gets-answer", answer = *answer),
            Note::Watches { key, from, .. } => text!("etcd-watches", key = **key, revision = *from),
            Note::Sees { event, .. } => text!("etcd-sees", event = *event),
            Note::Locked { token, .. } => text!("etcd-locks", token = *token),
        }
    }

    fn is_routine(note: &Note) -> bool {
        match note {
            // `Changed` says what an entry did.
            Note::Raft(raft::Note::Raft(generic::Note::Applied { .. })) | Note::Calls { .. } | Note::Answered(_) => {
                true
            }
            Note::Raft(note) => describe::is_routine(note),
            _ => false,
        }
    }

    fn era(id: NodeId, note: &Note) -> Option<Text> {
        if let Note::Raft(note) = note { describe::era(id, note) } else { None }
    }

    fn slots(state: Option<&State>, disk: &Disk) -> Vec<Slot> {
        describe::slots(state.and_then(State::server).map(|server| &server.replica.log), &disk.log)
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        vec![state_table::databases(world)]
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("value KEY", "The key's value in a server's database."),
        ("revision", "The revision of a server's database."),
        ("queue", "The clients in the lock's queue in a server's database, oldest first."),
        ("read", "The value in a running client's last answer."),
        ("seen", "The values in a running client's last six watch events. A delete is `-`."),
        ("counter", "The counter's value, on the last server."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, key: &str) -> Vec<String> {
        let (store, client) = (state_table::saved_store(node.disk), node.state.and_then(State::client));
        match name {
            "value" => store.keys.get(key).iter().map(|it| it.value.to_string()).collect(),
            "revision" => vec![store.revision.to_string()],
            "queue" => store.by_age(LOCK).iter().map(|it| it.value.to_string()).collect(),
            "read" => client.and_then(predicate::last_read).into_iter().map(str::to_owned).collect(),
            "seen" => {
                let events = client.into_iter().flat_map(|client| &client.seen);
                events.map(|event| event.after.as_ref().map_or("-", |it| &it.value).to_owned()).collect()
            }
            _ => vec![node.disk.counter.value.to_string()],
        }
    }

    fn sample_requests() -> &'static [&'static str] {
        &[
            "put x 1",
            "get x",
            "delete x",
            "watch x",
            "watch-from x 3",
            "compact",
            "txn version x 1 then put x 2",
            "increment",
        ]
    }
}

fn client_face(client: &Client) -> Face {
    let plain = |icon, tone, caption| Face { icon, tone, caption, badge: None };
    match (&client.phase, client.watches.first()) {
        (Phase::Working(increment), _) => increment.face(),
        (Phase::Waiting(_) | Phase::Calling(Purpose::FindPredecessor, _), _) => {
            plain(Icon::Locked, Tone::Ask, text!("etcd-face-waits"))
        }
        (Phase::Calling(Purpose::Recheck, _), _) => plain(Icon::Locked, Tone::Ask, text!("etcd-face-rechecks")),
        (Phase::Calling(Purpose::Unlock(Reply::Expired), _), _) => {
            plain(Icon::Client, Tone::Client, text!("etcd-face-gives-up"))
        }
        _ if client.holds => plain(Icon::Holder, Tone::Lead, text!("etcd-face-holds")),
        _ if matches!(client.requests.front(), Some(Request::Lock)) => {
            plain(Icon::Client, Tone::Ask, text!("etcd-face-asks"))
        }
        (Phase::Idle, Some(watch)) => {
            plain(Icon::Client, Tone::Client, text!("etcd-face-watches", key = *watch.key, server = client.server))
        }
        _ => client::face(client.requests.front().map(|request| (request.to_string(), client.server))),
    }
}
