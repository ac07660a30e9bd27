//! The checks that several kinds of test runs share, and the report of their times.

use crate::project::Project;
use crate::{browser, lints, pins, real_servers, shell, site, tools};
use anyhow::{Result, ensure};
use std::path::PathBuf;
use std::process::Command;
use std::sync::Mutex;
use std::time::Instant;

/// The site's path in the tests. It isn't the root, so that links that wrongly start at the root break.
const PUBLIC_URL: &str = "/lab/";

/// A check, with its name.
pub type Stage = (&'static str, fn(&Project) -> Result<()>);
/// Lists of stages that run side by side. Many stages spend much of their time on one core or on the network.
pub type Phase = &'static [&'static [Stage]];

/// The result and the time of each stage so far.
pub struct Report {
    start: Instant,
    rows: Mutex<String>,
}

impl Report {
    pub fn new() -> Self {
        Self { start: Instant::now(), rows: Mutex::default() }
    }

    pub fn run(&self, name: &str, stage: impl FnOnce() -> Result<()>) -> Result<()> {
        println!("\n=== {name}");
        let start = Instant::now();
        let result = stage();
        let verdict = if result.is_ok() { "passed" } else { "FAILED" };
        let row = format!("{verdict}  {:>6.1} s  {name}\n", start.elapsed().as_secs_f64());
        print!("--- {row}");
        self.rows.lock().expect("no stage panics").push_str(&row);
        result
    }

    pub fn finish(&self, result: Result<()>) -> Result<()> {
        println!("\nStages, some of which ran side by side:\n{}", self.rows.lock().expect("no stage panics"));
        result.inspect(|()| println!("All checks passed in {:.1} s.", self.start.elapsed().as_secs_f64()))
    }
}

pub fn clippy(project: &Project) -> Result<()> {
    // `--all-targets` leaves out tests that only run when they're named, even if the same command names them.
    clippy_on(project, &["--all-targets".to_owned()])?;
    clippy_on(project, &["--test=browser".to_owned()])
}

/// `targets` has cargo's options for them, such as `--test=paxos`.
pub fn clippy_on(project: &Project, targets: &[String]) -> Result<()> {
    lints::run_clippy(project, project.workspace("clippy").args(targets))
}

pub fn native_tests(project: &Project, options: &[&str]) -> Result<()> {
    let mut command = project.workspace("test");
    real_servers::configure(&mut command, project);
    shell::run(command.args(["--no-fail-fast", "--"]).args(options))
}

/// Runs every integration test whose name starts with `wasm_` in Chromium, compiled to wasm.
pub fn wasm_tests(project: &Project) -> Result<()> {
    tools::cargo_tool(project, &pins::WASM_TEST_RUNNER)?;
    let is_wasm = |test: &&String| test.starts_with("wasm_");
    let mut ran = false;
    for package in &project.packages {
        let tests: Vec<_> = package.tests.iter().filter(is_wasm).collect();
        if tests.is_empty() {
            continue;
        }
        let mut command = project.cargo(&["test", "--target", "wasm32-unknown-unknown", "--package", &package.name]);
        for test in tests {
            command.args(["--test", test]);
        }
        // Optimizing the protocols would take longer than these tests.
        command.args(["--config", "profile.dev.opt-level=0"]);
        command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "wasm-bindgen-test-runner");
        // Debug wasm is slow, and the runner gives up after 20 s.
        command.env("WASM_BINDGEN_TEST_TIMEOUT", "600");
        browser::find_or_install(project)?.configure(&mut command, project)?;
        shell::run(&mut command)?;
        ran = true;
    }
    ensure!(ran, "no test is named wasm_…");
    Ok(())
}

fn site_folder(project: &Project) -> PathBuf {
    project.target.join("site")
}

pub fn quick_build(project: &Project) -> Result<()> {
    site::build_quickly(project, PUBLIC_URL, &site_folder(project), site::Solutions::Included)
}

pub fn optimized_build(project: &Project) -> Result<()> {
    tools::wasm_opt(project)?;
    site::build_and_check(project, PUBLIC_URL, &site_folder(project))
}

pub fn browser_tests(project: &Project, options: &[&str]) -> Result<()> {
    shell::run(browser_command(project)?.args(options))
}

/// The headless shell leaves out parts of a browser. For example, it never asks for a manifest's icon.
pub fn browser_tests_in_ordinary_chromium(project: &Project) -> Result<()> {
    shell::run(browser_command(project)?.env("CHROME", browser::ordinary_chromium()?).env_remove("QUORUM_SKIP_DRAWING"))
}

/// The command that runs the browser tests. More arguments go to the test program.
pub fn browser_command(project: &Project) -> Result<Command> {
    // Some of the tests run the command line.
    project.build_with_test("quorum", "cli")?;
    let mut command = project.workspace("test");
    // A test often waits for an animation, so there's room for two per core.
    let threads = 2 * std::thread::available_parallelism().map_or(1, usize::from);
    command.args(["--test", "browser", "--"]).arg(format!("--test-threads={threads}"));
    command.env("QUORUM_SITE", site_folder(project)).env("QUORUM_PUBLIC_URL", PUBLIC_URL);
    command.env("QUORUM_AXE", tools::axe(project)?);
    let browser = browser::find_or_install(project)?;
    browser.configure(&mut command, project)?;
    command.envs(browser::can_skip_drawing(browser.chromium()).then_some(("QUORUM_SKIP_DRAWING", "1")));
    Ok(command)
}
