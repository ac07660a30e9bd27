//! The checks that several kinds of test runs share.

use crate::project::Project;
use crate::site::{self, Binary, Solutions};
use crate::{browser, lints, shell, tools};
use anyhow::Result;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The site's path in the tests. It isn't the root, so that links that wrongly start at the root break.
const PUBLIC_URL: &str = "/lab/";

/// A check, with its name.
pub type Stage = (&'static str, fn(&Project) -> Result<()>);

/// With the default features, this also checks the families' `jobs`, which only outside programs use.
pub fn clippy(project: &Project) -> Result<()> {
    // `--all-targets` would check each library and each program once more, as a benchmark.
    lints::clippy(project, &["--workspace", "--lib", "--bins", "--tests", "--examples"])?;
    // `--tests` leaves out tests that only run when they're named, even if the same command names them.
    lints::clippy(project, &["--workspace", "--test=browser"])
}

/// The command that runs the native tests. More arguments choose among them.
pub fn native_tests(project: &Project) -> Command {
    // Cargo runs one test program at a time, so a core is often idle. But compiling nextest would take longer than it saves.
    let has_nextest = shell::stdout(&mut project.cargo(&["nextest", "--version"])).is_some();
    let mut command = project.cargo(if has_nextest { &["nextest", "run"] } else { &["test"] });
    command.args(["--workspace", "--no-default-features", "--no-fail-fast", "--", "--skip", lints::HOUSE_RULES]);
    command
}

/// The folder that [`quick_build`] writes to.
pub fn quick_site(project: &Project) -> PathBuf {
    project.target.join("quick-site")
}

pub fn quick_build(project: &Project, programs: Vec<Binary>) -> Result<()> {
    let _missing = std::fs::remove_dir_all(quick_site(project));
    site::build_quickly(project, programs, PUBLIC_URL, &quick_site(project), Solutions::Included)
}

/// The folder that [`optimized_build`] writes to.
pub fn optimized_site(project: &Project) -> PathBuf {
    project.target.join("site")
}

pub fn optimized_build(project: &Project) -> Result<()> {
    tools::wasm_opt(project)?;
    let _missing = std::fs::remove_dir_all(optimized_site(project));
    site::build(project, PUBLIC_URL, &optimized_site(project), Solutions::Included)
}

/// The command that runs the browser tests on a built site. More arguments go to the test program.
pub fn browser_command(project: &Project, site: &Path) -> Result<Command> {
    // Some of the tests run the command line.
    project.build_with_test("quorum", "cli")?;
    let mut command = project.workspace("test");
    // A test often waits for an animation, so there's room for two per core.
    let threads = 2 * std::thread::available_parallelism().map_or(1, usize::from);
    command.args(["--test", "browser", "--"]).arg(format!("--test-threads={threads}"));
    command.env("QUORUM_SITE", site).env("QUORUM_PUBLIC_URL", PUBLIC_URL);
    command.env("QUORUM_AXE", tools::axe(project)?);
    let browser = browser::find_or_install(project)?;
    browser.configure(&mut command, project)?;
    command.envs(browser::can_skip_drawing(browser.chromium()).then_some(("QUORUM_SKIP_DRAWING", "1")));
    Ok(command)
}
