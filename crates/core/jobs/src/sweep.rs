//! Sweeps a range of seeds on all cores.

use std::{
    ops::Range,
    sync::atomic::{AtomicU64, Ordering},
    thread,
};

use quorum_kernel::{BadChoice, Choice, LabProtocol, Options};
use quorum_sim::{Finding, sweep_seed};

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

/// A protocol's settings and functions, for a sweep.
pub struct SweepTarget {
    default: Choice,
    other_options: &'static [&'static [(&'static str, u32)]],
    check: fn(&Choice) -> Result<(), BadChoice>,
    sweep_seed: fn(&Choice, u64) -> Option<Finding>,
}

impl SweepTarget {
    pub fn of<P: LabProtocol>() -> Self {
        Self {
            default: P::default_choice(),
            other_options: P::SWEPT_OPTIONS,
            check: |choice| P::configure(choice).map(drop),
            sweep_seed: sweep_seed::<P>,
        }
    }
}

impl SweepJob {
    pub(crate) fn run(&self, protocol: &SweepTarget) -> Result<Option<Finding>, BadChoice> {
        let SweepTarget { default, other_options, check, sweep_seed } = protocol;
        // With one client, requests would never be concurrent.
        let clients = default.clients.max(2);
        let sized = |servers| Choice {
            servers,
            clients,
            mutant: self.mutant.clone(),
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
        let choice_of = |seed: u64| &choices[(seed / 16 % choices.len() as u64) as usize];
        // Each thread takes the next seed. If several threads find a violation, the one with the lowest seed counts, so
        // the result doesn't depend on the number of threads.
        let (next, stop) = (AtomicU64::new(self.seeds.start), AtomicU64::new(self.seeds.end));
        let work = || {
            let mut found: Option<Finding> = None;
            loop {
                let seed = next.fetch_add(1, Ordering::Relaxed);
                if seed >= stop.load(Ordering::Relaxed) {
                    return found;
                }
                if let Some(finding) = sweep_seed(choice_of(seed), seed) {
                    stop.fetch_min(seed, Ordering::Relaxed);
                    found = Some(found.filter(|other| other.seed < seed).unwrap_or(finding));
                }
            }
        };
        let threads = thread::available_parallelism().map_or(1, usize::from);
        let found: Vec<Option<Finding>> = thread::scope(|scope| {
            let workers: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
            workers
                .into_iter()
                .map(|worker| worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
                .collect()
        });
        Ok(found.into_iter().flatten().min_by_key(|finding| finding.seed))
    }
}
