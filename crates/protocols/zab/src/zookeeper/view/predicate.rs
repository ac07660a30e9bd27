//! Conditions that lessons can check: `{"holds": {"client": "c1"}}`.

use quorum_common::{condition::fits, coordination::counter};
use quorum_kernel::{Argument, Monitor, NodeId, ProtocolCondition, World};
use serde::Deserialize;

use crate::zookeeper::{
    Client, Path, Queue, Tree, ZooKeeper,
    client::{Link, Step},
    spec::{clients, trees},
};

/// A condition that a lesson can check.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A client thinks that it holds the lock.
    Holds { client: NodeId },
    /// At least this many clients think that they hold the lock.
    HoldersAtLeast(usize),
    /// A client thinks that it has won the election.
    Leads { client: NodeId },
    /// A client has set its watch on the znode before its own, and waits.
    Waits { client: NodeId },
    /// A client has read the counter, and hasn't sent its write yet.
    Works { client: NodeId },
    /// The counter has exactly this value.
    Counter(u32),
    /// A running server is the leader of an established epoch.
    Leader { node: Option<NodeId> },
    /// A client is connected to a server.
    Connected { client: NodeId, node: Option<NodeId> },
    /// A client has an open session, according to a running server.
    Session { client: NodeId },
    /// A running server's znode has this data.
    Value {
        node: NodeId,
        /// The znode's path.
        path: String,
        /// Its data, or `null` if it doesn't exist.
        value: Option<String>,
    },
    /// A client's last `get` of a znode returned this data.
    Saw {
        client: NodeId,
        /// The znode's path.
        path: String,
        /// The data, or `null` if there was none.
        value: Option<String>,
    },
    /// A client has a watch that hasn't fired.
    Watching { client: NodeId },
    /// A client has received at least this many events.
    Notified {
        client: NodeId,
        /// The minimum number of events since the client started (1 if left out).
        times: Option<u32>,
    },
    /// A client has answered at least this many requests.
    Answered {
        client: NodeId,
        /// The minimum number of answers since the client started (1 if left out).
        times: Option<u32>,
        /// Its last answer, such as `ok`, `fenced` or `connection-loss`, or any if left out.
        with: Option<String>,
    },
    /// A client has a request that it hasn't answered yet.
    Asks { client: NodeId },
    /// A client's last `get` of a znode returned other data than the most up-to-date server has.
    Outdated { client: NodeId },
}

pub fn is_outdated(world: &World<ZooKeeper>, client: &Client) -> bool {
    let newest = trees(world).max_by_key(|tree| tree.position);
    newest.is_some_and(|tree| {
        client.read.iter().any(|(path, read)| tree.znodes.get(path).is_none_or(|it| it.data != *read))
    })
}

/// The data of the znode with this path.
pub fn data<'a>(tree: &'a Tree, path: &str) -> Option<&'a str> {
    Some(&tree.znodes.get(&Path::read(path)?)?.data)
}

/// The data that a client last read from the znode with this path.
pub fn read<'a>(client: &'a Client, path: &str) -> Option<&'a str> {
    Some(client.read.get(&Path::read(path)?)?)
}

impl ProtocolCondition<ZooKeeper> for Predicate {
    fn holds(&self, world: &World<ZooKeeper>, _: &Monitor<ZooKeeper>) -> bool {
        let is =
            |id: &NodeId, test: &dyn Fn(&Client) -> bool| clients(world).any(|(other, it)| other == *id && test(it));
        let mut servers = world.servers().filter_map(|node| Some((node.id, node.state?.server()?)));
        match self {
            Self::Holds { client } => is(client, &|it| it.held.contains_key(&Queue::Lock)),
            Self::HoldersAtLeast(count) => {
                clients(world).filter(|(_, it)| it.held.contains_key(&Queue::Lock)).count() >= *count
            }
            Self::Leads { client } => is(client, &|it| it.held.contains_key(&Queue::Election)),
            Self::Waits { client } => is(client, &|it| matches!(it.step, Some(Step::Wait { .. }))),
            Self::Works { client } => is(client, &|it| {
                matches!(it.step, Some(Step::Work(counter::Increment { stage: counter::Stage::Working { .. }, .. })))
            }),
            Self::Counter(value) => counter::of(world).value == *value,
            Self::Leader { node } => servers.any(|(id, server)| fits(node, id) && server.replica.leads()),
            Self::Connected { client, node } => is(client, &|it| it.link == Link::Connected && fits(node, it.server)),
            Self::Session { client } => trees(world).any(|tree| tree.sessions.keys().any(|it| it.client == *client)),
            Self::Value { node, path, value } => {
                servers.any(|(id, server)| id == *node && data(server.tree(), path) == value.as_deref())
            }
            Self::Saw { client, path, value } => is(client, &|it| read(it, path) == value.as_deref()),
            Self::Asks { client } => is(client, &|it| !it.requests.is_empty()),
            Self::Outdated { client } => is(client, &|it| is_outdated(world, it)),
            Self::Watching { client } => is(client, &|it| !it.watches.is_empty()),
            Self::Notified { client, times } => is(client, &|it| it.events >= times.unwrap_or(1)),
            Self::Answered { client, times, with } => is(client, &|it| {
                it.answers >= times.unwrap_or(1)
                    && it.last_answer.as_ref().is_some_and(|last| fits(with, last.to_string()))
            }),
        }
    }
}
