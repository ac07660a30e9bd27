//! Checks the checks. A sweep that finds nothing could have excused its runs, left out a request, or judged with a
//! property that can't fail. An [`Audit`] rules that out, and each of its exemptions has to be needed.

use std::{collections::BTreeSet, str::FromStr};

use quorum_checker::{Searcher, SweepJob, search_job::SearchResult};
use quorum_kernel::{Choice, Family, LabProtocol, LastingFault, Mode, Monitor, ParseLabelTextError, TraceEvent};
use quorum_sim::{Coverage, EVENTS_MAX, Finding, History, ProtocolInfo, Scenario, ScriptedAction};

use crate::{
    scripted::changed,
    timed::Cluster,
    variants::{info, search_and_count, sweep},
};

/// The highest share of runs in which a property can be excused or undecided.
const EXCUSED_PERCENT: u64 = 5;
/// How many runs try to show that a limit is needed for one kind of fault.
const TRIES: u64 = 200;

/// What the tests need to know about a protocol to check its checks.
#[derive(Clone, Debug, Default)]
pub struct Audit {
    pub protocol: &'static str,
    /// The first words of all of its requests, see [`verbs`].
    pub requests: Vec<&'static str>,
    /// The kinds of messages that no sweep of the correct protocol delivers, and the requests that none sends. Say why in a comment.
    pub unreached: &'static [&'static str],
    /// The properties that no setting guarantees. They're only there to be broken.
    pub never_guaranteed: &'static [&'static str],
    /// What breaks each property that no buggy variant names.
    pub planted: &'static [(&'static str, Planted)],
    /// Limits, each with a kind of fault, whose harm is too rare for random runs. Name the test that shows it in a comment.
    pub rare: &'static [(&'static str, &'static str)],
    /// The number of states in the protocol's declared search.
    pub states: u64,
}

impl Audit {
    /// The audit of a protocol whose requests are `R`, without exemptions or planted faults.
    pub fn of<R: FromStr<Err = ParseLabelTextError>>(protocol: &'static str, states: u64) -> Self {
        Self { protocol, requests: verbs::<R>(), states, ..Self::default() }
    }

    /// Adds another type of requests.
    #[must_use]
    pub fn and<R: FromStr<Err = ParseLabelTextError>>(mut self) -> Self {
        self.requests.extend(verbs::<R>());
        self
    }
}

/// A way to break a property.
#[derive(Clone, Copy, Debug)]
pub enum Planted {
    /// A sweep of this variant, although it names another property.
    Variant(&'static str),
    /// [A cluster's arguments](crate::scripted::choice), and [actions and waits](crate::timed::Cluster::play).
    Script(&'static str, &'static str),
    /// Events that no handler and no fault can cause. The function passes the property's ID on to [`forged`].
    Forged(fn(&str) -> bool),
}

/// Plays a script in the default cluster. Returns whether a property is true of its events, and false once `forge` has
/// changed them.
pub fn forged<P: LabProtocol>(property: &str, script: &str, forge: fn(&mut Vec<TraceEvent<P>>)) -> bool {
    let mut cluster = Cluster::<P>::with(&P::default_choice().servers.to_string());
    let mut events = cluster.play(script).happened.take().unwrap_or_default();
    let holds = |events: &[TraceEvent<P>]| {
        let (world, mut monitor) = (cluster.run.world(), Monitor::<P>::default());
        monitor.observe(world, events);
        monitor.verdicts(world).iter().any(|(it, verdict)| it.id == property && verdict.holds)
    };
    let held = holds(&events);
    forge(&mut events);
    held && !holds(&events)
}

/// The first words of a type's requests. List the types of its `#[label_text(inner)]` variants too.
pub fn verbs<R: FromStr<Err = ParseLabelTextError>>() -> Vec<&'static str> {
    let ParseLabelTextError(forms) = "".parse::<R>().err().expect("no request is empty");
    forms.iter().filter_map(|form| form.split(' ').next()).collect()
}

#[track_caller]
fn assert_none(problems: impl Iterator<Item = String>) {
    let problems: Vec<String> = problems.collect();
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}

/// Runs a check of each audited protocol, and reports all problems together.
fn check_each(searcher: &Searcher, audits: &[Audit], check: impl Fn(&'static ProtocolInfo, &Audit) -> Vec<String>) {
    assert_none(audits.iter().flat_map(|audit| {
        let problems = check(info(searcher, audit.protocol), audit);
        problems.into_iter().map(|problem| format!("{}: {problem}", audit.protocol))
    }));
}

/// Checks that sweeps of the correct protocols find nothing, and that those of the audited ones look everywhere.
pub fn check_sweeps<F: Family>(searcher: &Searcher, audits: &[Audit]) {
    assert_none(F::IDS.iter().flat_map(|id| {
        let (protocol, audit) = (info(searcher, id), audits.iter().find(|audit| audit.protocol == *id));
        let report = sweep(protocol, None, None);
        let problems = match (report.first_bad, audit) {
            (Some((choice, seed)), _) => vec![describe(protocol, &choice, seed)],
            (None, Some(audit)) => gaps(protocol, audit, &report.coverage),
            (None, None) => Vec::from_iter(protocol.endurance.as_ref().map(|_| "it has no audit".to_owned())),
        };
        problems.into_iter().map(move |problem| format!("{id}: {problem}"))
    }));
}

fn describe(protocol: &'static ProtocolInfo, choice: &Choice, seed: u64) -> String {
    let Finding { property, detail, recording, .. } = protocol.sweep_seed(choice, seed).expect("it has just failed");
    let faults = recording.actions.iter().map(|it| &*it.action).filter(|action| !action.starts_with("invoke"));
    format!(
        "{property} is false with {} servers and {:?}, after [{}]: {detail}. To see it: quorum sweep {} --from {seed} --seeds 1",
        choice.servers,
        choice.options,
        Vec::from_iter(faults).join("; "),
        protocol.id,
    )
}

/// What a clean sweep has left out.
pub fn gaps(protocol: &ProtocolInfo, audit: &Audit, coverage: &Coverage) -> Vec<String> {
    let mut gaps = Vec::new();
    for (id, mode) in (protocol.properties)() {
        let counts = coverage.properties.get(id).copied().unwrap_or_default();
        let unsure = counts.excused + coverage.cut_short;
        if audit.never_guaranteed.contains(&id) {
            gaps.extend((counts.checked > 0).then(|| format!("a run checks {id}, so a setting guarantees it")));
        } else if counts.checked == 0 || mode == Mode::Sometimes && counts.met == 0 {
            gaps.push(format!("no run checks or reaches {id}"));
        } else if 100 * unsure > EXCUSED_PERCENT * counts.checked {
            gaps.push(format!("{id} is excused or undecided in {unsure} of {} runs", counts.checked));
        }
    }
    let requests = BTreeSet::from_iter(audit.requests.iter().map(|verb| (*verb).to_owned()));
    for verb in &audit.requests {
        match (coverage.requests.contains(*verb), audit.unreached.contains(verb)) {
            (false, false) => gaps.push(format!("no run sends `{verb}`: see SWEPT_REQUESTS")),
            (true, true) => gaps.push(format!("a run sends `{verb}`, so it isn't unreached")),
            _ => {}
        }
    }
    gaps.extend(coverage.requests.difference(&requests).map(|verb| format!("the audit lacks the request `{verb}`")));
    for kind in protocol.kinds {
        match (coverage.kinds.contains(*kind), audit.unreached.contains(kind)) {
            (false, false) => gaps.push(format!("no run delivers a {kind}")),
            (true, true) => gaps.push(format!("a run delivers a {kind}, so it isn't unreached")),
            _ => {}
        }
    }
    gaps.extend((coverage.lasting_runs == 0).then(|| "no run has a fault that lasts: see ENDURANCE".to_owned()));
    gaps
}

/// Checks that something breaks each property.
pub fn check_properties(searcher: &Searcher, audits: &[Audit]) {
    check_each(searcher, audits, |protocol, audit| {
        let properties = (protocol.properties)().into_iter().filter(|(_, mode)| *mode != Mode::Sometimes);
        let problem = |(id, _)| {
            let is_named = (protocol.mutants)().iter().any(|mutant| mutant.breaks == id);
            match (is_named, audit.planted.iter().find(|(other, _)| *other == id)) {
                (true, None) => None,
                (true, Some(_)) => Some(format!("a variant names {id}, so it needs no planted fault")),
                (false, None) => Some(format!("nothing breaks {id}. Add a variant, or plant a fault")),
                (false, Some((_, planted))) => {
                    (!breaks(protocol, id, *planted)).then(|| format!("{id} survives {planted:?}"))
                }
            }
        };
        properties.filter_map(problem).collect()
    });
}

fn breaks(protocol: &'static ProtocolInfo, property: &str, planted: Planted) -> bool {
    let (args, script) = match planted {
        Planted::Variant(mutant) => return sweep(protocol, Some(mutant), Some(property)).first_bad.is_some(),
        Planted::Script(args, script) => (args, script),
        Planted::Forged(breaks) => return breaks(property),
    };
    let (mut scenario, mut at_us) = (Scenario::with_id(protocol.id, &changed((protocol.default_choice)(), args), 1), 0);
    for part in script.split(';').map(str::trim) {
        match part.parse::<u64>() {
            Ok(ms) => at_us += ms * 1_000,
            Err(_) => scenario.script.push(ScriptedAction { at_us, action: part.to_owned() }),
        }
    }
    let mut history = History::of(protocol, scenario).expect("a valid script");
    history.advance(at_us, EVENTS_MAX).expect("the run is within the event limit");
    history.run().verdict(property).is_some_and(|verdict| !verdict.holds)
}

/// Checks that each limit is real for each kind of fault that it covers, and that a network that's four times as slow
/// as declared is too slow.
pub fn check_limits(searcher: &Searcher, audits: &[Audit]) {
    check_each(searcher, audits, |protocol, audit| {
        let endurance = protocol.endurance.as_ref().expect("an audited protocol declares its ENDURANCE");
        let choices = SweepJob::default().choices(protocol).expect("the defaults are valid");
        let fails = |cases: &[(LastingFault, &Choice)]| {
            let mut tries = cases.iter().cycle().zip(0..TRIES);
            tries.any(|((fault, choice), seed)| protocol.violated_by(*fault, choice, seed).is_some())
        };
        let mut problems = Vec::new();
        for limit in (endurance.limits)() {
            let covered = choices.iter().flat_map(|choice| {
                let faults = protocol.lasting_faults(choice).into_iter();
                faults.filter(move |(_, id)| *id == Some(limit)).map(move |(fault, _)| (fault, choice))
            });
            let covered: Vec<_> = covered.collect();
            problems.extend(covered.is_empty().then(|| format!("{limit} covers no fault")));
            for kind in LastingFault::KINDS {
                let cases = Vec::from_iter(covered.iter().copied().filter(|(fault, _)| fault.kind() == kind));
                match (cases.is_empty() || fails(&cases), audit.rare.contains(&(limit, kind))) {
                    (false, false) => problems.push(format!("{limit} isn't needed for `{kind}`")),
                    (true, true) => problems.push(format!("{limit} isn't rare for `{kind}`")),
                    _ => {}
                }
            }
        }
        let slower = endurance.latency_ms.map(|ms| LastingFault::Slow(4 * ms));
        let survived = slower.filter(|slower| !fails(&Vec::from_iter(choices.iter().map(|choice| (*slower, choice)))));
        problems.extend(survived.map(|slower| format!("it survives `{slower}`, so raise latency_ms")));
        problems
    });
}

/// Runs each protocol's declared search to its end.
pub fn check_searches(searcher: &Searcher, audits: &[Audit]) {
    check_each(searcher, audits, |protocol, audit| {
        let job = searcher.declared(protocol.id, None, 1).unwrap_or_else(|error| panic!("{error}"));
        Vec::from_iter(match search_and_count(searcher, &job) {
            (SearchResult::Complete { .. }, states) => {
                (states != audit.states).then(|| format!("it has {states} states"))
            }
            (SearchResult::Found(found), _) => Some(format!("its search breaks {}", found.property)),
            (SearchResult::Stopped(limit), _) => Some(format!("its search stops at the limit {limit:?}")),
        })
    });
}
