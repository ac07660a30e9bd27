//! What the page knows about a protocol before its engine is loaded, as plain data.

use std::{collections::BTreeMap, ops::RangeInclusive};

use quorum_kernel::{Choice, Family, LabProtocol, Setting, Text, Visitor};
use serde::{Deserialize, Serialize};

use crate::{Network, Scenario};

/// A family's `protocols.json`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct FamilyListing {
    /// The IDs of its protocols that have a board.
    pub boards: Vec<String>,
    /// Its protocols, in order.
    pub protocols: Vec<Listing>,
    /// The English messages that they name, in Fluent syntax. The rest comes with the family's engine.
    pub english: Vec<String>,
}

/// One protocol of a [`FamilyListing`].
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Listing {
    /// What the sandbox offers.
    pub view: ProtocolView,
    /// How many servers people can choose.
    pub servers: RangeInclusive<u8>,
    /// How many clients people can choose.
    pub clients: RangeInclusive<u8>,
    /// The names of its messages.
    pub legend: Vec<Text>,
}

/// A protocol that can be opened.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct ProtocolView {
    /// The protocol's ID: `raft`.
    pub id: String,
    /// The protocol's name.
    pub title: Text,
    /// Its default cluster and settings.
    pub choice: Choice,
    /// The settings that can be changed.
    pub settings: Vec<SettingView>,
    /// The ID and the description of each buggy variant.
    pub mutants: Vec<(String, Text)>,
    /// Suggestions for what to try with this protocol.
    pub tries: Vec<Text>,
}

/// A setting of a protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct SettingView {
    /// Its ID, limits and default value.
    pub setting: Setting,
    /// The setting's name.
    pub title: Text,
    /// The names of its values, starting with the smallest value. Empty if the values are ordinary numbers.
    pub values: Vec<Text>,
}

/// The number of suggestions for each protocol. Their IDs are `raft-try-1` and so on.
const TRIES: u32 = 3;

impl ProtocolView {
    /// The scenario of the default cluster and network, with this seed.
    pub fn scenario(&self, seed: u64) -> Scenario {
        Scenario {
            protocol: self.id.clone(),
            servers: self.choice.servers,
            clients: self.choice.clients,
            mutant: self.choice.mutant.clone(),
            options: self.choice.options.clone(),
            program: None,
            seed,
            network: Network::default(),
            clocks: BTreeMap::new(),
            script: Vec::new(),
        }
    }
}

struct Describe;

impl Visitor for Describe {
    type Output = Listing;

    fn visit<P: LabProtocol>(self) -> Listing {
        let mutant = |id: &str| (id.to_owned(), Text::new(format!("{}-mutant-{id}", P::ID)));
        let setting = |setting: &Setting| {
            let named = P::NAMED.iter().find(|(id, _)| *id == setting.id);
            SettingView {
                setting: *setting,
                title: Text::new(format!("{}-setting-{}", P::ID, setting.id)),
                values: named.into_iter().flat_map(|(_, names)| *names).map(|name| Text::new(*name)).collect(),
            }
        };
        let view = ProtocolView {
            id: P::ID.to_owned(),
            title: Text::new(P::ID),
            choice: P::default_choice(),
            settings: P::SETTINGS.iter().map(setting).collect(),
            mutants: P::MUTANTS.iter().map(|variant| mutant(variant.id)).collect(),
            tries: (1..=TRIES).map(|nth| Text::new(format!("{}-try-{nth}", P::ID))).collect(),
        };
        let legend = P::legend().into_iter().map(|(_, name)| name).collect();
        Listing { view, servers: P::SERVERS, clients: P::CLIENTS, legend }
    }
}

impl Listing {
    /// Describes the family's protocol with this ID.
    pub fn of<F: Family>(id: &str) -> Option<Self> {
        F::visit(id, Describe)
    }

    /// All texts that it names.
    pub fn texts(&self) -> impl Iterator<Item = &Text> {
        let ProtocolView { title, settings, mutants, tries, .. } = &self.view;
        let settings = settings.iter().flat_map(|view| [&view.title].into_iter().chain(&view.values));
        [title].into_iter().chain(settings).chain(mutants.iter().map(|(_, bug)| bug)).chain(tries).chain(&self.legend)
    }
}
