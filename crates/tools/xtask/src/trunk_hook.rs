//! `cargo xtask trunk-hook`: builds the site for trunk, which only serves it.

use crate::project::Project;
use crate::site::{self, Audience, Binary, Contents, Site, Solutions};
use crate::tools;
use anyhow::{Context, Result};
use std::path::PathBuf;

/// Writes the site into trunk's folder, in place of the page that trunk has made from `www/trunk.html`.
pub fn build_for_trunk(project: &Project) -> Result<()> {
    let out = PathBuf::from(std::env::var_os("TRUNK_STAGING_DIR").context("only trunk can run this command")?);
    let is_release = std::env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    let programs = &if is_release { Binary::all(project)? } else { Binary::for_developers(project)? };
    let (compiled, contents) = &if is_release {
        tools::for_builds(project)?;
        Contents::read_during(project, || site::release(project, programs))?
    } else {
        tools::for_compiling(project)?;
        eprintln!(
            "\nBuilding the whole site. This takes some minutes the first time. `cargo xtask serve` starts sooner."
        );
        Contents::read_during(project, || site::develop(project, programs))?
    };
    let reload = reload_script(&std::fs::read_to_string(out.join("index.html"))?);
    let root = &project.root;
    // `trunk build --release` writes a site for a host.
    let (audience, solutions) = if is_release && reload.is_empty() {
        site::check_own_lessons(project, Solutions::Public)?;
        (Audience::Visitors, Solutions::Public)
    } else {
        (Audience::Developer { reload: &reload }, Solutions::Included)
    };
    let site = Site { root, contents, programs, compiled, public_url: "./", solutions, audience };
    let files = site.files()?;
    std::fs::remove_file(out.join("index.html"))?;
    Ok(quorum_offline::write_site(&out, &files.0)?)
}

/// The script that `trunk serve` has added to its page. `trunk build` adds none.
fn reload_script(page: &str) -> String {
    let Some((_, rest)) = page.split_once("<script") else { return String::new() };
    let Some((script, _)) = rest.split_once('>').and_then(|(_, rest)| rest.split_once("</script>")) else {
        return String::new();
    };
    // Trunk fills in its address when it serves a page, and the page's policy only allows the script as it is now.
    let script = script.replace("'{{__TRUNK_ADDRESS__}}'", "location.host").replace("{{__TRUNK_WS_BASE__}}", "/");
    format!("<script>{script}</script>")
}
