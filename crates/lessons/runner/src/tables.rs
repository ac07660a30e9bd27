//! A second judge of the rules that a table lists as right. The first is the author's own positions, which can miss a bug.

use quorum_checker::SweepJob;
use quorum_game::{
    AnyBoard, Fault, Game,
    format::{RuleRepair, RuleTable},
};
use quorum_kernel::{Choice, Options, Text, text};
use quorum_sim::{Coverage, ProtocolInfo};

/// The fewest random runs that a rule has to survive.
const SEEDS_MIN: u64 = 48;
/// The most random runs that may be needed to break the tempting rule.
const SEEDS_MAX: u64 = 400;

fn fault(field: &str, problem: Text) -> Fault {
    Fault { field: format!("repair.table.{field}"), problem }
}

/// Checks the table of the step with this index, if it has one.
pub fn check(protocol: &'static ProtocolInfo, board: AnyBoard, game: &Game, index: usize) -> Result<(), Fault> {
    let Some((repair, table)) = game.table(index) else { return Ok(()) };
    let mut is_known = true;
    for (_, cases) in table.right_rules() {
        let settings = Options::from_iter(table.settings(&cases));
        for own in board.cases.iter().filter(|own| own.cases.iter().any(|id| settings.contains_key(*id))) {
            match own.holds(&settings) {
                Some(true) => {}
                Some(false) => return Err(fault("holds", text!("table-is-wrong", rule = table.spell(&cases)))),
                None => is_known = false,
            }
        }
    }
    if is_known { Ok(()) } else { Sweeps { protocol, jobs: jobs(game, index, repair, table), table }.check() }
}

/// The cluster of the table's first position with the game's settings, and the author's other size if there is one.
fn jobs(game: &Game, index: usize, repair: &RuleRepair, table: &RuleTable) -> Vec<SweepJob> {
    let rules = game.with_option(game.options_at(index), &repair.right);
    let own = repair.attacks.first().map(|position| {
        let Choice { servers, options, .. } = game.choice(&position.cluster, &rules);
        SweepJob { servers: Some(servers), options, ..SweepJob::default() }
    });
    let other = table.servers.map(|servers| SweepJob { servers: Some(servers), ..SweepJob::default() });
    own.into_iter().chain(other).collect()
}

struct Sweeps<'a> {
    protocol: &'static ProtocolInfo,
    jobs: Vec<SweepJob>,
    table: &'a RuleTable,
}

impl Sweeps<'_> {
    /// The rules have to survive the runs that break the tempting one. Runs that can't break it prove nothing.
    fn check(&self) -> Result<(), Fault> {
        let tempting = self.table.read(&self.table.tempting).unwrap_or_default();
        let Some((last_seed, _)) = self.first_violation(&tempting, SEEDS_MAX)? else {
            return Err(fault("tempting", text!("table-sweeps-too-weak", seeds = SEEDS_MAX)));
        };
        for (_, cases) in self.table.right_rules() {
            if let Some((seed, property)) = self.first_violation(&cases, SEEDS_MIN.max(last_seed + 1))? {
                return Err(fault(
                    "holds",
                    text!("table-fails-sweep", rule = self.table.spell(&cases), property, seed),
                ));
            }
        }
        Ok(())
    }

    /// The lowest seed in which a rule breaks a property, with that property's ID.
    fn first_violation(&self, cases: &[u8], seeds: u64) -> Result<Option<(u64, &'static str)>, Fault> {
        let mut clusters = Vec::new();
        for mut job in self.jobs.iter().cloned() {
            job.options.extend(self.table.settings(cases));
            clusters.extend(job.choices(self.protocol).map_err(|bad| fault("servers", bad.text()))?);
        }
        clusters.dedup();
        let violated = |seed, cluster| self.protocol.violated_in_seed(cluster, seed, None, &mut Coverage::default());
        Ok((0..seeds).find_map(|seed| Some((seed, clusters.iter().find_map(|cluster| violated(seed, cluster))?))))
    }
}
