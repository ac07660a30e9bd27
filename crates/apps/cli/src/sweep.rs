//! `quorum sweep`.

use std::path::Path;

use anyhow::{Context, Result, ensure};
use quorum_checker::{SweepJob, SweepReport};
use quorum_sim::Coverage;
use quorum_text::say;

use crate::{Outcome, any_protocol, progress};

pub fn sweep(protocol: &str, sweep: &SweepJob, out: &Path) -> Result<Outcome> {
    let count = sweep.seeds.end - sweep.seeds.start;
    ensure!(count > 0, "there’s no seed to run. Raise --seeds, or lower --from");
    let protocol = any_protocol::listed(protocol)?.info;
    let line = progress::count(count, "seeds");
    let SweepReport { first_bad, coverage } = sweep.run_reporting(protocol, None, &|| line.inc(1))?;
    drop(line);
    let Some((choice, seed)) = first_bad else {
        println!("{count} seeds: every run stayed safe under faults, and made progress once they were healed");
        print_coverage(&coverage);
        return Ok(Outcome::Good);
    };
    let finding = progress::during("Shortening the run", || protocol.sweep_seed(&choice, seed));
    let finding = finding.with_context(|| format!("seed {seed} broke a property, but didn’t when it ran again"))?;
    let recording = &finding.recording;
    crate::output::write(out, serde_json::to_string_pretty(recording)?)?;
    println!("seed {}: {} is false: {}", finding.seed, finding.property, say(&finding.detail));
    println!("shortest run found: {} events, {} of them manual:", recording.events, recording.actions.len());
    for act in &recording.actions {
        println!("  {:>6}  {}", act.event, act.action);
    }
    println!("recording saved to {}. To replay it: quorum replay {}", out.display(), out.display());
    Ok(Outcome::Wrong)
}

fn print_coverage(Coverage { runs, lasting_runs, cut_short, properties, .. }: &Coverage) {
    if *lasting_runs > 0 {
        println!("{lasting_runs} of {runs} runs also made progress while one fault lasted");
    }
    if *cut_short > 0 {
        println!("{cut_short} of {runs} runs ended early, because they had too many events");
    }
    for (id, counts) in properties.iter().filter(|(_, counts)| counts.excused > 0) {
        println!("{id} was excused or undecided in {} of {} runs", counts.excused, counts.checked);
    }
}
