//! `quorum sweep`.

use std::path::Path;

use anyhow::{Context, Result, anyhow};
use quorum_dispatch::Sweep;
use quorum_protocols::IDS;
use quorum_scene::i18n::say;

use crate::Outcome;

pub fn sweep(protocol: &str, sweep: Sweep, out: &Path) -> Result<Outcome> {
    let count = sweep.seeds.end - sweep.seeds.start;
    let unknown = || anyhow!("there’s no protocol `{protocol}`. Available protocols: {}", IDS.join(", "));
    let Some(finding) = sweep.run(protocol).ok_or_else(unknown)?? else {
        println!("{count} seeds: every run stayed safe under faults, and made progress once they were healed");
        return Ok(Outcome::Good);
    };
    let json = serde_json::to_string_pretty(&finding.recording)?;
    std::fs::write(out, json).with_context(|| format!("{} can’t be written", out.display()))?;
    println!("seed {}: {} is false: {}", finding.seed, finding.property, say(&finding.detail));
    println!(
        "shortest run found: {} events, {} of them manual:",
        finding.recording.events,
        finding.recording.actions.len()
    );
    for act in &finding.recording.actions {
        println!("  {:>6}  {}", act.event, act.action);
    }
    println!("recording saved to {}. To replay it: quorum replay {}", out.display(), out.display());
    Ok(Outcome::Wrong)
}
