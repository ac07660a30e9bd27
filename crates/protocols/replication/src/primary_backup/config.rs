//! A cluster's settings and timeouts.

use quorum_kernel::{After, BadChoice, Choice, Members, NodeId, Setting};

/// How often a server sends a heartbeat, in milliseconds.
pub const HEARTBEAT: After = 120..=120;
/// How long a server can be silent before it counts as failed. One lost heartbeat isn't enough.
pub const SILENCE: After = 300..=300;
/// How long a server waits for an acknowledgement before it repeats its update.
pub const RESEND: After = 150..=150;
/// How long a client waits for an answer before it tries the next server.
pub const RETRY: After = 200..=200;

/// How requests reach the other servers, and when the client gets its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replication {
    /// The primary answers when all backups have the request.
    Synchronous,
    /// The primary answers at once.
    Asynchronous,
    /// Each server passes writes on to the next, and the last one answers.
    Chain,
}

pub const REPLICATION: Setting = Setting { id: "replication", default: 0, min: 0, max: 2 };
pub const VIEW_SERVICE: Setting = Setting::switch("view-service", true);
pub const NAMED: &[(&str, &[&str])] =
    &[(REPLICATION.id, &["primary-backup-synchronous", "primary-backup-asynchronous", "primary-backup-chain"])];

/// A cluster's configuration.
#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    pub replication: Replication,
    /// Whether a view service decides which servers have failed. If not, each server decides for itself.
    pub has_service: bool,
    /// What's wrong with a buggy variant.
    pub bugs: Bugs,
}

/// What's wrong with a buggy variant. In a correct cluster, nothing is.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    /// A synchronous primary answers reads without its backups, so it doesn't notice that it has been replaced.
    pub reads_locally: bool,
    /// A server accepts updates from an older view, so an old primary can still acknowledge writes.
    pub accepts_old_views: bool,
    /// The primary answers after the first acknowledgement, although another backup can become the primary.
    pub waits_for_one_backup: bool,
    /// If all servers with the data are silent, the service promotes one without it.
    pub promotes_any_server: bool,
    /// The head of a chain answers a repeated request from its own log, before the request has reached the tail.
    pub answers_retries_early: bool,
    /// When a chain is repaired, a server assumes that the writes it has passed on have arrived.
    pub skips_resending: bool,
    /// A synchronous primary stops waiting for its backups when it has to resend an update, and answers its clients.
    pub gives_up_waiting: bool,
}

impl Config {
    /// The correct cluster for the chosen size and settings.
    pub fn correct(choice: &Choice) -> Result<Self, BadChoice> {
        let replication = match REPLICATION.of(&choice.options)? {
            0 => Replication::Synchronous,
            1 => Replication::Asynchronous,
            _ => Replication::Chain,
        };
        let has_service = VIEW_SERVICE.of(&choice.options)? == 1;
        let members = choice.members();
        Ok(Self { members, replication, has_service, bugs: Bugs::default() })
    }

    /// The view service, if there is one. It's the last server.
    pub fn service(&self) -> Option<NodeId> {
        self.has_service.then(|| NodeId::server(self.members.servers))
    }

    /// How many servers store data.
    pub fn replica_count(&self) -> u8 {
        self.members.servers - u8::from(self.has_service)
    }

    /// The servers that store data.
    pub fn replicas(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.replica_count()).map(NodeId::server)
    }

    pub fn is_chain(&self) -> bool {
        self.replication == Replication::Chain
    }
}
