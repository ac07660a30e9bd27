//! A stretch without faults: messages arrive almost at once, and the timers of all nodes expire in their order.

use quorum_kernel::{Contract, NodeId, Step};

use crate::{
    Request,
    client::Stage,
    judge::aim::{
        cluster::{Action, Cluster},
        dice::Dice,
    },
};

/// Some designs never fall silent, so deliveries have to take some time.
const DELIVERIES_PER_MS: usize = 4;
/// How long such a design can keep talking before the next request comes.
const CHATTER_MS: usize = 20;
/// How long clients wait, and how much longer for each earlier request. A correct server can need two heartbeats for
/// each entry that it has missed.
const PATIENCE_MS: [usize; 2] = [5_000, 400];
/// The same, in deliveries per server.
const PATIENCE_DELIVERIES: [usize; 2] = [1_000, 6];
/// The most events of a wait, however long its run is.
const WORK_MAX: usize = 40_000;
/// After many failed ballots, a correct server can back off for as long as a timer can run.
const BACKOFF_MS: usize = 120_000;

/// Why a run has ended early, with its actions since the last checkpoint.
pub enum Stop {
    Violation(Vec<Action>),
    /// After these actions, a client doesn't get its reply.
    Stuck(Vec<Action>),
    /// Waiting any longer for a reply would take too much work.
    Undecided,
}

impl From<Vec<Action>> for Stop {
    fn from(actions: Vec<Action>) -> Self {
        Self::Violation(actions)
    }
}

/// The servers that hear each other. The others don't run, and messages to them are lost.
pub struct Calm<'a> {
    pub group: &'a [NodeId],
    /// The chance that a copy of a message between servers is held back, in percent.
    pub copy: u8,
}

impl<'a> Calm<'a> {
    pub fn among(group: &'a [NodeId]) -> Self {
        Self { group, copy: 0 }
    }

    /// Gives a client a request, and waits for all replies.
    pub fn serve(&self, cluster: &mut Cluster, client: NodeId, request: Request, dice: &mut Dice) -> Result<(), Stop> {
        cluster.act(Action::Step(Step::Invoke { client, request }))?;
        self.settle(cluster, dice)
    }

    /// Waits until every request has its reply.
    pub fn settle(&self, cluster: &mut Cluster, dice: &mut Dice) -> Result<(), Stop> {
        let (members, before) = (cluster.world.members(), cluster.actions.len());
        let [ms_max, deliveries_max] =
            [PATIENCE_MS, PATIENCE_DELIVERIES].map(|[first, more]| first + more * cluster.requests);
        let ms_max = ms_max + if cluster.world.config().contract == Contract::Consensus { BACKOFF_MS } else { 0 };
        let work_end = cluster.meter.events() + WORK_MAX;
        let (mut ms, mut deliveries) = (0, 0);
        while ms < ms_max && deliveries < deliveries_max * self.group.len() {
            if cluster.meter.events() > work_end {
                return Err(Stop::Undecided);
            }
            for _ in 0..DELIVERIES_PER_MS {
                deliveries += usize::from(self.deliver_next(cluster, dice)?);
            }
            let is_quiet = cluster.fresh.is_empty();
            if (is_quiet || ms > CHATTER_MS) && members.client_ids().all(|id| cluster.client(id).stage == Stage::Idle) {
                return Ok(());
            }
            // Each retry can add to a log. So after a while, clients mostly let the servers catch up.
            let clients_run = ms < PATIENCE_MS[0] || ms / 1_000 % 8 == 0;
            let runs = |id: NodeId| if id.is_client() { clients_run } else { self.group.contains(&id) };
            let (passed, timer) = cluster.pass_time(runs, if is_quiet { 100 } else { 1 });
            ms += passed as usize;
            if let Some(timer) = timer {
                cluster.act(Action::Step(timer))?;
                cluster.draw_timeouts(dice);
            }
        }
        let outsiders = members.server_ids().filter(|id| !self.group.contains(id));
        let crashes = outsiders.map(|node| Action::Crash { node, keep: 0 });
        Err(Stop::Stuck(cluster.actions[..before].iter().cloned().chain(crashes).collect()))
    }

    /// Returns whether a message has arrived.
    fn deliver_next(&self, cluster: &mut Cluster, dice: &mut Dice) -> Result<bool, Stop> {
        let Some(flight) = cluster.fresh.pop_front() else { return Ok(false) };
        if !flight.to.is_client() && !self.group.contains(&flight.to) {
            cluster.lose(flight)?;
            return Ok(false);
        }
        if !flight.from.is_client() && !flight.to.is_client() && dice.chance(self.copy) {
            cluster.hold_copy(&flight)?;
        }
        let has_arrived = cluster.act(Action::Step(flight.delivery()))?;
        cluster.draw_timeouts(dice);
        Ok(has_arrived)
    }
}
