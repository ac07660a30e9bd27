//! Searches described as plain data. The page, lessons and the command line all use them.

use quorum_kernel::{
    Budget, Choice, CompactCollect, Display, Fault, LabProtocol, Method, SearchPlan, Text, Timing, joined_ids,
};
use quorum_sim::{
    ActionError, BadRecording, BadScenario, History, LabeledAction, NotALabel, NotARun, ProtocolInfo, Recording,
    Scenario,
};
use serde::{Deserialize, Serialize};

use crate::Limits;

/// The maximum number of requests in a search job.
pub const REQUESTS_MAX: usize = 32;

/// A search to run: where it starts, what can go wrong, what must hold, and where it stops.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct SearchJob {
    /// The search starts at this recording's cursor. If time is bounded, that has to be the start of the run.
    pub start: Recording,
    /// The ID of the property to check, several joined with `+`, or `None` to check every safety property. It can
    /// also be a [goal](Self::goal).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub property: Option<String>,
    /// Client requests, in order, such as `c1 put x 1`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub requests: Vec<String>,
    /// How often each fault can happen.
    #[serde(default)]
    pub budget: Budget,
    /// Whether a node can also crash between two effects of a step.
    #[serde(default = "yes")]
    pub within_steps: bool,
    /// Whether states that only differ in the names of interchangeable nodes count as one. This has no effect if the
    /// protocol declares no such nodes.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub up_to_names: bool,
    /// Whether delays, pauses and clock drift are bounded.
    #[serde(default)]
    pub timing: Timing,
    /// The search method.
    #[serde(default)]
    pub method: Method,
    /// The limits that stop the search.
    #[serde(default)]
    pub limits: Limits,
}

fn yes() -> bool {
    true
}

/// Why a [`SearchJob`] can't run.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
#[display("{}", self.text())]
pub enum BadSearchJob {
    /// There's no protocol with this ID.
    Protocol(String),
    /// The scenario is invalid.
    Scenario(BadScenario),
    /// The recording that leads to the start can't be replayed.
    Recording(BadRecording),
    /// The recording that leads to the start replays differently here.
    Departs,
    /// The action with this label, which leads to the start, isn't possible.
    Start(String, ActionError),
    /// An action that leads to the start can't be parsed.
    Label(NotALabel),
    /// If time is bounded, a search has to begin at the start of a run.
    Timed,
    /// The protocol has no such property, or can't read this goal.
    Property {
        /// The unknown ID.
        id: String,
        /// The IDs of the protocol's properties.
        known: Vec<&'static str>,
    },
    /// A request can't be parsed, or doesn't name one of the clients.
    Request {
        /// The request as given.
        request: String,
        /// A valid request, as an example.
        sample: &'static str,
    },
    /// More requests than [`REQUESTS_MAX`].
    Requests,
    /// This property is already false where the search starts.
    Broken(&'static str),
    /// The violation can't be turned into a run. This is a bug in the checker.
    NotARun(NotARun),
}

impl BadSearchJob {
    /// What's wrong and how to fix it, as a message for people.
    pub fn text(&self) -> Text {
        let quoted = |text: &str| text.chars().take(60).collect::<String>();
        let known = |text: Text, known: &[&'static str]| {
            text.with("known", known.iter().copied().collect::<quorum_kernel::Arg>())
        };
        match self {
            BadSearchJob::Protocol(id) => {
                Text::new("search-protocol").with("id", quoted(id)).with("known", Text::new("search-protocol-list"))
            }
            BadSearchJob::Scenario(why) => why.text(),
            BadSearchJob::Recording(why) => why.text(),
            BadSearchJob::Departs => Text::new("search-departs"),
            BadSearchJob::Start(label, why) => {
                Text::new("search-start").with("act", quoted(label)).with("why", why.text())
            }
            BadSearchJob::Label(why) => why.text(),
            BadSearchJob::Timed => Text::new("search-timed"),
            BadSearchJob::Property { id, .. } if is_goal(id) => Text::new("search-bad-goal").with("goal", quoted(id)),
            BadSearchJob::Property { id, known: all } => {
                known(Text::new("search-property").with("id", quoted(id)), all)
            }
            BadSearchJob::Request { request, sample } => {
                Text::new("search-request").with("request", quoted(request)).with("sample", *sample)
            }
            BadSearchJob::Requests => Text::new("search-requests").with("max", REQUESTS_MAX),
            BadSearchJob::Broken(id) => Text::new("search-broken").with("property", *id),
            BadSearchJob::NotARun(_) => Text::new("search-shown"),
        }
    }
}

impl core::error::Error for BadSearchJob {}

/// No property's ID starts like a condition.
fn is_goal(property: &str) -> bool {
    property.starts_with('{')
}

impl SearchJob {
    /// The same search for the shortest run in which a condition becomes true, such as `{"leader": {"term": 2}}`. It checks
    /// no properties, and reports that run as [`SearchResult::Found`](super::SearchResult::Found). With `{"first": A, "later": B}`,
    /// A has to be true before the run's last action, and B after it.
    #[must_use]
    pub fn looking_for(self, condition: &serde_json::Value) -> Self {
        Self { property: Some(condition.to_string()), ..self }
    }

    /// The condition that the search [looks for](Self::looking_for), as JSON. Such a search is always breadth first, and
    /// distinguishes nodes by their names.
    pub fn goal(&self) -> Option<&str> {
        self.property.as_deref().filter(|property| is_goal(property))
    }

    /// Whether it runs random seeds, instead of searching states.
    pub fn is_sweep(&self) -> bool {
        matches!(self.method, Method::Sweep { .. }) && self.goal().is_none()
    }

    /// The job for a search that a protocol declares, for the correct protocol or for a buggy variant.
    ///
    /// # Errors
    /// If the actions that lead to its start aren't possible. This is a bug in the protocol's declaration.
    pub fn declared<P: LabProtocol>(plan: &SearchPlan, mutant: Option<&str>, seed: u64) -> Result<Self, BadSearchJob> {
        Self::planned(ProtocolInfo::of::<P>(), plan, mutant, seed)
    }

    /// Like [`SearchJob::declared`], for a protocol that's given as a value.
    ///
    /// # Errors
    /// The same.
    pub fn planned(
        protocol: &'static ProtocolInfo,
        plan: &SearchPlan,
        mutant: Option<&str>,
        seed: u64,
    ) -> Result<Self, BadSearchJob> {
        let start = start(protocol, Scenario::with_id(protocol.id, &cluster_of(plan, mutant), seed), plan.start)?;
        Ok(Self::from_plan(plan, start))
    }

    fn from_plan(plan: &SearchPlan, start: Recording) -> Self {
        Self {
            start,
            property: plan.property.map(str::to_owned),
            requests: plan.requests.iter().map(|request| (*request).to_owned()).collect(),
            budget: plan.budget.with(Fault::Request, 0),
            within_steps: plan.within_steps,
            up_to_names: false,
            timing: plan.timing,
            method: plan.method,
            limits: Limits::default(),
        }
    }

    /// The job for the main search that a protocol, or one of its buggy variants, declares.
    ///
    /// With several variants, their order doesn't matter. The job has the setup of the one that the protocol lists
    /// first. Unless you change more than its limits, the search then goes on with the others' setups, and with a sweep.
    ///
    /// # Errors
    /// If there's no such variant, or its start can't be reached.
    pub fn main(protocol: &'static ProtocolInfo, mutant: Option<&str>, seed: u64) -> Result<Self, BadSearchJob> {
        let mutant = protocol.in_listed_order(mutant);
        let mutant = mutant.as_deref();
        let first = joined_ids(mutant).next();
        let declared = (protocol.mutants)().into_iter().find(|other| Some(other.id) == first);
        // An unknown variant is rejected later, when its cluster is created.
        Self::planned(protocol, &declared.map_or(protocol.search, |mutant| mutant.search), mutant, seed)
    }
}

fn cluster_of(plan: &SearchPlan, mutant: Option<&str>) -> Choice {
    let client_numbers =
        plan.requests.iter().filter_map(|request| request.split_once(' ')?.0.strip_prefix('c')?.parse().ok());
    Choice {
        servers: plan.servers,
        clients: client_numbers.max().unwrap_or(0).max(plan.clients),
        mutant: mutant.map(str::to_owned),
        options: plan.options.iter().map(|(id, value)| ((*id).to_owned(), *value)).compact_collect(),
        program: None,
    }
}

fn actions_of(script: &str) -> Vec<&str> {
    let lines = script.lines().map(str::trim).filter(|line| !line.starts_with('#'));
    lines.flat_map(|line| line.split(';')).map(str::trim).filter(|action| !action.is_empty()).collect()
}

/// Records the run that leads to where a search starts. [`SearchPlan::start`] describes the script.
fn start(protocol: &'static ProtocolInfo, scenario: Scenario, script: &str) -> Result<Recording, BadSearchJob> {
    let has_several_variants = joined_ids(scenario.mutant.as_deref()).count() > 1;
    let mut history = History::of(protocol, scenario).map_err(BadSearchJob::Scenario)?;
    match play(&mut history, script) {
        // The script was written for one variant. With another bug, the search starts where the two runs part.
        Err(BadSearchJob::Start(..)) if has_several_variants => {}
        played => played?,
    }
    Ok(Recording::of(&history))
}

fn play(history: &mut History, script: &str) -> Result<(), BadSearchJob> {
    let protocol = history.protocol();
    let act = |history: &mut History, action: LabeledAction| {
        let label = protocol.label(&action);
        history.act_in_turn(action).map_err(|why| BadSearchJob::Start(label, why))
    };
    for action in actions_of(script) {
        if action != "settle" {
            act(history, protocol.parse(action).map_err(BadSearchJob::Label)?)?;
            continue;
        }
        // In the order of their names, because the schedule depends on the seed.
        while let Some(next) = history.run().upcoming().map(|(_, action, _)| action).filter(is_of_network).min() {
            act(history, next)?;
        }
    }
    Ok(())
}

fn is_of_network(action: &LabeledAction) -> bool {
    matches!(action, LabeledAction::Deliver(_) | LabeledAction::Lose(_) | LabeledAction::Disconnect { .. })
}
