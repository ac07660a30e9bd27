//! The generic API of `quorum-checker`, and the same searches as jobs.

use std::{fmt::Debug, iter::repeat_with};

use quorum_checker::{
    BreadthFirst, DepthFirst, Limits, Outcome, RandomWalks, Space, State, StateSearch, Violation,
    search_job::{self, RunningSearch, SearchJob, SearchResult},
    state_search,
};
use quorum_jobs::{Jobs, SweepJob};
use quorum_kernel::{Action, Budget, Choice, Fault, LabProtocol, Method, NodeId, Spec, Timing, Trace};
use quorum_sim::{History, Run, Scenario};
use serde_json::{Value, json};

use super::runs::{buggy, found, recorded};

pub fn all<P: LabProtocol>(jobs: &Jobs) -> Value {
    json!({
        "correct": searches(&|| space::<P>(&P::default_choice())), "buggy": searches(&|| space::<P>(&buggy::<P>())),
        "by-hand": by_hand::<P>(), "jobs": as_jobs::<P>(jobs),
    })
}

/// Only has to compile: the traits that these types have with every protocol.
fn traits<P: Spec>() {
    fn sendable<T: Debug + Send + 'static>() {}
    fn shareable<T: Debug + Send + Sync + 'static>() {}
    fn cloneable<T: Clone + Debug + Send + Sync + 'static>() {}
    (sendable::<BreadthFirst<P>>(), sendable::<DepthFirst<P>>(), sendable::<RandomWalks<P>>());
    (shareable::<Space<P>>(), shareable::<Outcome<P>>());
}

fn space<P: LabProtocol>(choice: &Choice) -> Space<P> {
    let run = Run::<P>::new(Scenario::with::<P>(choice, 1)).unwrap();
    let request: P::Request = P::sample_requests()[0].parse().ok().unwrap();
    let budget = Budget::NONE.with(Fault::Fire, 2).with(Fault::Crash, 1).with(Fault::Request, 1);
    Space::new(run.world().clone(), budget)
        .remembering(run.monitor().clone())
        .asking(vec![(NodeId::client(1), request)])
}

fn finish<P: Spec>(search: &mut dyn StateSearch<P>, threads: usize) -> Value {
    let outcome = match repeat_with(|| search.advance(50, threads)).flatten().next().unwrap() {
        Outcome::Complete => json!("complete"),
        Outcome::Limit(limit) => json!(limit),
        Outcome::Broken(Violation { property, run, fair }) => json!([property.id, run.len(), fair.len()]),
    };
    json!([outcome, search.states(), search.depth(), search.sometimes().len()])
}

/// A search only needs a `Spec`.
fn searches<P: Spec>(space: &dyn Fn() -> Space<P>) -> Value {
    let (all, limits) = (|| space().checking_all(), Limits::default());
    let one = || space().checking(&P::properties()[0]);
    let methods = [
        Method::BreadthFirst,
        Method::DepthFirst { depth: 6 },
        Method::Walk { walks: 5, steps: 9 },
        Method::Sweep { seeds: 1 },
    ];
    let mut begun = BreadthFirst::new(all(), limits);
    let outcome: Option<Outcome<P>> = begun.advance(1, 1);
    let counts: (u32, u32, usize, usize) = (begun.states(), begun.depth(), begun.waiting(), begun.bytes());
    json!({
        "begun": [outcome.is_none(), counts.0 > 0, begun.sometimes().count()],
        "breadth-first": ([1, 2].map(|threads| finish(&mut BreadthFirst::new(all(), limits), threads))),
        "between-steps": finish(&mut BreadthFirst::new(one().crashing_between_steps().up_to_names().within(50), limits), 1),
        "shallow": finish(&mut BreadthFirst::new(one(), Limits { depth: 3, ..limits }), 1),
        "depth-first": finish(&mut DepthFirst::new(all(), Limits { depth: 12, ..limits }), 1),
        "walks": ([1, 2].map(|threads| finish(&mut RandomWalks::new(all(), Limits { depth: 20, ..limits }, 30, 5), threads))),
        "by-method": methods.map(|method| state_search(method, all(), limits, 1).map(|mut search| finish(&mut *search, 1))),
    })
}

/// Follows a violation step by step, shrinks it, and turns it into a history.
fn by_hand<P: LabProtocol>() -> Value {
    let (scenario, space) = (Scenario::with::<P>(&buggy::<P>(), 1), || space::<P>(&buggy::<P>()).checking_all());
    let (mut search, space) = (DepthFirst::new(space(), Limits { depth: 12, ..Limits::default() }), space());
    let Some(Outcome::Broken(violation)) = repeat_with(|| search.advance(50, 1)).flatten().next() else {
        return json!(null);
    };
    let Violation { property, run, .. } = space.shrunk(violation.property, violation.run);
    let (mut state, mut trace): (State<P>, _) = (space.start().clone(), Trace::default());
    let take = |action: &Action<P>| {
        json!([space.actions(&state).len(), space.take(&mut state, action, &mut trace).map(|it| it.id)])
    };
    let steps: Value = run.iter().map(take).collect();
    let mut histories = [
        History::<P>::of_actions(scenario.clone(), &run).unwrap(),
        History::new(scenario.clone()).unwrap(),
        History::new(scenario).unwrap(),
    ];
    let first = histories[1].run().labeled_action_for(&run[0]).unwrap().0.to_string();
    histories[1].follow(Timing::Asynchronous, &run).unwrap();
    histories[2].follow_at_once(&run).unwrap();
    json!({
        "steps": steps, "first": first, "checked": space.checked().map(|it| it.id).collect::<Value>(),
        "left": [state.left.left(Fault::Fire), state.ghosts.len(), state.world.in_flight().count()],
        "histories": histories.map(|it| it.events_of(0).map(|event| format!("{} {}", event.at, event.action)).collect::<Value>()),
    })
}

fn finish_job(mut search: Box<dyn RunningSearch>) -> Value {
    let result = match repeat_with(|| search.advance(500, 1).unwrap()).flatten().next().unwrap() {
        SearchResult::Complete { sometimes } => json!(sometimes),
        SearchResult::Stopped(limit) => json!(limit),
        SearchResult::Found(it) => json!([it.property, it.actions, it.shortest, recorded(&it.recording)]),
    };
    json!([result, search.progress().states, search.progress().depth])
}

fn as_jobs<P: LabProtocol>(jobs: &Jobs) -> Value {
    let bug = Some("forgets-calls");
    let job = SearchJob::of::<P>(bug, 1).unwrap();
    let begin = |method| finish_job(search_job::begin::<P>(&SearchJob { method, ..job.clone() }).unwrap());
    let sweep = SweepJob { seeds: 0..4, mutant: bug.map(Into::into), ..SweepJob::default() };
    json!({
        "methods": ([Method::BreadthFirst, Method::DepthFirst { depth: 8 }, Method::Walk { walks: 20, steps: 20 }, Method::Sweep { seeds: 4 }].map(begin)),
        "declared": finish_job(jobs.begin(&SearchJob::declared::<P>(&P::SEARCH, None, 1).unwrap()).unwrap()),
        "by-id": finish_job(jobs.begin(&jobs.declared(P::ID, bug, 1).unwrap()).unwrap()),
        "sweep": jobs.sweep(P::ID, &sweep).unwrap().unwrap().map(found),
        "unknown": [jobs.sweep("none", &sweep).is_none(), jobs.declared(P::ID, Some("none"), 1).is_err()],
    })
}
