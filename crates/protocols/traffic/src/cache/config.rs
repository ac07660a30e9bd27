//! A cluster's settings.

use quorum_kernel::{BadChoice, Choice, Members, NodeId, Setting};

use super::Word;
use crate::users::{
    self,
    config::{QUEUE, RETRIES, TIMEOUT},
};

pub const CACHE: NodeId = NodeId::server(1);
pub const DATABASE: NodeId = NodeId::server(2);

const LOAD: Setting = Setting { default: 10, ..users::config::LOAD };
const KEYS: Setting = Setting { id: "keys", default: 2, min: 1, max: 1_000 };
const WARM: Setting = Setting::switch("warm", false);
const WORK: Setting = Setting { id: "work", default: 20, min: 0, max: 10_000 };
const LEASE: Setting = Setting { id: "lease", default: 500, min: 1, max: 60_000 };
const WRITER_DELETES: Setting = Setting::switch("writer-deletes", false);
pub const SETTINGS: &[Setting] = &[LOAD, KEYS, WARM, WORK, QUEUE, LEASE, TIMEOUT, RETRIES, WRITER_DELETES];

#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    pub users: users::Config,
    /// How many keys the arriving users choose from.
    pub keys: u32,
    /// Whether the cache has all of them at its first start.
    pub is_warm: bool,
    /// How long a query takes.
    pub work: u32,
    pub queue: u32,
    pub lease: u32,
    /// Whether a web server deletes the cached copy after its own write.
    pub writer_deletes: bool,
    pub bugs: Bugs,
}

/// What buggy variants switch on.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    pub no_leases: bool,
    pub trusts_reply_order: bool,
    pub deletes_on_error: bool,
    pub deletes_before_commit: bool,
    pub reuses_tokens: bool,
    pub never_says_wait: bool,
    /// With `trusts_reply_order`: an answer is dropped if no visit is waiting when it arrives.
    pub drops_unread: bool,
    pub deletes_once: bool,
    pub forgets_deletions: bool,
    /// The mistake of version 1.
    pub never_bypasses: bool,
}

impl Config {
    pub fn chosen(choice: &Choice) -> Result<Self, BadChoice> {
        let of = |setting: Setting| setting.of(&choice.options);
        Ok(Self {
            members: choice.members(),
            users: users::Config::chosen(choice, LOAD)?,
            keys: of(KEYS)?,
            is_warm: of(WARM)? == 1,
            work: of(WORK)?,
            queue: of(QUEUE)?,
            lease: of(LEASE)?,
            writer_deletes: of(WRITER_DELETES)? == 1,
            bugs: Bugs::default(),
        })
    }
}

/// The key with this index.
pub fn key(index: u32) -> Word {
    match index {
        0 => "pizza".into(),
        1 => "pasta".into(),
        _ => format!("dish{}", index + 1).into(),
    }
}
