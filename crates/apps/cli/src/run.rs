//! `quorum run`.

use anyhow::{Result, anyhow};
use quorum_kernel::LabProtocol;
use quorum_protocols::{IDS, Visitor, visit};
use quorum_sim::{History, Scenario};

use crate::{Outcome, report::Report};

/// Parses a span of virtual time, such as `5s`, `300ms` or `700us`. Returns microseconds.
pub fn parse_span(text: &str) -> Result<u64, String> {
    quorum_sim::parse_span(text).ok_or_else(|| format!("“{text}” isn’t a duration. Write 5s, 300ms or 700us"))
}

/// Parses a protocol's setting, such as `fencing=1`.
pub fn parse_setting(text: &str) -> Result<(String, u32), String> {
    let setting = text.split_once('=').and_then(|(id, value)| Some((id.to_owned(), value.parse().ok()?)));
    setting.ok_or_else(|| format!("“{text}” isn’t a setting. Write, for example, fencing=1"))
}

struct RunTo {
    scenario: Scenario,
    until: u64,
    /// Whether the report has the content of messages and disk writes.
    with_contents: bool,
}

impl Visitor for RunTo {
    type Output = Result<Report>;

    fn visit<P: LabProtocol>(self) -> Self::Output {
        let mut history = History::<P>::new(self.scenario)?;
        // Many protocols do nothing until a client asks for something.
        let sample = P::sample_requests().first().filter(|_| history.run().world().members().clients > 0);
        if let Some(request) = sample.filter(|_| history.next_at().is_none()) {
            history.act(format!("invoke c1 {request}").parse()?)?;
        }
        history.advance(self.until, quorum_sim::EVENTS_MAX)?;
        let report = Report::of(&history);
        Ok(if self.with_contents { report.with_contents(&history) } else { report })
    }
}

pub fn run(name: &str, seed: Option<u64>, mutant: Option<String>, until: u64, json: bool) -> Result<Outcome> {
    let mut scenario = crate::scenario::find(name)?;
    scenario.seed = seed.unwrap_or(scenario.seed);
    scenario.mutant = mutant.or(scenario.mutant);
    let id = scenario.protocol.clone();
    let unknown = || anyhow!("there’s no protocol `{id}`. Available protocols: {}", IDS.join(", "));
    let report = visit(&id, RunTo { scenario, until, with_contents: json }).ok_or_else(unknown)??;
    if json {
        println!("{}", serde_json::to_string_pretty(&report)?);
    } else {
        report.print();
    }
    Ok(if report.safe() { Outcome::Good } else { Outcome::Wrong })
}
