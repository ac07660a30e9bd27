//! What a run starts from: the cluster, the seed, the network, the clocks and the script.

use std::collections::BTreeMap;

use quorum_kernel::{Choice, LabProtocol, NodeId, Options, Program};
use serde::{Deserialize, Serialize};

/// Virtual time in microseconds. Points in time count from the start of the run.
pub type Micros = u64;

/// Everything that determines a run, except for manual actions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Scenario {
    /// The protocol's ID.
    pub protocol: String,
    /// The number of servers.
    pub servers: u8,
    /// The number of clients.
    #[serde(default)]
    pub clients: u8,
    /// The ID of a buggy variant, or several joined with `+`. If left out, the correct protocol runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mutant: Option<String>,
    /// Protocol settings that differ from their defaults, by ID. Switches are 0 or 1.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub options: Options,
    /// What the servers run, if a learner wrote them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(skip))]
    pub program: Option<Program>,
    /// The random seed: a whole number, with or without quotes.
    #[serde(with = "decimal")]
    #[cfg_attr(feature = "schema", schemars(with = "String", regex(pattern = "^[0-9]{1,20}$"), extend("type" = ["string", "integer"])))]
    pub seed: u64,
    /// Latency, message loss and duplication.
    #[serde(default)]
    pub network: Network,
    /// Clocks that run fast or slow. All others are exact.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub clocks: BTreeMap<NodeId, ClockRate>,
    /// Faults and requests that happen at given times.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub script: Vec<ScriptedAction>,
}

impl Scenario {
    /// Creates a scenario with the protocol's default cluster.
    pub fn of<P: LabProtocol>(seed: u64) -> Self {
        Self::with::<P>(&P::default_choice(), seed)
    }

    /// Creates a scenario with a given cluster and the default network.
    pub fn with<P: LabProtocol>(choice: &Choice, seed: u64) -> Self {
        Self::with_id(P::ID, choice, seed)
    }

    /// Like [`Scenario::with`], for the protocol with this ID.
    pub fn with_id(protocol: &str, choice: &Choice, seed: u64) -> Self {
        Self {
            protocol: protocol.to_owned(),
            servers: choice.servers,
            clients: choice.clients,
            mutant: choice.mutant.clone(),
            options: choice.options.clone(),
            program: choice.program.clone(),
            seed,
            network: Network::default(),
            clocks: BTreeMap::new(),
            script: Vec::new(),
        }
    }

    /// The part of the scenario that configures the protocol.
    pub fn choice(&self) -> Choice {
        Choice {
            servers: self.servers,
            clients: self.clients,
            mutant: self.mutant.clone(),
            options: self.options.clone(),
            program: self.program.clone(),
        }
    }
}

/// The network between the nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub struct Network {
    /// The settings of all links that aren't listed below.
    pub default: Link,
    /// Links with other settings, by direction: `"n1>n2"`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub links: BTreeMap<String, Link>,
    /// The time at which loss, duplication and jitter stop. If left out, they never do.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub settles_at_us: Option<Micros>,
}

/// One direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub struct Link {
    /// The minimum time a message takes.
    pub latency_us: Micros,
    /// The random extra time, uniform from 0 to this.
    pub jitter_us: Micros,
    /// How many messages in a million are lost.
    pub loss_ppm: u32,
    /// How many messages in a million are duplicated.
    pub duplication_ppm: u32,
}

impl Default for Link {
    /// 10 to 20 ms and no loss, so that people can follow the messages.
    fn default() -> Self {
        Self { latency_us: 10_000, jitter_us: 10_000, loss_ppm: 0, duplication_ppm: 0 }
    }
}

/// How a clock runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct ClockRate {
    /// By how many millionths the clock runs fast, or slow if negative. At least -900,000.
    pub fast_ppm: i32,
}

/// Something that happens by itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Scripted"))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct ScriptedAction {
    /// The time at which it happens.
    pub at_us: Micros,
    /// The action, written as its label: `crash n1`. Skipped if it isn't possible at that time.
    #[serde(rename = "act")]
    pub action: String,
}

/// Stores a number as a decimal string, because JavaScript would round large numbers.
pub mod decimal {
    use serde::{Deserializer, Serializer, de};

    /// Writes the number in quotes.
    pub fn serialize<S: Serializer>(value: &u64, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(value)
    }

    /// Reads the number, with or without quotes.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u64, D::Error> {
        // Binary formats don't say what kind of value comes next.
        if deserializer.is_human_readable() {
            deserializer.deserialize_any(Seed)
        } else {
            deserializer.deserialize_str(Seed)
        }
    }

    struct Seed;

    impl de::Visitor<'_> for Seed {
        type Value = u64;

        fn expecting(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
            f.write_str("a seed: a whole number, 0 or more")
        }

        fn visit_u64<E>(self, seed: u64) -> Result<u64, E> {
            Ok(seed)
        }

        fn visit_str<E: de::Error>(self, text: &str) -> Result<u64, E> {
            text.parse().map_err(|_| E::custom(format!("“{text}” is not a seed: write a whole number")))
        }
    }
}
