//! Tests and attacks a learner's code. The page, the command line, the lesson check and the grader all use [`Judge`].

mod aim;
mod attack;
mod checkout;
mod job;
mod limits;
mod majority;
mod stuck;
mod tests;
mod trial;

use std::ops::Range;

use quorum_checker::search_job::{RunningSearch, SearchResult};
use quorum_kernel::{Budget, Choice, Contract, LabProtocol, Options, Program, Protocol, Text, hex, text};
use quorum_sim::{History, LabeledAction, ProtocolInfo, Recording, sweep_seed_within};
use serde::Serialize;

use crate::{JavaScript, State, inspect::cut, required_servers, spec};
use checkout::Enumeration;
use tests::{Method, Test};
use trial::Trial;

/// The ID of the test with keys such as `__proto__`.
pub const BUILT_IN_KEYS: &str = tests::BUILT_IN_KEYS.id;

/// The most characters of a handler's arguments, memory or disk in a report.
const DATA_MAX: usize = 600;
/// How many states a search visits before it reports its progress.
const SEARCH_SLICE: usize = 256;

/// What a learner's code has to do.
#[derive(Clone, Debug)]
pub struct Assignment {
    /// The service that the servers have to offer.
    pub contract: Contract,
    /// The number of servers. If it's three or more, the last tests have three, four and five.
    pub servers: u8,
    /// The IDs of the tests. `None` for all that fit.
    pub tests: Option<Vec<String>>,
    /// The faults that the search can use. `None` for the contract's own.
    pub budget: Option<Budget>,
}

/// The results so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Report {
    /// All tests, from easy to hard. Those after the first failure count as not run.
    pub tests: Vec<TestReport>,
    /// Why a test failed, if one did. Until the report is finished, an earlier test's failure can replace it.
    pub failure: Option<Failure>,
    /// Whether nothing is left to run.
    pub is_finished: bool,
}

/// One test's result so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct TestReport {
    /// Its ID.
    pub id: &'static str,
    /// Its name.
    pub title: Text,
    /// What it does.
    pub about: Text,
    /// Whether it has run, and passed.
    pub status: TestStatus,
    /// How much it has tried, for tests that take a while.
    pub progress: Option<Text>,
}

/// Whether a test has run, and passed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[allow(missing_docs, reason = "the names say it all")]
pub enum TestStatus {
    Waiting,
    Running,
    Passed,
    Failed,
}

/// A run in which the code fails.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Failure {
    /// The ID of the test.
    pub test: &'static str,
    /// What went wrong.
    pub why: Text,
    /// The line of the mistake, if a handler didn't finish.
    pub line: Option<u32>,
    /// If a handler didn't finish: its call, and the memory and the disk before it, as JavaScript.
    pub context: Option<[String; 3]>,
    /// The ID of the property that the run violates. `None` if it fails in another way, such as a missing reply.
    pub property: Option<&'static str>,
    /// The run. If it has a long prefix, `step_from` is the number of events in that.
    pub recording: Recording,
    /// A digest of the world at the end of the run. It's the same on every machine.
    pub digest: String,
}

/// Runs tests one after the other, a little at a time.
///
/// The tests are cut into independent parts. On other cores, equal judges can check the later ones ([`Judge::passes`]), and
/// this one skips those that pass. It finds every failure itself, so its last report doesn't depend on that help.
pub struct Judge {
    choice: Choice,
    contract: Contract,
    budget: Option<Budget>,
    is_attack: bool,
    /// The tests, each with its seeds.
    tests: Vec<(&'static Test, Range<u64>)>,
    /// The parts before the failure, each with the index of its test and the seeds that are left.
    parts: Vec<(usize, Range<u64>)>,
    /// The index of the test that runs right after the first one.
    preferred: Option<usize>,
    search: Option<Box<dyn RunningSearch>>,
    enumeration: Option<Enumeration>,
    corpus: aim::Corpus,
    /// The requests that the endings of a long run share.
    prefix: Option<aim::Prefix>,
    report: Report,
}

impl Judge {
    /// The number of seeds that an attack sweeps, unless someone asks for more.
    pub const ATTACK_SEEDS: u64 = 2_000;

    /// Prepares the assignment's tests.
    ///
    /// # Errors
    /// If the assignment isn't valid.
    pub fn tests(assignment: &Assignment, code: &str) -> Result<Self, Text> {
        let fitting = || tests::fitting(assignment.contract, assignment.servers);
        let wanted = assignment.tests.as_deref();
        let is_known = |id: &&str| fitting().any(|test| test.id == *id);
        let unknown = wanted
            .and_then(|ids| ids.iter().map(String::as_str).find(|id| !is_known(id)).or(ids.is_empty().then_some("")));
        if let Some(id) = unknown {
            let known: quorum_kernel::Arg = fitting().map(|test| test.id).collect();
            return Err(text!("node-no-such-test", id, known).shortened());
        }
        let tests = fitting().filter(|test| wanted.is_none_or(|ids| ids.iter().any(|id| id == test.id)));
        let seeded = tests.map(|test| (test, test.seeds_in(assignment.contract, assignment.servers)));
        Self::new(assignment, code, seeded.collect())
    }

    /// Prepares an attack: the first test, a search for the shortest run that fails, a sweep of these seeds, and
    /// about as much of the tests that aim, if the contract has any.
    ///
    /// # Errors
    /// If the assignment isn't valid.
    pub fn attack(assignment: &Assignment, code: &str, seeds: Range<u64>) -> Result<Self, Text> {
        let fitting = || tests::fitting(assignment.contract, assignment.servers);
        let aimed = fitting().any(|test| test.method.aims()).then(|| (&attack::AIMED, attack::aimed_steps(&seeds)));
        let repeated = attack::repeated(assignment.contract, assignment.servers, &seeds, Self::ATTACK_SEEDS);
        let first = fitting().take(1).map(|test| (test, 0..1));
        let own = first.chain([(&tests::SEARCH, 0..1), (&attack::SWEEP, seeds)]);
        Ok(Self { is_attack: true, ..Self::new(assignment, code, own.chain(aimed).chain(repeated).collect())? })
    }

    /// Prepares the tests, or an attack with the usual seeds. Fails if the assignment isn't valid.
    pub fn usual(assignment: &Assignment, code: &str, is_attack: bool) -> Result<Self, Text> {
        if is_attack { Self::attack(assignment, code, 0..Self::ATTACK_SEEDS) } else { Self::tests(assignment, code) }
    }

    fn new(assignment: &Assignment, code: &str, tests: Vec<(&'static Test, Range<u64>)>) -> Result<Self, Text> {
        let Assignment { contract, servers, budget, .. } = *assignment;
        if let Some(required) = required_servers(contract).filter(|required| *required != servers) {
            return Err(text!("node-shop-needs-servers", required));
        }
        // Empty code would mean that the code isn't known yet.
        let program = Some(Program { contract, code: if code.is_empty() { "\n" } else { code }.into() });
        let choice = Choice { servers, clients: trial::CLIENTS, mutant: None, options: Options::new(), program };
        JavaScript::configure(&choice).map_err(|bad| bad.text())?;
        let waiting = |(Test { id, .. }, _): &(&Test, _)| TestReport {
            id,
            title: Text::new(format!("node-test-{id}")),
            about: Text::new(format!("node-test-{id}-about")),
            status: TestStatus::Waiting,
            progress: None,
        };
        let parts = tests.iter().enumerate().flat_map(|(at, (test, seeds))| test.parts(seeds).map(move |it| (at, it)));
        let report = Report { tests: tests.iter().map(waiting).collect(), failure: None, is_finished: false };
        Ok(Self {
            choice,
            contract,
            budget,
            is_attack: false,
            parts: parts.collect(),
            tests,
            preferred: None,
            search: None,
            enumeration: None,
            corpus: aim::Corpus::default(),
            prefix: None,
            report,
        })
    }

    /// The results so far.
    pub fn report(&self) -> &Report {
        &self.report
    }

    /// Runs everything that's left.
    pub fn finish(mut self) -> Report {
        while !self.report.is_finished {
            self.advance();
        }
        self.report
    }

    /// Runs this test early, because it's likely to fail. If it does, the tests before it still run.
    pub fn prefer(&mut self, id: &str) {
        self.preferred = self.tests.iter().position(|(test, _)| test.id == id);
    }

    /// The parts that other judges can check, from the last one backward. There are none until the first test has
    /// passed, because the others rely on that.
    pub fn spare_parts(&self) -> Vec<usize> {
        self.open_parts().skip(1).filter(|_| self.report.tests[0].status == TestStatus::Passed).collect()
    }

    /// Checks one of another judge's spare parts. Gives up if `goes_on` returns false.
    pub fn passes(&mut self, part: usize, mut goes_on: impl FnMut() -> bool) -> bool {
        while !self.parts[part].1.is_empty() {
            if !goes_on() || self.play(part).is_some() {
                return false;
            }
        }
        true
    }

    /// Skips a part that has passed in another judge.
    pub fn skip(&mut self, part: usize) {
        let is_current = self.open_parts().next() == Some(part);
        self.enumeration.take_if(|_| is_current);
        if let Some((index, _)) = self.parts.get(part).filter(|(_, seeds)| !seeds.is_empty()).cloned() {
            self.parts[part].1 = 0..0;
            self.show_progress(index);
        }
    }

    /// Runs one seed, or a slice of the search.
    pub fn advance(&mut self) {
        let Some(part) = self.open_parts().next() else { return };
        let (index, failure) = (self.parts[part].0, self.play(part));
        let Some(failure) = failure else { return self.show_progress(index) };
        self.parts.truncate(part);
        for later in &mut self.report.tests[index + 1..] {
            (later.status, later.progress) = (TestStatus::Waiting, None);
        }
        self.show_progress(index);
        self.report.tests[index].status = TestStatus::Failed;
        self.report.failure = Some(failure);
    }

    /// The parts that are left, in the order in which this judge runs them.
    fn open_parts(&self) -> impl Iterator<Item = usize> {
        let open = |is_early| {
            let parts = self.parts.iter().enumerate().filter(|(_, (_, seeds))| !seeds.is_empty());
            parts.filter(move |(_, (index, _))| (*index == 0 || Some(*index) == self.preferred) == is_early)
        };
        open(true).chain(open(false)).map(|(part, _)| part)
    }

    fn show_progress(&mut self, index: usize) {
        let own = self.parts.iter().filter(|(other, _)| *other == index);
        let left: u64 = own.map(|(_, seeds)| seeds.end - seeds.start).sum();
        let (method, shown) = (self.tests[index].0.method, &mut self.report.tests[index]);
        shown.status = if left == 0 { TestStatus::Passed } else { TestStatus::Running };
        shown.progress = match method {
            // Another judge can finish the search, and the tests' last report must not depend on that.
            Method::Search => shown.progress.take().filter(|_| self.is_attack || left > 0),
            _ if method.aims() => (left > 0).then(|| text!("node-events-left", events = left)),
            _ => (left > 0).then(|| text!("node-seeds-left", seeds = left)),
        };
        self.report.is_finished = self.parts.iter().all(|(_, seeds)| seeds.is_empty());
    }

    fn play(&mut self, part: usize) -> Option<Failure> {
        let (index, seeds) = &mut self.parts[part];
        let ((test, all), shown) = (self.tests[*index].clone(), &mut self.report.tests[*index]);
        self.prefix.take_if(|_| seeds.start == all.start);
        let size = test.size(seeds.start);
        let choice =
            &Choice { servers: size.unwrap_or(self.choice.servers), clients: test.clients, ..self.choice.clone() };
        let (why, recording) = match test.method {
            Method::Script(script) => seeds.next().and_then(|seed| Trial::run(choice, self.contract, seed, script)),
            Method::Sweep(faults) => seeds.next().and_then(|seed| {
                let finding = sweep_seed_within::<JavaScript>(choice, seed, faults)?;
                let is_stuck = finding.property == quorum_sim::REQUESTS_ANSWERED;
                let why = is_stuck.then(|| stuck::describe(&mut replay(&finding.recording))).flatten();
                Some((why.unwrap_or(finding.detail), finding.recording))
            }),
            Method::Aim(_) | Method::Explore | Method::Mixed => spend(seeds, |seed| {
                let is_mixed = matches!(test.method, Method::Mixed);
                let test = if is_mixed { attack::any_aim(self.contract, choice.servers, seed) } else { test };
                match test.method {
                    Method::Aim(plan) => aim::run(choice, plan, seed),
                    _ => self.corpus.run(choice, seed),
                }
            }),
            Method::AnyPlan => spend(seeds, |seed| {
                aim::run(choice, |dice, members| aim::plans::any(dice, members, self.contract), seed)
            }),
            Method::Minority => spend(seeds, |seed| aim::run_minority(choice, seed)),
            Method::Long => spend(seeds, |seed| aim::run_long(&mut self.prefix, choice, seed, seed - all.start)),
            Method::SlowFollowers => {
                seeds.next().and_then(|seed| aim::run_slow_followers(&mut self.prefix, choice, seed))
            }
            Method::Enumerate(runs) => {
                let enumeration = self.enumeration.get_or_insert_with(|| Enumeration::new(runs));
                let failure = enumeration.advance(choice);
                *seeds = 0..enumeration.left();
                self.enumeration.take_if(|_| seeds.is_empty() || failure.is_some());
                failure
            }
            // A search can't begin with servers that fail to start.
            Method::Search
                if self.search.is_none()
                    && let Some(failure) = Trial::run(choice, self.contract, 0, |_| Ok(())) =>
            {
                Some(failure)
            }
            Method::Search => {
                let search = self.search.get_or_insert_with(|| attack::begin(choice, self.contract, self.budget));
                let result = search.advance(SEARCH_SLICE, 1).expect("a search's run can be replayed");
                shown.progress = Some(attack::progress(search.progress(), result.as_ref()));
                if result.is_some() {
                    (self.search, seeds.start) = (None, seeds.end);
                }
                if let Some(SearchResult::Found(found)) = result { Some((found.detail, found.recording)) } else { None }
            }
        }?;
        let why = if size.is_some() { in_own_cluster(why, &recording) } else { why };
        Some(Failure::of(test.id, why, recording))
    }
}

/// Adds the number of servers, and the last message between servers that the network has duplicated.
fn in_own_cluster(why: Text, recording: &Recording) -> Text {
    let history = replay(recording);
    let copies = (1_u32..).zip(history.events_of(history.branch())).filter_map(|(index, event)| match event.action {
        LabeledAction::Duplicate(name) if !name.from.is_client() && !name.to.is_client() => Some((index, name)),
        _ => None,
    });
    let why = text!("node-in-cluster", why, servers = recording.scenario.servers);
    let Some((event, name)) = copies.last() else { return why };
    text!("node-after-copy", why, event, from = name.from, to = name.to, kind = JavaScript::kind_name(name.kind))
}

/// Plays an aimed run. Such a test has a number of steps instead of seeds, so that cheap runs are repeated more often.
fn spend(steps: &mut Range<u64>, run: impl FnOnce(u64) -> aim::Verdict) -> Option<(Text, Recording)> {
    let verdict = run(steps.start);
    steps.start = steps.end.min(steps.start + verdict.as_ref().map_or(0, |taken| *taken as u64).max(1));
    verdict.err().map(|failure| *failure)
}

pub(crate) fn replay(recording: &Recording) -> History {
    recording.replay_with(ProtocolInfo::of::<JavaScript>()).expect("the run was just recorded").history
}

impl Failure {
    fn of(test: &'static str, why: Text, recording: Recording) -> Self {
        let history = replay(&recording);
        let (world, monitor) = history.run().downcast::<JavaScript>().expect("it runs a learner's code");
        let mistake = spec::mistake(world);
        let context = mistake.and_then(|(server, mistake)| {
            let node = world.node(server);
            let State::Server(state) = node.state? else { return None };
            let disk = serde_json::to_string(node.disk).ok()?;
            Some([&mistake.handler, &*state.memory.0, &disk].map(|data| cut(data, DATA_MAX)))
        });
        let property = monitor.violation(world).map(|(property, _)| property.id);
        let line = mistake.and_then(|(_, mistake)| mistake.line);
        Self { test, why, line, context, property, digest: hex(history.run().world_digest()), recording }
    }
}
