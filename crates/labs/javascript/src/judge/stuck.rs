//! Says which request of a run is stuck, and since when.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::{NodeId, Status, Text, World, text};
use quorum_sim::{History, Micros};

use crate::{JavaScript, Request, client::Stage, job::TASKS, spec};

/// The number of an event, and its time.
type Moment = (u32, Micros);

/// Describes the request that has waited longest at the end of the run. Paused clients don't count.
pub fn describe(history: &mut History) -> Option<Text> {
    // When each client first sent each ID, and when it began each of the jobs that it was given.
    let (mut sent, mut begun) = (BTreeMap::<(NodeId, u32, u32), Moment>::new(), BTreeMap::new());
    let (mut workers, mut finished) = (BTreeMap::new(), BTreeSet::new());
    history.seek(0);
    while history.index() < history.len() {
        history.forward().ok()?;
        let now = (history.index(), history.run().now());
        for (id, client) in spec::clients(world(history)).filter(|(_, client)| client.stage != Stage::Idle) {
            sent.entry((id, client.answers, client.id)).or_insert(now);
            begun.entry((id, client.answers)).or_insert(now);
            match client.stage {
                Stage::Working(task) => drop(workers.entry((task, client.name(id), client.id)).or_insert(now.0)),
                Stage::Reporting(task) => drop(finished.insert(task)),
                _ => {}
            }
        }
    }
    let (world, end) = (world(history), history.run().now());
    let waiting =
        spec::clients(world).filter(|(id, it)| world.node(*id).status == Status::Up && it.stage != Stage::Idle);
    let (node, state) = waiting.min_by_key(|(id, state)| sent.get(&(*id, state.answers, state.id)))?;
    let client = state.name(node);
    let (job, &(event, since)) = (state.requests.front()?, sent.get(&(node, state.answers, state.id))?);
    let request = match (job, state.stage) {
        (Request::Lock, Stage::Releasing) => "release".to_owned(),
        (Request::Lock, _) => "acquire".to_owned(),
        (Request::Work, Stage::Reporting(task)) => format!("finished {task}"),
        (Request::Work, _) => "get-task".to_owned(),
        (request, _) => request.to_string(),
    };
    let seconds = (end - since + 500_000) / 1_000_000;
    let why = if seconds < 2 {
        let (event, since) = *begun.get(&(node, state.answers))?;
        text!("node-unfinished", client, request = job.to_string(), event, ms = since / 1_000)
    } else {
        let why = text!("node-unanswered", client, request, seconds);
        text!("node-waiting-since", why, id = state.id, event, ms = since / 1_000)
    };
    let Some(task) = TASKS.into_iter().find(|task| *job == Request::Work && !finished.contains(task)) else {
        return Some(why);
    };
    Some(match workers.iter().filter(|((other, ..), _)| *other == task).max_by_key(|(_, event)| **event) {
        Some(((_, worker, _), event)) => text!("node-task-stuck", why, task = task.to_string(), worker, event),
        None => text!("node-task-unassigned", why, task = task.to_string()),
    })
}

fn world(history: &History) -> &World<JavaScript> {
    history.run().downcast().expect("it runs a learner's code").0
}
