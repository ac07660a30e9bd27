//! `cargo xtask semver`: checks with cargo-semver-checks that the libraries still have the last release's public items.

use crate::{pins, project::Project, shell, tools};
use anyhow::{Context, Result, ensure};

/// The commit of the last release.
const RELEASE: &str = "6a23dbb1";

/// Checks the packages in `chosen`, or all of the release's libraries if it's empty.
pub fn semver(project: &Project, chosen: &[String]) -> Result<()> {
    let released = released_libraries(project)?;
    let packages = if chosen.is_empty() { &released } else { chosen };
    for name in packages {
        ensure!(released.contains(name), "{RELEASE} has no library `{name}`. Choose from {}", released.join(", "));
        ensure!(project.has(name), "the library `{name}` was released in {RELEASE}, so it has to stay");
    }
    tools::cargo_tool(project, &pins::SEMVER_CHECKS)?;
    let mut command = project.command(pins::SEMVER_CHECKS.program);
    // Otherwise, each library compiles its dependencies in a folder of its own.
    command.env("CARGO_BUILD_BUILD_DIR", project.target.join("semver-checks/build"));
    // Without the release type, a new version number would allow everything.
    command.args(["semver-checks", "--baseline-rev", RELEASE, "--release-type", "minor"]);
    // It skips packages with `publish = false`, unless they're named.
    shell::run(command.args(packages.iter().map(|name| format!("--package={name}"))))
}

/// The names of the release's libraries.
pub fn released_libraries(project: &Project) -> Result<Vec<String>> {
    let git = |args: &[&str]| {
        shell::stdout(project.command("git").args(args)).with_context(|| {
            format!("git can’t read the commit {RELEASE}. In a shallow clone, run `git fetch --unshallow`")
        })
    };
    let mut names = Vec::new();
    let files = git(&["ls-tree", "-r", "--name-only", RELEASE, "crates"])?;
    for folder in files.lines().filter_map(|file| file.strip_suffix("/src/lib.rs")) {
        let manifest = git(&["show", &format!("{RELEASE}:{folder}/Cargo.toml")])?;
        names.extend(library_name(&manifest).map(str::to_owned));
    }
    ensure!(!names.is_empty(), "{RELEASE} has no libraries in `crates`");
    Ok(names)
}

/// The package's name, unless it only has macros. cargo-semver-checks can't check those.
fn library_name(manifest: &str) -> Option<&str> {
    let name = manifest.lines().find_map(|line| line.strip_prefix("name = \"")?.strip_suffix('"'));
    name.filter(|_| !manifest.lines().any(|line| line == "proc-macro = true"))
}

#[cfg(test)]
mod tests {
    use super::library_name;

    #[test]
    fn libraries_are_named_and_macros_are_left_out() {
        let manifest = "[package]\nname = \"quorum-a\"\n\n[[bin]]\nname = \"engine-a\"\n";
        assert_eq!(library_name(manifest), Some("quorum-a"));
        assert_eq!(library_name(&format!("{manifest}\n[lib]\nproc-macro = true\n")), None);
    }
}
