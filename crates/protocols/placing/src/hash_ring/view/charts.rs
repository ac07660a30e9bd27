//! Bar charts: how many keys each node stores, and how many each change moved.

use std::{collections::BTreeSet, sync::Arc};

use quorum_kernel::{
    World,
    inspect::{Chart, ChartBar, Tone},
    text,
};

use super::sample::members_by_view;
use crate::hash_ring::{Config, HashRing, Nodes, spec::explain};

/// How many copies of keys each member should store if they're spread evenly, rounded.
pub fn fair_share(keys: usize, replicas: u32, members: u32) -> u64 {
    let (copies, members) = (keys as u64 * u64::from(replicas.min(members)), u64::from(members.max(1)));
    (copies + members / 2) / members
}

/// How many keys each storage node stores, compared with a fair share.
pub fn load(world: &World<HashRing>) -> Chart {
    let (members, replicas) = (explain::newest(world).members, world.config().replicas);
    let keys = explain::keys(world).len();
    let bars = explain::stores(world).map(|(node, disk)| {
        let is_member = members.has(node);
        ChartBar {
            label: text!("hash-ring-bar-node", node),
            value: disk.items.len() as u64,
            tone: if is_member { Tone::Lead } else { Tone::Calm },
            expected: Some(if is_member { fair_share(keys, replicas, members.len()) } else { 0 }),
        }
    });
    Chart { unit: text!("hash-ring-unit-keys"), bars: bars.collect() }
}

/// How many copies of the current keys each change so far required, compared with what consistent hashing expects: the
/// share of the node that joined or left.
pub fn moved(world: &World<HashRing>) -> Chart {
    let (keys, views) = (explain::keys(world), members_by_view(world));
    let bars = views.windows(2).map(|pair| change(world.config(), &keys, pair[0], pair[1]));
    Chart { unit: text!("hash-ring-unit-copies"), bars: bars.collect() }
}

/// How many copies the latest change required, or `None` if there hasn't been one.
pub fn latest_moved(world: &World<HashRing>) -> Option<u64> {
    moved(world).bars.last().map(|bar| bar.value)
}

fn change(config: &Config, keys: &BTreeSet<Arc<str>>, before: Nodes, after: Nodes) -> ChartBar {
    let owners = |members: Nodes, key: &str| config.places.owners(members, key).into_iter().collect::<Nodes>();
    let copies = |key: &Arc<str>| u64::from(owners(after, key).minus(owners(before, key)).len());
    let (joining, leaving) = (after.minus(before), before.minus(after));
    let id = if joining.is_empty() { "hash-ring-bar-leave" } else { "hash-ring-bar-join" };
    let larger = before.len().max(after.len());
    ChartBar {
        label: text!(id, nodes = explain::list(joining.or(leaving))),
        value: keys.iter().map(copies).sum(),
        tone: Tone::Report,
        expected: Some(fair_share(keys.len(), config.replicas, larger)),
    }
}
