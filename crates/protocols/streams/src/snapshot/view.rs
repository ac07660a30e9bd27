//! How the lab configures and shows the banks, and what lessons can check.

use core::ops::RangeInclusive;

use quorum_common::view::{face, member};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef, ProtocolCondition,
    Rule, SearchPlan, Text, World,
    inspect::{Face, Icon, Tone},
    text,
};
use serde::Deserialize;

use super::{Bank, COLLECTOR, Config, Message, Note, Snapshot, spec};

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// Every bank has recorded a balance, and they add up to at least this many coins.
    PhotosAtLeast(u32),
    /// This bank has recorded a balance.
    HasPhoto(NodeId),
    /// The last finished snapshot has exactly this many coins.
    Counted(u32),
    /// At least this many snapshots have finished.
    Finished(u32),
    /// A running bank has exactly this many coins.
    Balance { bank: NodeId, coins: u32 },
}

impl ProtocolCondition<Snapshot> for Predicate {
    fn holds(&self, world: &World<Snapshot>, _: &Monitor<Snapshot>) -> bool {
        let at = |id| member(world, id)?.state;
        let finished = at(COLLECTOR).and_then(|bank| bank.finished);
        match *self {
            Predicate::PhotosAtLeast(coins) => {
                world.nodes().map(|node| node.state?.photo).sum::<Option<u32>>() >= Some(coins)
            }
            Predicate::HasPhoto(id) => at(id).is_some_and(|bank| bank.photo.is_some()),
            Predicate::Counted(expected) => finished.is_some_and(|(_, coins)| coins == expected),
            Predicate::Finished(count) => finished.is_some_and(|(number, _)| number >= count),
            Predicate::Balance { bank, coins } => at(bank).is_some_and(|bank| bank.balance == coins),
        }
    }
}

impl LabProtocol for Snapshot {
    const ID: &'static str = "snapshot";
    const SERVERS: RangeInclusive<u8> = 0..=0;
    const CLIENTS: RangeInclusive<u8> = 2..=6;
    const DEFAULT_SIZE: Members = Members { servers: 0, clients: 3 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const ENDURANCE: Option<Endurance<Self>> = Some(spec::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::DROP);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        let members = Members { servers: 0, clients: choice.clients };
        Ok(Config { members, records_channels: true, stops_at_marker: true, sends_markers_at_once: true })
    }

    fn answers(bank: &Bank) -> Option<u32> {
        Some(bank.answers)
    }
}

impl Inspect for Snapshot {
    const TEXTS: &'static str = "snapshot";
    const RULES: &'static [Rule] = &[
        Rule::new("pay", &[]),
        Rule::new("start", &[]),
        Rule::new("record", &["late-markers"]),
        Rule::new("channel", &["ignores-channels"]),
        Rule::new("marker", &["records-after-marker"]),
        Rule::new("report", &[]),
        Rule::new("collect", &[]),
        Rule::new("photo", &[]),
    ];

    fn face(_: &Config, _: NodeId, bank: &Bank, (): &()) -> Face {
        let (coins, markers) = (bank.balance, bank.recordings.values().map(|it| it.open.len()).sum::<usize>());
        let face = match markers {
            0 => face(Icon::Store, Tone::Calm, text!("snapshot-has", coins)),
            _ => face(Icon::Candidate, Tone::Ask, text!("snapshot-waits", coins, markers)),
        };
        Face { badge: bank.photo.map(|balance| text!("snapshot-badge", balance)), ..face }
    }

    fn tag(_: &Config, message: &Message) -> Option<String> {
        Some(match message {
            Message::Transfer { coins, .. } | Message::Report { coins, .. } => coins.to_string(),
            Message::Marker { number } => format!("#{number}"),
        })
    }

    fn cut(note: &Note) -> Option<u32> {
        if let Note::Recorded { number, .. } = note { Some(*number) } else { None }
    }

    fn describe_note(note: &Note) -> Text {
        match *note {
            Note::Recorded { number, balance } => text!("snapshot-records", number, balance),
            Note::Channel { from, coins, .. } => text!("snapshot-closes-channel", from, coins),
            Note::Finished { number, coins } => text!("snapshot-is-finished", number, coins),
            Note::Text(ref text) => text.clone(),
        }
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("balance", "A running bank's coins."),
        ("photo", "The balance that it has last recorded."),
        ("counted", "On c1: the coins in the last finished snapshot."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, _: &str) -> Vec<String> {
        let coins = node.state.and_then(|bank| match name {
            "balance" => Some(bank.balance),
            "photo" => bank.photo,
            _ => bank.finished.map(|(_, coins)| coins),
        });
        coins.iter().map(u32::to_string).collect()
    }

    fn sample_requests() -> &'static [&'static str] {
        &["snapshot", "pay c1 2", "pay c2 3", "pay c3 1", "photo"]
    }
}
