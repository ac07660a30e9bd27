//! Creates the space that a job describes.

use std::sync::Arc;

use quorum_kernel::{Condition, LabProtocol, Members, Monitor, NodeId, Timing, Trace, World, joined_ids};
use quorum_sim::{History, Run};
use serde::Deserialize;
use serde_json::Value;

use super::{
    job::{BadSearchJob, REQUESTS_MAX, SearchJob},
    question::{read_constraints, stages},
};
use crate::{Space, any_space::AnySpace, space::Goal};

/// The space of a job for the protocol `P`. It starts at a history's cursor.
pub fn space<P: LabProtocol>(job: &SearchJob, history: &History) -> Result<Arc<dyn AnySpace>, BadSearchJob> {
    let run = history.run();
    let (world, monitor) = run.downcast::<P>().expect("the job's recording has just been replayed");
    let mut world = world.clone();
    if job.timing != Timing::Asynchronous {
        world = World::new(world.config().clone(), job.timing);
        world.start(&mut Trace::default());
    }
    world.stop_clocks(&|id| run.clock(id, history.at()));
    if job.requests.len() > REQUESTS_MAX {
        return Err(BadSearchJob::Requests);
    }
    let mut requests = Vec::new();
    for text in &job.requests {
        let parsed =
            with_client(world.members(), text).and_then(|(client, request)| Some((client, request.parse().ok()?)));
        requests.push(parsed.ok_or_else(|| bad_request(run, text))?);
    }
    let space = Space::new(world, job.budget).remembering(monitor.clone()).asking(requests);
    let space = if job.within_steps { space } else { space.crashing_between_steps() };
    if let Some(json) = job.goal() {
        let goal = serde_json::from_str(json).unwrap_or(Value::Null);
        let (earlier, condition) = stages(&goal);
        if earlier.into_iter().chain([condition]).any(|it| read_constraints::<P>(it).is_none()) {
            return Err(BadSearchJob::Property { id: json.to_owned(), known: Vec::new() });
        }
        let goal = Goal { condition: condition.clone(), earlier: earlier.cloned(), holds: holds::<P> };
        return Ok(Arc::new(space.looking_for(goal)));
    }
    let space = if job.up_to_names { space.up_to_names() } else { space };
    let mut space = if job.property.is_none() { space.checking_all() } else { space };
    for id in joined_ids(job.property.as_deref()) {
        let property = &P::properties()[property(run, id)?];
        if space.checked().all(|other| other.id != id) {
            space = space.checking(property);
        }
    }
    match space.broken_in(space.start()) {
        Some(property) => Err(BadSearchJob::Broken(property.id)),
        None => Ok(Arc::new(space)),
    }
}

fn holds<P: LabProtocol>(condition: &Value, world: &World<P>, monitor: &Monitor<P>) -> bool {
    Condition::<P>::deserialize(condition).is_ok_and(|condition| condition.holds(world, monitor))
}

/// The index of a property that the run's cluster checks.
fn property(run: &Run, id: &str) -> Result<usize, BadSearchJob> {
    let known: Vec<_> = run.properties().iter().filter(|it| it.is_checked).map(|property| property.id).collect();
    known.iter().position(|other| *other == id).ok_or_else(|| BadSearchJob::Property { id: id.to_owned(), known })
}

/// Splits a text such as `c1 put x 1` into a client and its request.
fn with_client(members: Members, text: &str) -> Option<(NodeId, &str)> {
    let (client, request) = text.split_once(' ')?;
    let client = client.parse::<NodeId>().ok().filter(|client| client.is_client())?;
    members.index(client).map(|_| (client, request))
}

fn bad_request(run: &Run, text: &str) -> BadSearchJob {
    let sample = run.world().sample_requests().first().copied().unwrap_or_default();
    BadSearchJob::Request { request: text.to_owned(), sample }
}
