//! `cargo xtask trunk-hook`: the part of the build that trunk can't do itself.

use crate::project::Project;
use crate::site::{self, Program};
use crate::{clang, tools};
use anyhow::{Context, Result};
use std::path::PathBuf;

/// Adds the engine for learners' code to the site that trunk is building.
pub fn build_for_trunk(project: &Project) -> Result<()> {
    let out = PathBuf::from(std::env::var_os("TRUNK_STAGING_DIR").context("only trunk can run this command")?);
    if !clang::is_installed_or_warn(project) {
        return Ok(());
    }
    if std::env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release") {
        tools::for_builds(project)?;
        return site::release(project, &[&Program::node_engine()], &out);
    }
    tools::wasm_bindgen(project)?;
    site::develop(project, &[&Program::node_engine()], &out)
}
