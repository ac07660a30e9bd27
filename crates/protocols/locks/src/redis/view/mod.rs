//! How the locks are shown: nodes, fields, notes and tallies.

pub(super) mod picture;
pub mod predicate;
mod rules;

use core::ops::RangeInclusive;

use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Mutant, NodeId, NodeRef, Rule, SearchPlan, Setting,
    Text, World,
    inspect::{
        self, Arrangement, Face, Field, Icon, LaneOwners, LanesInfo, PictureInfo, StrokeKind, Tally, TimerPurpose, Tone,
    },
    operation::{CounterCall, Meaning},
    text,
};

use super::{
    Client, Config, Deployment, Disk, Lock, Note, Pass, Phase, Predicate, Redis, Reply, Request, Role, Scheme, Stage,
    State, Timer, Trying, spec::explain,
};

impl<K: Deployment> LabProtocol for Lock<K> {
    const ID: &'static str = K::ID;
    const MUTANTS: &'static [Mutant<Config>] = K::MUTANTS;
    const SETTINGS: &'static [Setting] = K::SETTINGS;
    const CASES: &'static [quorum_kernel::CaseTable] = match K::SCHEME {
        Scheme::Single => super::cases::TABLES,
        Scheme::Majority => super::cases::MAJORITY_TABLES,
    };
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = match K::SCHEME {
        // This work only fits if renewals succeed. Without fencing, exclusion depends on them too.
        Scheme::Single => &[&[("renews", 2), ("work", 400)], &[("renews", 2), ("work", 400), ("fencing", 0)]],
        Scheme::Majority => &[&[("watchdog", 1), ("work", 400)], &[("voted-tokens", 1)]],
    };
    const NAMED: &'static [(&'static str, &'static [&'static str])] = match K::SCHEME {
        Scheme::Single => {
            &[("renews", &["redis-lock-renews-never", "redis-lock-renews-unconfirmed", "redis-lock-renews-confirmed"])]
        }
        Scheme::Majority => &[],
    };
    const ENGLISH: &'static str = K::ENGLISH;
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::endurance());
    const SEARCH: SearchPlan = K::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(K::OUTSIDE_FAULT_MODEL);
    const SERVERS: RangeInclusive<u8> = K::SERVERS;
    const DEFAULT_SIZE: Members = Members { servers: K::SERVERS_DEFAULT, clients: 2 };

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::correct::<K>(choice)
    }

    /// Each request adds one to the shared number, so a history is checked as one of a counter.
    fn meaning(_: NodeId, _: &Request, reply: Option<&Reply>) -> Option<Meaning> {
        let (add, answer) = match reply {
            Some(Reply::Written(value)) => (1, Some(Some(i64::from(*value)))),
            // Nothing was written.
            Some(Reply::Refused | Reply::TooLate) => (0, Some(None)),
            // It may have been written.
            Some(Reply::Unknown) | None => (1, None),
        };
        Some(Meaning::Counter(CounterCall { counter: "number".into(), add }, answer))
    }
}

impl<K: Deployment> Inspect for Lock<K> {
    const TEXTS: &'static str = "locks";
    const RULES: &'static [Rule] = match K::SCHEME {
        Scheme::Single => rules::SINGLE,
        Scheme::Majority => rules::MAJORITY,
    };
    const PICTURE: Option<PictureInfo<Self>> = Some(picture::picture());
    const LANES: Option<LanesInfo> = Some(LanesInfo { id: "leases", who: LaneOwners::All });

    fn arrangement(world: &World<Self>) -> Arrangement {
        Arrangement::Groups(vec![world.config().stores().collect(), vec![world.config().resource()]])
    }

    fn face(config: &Config, _: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::Redis(redis) => redis_face(config, redis, disk),
            State::Resource => Face {
                icon: Icon::Resource,
                tone: Tone::Calm,
                caption: text!("locks-resource", value = disk.resource.value),
                badge: config.has_fencing_tokens().then(|| text!("locks-highest", fence = disk.resource.highest)),
            },
            State::Client(client) => client_face(config, client),
        }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        let epoch = disk.redis.epoch;
        (epoch > 0).then(|| text!("locks-epoch", epoch))
    }

    fn keeps(disk: &Disk) -> Text {
        match (disk.redis.store.owner(), disk.boots) {
            (Some(owner), _) => text!("locks-keeps-lock", owner),
            // The resource is the only node that doesn't count its boots.
            (None, 0) => text!("locks-keeps-value", value = disk.resource.value),
            (None, _) => text!("locks-keeps-nothing"),
        }
    }

    fn durable(config: &Config, id: NodeId, disk: &Disk) -> Vec<Field> {
        match id {
            id if id == config.resource() => inspect::fields(&disk.resource),
            id if id.is_client() => vec![Field::one("boots", disk.boots)],
            _ => inspect::fields(&disk.redis),
        }
    }

    fn describe_timer(timer: &Timer) -> TimerPurpose {
        match timer {
            Timer::Expire(_) => TimerPurpose::ExpiresKey,
            other => TimerPurpose::of_label(&other.to_string()),
        }
    }

    fn describe_note(note: &Note) -> Text {
        let of_pass = |plain: &str, numbered: &str, Pass { token, fence }: &Pass| match fence {
            0 => text!(plain, token = token.client),
            fence => text!(numbered, token = token.client, fence),
        };
        match note {
            Note::Acquired(pass) => of_pass("locks-note-acquired", "locks-note-acquired-numbered", pass),
            Note::Failed { token } => text!("locks-note-failed", token),
            Note::Ended { token, reply } => text!("locks-note-ended", token, reply = reply_text(*reply)),
            Note::Locked(pass) => of_pass("locks-note-locked", "locks-note-locked-numbered", pass),
            Note::Unlocked { held, by } => text!("locks-note-unlocked", token = held.client, by = by.client),
            Note::Expired { held } => text!("locks-note-expired", token = held.client),
            Note::Extended { held } => text!("locks-note-extended", token = held.client),
            Note::Rests => text!("locks-note-silent"),
            Note::Rejoined => text!("locks-note-rejoined"),
            Note::Promoted { epoch } => text!("locks-note-promoted", epoch),
            Note::Demoted { epoch } => text!("locks-note-demoted", epoch),
            Note::Read(pass) => of_pass("locks-note-read", "locks-note-read-numbered", pass),
            Note::Accepted { pass, value } => {
                of_pass("locks-note-accepted", "locks-note-accepted-numbered", pass).with("value", *value)
            }
            Note::Rejected(pass) => of_pass("locks-note-rejected", "locks-note-rejected-numbered", pass),
        }
    }

    /// A client that stops waiting doesn't change the counter, and its write may be about to.
    fn is_routine(note: &Note) -> bool {
        matches!(note, Note::Ended { reply: Reply::Unknown, .. })
    }

    fn tallies(world: &World<Self>) -> Vec<Tally> {
        let attempts = explain::clients(world).filter_map(|(id, client)| match &client.phase {
            Phase::Trying(trying) => Some(tally(world, id, client, trying)),
            _ => None,
        });
        // With one Redis server, there's nothing to count.
        attempts.filter(|tally| tally.voters > 1).take(TALLIES_MAX).collect()
    }

    fn era(id: NodeId, note: &Note) -> Option<Text> {
        match note {
            Note::Acquired(_) => Some(text!("locks-era-holds", node = id)),
            Note::Promoted { .. } => Some(text!("locks-era-master", node = id)),
            _ => None,
        }
    }

    /// A bar while a client thinks it has the lock, a bar while a Redis server has the key, and a mark for each read or
    /// write.
    fn draw(note: &Note) -> Vec<StrokeKind> {
        vec![match note {
            Note::Acquired(Pass { token, .. }) => StrokeKind::begin(text!("locks-lane-holds", token), Tone::Lead),
            Note::Ended { reply: Reply::Written(_), .. } => StrokeKind::end(),
            Note::Ended { token, .. } => StrokeKind::end_as(text!("locks-lane-no-write", token), Tone::Refuse),
            Note::Failed { token } => StrokeKind::mark(text!("locks-lane-failed", token), Tone::Refuse),
            Note::Locked(Pass { token, .. }) => StrokeKind::begin(text!("locks-lane-locked", token), Tone::Grant),
            Note::Unlocked { .. } | Note::Rejoined | Note::Demoted { .. } => StrokeKind::end(),
            Note::Expired { held } => StrokeKind::end_as(text!("locks-lane-expired", token = held), Tone::Calm),
            Note::Extended { .. } => return Vec::new(),
            Note::Rests => StrokeKind::begin(text!("locks-lane-silent"), Tone::Calm),
            Note::Promoted { epoch } => StrokeKind::mark(text!("locks-lane-promoted", epoch), Tone::Lead),
            Note::Read(Pass { token, .. }) => StrokeKind::mark(text!("locks-lane-read", token), Tone::Client),
            Note::Accepted { pass: Pass { token, .. }, value } => {
                StrokeKind::mark(text!("locks-lane-accepted", token, value), Tone::Grant)
            }
            Note::Rejected(Pass { token, .. }) => StrokeKind::mark(text!("locks-lane-rejected", token), Tone::Refuse),
        }]
    }

    const FACTS: &'static [(&'static str, &'static str)] =
        &[("counter", "The counter on the server that the lock protects.")];

    fn fact(node: &NodeRef<'_, Self>, _: &str, _: &str) -> Vec<String> {
        vec![node.disk.resource.value.to_string()]
    }

    fn sample_requests() -> &'static [&'static str] {
        &["increment"]
    }
}

/// How many attempts are shown with their grants.
const TALLIES_MAX: usize = 2;

/// A client that holds the lock has the same color as the servers with its key. Two clients take turns with two colors.
fn holder_tone(client: NodeId) -> Tone {
    if client.number() % 2 == 1 { Tone::Lead } else { Tone::Grant }
}

fn redis_face(config: &Config, redis: &Redis, disk: &Disk) -> Face {
    let owner = redis.store.owner();
    let (tone, caption) = match (redis.role, owner) {
        (Role::Resting, _) => (Tone::Calm, text!("locks-silent")),
        (Role::Replica, None) => (Tone::Calm, text!("locks-replica")),
        (Role::Replica, Some(owner)) => (Tone::Calm, text!("locks-replica-of", owner)),
        (Role::Master, None) => (Tone::Calm, text!("locks-free")),
        (Role::Master, Some(owner)) => (holder_tone(owner.client), text!("locks-locked", owner = owner.client)),
    };
    let badge = config.has_replica().then(|| text!("locks-epoch", epoch = disk.redis.epoch));
    Face { icon: Icon::Store, tone, caption, badge }
}

fn client_face(config: &Config, client: &Client) -> Face {
    let (tone, caption) = match &client.phase {
        Phase::Idle => match client.last {
            None => (Tone::Client, text!("client-idle")),
            Some(Reply::Written(value)) => (Tone::Client, text!("locks-client-wrote", value)),
            Some(Reply::Refused) => (Tone::Refuse, text!("locks-client-refused")),
            Some(Reply::TooLate) => (Tone::Refuse, text!("locks-client-too-late")),
            Some(Reply::Unknown) => (Tone::Client, text!("locks-client-unknown")),
        },
        Phase::Waiting => (Tone::Client, text!("locks-client-waits")),
        Phase::Trying(trying) if config.scheme == Scheme::Majority => {
            (Tone::Ask, text!("locks-client-has", granted = trying.granted.len(), needed = config.needed()))
        }
        Phase::Trying(_) => (Tone::Ask, text!("locks-client-asks", server = client.master)),
        Phase::Holding(holding) => {
            let text = match holding.stage {
                Stage::Reading => text!("locks-client-reads"),
                Stage::Working(value) => text!("locks-client-works", value),
                Stage::Checked(value) => text!("locks-client-checked", value),
                Stage::Writing(value) => text!("locks-client-writes", value),
            };
            (holder_tone(holding.pass.token.client), text)
        }
    };
    let fence = client.holding().map(|holding| holding.pass.fence).filter(|fence| *fence > 0);
    let badge = fence.map(|fence| text!("locks-fence", fence));
    let icon = if client.holding().is_some() { Icon::Holder } else { Icon::Client };
    Face { icon, tone, caption, badge }
}

/// A reply, as part of a sentence.
fn reply_text(reply: Reply) -> Text {
    match reply {
        Reply::Written(value) => text!("locks-reply-written", value),
        Reply::Refused => text!("locks-reply-refused"),
        Reply::TooLate => text!("locks-reply-too-late"),
        Reply::Unknown => text!("locks-reply-unknown"),
    }
}

/// Which servers have set the key for an attempt.
fn tally<K: Deployment>(world: &World<Lock<K>>, id: NodeId, client: &Client, trying: &Trying) -> Tally {
    let (config, title) = (world.config(), text!("locks-tally", client = trying.token.client));
    Tally::new(id, title, config.needed(), config.lock_servers(client.master), |store| trying.granted.contains(&store))
}
