//! The named tests, from easy to hard. Each has two texts: `node-test-ID` and `node-test-ID-about`.

use std::{collections::BTreeSet, ops::Range};

use quorum_kernel::{Contract, FaultModel, NodeId, digest, text};
use quorum_sim::LabeledAction;

use super::{
    aim::{
        LONG_RUN_EVENTS, LONG_RUN_SHARE, SLOW_FOLLOWERS_REQUESTS,
        plans::{self, Plan},
    },
    checkout::Runs,
    job, limits, majority,
    trial::{CLIENTS, Outcome, Trial},
};
use crate::client_name::CLIENTS_MAX;

/// The most parts of one test.
const PARTS_MAX: u64 = 8;

pub struct Test {
    pub id: &'static str,
    /// Whether the test makes sense for this contract and number of servers.
    pub fits: fn(Contract, u8) -> bool,
    /// How often it runs, with other delays each time.
    pub seeds: u64,
    /// How many seeds it leaves out in a cluster that also gets the tests of majorities, to pay for their time.
    pub spared: u64,
    pub method: Method,
    /// The numbers of servers that its runs take turns with. If there's none, they have the assignment's.
    pub sizes: &'static [u8],
    pub clients: u8,
}

impl Test {
    /// Its seeds in an assignment.
    pub fn seeds_in(&self, contract: Contract, servers: u8) -> Range<u64> {
        0..self.seeds - if COUNTS_MAJORITIES(contract, servers) { self.spared } else { 0 }
    }

    /// Cuts its seeds into parts whose runs don't depend on each other.
    pub fn parts(&self, seeds: &Range<u64>) -> impl Iterator<Item = Range<u64>> + use<> {
        let (Range { start, end }, count) = (seeds.clone(), seeds.end.saturating_sub(seeds.start).max(1));
        let length = match self.method {
            Method::Script(_) | Method::Sweep(_) => count.div_ceil(PARTS_MAX),
            Method::Long => count.div_ceil(PARTS_MAX).next_multiple_of(LONG_RUN_SHARE),
            // Each run's seed or start depends on the runs before it.
            _ => count,
        };
        let starts = std::iter::successors(Some(start), move |first| first.checked_add(length));
        starts.take_while(move |first| *first < end).map(move |first| first..end.min(first.saturating_add(length)))
    }

    /// The number of servers in this run, unless it's the assignment's.
    pub fn size(&self, seed: u64) -> Option<u8> {
        // An aimed test's seeds have gaps.
        let turn = if self.method.aims() { digest(&seed) } else { seed };
        Some(self.sizes[turn.checked_rem(self.sizes.len() as u64)? as usize])
    }
}

#[derive(Clone, Copy)]
pub enum Method {
    Script(fn(&mut Trial) -> Outcome),
    /// Random faults of these kinds.
    Sweep(FaultModel),
    Search,
    /// Servers take turns as the plan says.
    Aim(Plan),
    /// Servers take turns as any plan says.
    AnyPlan,
    /// A minority takes turns with the other servers.
    Minority,
    /// Servers take turns, starting from states of a new kind.
    Explore,
    /// Each run is one of any test that aims.
    Mixed,
    /// Faults of all kinds, after hundreds of requests.
    Long,
    /// Requests one after the other. Wherever the leader does something new, its messages to some servers are slow.
    SlowFollowers,
    /// A shop's orders, with a fault at each event.
    Enumerate(Runs),
}

impl Method {
    pub fn aims(&self) -> bool {
        matches!(self, Self::Aim(_) | Self::AnyPlan | Self::Minority | Self::Explore | Self::Mixed | Self::Long)
    }
}

const ALWAYS: fn(Contract, u8) -> bool = |_, _| true;
/// Requests are short, and never run out.
const SERVICE: fn(Contract, u8) -> bool = |contract, _| contract != Contract::MapReduce;
const JOB: fn(Contract, u8) -> bool = |contract, _| contract == Contract::MapReduce;
/// Three servers are the fewest that can survive the loss of one.
const REPLICATED: fn(Contract, u8) -> bool = |_, servers| servers >= 3;
/// The servers have to agree on a sequence of requests.
const LOGGED: fn(Contract, u8) -> bool =
    |contract, servers| servers >= 3 && !matches!(contract, Contract::Election | Contract::Consensus);
const REPLICATED_READS: fn(Contract, u8) -> bool =
    |contract, servers| servers >= 3 && matches!(contract, Contract::Register | Contract::Kv);
/// A request must not take effect twice, so the servers keep something for each client.
const REMEMBERS_CLIENTS: fn(Contract, u8) -> bool =
    |contract, _| matches!(contract, Contract::Register | Contract::Kv | Contract::Lock);
const COUNTS_MAJORITIES: fn(Contract, u8) -> bool = |contract, servers| servers >= 3 && contract != Contract::MapReduce;
/// Clients choose a key, a value or an item.
const HAS_STRINGS: fn(Contract, u8) -> bool =
    |contract, _| !matches!(contract, Contract::Lock | Contract::Election | Contract::MapReduce);
const NETWORK: FaultModel = FaultModel { loss: true, duplication: true, crash: false, wipe: false, timing: false };
const CRASHES: FaultModel = FaultModel { crash: true, loss: false, duplication: false, ..NETWORK };

const fn test(id: &'static str, fits: fn(Contract, u8) -> bool, seeds: u64, method: Method) -> Test {
    Test { id, fits, seeds, spared: 0, method, sizes: &[], clients: CLIENTS }
}

const fn script(id: &'static str, fits: fn(Contract, u8) -> bool, seeds: u64, run: fn(&mut Trial) -> Outcome) -> Test {
    test(id, fits, seeds, Method::Script(run))
}

/// A script with all the clients that a cluster can have.
const fn crowded(id: &'static str, seeds: u64, run: fn(&mut Trial) -> Outcome) -> Test {
    Test { clients: CLIENTS_MAX, ..script(id, ALWAYS, seeds, run) }
}

const fn aim(id: &'static str, fits: fn(Contract, u8) -> bool, seeds: u64, plan: Plan) -> Test {
    test(id, fits, seeds, Method::Aim(plan))
}

const fn each(id: &'static str, runs: Runs) -> Test {
    test(id, ALWAYS, 1, Method::Enumerate(runs))
}

/// The tests for a contract and a number of servers.
pub fn fitting(contract: Contract, servers: u8) -> impl Iterator<Item = &'static Test> {
    let all: &[Test] = if contract == Contract::Checkout { &CHECKOUT_TESTS } else { &TESTS };
    all.iter().chain(&COMMON_TESTS).filter(move |test| (test.fits)(contract, servers))
}

/// Every contract's tests end with these.
static COMMON_TESTS: [Test; 7] = [
    script("unusual-strings", HAS_STRINGS, limits::STRINGS_RUNS, limits::unusual_strings),
    BUILT_IN_KEYS,
    MANY_WAITING,
    MANY_ATTEMPTS,
    MANY_REQUESTS,
    MANY_CLIENT_IDS,
    SEARCH,
];

static CHECKOUT_TESTS: [Test; 17] = [
    each("one-client", Runs::ONE_CLIENT),
    each("several-clients", Runs::SEVERAL_CLIENTS),
    each("lost-message", Runs::LOST_MESSAGE),
    each("repeated-message", Runs::REPEATED_MESSAGE),
    each("late-message", Runs::LATE_MESSAGE),
    each("service-away", Runs::SERVICE_AWAY),
    each("sold-out", Runs::SOLD_OUT),
    each("declined", Runs::DECLINED),
    each("returned", Runs::RETURNED),
    each("lost-undo", Runs::LOST_UNDO),
    each("late-undo", Runs::LATE_UNDO),
    each("crash-between", Runs::CRASH_BETWEEN),
    each("crash-inside", Runs::CRASH_INSIDE),
    each("customer-leaves", Runs::CUSTOMER_LEAVES),
    each("two-faults", Runs::TWO_FAULTS),
    Test { seeds: 48, ..RANDOM_FAULTS },
    each("long-outage", Runs::LONG_OUTAGE),
];

static TESTS: [Test; 38] = [
    script("one-client", ALWAYS, 3, one_client),
    script("steady-leader", |contract, _| contract == Contract::Election, 5, steady_leader),
    script("same-timeout", |contract, _| contract == Contract::Election, 10, same_timeout),
    script("several-clients", ALWAYS, 20, several_clients),
    script("in-parallel", JOB, 10, job::in_parallel),
    script("dead-worker", JOB, 10, job::dead_worker),
    script("slow-worker", JOB, 20, job::slow_worker),
    script("lost-request", ALWAYS, 3, |trial| lost_message(trial, true)),
    script("lost-reply", ALWAYS, 3, |trial| lost_message(trial, false)),
    script("late-copies", ALWAYS, 24, late_copies),
    script("no-majority", REPLICATED, 3, no_majority),
    script("server-fails", REPLICATED, 5, server_fails),
    script("restart", ALWAYS, 10, restart),
    script("keeps-progress", JOB, 8, job::keeps_progress),
    script("partition", REPLICATED, 5, partition),
    script("stale-server", REPLICATED, 8, stale_server),
    script("diverging", |contract, servers| servers >= 3 && contract != Contract::Election, 5, diverging),
    script("crash-midway", ALWAYS, 24, crash_midway),
    script("slow-messages", |contract, _| contract == Contract::Consensus, 400, slow_messages),
    script("competition", |contract, _| contract == Contract::Consensus, 600, competition),
    // A sweep changes its mix of faults every four seeds, and has six mixes.
    test("random-network", ALWAYS, 48, Method::Sweep(NETWORK)),
    test("random-crashes", ALWAYS, 48, Method::Sweep(CRASHES)),
    RANDOM_FAULTS,
    Test { spared: 20_000, ..aim("late-answers", REPLICATED, 80_000, plans::late_answers) },
    aim("two-leaders", REPLICATED, 30_000, plans::two_leaders),
    aim("figure-8", LOGGED, 15_000, plans::figure_8),
    aim("unchecked-commit", LOGGED, 10_000, plans::unchecked_commit),
    // These come later, because they'd also find bugs that need no crash.
    aim("lost-memory", SERVICE, 60_000, plans::lost_memory),
    Test { spared: 20_000, ..aim("unsaved", SERVICE, 70_000, plans::unsaved) },
    Test { spared: 50_000, ..test("explore", ALWAYS, 100_000, Method::Explore) },
    LATE_READS,
    LONG_RUN,
    // These come last, so that a lesson's wrong solutions still fail the test that it names first.
    Test { sizes: &[3, 4, 5], ..script("bare-majority", COUNTS_MAJORITIES, 6, majority::bare_majority) },
    MINORITY,
    Test {
        sizes: &majority::PARTITIONED,
        ..script("long-partition", COUNTS_MAJORITIES, majority::PARTITIONED.len() as u64, majority::long_partition)
    },
    Test { sizes: &[4, 5], ..test("larger-clusters", COUNTS_MAJORITIES, 12_000, Method::AnyPlan) },
    LATE_SNAPSHOT,
    MANY_CLIENTS,
];

pub const RANDOM_FAULTS: Test = test("random-faults", ALWAYS, 144, Method::Sweep(FaultModel::ALL_BUT_WIPE));
pub const LATE_READS: Test = aim("late-reads", REPLICATED_READS, 10_000, plans::late_reads);
pub const LONG_RUN: Test = test("long-run", SERVICE, LONG_RUN_EVENTS, Method::Long);
pub const MINORITY: Test = Test { sizes: &[4, 5, 5], ..test("minority", COUNTS_MAJORITIES, 16_000, Method::Minority) };
pub const LATE_SNAPSHOT: Test = test("late-snapshot", REPLICATED_READS, SLOW_FOLLOWERS_REQUESTS, Method::SlowFollowers);
pub const MANY_CLIENTS: Test =
    Test { clients: CLIENTS_MAX, ..script("many-clients", REMEMBERS_CLIENTS, 4, many_clients) };
pub const BUILT_IN_KEYS: Test =
    script("built-in-keys", |contract, _| contract == Contract::Kv, limits::BUILT_IN_RUNS, limits::built_in_keys);
pub const MANY_WAITING: Test = crowded("many-waiting", limits::WAITING_RUNS, limits::many_waiting);
pub const MANY_ATTEMPTS: Test = crowded("many-attempts", limits::ATTEMPTS_RUNS, limits::many_attempts);
pub const MANY_REQUESTS: Test = script("many-requests", ALWAYS, limits::HISTORY_RUNS, limits::many_requests);
pub const MANY_CLIENT_IDS: Test = crowded("many-client-ids", limits::HISTORY_RUNS, limits::many_client_ids);
pub const SEARCH: Test = test("search", ALWAYS, 1, Method::Search);

fn one_client(trial: &mut Trial) -> Outcome {
    if trial.contract == Contract::Kv {
        for request in ["put x 1", "get x", "append x 2", "get x", "get y", "append y 3", "get y", "put x 4", "get x"] {
            trial.ask(1, request)?;
            trial.settle()?;
        }
        return Ok(());
    }
    trial.read(1)?;
    trial.write(1)?;
    trial.read(1)
}

fn steady_leader(trial: &mut Trial) -> Outcome {
    trial.read(1)?;
    trial.sleep(500)?;
    trial.read(1)?;
    let first = trial.answer.clone();
    for client in [2, 3, 1, 2] {
        trial.sleep(500)?;
        trial.read(client)?;
        if trial.answer != first {
            return Err(text!("node-unsteady"));
        }
    }
    Ok(())
}

fn same_timeout(trial: &mut Trial) -> Outcome {
    trial.servers().take(2).try_for_each(|server| trial.fire_timer(server))?;
    // The requests arrive at about the same time as the votes.
    for client in 1..=CLIENTS {
        trial.sleep(8)?;
        trial.write(client)?;
    }
    trial.settle()
}

fn several_clients(trial: &mut Trial) -> Outcome {
    for reader in 1..=CLIENTS {
        for client in 1..=CLIENTS {
            trial.write(client)?;
            trial.sleep(trial.seed % 5 * 15)?;
        }
        trial.settle()?;
        trial.read(reader)?;
    }
    Ok(())
}

fn lost_message(trial: &mut Trial, is_request: bool) -> Outcome {
    for client in 1..=2 {
        trial.write(client)?;
        let name =
            trial.before_delivery(|name| if is_request { name.from } else { name.to } == NodeId::client(client))?;
        trial.act(LabeledAction::Drop(name))?;
        trial.settle()?;
        trial.read(client)?;
    }
    Ok(())
}

/// The seed decides how old the copy is, which request it is, and whether it arrives while a client holds the lock.
fn late_copies(trial: &mut Trial) -> Outcome {
    let seed = trial.seed;
    trial.keeps_copies = true;
    for _ in 0..=seed / 8 * 3 {
        trial.write(1)?;
        trial.settle()?;
        trial.keeps_copies = false;
    }
    let next_client = 1 + (seed / 4 % 2) as u8;
    trial.write(next_client)?;
    if seed % 4 < 2 {
        trial.before_delivery(|name| name.to == NodeId::client(next_client))?;
        trial.forward()?;
    } else {
        trial.settle()?;
    }
    trial.deliver_copies(1 + seed % 2)?;
    trial.read(3)
}

/// As many clients as a cluster can have take turns. Then a copy of each one's last request arrives.
fn many_clients(trial: &mut Trial) -> Outcome {
    let mut clients: Vec<u8> = trial.world().members().client_ids().map(NodeId::number).collect();
    // In the first round, they find the leader.
    for keeps_copies in [false, true] {
        trial.keeps_copies = keeps_copies;
        for client in &clients {
            trial.write(*client)?;
            trial.settle()?;
        }
        clients.rotate_left((trial.seed % 4) as usize);
    }
    trial.keeps_copies = false;
    // With a lock, each round has two requests. A release would undo an acquire that has taken effect again.
    (2..=4).rev().try_for_each(|id| trial.deliver_copies(id))?;
    trial.read(clients[0])
}

fn no_majority(trial: &mut Trial) -> Outcome {
    trial.servers().try_for_each(|server| trial.cut_off(server))?;
    trial.write(1)?;
    for _ in 0..40 {
        trial.sleep(50)?;
        if trial.answer.is_some() {
            return Err(text!("node-answered-alone", server = trial.responder));
        }
    }
    trial.heal_all()?;
    trial.read(2)
}

fn server_fails(trial: &mut Trial) -> Outcome {
    for client in 1..=2 {
        trial.write(client)?;
        trial.settle()?;
        trial.restart_all()?;
        trial.crash(trial.responder)?;
        trial.read(client + 1)?;
    }
    Ok(())
}

/// The crash comes right after a reply. With a lock, that's while a client holds it.
fn restart(trial: &mut Trial) -> Outcome {
    trial.write(1)?;
    trial.before_delivery(|name| name.to.is_client())?;
    // In every other run, the reply is lost, so the request comes again after the restart.
    if trial.seed % 2 == 1 {
        let reply = trial.before_delivery(|name| name.to.is_client())?;
        trial.act(LabeledAction::Drop(reply))?;
    } else {
        trial.forward()?;
    }
    trial.servers().try_for_each(|server| trial.crash(server))?;
    trial.restart_all()?;
    trial.read(2)?;
    trial.read(3)
}

fn partition(trial: &mut Trial) -> Outcome {
    trial.write(1)?;
    trial.settle()?;
    // c1 will ask this server first.
    trial.cut_off(trial.responder)?;
    trial.sleep(500)?;
    trial.write(2)?;
    trial.settle()?;
    trial.read(1)?;
    trial.heal_all()?;
    trial.sleep(300)?;
    trial.read(3)
}

fn stale_server(trial: &mut Trial) -> Outcome {
    trial.read(1)?;
    let stale = trial.servers().find(|server| *server != trial.responder).expect("there are several servers");
    trial.cut_off(stale)?;
    trial.write(1)?;
    trial.read(1)?;
    trial.crash(trial.responder)?;
    trial.heal_all()?;
    trial.read(2)?;
    trial.read(3)
}

/// The server that's cut off ends up with more requests than the others, but not with the ones that count.
fn diverging(trial: &mut Trial) -> Outcome {
    trial.read(1)?;
    trial.cut_off(trial.responder)?;
    trial.write(1)?;
    let request = trial.before_delivery(|name| name.from.is_client())?;
    (0..6).try_for_each(|_| trial.act(LabeledAction::Duplicate(request)))?;
    trial.settle()?;
    trial.write(1)?;
    trial.settle()?;
    trial.crash(trial.responder)?;
    trial.heal_all()?;
    trial.read(2)
}

fn crash_midway(trial: &mut Trial) -> Outcome {
    trial.write(1)?;
    trial.write(2)?;
    trial.crash_midway(trial.seed / 4, (trial.seed % 4) as u32 + 1)?;
    trial.settle()?;
    trial.read(3)
}

/// Two proposals meet, and some of their messages only arrive after both are done. A third one shows what they've left behind.
fn slow_messages(trial: &mut Trial) -> Outcome {
    trial.write(1)?;
    trial.write(2)?;
    let mut seen = BTreeSet::new();
    while trial.answer.is_none() && seen.len() < 40 {
        let name = trial.before_delivery(|_| true)?;
        let roll = digest(&(trial.seed, seen.len())) % 10;
        if seen.insert(name) && roll < 5 && !name.from.is_client() && !name.to.is_client() {
            trial.act(if roll < 2 { LabeledAction::Drop(name) } else { LabeledAction::Delay(name, roll * 15_000) })?;
        } else {
            trial.forward()?;
        }
    }
    trial.sleep(trial.seed % 4 * 15)?;
    trial.read(3)
}

/// Only the time before a value is chosen can show a bug, and a sweep has few requests in that time.
fn competition(trial: &mut Trial) -> Outcome {
    // Some bugs need heavy loss. Others need a server that only listens, and that forgets everything in between.
    let (drops, forgetful) = [(5, None), (3, None), (3, Some(NodeId::server(3)))][(trial.seed % 3) as usize];
    let proposers = if forgetful.is_some() { 2 } else { CLIENTS };
    for nth in 0..60_u64 {
        if trial.is_settled() {
            (1..=proposers).try_for_each(|client| trial.write(client))?;
        }
        let name = trial.before_delivery(|_| true)?;
        if Some(name.to) == forgetful {
            trial.crash(name.to)?;
            trial.restart_all()?;
        }
        match digest(&(trial.seed, nth)) % 10 {
            _ if name.from.is_client() || name.to.is_client() => trial.forward()?,
            roll if roll < drops => trial.act(LabeledAction::Drop(name))?,
            8 => trial.act(LabeledAction::Delay(name, 40_000))?,
            9 => trial.act(LabeledAction::Duplicate(name))?,
            _ => trial.forward()?,
        }
    }
    trial.settle()
}
