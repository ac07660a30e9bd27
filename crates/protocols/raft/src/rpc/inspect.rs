//! How the lab shows the protocol and searches it, and what lessons can check.

use quorum_common::client;
use quorum_kernel::{
    BadChoice, Budget, Choice, Fault, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, ProtocolCondition,
    SearchPlan, Text, World,
    inspect::{Face, Icon, Tone},
    text,
};
use serde::Deserialize;

use super::{Buy, Config, Disk, Rpc, SERVER, State};

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case")]
pub enum Predicate {
    /// The server has sold exactly this many tickets.
    Sold(u32),
}

impl ProtocolCondition<Rpc> for Predicate {
    fn holds(&self, world: &World<Rpc>, _: &Monitor<Rpc>) -> bool {
        *self == Predicate::Sold(world.node(SERVER).disk.sold)
    }
}

impl LabProtocol for Rpc {
    const ID: &'static str = "rpc";
    const SERVERS: core::ops::RangeInclusive<u8> = 1..=1;
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] =
        &[Mutant::new("forgets-calls", "at-most-once", Self::SEARCH, |config| config.remembers_calls = false)];
    /// Two clients buy a ticket each. One message arrives twice, two calls are repeated, and a node crashes.
    const SEARCH: SearchPlan = SearchPlan {
        servers: 1,
        requests: &["c1 buy", "c2 buy"],
        budget: Budget::NONE.with(Fault::Duplicate, 1).with(Fault::Fire, 2).with(Fault::Crash, 1),
        ..SearchPlan::NEW
    };
    /// The server loses its disk.
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> =
        Some(SearchPlan { budget: Self::SEARCH.budget.with(Fault::Wipe, 1), ..Self::SEARCH });

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Ok(Config { members: Members { servers: choice.servers, clients: choice.clients }, remembers_calls: true })
    }

    fn answers(state: &State) -> Option<u32> {
        Some(state.bought)
    }
}

impl Inspect for Rpc {
    const TEXTS: &'static str = "rpc";

    fn face(_: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        if id.is_client() {
            return client::face((state.to_buy > 0).then(|| (Buy.to_string(), SERVER)));
        }
        Face { icon: Icon::Store, tone: Tone::Calm, caption: text!("rpc-sold", tickets = disk.sold), badge: None }
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    fn sample_requests() -> &'static [&'static str] {
        &["buy"]
    }
}
