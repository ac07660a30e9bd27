//! clang, which compiles QuickJS to WebAssembly. Only the labs need it, so the rest of the site builds without it.

use crate::project::Project;
use crate::site::{self, Program};
use crate::{browser, shell, tools};
use anyhow::{Context, Result, ensure};
use std::path::PathBuf;

const GET_CLANG: &str = "Install it with `apt-get install clang` on Debian and Ubuntu. On macOS, run `brew install llvm` \
                         and put it first on PATH, because Apple's clang can't compile to WebAssembly";

fn is_installed(project: &Project) -> bool {
    shell::stdout(project.command("clang").arg("--print-targets")).is_some_and(|targets| targets.contains("wasm32"))
}

/// Returns whether clang is installed. If it isn't, says what won't work.
pub fn is_installed_or_warn(project: &Project) -> bool {
    let is_installed = is_installed(project);
    if !is_installed {
        eprintln!("\nclang is missing, so the labs won't open. All other lessons work without it.\n{GET_CLANG}.\n");
    }
    is_installed
}

/// Installs clang if it's missing. That takes root on Debian or Ubuntu.
pub fn install(project: &Project) -> Result<()> {
    if !is_installed(project) && browser::can_apt() {
        let why = "it compiles the labs' JavaScript interpreter";
        tools::installing("clang", "of this system", why, "a minute", || browser::apt_install(project, &["clang"]))?;
    }
    ensure!(is_installed(project), "the checks of the labs need clang. {GET_CLANG}");
    Ok(())
}

/// Adds the engine for learners' code to the site that trunk is building.
pub fn build_for_trunk(project: &Project) -> Result<()> {
    let out = PathBuf::from(std::env::var_os("TRUNK_STAGING_DIR").context("only trunk can run this command")?);
    if !is_installed_or_warn(project) {
        return Ok(());
    }
    if std::env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release") {
        tools::for_builds(project)?;
        return site::release(project, &[&Program::node_engine()], &out);
    }
    tools::wasm_bindgen(project)?;
    site::develop(project, &[&Program::node_engine()], &out)
}
