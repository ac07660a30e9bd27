//! How the lab shows Multi-Paxos and searches it.

use quorum_common::{
    log::Index,
    machine::{self, Answer, Command},
    service::Service,
};
use quorum_kernel::{
    BadChoice, CaseTable, Choice, Endurance, Inspect, LabProtocol, Members, Mutant, NodeId, NodeRef, Rule, SearchPlan,
    Setting, Text, World,
    inspect::{Cell, Face, Icon, PictureInfo, Slot, StateRow, StateTable, Tone},
    operation::Meaning,
    text,
};

use super::{
    Config, Disk, Message, MultiPaxos, Predicate, State,
    slots::{self, Entry, Role, Server},
    spec,
};

const WINDOW: Setting = Setting { id: "window", default: 3, min: 1, max: 9 };
const PREPARE_EACH: Setting = Setting { id: "prepare-each", default: 0, min: 0, max: 1 };
/// How many slots a cell of the board lists.
const SLOTS_SHOWN: usize = 6;

impl LabProtocol for MultiPaxos {
    const ID: &'static str = "multi-paxos";
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::WIPE);
    const DEFAULT_SIZE: Members = Members { servers: 3, clients: 2 };
    const SETTINGS: &'static [Setting] = &[WINDOW, PREPARE_EACH];
    const CASES: &'static [CaseTable] = slots::TABLES;

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Ok(Config {
            members: choice.members(),
            slots: slots::Config {
                window: WINDOW.of(&choice.options)?,
                prepares_each: PREPARE_EACH.of(&choice.options)? == 1,
                cases: slots::Cases::of(&choice.options),
                ..slots::Config::new(choice.servers)
            },
            retry: 200..=400,
        })
    }

    fn answers(state: &State) -> Option<u32> {
        state.answers()
    }

    fn meaning(_: NodeId, request: &Command, reply: Option<&Answer>) -> Option<Meaning> {
        Some(machine::meaning(request, reply))
    }
}

impl Inspect for MultiPaxos {
    const TEXTS: &'static str = "multi-paxos";
    const RULES: &'static [Rule] = &[
        Rule::new("prepare", &["never-prepares", "prepares-if-unsure", "forgets-own-ballot"]),
        Rule::new("promise", &["one-ballot-variable", "reports-one-slot", "hides-chosen"]),
        Rule::new("lead", &["ignores-reports", "needs-all-reports", "counts-old-promises"]),
        Rule::new("request", &[]),
        Rule::new("propose", &[]),
        Rule::new("accept", &["accept-does-not-promise"]),
        Rule::new("refuse", &["renumbers", "renumbers-and-moves"]),
        Rule::new("choose", &[]),
        Rule::new("execute", &["skips-gaps", "keeps-own-vote", "keeps-promised-vote", "forgets-clients"]),
        Rule::new("heartbeat", &["never-resends", "never-catches-up"]),
        Rule::new("restart", &[]),
        Rule::new("client", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);

    fn face(config: &Config, _: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::Server(replica) => Face { badge: Self::badge_down(disk), ..face(&config.slots, &replica.log) },
            State::Client(client) => client.face(),
        }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        disk.log.promised.map(|ballot| text!("multi-paxos-ballot", ballot))
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    fn is_routine(note: &Text) -> bool {
        is_routine(note)
    }

    fn era(node: NodeId, note: &Text) -> Option<Text> {
        (note.id == "multi-paxos-leads").then(|| text!("multi-paxos-era", node))
    }

    /// The slot, because Accepts for several slots can be in flight at once.
    fn tag(_: &Config, message: &Message) -> Option<String> {
        match message {
            Message::Slots(slots::Message::Accept { slot, .. } | slots::Message::Accepted { slot, .. }) => {
                Some(slot.to_string())
            }
            _ => None,
        }
    }

    /// A box is filled if its entry is chosen, and empty if the server has nothing in that slot.
    fn slots(_: Option<&State>, Disk { log: disk, .. }: &Disk) -> Vec<Slot> {
        let mut boxes =
            Slot::last_of(disk.last_used(), 0, |slot| Some(disk.entry_in(slot).map(short).unwrap_or_default()));
        boxes.iter_mut().for_each(|slot| slot.settled = disk.chosen_in(slot.position).is_some());
        boxes
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        let columns = ["promised", "in-order", "after-gap", "accepted"];
        vec![StateTable::new(Self::TEXTS, "slots", &columns, world.servers().map(|node| row(&node)))]
    }

    const FACTS: &'static [(&'static str, &'static str)] =
        &[("value KEY", "The key's value in a running server's store.")];

    fn fact(node: &NodeRef<'_, Self>, _: &str, key: &str) -> Vec<String> {
        let value = node.state.and_then(State::server).and_then(|replica| replica.service().machine().get(key));
        value.iter().map(ToString::to_string).collect()
    }

    fn sample_requests() -> &'static [&'static str] {
        machine::SAMPLE_REQUESTS
    }
}

/// A server's role on the stage.
pub fn face<S: Service>(config: &slots::Config, server: &Server<S>) -> Face {
    let (icon, tone, caption) = match &server.role {
        Role::Follower { leader: Some(leader) } => (Icon::Follower, Tone::Calm, text!("multi-paxos-follows", leader)),
        Role::Follower { leader: None } => (Icon::Follower, Tone::Calm, text!("multi-paxos-no-leader")),
        Role::Candidate(candidate) => {
            let (promises, needed) = (candidate.promises.len(), config.voters().needed());
            (Icon::Candidate, Tone::Ask, text!("multi-paxos-candidate", promises, needed))
        }
        Role::Leader(leader) if server.executed < leader.recovered => {
            (Icon::Leader, Tone::Lead, text!("multi-paxos-recovering"))
        }
        Role::Leader(leader) if leader.lacks_lease => (Icon::Candidate, Tone::Ask, text!("multi-paxos-lacks-lease")),
        Role::Leader(_) => (Icon::Leader, Tone::Lead, text!("multi-paxos-leader")),
    };
    Face { icon, tone, caption, badge: None }
}

pub fn is_routine(note: &Text) -> bool {
    ["multi-paxos-accepts", "multi-paxos-promises"].contains(&note.id.as_str())
}

/// An entry in two characters: the start of the value that it writes, or else a sign.
fn short(entry: &Entry<Command>) -> String {
    match entry.0.as_ref().map(|call| &call.command) {
        None => "–".to_owned(),
        Some(Command::Get { .. }) => "?".to_owned(),
        Some(Command::Delete { .. }) => "×".to_owned(),
        Some(Command::Put { value, .. } | Command::Append { value, .. } | Command::Cas { new: value, .. }) => {
            value.chars().filter(|letter| letter.is_alphanumeric()).take(2).collect()
        }
    }
}

fn row(node: &NodeRef<'_, MultiPaxos>) -> StateRow {
    let disk = &node.disk.log;
    let line = |slot: Index| match disk.chosen_in(slot) {
        Some(entry) => text!("multi-paxos-board-entry", slot, entry = entry.to_string()),
        None => text!("multi-paxos-board-gap", slot),
    };
    let in_order = (1..disk.first_open()).rev().take(SLOTS_SHOWN).collect::<Vec<_>>().into_iter().rev();
    let accepted = disk.accepted.iter().take(SLOTS_SHOWN).map(|(slot, proposal)| {
        text!("multi-paxos-board-proposal", slot, entry = proposal.entry.to_string(), ballot = proposal.ballot)
    });
    StateRow {
        node: node.id,
        cells: vec![
            Cell::plain(MultiPaxos::badge_down(node.disk)),
            Cell::toned(in_order.map(line), Tone::Grant),
            Cell::toned((disk.first_open()..=disk.last_chosen()).take(SLOTS_SHOWN).map(line), Tone::Ask),
            Cell::plain(accepted),
        ],
    }
}
