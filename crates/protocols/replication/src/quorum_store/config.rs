//! A cluster's settings, and the bugs of its variants.

use quorum_kernel::{BadChoice, Choice, Members, NodeId, Setting};

const N: Setting = Setting { id: "n", default: 3, min: 1, max: 9 };
const R: Setting = Setting { id: "r", default: 2, min: 1, max: 9 };
const W: Setting = Setting { id: "w", default: 2, min: 1, max: 9 };
const SIBLINGS: Setting = Setting::switch("siblings", true);
const READ_REPAIR: Setting = Setting::switch("read-repair", true);
const SLOPPY: Setting = Setting::switch("sloppy", false);
const ANTI_ENTROPY: Setting = Setting::switch("anti-entropy", true);
const SHOW_QUORUMS: Setting = Setting::switch("show-quorums", false);
pub const SETTINGS: &[Setting] = &[N, R, W, SIBLINGS, READ_REPAIR, SLOPPY, ANTI_ENTROPY, SHOW_QUORUMS];

/// How long a coordinator waits for the servers that it has asked, in milliseconds.
pub const TIMEOUT: u32 = 200;

/// A cluster's configuration.
#[derive(Clone, Debug)]
pub struct Config {
    pub(super) members: Members,
    /// How many servers store each key.
    pub(super) n: u8,
    /// How many servers have to answer a read.
    pub(super) r: u8,
    /// How many servers have to store a write.
    pub(super) w: u8,
    /// Whether conflicting writes are all kept. Otherwise, the last write wins.
    pub(super) siblings: bool,
    pub(super) read_repair: bool,
    /// Whether other servers can substitute for replicas that don't answer.
    pub(super) sloppy: bool,
    pub(super) anti_entropy: bool,
    /// Whether the picture marks the servers that the latest write and read counted. It doesn't change a run.
    pub(super) show_quorums: bool,
    pub(super) bugs: Bugs,
}

/// What's wrong with a buggy variant.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    /// A read waits for R answers, but only uses the first one.
    pub first_answer: bool,
    /// A coordinator counts acknowledgements instead of servers, so a duplicate counts twice.
    pub counts_twice: bool,
    /// A replica doesn't force its writes to disk.
    pub skips_flush: bool,
    /// A replica stores each write that arrives in place of what it has, without comparing versions.
    pub overwrites: bool,
    /// A substitute deletes a hinted write when it sends it, instead of when the replica confirms it.
    pub drops_hint: bool,
}

impl Config {
    pub(super) fn new(choice: &Choice) -> Result<Self, BadChoice> {
        // The defaults shrink to fit a small cluster, but a number that somebody chose has to fit.
        let at_most = |setting: Setting, max: u8| {
            let setting = Setting { default: setting.default.min(max.into()), max: max.into(), ..setting };
            setting.of(&choice.options).map(|value| u8::try_from(value).unwrap_or(max))
        };
        let is_on = |setting: Setting| setting.of(&choice.options).map(|value| value == 1);
        let n = at_most(N, choice.servers)?;
        Ok(Self {
            members: choice.members(),
            n,
            r: at_most(R, n)?,
            w: at_most(W, n)?,
            siblings: is_on(SIBLINGS)?,
            read_repair: is_on(READ_REPAIR)?,
            sloppy: is_on(SLOPPY)?,
            anti_entropy: is_on(ANTI_ENTROPY)?,
            show_quorums: is_on(SHOW_QUORUMS)?,
            bugs: Bugs::default(),
        })
    }

    /// The first N servers of the preference list (§4.3).
    pub(super) fn replicas(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.n).map(NodeId::server)
    }

    pub(super) fn is_replica(&self, server: NodeId) -> bool {
        server.number() <= self.n
    }

    /// The rest of the preference list, if quorums are sloppy (§4.6).
    pub(super) fn substitutes(&self) -> impl Iterator<Item = NodeId> + use<> {
        let last = if self.sloppy { self.members.servers } else { self.n };
        (self.n + 1..=last).map(NodeId::server)
    }

    /// Whether every read quorum has a server in common with every write quorum.
    pub(super) fn quorums_overlap(&self) -> bool {
        self.r + self.w > self.n && self.substitutes().next().is_none()
    }

    /// The server that a client asks if its request doesn't name one: c1 asks n1, c2 asks n2, and so on.
    pub(super) fn default_coordinator(&self, client: NodeId) -> NodeId {
        NodeId::server((client.number() - 1) % self.members.servers + 1)
    }

    /// How long a client waits: long enough for its coordinator to try all substitutes, one after the other.
    pub(super) fn client_timeout(&self) -> u32 {
        self.substitutes().fold(2 * TIMEOUT, |total, _| total + TIMEOUT)
    }
}
