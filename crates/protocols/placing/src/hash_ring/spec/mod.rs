//! The properties of consistent hashing.

pub mod explain;
pub mod ghost;
pub mod mutants;
pub mod searches;

use std::sync::Arc;

use quorum_common::property::{always, notes, of_state, property};
use quorum_kernel::{FaultModel, Mode, Property, Shared, Spec, TraceEvent, World, text};

use super::{Ghost, HashRing, Item, Note, Version, disk::Write};
use explain::Move;

impl Spec for HashRing {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        PROPERTIES
    }
}

static PROPERTIES: &[Property<HashRing>] = &[
    Property {
        // Two sloppy quorums don't have to share a node.
        fault_model: |config| (!config.sloppy).then_some(FaultModel::ALL_BUT_WIPE),
        ..always("linearizable", fold_linearizable, explain::linearizable)
    },
    property(
        Mode::Always,
        "acknowledged-kept",
        fold_acknowledged,
        |ghost, world| explain::under_replicated(ghost, world).is_none(),
        explain::acknowledged_kept,
    ),
    of_state(Mode::Always, "one-owner", |_, world| explain::accepted_twice(world).is_none(), explain::one_owner),
    Property {
        // Schemes such as key mod n also move keys between servers that stay.
        fault_model: |config| config.places.is_monotone().then_some(FaultModel::ALL_BUT_WIPE),
        ..always("only-what-must-move", fold_moves, |ghost, _| text!("hash-ring-moved-least", moved = ghost.moved))
    },
    of_state(Mode::Always, "even-load", |_, world| explain::overloaded(world).is_none(), explain::even_load),
    of_state(
        Mode::Eventually,
        "changes-end",
        |_, world| !explain::newest(world).is_changing() && explain::behind(world).next().is_none(),
        explain::changes_end,
    ),
    property(Mode::Sometimes, "keys-move", fold_moves, |ghost, _| ghost.moved > 0, explain::keys_move),
    Property {
        // Points are random, so any number of them can be unlucky.
        fault_model: |_| None,
        ..of_state(Mode::Always, "fair-shares", |_, world| explain::has_fair_shares(world), explain::fair_shares)
    },
    Property {
        // In a ring of caches, a server that takes over a key doesn't know its earlier versions.
        fault_model: |config| (!config.bugs.skips_silent).then_some(FaultModel::ALL_BUT_WIPE),
        ..always("unique-versions", fold_versions, |_, _| text!("hash-ring-versions-differ"))
    },
];

/// Two values with the same version never replace each other, so reads would return either of them from then on.
fn fold_versions(ghost: &mut Shared<Ghost>, world: &World<HashRing>, happened: &[TraceEvent<HashRing>]) {
    for event in happened {
        let TraceEvent::Wrote { node, write: Write::Item { key, item }, .. } = event else { continue };
        let is_rival = |other: &Item| other.version == item.version && other.value != item.value;
        if let Some((other, _)) = explain::stores(world).find(|(_, disk)| disk.copies(key).any(is_rival)) {
            ghost.break_with(text!("hash-ring-version-reused", node, other, key, version = item.version));
        }
    }
}

/// Every answer has a version, and no two writes have the same one. If no read or write has an older version than what
/// was acknowledged before it started, then all requests could have happened one after the other, in the order of their
/// versions.
fn fold_linearizable(ghost: &mut Shared<Ghost>, _: &World<HashRing>, happened: &[TraceEvent<HashRing>]) {
    for (client, note) in notes(happened) {
        match note {
            Note::Began { request } => {
                let floor = request.key().and_then(|key| ghost.acknowledged.get(key)).copied();
                ghost.floors.insert(client, floor);
            }
            Note::Finished { key, version, wrote } => {
                let floor = ghost.floors.remove(&client).flatten();
                let too_old = *version < floor || (*wrote && *version == floor);
                if let Some(floor) = floor.filter(|_| too_old) {
                    ghost.break_with(explain::too_old(client, key, *version, floor));
                }
                acknowledge(ghost, key, *version);
            }
            _ => {}
        }
    }
    for event in happened {
        if let TraceEvent::Crashed { node, .. } = event
            && ghost.floors.contains_key(node)
        {
            ghost.floors.remove(node);
        }
    }
}

fn fold_acknowledged(ghost: &mut Shared<Ghost>, _: &World<HashRing>, happened: &[TraceEvent<HashRing>]) {
    for (_, note) in notes(happened) {
        if let Note::Finished { key, version, .. } = note {
            acknowledge(ghost, key, *version);
        }
    }
}

fn acknowledge(ghost: &mut Shared<Ghost>, key: &Arc<str>, version: Option<Version>) {
    if let Some(version) = version
        && ghost.acknowledged.get(key).is_none_or(|known| *known < version)
    {
        ghost.acknowledged.insert(key.clone(), version);
    }
}

/// A node only copies keys that it gains, and no key moves between two servers that stay.
fn fold_moves(ghost: &mut Shared<Ghost>, world: &World<HashRing>, happened: &[TraceEvent<HashRing>]) {
    let config = world.config();
    for event in happened {
        let TraceEvent::Wrote { node, write: Write::Copied { from, items }, .. } = event else { continue };
        if items.is_empty() {
            continue;
        }
        ghost.moved += u32::try_from(items.len()).unwrap_or(u32::MAX);
        let view = explain::change_behind(world, world.node(*node).disk.view(config));
        for (key, _) in items {
            if !view.gains(&config.places, *node, key) {
                ghost.break_with(text!("hash-ring-moved-for-nothing", key, node, from));
            } else if explain::move_of(config, view, key) == Some(Move::Unnecessary) {
                ghost.break_with(explain::moved_too_many(world, view));
            }
        }
    }
}
