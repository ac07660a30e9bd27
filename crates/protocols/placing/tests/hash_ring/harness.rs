//! Runs a hash ring from test scripts: transcript formatting and helpers for assertions.

use std::fmt::Write as _;

use quorum_kernel::{LabProtocol, NodeId, World};
use quorum_placing::hash_ring::{HashRing, Nodes, Note, Reply, VIEW_COORDINATOR, Write};
use quorum_testing::scripted::{self, Format, choice_of};

pub type Harness = scripted::Harness<HashRingFormat>;

pub struct HashRingFormat;

impl Format for HashRingFormat {
    type Protocol = HashRing;

    fn written(write: &Write) -> String {
        match write {
            Write::Boot => "the boot count".to_owned(),
            Write::View { view, drops } => format!("view {view}, drops [{}]", drops.join(" ")),
            Write::Item { key, item } => format!("{key} = {} ({})", item.value, item.version),
            Write::Copied { from, items } => {
                let items: Vec<_> =
                    items.iter().map(|(key, item)| format!("{key} = {} ({})", item.value, item.version)).collect();
                format!("copied from {from}: [{}]", items.join(", "))
            }
            Write::Begun { view, client, serial } => format!("begun {view}, for {client} {serial}"),
            Write::Settled { view } => format!("settled {view}"),
            Write::Answered { client, serial, outcome } => format!("answered {client} {serial}: {outcome}"),
            Write::Hint { key, hint } => format!("hint for {key}: {hint:?}"),
        }
    }

    fn noted(node: NodeId, note: &Note) -> String {
        match note {
            Note::Began { request } => format!("{node} begins {request}"),
            Note::Finished { key, version, wrote } => {
                let version = version.map_or("nothing".to_owned(), |version| version.to_string());
                format!("{node} has {} {key}: {version}", if *wrote { "written" } else { "read" })
            }
            Note::Corrected { by, view } => format!("{node} is corrected by {by}: {view}"),
            Note::Adopted { view, drops } => format!("{node} goes over to {view}, dropping {drops}"),
            Note::Rejected { client, epoch } => format!("{node} turns away {client}, of view {epoch}"),
            Note::HandsOver { to, keys } => format!("{node} hands over {keys} to {to}"),
            Note::TakesOver { from, keys } => format!("{node} takes over {keys} from {from}"),
            Note::HasAll { epoch } => format!("{node} has all of view {epoch}"),
            Note::Begins { change } => format!("{node} begins to {change}"),
            Note::Settles { view } => format!("{node} settles {view}"),
            Note::Skips { servers } => format!("{node} skips {servers}"),
            Note::Substitutes { substitute, owner } => format!("{node} asks {substitute} in place of {owner}"),
        }
    }

    fn replied(reply: &Reply) -> String {
        reply.to_string()
    }

    /// One line per storage node: its view and its keys.
    fn logs(world: &World<HashRing>) -> String {
        let mut text = String::new();
        for node in world.servers().filter(|node| node.id != VIEW_COORDINATOR) {
            let held = node.disk.items.iter().map(|(key, item)| format!("{key}={}({})", item.value, item.version));
            let held = held.collect::<Vec<_>>().join(" ");
            let down = if node.state.is_none() { " down" } else { "" };
            let _ = writeln!(text, "{}{down} view=[{}] holds=[{held}]", node.id, node.disk.view(world.config()));
        }
        text
    }
}

/// Creates a cluster with these settings that runs the correct protocol or a mutant.
pub fn new_cluster(servers: u8, mutant: Option<&str>, options: &[(&str, u32)]) -> Harness {
    Harness::chosen(&choice_of(servers, 2, mutant, options))
}

/// One replica and one virtual node. With three servers, n2 owns all keys. If n3 joins, it takes over `a` but not `d`.
pub const ONE: &[(&str, u32)] = &[("replicas", 1), ("virtual-nodes", 1)];

/// The default cluster of six servers: n2 to n5 are members, and n6 can join.
pub fn six() -> Harness {
    Harness::chosen(&HashRing::default_choice())
}

pub fn nodes(numbers: impl IntoIterator<Item = u8>) -> Nodes {
    numbers.into_iter().map(NodeId::server).collect()
}

/// The keys from `a` to `z`.
pub fn letters() -> impl Iterator<Item = String> {
    ('a'..='z').map(String::from)
}

/// The cluster after c1 has set each letter, such as `a` to `a1`.
pub fn with_letters(cluster: Harness) -> Harness {
    letters().fold(cluster, |cluster, key| cluster.after(&format!("invoke c1 put {key} {key}1; settle")))
}

/// Asserts that each letter is on exactly its owners among these members, and that no property was violated.
#[track_caller]
pub fn assert_placed(cluster: &Harness, members: Nodes) {
    let places = &cluster.world().config().places;
    for key in letters() {
        assert_eq!(nodes(cluster.holders(&key)), Nodes::from_iter(places.owners(members, &key)), "{key}, {places:?}");
    }
    assert_eq!(cluster.violated, None);
}

/// Looks up the cluster's state for assertions.
pub trait Queries {
    /// The value of a key on a storage node's disk.
    fn value(&self, number: u8, key: &str) -> Option<String>;
    /// The numbers of the nodes that store a key.
    fn holders(&self, key: &str) -> Vec<u8>;
    /// The number of the view that a server is in.
    fn epoch(&self, number: u8) -> u32;
}

impl Queries for Harness {
    fn value(&self, number: u8, key: &str) -> Option<String> {
        self.disk(number).items.get(key).map(|item| item.value.to_string())
    }

    fn holders(&self, key: &str) -> Vec<u8> {
        let numbers = 2..=self.world().members().servers;
        numbers.filter(|number| self.value(*number, key).is_some()).collect()
    }

    fn epoch(&self, number: u8) -> u32 {
        self.disk(number).view(self.world().config()).epoch
    }
}
