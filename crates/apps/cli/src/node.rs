//! `quorum node`: tests and attacks for the servers that learners write.

mod failure;
pub mod project;

use std::{ffi::OsString, path::PathBuf, time::Duration};

use anyhow::{Context, Result, anyhow, bail, ensure};
use indicatif::ProgressBar;
use quorum_javascript::{Assignment, External, Failure, Judge, Recap, TestReport, TestStatus};
use quorum_kernel::{Contract, Text};
use quorum_lab_processes::{Language, PROGRAM_TIME, check_library};
use quorum_lesson::{GRADING_MS_MAX, Lesson};
use quorum_sim::RECORDING_BYTES_MAX;
use quorum_text::say;

use crate::{
    Outcome,
    lesson_source::LessonSource,
    output, sources,
    timed_judge::{TimeLimit, TimedJudge},
};
use failure::{print_fault, print_line, print_recap};

/// The highest time limit, in seconds.
const SECONDS_MAX: i64 = 24 * 60 * 60;

#[derive(clap::Subcommand)]
pub enum NodeCommand {
    /// Run the named tests, from easy to hard, until one fails.
    Test(Target),
    /// Search for the shortest run in which the code fails, then try many seeds with random faults.
    Attack {
        #[command(flatten)]
        target: Target,
        /// The number of seeds.
        #[arg(long, default_value_t = Judge::ATTACK_SEEDS)]
        seeds: u64,
        /// The first seed.
        #[arg(long, default_value_t = 0)]
        from: u64,
    },
    /// Create a project for a lab in Go, Python or Rust.
    New(project::New),
    /// Put the Go or Python project in this folder into a file to hand in.
    HandIn(project::Submission),
    /// Check a library for a new language, with the probe server of docs/node-protocol.md.
    Check {
        /// The command that starts the probe server.
        #[arg(last = true, required = true)]
        command: Vec<OsString>,
    },
}

#[derive(clap::Args)]
pub struct Target {
    /// The JavaScript file.
    #[arg(required_unless_present = "command")]
    file: Option<PathBuf>,
    /// Instead of a file: the command that starts a server in another language, such as `python3 server.py`.
    #[arg(last = true, conflicts_with = "file")]
    command: Vec<OsString>,
    /// What the servers have to offer: register, kv, lock, consensus, election, map-reduce or checkout.
    #[arg(long, value_parser = parse_contract)]
    contract: Option<Contract>,
    /// The number of servers [default: 3 for consensus and election, 4 for checkout, otherwise 1].
    #[arg(long)]
    servers: Option<u8>,
    /// Take the contract, the servers and the tests from this lesson: a folder, a file, or an ID such as lab-raft.
    #[arg(long, conflicts_with_all = ["contract", "servers"], required_unless_present = "contract")]
    lesson: Option<PathBuf>,
    /// The ID of the lesson's step [default: the last `write` step with the same contract as the first].
    #[arg(long, requires = "lesson")]
    step: Option<String>,
    /// Where to save the recording of a run that fails.
    #[arg(long, default_value = "violation.json")]
    out: PathBuf,
    /// How long all tests together can take, as in the grader. An attack only stops after this long without progress
    /// [default: 120, or 480 for a command].
    #[arg(long, value_name = "SECONDS")]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=SECONDS_MAX))]
    time_limit: Option<u32>,
    /// The number of threads, up to 8. The grader uses one. The results are the same [default: one per core].
    #[arg(long)]
    threads: Option<usize>,
}

pub fn parse_contract(name: &str) -> Result<Contract, String> {
    let choices = "choose register, kv, lock, consensus, election, map-reduce or checkout";
    serde_json::from_value(name.into()).map_err(|_| choices.to_owned())
}

impl Target {
    /// The JavaScript file. As with any command, `--` can come before it.
    fn file(&self) -> Option<PathBuf> {
        let is_script = |file: &PathBuf| file.extension().is_some_and(|end| end == "js" || end == "mjs");
        self.file.clone().or_else(|| {
            self.command.first().map(PathBuf::from).filter(|file| self.command.len() == 1 && is_script(file))
        })
    }

    fn name(&self) -> String {
        self.file().map_or_else(|| self.command.join(" ".as_ref()), Into::into).to_string_lossy().into_owned()
    }

    fn time_limit(&self) -> Duration {
        let usual = if self.file().is_some() { Duration::from_millis(GRADING_MS_MAX.into()) } else { PROGRAM_TIME };
        self.time_limit.map_or(usual, |seconds| Duration::from_secs(seconds.into()))
    }

    /// Also returns the IDs of the lesson and the step, if every copy of the site has them.
    fn assignment(&self) -> Result<(Assignment, Option<(String, String)>)> {
        let Some(path) = &self.lesson else {
            let contract = self.contract.unwrap_or_default();
            let usual = if matches!(contract, Contract::Consensus | Contract::Election) { 3 } else { 1 };
            let usual = quorum_javascript::required_servers(contract).unwrap_or(usual);
            return Ok((
                Assignment { contract, servers: self.servers.unwrap_or(usual), tests: None, budget: None },
                None,
            ));
        };
        let source = LessonSource::find(path)?;
        let lesson = Lesson::parse(&source.bundle()?.json)?;
        let steps = || {
            let all = lesson.steps.iter().enumerate();
            all.filter_map(|(index, step)| Some((step.id(), quorum_javascript::assignment(&lesson, index)?)))
        };
        let ids: Vec<&str> = steps().map(|(id, _)| id).collect();
        ensure!(!ids.is_empty(), "the lesson has no `write` step. Choose a lab, such as lab-lock");
        // Earlier steps with the same contract leave out tests, so passing them says little about a finished server.
        let contract = steps().next().map(|(_, first)| first.contract);
        let step = steps().rfind(|(id, assignment)| match &self.step {
            Some(wanted) => wanted == id,
            None => Some(assignment.contract) == contract,
        });
        let (step, assignment) =
            step.with_context(|| format!("the lesson has no such `write` step. Choose from {}", ids.join(", ")))?;
        Ok((assignment, source.path().is_none().then(|| (lesson.id.clone(), step.to_owned()))))
    }
}

pub fn run(command: &NodeCommand) -> Result<Outcome> {
    match *command {
        NodeCommand::Test(ref target) => judge(target, TimeLimit::Total(target.time_limit()), Judge::tests),
        NodeCommand::Attack { ref target, seeds, from } => {
            let attack =
                move |assignment: &_, code: &_| Judge::attack(assignment, code, from..from.saturating_add(seeds));
            judge(target, TimeLimit::WithoutProgress(target.time_limit()), attack)
        }
        NodeCommand::New(ref what) => project::new(what),
        NodeCommand::HandIn(ref what) => project::hand_in(what),
        NodeCommand::Check { ref command } => {
            let checked = check_library(&project::launch(command)).inspect_err(print_fault);
            Ok(checked
                .inspect(|calls| println!("passed   all {calls} calls"))
                .map_or(Outcome::Wrong, |_| Outcome::Good))
        }
    }
}

fn judge(
    target: &Target,
    limit: TimeLimit,
    prepare: impl Fn(&Assignment, &str) -> Result<Judge, Text> + Send + Sync + 'static,
) -> Result<Outcome> {
    let (assignment, step) = target.assignment()?;
    let (code, program) = if let Some(file) = target.file() {
        if let Some(language) = Language::of_file(&file.to_string_lossy()) {
            bail!(
                "{} isn’t JavaScript. Put the command that runs it at the end, as in `-- {}`",
                file.display(),
                language.command()
            );
        }
        (sources::text(&file)?, None)
    } else {
        let launch = project::launch(&target.command);
        let program = launch.program();
        (program.code(), Some((launch, program)))
    };
    let judge = TimedJudge::start(limit, program, target.threads, move || prepare(&assignment, &code));
    let mut judge = judge.map_err(|why| anyhow!(say(&why)))?;
    for index in 0..judge.report().tests.len() {
        let spinner = ProgressBar::new_spinner();
        while !judge.report().is_finished && judge.report().tests[index].status != TestStatus::Passed {
            match judge.advance() {
                Ok(true) => spinner.set_message(describe(&judge.report().tests[index])),
                Ok(false) => {
                    spinner.finish_and_clear();
                    print_timeout(target, limit, &judge.report().tests[index]);
                    return Ok(Outcome::Stopped);
                }
                Err(fault) => {
                    spinner.finish_and_clear();
                    print_fault(&fault);
                    return Ok(Outcome::Wrong);
                }
            }
        }
        spinner.finish_and_clear();
        println!("{}", describe(&judge.report().tests[index]));
    }
    let Some(failure) = &judge.report().failure else { return Ok(Outcome::Good) };
    print(failure, judge.progress.recap.as_ref(), target);
    save(failure, step, target)?;
    Ok(Outcome::Wrong)
}

fn describe(test: &TestReport) -> String {
    let status = match test.status {
        TestStatus::Waiting => "not run",
        TestStatus::Running => "running",
        TestStatus::Passed => "passed",
        TestStatus::Failed => "FAILED",
    };
    let progress = test.progress.as_ref().map(|progress| format!(" ({})", say(progress))).unwrap_or_default();
    format!("{status:<8} {:<16} {}{progress}", test.id, say(&test.title))
}

fn print_timeout(target: &Target, limit: TimeLimit, test: &TestReport) {
    let (what, time) = match limit {
        TimeLimit::Total(time) => ("the tests didn’t finish", time),
        TimeLimit::WithoutProgress(time) => ("the attack made no progress", time),
    };
    println!("{:<8} {:<16} {}\n", "TOO SLOW", test.id, say(&test.title));
    println!("{}: {what} within the time limit of {} s.", target.name(), time.as_secs());
    println!("Look for long loops and for data that keeps growing, or allow more seconds with --time-limit.");
}

fn print(failure: &Failure, recap: Option<&Recap>, target: &Target) {
    match recap.filter(|_| failure.recording.events > 0) {
        Some(recap) => {
            print_recap(recap, &target.file().unwrap_or_default().file_name().unwrap_or_default().to_string_lossy())
        }
        None => println!(),
    }
    let line = failure.line.map(|line| format!(":{line}")).unwrap_or_default();
    let place = target.file().map(|file| format!("{}{line}: ", file.display())).unwrap_or_default();
    print_line(&format!("{place}{}", say(&failure.why)));
    for (name, data) in ["handler", "memory", "disk"].iter().zip(failure.context.iter().flatten()) {
        print_line(&format!("  {name:<8} {data}"));
    }
}

fn save(failure: &Failure, step: Option<(String, String)>, Target { out, .. }: &Target) -> Result<()> {
    let mut recording = failure.recording.clone();
    if let Some(mut program) = recording.scenario.program.as_ref().and_then(|program| External::parse(&program.code)) {
        // The file opens in its lab, which shows the program's lines, and never calls a program.
        program.build = None;
        recording = failure.recording_with(&program);
        (recording.lesson, recording.step) = step.unzip();
    }
    let json = serde_json::to_string(&recording)?;
    println!("The run has {} events and the digest {}.", recording.events, failure.digest);
    if json.len() > RECORDING_BYTES_MAX {
        println!("With the program’s answers, it’s too large to save. To watch it, use: quorum serve -- COMMAND");
        return Ok(());
    }
    output::write(out, json)?;
    println!("It’s in {0}. Drop that file on the site to watch it, or run: quorum replay {0}", out.display());
    Ok(())
}
