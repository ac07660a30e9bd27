//! A mesh's settings, and which service calls which.

use quorum_kernel::{BadChoice, Choice, Members, NodeId, Setting};

use crate::users::{
    self,
    config::{LOAD, QUEUE, RETRIES},
};

/// The service that the users call.
pub const FRONT: NodeId = NodeId::server(1);

pub const WORK: Setting = Setting { id: "work", default: 10, min: 1, max: 10_000 };
pub const ATTEMPTS: Setting = Setting { id: "attempts", default: 3, min: 1, max: 4 };
const FAN_OUT: Setting = Setting { id: "fan-out", default: 1, min: 1, max: 3 };
const TIMEOUT: Setting = Setting { default: 600, ..users::config::TIMEOUT };
const ATTEMPT_TIMEOUT: Setting = Setting { id: "attempt-timeout", default: 250, min: 1, max: 60_000 };
const DEADLINES: Setting = Setting::switch("deadlines", true);
const FINAL_ERRORS: Setting = Setting::switch("final-errors", false);
pub const SETTINGS: &[Setting] =
    &[LOAD, FAN_OUT, WORK, QUEUE, ATTEMPTS, ATTEMPT_TIMEOUT, DEADLINES, FINAL_ERRORS, TIMEOUT, RETRIES];

#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    pub users: users::Config,
    /// How many services each one calls, in parallel.
    pub fan_out: u8,
    pub work: u32,
    pub queue: u32,
    pub attempts: u32,
    pub attempt_timeout: u32,
    pub has_deadlines: bool,
    /// Whether an error that a service only passes on says “don't retry”.
    pub has_final_errors: bool,
    pub bugs: Bugs,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    /// A sidecar retries a call without a budget too.
    pub ignores_budget: bool,
    /// A service doesn't copy its caller's budget into its own calls.
    pub drops_budget: bool,
    /// Each call gets a whole timeout, however little time its caller has left.
    pub renews_deadline: bool,
    /// Nothing happens to a call when its deadline passes.
    pub ignores_deadline: bool,
}

impl Config {
    pub fn chosen(choice: &Choice) -> Result<Self, BadChoice> {
        let of = |setting: Setting| setting.of(&choice.options);
        let mut users = users::Config::chosen(choice, LOAD)?;
        users.dials.timeout = of(TIMEOUT)?;
        Ok(Self {
            members: choice.members(),
            users,
            fan_out: of(FAN_OUT)? as u8,
            work: of(WORK)?,
            queue: of(QUEUE)?,
            attempts: of(ATTEMPTS)?,
            attempt_timeout: of(ATTEMPT_TIMEOUT)?,
            has_deadlines: of(DEADLINES)? == 1,
            has_final_errors: of(FINAL_ERRORS)? == 1,
            bugs: Bugs::default(),
        })
    }

    /// The service that calls this one. The services fill a tree, layer by layer.
    pub fn caller(&self, service: NodeId) -> Option<NodeId> {
        service.number().checked_sub(2).map(|before| NodeId::server(before / self.fan_out + 1))
    }

    pub fn callees(&self, service: NodeId) -> impl Iterator<Item = NodeId> {
        self.members.server_ids().filter(move |id| self.caller(*id) == Some(service))
    }

    /// Whether calls pass between these two nodes.
    pub fn has_calls(&self, a: NodeId, b: NodeId) -> bool {
        let calls = |from: NodeId, to: NodeId| {
            !to.is_client() && self.caller(to).map_or(from.is_client(), |caller| caller == from)
        };
        calls(a, b) || calls(b, a)
    }
}
