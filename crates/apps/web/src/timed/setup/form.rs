//! The contents of the sandbox's form: reads them into a scenario, or says what's wrong. Doesn't depend on the browser.

use std::collections::BTreeMap;

use quorum_kernel::{CompactCollect, Options, Setting, Text};
use quorum_protocol_list::listing;
use quorum_scene::{Link, Network, Scenario};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// The number of servers.
    Servers,
    /// The number of clients.
    Clients,
    /// The shortest latency of a message, in milliseconds.
    Latency,
    /// The longest random addition to the latency, in milliseconds.
    Jitter,
    /// The percentage of messages that are lost.
    Loss,
    /// The percentage of messages that are duplicated.
    Duplication,
    /// The seed for all random draws.
    Seed,
}

impl Field {
    /// All fields, in the order of the form.
    pub const ALL: [Self; 7] =
        [Self::Servers, Self::Clients, Self::Latency, Self::Jitter, Self::Loss, Self::Duplication, Self::Seed];
}

/// The contents of the form as typed, valid or not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Form {
    /// The protocol's ID.
    pub protocol: String,
    /// The ID of the buggy variant. `None` for the correct protocol.
    pub mutant: Option<String>,
    typed: [String; Field::ALL.len()],
    /// The text for each of the protocol's own settings, by ID. Missing settings have their default value.
    settings: BTreeMap<String, String>,
}

/// The longest latency or jitter that the form accepts, in milliseconds.
const SPAN_MS_MAX: f64 = 60_000.0;
/// The longest number that the form accepts, in characters.
const TYPED_MAX: usize = 24;

impl Form {
    /// The form that describes this scenario.
    pub fn of(scenario: &Scenario) -> Self {
        let mut form = Self {
            protocol: scenario.protocol.clone(),
            mutant: scenario.mutant.clone(),
            typed: <[String; Field::ALL.len()]>::default(),
            settings: scenario.options.iter().map(|(id, value)| (id.clone(), value.to_string())).compact_collect(),
        };
        form.set(Field::Servers, scenario.servers.to_string());
        form.set(Field::Clients, scenario.clients.to_string());
        form.set(Field::Seed, scenario.seed.to_string());
        form.set_link(scenario.network.default);
        form
    }

    /// Whether the form still describes `scenario`, which means that nobody has changed anything in it.
    pub fn matches(&self, scenario: &Scenario) -> bool {
        let asked = |asked: Scenario| Self::of(&asked) == Self::of(scenario);
        *self == Self::of(scenario) || self.scenario().is_ok_and(asked)
    }

    /// The text in a field.
    pub fn get(&self, field: Field) -> &str {
        &self.typed[field as usize]
    }

    /// Changes the text in a field.
    pub fn set(&mut self, field: Field, typed: String) {
        self.typed[field as usize] = typed;
    }

    /// The text for one of the protocol's settings.
    pub fn setting(&self, setting: &Setting) -> String {
        self.settings.get(setting.id).cloned().unwrap_or_else(|| setting.default.to_string())
    }

    /// Changes the text for one of the protocol's settings.
    pub fn set_setting(&mut self, id: &str, typed: String) {
        self.settings.insert(id.to_owned(), typed);
    }

    /// What's wrong with a setting and how to fix it. `None` if it's valid.
    pub fn setting_error(&self, setting: &Setting) -> Option<Text> {
        let typed =
            self.setting(setting).trim().parse().ok().filter(|value| (setting.min..=setting.max).contains(value));
        typed.is_none().then(|| Text::new("form-setting").with("min", setting.min).with("max", setting.max))
    }

    /// Fills in the network fields.
    pub fn set_link(&mut self, link: Link) {
        self.set(Field::Latency, thousandths(link.latency_us));
        self.set(Field::Jitter, thousandths(link.jitter_us));
        self.set(Field::Loss, thousandths(u64::from(link.loss_ppm) / 10));
        self.set(Field::Duplication, thousandths(u64::from(link.duplication_ppm) / 10));
    }

    /// The network that the form describes. `None` if one of its fields is invalid.
    pub fn link(&self) -> Option<Link> {
        Some(Link {
            latency_us: self.span(Field::Latency)?,
            jitter_us: self.span(Field::Jitter)?,
            loss_ppm: self.share_ppm(Field::Loss)?,
            duplication_ppm: self.share_ppm(Field::Duplication)?,
        })
    }

    /// What's wrong with a field and how to fix it. `None` if it's valid.
    pub fn error(&self, field: Field) -> Option<Text> {
        match field {
            Field::Servers | Field::Clients => {
                let Some(count) = self.count(field) else { return Some(Text::new("form-count")) };
                let (id, allowed) = match field {
                    Field::Servers => ("form-servers", listing(&self.protocol)?.servers),
                    _ => ("form-clients", listing(&self.protocol)?.clients),
                };
                let (min, max) = (u32::from(*allowed.start()), u32::from(*allowed.end()));
                (!allowed.contains(&count)).then(|| Text::new(id).with("min", min).with("max", max))
            }
            Field::Latency | Field::Jitter => self.span(field).is_none().then(|| Text::new("form-span")),
            Field::Loss | Field::Duplication => self.share_ppm(field).is_none().then(|| Text::new("form-share")),
            Field::Seed => self.seed().is_none().then(|| Text::new("seed-wrong")),
        }
    }

    /// The scenario that the form describes.
    ///
    /// # Errors
    /// Returns the first invalid field.
    pub fn scenario(&self) -> Result<Scenario, Field> {
        if let Some(field) = Field::ALL.into_iter().find(|field| self.error(*field).is_some()) {
            return Err(field);
        }
        Ok(Scenario {
            program: None,
            protocol: self.protocol.clone(),
            servers: self.count(Field::Servers).ok_or(Field::Servers)?,
            clients: self.count(Field::Clients).ok_or(Field::Clients)?,
            mutant: self.mutant.clone(),
            options: self.options(),
            seed: self.seed().ok_or(Field::Seed)?,
            network: Network { default: self.link().ok_or(Field::Latency)?, ..Network::default() },
            clocks: Default::default(),
            script: Vec::new(),
        })
    }

    /// The protocol's settings, without those that aren't numbers.
    fn options(&self) -> Options {
        let read = |(id, typed): (&String, &String)| Some((id.clone(), typed.trim().parse().ok()?));
        self.settings.iter().filter_map(read).compact_collect()
    }

    fn count(&self, field: Field) -> Option<u8> {
        // No protocol accepts more than 255 nodes. Capping larger numbers lets the protocol's own limits produce the
        // error message.
        self.get(field).trim().parse::<u64>().ok().map(|count| count.min(u64::from(u8::MAX)) as u8)
    }

    fn seed(&self) -> Option<u64> {
        self.get(Field::Seed).trim().parse().ok()
    }

    fn span(&self, field: Field) -> Option<u64> {
        number(self.get(field)).filter(|ms| (0.0..=SPAN_MS_MAX).contains(ms)).map(|ms| (ms * 1e3).round() as u64)
    }

    fn share_ppm(&self, field: Field) -> Option<u32> {
        let percent = number(self.get(field)).filter(|percent| (0.0..=100.0).contains(percent))?;
        Some((percent * 1e4).round() as u32)
    }
}

/// Reads a number with a decimal point or a decimal comma.
fn number(typed: &str) -> Option<f64> {
    let typed = typed.trim();
    let plain = |c: char| c.is_ascii_digit() || c == '.' || c == ',';
    if typed.len() > TYPED_MAX || !typed.chars().all(plain) {
        return None;
    }
    typed.replace(',', ".").parse().ok()
}

/// Writes 12,500 as “12.5”.
fn thousandths(n: u64) -> String {
    let written = format!("{}.{:03}", n / 1000, n % 1000);
    written.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// The predefined networks, with the IDs of their names.
pub const PRESETS: [(&str, Link); 3] = [
    ("network-calm", Link { latency_us: 10_000, jitter_us: 10_000, loss_ppm: 0, duplication_ppm: 0 }),
    ("network-lossy", Link { latency_us: 10_000, jitter_us: 20_000, loss_ppm: 100_000, duplication_ppm: 50_000 }),
    ("network-slow", Link { latency_us: 40_000, jitter_us: 40_000, loss_ppm: 0, duplication_ppm: 0 }),
];

#[cfg(test)]
mod tests {
    use super::*;

    fn form() -> Form {
        Form::of(&super::super::default_scenario(None))
    }

    fn with(field: Field, typed: &str) -> Form {
        let mut form = form();
        form.set(field, typed.to_owned());
        form
    }

    #[test]
    fn a_form_returns_the_scenario_it_was_made_from() {
        for (_, link) in PRESETS {
            let scenario = Scenario {
                network: Network { default: link, ..Network::default() },
                ..form().scenario().expect("the form is valid")
            };
            assert_eq!(Form::of(&scenario).scenario(), Ok(scenario));
        }
    }

    #[test]
    fn a_form_matches_its_scenario_until_it_is_edited() {
        let scenario = form().scenario().expect("the form is valid");
        assert!(form().matches(&scenario));
        assert!(with(Field::Latency, "10.0").matches(&scenario), "the same value in a different notation");
        assert!(!with(Field::Servers, "3").matches(&scenario));
        assert!(!with(Field::Servers, "").matches(&scenario), "an incomplete value counts as an edit");
        let mut wrong = form();
        wrong.mutant = Some("forgets-vote".to_owned());
        assert!(!wrong.matches(&scenario));
    }

    #[test]
    fn numbers_are_read_as_people_write_them() {
        assert_eq!(with(Field::Latency, " 12.5 ").link().expect("the form is valid").latency_us, 12_500);
        assert_eq!(with(Field::Loss, "2,5").link().expect("the form is valid").loss_ppm, 25_000);
        assert_eq!(with(Field::Seed, " 18446744073709551615 ").scenario().expect("the form is valid").seed, u64::MAX);
    }

    #[test]
    fn each_error_belongs_to_its_field() {
        let cases = [
            (Field::Servers, "0", "form-servers"),
            (Field::Servers, "300", "form-servers"),
            (Field::Servers, "three", "form-count"),
            (Field::Clients, "99", "form-clients"),
            (Field::Clients, "-1", "form-count"),
            (Field::Latency, "", "form-span"),
            (Field::Jitter, "60001", "form-span"),
            (Field::Jitter, "1e3", "form-span"),
            (Field::Loss, "101", "form-share"),
            (Field::Duplication, "1.2.3", "form-share"),
            (Field::Seed, "18446744073709551616", "seed-wrong"),
        ];
        for (field, typed, id) in cases {
            let form = with(field, typed);
            assert_eq!(form.scenario(), Err(field), "{typed}");
            assert_eq!(form.error(field).expect("the field has an error").id, id, "{field:?} {typed}");
            let wrong = Vec::from_iter(Field::ALL.into_iter().filter(|other| form.error(*other).is_some()));
            assert_eq!(wrong, [field], "{typed}");
        }
    }
}
