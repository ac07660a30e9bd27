//! `quorum replay` and `quorum link`. Also reads recordings for other commands.

use std::path::Path;

use anyhow::{Result, anyhow};
use quorum_scene::i18n::say;
use quorum_sim::{
    Recording, Replay,
    link::{ADDRESS_SAFE, linked, pack, route, unpack},
};

use crate::{Outcome, any_protocol, report::Report, sources};

/// Replays a recording, from a file or a link, and prints the run.
pub fn replay(source: &str) -> Result<Outcome> {
    let (recording, replay) = replayed(source)?;
    Report::of(&replay.history).print();
    let version = replay.history.protocol().version;
    if recording.engine != version {
        println!("recorded with version {} of this protocol; this is version {version}", recording.engine);
    }
    let Some(departure) = replay.departure else {
        println!("the recording replays to the same state");
        return Ok(Outcome::Good);
    };
    println!("{}", say(&departure.text()));
    Ok(Outcome::Wrong)
}

/// Reads a recording from a file or a link, and replays it.
pub fn replayed(source: &str) -> Result<(Recording, Replay)> {
    // A link can be too long for a command, so it can be in a file too.
    let text = sources::text(Path::new(source)).ok().filter(|text| !text.trim_start().starts_with('{'));
    let recording = match linked(text.as_deref().unwrap_or(source).trim()) {
        Some(link) => {
            let json =
                unpack(link.payload).map_err(|error| anyhow!("this link can’t be opened. {}", say(&error.text())))?;
            parse("this link", &json)?
        }
        None => read(Path::new(source))?,
    };
    let protocol = any_protocol::find(&recording.scenario.protocol)?.info;
    let replay = recording.replay_with(protocol).map_err(|error| anyhow!("{}", say(&error.text())))?;
    Ok((recording, replay))
}

/// Prints a link that opens a recording.
pub fn link(file: &Path, site: &str, alone: bool) -> Result<Outcome> {
    let recording = read(file)?;
    let lesson = recording.lesson.as_deref().filter(|_| !alone);
    let payload = pack(&serde_json::to_string(&recording)?);
    let address = format!("{site}#{}", route(lesson, &payload));
    if address.len() > ADDRESS_SAFE {
        eprintln!(
            "the link is {} characters long. Some apps cut off links after {ADDRESS_SAFE}, so send the file instead",
            address.len()
        );
    }
    println!("{address}");
    Ok(Outcome::Good)
}

fn read(file: &Path) -> Result<Recording> {
    parse(&file.display().to_string(), &sources::text(file)?)
}

fn parse(name: &str, json: &str) -> Result<Recording> {
    Recording::parse(json)
        .map_err(|error| anyhow!("{name} isn’t a recording that can be replayed. {}", say(&error.text())))
}
