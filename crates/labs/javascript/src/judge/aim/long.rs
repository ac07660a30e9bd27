//! Faults after a long run. Playing hundreds of requests takes a while, so each such prefix is shared by many endings.

mod calm;
mod endings;
mod failure;
mod landmarks;
mod prefix;
mod slow_followers;

use quorum_kernel::{Choice, Contract};

use super::{Verdict, cluster::Cluster, dice::Dice, shorten::shorten};
pub use prefix::Prefix;
use prefix::SHAPES;
pub use slow_followers::{SLOW_FOLLOWERS_REQUESTS, run_slow_followers};

/// The events for one prefix and its endings.
pub const LONG_RUN_SHARE: u64 = 17_000;
const SHARE: usize = LONG_RUN_SHARE as usize;
/// The events in which each shape of prefix gets its share.
pub const LONG_RUN_EVENTS: u64 = (SHAPES.len() * SHARE) as u64;

/// Plays one request of the current prefix, or one of its endings. `spent` events have been counted so far.
pub fn run_long(prefix: &mut Option<Prefix>, choice: &Choice, seed: u64, spent: u64) -> Verdict {
    let (dice, used) = (&mut Dice::new(seed), (spent % LONG_RUN_SHARE) as usize);
    let shape = &SHAPES[(spent % LONG_RUN_EVENTS) as usize / SHARE];
    let contract = choice.program.as_ref().map(|program| program.contract);
    if shape.diverges() && (choice.servers < 3 || matches!(contract, Some(Contract::Election | Contract::Consensus))) {
        return Ok(SHARE);
    }
    let prefix = match prefix {
        Some(prefix) if used > 0 => prefix,
        slot => slot.insert(Prefix::new(Cluster::start(choice).map_err(|actions| shorten(choice, actions))?)),
    };
    // A prefix only counts for about a third of its share, so that even a slow design gets endings.
    let (before, limit) = (prefix.work(), if prefix.is_complete { SHARE } else { SHARE / 3 });
    let (index, result) = if !prefix.is_complete {
        (prefix.checkpoints.len() - 1, prefix.extend(shape, dice))
    } else if shape.diverges() {
        endings::play_after_divergence(prefix, dice)
    } else {
        endings::play(prefix, dice)
    };
    if let Some(failure) = result.err().and_then(|stop| failure::confirm(choice, prefix, index, stop)) {
        return Err(Box::new(failure));
    }
    Ok((prefix.work() - before).min(limit.saturating_sub(used)).max(1))
}
