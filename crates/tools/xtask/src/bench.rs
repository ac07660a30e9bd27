//! `cargo xtask bench`: measures speed and size.

use crate::project::Project;
use crate::{browser, shell, site, tools};
use anyhow::{Context, Result, bail};
use std::ffi::OsString;
use std::path::Path;

/// The package with the benchmark.
const BENCH: &str = "quorum-bench";
/// Cargo's options for the benchmark. Its features add the libraries that it compares with.
const FEATURES: [&str; 4] = ["--package", BENCH, "--features", "raft-rs,placements"];
const TARGET: &str = "wasm32-unknown-unknown";
/// A page that runs the benchmark's wasm, which writes its results into the page.
const PAGE: &str = "<!doctype html><title>Rates in wasm</title><link rel=icon href=data:,><body><script type=module>
import init from './quorum-bench.js';
init();
</script>";

/// Builds the site, which the benchmark measures too, and runs the benchmark with `options`.
pub fn bench(project: &Project, options: Vec<OsString>) -> Result<()> {
    if !project.has(BENCH) {
        bail!("the workspace has no package {BENCH}");
    }
    tools::for_tests(project)?;
    let dist = project.target.join("site");
    site::build(project, "/lab/", &dist, site::Solutions::Included)?;
    if options != ["placements"] && options != ["engine"] {
        let mut command = project.command("node");
        command.arg("tests/bench/page.mjs").arg(&dist).arg(tools::lighthouse(project)?);
        browser::find_or_install(project)?.configure(&mut command, project)?;
        shell::run(&mut command)?;
    }
    if options == ["page"] {
        return Ok(());
    }
    crate::languages::install(project)?;
    wasm_page(project, &dist.join("bench"))?;
    // Build all of its programs, because one starts the other.
    shell::run(project.cargo(&["build", "--release"]).args(FEATURES))?;
    let mut command = project.cargo(&["run", "--release"]);
    command.args(FEATURES).arg("--").args(options);
    command.env("QUORUM_SITE", dist).env("QUORUM_PUBLIC_URL", "/lab/");
    browser::find_or_install(project)?.configure(&mut command, project)?;
    shell::run(&mut command)
}

/// Compiles the benchmark to wasm and puts it into a page of its own, on the same host as the site.
fn wasm_page(project: &Project, folder: &Path) -> Result<()> {
    shell::run(project.cargo(&["build", "--release", "--target", TARGET, "--bin", BENCH]).args(FEATURES))?;
    let wasm = project.target.join(TARGET).join("release").join(BENCH).with_extension("wasm");
    let mut command = project.helper("quorum-bindgen");
    command.arg("page").arg(wasm).arg(folder);
    shell::run(&mut command)?;
    std::fs::write(folder.join("index.html"), PAGE).context("cannot write the benchmark's page")
}
