//! `cargo xtask test --changed`: checks what a diff touches.

use super::{Tier, report::Report, selection::Selection, stages};
use crate::project::Project;
use crate::site::Binary;
use crate::{languages, lints, shell, tools};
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
        return super::test(project, Tier::Quick);
    }
    tools::for_lints(project)?;
    run(project, &selection, &report);
    report.finish()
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

fn run(project: &Project, selection: &Selection, report: &Report) {
    let run_if = |is_needed: bool, name: &str, stage: &dyn Fn() -> Result<()>| {
        if is_needed && report.has_passed() {
            report.run(name, stage);
        }
    };
    std::thread::scope(|scope| {
        scope.spawn(|| {
            run_if(selection.has_javascript, "JavaScript", &|| lints::javascript(project));
            run_if(selection.has_lab_libraries, "Go, Python and Rust", &|| languages::lint(project));
            run_if(selection.needs_site(), "quick build", &|| {
                tools::for_site_tests(project)?;
                stages::quick_build(project, Binary::all(project)?)
            });
        });
        run_if(!selection.edited.is_empty(), "format", &|| lints::format(project, "--all"));
        run_if(!selection.edited.is_empty(), "clippy", &|| stages::clippy(project));
        run_if(true, "native tests", &|| native_tests(project, selection));
    });
    run_if(selection.needs_site(), "browser tests", &|| browser_tests(project, selection));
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
        runs.push(vec!["lessons::on_one_screen::", "lessons::on_the_other_screens::", "--ignored"]);
    }
    runs.retain(|options| !options.is_empty());
    shell::side_by_side(&runs, |options| {
        let mut command = stages::browser_command(project, &stages::quick_site(project))?;
        shell::run(name_lessons(&mut command, selection).args(options))
    })
}
