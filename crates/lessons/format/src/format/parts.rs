//! The parts that many kinds of steps use: changes to the cluster, conditions and moves.

use std::collections::BTreeMap;

use quorum_sim::{Network, Scenario, as_json};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

/// How the cluster differs in one step. Fields you leave out stay as in the lesson's scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub struct Cluster {
    /// The number of servers.
    pub servers: Option<u8>,
    /// The number of clients.
    pub clients: Option<u8>,
    /// The ID of a buggy variant, several joined with `+`, or `null` for the correct protocol.
    #[serde(deserialize_with = "nullable")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>"))]
    pub mutant: Option<Option<String>>,
    /// Protocol settings that differ in this step, by ID. Switches are 0 or 1.
    pub options: BTreeMap<String, u32>,
    /// The random seed: a whole number, with or without quotes.
    #[serde(deserialize_with = "seed")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>", regex(pattern = "^[0-9]{1,20}$"), extend("type" = ["string", "integer"])))]
    pub seed: Option<u64>,
    /// Latency, message loss and duplication.
    #[serde(with = "as_json::if_binary")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<Network>"))]
    pub network: Option<Network>,
}

/// Reads a field that is present. Its value can be `null`, which is different from a missing field.
fn nullable<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Option<String>>, D::Error> {
    if deserializer.is_human_readable() {
        Option::deserialize(deserializer).map(Some)
    } else {
        Option::deserialize(deserializer)
    }
}

fn seed<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<u64>, D::Error> {
    if deserializer.is_human_readable() {
        quorum_sim::decimal::deserialize(deserializer).map(Some)
    } else {
        Option::deserialize(deserializer)
    }
}

impl Cluster {
    /// Applies the changes to the lesson's own scenario.
    pub fn of(&self, lesson: &Scenario) -> Scenario {
        let mut scenario = lesson.clone();
        scenario.servers = self.servers.unwrap_or(scenario.servers);
        scenario.clients = self.clients.unwrap_or(scenario.clients);
        scenario.mutant = self.mutant.clone().unwrap_or(scenario.mutant);
        scenario.options.extend(self.options.clone());
        scenario.seed = self.seed.unwrap_or(scenario.seed);
        scenario.network = self.network.clone().unwrap_or(scenario.network);
        scenario
    }
}

/// A condition with an ID. A hint's text is below `#### Hint (id)`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Hint {
    /// Its ID.
    pub id: String,
    /// The condition. Once it has been true, a hint stays until the step is restarted.
    pub when: Statement,
}

/// A condition on the cluster, using the predicates of the lesson's protocol: `{"leader": {}}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Statement(#[serde(with = "as_json::if_binary")] pub Value);

/// One move of a script.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Move {
    /// Performs an action, written as its label: `crash n1`.
    Act(String),
    /// Lets this many milliseconds of virtual time pass, up to a minute.
    RunForMs(u64),
    /// The same in microseconds.
    RunForUs(u64),
    /// Lets this many events happen.
    RunEvents(u32),
    /// Lets the run continue until a condition is true, for up to a minute of virtual time.
    RunUntil(Statement),
    /// Lets the run continue until a message is in the middle of its way: `Vote`, `n1>* Vote` or `n1>n2 Vote#3`.
    RunTo(String),
}
