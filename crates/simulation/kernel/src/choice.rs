//! The cluster that people choose: its size and settings, and why a choice can be invalid.

use std::collections::BTreeMap;

use quorum_derive::Display;
use serde::{Deserialize, Serialize};

use crate::{Arg, Program, Text};

/// The cluster that people choose to open.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// How many servers.
    pub servers: u8,
    /// How many clients.
    pub clients: u8,
    /// The mutant's ID, or `None` for the correct protocol. Several are joined with `+`.
    pub mutant: Option<String>,
    /// The settings that differ from the protocol's defaults.
    pub options: Options,
    /// What the servers run, if a learner wrote them.
    pub program: Option<Program>,
}

impl Choice {
    /// Its servers and clients.
    pub fn members(&self) -> crate::Members {
        crate::Members { servers: self.servers, clients: self.clients }
    }
}

/// The IDs in a text such as `no-expiry+deletes-anyones`, which names several buggy variants or properties.
pub fn joined_ids(text: Option<&str>) -> impl Iterator<Item = &str> {
    text.into_iter().flat_map(|text| text.split('+'))
}

/// The settings that someone chose, by ID. All others have their default values.
pub type Options = BTreeMap<String, u32>;

/// One setting. A switch is a number from 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Setting {
    /// Its ID, such as `fencing`.
    pub id: &'static str,
    /// Its default value.
    pub default: u32,
    /// The lowest value allowed.
    pub min: u32,
    /// The highest value allowed.
    pub max: u32,
}

impl Setting {
    /// Creates a switch.
    pub const fn switch(id: &'static str, on: bool) -> Self {
        Self { id, default: on as u32, min: 0, max: 1 }
    }

    /// Whether this is a switch.
    pub fn is_switch(&self) -> bool {
        (self.min, self.max) == (0, 1)
    }

    /// Its value in these options, or its default value.
    ///
    /// # Errors
    /// If the value is out of range.
    pub fn of(&self, options: &Options) -> Result<u32, BadChoice> {
        let value = options.get(self.id).copied().unwrap_or(self.default);
        let Setting { id, min, max, .. } = *self;
        if (min..=max).contains(&value) { Ok(value) } else { Err(BadChoice::Range { id, min, max }) }
    }

    /// Checks that the options only name these settings, and that each value is in range.
    ///
    /// # Errors
    /// The first problem.
    pub fn check(settings: &[Self], options: &Options) -> Result<(), BadChoice> {
        let known = || settings.iter().map(|setting| setting.id).collect();
        if let Some(id) = options.keys().find(|id| settings.iter().all(|setting| setting.id != id.as_str())) {
            return Err(BadChoice::Setting { id: id.clone(), known: known() });
        }
        settings.iter().try_for_each(|setting| setting.of(options).map(|_| ()))
    }
}

/// Why a [`Choice`] isn't a valid cluster.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
#[display("{}", self.text())]
pub enum BadChoice {
    /// Too few or too many servers.
    Servers {
        /// The smallest number allowed.
        min: u8,
        /// The largest number allowed.
        max: u8,
    },
    /// Too few or too many clients.
    Clients {
        /// The smallest number allowed.
        min: u8,
        /// The largest number allowed.
        max: u8,
    },
    /// No mutant has this ID.
    Mutant {
        /// The unknown ID.
        id: String,
        /// The IDs that exist.
        known: Vec<&'static str>,
    },
    /// No setting has this ID.
    Setting {
        /// The unknown ID.
        id: String,
        /// The IDs that exist.
        known: Vec<&'static str>,
    },
    /// The protocol doesn't run programs.
    Program,
    /// A setting is too low or too high.
    Range {
        /// The setting's ID.
        id: &'static str,
        /// The lowest value allowed.
        min: u32,
        /// The highest value allowed.
        max: u32,
    },
}

impl BadChoice {
    /// What is wrong, as text for people.
    pub fn text(&self) -> Text {
        match self {
            BadChoice::Servers { min, max } => Text::new("choice-servers").with("min", *min).with("max", *max),
            BadChoice::Clients { min, max } => Text::new("choice-clients").with("min", *min).with("max", *max),
            BadChoice::Mutant { id, known } => unknown("choice-mutant", id, known),
            BadChoice::Setting { id, known } => unknown("choice-setting", id, known),
            BadChoice::Program => Text::new("choice-program"),
            BadChoice::Range { id, min, max } => {
                Text::new("choice-range").with("id", *id).with("min", *min).with("max", *max)
            }
        }
    }
}

fn unknown(text: &str, id: &str, known: &[&'static str]) -> Text {
    let text = Text::new(text).with("id", id.chars().take(60).collect::<String>());
    text.with("known", known.iter().copied().collect::<Arg>())
}

impl core::error::Error for BadChoice {}

#[cfg(test)]
mod tests {
    use super::*;

    const SETTINGS: &[Setting] =
        &[Setting::switch("fencing", true), Setting { id: "ttl", default: 100, min: 2, max: 500 }];

    fn check(options: &[(&str, u32)]) -> Result<(), BadChoice> {
        Setting::check(SETTINGS, &options.iter().map(|(id, value)| ((*id).to_owned(), *value)).collect())
    }

    #[test]
    fn a_missing_setting_has_its_default_value() {
        assert_eq!((SETTINGS[0].of(&Options::new()), SETTINGS[1].of(&Options::new())), (Ok(1), Ok(100)));
        assert!(SETTINGS[0].is_switch() && !SETTINGS[1].is_switch());
        assert_eq!(SETTINGS[1].of(&Options::from([("ttl".to_owned(), 7)])), Ok(7));
    }

    #[test]
    fn an_unknown_name_and_a_value_out_of_range_are_rejected() {
        assert_eq!(check(&[("fencing", 0), ("ttl", 500)]), Ok(()));
        assert_eq!(check(&[("ttl", 1)]), Err(BadChoice::Range { id: "ttl", min: 2, max: 500 }));
        let unknown = BadChoice::Setting { id: "fence".to_owned(), known: vec!["fencing", "ttl"] };
        assert_eq!(check(&[("fence", 1)]), Err(unknown));
    }
}
