//! `quorum record`.

use std::path::Path;

use anyhow::{Context, Result, anyhow};
use quorum_kernel::LabProtocol;
use quorum_protocols::{IDS, Visitor, visit};
use quorum_sim::{History, LabeledAction, Recording, Scenario};

use crate::{Outcome, run::parse_span};

/// A manual action and its time. The label is only parsed once the protocol is known.
#[derive(Clone, Debug)]
pub struct TimedAction {
    at_us: u64,
    label: String,
}

/// Parses a time and an action, such as `700ms crash n1`.
pub fn parse_timed(text: &str) -> Result<TimedAction, String> {
    let wrong = || format!("“{text}” isn’t a time and an action. Write, for example, `700ms crash n1`");
    let (at, label) = text.split_once(' ').ok_or_else(wrong)?;
    Ok(TimedAction { at_us: parse_span(at).map_err(|_| wrong())?, label: label.to_owned() })
}

struct Record {
    scenario: Scenario,
    acts: Vec<TimedAction>,
    until: u64,
}

impl Visitor for Record {
    type Output = Result<Recording>;

    fn visit<P: LabProtocol>(mut self) -> Self::Output {
        let mut history = History::<P>::new(self.scenario)?;
        self.acts.sort_by_key(|act| act.at_us);
        for TimedAction { at_us, label } in &self.acts {
            let act: LabeledAction<P> = label.parse()?;
            history.advance(*at_us, quorum_sim::EVENTS_MAX)?;
            history.act(act).with_context(|| format!("`{label}` isn’t possible at {at_us} µs"))?;
        }
        history.advance(self.until, quorum_sim::EVENTS_MAX)?;
        Ok(Recording::of(&history))
    }
}

/// Runs a scenario with manual actions, and saves the recording.
pub fn record(name: &str, seed: Option<u64>, until: u64, acts: Vec<TimedAction>, out: &Path) -> Result<Outcome> {
    let mut scenario = crate::scenario::find(name)?;
    scenario.seed = seed.unwrap_or(scenario.seed);
    let id = scenario.protocol.clone();
    let unknown = || anyhow!("there’s no protocol `{id}`. Available protocols: {}", IDS.join(", "));
    let recording = visit(&id, Record { scenario, acts, until }).ok_or_else(unknown)??;
    let json = serde_json::to_string_pretty(&recording)?;
    std::fs::write(out, json + "\n").with_context(|| format!("{} can’t be written", out.display()))?;
    println!("{} events and {} manual actions, saved to {}", recording.events, recording.actions.len(), out.display());
    Ok(Outcome::Good)
}
