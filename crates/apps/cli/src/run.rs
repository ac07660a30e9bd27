//! `quorum run`.

use anyhow::Result;
use quorum_sim::History;

use crate::{Outcome, any_protocol, report::Report};

/// Parses a span of virtual time, such as `5s`, `300ms` or `700us`. Returns microseconds.
pub fn parse_span(text: &str) -> Result<u64, String> {
    quorum_sim::parse_span(text).ok_or_else(|| format!("“{text}” isn’t a duration. Write 5s, 300ms or 700us"))
}

/// Parses a protocol's setting, such as `fencing=1`.
pub fn parse_setting(text: &str) -> Result<(String, u32), String> {
    let setting = text.split_once('=').and_then(|(id, value)| Some((id.to_owned(), value.parse().ok()?)));
    setting.ok_or_else(|| format!("“{text}” isn’t a setting. Write, for example, fencing=1"))
}

pub fn run(name: &str, seed: Option<u64>, mutant: Option<String>, until: u64, json: bool) -> Result<Outcome> {
    let mut scenario = crate::scenario::find(name)?;
    scenario.seed = seed.unwrap_or(scenario.seed);
    scenario.mutant = mutant.or(scenario.mutant);
    let protocol = any_protocol::listed(&scenario.protocol)?.info;
    let mut history = History::of(protocol, scenario)?;
    // Many protocols do nothing until a client asks for something.
    let sample = (protocol.sample_requests)().first().filter(|_| history.run().world().members().clients > 0);
    if let Some(request) = sample.filter(|_| history.next_at().is_none()) {
        history.act(protocol.parse(&format!("invoke c1 {request}"))?)?;
    }
    history.advance(until, quorum_sim::EVENTS_MAX)?;
    let mut report = Report::of(&history);
    if json {
        report = report.with_contents(&history);
        println!("{}", serde_json::to_string_pretty(&report)?);
    } else {
        report.print();
    }
    Ok(if report.safe() { Outcome::Good } else { Outcome::Wrong })
}
