//! Faults after a long run. Playing hundreds of requests takes a while, so each such prefix is shared by many endings.

mod calm;
mod endings;
mod failure;
mod landmarks;
mod prefix;

use quorum_kernel::Choice;

use super::{Verdict, cluster::Cluster, dice::Dice, shorten::shorten};
use prefix::{Prefix, SHAPES};

/// The events for one prefix and its endings.
const SHARE: usize = 20_000;
/// The events in which each shape of prefix gets its share.
pub const LONG_RUN_EVENTS: u64 = (SHAPES.len() * SHARE) as u64;

#[derive(Default)]
pub struct LongRuns {
    prefix: Option<Prefix>,
    /// How many events have been counted.
    spent: usize,
}

impl LongRuns {
    /// Plays the next prefix, or one ending of the current one.
    pub fn run(&mut self, choice: &Choice, seed: u64) -> Verdict {
        let (dice, left) = (&mut Dice::new(seed), SHARE - self.spent % SHARE);
        let (prefix, index, result, events) = match &mut self.prefix {
            Some(prefix) if left < SHARE => {
                let before = prefix.work();
                let (index, result) = endings::play(prefix, dice);
                (&*prefix, index, result, prefix.work() - before)
            }
            slot => {
                let start = Cluster::start(choice).map_err(|actions| shorten(choice, actions))?;
                let prefix = slot.insert(Prefix::new(start));
                let result = prefix.play(&SHAPES[self.spent / SHARE % SHAPES.len()], dice);
                // Even a slow design gets some endings.
                (&*prefix, prefix.checkpoints.len() - 1, result, prefix.work().min(SHARE / 2))
            }
        };
        let before = prefix.work();
        if let Some(failure) = result.err().and_then(|stop| failure::confirm(choice, prefix, index, stop)) {
            return Err(Box::new(failure));
        }
        let events = (events + prefix.work() - before).clamp(1, left);
        self.spent += events;
        Ok(events)
    }
}
