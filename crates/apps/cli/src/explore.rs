//! `quorum explore`.

use std::{
    path::{Path, PathBuf},
    thread,
    time::Instant,
};

use anyhow::{Context, Result, anyhow, bail, ensure};
use quorum_checker::{
    Limit,
    search_job::{BadSearchJob, FoundViolation, RunningSearch, SearchJob, SearchResult},
};
use quorum_dispatch::{begin, declared};
use quorum_kernel::{Bounds, Budget, Fault, Method, Timing};
use quorum_protocols::jobs;
use quorum_sim::Recording;
use quorum_text::say;

use crate::{Outcome, progress, replay, scenario::parse_setting};

/// How many states are searched between two updates of the progress bar.
const SLICE: usize = 4_096;
/// The seed of the recording of a violation. The recording contains every action, so the seed only decides when things
/// are due.
const SEED: u64 = 1;

/// What to search, and how far. Omitted options take the values that the protocol or its variant declares.
#[derive(clap::Args)]
pub struct Explore {
    /// The protocol ID.
    protocol: String,
    /// Search this buggy variant instead of the correct protocol. Can be repeated.
    #[arg(long)]
    mutant: Vec<String>,
    /// The property to check, or “all” for every safety property.
    #[arg(long)]
    property: Option<String>,
    /// Look for the shortest run in which this condition becomes true, instead of a violation: '{"leader": {"term": 2}}'.
    /// `quorum predicates` lists the conditions.
    #[arg(long, value_name = "CONDITION", conflicts_with_all = ["property", "depth_first", "walks", "seeds", "up_to_names"])]
    until: Option<String>,
    /// The number of servers.
    #[arg(long, visible_alias = "servers")]
    nodes: Option<u8>,
    /// The number of clients.
    #[arg(long)]
    clients: Option<u8>,
    /// A protocol setting, such as fencing=1. Can be repeated.
    #[arg(long, value_parser = parse_setting)]
    set: Vec<(String, u32)>,
    /// Client requests, in order: “put x 1” for c1, or “c2 put x 1” for another client.
    #[arg(long)]
    request: Vec<String>,
    /// The maximum number of timeouts (255 means unlimited, here and for the other faults).
    #[arg(long)]
    fires: Option<u8>,
    /// The maximum number of crashes. A node can also crash while it handles an event.
    #[arg(long)]
    crashes: Option<u8>,
    /// Only let nodes crash between events, not while they handle one.
    #[arg(long)]
    between_steps: bool,
    /// Treat states as equal if they only differ in the names of interchangeable nodes.
    #[arg(long)]
    up_to_names: bool,
    /// The maximum number of lost disks.
    #[arg(long)]
    wipes: Option<u8>,
    /// The maximum number of lost messages. (Without --delay, a message can also be delayed forever.)
    #[arg(long)]
    drops: Option<u8>,
    /// The maximum number of duplicated messages.
    #[arg(long)]
    duplicates: Option<u8>,
    /// The maximum number of links cut, counting each direction.
    #[arg(long)]
    cuts: Option<u8>,
    /// The maximum number of pauses.
    #[arg(long)]
    pauses: Option<u8>,
    /// Bounded time: a message arrives or is lost within this many ticks.
    #[arg(long)]
    delay: Option<u32>,
    /// Bounded time: a clock gains or loses at most one tick in this many.
    #[arg(long)]
    drift: Option<u32>,
    /// Bounded time: a pause lasts at most this many ticks.
    #[arg(long)]
    pause: Option<u32>,
    /// Start where this recording or link ends, or after this scenario's script, instead of with a new run.
    #[arg(long)]
    from: Option<String>,
    /// Search depth first, up to this many actions deep.
    #[arg(long, conflicts_with_all = ["walks", "seeds"])]
    depth_first: Option<u32>,
    /// Do this many random walks instead of a full search.
    #[arg(long, conflicts_with = "seeds")]
    walks: Option<u32>,
    /// The maximum number of actions in a walk.
    #[arg(long, default_value_t = 200, requires = "walks")]
    steps: u32,
    /// Run this many seeds with random faults instead of a full search.
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..))]
    seeds: Option<u64>,
    /// The maximum number of actions in a run.
    #[arg(long)]
    depth: Option<u32>,
    /// Stop after this many states.
    #[arg(long, default_value_t = 20_000_000)]
    states: u32,
    /// Stop when the states take up this much memory, in megabytes.
    #[arg(long, default_value_t = 2_048)]
    megabytes: u64,
    /// The number of threads [default: one per core]. It doesn't affect the result.
    #[arg(long)]
    threads: Option<usize>,
    /// Where to save the recording of the run that was found.
    #[arg(long, default_value = "violation.json")]
    out: PathBuf,
}

pub fn explore(explore: Explore) -> Result<Outcome> {
    let job = explore.job()?;
    let threads = explore.threads.unwrap_or_else(|| thread::available_parallelism().map_or(1, usize::from));
    // Too few crashes aren't a mistake, so scripts get the search's answer.
    if let Some(why) = jobs().objection(&job).filter(|why| why.id != "question-few-crashes") {
        let advice = if why.id == "question-missing-node" { " Set its size with --nodes and --clients." } else { "" };
        bail!("{}{advice}", say(&why));
    }
    let mut search = begin(&job).map_err(job_error)?;
    let begun = Instant::now();
    let progress_bar = progress::line("{human_pos} states, {per_sec}, {msg}");
    let end = loop {
        let progress = search.progress();
        progress_bar.set_position(progress.states);
        progress_bar.set_message(format!("depth {}, {} waiting", progress.depth, progress.waiting));
        let slice = if job.is_sweep() { 1 } else { SLICE };
        if let Some(end) = search.advance(slice, threads).map_err(job_error)? {
            break end;
        }
    };
    progress_bar.finish_and_clear();
    print_summary(&*search, begun);
    let outcome = match job.goal() {
        Some(_) => print_answer(&end, search.progress().depth, job.budget, &explore.out),
        None => print_verdict(&end, job.method, &explore.out),
    };
    if !matches!(end, SearchResult::Found(_)) {
        print_scope(&job);
    }
    outcome
}

/// Says whether a property is violated.
fn print_verdict(end: &SearchResult, method: Method, out: &Path) -> Result<Outcome> {
    match end {
        SearchResult::Complete { sometimes } => {
            for (property, met) in sometimes {
                println!("{}  {property} (sometimes)", if *met { "seen " } else { "never" });
            }
            println!("{}", complete(method));
            Ok(Outcome::Good)
        }
        SearchResult::Stopped(limit) => {
            println!("stopped by the limit on {}; no violation so far", limit_name(*limit));
            Ok(Outcome::Stopped)
        }
        SearchResult::Found(found) => {
            println!("{} is false: {}", found.property, say(&found.detail));
            print_run(found, out)?;
            Ok(Outcome::Wrong)
        }
    }
}

/// Says whether a condition can become true, and otherwise how far the search went.
fn print_answer(end: &SearchResult, depth: u32, budget: Budget, out: &Path) -> Result<Outcome> {
    let allowed = Fault::ALL.into_iter().filter(|fault| budget.left(*fault) > 0);
    let allowed: Vec<_> = allowed.map(|fault| format!("--{} {}", fault.word(), budget.left(fault))).collect();
    let allowed = if allowed.is_empty() { "no faults".to_owned() } else { allowed.join(" ") };
    match end {
        SearchResult::Found(found) => {
            println!("yes, this can happen");
            print_run(found, out)?;
            Ok(Outcome::Good)
        }
        SearchResult::Complete { .. } => {
            println!("no: the condition is false in every state that this search reaches with {allowed}");
            Ok(Outcome::Wrong)
        }
        SearchResult::Stopped(limit) => {
            let limit = limit_name(*limit);
            println!(
                "unknown: stopped by the limit on {limit}. With {allowed}, no run of up to {depth} actions reaches it"
            );
            Ok(Outcome::Stopped)
        }
    }
}

fn print_scope(job: &SearchJob) {
    for paragraph in jobs().scope(job) {
        println!("  {}", paragraph.iter().map(say).collect::<Vec<_>>().join(" "));
    }
    if !job.is_sweep() {
        let property = if job.goal().is_none() { "--property, " } else { "" };
        println!("To search more, use --nodes, --clients, --request, {property}and faults such as --crashes.");
    }
}

fn job_error(error: BadSearchJob) -> anyhow::Error {
    anyhow!("{}", say(&error.text()))
}

impl Explore {
    /// The search that the protocol declares, changed by the options given here.
    fn job(&self) -> Result<SearchJob> {
        crate::any_protocol::listed(&self.protocol)?;
        let mut job =
            declared(&self.protocol, crate::scenario::joined(&self.mutant).as_deref(), SEED).map_err(job_error)?;
        self.change_start(&mut job)?;
        if let Some(property) = &self.property {
            job.property = Some(property.clone()).filter(|property| property != "all");
        }
        if !self.request.is_empty() {
            job.requests = self.request.iter().map(|text| addressed(text)).collect();
        }
        self.change_budget(&mut job.budget);
        job.within_steps &= !self.between_steps;
        job.up_to_names |= self.up_to_names;
        ensure!(self.drift != Some(0), "--drift has to be at least 1. For clocks that don’t drift, leave it out");
        if self.delay.is_some() || self.drift.is_some() || self.pause.is_some() {
            let before = if let Timing::Bounded(bounds) = job.timing { bounds } else { Bounds::default() };
            job.timing = Timing::Bounded(Bounds {
                drift: self.drift.or(before.drift),
                delay: self.delay.or(before.delay),
                pause: self.pause.or(before.pause),
            });
        }
        job.method = match (self.depth_first, self.walks, self.seeds) {
            (Some(depth), ..) => Method::DepthFirst { depth },
            (_, Some(walks), _) => Method::Walk { walks, steps: self.steps },
            (.., Some(seeds)) => Method::Sweep { seeds },
            _ => job.method,
        };
        if let Some(json) = &self.until {
            job = SearchJob { method: Method::BreadthFirst, ..job.looking_for(&self.condition(json)?) };
        }
        job.limits.depth = self.depth.unwrap_or(job.limits.depth);
        job.limits.states = self.states;
        job.limits.bytes = self.megabytes.saturating_mul(1 << 20);
        Ok(job)
    }

    fn condition(&self, json: &str) -> Result<serde_json::Value> {
        let advice = || format!("--until needs a condition in JSON. To list them: quorum predicates {}", self.protocol);
        let condition = serde_json::from_str(json).with_context(advice)?;
        let (first, last) = quorum_checker::search_job::stages(&condition);
        for stage in first.into_iter().chain([last]) {
            crate::any_protocol::listed(&self.protocol)?.condition(stage).with_context(advice)?;
        }
        Ok(condition)
    }

    /// Changes where the search starts, if the options say so: where a recording ends, or at the start of another
    /// cluster.
    fn change_start(&self, job: &mut SearchJob) -> Result<()> {
        if let Some(file) = &self.from {
            job.start = replay::read(file, |script_end| script_end)?.into_recording()?;
            let own = &job.start.scenario;
            ensure!(own.protocol == self.protocol, "{file} is a run of `{}`", own.protocol);
            let in_order =
                |mutant| crate::any_protocol::listed(&own.protocol).map(|it| it.info.in_listed_order(mutant));
            let asked = crate::scenario::joined(&self.mutant);
            let is_same = (asked.is_none() || in_order(asked.as_deref())? == in_order(own.mutant.as_deref())?)
                && self.nodes.is_none_or(|nodes| nodes == own.servers)
                && self.clients.is_none_or(|clients| clients == own.clients)
                && self.set.iter().all(|(id, value)| own.options.get(id) == Some(value));
            if !is_same {
                eprintln!("warning: {file} has its own cluster, settings and variants, and the search keeps them");
            }
            return Ok(());
        }
        let named = self.request.iter().filter_map(|text| addressed(text).split_once(' ')?.0[1..].parse::<u8>().ok());
        let clients = named.max().max(self.clients);
        if self.nodes.is_none() && clients.is_none() && self.set.is_empty() {
            return Ok(());
        }
        let mut scenario = job.start.scenario.clone();
        scenario.servers = self.nodes.unwrap_or(scenario.servers);
        scenario.clients = match clients {
            // Without servers, the clients are the cluster, so naming fewer of them doesn't shrink it.
            Some(named) if scenario.servers == 0 && self.clients.is_none() => named.max(scenario.clients),
            clients => clients.unwrap_or(scenario.clients),
        };
        scenario.options.extend(self.set.iter().cloned());
        job.start = Recording { scenario, ..job.start.begun() };
        Ok(())
    }

    fn change_budget(&self, budget: &mut Budget) {
        for (fault, times) in [
            (Fault::Fire, self.fires),
            (Fault::Crash, self.crashes),
            (Fault::Wipe, self.wipes),
            (Fault::Drop, self.drops),
            (Fault::Duplicate, self.duplicates),
            (Fault::Cut, self.cuts),
            (Fault::Pause, self.pauses),
        ] {
            *budget = budget.with(fault, times.unwrap_or(budget.left(fault)));
        }
    }
}

/// Returns a request that starts with its client: c1, unless it names another.
fn addressed(text: &str) -> String {
    let named = text.split_once(' ').is_some_and(|(name, _)| {
        name.strip_prefix('c').is_some_and(|number| !number.is_empty() && number.bytes().all(|b| b.is_ascii_digit()))
    });
    if named { text.to_owned() } else { format!("c1 {text}") }
}

fn print_summary(search: &dyn RunningSearch, begun: Instant) {
    let spent = begun.elapsed().as_secs_f64();
    let progress = search.progress();
    println!("unique states    {}", progress.states);
    println!("depth            {}", progress.depth);
    println!("time             {spent:.2} s");
    println!("states per second {:.0}", progress.states as f64 / spent.max(1e-9));
    println!("bytes per state  {:.0}", progress.bytes as f64 / progress.states.max(1) as f64);
}

fn complete(method: Method) -> &'static str {
    match method {
        Method::BreadthFirst | Method::Walk { .. } => "complete within these limits: no violation in any state",
        Method::DepthFirst { .. } => "complete to this depth: no violation in any state reached",
        Method::Sweep { .. } => "no violation in any seed; a sweep can miss bugs",
    }
}

fn limit_name(limit: Limit) -> &'static str {
    match limit {
        Limit::Depth => "depth",
        Limit::States => "states",
        Limit::Bytes => "memory",
        Limit::Walks => "walks",
    }
}

/// Prints the run that was found, and saves its recording.
fn print_run(found: &FoundViolation, out: &Path) -> Result<()> {
    println!("{} run found, {} actions:", if found.shortest { "shortest" } else { "short" }, found.actions);
    for act in &found.recording.actions {
        println!("  {:>4}  {}", act.event, act.action);
    }
    crate::output::write(out, serde_json::to_string_pretty(&found.recording)?)?;
    println!("recording saved to {}. To replay it: quorum replay {}", out.display(), out.display());
    Ok(())
}
