//! Many requests, one after the other. Then the servers restart, and copies of some of those requests arrive.

use quorum_kernel::{Contract, NodeId, text};

use super::steps::{self, DELIVERY_MS, SIZES};
use crate::judge::trial::{Outcome, Trial};

pub const HISTORY_RUNS: u64 = SIZES.len() as u64;
/// How long the last requests have been under way when the servers crash, in milliseconds.
const CRASHES_AFTER_MS: [u64; 4] = [25, 55, 85, 115];
/// The network keeps copies for longer than any run lasts.
const KEPT_US: u64 = 100_000_000_000;

pub fn many_requests(trial: &mut Trial) -> Outcome {
    let count = steps::affordable(trial, steps::size_and_kind(trial, 1).0);
    let run = |trial: &mut Trial| play(trial, count, |nth| if nth.is_multiple_of(4) { 2 } else { 1 });
    steps::play(trial, run, |why| text!("node-with-requests", why, count))
}

/// c1 keeps coming back, so that its request 11 meets c11's request 1.
pub fn many_client_ids(trial: &mut Trial) -> Outcome {
    let (count, _) = steps::size_and_kind(trial, 1);
    let run = |trial: &mut Trial| play(trial, count, |nth| if nth.is_multiple_of(25) { 1 } else { nth });
    steps::play(trial, run, |why| text!("node-with-clients", why, count))
}

fn play(trial: &mut Trial, count: u32, client_of: fn(u32) -> u32) -> Outcome {
    trial.kept_us = KEPT_US;
    for nth in 1..=count {
        let client = steps::enter(trial, client_of(nth))?;
        trial.keeps_copies = steps::is_near_end(nth, count);
        steps::write(trial, client, nth)?;
        // Any server can be the leader later, so each gets a copy. In an election, each gets the request anyway.
        if trial.keeps_copies && trial.contract != Contract::Election {
            steps::own_servers(trial).skip(1).try_for_each(|_| trial.fire_timer(NodeId::client(client)))?;
        }
        // Copies of later retries would pile up if the request were stuck.
        trial.sleep(DELIVERY_MS)?;
        trial.keeps_copies = false;
        steps::finish(trial)?;
        if let Some(order) = trial.orders().canceled() {
            return Err(text!("node-shop-gave-up", order));
        }
    }
    // Some servers only forget while they run, and others only when they restart.
    deliver_copies(trial, 0)?;
    for (nth, ms) in (count + 1..).zip(CRASHES_AFTER_MS) {
        let client = steps::enter(trial, client_of(nth))?;
        steps::write(trial, client, nth)?;
        trial.sleep(ms)?;
        steps::restart(trial)?;
        steps::finish(trial)?;
    }
    deliver_copies(trial, 1)?;
    let reader = steps::enter(trial, 1)?;
    steps::to_read(trial, count + CRASHES_AFTER_MS.len() as u32)
        .into_iter()
        .try_for_each(|nth| steps::read(trial, reader, nth))
}

/// Delivers the copies from every other client, and then a new request.
fn deliver_copies(trial: &mut Trial, parity: u8) -> Outcome {
    let client = steps::enter(trial, 1)?;
    trial.deliver_copies_if(|from, _| from.number() % 2 == parity)?;
    steps::read(trial, client, 1)
}
