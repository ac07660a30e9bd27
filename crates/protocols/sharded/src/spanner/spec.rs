//! What Spanner guarantees, its buggy variants, the searches, and the faults that it works through. The properties don't
//! look at timestamps. They give the clients' reads and writes to the history checker.

use quorum_common::{
    faults::{fires, targeted},
    property::{self, always, of_state},
};
use quorum_isolation::{Ending, History, Level, Step, Transaction, Verdict, judge};
use quorum_kernel::{
    Endurance, FaultModel, LastingFault, Limit, Mode, Mutant, NodeRef, Property, SearchPlan, Shared, Spec, Text,
    TraceEvent, World, text,
};
use serde::Serialize;

use super::{Body, Config, Key, Message, Note, Request, Spanner, State, Tablet, TxId};

/// With more, the page would stall after each answer.
const TRANSACTIONS_MAX: usize = 200;
const STEPS_MAX: u64 = 1_000_000;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// The attempts that weren't aborted.
    attempts: Vec<(TxId, Request)>,
    #[serde(skip)]
    history: Vec<Attempt>,
    answers: u64,
    is_unchecked: bool,
}

/// What an attempt has done, and when. A version's name is its writer, because balances can repeat.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Attempt {
    call: u64,
    end: Option<u64>,
    reads: Vec<(Key, Option<TxId>)>,
    writes: Vec<Key>,
}

type Ghost = property::Ghost<Facts>;

const GOOD_CLOCKS: FaultModel = FaultModel { timing: false, ..FaultModel::ALL_BUT_WIPE };

impl Spec for Spanner {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("serializable", |ghost, _, happened| fold(ghost, happened, Level::Serializable), detail),
                Property {
                    fault_model: |config: &Config| (config.skew <= config.uncertainty).then_some(GOOD_CLOCKS),
                    ..always("externally-consistent", |ghost, _, happened| fold(ghost, happened, Level::Strict), detail)
                },
                of_state(
                    Mode::Eventually,
                    "releases-locks",
                    |_, world| locked(world) == 0,
                    |_, world| text!("spanner-locked-servers", count = locked(world)),
                ),
            ]
        }
    }
}

/// A server's copy of its group's state. One that runs Raft has none while it's down.
pub fn tablet<'a>(node: &NodeRef<'a, Spanner>) -> Option<&'a Tablet> {
    match node.state {
        Some(State::Server(server)) => Some(server.member.machine(node.disk)),
        _ => node.disk.machine.as_ref(),
    }
}

fn locked(world: &World<Spanner>) -> usize {
    world.servers().filter_map(|node| tablet(&node)?.locks.first_in_line()).count()
}

fn detail(ghost: &Ghost, _: &World<Spanner>) -> Text {
    if ghost.is_unchecked { text!("spanner-unchecked") } else { text!("spanner-has-order") }
}

fn fold(ghost: &mut Shared<Ghost>, happened: &[TraceEvent<Spanner>], level: Level) {
    for event in happened {
        let find = |tx: &TxId| ghost.attempts.iter().rposition(|(other, _)| other == tx);
        match event {
            _ if ghost.is_unchecked || ghost.broken.is_some() => return,
            TraceEvent::Noted { note: Note::Begins { tx, request }, .. } => {
                // After a client has lost its disk, its numbers repeat.
                ghost.is_unchecked = ghost.history.len() == TRANSACTIONS_MAX || find(tx).is_some();
                let call = 2 * ghost.answers + 1;
                ghost.attempts.push((*tx, *request));
                ghost.history.push(Attempt { call, ..Attempt::default() });
            }
            TraceEvent::Noted { node, note: Note::Ends { timestamp: None, .. } } => {
                if let Some(at) = ghost.attempts.iter().rposition(|(tx, _)| tx.client == *node) {
                    ghost.attempts.remove(at);
                    ghost.history.remove(at);
                }
            }
            TraceEvent::Sent { message: Message::Own(Body::Commit { tx, part }), .. } => {
                let Some(at) = find(tx) else { continue };
                let Attempt { reads, writes, .. } = &mut ghost.history[at];
                reads.extend(part.read.map(|version| (part.key, version.writer)).filter(|read| !reads.contains(read)));
                writes.extend(part.write.map(|_| part.key).filter(|key| !writes.contains(key)));
            }
            TraceEvent::Replied { reply, .. } => {
                let Some(at) = find(&reply.tx) else { continue };
                ghost.answers += 1;
                ghost.history[at].end = Some(2 * ghost.answers);
                if ghost.attempts[at].1 == Request::Read {
                    let reads = Key::ALL.into_iter().zip(reply.reads).filter_map(|(key, it)| Some((key, it?.writer)));
                    ghost.history[at].reads = reads.collect();
                }
                check(ghost, level);
            }
            _ => {}
        }
    }
}

/// Whether an attempt has committed: its client knows that, or it has a reader that has committed.
fn has_effect(facts: &Facts, at: usize, seen: &mut Vec<usize>) -> bool {
    seen.push(at);
    let has_read =
        |reader: &usize| facts.history[*reader].reads.iter().any(|read| read.1 == Some(facts.attempts[at].0));
    let mut readers = (0..facts.history.len()).filter(has_read);
    facts.history[at].end.is_some() || readers.any(|reader| !seen.contains(&reader) && has_effect(facts, reader, seen))
}

fn history(facts: &Facts) -> History {
    let mut history = History::default();
    for (at, ((tx, _), attempt)) in facts.attempts.iter().zip(&facts.history).enumerate() {
        let mut steps = Vec::new();
        for (key, writer) in attempt.reads.iter().filter(|_| has_effect(facts, at, &mut Vec::new())) {
            let key = history.key(key.to_string().into());
            steps.push(Step::Read(key, writer.iter().map(|tx| history.value(key, tx.to_string().into())).collect()));
        }
        for key in &attempt.writes {
            let key = history.key(key.to_string().into());
            steps.push(Step::Write(key, history.value(key, tx.to_string().into())));
        }
        let (client, ending) = (tx.client.to_string().into(), attempt.end.map_or(Ending::Unknown, Ending::Committed));
        history.transactions.push(Transaction {
            position: attempt.call,
            client,
            call: Some(attempt.call),
            ending,
            steps,
        });
    }
    history
}

fn check(ghost: &mut Ghost, level: Level) {
    let history = history(ghost);
    match judge(&history, STEPS_MAX).as_ref().map(|verdicts| &verdicts[level as usize]) {
        Ok(Verdict::Allowed(_)) => {}
        Ok(Verdict::Forbidden(anomaly)) => {
            let name = |at: usize| {
                let (tx, request) = ghost.attempts[at];
                text!("spanner-request-of", client = tx.client, request)
            };
            let why = anomaly.summarize(&history, &name);
            ghost.break_with(why);
        }
        _ => ghost.is_unchecked = true,
    }
}

/// Clocks stand still in a search. So a commit wait that ends there is a wrong clock, which only `serializable` survives.
const fn plan(requests: &'static [&'static str], timers: u8) -> SearchPlan {
    SearchPlan { servers: 2, requests, budget: fires(timers), within_steps: false, ..SearchPlan::NEW }
}

const WRITE_AND_READ: &[&str] = &["c1 put x 1", "c2 read"];
const TRANSFER_AND_READ: &[&str] = &["c2 transfer y 30", "c1 read"];

/// A read meets a transfer, and a timer expires.
pub const SEARCH: SearchPlan = SearchPlan { property: Some("serializable"), ..plan(TRANSFER_AND_READ, 1) };

/// The clocks are much worse than the nodes believe.
pub const WRONG_CLOCKS: SearchPlan =
    SearchPlan { options: &[("skew", 200)], property: Some("externally-consistent"), ..plan(WRITE_AND_READ, 1) };

pub const MUTANTS: &[Mutant<Config>] = &[
    targeted("no-commit-wait", "externally-consistent", plan(WRITE_AND_READ, 0), |config| {
        config.bugs.no_commit_wait = true;
    }),
    targeted("forgets-read-promise", "serializable", plan(TRANSFER_AND_READ, 1), |config| {
        config.bugs.forgets_read_promise = true;
    }),
    targeted("reads-past-prepare", "serializable", plan(TRANSFER_AND_READ, 1), |config| {
        config.bugs.reads_past_prepare = true;
    }),
    targeted("snapshot-isolation", "serializable", plan(&["c1 withdraw x 150", "c2 withdraw y 150"], 2), |config| {
        config.bugs.no_read_locks = true;
    }),
    targeted("no-conflict-check", "serializable", plan(&["c1 withdraw x 150", "c2 withdraw x 150"], 2), |config| {
        (config.bugs.no_read_locks, config.bugs.no_conflict_check) = (true, true);
    }),
];

pub const ENDURANCE: Endurance<Spanner> = Endurance {
    requests: &["put x 200", "transfer x 30", "read"],
    limits: &[
        Limit { id: "spanner-limit-majority", covers: |config, fault| config.layout.loses_majority(fault) },
        Limit { id: "spanner-limit-leaders", covers: |config, fault| config.layout.cuts_groups(fault) },
        Limit { id: "spanner-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
    ],
    latency_ms: Some(30),
    // A follower that's cut off keeps its old copy of the locks.
    after_repairs: &["releases-locks"],
    ..Endurance::NEW
};
