//! Measures the Raft lab's tests with its solutions in JavaScript, Go and Python. They play about the same events.

use std::{env, fs, path::Path, process::Command, time::Instant};

use anyhow::{Result, anyhow, ensure};
use quorum_javascript::{Assignment, Judge};
use quorum_kernel::Contract;
use quorum_lab_processes::Launch;

use crate::table::{Row, Section};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
const LANGUAGES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../crates/labs/processes/languages");

/// The seconds for a shell command in the folder of the languages, or for JavaScript.
fn seconds(command: Option<&str>) -> Result<f64> {
    let launch = command.map(|command| {
        let script = format!("cd \"$0\" && {command}");
        Launch::new(["sh", "-c", &script, LANGUAGES].map(Into::into).into())
    });
    let program = command.map(|command| quorum_javascript::External::new(Default::default(), Some(command.to_owned())));
    let script = fs::read_to_string(Path::new(ROOT).join("lessons/lab-raft/solution.js"))?;
    let assignment = Assignment { contract: Contract::Kv, servers: 3, tests: None, budget: None };
    let code = program.as_ref().map_or(script, |program| program.code());
    let start = Instant::now();
    let progress =
        quorum_lab_processes::judge(move || Judge::tests(&assignment, &code), launch.zip(program), None, |_| true);
    ensure!(progress.map_err(|fault| anyhow!("{fault:?}"))?.report.failure.is_none(), "{command:?} fails a test");
    Ok(start.elapsed().as_secs_f64())
}

/// Measures all three.
///
/// # Errors
/// If a solution doesn't start or doesn't pass.
pub fn section() -> Result<Section> {
    // The tests start the program more than once, and `go run` would link it each time.
    let built = env::current_exe()?.with_file_name("raft-in-go");
    let mut build = Command::new("go");
    build.current_dir(Path::new(LANGUAGES).join("go")).args(["build", "-o"]).arg(&built).arg("./raft/solution");
    ensure!(build.status()?.success(), "Go's solution doesn't compile");
    let (javascript, go) = (seconds(None)?, seconds(Some(&format!("'{}'", built.display())))?);
    let python = seconds(Some("PYTHONPATH=python python3 -B python/raft/solution.py"))?;
    let rows = vec![
        Row::at_most("JavaScript, on all cores", "s", 5.0, javascript),
        Row::at_most("Go (target: JavaScript in the same run)", "s", javascript, go),
        Row::at_most("Python (target: twice that)", "s", 2.0 * javascript, python),
    ];
    Ok(Section { title: "The tests of the Raft lab's log, native".to_owned(), rows })
}
