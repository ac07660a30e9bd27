//! Distributed locks with Redis: a key on a single server, and **Redlock**, which sets the key on a majority of
//! independent servers.
//!
//! Based on the Redis documentation, “Distributed Locks with Redis” (“the document” below, and the source of every
//! quotation that names no author); Martin Kleppmann, “How to do distributed locking”, 2016; and Salvatore Sanfilippo's
//! reply, “Is Redlock safe?”, 2016.
//!
//! `lessons/chapters/redis-lock/en.md` explains leases and fencing, and `lessons/chapters/redlock/en.md` explains
//! [`Redlock`] and the debate about it.
//!
//! # Reading the code
//!
//! The algorithm is at the top of this folder. Start with `client.rs`, then read `server.rs` and `resource.rs`. `spec/`
//! has the properties, the buggy variants and the searches. `view/` has what the lab shows, and the conditions that
//! lessons can check. `game/` puts both locks on the board, where a tick is one second, and `game/seats.rs` has
//! Redlock's story.
//!
//! - `drafts.rs` has the code that only buggy variants run.
//! - `majority.rs` has Redlock's watchdog and its voted tokens.
//! - `store.rs` has a server's keys. The lock's value, such as `c1.1.1`, is a [`Token`] that no other attempt uses.
//! - The client times its lease with [`Timer::Valid`], and the server with [`Timer::Expire`].
//! - The client's last look at its clock and its write are two steps with a timer of zero ticks between them
//!   ([`Timer::Use`]), so a pause can come in between.
//! - The setting `fencing` uses fencing tokens for the lock on one Redis server, and Sanfilippo's unique IDs for Redlock.
//!   Chubby called such tokens *sequencers* (Burrows, “The Chubby lock service for loosely-coupled distributed systems”,
//!   2006, section 2.4).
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
//! - The setting `renews` renews the lock on one server. The value 2 follows the section “Making the
//!   algorithm more reliable: Extending the lock”. The value 1 is unsafe: it behaves like the variant
//!   `renews-unconfirmed`, so sweeps don't check *one holder* with it, or *exclusion* without fencing.
//! - A client reads and writes once per lock.
//! - Fencing with unique IDs is only promised if the network doesn't duplicate messages, because a duplicate of an old
//!   read sets the resource's ID back.
//! - Fencing only keeps out an old holder once the resource has heard from a newer one. A late write that arrives
//!   earlier is accepted, which loses no update.

mod cases;
mod client;
mod config;
mod drafts;
mod endurance;
mod game;
mod majority;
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
    /// The text that both kinds of lock share, if it isn't in [`Self::ENGLISH`].
    const SHARED_ENGLISH: &'static str = "";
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
        Setting::switch("delayed-restart", false),
        config::RENEWS,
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
    const SHARED_ENGLISH: &'static str = Single::ENGLISH;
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
        config::WATCHDOG,
        config::VOTED_TOKENS,
    ];
    const MUTANTS: &'static [Mutant<Config>] = mutants::MAJORITY;
    const SEARCH: SearchPlan = searches::REDLOCK_WITHIN_FAULT_MODEL;
    const OUTSIDE_FAULT_MODEL: SearchPlan = searches::REDLOCK_OUTSIDE_FAULT_MODEL;
}

impl Config {
    /// The correct cluster for the chosen size and settings.
    pub fn correct<K: Deployment>(choice: &Choice) -> Result<Self, BadChoice> {
        let config = Self::of(K::SCHEME, K::SETTINGS, choice)?;
        if K::SCHEME == Scheme::Majority { config.with_redlocks_settings(&choice.options) } else { Ok(config) }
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
