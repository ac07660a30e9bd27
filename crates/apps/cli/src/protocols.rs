//! `quorum protocols`.

use anyhow::Result;
use quorum_kernel::Text;
use quorum_protocols::{IDS, jobs};
use quorum_sim::ProtocolInfo;
use quorum_text::say;
use serde::Serialize;

use crate::Outcome;

#[derive(Serialize)]
struct Summary {
    id: &'static str,
    title: String,
    properties: Vec<&'static str>,
    mutants: Vec<&'static str>,
}

fn summary(protocol: &ProtocolInfo) -> Summary {
    Summary {
        id: protocol.id,
        title: say(&Text::new(protocol.id)),
        properties: (protocol.properties)().into_iter().map(|(id, _)| id).collect(),
        mutants: (protocol.mutants)().into_iter().map(|mutant| mutant.id).collect(),
    }
}

pub fn list(json: bool) -> Result<Outcome> {
    let jobs = jobs();
    let all: Vec<Summary> = IDS.iter().filter_map(|id| Some(summary(jobs.protocol(id)?.info))).collect();
    if json {
        println!("{}", serde_json::to_string_pretty(&all)?);
        return Ok(Outcome::Good);
    }
    for protocol in all {
        println!("{}  {}", protocol.id, protocol.title);
        println!("  properties  {}", protocol.properties.join(", "));
        println!("  variants    {}", protocol.mutants.join(", "));
    }
    Ok(Outcome::Good)
}
