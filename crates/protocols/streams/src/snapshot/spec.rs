//! What a snapshot guarantees, its buggy variants, the searches, and the faults that it works through.

use quorum_common::property::{self, always, notes, of_state};
use quorum_kernel::{
    Budget, Endurance, Fault, FaultModel, LastingFault, Limit, Mode, Mutant, Property, SearchPlan, Shared, Spec,
    TraceEvent, World, text,
};

use super::{COLLECTOR, Config, Message, Note, Snapshot};

type Ghost = property::Ghost<()>;

/// §2: channels are error-free, and delays are arbitrary but finite.
const fn reliable(property: Property<Snapshot>) -> Property<Snapshot> {
    Property { fault_model: |_| Some(FaultModel { loss: false, crash: false, ..FaultModel::ALL_BUT_WIPE }), ..property }
}

impl Spec for Snapshot {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                reliable(always("consistent-cut", check_cut, |_, _| text!("snapshot-all-consistent"))),
                reliable(always("coins-add-up", check_sum, |_, _| text!("snapshot-all-add-up"))),
                reliable(of_state(
                    Mode::Eventually,
                    "finishes",
                    |_, world| unfinished(world) == 0,
                    |_, world| text!("snapshot-unfinished", count = unfinished(world)),
                )),
            ]
        }
    }
}

fn check_cut(ghost: &mut Shared<Ghost>, world: &World<Snapshot>, happened: &[TraceEvent<Snapshot>]) {
    if let Some(TraceEvent::Delivered { from, to, message: Message::Transfer { sent_after, .. } }) = happened.first()
        && world.node(*to).state.is_some_and(|bank| bank.recorded < *sent_after)
    {
        ghost.break_with(text!("snapshot-from-the-future", from, to, number = sent_after));
    }
}

fn check_sum(ghost: &mut Shared<Ghost>, world: &World<Snapshot>, happened: &[TraceEvent<Snapshot>]) {
    let real = world.config().coins();
    for (_, note) in notes(happened) {
        if let Note::Finished { number, coins } = *note
            && coins != real
        {
            ghost.break_with(text!("snapshot-wrong-sum", number, coins, real));
        }
    }
}

fn unfinished(world: &World<Snapshot>) -> u32 {
    let started = world.nodes().filter_map(|node| node.state).map(|bank| bank.recorded).max().unwrap_or(0);
    let finished = world.node(COLLECTOR).state.and_then(|bank| bank.finished);
    started.saturating_sub(finished.map_or(0, |(number, _)| number))
}

/// Three banks make three payments, and two of them start a snapshot.
pub const SEARCH: SearchPlan = SearchPlan {
    servers: 0,
    requests: &["c2 pay c1 2", "c1 snapshot", "c1 pay c3 3", "c3 snapshot", "c3 pay c1 1"],
    ..SearchPlan::NEW
};

const ONE: SearchPlan = SearchPlan { clients: 3, requests: &["c1 snapshot", "c2 pay c1 2"], ..SEARCH };

/// A transfer is lost.
pub const DROP: SearchPlan = SearchPlan {
    budget: Budget::NONE.with(Fault::Drop, 1),
    requests: &["c2 pay c1 2", "c1 snapshot"],
    property: Some("coins-add-up"),
    ..SEARCH
};

pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("ignores-channels", "coins-add-up", ONE, |config| config.records_channels = false),
    Mutant::new("records-after-marker", "coins-add-up", ONE, |config| config.stops_at_marker = false),
    Mutant::new(
        "late-markers",
        "consistent-cut",
        SearchPlan { requests: &["c1 snapshot", "c1 pay c2 3"], ..ONE },
        |config| config.sends_markers_at_once = false,
    ),
];

pub const ENDURANCE: Endurance<Snapshot> = Endurance {
    requests: &["pay c1 1", "pay c2 1", "snapshot"],
    limits: &[Limit { id: "snapshot-limit-reliable", covers: |_, fault| !matches!(fault, LastingFault::Slow(_)) }],

    ..Endurance::NEW
};
