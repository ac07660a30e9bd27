//! Formatting, clippy and rustdoc. Each Rust version has its own lints, so findings only fail the run on the version
//! that we test with.

use crate::project::{Project, installed_version};
use crate::version::Version;
use crate::{pins, shell, tools};
use anyhow::Result;

const WASM: &str = "wasm32-unknown-unknown";

/// Checks the formatting of some packages, or of `--all`.
pub fn format(project: &Project, packages: &str) -> Result<()> {
    let checked = shell::run(&mut project.cargo(&["fmt", packages, "--check"]));
    if is_pinned(project) { checked } else { Ok(()) }
}

/// Part of the names of the tests that are lints.
pub const HOUSE_RULES: &str = "tidy::";

/// Checks our own rules for sources, texts and lessons.
pub fn house_rules(project: &Project) -> Result<()> {
    shell::run(project.workspace("test").args(["--bin=xtask", "--", HOUSE_RULES]))
}

/// Runs clippy. `selection` has cargo's options for packages and targets.
pub fn clippy(project: &Project, selection: &[&str]) -> Result<()> {
    shell::run(project.cargo(&["clippy"]).args(selection).arg("--").args(flags(is_pinned(project))))
}

/// Runs clippy on the page, the engines and their dependencies, as they're compiled for the browser.
pub fn clippy_wasm(project: &Project) -> Result<()> {
    let packages = ["quorum-web", "quorum-workers-labs", "quorum-workers-files", "quorum-protocols"];
    // QuickJS's build script compiles its C code, although nothing runs it here.
    let mut selection = vec!["--target", WASM, "--config", "profile.dev.package.rquickjs-sys.opt-level=0"];
    selection.extend(packages.iter().flat_map(|package| ["--package", package]));
    clippy(project, &selection)
}

/// Checks and lints the JavaScript that has types in JSDoc comments.
pub fn javascript(project: &Project) -> Result<()> {
    const FILES: [&str; 7] = [
        "crates/tools/xtask/src/site/development.js",
        "lessons/lab-checkout/starter.js",
        "lessons/lab-checkout/keys.js",
        "lessons/lab-checkout/saga.js",
        "lessons/lab-checkout/solution.js",
        "lessons/lab-map-reduce/starter.js",
        "lessons/lab-map-reduce/solution.js",
    ];
    const SERVERS_TO_REPAIR: [&str; 12] = [
        "lessons/repair-at-most-once/intent.js",
        "lessons/repair-at-most-once/journal.js",
        "lessons/repair-checkout/facts.js",
        "lessons/repair-checkout/relay.js",
        "lessons/repair-lock/grants.js",
        "lessons/repair-lock/tickets.js",
        "lessons/repair-map-reduce/queue.js",
        "lessons/repair-map-reduce/ticks.js",
        "lessons/repair-paxos/backoff.js",
        "lessons/repair-paxos/forwarding.js",
        "lessons/repair-raft/election.js",
        "lessons/repair-raft/log.js",
    ];
    let files = [&FILES[..], &SERVERS_TO_REPAIR].concat();
    let [tsc, oxlint] = tools::for_javascript(project)?;
    let options =
        ["--noEmit", "--allowJs", "--checkJs", "--strict", "--target", "es2022", "crates/labs/javascript/server.d.ts"];
    shell::run(project.command("node").arg(&tsc).args(options).args(&files))?;
    // These ask for the check with `@ts-check`, because they import files without types.
    let workshop = ["api", "elements", "judge", "language", "local", "recap"]
        .map(|name| format!("www/workshop/workshop-{name}.js"));
    let others = [
        "crates/tools/xtask/src/serve/reload.js",
        "tests/e2e/src/first_screen.js",
        "www/built/first-screen.js",
        "www/chapters/chapters.js",
        "www/import.js",
        "www/playground/playground.js",
        "www/playground/playground-owners.js",
        "www/retry.js",
    ];
    let search = ["", "-files", "-index", "-loader", "-pages", "-result", "-texts", "-words"]
        .map(|name| format!("www/search/site-search{name}.js"));
    let export = ["", "-content", "-drawing", "-gif", "-shapes"].map(|end| format!("www/share/stage-export{end}.js"));
    let workshop = [&workshop[..], &search, &export, &others.map(str::to_owned)].concat();
    let options = ["--noEmit", "--allowJs", "--strict", "--target", "es2023", "--module", "preserve"];
    shell::run(project.command("node").arg(tsc).args(options).args(&workshop))?;
    shell::run(project.command("node").arg(&oxlint).arg("--deny-warnings").args(workshop))?;
    // A starter's handlers don't use their arguments yet.
    shell::run(project.command("node").arg(oxlint).args(["--deny-warnings", "--allow", "no-unused-vars"]).args(&files))
}

/// Builds the API documentation, which finds broken links in comments.
pub fn documentation(project: &Project) -> Result<()> {
    // With `--examples`, cargo chooses the same features as for clippy, so it doesn't check the dependencies again.
    let mut command = project.cargo(&["doc", "--workspace", "--no-deps", "--lib", "--bins", "--examples"]);
    shell::run(command.env("RUSTDOCFLAGS", flags(is_pinned(project)).join(" ")))
}

fn is_pinned(project: &Project) -> bool {
    let is_pinned = installed_version(project, "rustc").is_some_and(has_our_lints);
    if !is_pinned {
        eprintln!("We test with Rust {}. On this version, lints are shown and don't fail the run.", pins::RUST);
    }
    is_pinned
}

fn has_our_lints(rust: Version) -> bool {
    (rust.major, rust.minor) == (pins::RUST.major, pins::RUST.minor)
}

const fn flags(is_pinned: bool) -> [&'static str; 2] {
    if is_pinned { ["-D", "warnings"] } else { ["--cap-lints", "warn"] }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn warnings_only_fail_the_run_on_the_version_that_we_test_with() {
        let flags_on = |rust| flags(has_our_lints(rust));
        assert_eq!(flags_on(pins::RUST), ["-D", "warnings"]);
        assert_eq!(flags_on(Version { patch: 9, ..pins::RUST }), ["-D", "warnings"]);
        assert_eq!(flags_on(Version { minor: pins::RUST.minor + 1, ..pins::RUST }), ["--cap-lints", "warn"]);
    }
}
