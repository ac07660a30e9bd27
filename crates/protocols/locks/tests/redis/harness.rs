//! Runs the locks from test scripts: transcript formatting and helpers for assertions.

use std::{fmt::Write as _, marker::PhantomData};

use quorum_kernel::{LabProtocol, NodeId, World};
use quorum_locks::redis::{Client, Deployment, Lock, Note, Phase, Redis, Reply, Resource, Role, State, Write};
use quorum_testing::scripted::{self, Format, choice_of};

pub type Harness<P> = scripted::Harness<LockFormat<P>>;

pub struct LockFormat<P>(PhantomData<P>);

impl<K: Deployment> Format for LockFormat<Lock<K>> {
    type Protocol = Lock<K>;

    fn written(write: &Write) -> String {
        match write {
            Write::Boot => "the boot count".to_owned(),
            Write::Redis(disk) => {
                let keys: Vec<_> = disk.store.iter().map(|(key, entry)| format!("{key:?}={}", entry.value)).collect();
                format!("epoch {} keys [{}]", disk.epoch, keys.join(" ").to_lowercase())
            }
            Write::Resource(resource) => resource_line(resource),
        }
    }

    fn noted(node: NodeId, note: &Note) -> String {
        match note {
            Note::Acquired(pass) => format!("{node} has the lock as {} fence {}", pass.token, pass.fence),
            Note::Failed { token } => format!("{node} fails as {token}"),
            Note::Ended { token, reply } => format!("{node} lets go of {token}: {reply}"),
            Note::Locked(pass) => format!("{node} sets the key for {} fence {}", pass.token, pass.fence),
            Note::Unlocked { held, by } => format!("{node} deletes the key of {held} for {by}"),
            Note::Expired { held } => format!("{node} ends the key of {held}"),
            Note::Rests => format!("{node} rests"),
            Note::Rejoined => format!("{node} takes part again"),
            Note::Promoted { epoch } => format!("{node} is master of epoch {epoch}"),
            Note::Demoted { epoch } => format!("{node} hears of epoch {epoch}"),
            Note::Read(pass) => format!("{node} is read by {} fence {}", pass.token, pass.fence),
            Note::Accepted { pass, value } => format!("{node} takes {value} from {} fence {}", pass.token, pass.fence),
            Note::Extended { held } => format!("{node} extends {held}"),
            Note::Rejected(pass) => format!("{node} turns away {} fence {}", pass.token, pass.fence),
        }
    }

    fn replied(reply: &Reply) -> String {
        reply.to_string()
    }

    /// One line per server: the key's owner for a Redis, or the counter for the resource.
    fn logs(world: &World<Lock<K>>) -> String {
        let mut text = String::new();
        for node in world.servers() {
            let _ = match node.state {
                Some(State::Redis(redis)) => {
                    let owner = redis.store.owner().map_or("nobody".to_owned(), |owner| owner.to_string());
                    writeln!(text, "{} {} owner={owner}", node.id, format!("{:?}", redis.role).to_lowercase())
                }
                Some(State::Resource) => writeln!(text, "{} {}", node.id, resource_line(&node.disk.resource)),
                _ => writeln!(text, "{} down", node.id),
            };
        }
        text
    }
}

fn resource_line(resource: &Resource) -> String {
    let claimed = resource.claimed.map_or("nobody".to_owned(), |claimed| claimed.to_string());
    format!("value {} highest {} claimed by {claimed}", resource.value, resource.highest)
}

/// Creates a cluster with these settings.
pub fn with<K: Deployment>(servers: u8, mutant: Option<&str>, options: &[(&str, u32)]) -> Harness<Lock<K>> {
    Harness::chosen(&choice_of(servers, Lock::<K>::default_choice().clients, mutant, options))
}

// Helpers for assertions.
pub fn redis<K: Deployment>(cluster: &Harness<Lock<K>>, number: u8) -> &Redis {
    match cluster.world().node(NodeId::server(number)).state {
        Some(State::Redis(redis)) => redis,
        _ => panic!("n{number} isn't a running Redis"),
    }
}

pub fn client<K: Deployment>(cluster: &Harness<Lock<K>>, number: u8) -> &Client {
    match cluster.world().node(NodeId::client(number)).state {
        Some(State::Client(client)) => client,
        _ => panic!("c{number} is down"),
    }
}

/// The owner of a Redis's key, such as `c1.1.1`. Empty if the key isn't set.
pub fn owner<K: Deployment>(cluster: &Harness<Lock<K>>, number: u8) -> String {
    redis(cluster, number).store.owner().map(|owner| owner.to_string()).unwrap_or_default()
}

pub fn is_resting<K: Deployment>(cluster: &Harness<Lock<K>>, number: u8) -> bool {
    redis(cluster, number).role == Role::Resting
}

pub fn holds<K: Deployment>(cluster: &Harness<Lock<K>>, number: u8) -> bool {
    matches!(client(cluster, number).phase, Phase::Holding(_))
}

/// The state on the resource's disk.
pub fn resource<K: Deployment>(cluster: &Harness<Lock<K>>) -> Resource {
    cluster.world().node(cluster.world().config().resource()).disk.resource
}
