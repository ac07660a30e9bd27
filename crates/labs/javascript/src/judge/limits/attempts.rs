//! Many attempts in a row fail, and then one has to succeed.

use quorum_kernel::{Contract, NodeId, text};
use quorum_sim::{LabeledAction, LinkEnds};

use super::steps::{self, SIZES, TRY_MS};
use crate::{
    client::Stage,
    judge::trial::{Outcome, Trial},
};

/// Why the attempts fail.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Obstacle {
    /// The replies are lost.
    LostReplies,
    /// The request has to wait.
    Blocked,
    /// Both, and the servers restart after each attempt.
    Restarts,
    /// Each worker stops with its task, after c1 has finished this many.
    DeadWorkers(u8),
}

const KINDS: u64 = 4;
pub const ATTEMPTS_RUNS: u64 = KINDS * SIZES.len() as u64;

pub fn many_attempts(trial: &mut Trial) -> Outcome {
    let (size, kind) = steps::size_and_kind(trial, KINDS);
    let count = steps::affordable(trial, size);
    // After two or four tasks, all workers get the same one: the last map, or the last reduce.
    let obstacle = match (kind, trial.contract) {
        (0, Contract::MapReduce) => Obstacle::DeadWorkers(2),
        (1, Contract::MapReduce) => Obstacle::DeadWorkers(4),
        (0, _) => return Ok(()),
        (1, _) => Obstacle::Blocked,
        (2, _) => Obstacle::LostReplies,
        _ => Obstacle::Restarts,
    };
    let run = |trial: &mut Trial| match obstacle {
        Obstacle::DeadWorkers(finished) => lose_workers(trial, count, finished),
        _ => keep_trying(trial, count, obstacle),
    };
    let id = match obstacle {
        Obstacle::LostReplies => "node-with-lost-replies",
        Obstacle::Blocked => "node-with-long-wait",
        Obstacle::Restarts => "node-with-restarts",
        Obstacle::DeadWorkers(_) => "node-with-dead-workers",
    };
    steps::play(trial, run, |why| text!(id, why, count))
}

/// c2 repeats its request at least this many times.
fn keep_trying(trial: &mut Trial, count: u32, obstacle: Obstacle) -> Outcome {
    if obstacle != Obstacle::LostReplies {
        steps::block(trial)?;
    }
    if obstacle != Obstacle::Blocked {
        let cut = |server| LabeledAction::Cut(LinkEnds { a: server, b: NodeId::client(2), both: false });
        steps::own_servers(trial).try_for_each(|server| trial.act(cut(server)))?;
    }
    // In a shop, it's a book, which needs all services.
    steps::write(trial, 2, 0)?;
    for _ in 0..count {
        trial.sleep(TRY_MS)?;
        if obstacle == Obstacle::Restarts {
            steps::restart(trial)?;
        }
    }
    steps::repair(trial)?;
    let reader = steps::enter(trial, 1)?;
    steps::finish(trial)?;
    steps::read(trial, reader, 0)
}

fn lose_workers(trial: &mut Trial, count: u32, finished: u8) -> Outcome {
    let is_working = |trial: &Trial, worker| matches!(trial.stage(worker), Stage::Working(_));
    trial.write(1)?;
    for _ in 0..finished {
        trial.outlast_backoff(|trial| is_working(trial, 1))?;
        trial.outlast_backoff(|trial| !is_working(trial, 1))?;
    }
    let mut worker = 1;
    for next in 2..=count + 1 {
        trial.outlast_backoff(|trial| is_working(trial, worker) || trial.is_idle(worker))?;
        steps::pause(trial, worker)?;
        worker = steps::enter(trial, next)?;
        trial.write(worker)?;
    }
    steps::finish(trial)
}
