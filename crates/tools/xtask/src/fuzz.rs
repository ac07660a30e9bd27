//! `cargo xtask fuzz`: gives random files to the engine.

use crate::project::Project;
use crate::{pins, shell, tools};
use anyhow::{Context, Result, ensure};
use std::path::Path;

/// The fuzz targets, each with the folders of the inputs it starts with.
const TARGETS: [(&str, &[&str]); 7] = [
    ("code", &["tests/labs/right", "lessons/repair-lock", "lessons/repair-paxos"]),
    ("hand_ins", &["tests/fuzz/seeds/hand-ins"]),
    ("histories", &["tests/histories"]),
    ("uploads", &["tests/fuzz/seeds/uploads", "tests/fuzz/seeds/hand-ins"]),
    ("lessons", &["lessons", "tests/malformed/lessons", "tests/malformed/prose"]),
    ("recordings", &["tests/fuzz/seeds/recordings", "tests/malformed/recordings"]),
    ("links", &["tests/fuzz/seeds/links", "tests/malformed/links"]),
];
/// An input is a finding if it takes more than 20 seconds or 2,048 MB of memory.
const LIMITS: [&str; 3] = ["-timeout=20", "-rss_limit_mb=2048", "-max_len=65536"];

/// Runs one target, or all of them one after the other, for this many minutes each.
pub fn fuzz(project: &Project, only: Option<&str>, minutes: u32) -> Result<()> {
    let chosen: Vec<_> = TARGETS.iter().filter(|(name, _)| only.is_none_or(|only| only == *name)).collect();
    let names = TARGETS.map(|(name, _)| name).join(", ");
    ensure!(!chosen.is_empty(), "there is no fuzz target `{}`: take {names}", only.unwrap_or_default());
    tools::cargo_tool(project, &pins::FUZZ)?;
    for (name, seeds) in chosen {
        run(project, name, seeds, minutes).with_context(|| {
            format!("{name}: the input is saved in target/fuzz. Fix the bug, then move the input to tests/malformed")
        })?;
    }
    Ok(())
}

fn run(project: &Project, target: &str, seeds: &[&str], minutes: u32) -> Result<()> {
    let home = project.root.join("tests/fuzz");
    let work = project.target.join("fuzz");
    // The fuzzer adds interesting inputs to this folder and uses them again next time.
    let corpus = work.join("corpus").join(target);
    std::fs::create_dir_all(&corpus).with_context(|| format!("cannot make {}", corpus.display()))?;
    // Without a sanitizer, a stable compiler is enough. So a memory error in QuickJS only shows if it crashes.
    let mut command = project.cargo(&["fuzz", "run", "--sanitizer", "none", "--fuzz-dir", ".", "--target-dir"]);
    command.current_dir(&home).arg(work.join("build")).arg(target).arg(&corpus);
    command.args(seeds.iter().map(|seed| project.root.join(seed)).filter(|folder| folder.is_dir()));
    command.arg("--").args(LIMITS).arg(format!("-max_total_time={}", 60 * minutes));
    command.arg(option("-dict", &home.join("words.dict"))).arg(option("-artifact_prefix", &work.join("")));
    command.arg("-print_final_stats=1");
    shell::run(&mut command)
}

fn option(name: &str, path: &Path) -> String {
    format!("{name}={}", path.display())
}

#[cfg(test)]
mod tests {
    use super::TARGETS;
    use crate::project::Project;

    /// A target that isn't listed in [`TARGETS`] would never run.
    #[test]
    fn every_target_is_run() {
        let root = Project::read().expect("the workspace can be read").root;
        let folder = std::fs::read_dir(root.join("tests/fuzz/fuzz_targets")).expect("it is there");
        let existing =
            std::collections::BTreeSet::from_iter(folder.flatten().map(|entry| crate::site::name(&entry.path())));
        assert_eq!(existing, TARGETS.map(|(name, _)| format!("{name}.rs")).into());
    }
}
