//! Conditions that lessons can check: `{"view": {"node": "n6", "epoch": 3}}`.

use std::sync::Arc;

use quorum_common::condition::fits;
use quorum_kernel::{Constraints, Monitor, NodeId, ProtocolCondition, Text, World, text};
use serde::Deserialize;

use super::{charts, sample};
use crate::hash_ring::{Client, Disk, HashRing, State, spec::explain};

/// A condition that a lesson can check.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A membership change is in progress, and keys are being handed over.
    Changing {},
    /// A node is a member in the newest view, and no membership change is in progress.
    Member { node: NodeId },
    /// A server has this view or a newer one on disk, or a running client uses it.
    View {
        node: NodeId,
        /// The view's minimum number.
        epoch: u32,
    },
    /// A storage node has a key on disk.
    Holds { node: NodeId, key: Arc<str>, value: Option<Arc<str>> },
    /// A substitute keeps a value for another node.
    HasHint { node: NodeId },
    /// No storage node has this value of a key on disk, not even in a hint.
    Erased { key: Arc<str>, value: Arc<str> },
    /// A node that takes over keys has heard from at least this many members.
    Heard {
        node: NodeId,
        /// The minimum number of members.
        at_least: u32,
    },
    /// The last finished membership change copied this many of the current keys.
    Moved {
        /// The minimum number of copies.
        #[serde(default)]
        at_least: u64,
        /// The maximum number of copies.
        at_most: Option<u64>,
    },
    /// A member is the first owner of at least this much of the key space, in the newest view.
    Owns {
        node: Option<NodeId>,
        /// The minimum share, in percent.
        percent: u32,
    },
    /// All keys fit on a few servers, and no membership change is in progress.
    Fits {
        /// The maximum number of members.
        servers: u32,
        /// The maximum number of keys that one member owns.
        keys_each: usize,
    },
    /// The thousand sample keys on the board reach all of these minimums. Only first owners and finished changes count.
    SampleKeys {
        /// The minimum number of keys that have moved, added up over all changes.
        #[serde(default)]
        moved: u32,
        /// The same, but only between two servers that stayed.
        #[serde(default)]
        needless: u32,
        /// The minimum number of keys on the fullest member.
        #[serde(default)]
        fullest: u32,
        /// The minimum number of members.
        #[serde(default)]
        members: u32,
    },
    /// A running client's last answer: `done`, `nothing`, a value or `settled`.
    Told { client: NodeId, answer: String },
    /// A running client waits for the answer to a request.
    Waiting { client: NodeId },
}

impl ProtocolCondition<HashRing> for Predicate {
    fn holds(&self, world: &World<HashRing>, _: &Monitor<HashRing>) -> bool {
        let newest = explain::newest(world);
        match self {
            Predicate::Changing {} => newest.is_changing(),
            Predicate::Member { node } => !newest.is_changing() && newest.members.has(*node),
            Predicate::View { node, epoch } => known_epoch(world, *node).is_some_and(|known| known >= *epoch),
            Predicate::Holds { node, key, value } => {
                let item = store(world, *node).and_then(|disk| disk.items.get(key));
                item.is_some_and(|item| fits(value, item.value.clone()))
            }
            Predicate::HasHint { node } => store(world, *node).is_some_and(|disk| !disk.hints.0.is_empty()),
            Predicate::Erased { key, value } => {
                explain::stores(world).all(|(_, disk)| disk.copies(key).all(|item| item.value != *value))
            }
            Predicate::Heard { node, at_least } => {
                store(world, *node).is_some_and(|disk| disk.heard.len() >= *at_least)
            }
            Predicate::Moved { at_least, at_most } => charts::latest_moved(world)
                .is_some_and(|moved| moved >= *at_least && at_most.is_none_or(|most| moved <= most)),
            Predicate::Owns { node, percent } => newest.members.iter().any(|member| {
                let (share, of) = world.config().places.share(newest.members, member);
                fits(node, member) && share * 100 >= of * percent
            }),
            Predicate::Fits { servers, keys_each } => {
                !newest.is_changing() && newest.members.len() <= *servers && fullest(world).0 <= *keys_each
            }
            Predicate::SampleKeys { moved, needless, fullest, members } => {
                let traffic = sample::traffic(world);
                traffic.moved >= *moved
                    && traffic.needless >= *needless
                    && sample::fullest(world) >= *fullest
                    && newest.members.len() >= *members
            }
            Predicate::Told { client, answer } => {
                let told = self::client(world, *client).and_then(|client| client.last_answer.as_ref());
                told.is_some_and(|told| told.to_string() == *answer)
            }
            Predicate::Waiting { client } => self::client(world, *client).is_some_and(|client| client.call.is_some()),
        }
    }

    fn progress(&self, world: &World<HashRing>, _: &Monitor<HashRing>) -> Option<Text> {
        match self {
            Predicate::Heard { node, at_least } => {
                let heard = store(world, *node)?.heard.len();
                Some(text!("hash-ring-heard-so-far", node, heard, needed = at_least))
            }
            Predicate::Fits { keys_each, .. } => {
                let (servers, (keys, node)) = (explain::newest(world).members.len(), fullest(world));
                Some(match node.filter(|_| keys > *keys_each) {
                    Some(node) => text!("hash-ring-too-full", node, keys),
                    None => text!("hash-ring-fullest", servers, keys),
                })
            }
            _ => None,
        }
    }

    fn constraints(&self) -> Constraints {
        let (exact, implied) = (Constraints::exact(), Constraints::implied());
        match self {
            Predicate::Changing {} => exact.at_least("changes", 1),
            Predicate::Member { .. } | Predicate::Fits { .. } => implied.at_most("changes", 0),
            Predicate::View { node, epoch } => exact
                .at_least(format_args!("{node}'s views"), 1)
                .at_least(format_args!("{node}'s epoch"), (*epoch).into()),
            Predicate::Holds { node, key, value } => exact
                .at_least(format_args!("{node} has {key}"), 1)
                .is_if_given(format_args!("{node} stores {key}"), value.as_ref()),
            Predicate::Heard { node, at_least: count @ 1.. } => {
                exact.at_least(format_args!("{node} has heard"), (*count).into())
            }
            Predicate::Moved { at_least, at_most } => {
                exact.at_least("moves", 1).at_least("moved", *at_least).at_most("moved", at_most.unwrap_or(u64::MAX))
            }
            Predicate::Told { client, answer } => exact.is(format_args!("{client}'s last answer"), answer),
            Predicate::Heard { .. }
            | Predicate::HasHint { .. }
            | Predicate::Erased { .. }
            | Predicate::Owns { .. }
            | Predicate::SampleKeys { .. }
            | Predicate::Waiting { .. } => implied,
        }
    }
}

/// The largest number of keys that one member owns, and that member.
fn fullest(world: &World<HashRing>) -> (usize, Option<NodeId>) {
    let (places, members, keys) = (&world.config().places, explain::newest(world).members, explain::keys(world));
    let owned = |node| keys.iter().filter(|key| places.owners(members, key).contains(&node)).count();
    members.iter().map(|node| (owned(node), Some(node))).max().unwrap_or_default()
}

/// A storage node's disk, or `None` for other nodes.
fn store(world: &World<HashRing>, id: NodeId) -> Option<&Disk> {
    explain::stores(world).find(|(node, _)| *node == id).map(|(_, disk)| disk)
}

fn client(world: &World<HashRing>, id: NodeId) -> Option<&Client> {
    match world.nodes().find(|node| node.id == id)?.state {
        Some(State::Client(client)) => Some(client),
        _ => None,
    }
}

/// The number of the newest view that a server has on disk, or that a running client uses.
fn known_epoch(world: &World<HashRing>, id: NodeId) -> Option<u32> {
    if id.is_client() {
        return client(world, id).map(|client| client.view.epoch);
    }
    let server = world.servers().find(|node| node.id == id)?;
    Some(server.disk.view(world.config()).epoch)
}
