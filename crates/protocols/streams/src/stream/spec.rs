//! What the stream processor guarantees, its buggy variants, the searches, and the faults that it works through.

use std::collections::BTreeSet;

use quorum_common::{
    faults::targeted,
    property::{self, always, of_state},
};
use quorum_kernel::{
    Budget, Endurance, Fault, LastingFault, Limit, Mode, Mutant, Property, SearchPlan, Shared, Spec, TraceEvent, World,
    text,
};

use super::{COORDINATOR, COUNTER, Config, Message, Record, SINK, Stream, Write};

/// The orders that the counter has processed, and whether it has processed one of them again.
type Ghost = property::Ghost<(BTreeSet<Record>, bool)>;
type Events = [TraceEvent<Stream>];

pub const PROCESSED_TWICE: &str = "processed-twice";

impl Spec for Stream {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("counted-once", check_count, |_, _| text!("stream-counts-match")),
                always("output-once", check_output, |_, _| text!("stream-no-two-receipts")),
                of_state(
                    Mode::Eventually,
                    "all-output",
                    |_, world| missing(world) == 0,
                    |_, world| text!("stream-missing", count = missing(world)),
                ),
                property::property(
                    Mode::Sometimes,
                    PROCESSED_TWICE,
                    see_records,
                    |ghost, _| ghost.1,
                    |ghost, _| text!(if ghost.1 { "stream-was-replayed" } else { "stream-no-replay-yet" }),
                ),
            ]
        }
    }
}

fn check_count(ghost: &mut Shared<Ghost>, _: &World<Stream>, happened: &Events) {
    for event in happened {
        let TraceEvent::Wrote { write: Write::Checkpoint(checkpoint), .. } = event else { continue };
        let (count, orders) = (checkpoint.count.unwrap_or(0), checkpoint.offsets.values().sum::<u32>());
        if count != orders {
            ghost.break_with(text!("stream-wrong-count", number = checkpoint.number, count, orders));
        }
    }
}

fn check_output(ghost: &mut Shared<Ghost>, world: &World<Stream>, happened: &Events) {
    if happened
        .iter()
        .any(|event| matches!(event, TraceEvent::Wrote { write: Write::Commit(_) | Write::Output(_), .. }))
    {
        let mut seen = BTreeSet::new();
        if let Some(order) = world.node(SINK).disk.output.iter().find(|record| !seen.insert(**record)) {
            ghost.break_with(text!("stream-two-receipts", order));
        }
    }
}

/// How many orders have no receipt.
fn missing(world: &World<Stream>) -> usize {
    let orders = world.nodes().flat_map(|node| (1..=node.disk.input).map(move |position| Record(node.id, position)));
    orders.filter(|order| !world.node(SINK).disk.output.contains(order)).count()
}

fn see_records(ghost: &mut Shared<Ghost>, _: &World<Stream>, happened: &Events) {
    for event in happened {
        if let TraceEvent::Sent { from: COUNTER, message: Message::Record { record, .. }, .. } = event {
            ghost.1 |= !ghost.0.insert(*record);
        }
    }
}

const fn plan(requests: &'static [&'static str], crashes: u8, fires: u8) -> SearchPlan {
    let budget = Budget::NONE.with(Fault::Crash, crashes).with(Fault::Fire, fires);
    SearchPlan { requests, budget, within_steps: false, ..SearchPlan::NEW }
}

/// One source gets an order. A node crashes, and there's time for a checkpoint and a restart.
pub const SEARCH: SearchPlan = plan(&["c1 order"], 1, 2);

/// The coordinator loses its checkpoint.
pub const WIPE: SearchPlan = SearchPlan {
    start: "invoke c1 order; fire n1 checkpoint; settle; wipe n1; restart n1; settle",
    budget: Budget::NONE.with(Fault::Crash, 1).with(Fault::Fire, 2),
    clients: 1,
    ..plan(&[], 0, 0)
};

/// Checkpoint 1 is complete, and the barrier of checkpoint 2 is on its way.
const SECOND_BARRIER: &str = "fire n1 checkpoint; settle; fire n1 checkpoint; deliver n1>c1 Trigger#2";

pub const MUTANTS: &[Mutant<Config>] = &[
    // FLINK-8132, 2017: the sink had a pool of producers, and Kafka couldn't tell their transactions apart.
    Mutant::new(
        "reuses-transaction-id",
        "output-once",
        SearchPlan { start: SECOND_BARRIER, ..plan(&["c1 order"], 1, 2) },
        |config| config.has_unique_ids = false,
    ),
    // Flink's at-least-once mode.
    Mutant::new("skips-alignment", "counted-once", SearchPlan { clients: 2, ..plan(&["c1 order"], 0, 1) }, |config| {
        config.aligns = false;
    }),
    targeted("commits-only-notified", "all-output", plan(&["c1 order"], 0, 2), |config| {
        config.commits_earlier_ones = false;
    }),
    Mutant::new("no-transactions", "output-once", plan(&["c1 order"], 1, 1), |config| config.uses_transactions = false),
    // Flink's pull request 4910: Kafka aborts a transaction that isn't committed in time, although its checkpoint is complete.
    targeted("transactions-expire", "all-output", plan(&["c1 order"], 0, 2), |config| {
        config.transactions_expire = true;
    }),
];

pub const ENDURANCE: Endurance<Stream> = Endurance {
    requests: &["order"],
    limits: &[
        Limit { id: "stream-limit-standby", covers: |_, fault| stops_task(fault) },
        Limit {
            id: "stream-limit-disk",
            covers: |_, fault| matches!(fault, LastingFault::NewDisk(COORDINATOR | SINK)),
        },
    ],
    latency_ms: Some(100),
    ..Endurance::NEW
};

fn stops_task(fault: LastingFault) -> bool {
    fault.unreachable().is_some() || fault.cuts(|id| id == COORDINATOR || id == COUNTER, |_| true)
}
