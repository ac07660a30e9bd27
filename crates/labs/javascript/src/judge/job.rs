//! The scripted tests that only a MapReduce coordinator gets.

use std::collections::BTreeSet;

use quorum_kernel::{NodeId, text};
use quorum_sim::LabeledAction;

use super::trial::{CLIENTS, Outcome, Trial};
use crate::{client::Stage, job::Task};

/// Waits until a worker has begun its next task, and returns that. `None` if it hears that the job is done.
fn next_task(trial: &mut Trial, worker: u8) -> Outcome<Option<Task>> {
    trial.until_stage(worker, |stage| !matches!(stage, Stage::Working(_)))?;
    let stage = trial.until_stage(worker, |stage| matches!(stage, Stage::Working(_) | Stage::Idle))?;
    Ok(if let Stage::Working(task) = stage { Some(task) } else { None })
}

/// c1 starts, and stops while it works on one of its tasks. The seed decides which.
fn stall(trial: &mut Trial) -> Outcome {
    trial.write(1)?;
    (0..=trial.seed % 5).try_for_each(|_| next_task(trial, 1).map(drop))?;
    trial.act(LabeledAction::Pause(NodeId::client(1)))
}

/// Each worker stops once it has its task, so all three have theirs at the same time.
pub fn in_parallel(trial: &mut Trial) -> Outcome {
    let mut tasks = BTreeSet::new();
    for worker in 1..=CLIENTS {
        trial.write(worker)?;
        if let Some(task) = next_task(trial, worker)?.filter(|task| !tasks.insert(*task)) {
            return Err(text!("node-same-task", task = task.to_string()));
        }
        trial.act(LabeledAction::Pause(NodeId::client(worker)))?;
    }
    Ok(())
}

/// In every other run, the worker that takes over dies too.
pub fn dead_worker(trial: &mut Trial) -> Outcome {
    stall(trial)?;
    if trial.seed >= 5 {
        trial.write(3)?;
        trial.sleep(20)?;
        next_task(trial, 3)?;
        trial.act(LabeledAction::Pause(NodeId::client(3)))?;
    }
    trial.read(2)
}

/// c1 comes back once c2 has taken over its task. Meanwhile, c3 sits on another task, and c2 can be ahead or behind.
pub fn slow_worker(trial: &mut Trial) -> Outcome {
    stall(trial)?;
    let stalled = trial.stage(1);
    trial.write(2)?;
    trial.until_stage(2, |stage| stage == stalled || stage == Stage::Idle)?;
    if trial.seed >= 10 {
        trial.until_stage(2, |stage| stage != stalled)?;
    }
    trial.write(3)?;
    trial.sleep(trial.seed / 5 % 2 * 30)?;
    trial.act(LabeledAction::Resume(NodeId::client(1)))?;
    trial.settle()
}

/// The coordinator restarts after it has answered a report. In half of the runs, a dead worker has a task too.
pub fn keeps_progress(trial: &mut Trial) -> Outcome {
    if trial.seed >= 4 {
        trial.write(2)?;
        next_task(trial, 2)?;
        trial.act(LabeledAction::Pause(NodeId::client(2)))?;
    }
    trial.write(1)?;
    let mut tasks = BTreeSet::new();
    while let Some(task) = next_task(trial, 1)? {
        if !tasks.insert(task) {
            return Err(text!("node-task-again", task = task.to_string()));
        }
        if tasks.len() as u64 == 1 + trial.seed % 4 {
            trial.until_stage(1, |stage| stage == Stage::Waiting)?;
            trial.servers().try_for_each(|server| trial.crash(server))?;
            trial.restart_all()?;
        }
    }
    Ok(())
}
