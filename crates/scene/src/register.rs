//! Lists the protocols that can be opened, with their settings, as plain data.

use std::collections::BTreeMap;

use quorum_kernel::{BadChoice, Choice, LabProtocol, Setting, Text};
use quorum_protocols::{IDS, Visitor, visit};
use quorum_sim::Scenario;

/// A protocol that can be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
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
#[derive(Clone, Debug, PartialEq, Eq)]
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
            network: quorum_sim::Network::default(),
            clocks: BTreeMap::new(),
            script: Vec::new(),
        }
    }
}

struct Describe;

impl Visitor for Describe {
    type Output = ProtocolView;

    fn visit<P: LabProtocol>(self) -> ProtocolView {
        let mutant = |id: &str| (id.to_owned(), Text::new(format!("{}-mutant-{id}", P::ID)));
        let setting = |setting: &Setting| {
            let named = P::NAMED.iter().find(|(id, _)| *id == setting.id);
            SettingView {
                setting: *setting,
                title: Text::new(format!("{}-setting-{}", P::ID, setting.id)),
                values: named.into_iter().flat_map(|(_, names)| *names).map(|name| Text::new(*name)).collect(),
            }
        };
        ProtocolView {
            id: P::ID.to_owned(),
            title: Text::new(P::ID),
            choice: P::default_choice(),
            settings: P::SETTINGS.iter().map(setting).collect(),
            mutants: P::MUTANTS.iter().map(|variant| mutant(variant.id)).collect(),
            tries: (1..=TRIES).map(|nth| Text::new(format!("{}-try-{nth}", P::ID))).collect(),
        }
    }
}

/// All protocols, in the order of the registry.
pub fn protocols() -> Vec<ProtocolView> {
    IDS.iter().filter_map(|id| protocol(id)).collect()
}

/// The protocol with this ID.
pub fn protocol(id: &str) -> Option<ProtocolView> {
    visit(id, Describe)
}

/// Checks a cluster and its settings.
struct Check<'a>(&'a Choice);

impl Visitor for Check<'_> {
    type Output = Result<(), BadChoice>;

    fn visit<P: LabProtocol>(self) -> Self::Output {
        P::configure(self.0).map(|_| ())
    }
}

/// Checks whether a protocol can run with this cluster and these settings. Returns `Ok` if the protocol doesn't exist,
/// because opening it reports that.
///
/// # Errors
/// Returns what is wrong with the choice.
pub fn check_choice(protocol: &str, choice: &Choice) -> Result<(), BadChoice> {
    visit(protocol, Check(choice)).unwrap_or(Ok(()))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::i18n::{english, entries};

    #[test]
    fn every_text_about_a_protocol_is_in_the_catalog() {
        let all: BTreeSet<String> = english().iter().flat_map(|words| entries(words).0).map(|entry| entry.id).collect();
        for view in protocols() {
            let settings = view.settings.iter().flat_map(|view| view.values.iter().chain([&view.title]));
            let mutants = view.mutants.iter().map(|(_, wrong)| wrong);
            let texts = settings.chain(mutants).chain(&view.tries).chain([&view.title]);
            let missing: Vec<&Text> = texts.filter(|text| !all.contains(&text.id)).collect();
            assert!(missing.is_empty(), "{missing:?}");
        }
    }

    #[test]
    fn if_values_have_names_all_of_them_do() {
        let views = protocols();
        let named = || views.iter().flat_map(|view| &view.settings).filter(|view| !view.values.is_empty());
        assert!(named().any(|view| view.setting.id == "placement"));
        for SettingView { setting, values, .. } in named() {
            assert_eq!(values.len(), (setting.min..=setting.max).count(), "{}", setting.id);
        }
    }
}
