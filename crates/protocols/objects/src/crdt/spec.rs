//! What the data types guarantee, their buggy variants, the searches, and the faults that they work through.

use std::collections::{BTreeMap, BTreeSet};

use quorum_common::{
    faults::{ONE_WIPE, crashes, fires, targeted},
    property::{self, always, of_state, possible},
};
use quorum_kernel::{
    Budget, Endurance, Fault, FaultModel, LastingFault, Limit, Mode, Mutant, NodeId, Property, SearchPlan, Shared,
    Spec, Text, TraceEvent, World, text,
};

use super::{Config, Crdt, Merge, Request, Shop, Write, types::Dot};

/// Each update, and the later ones that have seen and undone it. Only the first of each peer matters.
type Ghost = property::Ghost<BTreeMap<NodeId, Vec<(Request, Vec<Dot>)>>>;

impl Spec for Crdt {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("matches-meaning", check_meaning, |_, _| text!("crdt-means-updates")),
                always("same-updates-same-value", check_pairs, |_, _| text!("crdt-no-difference")),
                Property {
                    fault_model: |config: &Config| config.syncs.then_some(FaultModel::ALL_BUT_WIPE),
                    ..of_state(
                        Mode::Eventually,
                        "converges",
                        |_, world| has_converged(world),
                        |_, world| text!(if has_converged(world) { "crdt-agree" } else { "crdt-differ" }),
                    )
                },
                possible("oversold", see_stock, |_, _| text!("crdt-not-below-zero")),
            ]
        }
    }
}

pub fn has_converged(world: &World<Crdt>) -> bool {
    world.nodes().all(|node| node.disk == world.node(NodeId::client(1)).disk)
}

fn see_stock(ghost: &mut Shared<Ghost>, world: &World<Crdt>, _: &[TraceEvent<Crdt>]) {
    if ghost.broken.is_none() && world.nodes().any(|node| node.disk.stock.value() < 0) {
        ghost.break_with(text!("crdt-below-zero"));
    }
}

fn check_meaning(ghost: &mut Shared<Ghost>, _: &World<Crdt>, happened: &[TraceEvent<Crdt>]) {
    for event in happened {
        let TraceEvent::Wrote { node, write: Write(shop, request), .. } = event else { continue };
        if let Some(request) = request {
            for (peer, updates) in ghost.iter_mut() {
                for (earlier, undone_by) in updates.iter_mut().take(shop.seen.of(*peer) as usize) {
                    if undoes(request, earlier) && undone_by.iter().all(|(other, _)| other != node) {
                        undone_by.push((*node, shop.seen.of(*node)));
                    }
                }
            }
            ghost.entry(*node).or_default().push((request.clone(), Vec::new()));
        }
        if let Some(why) = misfit(ghost, *node, shop) {
            ghost.break_with(why);
        }
    }
}

pub fn undoes(later: &Request, earlier: &Request) -> bool {
    match (later, earlier) {
        (Request::Remove { item }, Request::Add { item: other }) => item == other,
        (later, earlier) => matches!((later, earlier), (Request::Set { .. }, Request::Set { .. })),
    }
}

/// Compares a peer's values with the updates that it has seen, without using dots or timestamps.
fn misfit(ghost: &Ghost, peer: NodeId, shop: &Shop) -> Option<Text> {
    let (mut stock, mut signs, mut items) = (0, Vec::new(), BTreeSet::new());
    for (request, undone_by) in ghost.iter().flat_map(|(id, updates)| updates.iter().take(shop.seen.of(*id) as usize)) {
        match request {
            _ if undone_by.iter().any(|dot| shop.seen.covers(*dot)) => {}
            Request::Add { item } => drop(items.insert(&**item)),
            Request::Set { value } => signs.push(&**value),
            Request::Restock => stock += 1,
            Request::Sell => stock -= 1,
            Request::Remove { .. } | Request::Sync { .. } => {}
        }
    }
    let (shown_stock, sign, shown_items) = shop.values();
    let surplus =
        shown_items.iter().find(|item| !items.contains(**item)).map(|item| text!("crdt-returned", peer, item = *item));
    let missing =
        || items.iter().find(|item| !shown_items.contains(item)).map(|item| text!("crdt-missing", peer, item = *item));
    let outdated = || sign.filter(|value| !signs.contains(value)).map(|value| text!("crdt-outdated", peer, value));
    surplus
        .or_else(missing)
        .or_else(outdated)
        .or_else(|| (shown_stock != stock).then(|| text!("crdt-miscounted", peer, stock)))
}

fn check_pairs(ghost: &mut Shared<Ghost>, world: &World<Crdt>, happened: &[TraceEvent<Crdt>]) {
    for event in happened {
        if let TraceEvent::Wrote { node, write: Write(shop, _), .. } = event
            && let Some(other) = world.nodes().find(|it| it.disk.seen == shop.seen && it.disk.values() != shop.values())
        {
            ghost.break_with(text!("crdt-disagree", first = node, second = other.id));
        }
    }
}

const fn plan(requests: &'static [&'static str]) -> SearchPlan {
    SearchPlan { servers: 0, clients: 2, requests, within_steps: false, ..SearchPlan::NEW }
}

const ADD_AND_REMOVE: &[&str] = &["c1 add book", "c2 add book", "c1 remove book", "c2 remove book"];

/// Three peers get two adds and two removes in every order, and one message arrives twice.
pub const SEARCH: SearchPlan =
    SearchPlan { clients: 3, budget: Budget::NONE.with(Fault::Duplicate, 1), ..plan(ADD_AND_REMOVE) };

/// A peer loses its disk, and uses a dot again.
pub const WIPE: SearchPlan =
    SearchPlan { budget: ONE_WIPE, property: Some("same-updates-same-value"), ..plan(&["c1 add book", "c1 add pen"]) };

pub const MUTANTS: &[Mutant<Config>] = &[
    // §4.4 of Amazon's Dynamo paper, 2007: "deleted items can resurface".
    targeted("merges-by-union", "matches-meaning", plan(ADD_AND_REMOVE), |config| config.merge = Merge::ByUnion),
    // basho/riak_dt, pull request 82, 2014.
    targeted(
        "keeps-common-items",
        "matches-meaning",
        SearchPlan {
            clients: 3,
            options: &[("syncs", 0)],
            start: "invoke c1 add book; invoke c2 add book; invoke c1 sync c3; settle",
            ..plan(&["c1 remove book", "c2 sync c1", "c2 remove book", "c3 sync c1", "c1 sync c2"])
        },
        |config| config.merge = Merge::KeepsCommonItems,
    ),
    // basho/riak_dt, pull request 78, 2014.
    targeted("skips-equal-vectors", "matches-meaning", plan(ADD_AND_REMOVE), |config| {
        config.merge = Merge::SkipsEqualVectors;
    }),
    targeted("trusts-clocks", "matches-meaning", plan(&["c2 set open", "c1 set closed"]), |config| {
        config.trusts_clocks = true;
    }),
    // After automerge-classic's issue 145: a document that was loaded again reused the IDs of its elements.
    targeted(
        "reuses-dots",
        "matches-meaning",
        SearchPlan { budget: crashes(1), ..plan(&["c1 add book", "c1 remove book", "c1 add pen"]) },
        |config| config.reuses_dots = true,
    ),
    // As with Cassandra's tombstones, if a replica is away for longer than their grace period.
    targeted(
        "forgets-removes",
        "matches-meaning",
        SearchPlan {
            options: &[("syncs", 0)],
            start: "invoke c1 add book; invoke c1 sync c2; settle",
            budget: fires(1),
            ..plan(&["c2 remove book", "c1 sync c2"])
        },
        |config| config.forgets_removes = true,
    ),
];

pub const ENDURANCE: Endurance<Crdt> = Endurance {
    requests: &["add book", "restock", "remove book", "set open"],
    limits: &[Limit { id: "crdt-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) }],
    after_repairs: &["converges"],
    ..Endurance::NEW
};
