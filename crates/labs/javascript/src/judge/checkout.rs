//! The tests that only an order service gets. Each plays a few orders without faults, and then again with a fault at each
//! event of that run. So they need to know nothing about the design.

mod fault;
mod play;
mod shorten;

use std::collections::{BTreeSet, VecDeque};

use quorum_kernel::{Choice, Text};
use quorum_sim::Recording;

use fault::{Fault, FaultKind};
use play::{Complaint, Play};

/// The most runs of a test. Only a design with very many messages gets there.
const RUNS_MAX: usize = 30_000;
/// How many more runs are varied after one has failed, in case a shorter one fails too.
const RUNS_AFTER_FAILURE: usize = 24;
/// At how many events of a run the next fault is tried: if it's the first, and if it's the second.
const POINTS_MAX: [usize; 2] = [80, 40];

/// The orders of one run: each has a client's number and an item.
type Story = &'static [(u8, &'static str)];

/// The runs of one test.
#[derive(Clone, Copy)]
pub struct Runs {
    stories: &'static [&'static [Story]],
    /// How often each story is played, with other delays.
    seeds: u64,
    /// The kinds of a run's first fault, and those of its second one.
    faults: &'static [&'static [FaultKind]],
}

const SOLD: &[Story] = &[&[(1, "book")], &[(1, "book"), (1, "book")], &[(1, "book"), (2, "book")]];
const UNDONE: &[Story] = &[&[(1, "yacht")], &[(1, "ticket")], &[(1, "piano")]];
/// An order that's undone while another one is under way, or for two reasons.
const MIXED: &[Story] = &[
    &[(1, "castle")],
    &[(1, "lamp"), (2, "lamp")],
    &[(1, "yacht"), (1, "book")],
    &[(1, "piano"), (1, "book")],
    &[(1, "yacht"), (2, "book")],
    &[(1, "piano"), (2, "piano")],
];
const SHORT: &[FaultKind] =
    &[FaultKind::Drop, FaultKind::Copy, FaultKind::Hold, FaultKind::Restart, FaultKind::CrashInside];

impl Runs {
    pub const ONE_CLIENT: Self = Self::calm(&[&[&[(1, "book")], &[(1, "book"), (1, "lamp"), (1, "book")]]]);
    pub const SEVERAL_CLIENTS: Self =
        Self::calm(&[&[&[(1, "book"), (2, "lamp")], &[(1, "book"), (2, "book"), (3, "book")]]]);
    pub const LOST_MESSAGE: Self = Self::faulty(&[SOLD], &[&[FaultKind::Drop]]);
    pub const REPEATED_MESSAGE: Self = Self::faulty(&[SOLD], &[&[FaultKind::Copy]]);
    pub const LATE_MESSAGE: Self = Self::faulty(&[SOLD], &[&[FaultKind::Hold]]);
    pub const SERVICE_AWAY: Self = Self::faulty(&[SOLD], &[&[FaultKind::Outage]]);
    pub const SOLD_OUT: Self =
        Self::calm(&[&[&[(1, "ticket")], &[(1, "lamp"), (2, "lamp")], &[(1, "ticket"), (1, "book")]]]);
    pub const DECLINED: Self = Self::calm(&[&[&[(1, "yacht")], &[(1, "castle")], &[(1, "yacht"), (1, "book")]]]);
    pub const RETURNED: Self = Self::calm(&[&[&[(1, "piano")], &[(1, "piano"), (1, "book"), (2, "piano")]]]);
    pub const LOST_UNDO: Self = Self::faulty(&[UNDONE, MIXED], &[&[FaultKind::Drop, FaultKind::Outage]]);
    pub const LATE_UNDO: Self = Self::faulty(&[UNDONE, MIXED], &[&[FaultKind::Copy, FaultKind::Hold]]);
    pub const CRASH_BETWEEN: Self = Self::faulty(&[SOLD, UNDONE, MIXED], &[&[FaultKind::Restart, FaultKind::StayDown]]);
    pub const CRASH_INSIDE: Self = Self::faulty(&[SOLD, UNDONE, MIXED], &[&[FaultKind::CrashInside]]);
    pub const CUSTOMER_LEAVES: Self = Self::faulty(&[&[&[(1, "book")]], UNDONE], &[&[FaultKind::Leave], SHORT]);
    pub const LONG_OUTAGE: Self = Self::faulty(&[&[&[(1, "book")]], UNDONE], &[&[FaultKind::LongOutage]]);
    pub const TWO_FAULTS: Self = Self::faulty(&[&[&[(1, "book")]], UNDONE], &[SHORT, SHORT]);

    const fn calm(stories: &'static [&'static [Story]]) -> Self {
        Self { stories, seeds: 8, faults: &[] }
    }

    const fn faulty(stories: &'static [&'static [Story]], faults: &'static [&'static [FaultKind]]) -> Self {
        Self { stories, seeds: 1, faults }
    }
}

/// One run: its orders, and its faults, each after a number of events.
#[derive(Clone)]
struct Plan {
    story: Story,
    seed: u64,
    faults: Vec<(u32, Fault)>,
}

impl Plan {
    /// Plays the run up to its last fault.
    fn begin(&self, play: &mut Play) -> Result<(), Complaint> {
        play.place(self.story)?;
        self.faults.iter().try_for_each(|(after, fault)| {
            while play.history.len() < *after {
                play.perform(play.next()?.expect("the same run had more events"))?;
            }
            play.strike(*fault)
        })
    }
}

/// A test that's running. Runs with fewer faults come first.
pub struct Enumeration {
    runs: Runs,
    /// The runs to which one more fault is still to be added.
    waiting: VecDeque<Plan>,
    tried: usize,
    /// The states of the runs that have passed. Another run ends when it reaches one of them.
    passed: BTreeSet<u64>,
    /// The states in which faults have been tried, each with the number of faults before it.
    struck: BTreeSet<(usize, u64)>,
    /// The runs that have failed, each with the number of events that show it.
    failed: Vec<(Plan, u32)>,
}

impl Enumeration {
    pub fn new(runs: Runs) -> Self {
        let stories = runs.stories.iter().copied().flatten();
        let plans = stories.flat_map(|story| (0..runs.seeds).map(|seed| Plan { story, seed, faults: Vec::new() }));
        let (passed, struck) = Default::default();
        Self { runs, waiting: plans.collect(), tried: 0, passed, struck, failed: Vec::new() }
    }

    /// How many runs are known to be left. A run that passes can add more.
    pub fn left(&self) -> u64 {
        self.waiting.len() as u64
    }

    /// Plays one run, and tries one more fault at each of its events. At the end, returns the shortest run that has
    /// failed, and why.
    pub fn advance(&mut self, choice: &Choice) -> Option<(Text, Recording)> {
        let plan = self.waiting.pop_front()?;
        let mut play = Play::new(choice, plan.seed);
        if let Err(complaint) = self.vary(&plan, &mut play) {
            self.failed.push((plan.clone(), play.events_to_show(&complaint)));
        }
        if !self.failed.is_empty() {
            self.waiting.retain(|other| other.faults.len() == plan.faults.len());
            self.waiting.truncate(RUNS_AFTER_FAILURE);
        }
        let shortest = self.failed.iter().min_by_key(|(plan, events)| (plan.faults.len(), *events));
        let (plan, _) = shortest.filter(|_| self.waiting.is_empty())?;
        let mut play = Play::new(choice, plan.seed);
        let complaint = plan.begin(&mut play).and_then(|()| play.finish()).expect_err("the same run has failed");
        Some(shorten::report(play, complaint))
    }

    fn vary(&mut self, plan: &Plan, play: &mut Play) -> Result<(), Complaint> {
        let (kinds, mut points) = (self.kinds_after(&plan.faults), 0);
        plan.begin(play)?;
        while let Some(next) = play.next()? {
            let faults = play.faults_at(&next, &kinds);
            let has_room = points < POINTS_MAX[count(&plan.faults)] && self.tried < RUNS_MAX;
            if !faults.is_empty() && has_room && self.struck.insert((count(&plan.faults), play.state())) {
                points += 1;
                faults.into_iter().for_each(|fault| self.try_fault(plan, play, fault));
            }
            play.perform(next)?;
        }
        Ok(())
    }

    /// Plays the rest of a run with one more fault, and goes back.
    fn try_fault(&mut self, plan: &Plan, play: &mut Play, fault: Fault) {
        let plan = Plan { faults: [&plan.faults[..], &[(play.history.len(), fault)]].concat(), ..plan.clone() };
        let bookmark = play.bookmark();
        match play.strike(fault).and_then(|()| self.finish(play)) {
            Ok(()) if self.kinds_after(&plan.faults).is_empty() => {}
            Ok(()) => self.waiting.push_back(plan),
            Err(complaint) => self.failed.push((plan, play.events_to_show(&complaint))),
        }
        self.tried += 1;
        play.rewind(bookmark);
    }

    fn finish(&mut self, play: &mut Play) -> Result<(), Complaint> {
        let mut states = Vec::new();
        while let Some(next) = play.next()? {
            let state = play.state();
            if self.passed.contains(&state) {
                break;
            }
            states.push(state);
            play.perform(next)?;
        }
        self.passed.extend(states);
        Ok(())
    }

    /// The kinds of faults to add to these. If the first one delays a message, that message also arrives before each
    /// later event.
    fn kinds_after(&self, faults: &[(u32, Fault)]) -> Vec<FaultKind> {
        let arrive = matches!(faults, [(_, Fault::Copy | Fault::Hold)]).then_some(FaultKind::Arrive);
        self.runs.faults.get(count(faults)).copied().unwrap_or_default().iter().copied().chain(arrive).collect()
    }
}

/// The number of faults. A late message's arrival belongs to the fault that delayed it.
fn count(faults: &[(u32, Fault)]) -> usize {
    faults.iter().filter(|(_, fault)| !matches!(fault, Fault::Arrive)).count()
}
