//! `cargo xtask bench`: measures speed and size.

use crate::project::Project;
use crate::{browser, shell, site, tools};
use anyhow::{Context, Result, bail, ensure};
use std::ffi::OsString;
use std::path::Path;
use std::process::Command;

/// The package with the benchmark.
const BENCH: &str = "quorum-bench";
/// Cargo's options for the benchmark. Its feature adds a library that it compares with.
const FEATURES: [&str; 4] = ["--package", BENCH, "--features", "raft-rs"];
const TARGET: &str = "wasm32-unknown-unknown";
/// A page that runs the benchmark's wasm, which writes its results into the page.
const PAGE: &str = "<!doctype html><title>Rates in wasm</title><link rel=icon href=data:,><body><script type=module>
import init from './quorum-bench.js';
init();
</script>";

/// Runs the part of the benchmark that `options` name, or all of it. Only `page` needs the site and a browser.
pub fn bench(project: &Project, options: Vec<OsString>) -> Result<()> {
    ensure!(project.has(BENCH), "the workspace has no package {BENCH}");
    let parts = if options.is_empty() { vec!["engine".into(), "page".into()] } else { options };
    for part in parts {
        let mut command = project.cargo(&["run", "--release"]);
        command.args(FEATURES).arg("--").arg(&part);
        match part.to_str() {
            Some("engine") => crate::languages::install(project)?,
            Some("page") => measure_site(project, &mut command)?,
            _ => bail!("`bench` has no part {part:?}. Choose `engine` or `page`"),
        }
        tools::for_compiling(project)?;
        // Build all of its programs, because one starts the other.
        shell::run(project.cargo(&["build", "--release"]).args(FEATURES))?;
        shell::run(&mut command)?;
    }
    Ok(())
}

/// Builds the site, measures its loading and its frames, and tells `bench` where the site and the browser are.
fn measure_site(project: &Project, bench: &mut Command) -> Result<()> {
    tools::for_tests(project)?;
    let (dist, browser) = (project.target.join("site"), browser::find_or_install(project)?);
    site::build(project, "/lab/", &dist, site::Solutions::Included)?;
    let mut command = project.command("node");
    command.arg("tests/bench/page.mjs").arg(&dist).arg(tools::lighthouse(project)?);
    browser.configure(&mut command, project)?;
    shell::run(&mut command)?;
    wasm_page(project, &dist.join("bench"))?;
    browser.configure(bench.env("QUORUM_SITE", dist).env("QUORUM_PUBLIC_URL", "/lab/"), project)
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
