//! How the lab shows Zab and searches it.

pub mod describe;
pub(super) mod picture;
pub mod predicate;
mod state_table;
mod tally;

use quorum_common::machine::{self, Answer, Command};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Mutant, NodeId, NodeRef, Rule, SearchPlan, Setting, Text,
    World,
    inspect::{Face, LaneOwners, LanesInfo, PictureInfo, Slot, StateTable, StrokeKind, Tally, Tone},
    operation::Meaning,
    text,
};

use super::{
    Config, Disk, Note, Predicate, State, Zab, config,
    spec::{mutants, searches},
};

impl LabProtocol for Zab {
    const ID: &'static str = "zab";
    const MUTANTS: &'static [Mutant<Config>] = mutants::MUTANTS;
    const SETTINGS: &'static [Setting] = config::SETTINGS;
    const CASES: &'static [quorum_kernel::CaseTable] = super::cases::TABLES;
    const ENGLISH: &'static str = include_str!("../locales/en.ftl");
    const ENDURANCE: Option<Endurance<Self>> = Some(super::endurance::ENDURANCE);
    const SEARCH: SearchPlan = searches::WITHIN_FAULT_MODEL;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(searches::OUTSIDE_FAULT_MODEL);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Config::correct(choice)
    }

    fn answers(state: &State) -> Option<u32> {
        state.answers()
    }

    fn meaning(_: NodeId, request: &Command, reply: Option<&Answer>) -> Option<Meaning> {
        Some(machine::meaning(request, reply))
    }
}

impl Inspect for Zab {
    const TEXTS: &'static str = "zab";
    const RULES: &'static [Rule] = &[
        Rule::new("look", &["never-repeats-vote"]),
        Rule::new("vote", &["id-first", "ignores-epoch", "compares-promises"]),
        Rule::new("decide", &[]),
        Rule::new("epoch", &["epoch-not-forced", "no-epochs", "no-promise", "epoch-has-id"]),
        Rule::new(
            "promise",
            &["epoch-not-forced", "no-epochs", "no-promise", "epoch-has-id", "counts-repeated-promise"],
        ),
        Rule::new("synchronize", &["skips-synchronization", "merges-slots", "keeps-leftovers", "never-steps-down"]),
        Rule::new("take-over", &["epoch-before-history", "epoch-not-forced", "acks-before-saving"]),
        Rule::new("establish", &["active-too-early"]),
        Rule::new("broadcast", &[]),
        Rule::new("acknowledge", &["delivers-proposals", "acks-unsaved-proposals"]),
        Rule::new("commit", &["commits-alone", "commits-at-timeout"]),
        Rule::new("watch", &["winner-waits-forever", "follower-waits-forever"]),
        Rule::new("client", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(picture::PICTURE);
    const LANES: Option<LanesInfo> = Some(LanesInfo { id: "epochs", who: LaneOwners::Servers });

    fn face(config: &Config, _: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::Server(server) => describe::face(config, server, disk),
            State::Client(client) => client.face(),
        }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        // Only clients count their boots, and they have no epoch.
        (disk.boots == 0).then(|| text!("zab-epoch", epoch = disk.current_epoch))
    }

    fn keeps(disk: &Disk) -> Text {
        let Disk { accepted_epoch: accepted, current_epoch: current, history, boots } = disk;
        match (boots, history.length()) {
            (0, 0) => text!("zab-keeps-epoch", accepted, current),
            (0, _) => text!("zab-keeps-history", last = history.last(), accepted, current),
            _ => text!("zab-keeps-boot-count", boots),
        }
    }

    /// The history. A transaction is final once the server has delivered it.
    fn slots(state: Option<&State>, disk: &Disk) -> Vec<Slot> {
        let delivered = if let Some(State::Server(server)) = state { server.delivered } else { 0 };
        Slot::last_of(disk.history.length(), delivered, |index| Some(disk.history.zxid(index)?.to_string()))
    }

    fn describe_note(note: &Note) -> Text {
        describe::note(note)
    }

    /// The steps on the way to a new primary. The cards show them, and only the result is news.
    fn is_routine(note: &Note) -> bool {
        matches!(
            note,
            Note::Looks { .. }
                | Note::Votes { .. }
                | Note::Elected
                | Note::Follows { .. }
                | Note::Synchronizes { .. }
                | Note::TookOver { .. }
                | Note::Serves { .. }
        )
    }

    fn era(node: NodeId, note: &Note) -> Option<Text> {
        match note {
            Note::Established { epoch } => Some(text!("zab-era", epoch, node)),
            _ => None,
        }
    }

    /// A bar for each phase of a server, and marks for votes, histories taken over or truncated, and servers that stop
    /// leading or following.
    fn draw(note: &Note) -> Vec<StrokeKind> {
        let (begin, mark) = (StrokeKind::begin, StrokeKind::mark);
        vec![match note {
            Note::Looks { .. } => begin(text!("zab-lane-looks"), Tone::Ask),
            Note::Votes { leader } => mark(text!("zab-lane-votes", leader), Tone::Ask),
            Note::Elected => begin(text!("zab-lane-elected"), Tone::Report),
            Note::Follows { leader } => begin(text!("zab-lane-follows", leader), Tone::Calm),
            Note::NewEpoch { epoch } => begin(text!("zab-lane-new-epoch", epoch), Tone::Report),
            Note::Synchronizes { epoch } => begin(text!("zab-lane-synchronizes", epoch), Tone::Report),
            Note::TookOver { epoch } => mark(text!("zab-lane-took-over", epoch), Tone::Grant),
            Note::Established { epoch } => begin(text!("zab-lane-primary", epoch), Tone::Lead),
            Note::Serves { epoch } => begin(text!("zab-lane-serves", epoch), Tone::Grant),
            Note::Truncated { keep } => mark(text!("zab-lane-truncated", keep), Tone::Refuse),
            Note::Abandons { .. } => mark(text!("zab-lane-abandons"), Tone::Refuse),
            Note::Broadcast { .. } | Note::Delivered { .. } => return Vec::new(),
        }]
    }

    fn state_tables(world: &World<Self>) -> Vec<StateTable> {
        vec![state_table::histories(world)]
    }

    fn tallies(world: &World<Self>) -> Vec<Tally> {
        tally::tallies(world)
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[
        ("value KEY", "The key's value in a running server's state machine."),
        ("last-zxid", "The ID of the last transaction on a server's disk."),
        ("current-epoch", "The current epoch on a server's disk."),
    ];

    fn fact(node: &NodeRef<'_, Self>, name: &str, key: &str) -> Vec<String> {
        let Disk { current_epoch, history, .. } = node.disk;
        let server = node.state.and_then(State::server);
        Vec::from_iter(match name {
            "last-zxid" => (history.length() > 0).then(|| history.last().to_string()),
            "current-epoch" => Some(current_epoch.to_string()),
            _ => server.and_then(|server| server.machine.machine().get(key)).as_ref().map(ToString::to_string),
        })
    }

    fn sample_requests() -> &'static [&'static str] {
        machine::SAMPLE_REQUESTS
    }
}
