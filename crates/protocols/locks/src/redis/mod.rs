//! Distributed locks with Redis: a key on a single server, and **Redlock**, which sets the key on a majority of
//! independent servers.
//!
//! Based on the Redis documentation, “Distributed Locks with Redis” (“the document” below, and the source of every
//! quotation that names no author); Martin Kleppmann, “How to do distributed locking”, 2016; and Salvatore Sanfilippo's
//! reply, “Is Redlock safe?”, 2016.
//!
//! # Reading the code
//!
//! The algorithm is at the top of this folder. Start with `client.rs`, then read `server.rs` and `resource.rs`. `spec/`
//! has the properties, the buggy variants and the searches. `view/` has what the lab shows, and the conditions that
//! lessons can check.
//!
//! # What the lock is for
//!
//! Processes on several machines share something that only one of them can use at a time. A mutex doesn't help: it
//! lives in the memory of one process, and only keeps out that process's other threads. So the lock has to be somewhere
//! that all processes can reach over the network, and it has to become free again if its holder never comes back.
//!
//! Kleppmann starts by asking why you want a lock. If it's for *efficiency*, it keeps you from doing the same work
//! twice, and a rare failure costs little. If it's for *correctness*, two processes must never overwrite each other's
//! work. Efficiency is the easy case.
//!
//! # One Redis server: `server.rs`, `store.rs`
//!
//! ```text
//!  SET lock c1.1.1 NX PX 300      set the key if it doesn't exist, and let it expire after 300 ms
//!  …use the resource…
//!  DELEX lock IFEQ c1.1.1         delete the key if it's still ours (before Redis 8.4, a script does the same)
//! ```
//!
//! Each part has a reason, and for each part there's a buggy variant without it (`spec/mutants.rs`):
//!
//! - `NX`: if a client looked for the key and set it in two separate commands, another client could set it in between.
//! - `PX`: without an expiry time, a client that crashes would hold the lock forever.
//! - `c1.1.1`, a value that no other attempt uses ([`Token`]): without it, a client whose lock has expired would delete
//!   the next client's key.
//!
//! A lock that expires is a *lease*. The client and the server time it with their own clocks. The client starts
//! counting before it sends its request ([`Timer::Valid`]), and the server starts when it sets the key
//! ([`Timer::Expire`]). So if both clocks run at the same speed, the client stops first.
//!
//! A **replica** doesn't make the lock safer. Redis answers before it replicates, so a master can grant the lock and
//! crash before its replica has the key. The replica takes over and grants the lock again: “SAFETY VIOLATION!” (section
//! “Why Failover-based Implementations Are Not Enough”).
//!
//! # Redlock: [`Redlock`]
//!
//! Redlock uses N independent masters; the document uses five. A client asks all of them at once, with the same value.
//! It has the lock if a majority sets the key in time. It can then use the lock for the key's time to live, minus the
//! time it took to get the lock, minus a margin for clocks that run at different speeds. If it doesn't get the lock, it
//! deletes its key everywhere and tries again after a random delay. Any two majorities share a master, and that master
//! only sets the key for one client.
//!
//! A master that loses its keys in a crash could grant the lock a second time. There are two remedies. The master can
//! write each key to disk before it answers, or it can stay silent after a crash until every key that it may have lost
//! would have expired (a *delayed restart*).
//!
//! # Pauses, and fencing: `client.rs`, `resource.rs`
//!
//! A client looks at its clock, sees that it has time left, and writes. Between the look and the write, it can pause
//! for any length of time, because of a page fault, a garbage collector or a `SIGSTOP`. “You cannot fix this problem by
//! inserting a check on the lock expiry just before writing back to storage” (Kleppmann). In this module, the check and
//! the write are two steps with a timer of zero ticks between them ([`Timer::Use`]), so a pause can come in between. A
//! write that spends a long time on the network is just as late.
//!
//! That's why the resource itself rejects late clients. This is called *fencing*. Each grant comes with a token, a
//! number that goes up every time. Clients send it with every read and write, and the resource rejects a token lower
//! than the highest it has seen. Chubby called such tokens *sequencers* (Burrows, “The Chubby lock service for
//! loosely-coupled distributed systems”, 2006, section 2.4); Kleppmann asks for them with every lock that expires. A
//! late write is only rejected once the resource has seen a later token.
//!
//! A single Redis server can count: `INCR`, in the same script as `SET`. Redlock “does not have any facility for
//! generating fencing tokens” (Kleppmann): if each master counts its own grants, a later client can get a lower number.
//! Higher numbers don't need consensus, though. A client could read the highest number from a majority, write a higher
//! one to a majority, and add its name to break ties. Redlock doesn't do that. Sanfilippo answers that unique IDs are
//! enough: a client first stores its ID in the resource, and a write is only accepted if that ID is still there. The
//! setting `fencing` uses tokens for the lock on one Redis server, and unique IDs for Redlock.
//!
//! In the end, Kleppmann and Sanfilippo agreed about delays. A delay while a client is getting the lock does no harm,
//! because Redlock subtracts it. A delay between getting the lock and using it can break any lock that expires. They
//! never agreed on whether a system has to expect clocks that jump, and so on whether Redlock is good enough when
//! correctness depends on it.
//!
//! # Properties: `spec/mod.rs`
//!
//! - *exclusion*: no client's update is lost. This is checked at the resource. With fencing, it holds in spite of
//!   pauses and wrong clocks. Without fencing, it only holds if pauses, delays and clock drift fit into `margin`.
//! - *one holder*: at most one client thinks it holds the lock. This only holds if no client pauses and all clocks run
//!   at the same speed.
//! - *owner releases*: clients only delete their own keys. This always holds.
//! - *lock frees*: a lock that its client has abandoned becomes free again. This always holds.
//!
//! # Caveats
//!
//! - There's one lock and one resource, and the resource isn't replicated. The set of keys is fixed.
//! - Links aren't TCP connections. Messages can overtake each other or arrive twice, and no node is told when a
//!   connection breaks. That's harsher than what a real Redis client has to deal with. If a `SET` arrives after its own
//!   `DEL`, it leaves a key without a holder until the key expires.
//! - Redis expires keys by wall-clock time. Here, a server's clock counts and can jump, but has no date, so a key
//!   that's read from disk or copied from a master gets its full time to live again. Real Redis stores the date, so
//!   there it also matters if the clock jumps while the server is down.
//! - The two servers decide between themselves which of them is master: the replica takes over after a period of
//!   silence. In a real deployment, sentinels vote on that. But there, too, a master that was only cut off remains
//!   master until it hears of the new one.
//! - A client doesn't extend its lock (section “Making the algorithm more reliable: Extending the lock”). It reads and
//!   writes once per lock.
//! - Fencing with unique IDs is only promised if the network doesn't duplicate messages, because a duplicate of an old
//!   read sets the resource's ID back.
//! - Fencing only keeps out an old holder once the resource has heard from a newer one. A late write that arrives
//!   earlier is accepted, which loses no update.

mod client;
mod config;
mod endurance;
mod message;
mod resource;
mod server;
mod spec;
mod state;
mod store;
mod view;

use core::{fmt::Debug, hash::Hash, marker::PhantomData, ops::RangeInclusive};

use quorum_kernel::{BadChoice, Choice, Effects, Input, Members, Mutant, NodeId, Protocol, SearchPlan, Setting};

pub use config::{Config, Scheme};
pub use message::{Message, Note, Offset, Outcome, Pass, Reply, Request, Set, Snapshot, Timer};
pub use spec::ghost::Ghost;
pub use state::{Client, Disk, Holding, Phase, Redis, RedisDisk, Resource, Role, Stage, State, Trying, Write};
pub use store::{Entry, Key, Store, Token, Value};
pub use view::predicate::Predicate;

use crate::Handler;
use spec::{mutants, searches};

/// A lock on one or several Redis servers, as chosen by `K`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Lock<K>(PhantomData<K>);

/// The lock on one Redis server.
pub type RedisLock = Lock<Single>;
/// The lock on a majority of Redis servers.
pub type Redlock = Lock<Majority>;

/// What differs between [`RedisLock`] and [`Redlock`].
pub trait Deployment: Copy + Eq + Ord + Hash + Debug + Send + Sync + 'static {
    /// The protocol's id.
    const ID: &'static str;
    /// Its English text, in Fluent syntax.
    const ENGLISH: &'static str;
    /// How many servers have to grant the lock.
    const SCHEME: Scheme;
    /// How many servers there can be, including the resource.
    const SERVERS: RangeInclusive<u8>;
    /// How many servers there are by default, including the resource.
    const SERVERS_DEFAULT: u8;
    /// The settings that people can change.
    const SETTINGS: &'static [Setting];
    /// Its buggy variants.
    const MUTANTS: &'static [Mutant<Config>];
    /// A search within the fault model, which finds no violation.
    const SEARCH: SearchPlan;
    /// A search just outside the fault model, which finds a violation.
    const OUTSIDE_FAULT_MODEL: SearchPlan;
}

/// One Redis server, with or without a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Single {}

impl Deployment for Single {
    const ID: &'static str = "redis-lock";
    // This file also has the texts that both kinds of lock share.
    const ENGLISH: &'static str = include_str!("locales/redis-lock.en.ftl");
    const SCHEME: Scheme = Scheme::Single;
    const SERVERS: RangeInclusive<u8> = 2..=3;
    const SERVERS_DEFAULT: u8 = 2;
    const SETTINGS: &'static [Setting] = &[
        Setting::switch("fencing", true),
        config::TTL,
        config::MARGIN,
        config::WORK,
        Setting::switch("persist", true),
    ];
    const MUTANTS: &'static [Mutant<Config>] = mutants::SINGLE;
    const SEARCH: SearchPlan = searches::WITHIN_FAULT_MODEL;
    const OUTSIDE_FAULT_MODEL: SearchPlan = searches::OUTSIDE_FAULT_MODEL;
}

/// A majority of independent masters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Majority {}

impl Deployment for Majority {
    const ID: &'static str = "redlock";
    const ENGLISH: &'static str = include_str!("locales/redlock.en.ftl");
    const SCHEME: Scheme = Scheme::Majority;
    const SERVERS: RangeInclusive<u8> = 2..=10;
    // "In our examples we set N=5, which is a reasonable value." The sixth server is the resource.
    const SERVERS_DEFAULT: u8 = 6;
    const SETTINGS: &'static [Setting] = &[
        Setting::switch("fencing", false),
        config::TTL,
        config::MARGIN,
        config::WORK,
        Setting::switch("delayed-restart", true),
    ];
    const MUTANTS: &'static [Mutant<Config>] = mutants::MAJORITY;
    const SEARCH: SearchPlan = searches::REDLOCK_WITHIN_FAULT_MODEL;
    const OUTSIDE_FAULT_MODEL: SearchPlan = searches::REDLOCK_OUTSIDE_FAULT_MODEL;
}

impl Config {
    /// The correct cluster for the chosen size and settings.
    pub fn correct<K: Deployment>(choice: &Choice) -> Result<Self, BadChoice> {
        Self::of(K::SCHEME, K::SETTINGS, choice)
    }
}

impl<K: Deployment> Protocol for Lock<K> {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Note;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Disk, write: &Write) {
        disk.write(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if id.is_client() {
            fx.rule("restart");
            // A client counts its boots, so that it never uses a token twice.
            fx.force(Write::Boot);
            State::Client(Client { number: 0, master: NodeId::server(1), phase: Phase::Idle, waiting: 0, last: None })
        } else if config.is_store(id) {
            State::Redis(server::boot(config, id, fx))
        } else {
            State::Resource
        }
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Redis(redis) => Handler { config, id, state: redis, fx }.step(input),
            State::Resource => resource::step(config, input, fx),
            State::Client(client) => Handler { config, id, state: client, fx }.step(input),
        }
    }
}
