//! The site's WebAssembly programs: compiled by cargo, connected to JavaScript by wasm-bindgen, shrunk by wasm-opt.

use super::page::Program;
use crate::project::{Project, cargo_home};
use crate::shell;
use anyhow::{Context, Result};
use std::path::{Path, PathBuf};
use std::process::Command;

const TARGET: &str = "wasm32-unknown-unknown";
/// The profile of a release.
const RELEASE: &str = "wasm-release";
/// The profile of `cargo xtask serve`.
const DEVELOP: &str = "wasm-dev";
/// The engine that every visitor downloads, together with the page.
const FIRST_ENGINE: &str = "engine-raft";
/// These passes of wasm-opt make a program 1% smaller after gzip, and take ten seconds.
const SLOW_PASSES: [&str; 6] = [
    "--dae",
    "--rse",
    "--simplify-locals-nostructure",
    "--vacuum",
    "--reorder-locals",
    "--duplicate-function-elimination",
];
/// Every package that has programs and doesn't need clang. Cargo chooses features for all of them together, so shared crates are only compiled
/// once, whichever program is built.
const PACKAGES: [&str; 3] = ["quorum-web", "quorum-engine", "quorum-hunter"];

/// Compiles programs for `cargo xtask serve`, with little optimization.
pub fn compile(project: &Project, programs: &[&Program]) -> Result<()> {
    shell::run(&mut cargo_build(project, programs, DEVELOP))
}

/// Compiles programs for `cargo xtask serve`, and connects them to JavaScript.
pub fn develop(project: &Project, programs: &[&Program], out: &Path) -> Result<()> {
    compile(project, programs)?;
    programs.iter().try_for_each(|program| shell::run(&mut bind(project, program, DEVELOP, out)))
}

/// Compiles programs for a release, as small as possible.
pub fn release(project: &Project, programs: &[&Program], out: &Path) -> Result<()> {
    let flags = compiler_flags(std::env::var("RUSTFLAGS").ok(), cargo_home());
    shell::run(cargo_build(project, programs, RELEASE).env("CARGO_ENCODED_RUSTFLAGS", &flags))?;
    shell::side_by_side(programs, |program| {
        shell::run(&mut bind(project, program, RELEASE, out))?;
        let wasm = out.join(format!("{}_bg.wasm", program.name));
        let mut shrink = project.command("wasm-opt");
        // This removes the names, and puts similar functions next to each other for gzip. `-Oz` takes eight times as
        // long, and its result is 3% larger after gzip.
        if program.is_page || program.name == FIRST_ENGINE {
            shrink.args(SLOW_PASSES);
        }
        shell::run(shrink.arg("--reorder-functions-by-name").arg(&wasm).arg("--output").arg(&wasm))
    })
}

fn cargo_build(project: &Project, programs: &[&Program], profile: &str) -> Command {
    let mut command = project.cargo(&["build", "--target", TARGET, "--profile", profile]);
    command.args(PACKAGES.iter().flat_map(|package| ["--package", package]));
    if programs.contains(&&Program::node_engine()) {
        command.args(["--package", "quorum-node-engine"]);
    }
    for program in programs {
        command.args(["--bin", &program.name]);
    }
    command
}

fn bind(project: &Project, program: &Program, folder: &str, out: &Path) -> Command {
    let mut command = project.command("wasm-bindgen");
    // A worker loads its program with `importScripts`, which doesn't know modules.
    let target = if program.is_page { "web" } else { "no-modules" };
    command.args(["--target", target, "--no-typescript", "--out-name", &program.name, "--out-dir"]).arg(out);
    command.arg(project.target.join(TARGET).join(folder).join(&program.name).with_extension("wasm"));
    command
}

/// Returns the caller's compiler flags, and one that keeps the names of the builder's folders out of the site, where
/// panics name their source files. The result is encoded for `CARGO_ENCODED_RUSTFLAGS`, so that flags can contain
/// spaces.
fn compiler_flags(given: Option<String>, cargo_home: Option<PathBuf>) -> String {
    let mut flags: Vec<String> = given.iter().flat_map(|flags| flags.split_whitespace()).map(str::to_string).collect();
    flags.extend(cargo_home.map(|home| format!("--remap-path-prefix={}=cargo", home.display())));
    flags.join("\x1f")
}

/// Returns the script that loads the page's program from the folder at `url`, and shows the progress.
pub fn loader(url: &str, out: &Path, program: &Program) -> Result<String> {
    let file = out.join(format!("{}_bg.wasm", program.name));
    let size = std::fs::metadata(&file).with_context(|| format!("cannot read {}", file.display()))?.len();
    let boot = program.initializer.as_deref().and_then(Path::file_name);
    let boot = boot.context("the page's program has no data-initializer")?;
    let code = include_str!("loader.js")
        .replace("SCRIPT", &format!("{url}{}.js", program.name))
        .replace("WASM", &format!("{url}{}_bg.wasm", program.name))
        .replace("BOOT", &format!("{url}{}", boot.display()))
        .replace("SIZE", &size.to_string());
    Ok(format!("<script type=\"module\">{code}</script>"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn build_paths_are_remapped_and_existing_flags_are_kept() {
        let flags = compiler_flags(Some(" -C  debuginfo=0".to_string()), Some("/home/a b/.cargo".into()));
        assert_eq!(flags, "-C\x1fdebuginfo=0\x1f--remap-path-prefix=/home/a b/.cargo=cargo");
        assert_eq!(compiler_flags(None, None), "");
    }
}
