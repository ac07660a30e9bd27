//! `quorum run`.

use anyhow::Result;

use crate::{
    Outcome,
    progress::during,
    report::Report,
    scenario::{ScenarioArgs, play},
};

/// Parses a span of virtual time, such as `5s`, `300ms` or `700us`. Returns microseconds.
pub fn parse_span(text: &str) -> Result<u64, String> {
    quorum_sim::parse_span(text).ok_or_else(|| format!("“{text}” isn’t a duration. Write 5s, 300ms or 700us"))
}

pub fn run(scenario: ScenarioArgs, until: u64, json: bool) -> Result<Outcome> {
    let mut history = scenario.start()?;
    play(&mut history, until)?;
    let mut report = Report::of(&history);
    if json {
        report = during("Collecting the messages", || report.with_contents(&history));
        println!("{}", during("Writing the JSON", || serde_json::to_string_pretty(&report))?);
    } else {
        report.print();
    }
    Ok(if report.safe() { Outcome::Good } else { Outcome::Wrong })
}
