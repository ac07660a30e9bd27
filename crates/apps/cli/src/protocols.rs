//! `quorum protocols`.

use anyhow::Result;
use quorum_kernel::{LabProtocol, Text};
use quorum_protocols::{IDS, Visitor, visit};
use quorum_scene::i18n::say;
use serde::Serialize;

use crate::Outcome;

#[derive(Serialize)]
struct ProtocolInfo {
    id: &'static str,
    title: String,
    properties: Vec<&'static str>,
    mutants: Vec<&'static str>,
}

struct Describe;

impl Visitor for Describe {
    type Output = ProtocolInfo;

    fn visit<P: LabProtocol>(self) -> ProtocolInfo {
        ProtocolInfo {
            id: P::ID,
            title: say(&Text::new(P::ID)),
            properties: P::properties().iter().map(|property| property.id).collect(),
            mutants: P::MUTANTS.iter().map(|mutant| mutant.id).collect(),
        }
    }
}

pub fn list(json: bool) -> Result<Outcome> {
    let all: Vec<ProtocolInfo> = IDS.iter().filter_map(|id| visit(id, Describe)).collect();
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
