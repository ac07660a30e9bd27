//! `cargo xtask test`: the quick tier and the full one. Each starts with the checks that find mistakes fastest.

mod changed;
mod selection;
mod stages;

use crate::lints::{self, clippy_wasm, documentation};
use crate::project::Project;
use crate::{browser, full, languages, pins, real_servers, semver, shell, tools};
use anyhow::{Result, ensure};
use stages::{Phase, Report, browser_tests, clippy, native_tests, optimized_build, quick_build, wasm_tests};

pub use changed::test_changed;

/// The start of the names in `standard_tests!`. Cargo runs one test program at a time, so two lists keep both cores busy.
const STANDARD_TESTS: &str = "standard::";

/// The start of the name of the browser test that needs trunk.
const TRUNK_TEST: &str = "servers::trunk";

/// The quick tier. Lints and tests use the same folder, so cargo can't compile both at once.
const QUICK_PHASES: [Phase; 2] = [
    &[
        &[
            ("format", |project| lints::format(project, "--all")),
            ("clippy", clippy),
            ("outside programs compile", |project| {
                shell::run(&mut project.cargo(&["check", "--workspace", "--test=releases"]))
            }),
        ],
        &[
            ("tools", tools::for_site_tests),
            ("JavaScript", lints::javascript),
            ("Go, Python and Rust in the labs", languages::lint),
        ],
    ],
    &[
        &[("unit tests, golden scripts, sweeps, replays, lessons: all but the standard tests", |project| {
            native_tests(project, &["--skip", STANDARD_TESTS])
        })],
        &[
            ("quick build", quick_build),
            ("unit tests, golden scripts, sweeps, replays, lessons: the standard tests", |project| {
                native_tests(project, &[STANDARD_TESTS])
            }),
        ],
    ],
];

/// The end of the quick tier. `--full` runs these tests on the optimized site instead.
const QUICK_END: Phase = &[&[("browser tests", |project| browser_tests(project, &[]))]];

/// What `--full` adds. Tests that take long, or that need the optimized site, are marked as ignored.
const FULL_PHASES: [Phase; 4] = [
    &[
        &[
            ("Firefox, WebKit and ordinary Chromium", browser::install_others),
            ("real servers", real_servers::install),
            ("documentation", documentation),
            ("wasm tests in a browser", wasm_tests),
            ("clippy for wasm", clippy_wasm),
        ],
        &[("optimized build and its sizes", optimized_build)],
    ],
    &[
        &[("optimized command line", |project| full::command_line(project).map(drop))],
        &[("semver", |project| semver::semver(project, &[])), ("outside programs run", full::outside_programs)],
    ],
    &[&[
        ("all browser tests on the optimized build", |project| {
            browser_tests(project, &["--include-ignored", "--skip", TRUNK_TEST])
        }),
        ("the site through trunk", |project| {
            tools::cargo_tool(project, &pins::TRUNK)?;
            browser_tests(project, &["--ignored", TRUNK_TEST])
        }),
        ("the quick tier's browser tests in ordinary Chromium", stages::browser_tests_in_ordinary_chromium),
    ]],
    &[
        &[("long native tests: random walks, all lessons, real servers", |project| {
            native_tests(project, &["--ignored"])
        })],
        &[("long sweeps", full::sweeps)],
    ],
];

/// Checks one family: its tests, its formatting and its lints. Nothing that depends on the family is compiled.
pub fn test_family(project: &Project, family: &str) -> Result<()> {
    let known: Vec<&str> = quorum_families::ids().collect();
    ensure!(known.contains(&family), "there’s no family called `{family}`. Choose from {}", known.join(", "));
    let report = Report::new();
    report.finish(report.run(family, || {
        shell::run(project.workspace("test").args(["--test", family]))?;
        // The audit's sweeps are part of writing a protocol. Its complete searches take minutes.
        shell::run(project.workspace("test").args(["--test", family, "--", "--ignored", "standard::sweeps_"]))?;
        lints::format(project, &format!("--package=quorum-{family}"))?;
        stages::clippy_on(project, &[format!("--test={family}")])
    }))
}

/// A name that matches no stage would check nothing, and pass.
fn check_stage_name(text: &str) -> Result<()> {
    let phases = QUICK_PHASES.iter().chain([&QUICK_END]).chain(&FULL_PHASES);
    let names: Vec<&str> = phases.copied().flatten().copied().flatten().map(|(name, _)| *name).collect();
    ensure!(
        names.iter().any(|name| name.contains(text)),
        "no stage is called `{text}`. Choose from: {}",
        names.join("; ")
    );
    Ok(())
}

/// Runs the stages that have `only` in their names, until one fails. `full` adds the slow checks.
pub fn test(project: &Project, full: bool, only: &str) -> Result<()> {
    check_stage_name(only)?;
    let report = Report::new();
    // The sweeps come last, so a typo in their setting would only show after an hour.
    full::seeds()?;
    tools::for_lints(project)?;
    let quick_end = (!full || !only.is_empty()).then_some(&QUICK_END);
    let mut phases = QUICK_PHASES.iter().chain(quick_end).chain(FULL_PHASES.iter().filter(|_| full));
    let result = phases.try_for_each(|phase| {
        shell::side_by_side(phase, |stages| {
            let mut chosen = stages.iter().filter(|(name, _)| name.contains(only));
            chosen.try_for_each(|(name, stage)| report.run(name, || stage(project)))
        })
    });
    report.finish(result)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_that_matches_no_stage_is_rejected() {
        assert!(check_stage_name("sweeps").is_ok());
        assert!(check_stage_name("sweps").is_err_and(|why| why.to_string().contains("long sweeps")));
    }
}
