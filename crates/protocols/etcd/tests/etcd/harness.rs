//! A cluster that runs scripts, and how its transcripts look.

use quorum_etcd::etcd::{
    Etcd,
    request::Reply,
    state::{Client, State, Write},
    store::Store,
};
use quorum_kernel::{NodeId, World};
use quorum_testing::scripted::{self, Format};

pub type Harness = scripted::Harness<EtcdFormat>;

pub struct EtcdFormat;

impl Format for EtcdFormat {
    type Protocol = Etcd;

    /// Only the kind of write, because most contain a whole database.
    fn written(write: &Write) -> String {
        let text = if let Write::Log(write) = write { format!("{write:?}") } else { format!("{write:?}") };
        text.chars().take_while(char::is_ascii_alphabetic).collect()
    }

    fn replied(reply: &Reply) -> String {
        reply.to_string()
    }

    fn logs(world: &World<Etcd>) -> String {
        let replicas = world.servers().filter_map(|node| Some((node.id, &node.state?.server()?.replica)));
        let lines = replicas.map(|(id, replica)| {
            let store = &replica.service().store;
            let keys: String = store.keys.values().map(|it| format!(" {}={}", it.key, it.value)).collect();
            format!("{id} applied {} revision {}{keys}\n", replica.applied(), store.revision)
        });
        lines.collect()
    }
}

/// A cluster in which n1 leads. Its arguments are like `servers=2 mutant=watch-rewinds`.
pub fn elected(args: &str) -> Harness {
    Harness::with(args).after("fire n1 election; settle")
}

/// Sends a request, delivers all messages, and returns the last reply.
pub fn ask(cluster: &mut Harness, request: &str) -> String {
    let before = cluster.replies.len();
    cluster.run(&format!("invoke {request}; settle"));
    cluster.replies[before..].last().cloned().unwrap_or_else(|| "no reply".to_owned())
}

pub fn client(cluster: &Harness, number: u8) -> &Client {
    cluster.world().node(NodeId::client(number)).state.and_then(State::client).expect("the client is running")
}

pub fn store(cluster: &Harness, number: u8) -> &Store {
    let server = cluster.world().node(NodeId::server(number)).state.and_then(State::server);
    &server.expect("the server is running").replica.service().store
}
