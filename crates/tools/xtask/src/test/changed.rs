//! `cargo xtask test --changed`: checks what a diff touches.

use super::selection::Selection;
use super::stages::{self, Report};
use crate::project::Project;
use crate::{languages, lints, semver, shell, tools};
use anyhow::{Context, Result};
use std::process::Command;

/// Checks the files that differ from a commit, including uncommitted and new ones.
pub fn test_changed(project: &Project, since: Option<String>) -> Result<()> {
    let report = Report::new();
    let (base, files) = changed_files(project, since)?;
    println!("Changed since {base}:\n  {}", files.join("\n  "));
    let selection = Selection::of(project, &files);
    if selection.is_everything {
        println!("One of them affects every build, so this runs the whole quick tier.");
        return super::test(project, false, "");
    }
    tools::for_lints(project)?;
    report.finish(run(project, &selection, &report))
}

/// Without `since`, a branch is compared with the commit where it left main. On main, the changes are the uncommitted
/// ones, or else the last commit's.
fn changed_files(project: &Project, since: Option<String>) -> Result<(String, Vec<String>)> {
    let git = |args: &[&str]| shell::stdout(project.command("git").args(args));
    let differing = |base: &str| {
        // A moved file has changed in both places.
        let changed = git(&["diff", "--name-only", "--no-renames", "-z", base, "--"]);
        let changed =
            changed.with_context(|| format!("git can’t find the commit {base}. Name another with --since"))?;
        let new = git(&["ls-files", "--others", "--exclude-standard", "-z"]).unwrap_or_default();
        anyhow::Ok((base.to_owned(), (changed + &new).split_terminator('\0').map(str::to_owned).collect::<Vec<_>>()))
    };
    if let Some(since) = since {
        return differing(&since);
    }
    let fork = ["main", "origin/main"].iter().find_map(|main| git(&["merge-base", "HEAD", main]));
    let (base, files) = differing(fork.as_deref().map_or("HEAD", str::trim))?;
    if files.is_empty() { differing("HEAD~") } else { Ok((base, files)) }
}

fn run(project: &Project, selection: &Selection, report: &Report) -> Result<()> {
    let native = || {
        if !selection.edited.is_empty() {
            report.run("format", || lints::format(project, "--all"))?;
            report.run("clippy", || stages::clippy(project))?;
        }
        report.run("native tests", || native_tests(project, selection))
    };
    let site = || {
        if selection.has_javascript {
            report.run("JavaScript", || lints::javascript(project))?;
        }
        if selection.has_lab_libraries {
            report.run("Go, Python and Rust in the labs", || languages::lint(project))?;
        }
        if selection.needs_site() {
            report.run("quick build", || tools::for_site_tests(project).and_then(|()| stages::quick_build(project)))?;
        }
        Ok(())
    };
    let lanes: [&(dyn Fn() -> Result<()> + Sync); 2] = [&site, &native];
    shell::side_by_side(&lanes, |lane| lane())?;
    if selection.needs_site() {
        report.run("browser tests", || browser_tests(project, selection))?;
    }
    if !selection.libraries.is_empty() {
        let mut libraries = semver::released_libraries(project)?;
        libraries.retain(|name| selection.libraries.contains(name));
        if !libraries.is_empty() {
            report.run("semver", || semver::semver(project, &libraries))?;
        }
    }
    Ok(())
}

/// Limits the slow tests of lessons to the changed ones.
fn name_lessons<'a>(command: &'a mut Command, selection: &Selection) -> &'a mut Command {
    let lessons = Vec::from_iter(selection.lessons.iter().cloned()).join(",");
    command.envs((!lessons.is_empty()).then_some(("QUORUM_LESSON", lessons)))
}

fn native_tests(project: &Project, selection: &Selection) -> Result<()> {
    let mut whole = selection.whole_targets(project);
    if whole.remove("--lib") {
        // The option means every library, and would compile the families although they have no unit tests.
        let families = quorum_families::ids().map(|id| format!("--exclude=quorum-{id}"));
        shell::run(project.workspace("test").arg("--lib").args(families))?;
    }
    if !whole.is_empty() {
        shell::run(project.workspace("test").args(&whole))?;
    }
    for (target, names) in &selection.native {
        // Without names, it runs all of the program's tests.
        let names = names.iter().filter(|_| !names.contains(""));
        shell::run(name_lessons(&mut project.workspace("test"), selection).args([target, "--"]).args(names))?;
    }
    Ok(())
}

fn browser_tests(project: &Project, selection: &Selection) -> Result<()> {
    let mut runs: Vec<Vec<&str>> = vec![selection.browser.iter().map(String::as_str).collect()];
    if !selection.lessons.is_empty() {
        // These walk the named lessons at both widths and in Chinese.
        runs.push(vec!["_can_be_finished", "--include-ignored"]);
    }
    runs.retain(|options| !options.is_empty());
    shell::side_by_side(&runs, |options| {
        shell::run(name_lessons(&mut stages::browser_command(project)?, selection).args(options))
    })
}
