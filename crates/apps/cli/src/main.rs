//! `quorum`: everything the page can do, on the command line.
//!
//! Exit codes: 0 success; 1 a problem was found (a property is violated, a replay differs from its recording, a lesson's
//! step doesn't work, a history isn't linearizable); 2 wrong usage, or something can't be read or written; 3 a run, a
//! search or a test hit a limit, or there was nothing to check.

#[macro_use]
mod printing;

mod any_protocol;
mod assign;
mod board_run;
mod consistency;
mod contents;
mod explore;
mod grade;
mod gradescope;
mod history_file;
mod lesson;
mod lesson_source;
mod level_sizes;
mod linearizable;
mod node;
mod output;
mod predicates;
mod problems;
mod progress;
mod protocols;
mod puzzle_reports;
mod record;
mod replay;
mod report;
mod run;
mod scenario;
mod serializable;
mod site;
mod sources;
mod sweep;
mod timed_judge;
mod translation;
mod violations;
mod why;

use std::{path::PathBuf, process::ExitCode};

use clap::error::{ContextKind, ContextValue};
use clap::{Parser, Subcommand};
use quorum_kernel::BadChoice;
use quorum_lesson::LessonFault;
use quorum_sim::{ActionError, BadScenario, NotALabel};
use quorum_text::say;

/// Several threads read a history's events, and one frees them. The system's allocator is slow at that.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Run real distributed protocols under faults, search them for bugs, and check lessons.
#[derive(Parser)]
#[command(name = "quorum", version, arg_required_else_help = true)]
struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// List the protocols with their properties and buggy variants.
    Protocols {
        /// Print a JSON array of objects with `id`, `title`, `properties` and `mutants` (buggy variants).
        #[arg(long)]
        json: bool,
    },
    /// Run a scenario and print its events, final state, properties and digest.
    ///
    /// If nothing would happen by itself, the first client sends a sample request.
    Run {
        #[command(flatten)]
        scenario: scenario::ScenarioArgs,
        /// How long to run, in virtual time: 5s, 300ms or 700us.
        #[arg(long, default_value = "5s", value_parser = run::parse_span)]
        until: u64,
        /// Print one JSON object, with the content of every message and disk write.
        #[arg(long)]
        json: bool,
    },
    /// Run many seeds with random faults. Each run has to stay safe, and make progress once the faults are healed.
    Sweep {
        /// The protocol ID.
        protocol: String,
        /// The number of seeds.
        #[arg(long, default_value_t = 200)]
        seeds: u64,
        /// The first seed.
        #[arg(long, default_value_t = 0)]
        from: u64,
        /// Run this buggy variant instead of the correct protocol. Can be repeated.
        #[arg(long)]
        mutant: Vec<String>,
        /// A protocol setting, such as fencing=1. Can be repeated.
        #[arg(long, value_parser = scenario::parse_setting)]
        set: Vec<(String, u32)>,
        /// The number of servers [default: the protocol's own, with three servers in some runs].
        #[arg(long)]
        servers: Option<u8>,
        /// Where to save the recording of a violation.
        #[arg(long, default_value = "violation.json")]
        out: PathBuf,
    },
    /// Search every order of messages, crashes and timeouts in a small cluster for the shortest run that breaks a
    /// property.
    Explore(explore::Explore),
    /// Check whether a history of client operations is linearizable.
    Linearizable(linearizable::Linearizable),
    /// Judge a history by linearizability, sequential and causal consistency, and the session guarantees.
    Consistency(consistency::Consistency),
    /// Check whether a history of transactions is serializable, and strictly serializable.
    Serializable(serializable::Serializable),
    /// Run a scenario with manual actions and save the recording.
    Record {
        #[command(flatten)]
        scenario: scenario::ScenarioArgs,
        /// How long to run, in virtual time: 5s, 300ms or 700us.
        #[arg(long, default_value = "5s", value_parser = run::parse_span)]
        until: u64,
        /// An action and its time: "700ms crash n1". Can be repeated.
        #[arg(long, value_parser = record::parse_timed)]
        act: Vec<record::TimedAction>,
        /// Where to save the recording.
        #[arg(long, default_value = "run.json")]
        out: PathBuf,
    },
    /// Replay a recording and check that it still runs the same way.
    Replay {
        #[command(flatten)]
        run: replay::RunArgs,
    },
    /// Print the causes of an event in a recording.
    Why {
        #[command(flatten)]
        run: replay::RunArgs,
        /// The event's number [default: the event at which a safety property became false].
        #[arg(long, conflicts_with = "property")]
        event: Option<u32>,
        /// Explain why this property became false.
        #[arg(long)]
        property: Option<String>,
    },
    /// Replay a recording without one of its manual or scripted actions, and print what changes.
    Without {
        #[command(flatten)]
        run: replay::RunArgs,
        /// The number of the action's event.
        #[arg(long)]
        event: u32,
    },
    /// Print a link that opens a recording.
    Link {
        #[command(flatten)]
        run: replay::RunArgs,
        /// The site's address. If omitted, the link starts with `#`.
        #[arg(long, default_value = "")]
        site: String,
        /// Open the run on its own, even if it was recorded in a lesson.
        #[arg(long)]
        alone: bool,
    },
    /// Check a translation against the English text. Without FILE, print the English text to start from.
    Words {
        /// A translation (`www/locales/de.ftl`) or the list of languages (`www/locales/languages.json`).
        file: Option<PathBuf>,
    },
    /// List the predicates that lessons can use with a protocol.
    Predicates {
        /// The protocol ID.
        protocol: String,
        /// Print a JSON array of objects with `name`, `about`, `takes` and `arguments`.
        #[arg(long)]
        json: bool,
    },
    /// Test or attack a server that you wrote in JavaScript, Go, Python or Rust.
    #[command(subcommand)]
    Node(node::NodeCommand),
    /// Create, check, pack, assign and grade lessons.
    Lesson {
        #[command(subcommand)]
        command: LessonCommand,
    },
    /// Serve the site on this machine, without a network.
    Serve {
        /// The port, or 0 for any free one.
        #[arg(long, default_value_t = 8080)]
        port: u16,
        /// The command that starts your server, such as `go run .`. The labs then test and run that program.
        #[arg(last = true)]
        command: Vec<std::ffi::OsString>,
        #[command(flatten)]
        contents: site::Contents,
    },
    /// Write the site as files for any web host.
    Site {
        /// The new folder.
        out: PathBuf,
        /// Publish the solutions of your own lessons too. Otherwise, those are the copies for students.
        #[arg(long, requires = "lessons", conflicts_with = "class")]
        with_solutions: bool,
        #[command(flatten)]
        contents: site::Contents,
    },
}

#[derive(Subcommand)]
enum LessonCommand {
    /// Create a small lesson that works, to start from: a level with a repair.
    New {
        /// The new folder. Its name is the lesson's ID.
        folder: PathBuf,
        /// Start from a prediction and a task that run with the clock instead, as all protocols can.
        #[arg(long)]
        clock: bool,
    },
    /// Play every step of a lesson, or of all lessons in a folder, and report what doesn't work. Also solves the puzzles.
    Check {
        /// A lesson's folder, file or ID, or a folder of lessons.
        #[arg(default_value = "lessons")]
        path: PathBuf,
    },
    /// Count a lesson's presses and decisions, and say how hard each of its levels is.
    Stats {
        /// A lesson's folder, file or ID.
        path: PathBuf,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Replace a lesson's steps with a problem set, made from the buggy variants of its protocol. In a game, give each
    /// level that has a generator its variations. The earlier file is kept as lesson.json.old.
    Problems {
        /// The lesson's folder. Its scenario is the cluster for all problems.
        folder: PathBuf,
        /// How many random runs to try for each variant, or positions for each level.
        #[arg(long, default_value_t = 10_000)]
        runs: u64,
        /// Add a graded step in which the student is a node, and chooses what to save and send.
        #[arg(long)]
        turns: bool,
        /// Keep the lesson's own tasks instead, and add variations in which these nodes trade places: `n2,n3,n4`.
        #[arg(long, value_name = "NODES", value_delimiter = ',', conflicts_with_all = ["runs", "turns"])]
        swap: Vec<quorum_kernel::NodeId>,
    },
    /// Print a lesson as one JSON file with its text inside.
    Pack {
        /// The lesson's folder or ID.
        path: PathBuf,
        /// Leave out the solutions.
        #[arg(long)]
        for_students: bool,
    },
    /// Make an assignment from a lesson: a file for students, and your key for grading.
    Assign(assign::Assign),
    /// Replay the runs that students handed in, and write their grades as CSV.
    Grade(grade::Grade),
    /// Write an assignment's autograder for Gradescope.
    Autograder(gradescope::Autograder),
    /// Print the JSON Schema of lesson.json (also in lessons/lesson.schema.json).
    Schema,
}

/// What a command found.
enum Outcome {
    /// No problem was found.
    Good,
    /// A problem was found and printed.
    Wrong,
    /// A limit stopped the run, the search or the tests before it found a problem.
    Stopped,
}

/// It's easy to forget the `--` before a program's command.
fn parse_args() -> Result<Args, clap::Error> {
    Args::try_parse().map_err(|mut error| {
        let takes_command = std::env::args_os().nth(1).is_some_and(|word| word == "node" || word == "serve");
        if takes_command
            && error.get(ContextKind::InvalidArg).is_some_and(|arg| !arg.to_string().starts_with(['-', '<']))
        {
            let tip = "put `--` before the command that starts your server, as in `-- go run .`";
            error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
        }
        error
    })
}

fn main() -> ExitCode {
    // A learner's program can close its input, and that must not end this one.
    if !std::env::args_os().any(|arg| arg == "--" || arg == "--run-untrusted-programs") {
        sigpipe::reset();
    }
    let outcome = match parse_args() {
        Ok(args) => execute(args.command),
        Err(mistake) if mistake.use_stderr() => mistake.exit(),
        Err(help) => {
            printing::note(help.print());
            Ok(Outcome::Good)
        }
    };
    match outcome.and_then(|outcome| printing::finish().map(|()| outcome)) {
        Ok(Outcome::Good) => ExitCode::SUCCESS,
        Ok(Outcome::Wrong) => ExitCode::from(1),
        Ok(Outcome::Stopped) => ExitCode::from(3),
        Err(error) => {
            eprintln!("quorum: {}", error_text(&error));
            ExitCode::from(2)
        }
    }
}

fn execute(command: Command) -> anyhow::Result<Outcome> {
    match command {
        Command::Protocols { json } => protocols::list(json),
        Command::Run { scenario, until, json } => run::run(scenario, until, json),
        Command::Sweep { protocol, seeds, from, mutant, set, servers, out } => {
            let sweep = quorum_checker::SweepJob {
                seeds: from..from.saturating_add(seeds),
                mutant: scenario::joined(&mutant),
                options: set.into_iter().collect(),
                servers,
            };
            sweep::sweep(&protocol, &sweep, &out)
        }
        Command::Explore(what) => explore::explore(what),
        Command::Serializable(what) => serializable::serializable(&what),
        Command::Consistency(what) => consistency::consistency(&what),
        Command::Linearizable(what) => linearizable::linearizable(&what),
        Command::Record { scenario, until, act, out } => record::record(scenario, until, act, &out),
        Command::Replay { run } => replay::replay(&run),
        Command::Why { run, event: Some(event), .. } => why::why(&run, why::Target::Event(event)),
        Command::Why { run, property: Some(id), .. } => why::why(&run, why::Target::Property(id)),
        Command::Why { run, .. } => why::why(&run, why::Target::Violation),
        Command::Without { run, event } => why::without(&run, event),
        Command::Link { run, site, alone } => replay::link(&run, &site, alone),
        Command::Words { file: None } => Ok(translation::print()),
        Command::Words { file: Some(file) } => translation::check(&file),
        Command::Predicates { protocol, json } => predicates::list(&protocol, json),
        Command::Node(command) => node::run(&command),
        Command::Lesson { command: LessonCommand::Check { path } } => lesson::check(&path),
        Command::Lesson { command: LessonCommand::New { folder, clock } } => lesson::new(&folder, clock),
        Command::Lesson { command: LessonCommand::Problems { folder, runs, turns, swap } } => {
            problems::write(&folder, runs, turns, &swap)
        }
        Command::Lesson { command: LessonCommand::Pack { path, for_students } } => lesson::pack(&path, for_students),
        Command::Lesson { command: LessonCommand::Stats { path, json } } => lesson::stats(&path, json),
        Command::Lesson { command: LessonCommand::Assign(what) } => assign::assign(what),
        Command::Lesson { command: LessonCommand::Grade(what) } => grade::grade(what),
        Command::Lesson { command: LessonCommand::Autograder(what) } => gradescope::autograder(what),
        Command::Serve { port, contents, command } => site::serve(port, contents, command),
        Command::Site { out, with_solutions, contents } => site::write(&out, &contents, with_solutions),
        Command::Lesson { command: LessonCommand::Schema } => lesson::schema(),
    }
}

fn error_text(error: &anyhow::Error) -> String {
    error.chain().map(cause_text).collect::<Vec<_>>().join(": ")
}

/// Returns an error as readable text. The engine's own errors only contain message IDs.
fn cause_text(error: &(dyn std::error::Error + 'static)) -> String {
    let text = None
        .or_else(|| error.downcast_ref().map(BadScenario::text))
        .or_else(|| error.downcast_ref().map(BadChoice::text))
        .or_else(|| error.downcast_ref().map(ActionError::text))
        .or_else(|| error.downcast_ref().map(NotALabel::text))
        .or_else(|| error.downcast_ref().map(LessonFault::text));
    text.map_or_else(|| error.to_string(), |text| say(&text))
}
