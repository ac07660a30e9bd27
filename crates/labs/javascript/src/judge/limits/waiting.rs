//! Many clients wait at the same time.

use quorum_kernel::{Contract, text};

use super::steps::{self, DELIVERY_MS, SIZES, TRY_MS};
use crate::{
    Answer,
    judge::trial::{Outcome, PATIENCE_MS, Trial},
};

/// A run has no restart, or one while the clients wait.
const KINDS: u64 = 2;
pub const WAITING_RUNS: u64 = KINDS * SIZES.len() as u64;

/// Each client pauses once its request has arrived. Then they return one by one, because many correct designs for
/// consensus make no progress while hundreds of proposals compete.
pub fn many_waiting(trial: &mut Trial) -> Outcome {
    let (size, kind) = steps::size_and_kind(trial, KINDS);
    // A single store has no reason to make a request wait, so its largest runs would only repeat `many-client-ids`.
    let is_store = matches!(trial.contract, Contract::Register | Contract::Kv);
    if is_store && !steps::has_log(trial) && SIZES.last() == Some(&size) {
        return Ok(());
    }
    let (count, restarts) = (steps::affordable(trial, size), kind == 1);
    let run = |trial: &mut Trial| {
        steps::block(trial)?;
        // With a lock, c1 is its holder.
        for number in 1 + u32::from(trial.contract == Contract::Lock)..=count {
            let client = steps::enter(trial, number)?;
            steps::write(trial, client, number)?;
            trial.sleep(DELIVERY_MS)?;
            steps::pause(trial, client)?;
        }
        if restarts {
            steps::restart(trial)?;
        }
        steps::repair(trial)?;
        // A shop has to finish its orders without their customers.
        steps::finish(trial)?;
        if trial.contract == Contract::Lock {
            pass_lock_around(trial, (1..=count).collect())?;
        } else {
            (1..=count).try_for_each(|number| serve(trial, number))?;
        }
        check_writes(trial, count)
    };
    let id = if restarts { "node-with-waiting-and-restart" } else { "node-with-waiting" };
    steps::play(trial, run, |why| text!(id, why, count))
}

fn serve(trial: &mut Trial, number: u32) -> Outcome {
    let client = steps::enter(trial, number)?;
    steps::finish(trial)?;
    steps::pause(trial, client)
}

/// The server decides which client is next, so they all keep coming back. After a round in which none has finished, each
/// stays longer.
fn pass_lock_around(trial: &mut Trial, mut waiting: Vec<u32>) -> Outcome {
    let short_ms = (TRY_MS + 4 * DELIVERY_MS) * steps::own_servers(trial).len() as u64;
    let mut is_slow = false;
    while let Some(&first) = waiting.first() {
        let before = waiting.len();
        for number in waiting.clone() {
            let client = steps::enter(trial, number)?;
            let ms = if is_slow && waiting.len() == before { PATIENCE_MS } else { short_ms };
            trial.run_for(ms, |trial| trial.is_idle(client))?;
            if trial.is_idle(client) {
                waiting.retain(|other| *other != number);
            }
            steps::pause(trial, client)?;
        }
        if is_slow && waiting.len() == before {
            serve(trial, first)?;
            waiting.remove(0);
        }
        is_slow = waiting.len() == before;
        // A stack then empties as fast as a queue.
        waiting.reverse();
    }
    Ok(())
}

/// The contract's property loses sight of a write when its client makes way for another, so it would allow losing it.
fn check_writes(trial: &mut Trial, count: u32) -> Outcome {
    let reader = steps::enter(trial, 1)?;
    for nth in steps::to_read(trial, count) {
        steps::read(trial, reader, nth)?;
        if trial.contract == Contract::Kv && trial.answer == Some(Answer::Value(None)) {
            return Err(text!("node-write-lost", client = format!("c{nth}"), key = format!("k{nth}")));
        }
    }
    Ok(())
}
