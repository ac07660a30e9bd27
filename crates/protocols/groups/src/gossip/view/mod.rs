//! How the lab shows the protocol and searches it.

mod charts;
mod predicate;
mod scaling;

use quorum_common::client;
use quorum_kernel::{
    Arg, BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, Rule, SearchPlan,
    Setting, Text, World,
    inspect::{Cell, Chart, ChartInfo, Face, Icon, StateRow, StateTable, Tone},
    text,
};

use super::{
    Config, Disk, Gossip, Health, Measurements, Note, Request, State, config,
    spec::{mutants, searches},
    state::Member,
};
use predicate::Predicate;

impl LabProtocol for Gossip {
    const ID: &'static str = "gossip";
    const SERVERS: core::ops::RangeInclusive<u8> = 2..=9;
    const DEFAULT_SIZE: Members = Members { servers: 5, clients: 1 };
    const SETTINGS: &'static [Setting] = config::SETTINGS;
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] =
        &[&[("indirect", 0), ("suspicion", 0)], &[("indirect", 1), ("suspicion", 1)], &[("suspicion", 0)]];
    const ENGLISH: &'static str = include_str!("../locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = mutants::MUTANTS;
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::WITHIN_FAULT_MODEL;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::OUTSIDE_FAULT_MODEL);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::of(choice)
    }

    fn answers(state: &State) -> Option<u32> {
        match state {
            State::Client(client) => Some(client.answered),
            State::Member(_) => None,
        }
    }

    fn chart(world: &World<Self>, monitor: &Monitor<Self>, id: &str) -> Chart {
        charts::chart(world.config(), Measurements::of(monitor), id)
    }
}

impl Inspect for Gossip {
    const TEXTS: &'static str = "gossip";
    const RULES: &'static [Rule] = &[
        Rule::new("probe", &["never-pings-dead"]),
        Rule::new("answer", &[]),
        Rule::new("indirect", &[]),
        Rule::new("help", &[]),
        Rule::new("suspect", &["blames-new-incarnation"]),
        Rule::new("confirm", &["keeps-timer"]),
        Rule::new("spread", &[]),
        Rule::new("hear", &["last-news-wins"]),
        Rule::new("refute", &["clears-suspects"]),
        Rule::new("start", &[]),
        Rule::new("client", &[]),
    ];
    const CHARTS: &'static [ChartInfo] = charts::CHARTS;

    fn face(_: &Config, _: NodeId, state: &State, disk: &Disk) -> Face {
        let member = match state {
            State::Member(member) => member,
            State::Client(asking) => {
                return client::face((asking.waiting > 0).then(|| (Request::Members.to_string(), asking.server)));
            }
        };
        let listed = |health| member.listed_as(health).collect::<Vec<_>>();
        let (tone, caption) = match (&listed(Health::Suspected)[..], &listed(Health::Dead)[..]) {
            ([], []) => (Tone::Calm, text!("gossip-face-all-alive")),
            ([member], []) => (Tone::Ask, text!("gossip-face-suspects", member)),
            (suspects, []) => (Tone::Ask, text!("gossip-face-suspects-many", count = suspects.len())),
            ([], [member]) => (Tone::Refuse, text!("gossip-face-dead", member)),
            ([], dead) => (Tone::Refuse, text!("gossip-face-dead-many", count = dead.len())),
            (suspects, dead) => (Tone::Refuse, text!("gossip-face-both", suspects = suspects.len(), dead = dead.len())),
        };
        Face { icon: Icon::Follower, tone, caption, badge: Self::badge_down(disk) }
    }

    /// The first incarnation has no badge, so that a new one stands out.
    fn badge_down(disk: &Disk) -> Option<Text> {
        (disk.incarnation > 1).then(|| text!("gossip-badge", incarnation = disk.incarnation))
    }

    fn keeps(disk: &Disk) -> Text {
        match disk.incarnation {
            0 => Text::new("keeps-nothing"),
            incarnation => text!("gossip-keeps", incarnation),
        }
    }

    fn describe_note(note: &Note) -> Text {
        note.text()
    }

    fn is_routine(note: &Note) -> bool {
        note.is_routine()
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let rows = world.servers().map(|node| {
            let cell = |(health, tone)| cell(node.state.and_then(State::member), health, tone);
            let columns = [(Health::Alive, Tone::Grant), (Health::Suspected, Tone::Ask), (Health::Dead, Tone::Refuse)];
            StateRow { node: node.id, cells: columns.map(cell).into() }
        });
        vec![StateTable::new(Self::TEXTS, "lists", &["alive", "suspected", "dead"], rows)]
    }

    fn sample_requests() -> &'static [&'static str] {
        &["members"]
    }
}

/// The members that a server lists with this health. A server that's down has no list.
fn cell(state: Option<&Member>, health: Health, tone: Tone) -> Cell {
    let entries = state.into_iter().flat_map(|state| &state.list).filter(|(_, belief)| belief.health == health);
    let names = entries.map(|(member, belief)| match belief.incarnation {
        1 => Arg::from(*member),
        incarnation => text!("gossip-board-entry", member, incarnation).into(),
    });
    let members: Vec<Arg> = names.collect();
    if members.is_empty() { Cell::plain([]) } else { Cell::toned([text!("gossip-board-members", members)], tone) }
}
