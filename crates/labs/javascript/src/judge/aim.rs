//! The attack that aims. Servers take turns, and faults come at the moments at which they're most likely to matter.
//!
//! Turns only check safety, and they assume nothing about time. So every correct design passes.

mod cluster;
mod coverage;
mod dice;
mod explain;
mod long;
mod meter;
pub mod plans;
mod shorten;
mod turn;

use quorum_kernel::{Choice, Members, Text};
use quorum_sim::Recording;

use cluster::{Cluster, Outcome};
pub use coverage::Corpus;
pub use dice::Dice;
pub use explain::data_in;
pub use long::{LONG_RUN_EVENTS, LONG_RUN_SHARE, Prefix, SLOW_FOLLOWERS_REQUESTS, run_long, run_slow_followers};
pub use meter::has_outgrown_limits;
use shorten::shorten;
use turn::Turn;

/// How many steps a run took if it has passed. Otherwise, why it fails, and the run.
pub type Verdict = Result<usize, Box<(Text, Recording)>>;

/// Plays one run of a plan.
pub fn run(choice: &Choice, plan: impl Fn(&mut Dice, Members) -> Vec<Turn>, seed: u64) -> Verdict {
    let dice = &mut Dice::new(seed);
    let run = Cluster::start(choice).and_then(|mut cluster| {
        let turns = plan(dice, cluster.world.members());
        Ok(play(&turns, &mut cluster, dice)? + audit(cluster, dice)?)
    });
    run.map_err(|actions| shorten(choice, actions))
}

/// Plays one run of [`plans::minority`]. That has reads of its own, and without an audit, many more runs fit into the test.
pub fn run_minority(choice: &Choice, seed: u64) -> Verdict {
    let dice = &mut Dice::new(seed);
    let run = Cluster::start(choice)
        .and_then(|mut cluster| play(&plans::minority(dice, cluster.world.members()), &mut cluster, dice));
    run.map_err(|actions| shorten(choice, actions))
}

fn play(turns: &[Turn], cluster: &mut Cluster, dice: &mut Dice) -> Outcome<usize> {
    turns.iter().map(|turn| turn.play(cluster, dice)).sum()
}

/// Shows clients what the faults have left behind.
fn audit(mut cluster: Cluster, dice: &mut Dice) -> Outcome<usize> {
    if dice.chance(50) {
        cluster.release_answers()?;
    }
    let audits = plans::audits(dice, cluster.world.members(), cluster.world.config().contract);
    audits.iter().map(|turns| play(turns, &mut cluster.clone(), dice)).sum()
}
