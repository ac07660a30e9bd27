//! Finds and starts the scenario that a command names.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use quorum_kernel::{Contract, Program};
use quorum_lab_processes::Language;
use quorum_lesson::{BoardRun, Lesson};
use quorum_protocols::IDS;
use quorum_sim::{ActionError, EVENTS_MAX, History, Recording, Scenario, saved::strict_json};
use serde_json::Value;

use crate::{
    any_protocol,
    lesson_source::{LessonSource, built_in_ids},
    node, progress, sources,
};

/// The seed of a protocol's default cluster, if none is given.
const SEED: u64 = 42;

/// How long a scenario runs, unless a command says otherwise, in microseconds.
pub const USUAL_SPAN: u64 = 5_000_000;

/// A scenario, with the changes that a command makes to it.
#[derive(clap::Args)]
pub struct ScenarioArgs {
    /// A protocol ID (runs its default cluster), a lesson's ID or folder, or a scenario file.
    scenario: String,
    /// The random seed [default: the scenario's own, or 42 for a protocol].
    #[arg(long)]
    seed: Option<u64>,
    /// The ID of a buggy variant to run instead. Can be repeated.
    #[arg(long)]
    mutant: Vec<String>,
    /// A protocol setting, such as fencing=1. Can be repeated.
    #[arg(long, value_parser = parse_setting)]
    set: Vec<(String, u32)>,
    /// Your server in JavaScript, for a lab or for a scenario of the protocol `node`.
    #[arg(long, value_name = "FILE")]
    code: Option<PathBuf>,
    /// What that server has to offer, such as kv or lock [default: the contract of the lab's first task, or the scenario's].
    #[arg(long, requires = "code", value_parser = node::parse_contract)]
    contract: Option<Contract>,
}

impl ScenarioArgs {
    pub fn start(self) -> Result<History> {
        let mut scenario = find(&self.scenario)?;
        scenario.seed = self.seed.unwrap_or(scenario.seed);
        let protocol = any_protocol::find(&scenario.protocol)?.info;
        scenario.mutant = protocol.in_listed_order(joined(&self.mutant).as_deref()).or(scenario.mutant);
        scenario.options.extend(self.set);
        if let Some(file) = &self.code {
            ensure!(protocol.runs_programs, "--code is for labs, but {} runs `{}`", self.scenario, protocol.id);
            let contract = self.contract.or(scenario.program.map(|program| program.contract));
            let contract = contract.context("the scenario doesn’t say what the server has to offer. Add --contract")?;
            let is_javascript = Language::of_file(&file.to_string_lossy()).is_none();
            ensure!(
                is_javascript,
                "{} isn’t JavaScript. To watch other programs, use: quorum serve -- COMMAND",
                file.display()
            );
            scenario.program = Some(Program { contract, code: sources::text(file)?.into() });
        }
        start(scenario)
    }
}

/// The buggy variants from a repeated `--mutant`, as a scenario names them.
pub fn joined(mutants: &[String]) -> Option<String> {
    (!mutants.is_empty()).then(|| mutants.join("+"))
}

/// Parses a protocol's setting, such as `fencing=1`.
pub fn parse_setting(text: &str) -> Result<(String, u32), String> {
    let setting = text.split_once('=').and_then(|(id, value)| Some((id.to_owned(), value.parse().ok()?)));
    setting.ok_or_else(|| format!("“{text}” isn’t a setting. Write, for example, fencing=1"))
}

pub fn start(scenario: Scenario) -> Result<History> {
    let protocol = any_protocol::find(&scenario.protocol)?.info;
    let has_code = scenario.program.as_ref().is_some_and(|program| !program.code.is_empty());
    ensure!(
        has_code || !protocol.runs_programs,
        "this scenario needs a server. Give its file to `quorum run` or `quorum record` with --code"
    );
    Ok(History::of(protocol, scenario)?)
}

/// Continues a new run until a time. Many protocols do nothing until a client asks for something, so then one does.
pub fn play(history: &mut History, until: u64) -> Result<()> {
    let (protocol, world) = (history.protocol(), history.run().world());
    // A lab's requests depend on its contract.
    let samples = if protocol.runs_programs { world.sample_requests() } else { (protocol.sample_requests)() };
    let sample = samples.first().filter(|_| world.members().clients > 0);
    if let Some(request) = sample.filter(|_| history.next_at().is_none()) {
        history.act(protocol.parse(&format!("invoke c1 {request}"))?)?;
    }
    advance(history, until)
}

/// Lets time pass until `until`. Warns if a limit ends the run earlier.
pub fn advance(history: &mut History, until: u64) -> Result<()> {
    match progress::during("Running", || history.advance(until, EVENTS_MAX)) {
        Ok(()) | Err(ActionError::Full) => {}
        Err(why) => return Err(why.into()),
    }
    if history.at() < until {
        let limit =
            if history.len() >= EVENTS_MAX { format!("events ({EVENTS_MAX})") } else { "its length".to_owned() };
        let [end, asked] = [history.at(), until].map(|time| time as f64 / 1e6);
        eprintln!(
            "warning: the run ends at {end:.3} s instead of {asked:.3} s, because it has reached the limit on {limit}"
        );
    }
    Ok(())
}

/// Whether a JSON file is meant as a scenario, and not as a recording, which has one inside.
pub fn is_in(json: &str) -> bool {
    strict_json(json)
        .parse::<Value>()
        .is_ok_and(|json| json.get("protocol").is_some() && json.get("scenario").is_none())
}

/// Returns a scenario by name: the default cluster of a protocol, the scenario of a lesson, or a scenario file.
pub fn find(name: &str) -> Result<Scenario> {
    if let Ok(protocol) = any_protocol::listed(name) {
        return Ok(Scenario::with_id(name, &(protocol.info.default_choice)(), SEED));
    }
    let path = Path::new(name);
    let folder = path.join("lesson.json").is_file().then(|| LessonSource::Path(path.to_owned()));
    let with_id = LessonSource::with_id(name).filter(|lesson| lesson.path().is_some() || !path.is_file());
    if let Some(lesson) = with_id.or(folder) {
        let file = || lesson.path().unwrap_or(path).join("lesson.json").display().to_string();
        let lesson = Lesson::parse(&lesson.bundle()?.json).with_context(file)?;
        let mut steps = (0..lesson.steps.len()).map(|index| lesson.scenario_of(index));
        return Ok(steps.find(|scenario| scenario.program.is_some()).unwrap_or(lesson.scenario));
    }
    ensure!(path.is_file(), "`{name}` isn’t a protocol ({}), a lesson ({}), or a file", IDS.join(", "), built_in_ids());
    let json = sources::text(path)?;
    let is_run = Recording::parse(&json).is_ok() || BoardRun::is_in(&json);
    ensure!(!is_run, "{name} is a recording, not a scenario. Use: quorum replay {name}");
    serde_json::from_str(&strict_json(&json)).with_context(|| format!("{name} isn’t a valid scenario"))
}
