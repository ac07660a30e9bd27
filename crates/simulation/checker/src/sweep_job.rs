//! Sweeps a range of seeds on all cores.

use std::{
    ops::Range,
    sync::atomic::{AtomicU64, Ordering},
    thread,
};

use quorum_kernel::{BadChoice, Choice, Options};
use quorum_sim::{Coverage, ProtocolInfo};

/// What to sweep.
#[derive(Clone, Debug, Default)]
pub struct SweepJob {
    /// The seeds.
    pub seeds: Range<u64>,
    /// The ID of a buggy variant, if not the correct protocol.
    pub mutant: Option<String>,
    /// The protocol's settings.
    pub options: Options,
    /// The number of servers. If omitted, the default, with an occasional small cluster.
    pub servers: Option<u8>,
}

/// What a sweep has found, and what it has checked.
#[derive(Clone, Debug)]
pub struct SweepReport {
    /// The lowest seed with a violation, and its cluster.
    pub first_bad: Option<(Choice, u64)>,
    /// After a violation, this depends on how far the other threads had got.
    pub coverage: Coverage,
}

impl SweepJob {
    /// The clusters that the seeds take turns with.
    ///
    /// # Errors
    /// If the protocol doesn't support the size, the settings or the variant.
    pub fn choices(&self, protocol: &ProtocolInfo) -> Result<Vec<Choice>, BadChoice> {
        let (default, other_options) = ((protocol.default_choice)(), protocol.swept_options);
        let check = |choice: &Choice| protocol.check(choice);
        // With one client, requests would never be concurrent.
        let clients = default.clients.max(2);
        let sized = |servers| Choice {
            servers,
            clients,
            mutant: protocol.in_listed_order(self.mutant.as_deref()),
            options: self.options.clone(),
            program: None,
        };
        let choice = sized(self.servers.unwrap_or(default.servers));
        check(&choice)?;
        // Unless a size is given, every other group of 16 seeds runs a cluster with three servers, the fewest that
        // tolerate a crash. In a small cluster, fewer things have to go wrong before a bug shows.
        let small = Some(sized(3)).filter(|small| self.servers.is_none() && check(small).is_ok());
        let mut choices = vec![choice.clone(), small.unwrap_or(choice)];
        // Unless something else is asked for, the protocol's other settings take turns with its defaults.
        for options in other_options.iter().filter(|_| self.mutant.is_none() && self.options.is_empty()) {
            let options: Options = options.iter().map(|(id, value)| ((*id).to_owned(), *value)).collect();
            let both = [0, 1].map(|size| Choice { options: options.clone(), ..choices[size].clone() });
            choices.extend(both.into_iter().filter(|choice| check(choice).is_ok()));
        }
        Ok(choices)
    }

    /// Runs the seeds until one has a violation. With `only`, it ignores all other properties.
    ///
    /// # Errors
    /// As for [`SweepJob::choices`].
    pub fn run(&self, protocol: &'static ProtocolInfo, only: Option<&str>) -> Result<SweepReport, BadChoice> {
        self.run_reporting(protocol, only, &|| {})
    }

    /// Like [`SweepJob::run`], but calls `on_seed` after each seed.
    pub fn run_reporting(
        &self,
        protocol: &'static ProtocolInfo,
        only: Option<&str>,
        on_seed: &(dyn Fn() + Sync),
    ) -> Result<SweepReport, BadChoice> {
        let choices = self.choices(protocol)?;
        let choice_of = |seed: u64| &choices[turn(seed, choices.len() as u64) as usize];
        // Each thread takes the next seed. If several threads find a violation, the one with the lowest seed counts, so
        // the result doesn't depend on the number of threads.
        let (next, stop) = (AtomicU64::new(self.seeds.start), AtomicU64::new(self.seeds.end));
        let work = || {
            let mut coverage = Coverage::default();
            let seeds = core::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
            for seed in seeds.take_while(|seed| *seed < stop.load(Ordering::Relaxed)) {
                if protocol.violated_in_seed(choice_of(seed), seed, only, &mut coverage).is_some() {
                    stop.fetch_min(seed, Ordering::Relaxed);
                }
                on_seed();
            }
            coverage
        };
        let threads = thread::available_parallelism().map_or(1, usize::from);
        let mut coverage = Coverage::default();
        thread::scope(|scope| {
            let workers: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
            for worker in workers {
                coverage.add(worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
            }
        });
        let seed = stop.into_inner();
        Ok(SweepReport { first_bad: (seed < self.seeds.end).then(|| (choice_of(seed).clone(), seed)), coverage })
    }
}

/// Which of several clusters a seed runs. They take turns, with 16 seeds each.
///
/// The seeds' fault mixes repeat after three turns. If the number of clusters is a multiple of three, each round
/// therefore starts one cluster later. Otherwise, a cluster would always get the same mixes.
fn turn(seed: u64, clusters: u64) -> u64 {
    let group = seed / 16;
    let shift = if clusters.is_multiple_of(3) { group / clusters } else { 0 };
    (group + shift) % clusters
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::turn;

    /// A seed's fault mix and pace repeat after this many seeds (`quorum_sim`'s `FaultMix::of`).
    const FAULT_PERIOD: u64 = 24;

    #[test]
    fn every_cluster_gets_every_fault_mix() {
        for clusters in 2..=24 {
            let met: BTreeSet<_> = (0..2_000).map(|seed| (turn(seed, clusters), seed % FAULT_PERIOD)).collect();
            assert_eq!(met.len() as u64, clusters * FAULT_PERIOD, "{clusters} clusters");
        }
    }

    #[test]
    fn the_seeds_of_buggy_variants_keep_their_clusters() {
        assert!((0..2_000).all(|seed| turn(seed, 2) == seed / 16 % 2));
    }
}
