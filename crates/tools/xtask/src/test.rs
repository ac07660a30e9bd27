//! `cargo xtask test`: the three tiers of checks. Each starts with those that find mistakes fastest.

mod changed;
mod quick;
mod release;
mod report;
mod selection;
mod stages;

use crate::project::Project;
use crate::{languages, lints, shell, sweeps, tools};
use anyhow::{Result, ensure};
use report::Report;
use stages::{Stage, native_tests};
use std::process::Command;

pub use changed::test_changed;

/// Lists of stages that run side by side. Many stages spend much of their time on one core or on the network.
type Phase = &'static [&'static [Stage]];

/// Lints and tests use the same folder, so cargo can't compile both at once.
const LINTS: Phase = &[
    &[
        ("format", |project| lints::format(project, "--all")),
        ("house rules", lints::house_rules),
        ("clippy", stages::clippy),
    ],
    &[("tools", tools::for_site_tests), ("JavaScript", lints::javascript), ("Go, Python and Rust", languages::lint)],
];

const QUICK: &[Phase] = &[
    LINTS,
    &[&[("quick native tests", |project| shell::run(&mut native_tests(project)))], &[("quick build", quick::build)]],
    &[&[("quick browser tests", quick::browser_tests)]],
];

const FULL: &[Phase] = &[
    LINTS,
    &[
        &[("native tests, with the sweeps and all lessons", |project| run_all(native_tests(project)))],
        &[("optimized build", stages::optimized_build)],
    ],
    &[&[("browser tests on the optimized site", |project| {
        run_all(stages::browser_command(project, &stages::optimized_site(project))?)
    })]],
];

/// Runs a command's tests, except for those of `--release`. The ignored ones take long, or need the optimized site.
fn run_all(mut tests: Command) -> Result<()> {
    shell::run(tests.arg("--include-ignored").args(release::skip_its_tests()))
}

const RELEASE: &[Phase] = &[&[&release::STAGES]];

/// How much to check.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Tier {
    Quick,
    /// The quick tier's tests and the long ones, with the optimized site.
    Full,
    /// What neither of the others has.
    Release,
}

impl Tier {
    pub const ALL: [Self; 3] = [Self::Quick, Self::Full, Self::Release];

    const fn phases(self) -> &'static [Phase] {
        match self {
            Self::Quick => QUICK,
            Self::Full => FULL,
            Self::Release => RELEASE,
        }
    }
}

/// Runs a tier. The quick one stops at its first failure, and the long ones go on.
pub fn test(project: &Project, tier: Tier) -> Result<()> {
    // The long sweeps come late, so a typo in their setting would only show after an hour.
    sweeps::seeds()?;
    tools::for_lints(project)?;
    let report = Report::new();
    run_phases(project, tier.phases(), &report, tier != Tier::Quick);
    report.finish()
}

fn run_phases(project: &Project, phases: &[Phase], report: &Report, goes_on: bool) {
    for phase in phases {
        std::thread::scope(|scope| {
            for stages in *phase {
                scope.spawn(move || {
                    for (name, stage) in stages.iter().take_while(|_| goes_on || report.has_passed()) {
                        report.run(name, || stage(project));
                    }
                });
            }
        });
    }
}

/// Runs the stages of these tiers that have `text` in their names, one after the other.
pub fn test_only(project: &Project, tiers: &[Tier], text: &str) -> Result<()> {
    let stages = stages_named(tiers, text)?;
    tools::for_lints(project)?;
    let report = Report::new();
    for (name, stage) in stages {
        report.run(name, || stage(project));
    }
    report.finish()
}

/// Fails if there are none, because the run would check nothing, and pass.
fn stages_named(tiers: &[Tier], text: &str) -> Result<Vec<Stage>> {
    let mut stages: Vec<Stage> = Vec::new();
    for stage in tiers.iter().flat_map(|tier| tier.phases()).copied().flatten().copied().flatten() {
        if stages.iter().all(|(name, _)| *name != stage.0) {
            stages.push(*stage);
        }
    }
    let names = Vec::from_iter(stages.iter().map(|(name, _)| *name)).join("; ");
    stages.retain(|(name, _)| name.contains(text));
    ensure!(!stages.is_empty(), "no stage is called `{text}`. Choose from: {names}");
    Ok(stages)
}

/// Checks one family: its tests, its formatting and its lints. Nothing that depends on the family is compiled.
pub fn test_family(project: &Project, family: &str) -> Result<()> {
    let known: Vec<&str> = quorum_families::ids().collect();
    ensure!(known.contains(&family), "there’s no family called `{family}`. Choose from {}", known.join(", "));
    let report = Report::new();
    report.run(family, || {
        shell::run(project.workspace("test").args(["--test", family]))?;
        // The audit's sweeps are part of writing a protocol. Its complete searches take minutes.
        shell::run(project.workspace("test").args(["--test", family, "--", "--ignored", "standard::sweeps_"]))?;
        lints::format(project, &format!("--package=quorum-{family}"))?;
        lints::clippy(project, &["--workspace", "--test", family])
    });
    report.finish()
}

#[cfg(test)]
mod tests {
    use super::*;
    use anyhow::bail;

    #[test]
    fn a_name_that_matches_no_stage_is_rejected() {
        let count = |tiers, text| stages_named(tiers, text).map(|stages| stages.len());
        assert_eq!(count(&Tier::ALL, "format").ok(), Some(1));
        assert_eq!(count(&Tier::ALL, "sweeps").ok(), Some(2));
        assert!(count(&Tier::ALL, "sweps").is_err_and(|why| why.to_string().contains("long sweeps")));
        assert!(count(&[Tier::Full], "other browsers").is_err());
    }

    #[test]
    fn a_long_run_goes_on_after_a_failure_and_still_fails() {
        const PHASES: &[Phase] = &[
            &[&[("first", |_| bail!("broken")), ("second", |_| bail!("broken"))]],
            &[&[("third", |_| bail!("broken")), ("fourth", |_| Ok(()))]],
        ];
        let project = Project::read().expect("the workspace can be read");
        let failed = |goes_on| {
            let report = Report::new();
            run_phases(&project, PHASES, &report, goes_on);
            report.finish().expect_err("a stage has failed").to_string()
        };
        assert_eq!(failed(false), "these stages have failed:\n\nfirst: broken");
        assert_eq!(failed(true), "these stages have failed:\n\nfirst: broken\n\nsecond: broken\n\nthird: broken");
    }
}
