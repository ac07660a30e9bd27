//! `quorum replay` and `quorum link`. Also reads recordings for other commands.

use std::path::Path;

use anyhow::{Result, anyhow, bail};
use quorum_lesson::{BoardRun, is_id};
use quorum_sim::{
    Recording, Replay,
    link::{ADDRESS_SAFE, linked, pack, route, unpack},
};
use quorum_text::say;

use crate::{
    Outcome, any_protocol, board_run,
    report::Report,
    run::parse_span,
    scenario::{self, USUAL_SPAN},
    sources,
};

/// A run, as a command names it.
#[derive(clap::Args)]
pub struct RunArgs {
    /// A recording, a run from the board, a link in quotes, or anything that `quorum run` takes.
    source: String,
    /// How long a scenario runs, in virtual time [default: 5s, or until 1s after its script].
    #[arg(long, value_parser = parse_span)]
    until: Option<u64>,
}

/// A run as it's stored.
pub enum Run {
    Recorded(Box<Recording>),
    OnBoard(Box<BoardRun>),
}

impl Run {
    pub fn into_recording(self) -> Result<Recording> {
        match self {
            Self::Recorded(recording) => Ok(*recording),
            Self::OnBoard(run) => board_run::recording(&run),
        }
    }
}

impl RunArgs {
    fn read(&self) -> Result<Run> {
        read(&self.source, |script_end| self.until.unwrap_or(USUAL_SPAN.max(script_end.saturating_add(1_000_000))))
    }

    pub fn replayed(&self) -> Result<(Recording, Replay)> {
        replayed(self.read()?.into_recording()?)
    }
}

/// Reads a run from a file or a link, or records a scenario. `until` gets the time at which its script ends.
pub fn read(source: &str, until: impl FnOnce(u64) -> u64) -> Result<Run> {
    let file = Path::new(source).is_file().then(|| sources::text(Path::new(source))).transpose()?;
    // A link can be too long for a command, so it can be in a file too.
    let text = file.as_deref().unwrap_or(source).trim();
    if let Some(link) = linked(text).filter(|_| !text.starts_with('{')) {
        // The rest says how the site shows the run.
        let payload = link.payload.split('?').next().unwrap_or_default();
        let json = unpack(payload).map_err(|error| anyhow!("this link can’t be opened. {}", say(&error.text())))?;
        return parse("this link", &json);
    }
    let scenario = match &file {
        Some(json) if !scenario::is_in(json) => return parse(source, json),
        None if !is_id(source) && !Path::new(source).exists() => {
            bail!("{source} can’t be read, because there’s no such file")
        }
        _ => scenario::find(source)?,
    };
    let script_end = scenario.script.iter().map(|line| line.at_us).max().unwrap_or(0);
    let mut history = scenario::start(scenario)?;
    scenario::play(&mut history, until(script_end))?;
    Ok(Run::Recorded(Recording::of(&history).into()))
}

pub fn replayed(recording: Recording) -> Result<(Recording, Replay)> {
    let protocol = any_protocol::find(&recording.scenario.protocol)?.info;
    let replay = recording.replay_with(protocol).map_err(|error| anyhow!("{}", say(&error.text())))?;
    Ok((recording, replay))
}

/// Replays a run, and prints it.
pub fn replay(run: &RunArgs) -> Result<Outcome> {
    let (recording, Replay { history, departure }) = run.replayed()?;
    Report::of(&history).print();
    recording.remark(&history, departure.as_ref()).iter().for_each(|remark| println!("{}", say(remark)));
    if departure.is_some() {
        return Ok(Outcome::Wrong);
    }
    println!("the recording replays to the same state");
    Ok(Outcome::Good)
}

/// Prints a link that opens a run.
pub fn link(run: &RunArgs, site: &str, alone: bool) -> Result<Outcome> {
    let (json, lesson) = match run.read()? {
        Run::Recorded(recording) => (serde_json::to_string(&recording)?, recording.lesson.filter(|_| !alone)),
        Run::OnBoard(run) => (run.write(), None),
    };
    let address = format!("{site}#{}", route(lesson.as_deref(), &pack(&json)));
    if address.len() > ADDRESS_SAFE {
        eprintln!(
            "the link is {} characters long. Some apps cut off links after {ADDRESS_SAFE}, so send the file instead",
            address.len()
        );
    }
    println!("{address}");
    Ok(Outcome::Good)
}

fn parse(name: &str, json: &str) -> Result<Run> {
    if BoardRun::is_in(json) {
        return BoardRun::parse(json)
            .map(|run| Run::OnBoard(run.into()))
            .map_err(|why| anyhow!("{name}: {}", say(&why)));
    }
    let recording = Recording::parse(json).map(|recording| Run::Recorded(recording.into()));
    recording.map_err(|error| anyhow!("{name} isn’t a recording that can be replayed. {}", say(&error.text())))
}
