//! The configuration of a cluster.

use quorum_kernel::{After, BadChoice, Choice, Members, NodeId, Options, Setting};

use super::cases::{Cases, MajorityCases};

/// How many Redis servers have to grant the lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheme {
    /// One Redis, with or without a replica.
    Single,
    /// A majority of independent masters.
    Majority,
}

/// A cluster's size, timing and rules. Times are in ticks of one millisecond.
#[derive(Clone, Debug)]
pub struct Config {
    /// Whether one server or a majority grants the lock.
    pub scheme: Scheme,
    /// The servers and clients. The last server is the resource, and the others are Redis servers.
    pub members: Members,
    /// A key's time to live.
    pub ttl: u32,
    /// How long before the end of the time to live a client stops using its lock.
    pub margin: u32,
    /// How long a client works on the value it read.
    pub work: u32,
    /// Whether the resource rejects clients with an old lock.
    pub fencing: bool,
    /// Whether a Redis server writes its keys to disk before it answers (`appendfsync always`). If not, they're only in
    /// memory.
    pub persist: bool,
    /// Whether a Redis server stays silent after a crash until all keys that it may have lost have expired.
    pub delayed_restart: bool,
    /// Whether a client renews its lock in the background.
    pub renews: bool,
    /// Whether a renewal only counts once Redis has confirmed it. If not, the lock doesn't promise one holder at a time.
    pub confirms_renewals: bool,
    /// Whether a majority of Redlock's servers votes on each fencing token.
    pub votes: bool,
    /// The cases that a learner or a variant has decided.
    pub cases: Cases,
    /// Those that only Redlock has.
    pub majority: MajorityCases,
    /// What's wrong with a buggy variant.
    pub bugs: Bugs,
}

/// What's wrong with a buggy variant. In a correct cluster, nothing is.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    /// A client that releases its lock deletes the key, even if it's another client's by now.
    pub deletes_anyones: bool,
    /// A client looks for the key, and sets it if it doesn't exist. Another client can set it in between.
    pub check_then_set: bool,
    /// A key never expires, even if its client has crashed.
    pub no_expiry: bool,
    /// Every grant gets the same fencing token.
    pub fence_stands_still: bool,
    /// A client's lock starts to run when the answer arrives, so the time spent waiting isn't subtracted.
    pub ignores_elapsed: bool,
    /// A Redis server that lost its keys in a crash grants locks right away.
    pub restarts_at_once: bool,
    /// Half of the masters, rounded down, count as a majority.
    pub counts_half: bool,
    /// With `check_then_set`: a client reads the key again after setting it. Another client can still overwrite it later.
    pub reads_back: bool,
    /// A client's own count of its attempts serves as the fencing token.
    pub clients_count: bool,
    /// A client sets the key's time to live with a second command. It can crash in between.
    pub expires_separately: bool,
    /// A client asks whose key it is, and then deletes it. The key can change hands in between.
    pub checks_then_deletes: bool,
    /// A client still renews a lock that it has released. If the release is lost, the key never expires.
    pub renews_after_release: bool,
    /// A client moves its deadline when it asks for a renewal, although Redis may never get the request.
    pub renews_unconfirmed: bool,
    /// Each master counts its own grants, and a client uses the highest count that it hears as its fencing token.
    pub highest_count: bool,
    /// A server deletes a key for any attempt of that key's client.
    pub deletes_by_name: bool,
    /// The resource doesn't remember the tokens of reads.
    pub fences_only_writes: bool,
    /// A client counts an answer to an earlier attempt, whose key it has deleted since.
    pub trusts_old_answers: bool,
    /// The resource answers a read before that read's token is on disk.
    pub forgets_fence: bool,
    /// A server grants the lock before its key or its vote is on disk.
    pub answers_before_saving: bool,
    /// A server agrees to a renewal, although it doesn't have that client's key.
    pub confirms_any_renewal: bool,
    /// A client counts a server's repeated yes as another server's.
    pub counts_duplicates: bool,
    /// A client waits for its attempt's answers without a timeout, so only a refusal makes it retry.
    pub waits_forever: bool,
}

/// A key's time to live.
pub const TTL: Setting = Setting { id: "ttl", default: 300, min: 2, max: 60_000 };
/// How long before the end of the time to live a client stops using its lock. This covers the document's `CLOCK_DRIFT`,
/// and the time that a write needs to arrive.
pub const MARGIN: Setting = Setting { id: "margin", default: 20, min: 0, max: 60_000 };
/// How long a client works on the value it read.
pub const WORK: Setting = Setting { id: "work", default: 30, min: 0, max: 60_000 };
/// How a client renews its lock: not at all (0), without waiting for Redis (1), or correctly (2). Lessons have no
/// protocol version, and some rely on the mistake, so 1 has to keep its meaning.
pub const RENEWS: Setting = Setting { id: "renews", default: 0, min: 0, max: 2 };
/// Whether a Redlock client extends its lock in the background.
pub const WATCHDOG: Setting = Setting::switch("watchdog", false);
/// Whether Redlock's servers vote on fencing tokens. The resource then checks those, whatever `fencing` says.
pub const VOTED_TOKENS: Setting = Setting::switch("voted-tokens", false);

/// A delay of exactly this many ticks, but at least one.
fn exactly(ticks: u32) -> After {
    ticks.max(1)..=ticks.max(1)
}

impl Config {
    /// The correct cluster of a scheme that has these settings.
    pub(super) fn of(scheme: Scheme, settings: &[Setting], choice: &Choice) -> Result<Self, BadChoice> {
        let ttl = TTL.of(&choice.options)?;
        // With a margin as long as the time to live, no client could ever get the lock.
        let margin = Setting { max: ttl - 1, default: MARGIN.default.min(ttl / 2), ..MARGIN }.of(&choice.options)?;
        let on = |id: &str| {
            let setting = settings.iter().find(|setting| setting.id == id);
            setting.map_or(Ok(false), |setting| Ok(setting.of(&choice.options)? == 1))
        };
        let renews = if settings.contains(&RENEWS) { RENEWS.of(&choice.options)? } else { 0 };
        Ok(Self {
            scheme,
            members: choice.members(),
            ttl,
            margin,
            work: WORK.of(&choice.options)?,
            fencing: on("fencing")?,
            persist: on("persist")?,
            delayed_restart: on("delayed-restart")?,
            renews: renews > 0,
            confirms_renewals: renews == 2,
            votes: false,
            cases: Cases::of(&choice.options),
            majority: MajorityCases::default(),
            bugs: Bugs::default(),
        })
    }

    pub(super) fn with_redlocks_settings(self, options: &Options) -> Result<Self, BadChoice> {
        let (renews, votes) = (WATCHDOG.of(options)? == 1, VOTED_TOKENS.of(options)? == 1);
        let (fencing, majority) = (self.fencing || votes, MajorityCases::of(options));
        Ok(Self { renews, confirms_renewals: renews, votes, fencing, majority, ..self })
    }

    /// The server that holds the resource: the last one.
    pub fn resource(&self) -> NodeId {
        NodeId::server(self.members.servers)
    }

    /// The Redis servers.
    pub fn stores(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..self.members.servers).map(NodeId::server)
    }

    /// The servers that a client asks for the lock if it thinks that `master` is the master. Redlock always asks all of
    /// them.
    pub fn lock_servers(&self, master: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        let scheme = self.scheme;
        self.stores().filter(move |id| scheme == Scheme::Majority || *id == master)
    }

    /// How many servers [`Config::lock_servers`] returns.
    pub fn lock_server_count(&self) -> usize {
        match self.scheme {
            Scheme::Single => 1,
            Scheme::Majority => usize::from(self.members.servers) - 1,
        }
    }

    /// How many servers have to set the key: "the majority of the instances (at least 3)" of five. Any two majorities
    /// share a server, and that server's key has one owner at a time.
    pub fn needed(&self) -> usize {
        let servers = self.lock_server_count();
        let own = if self.bugs.counts_half { servers / 2 } else { servers / 2 + 1 };
        self.majority.keys.map_or(own, usize::from).max(1)
    }

    /// Whether there's a replica. Redlock never has one.
    pub fn has_replica(&self) -> bool {
        self.scheme == Scheme::Single && self.members.servers > 2
    }

    /// Whether grants come with fencing tokens. Redlock only has them if its servers vote, because none of them
    /// sees all grants.
    pub fn has_fencing_tokens(&self) -> bool {
        self.fencing && (self.scheme == Scheme::Single || self.votes)
    }

    /// How long a client can use a lock, counted from before it asks for it: "the initial validity time minus the time
    /// elapsed", "minus some time […] in order to compensate for clock drift".
    pub fn validity(&self) -> After {
        let ticks = self.ttl - self.margin;
        ticks..=ticks
    }

    /// How long a client waits for answers. The document wants this to be "small compared to the total lock
    /// auto-release time", but the links in this lab are too slow for that.
    pub fn answer_timeout(&self) -> After {
        exactly(self.ttl / 3)
    }

    /// How long a client waits between attempts: "it should try again after a random delay", which is "comparably
    /// greater than the time needed to acquire the majority of locks".
    pub fn retry_delay(&self) -> After {
        (self.ttl / 8).max(1)..=(self.ttl / 4).max(1)
    }

    /// How often a client renews its lock.
    pub fn renew_interval(&self) -> After {
        exactly(self.ttl / 3)
    }

    /// How often a master sends its keys to its replica, to show that it's alive.
    pub fn ping_interval(&self) -> After {
        exactly(self.ttl / 6)
    }

    /// How long a replica waits for a silent master before it takes over.
    pub fn failover_timeout(&self) -> After {
        exactly(self.ttl / 3)
    }

    /// How long a Redis server stays silent after a crash: "at least a bit more than the max TTL".
    pub fn restart_delay(&self) -> After {
        exactly(self.majority.silence.map_or(self.ttl + 1, u32::from))
    }

    /// Whether a node is a Redis server.
    pub fn is_store(&self, id: NodeId) -> bool {
        !id.is_client() && id != self.resource()
    }

    /// The server to ask next if `master` didn't answer, or turned out to be a replica.
    pub fn other_master(&self, master: NodeId) -> NodeId {
        NodeId::server(if self.has_replica() && master.number() == 1 { 2 } else { 1 })
    }
}
