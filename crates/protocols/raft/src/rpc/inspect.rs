//! How the lab shows the protocol and searches it, and what lessons can check.

use quorum_common::{client, faults::stalling};
use quorum_kernel::{
    BadChoice, Budget, Choice, Endurance, Fault, Inspect, LabProtocol, LastingFault, Limit, Monitor, Mutant, NodeId,
    NodeRef, ProtocolCondition, Rule, SearchPlan, Setting, Text, World,
    inspect::{Face, Icon, Tone},
    text,
};

use super::{Buy, Config, Disk, Message, Rpc, SERVER, State};

const TIMEOUT: Setting = Setting { id: "timeout", min: 10, max: 1_000, default: 100 };

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, serde::Deserialize, quorum_kernel::Describe)]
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
    const ENGLISH: &'static str = concat!(include_str!("locales/en.ftl"), include_str!("locales/board.en.ftl"));
    const MUTANTS: &'static [Mutant<Config>] = &[
        Mutant::new("forgets-calls", "at-most-once", Self::SEARCH, |config| config.forgets_calls = true),
        Mutant::new("never-retries", "at-most-once", Self::SEARCH, |config| {
            (config.forgets_calls, config.timeout_ms) = (true, None)
        }),
        Mutant::new("forgets-in-crash", "at-most-once", Self::SEARCH, |config| config.forgets_in_crash = true),
        stalling("ignores-repeats", Self::SEARCH, |config| config.ignores_repeats = true),
        stalling("reuses-ids", Self::SEARCH, |config| config.reuses_ids = true),
    ];
    const SETTINGS: &'static [Setting] = &[TIMEOUT];
    /// A call works through a slow network, but through no other fault that lasts.
    const ENDURANCE: Option<Endurance<Self>> = Some(Endurance {
        requests: &["buy"],
        limits: &[Limit { id: "rpc-limit-server", covers: |_, fault| !matches!(fault, LastingFault::Slow(_)) }],
        ..Endurance::NEW
    });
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
        Ok(Config { members: choice.members(), timeout_ms: Some(TIMEOUT.of(&choice.options)?), ..Config::default() })
    }

    fn answers(state: &State) -> Option<u32> {
        Some(state.bought)
    }
}

impl Inspect for Rpc {
    const TEXTS: &'static str = "rpc";
    const RULES: &'static [Rule] = &[
        Rule::new("call", &["reuses-ids"]),
        Rule::new("retry", &["never-retries"]),
        Rule::new("answer", &["forgets-calls", "forgets-in-crash", "ignores-repeats"]),
    ];

    fn face(_: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        if id.is_client() {
            return client::face((state.to_buy > 0).then(|| (Buy.to_string(), SERVER)));
        }
        Face { icon: Icon::Store, tone: Tone::Calm, caption: text!("rpc-sold", tickets = disk.sold), badge: None }
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    fn tag(config: &Config, message: &Message) -> Option<String> {
        let Message::Call { id } = message else { return None };
        (!config.forgets_calls).then(|| format!("#{id}"))
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("sold", "How many tickets the server has sold."),
        ("bought", "How many tickets a running client has received."),
        ("remembered", "The ID of each client's last call that the server remembers."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, _: &str) -> Vec<String> {
        if name == "remembered" {
            return node.disk.replies.values().map(|reply| format!("#{}", reply.id)).collect();
        }
        let tickets = if name == "sold" { Some(node.disk.sold) } else { node.state.map(|state| state.bought) };
        tickets.iter().map(ToString::to_string).collect()
    }

    fn sample_requests() -> &'static [&'static str] {
        &["buy"]
    }
}
